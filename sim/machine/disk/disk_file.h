/*
 * The data of one file of a node's disk. The file itself is the page cache; this keeps what differs on the disk: its
 * size there, and the old contents of the pages that were overwritten.
 *
 * A position is a point in the order of the disk's journal (journal.h): the number of entries before it.
 */
#ifndef SIM_MACHINE_DISK_DISK_FILE_H
#define SIM_MACHINE_DISK_DISK_FILE_H

#include <stddef.h>
#include <stdint.h>
#include <sys/stat.h>

#include "sim/machine/disk/page_set.h"

#define FD_PATH_SIZE 32u

struct saved_pages { /* sorted by index */
	struct saved_page *list;
	size_t count;
};

/* tmpfs cannot tell which blocks ext4 would have allocated. */
struct file_blocks {
	struct page_set unwritten; /* holes, and what is only preallocated; a mapping may have filled some since */
	struct page_set reserved;  /* by fallocate(2), also beyond the end */
};

struct disk_file {
	dev_t device;
	ino_t inode;
	int fd;     /* O_PATH: it keeps a removed file, and its programs cannot notice it */
	char *path; /* for messages */
	bool is_regular;
	uint32_t journal_entries; /* that refer to it */
	uint64_t disk_size;
	struct saved_pages saved;
	struct file_blocks blocks;
	struct append *appends; /* the sizes that it has had beyond disk_size */
	size_t append_count;
	uint64_t mapped_start, mapped_end; /* stores through mappings are not seen, so these pages are always saved */
	uint64_t write_position;           /* of its last write */
	uint64_t layout_position;          /* just after its last creation or resize */
	uint64_t change_position;          /* just after its last change of any kind */
	uint64_t dirty_since_ns;           /* 1 + the time of its oldest unflushed write; 0: none */
	int close_watch;                   /* of inotify, since it was last emptied; 0: none */
};

struct disk_tail { /* what a resize replaces on the disk */
	uint64_t disk_size, cached_size;
	struct saved_pages pages;
};

const char *fd_path(int fd, char path[FD_PATH_SIZE]);

/* Takes over `fd`. The file is taken to be as on the disk. */
struct disk_file *disk_file_open(int fd, const struct stat *status);
void disk_file_close(struct disk_file *file);
void disk_file_rename(struct disk_file *file);
/* It was created anew, as this descriptor. */
void disk_file_replace(struct disk_file *file, int fd);
void file_blocks_free(struct file_blocks *blocks);
/* Can a power loss change its data? */
bool disk_file_is_dirty(const struct disk_file *file);

/* These two return false, with errno, if the file cannot be read. */
bool disk_file_before_write(struct disk_file *file, uint64_t offset, uint64_t size, uint64_t position);
bool disk_file_map(struct disk_file *file, uint64_t offset, uint64_t size);
/* Would a write to this range allocate a block? */
bool disk_file_needs_space(const struct disk_file *file, uint64_t offset, uint64_t size);
void disk_file_reserve(struct disk_file *file, uint64_t offset, uint64_t size);
/* After disk_file_before_write() of that range. */
void disk_file_punch(struct disk_file *file, uint64_t offset, uint64_t size);
/* Makes a range durable. Returns the position up to which that commits the journal; UINT64_MAX: all of it. */
uint64_t disk_file_flush(struct disk_file *file, uint64_t offset, uint64_t size, bool is_data_only);
/* As on Linux, the pages of a failed flush count as clean: no later flush writes them, unless they change again. */
void disk_file_fail_flush(struct disk_file *file);

/* False: errno. */
bool disk_file_before_resize(struct disk_file *file, uint64_t size, struct disk_tail *tail);
void disk_file_resized(struct disk_file *file, const struct disk_tail *tail, uint64_t position);
/* After disk_file_lose(). False: errno. */
bool disk_file_undo_resize(struct disk_file *file, const struct disk_tail *tail);
void disk_tail_free(struct disk_tail *tail);

/*
 * Makes the file what the disk has if its journal ends at `position`. With `random`, some of the unflushed data has
 * reached the disk. Sets *has_lost if that changes the file. False: errno.
 */
bool disk_file_lose(struct disk_file *file, uint64_t position, uint64_t *random, bool *has_lost);

#endif
