/* One node's disk: the files that its programs have changed since they were flushed, and its journal. */
#ifndef SIM_MACHINE_DISK_NODE_DISK_H
#define SIM_MACHINE_DISK_NODE_DISK_H

#include <sys/types.h>

#include "sim/machine/disk/journal.h"
#include "sim/machine/syscalls/disk_protocol.h"

struct node_disk { /* starts as zero, but for its first four members */
	uint32_t node;
	size_t files_max;      /* each takes a descriptor */
	uint64_t writeback_ns; /* 0: only programs flush */
	int *inotify_fd;       /* -1 until it is needed; a user can have only a few, so all disks share one */
	uint64_t now_ns;       /* the caller keeps this and is_failing current */
	bool is_failing;
	uint64_t due_ns;          /* nothing is written back before; 0: nothing is waiting */
	struct disk_file **files; /* in the order of their first change */
	size_t file_count, sweep_at;
	void *by_inode; /* a tsearch(3) tree of them */
	struct journal journal;
	struct metadata_change announced; /* the change that DISK_FINISH will complete */
	bool has_announced;
	struct known_mount *mounts;
	size_t mount_count;
	struct sparse_file *sparse_files; /* those that are not in `files`; they outlast a power loss */
	size_t sparse_count;
	bool was_written_back; /* because it had more than files_max unflushed files */
	uint32_t changes;      /* counts all that makes the next append to a file matter: see struct disk_shortcuts */
	int error;             /* the errno with which tracking has failed; 0: none */
};

/* Serves a request of this process; init_pid is that of its node. Returns the answer: see struct shared_disks. */
bool node_disk_serve(struct node_disk *disk, const struct disk_request *request, pid_t pid, pid_t init_pid);
/*
 * After the node's processes have ended: discards what they have not flushed; with `random`, some of it. Returns a
 * description of the loss, which the caller frees; NULL: errno.
 */
char *node_disk_lose(struct node_disk *disk, uint64_t *random);
/* Closes the files that no power loss can change or bring back, which frees the space of removed ones. */
void node_disk_sweep(struct node_disk *disk);
/* Lists the node's own mounts that are known to be no part of its disk. */
void node_disk_list_memory(const struct node_disk *disk, uint32_t ids[DISK_MEMORY_MOUNTS]);
/* Everything is durable as it is. Releases the node's mounts. */
void node_disk_forget(struct node_disk *disk);
void node_disk_free(struct node_disk *disk);
/* Frees the space of removed files, by a commit if need be, as ext4 does before it fails with ENOSPC. */
void node_disk_reclaim(struct node_disk *disk);

#endif
