#include "sim/machine/disk/writeback.h"

#include <errno.h>
#include <sys/inotify.h>

#include "sim/scenario/machine_faults.h"

/* ---- timers ---- */

static uint64_t commit_due_ns(const struct node_disk *disk)
{
	return disk->journal.count ? disk->journal.entries[0].time_ns + writeback_period_ns(disk->writeback_ns)
				   : UINT64_MAX;
}

/* Like Linux, it writes all data of a file when the oldest is due. */
static uint64_t file_due_ns(const struct node_disk *disk, const struct disk_file *file)
{
	if (!file->dirty_since_ns)
		return UINT64_MAX;
	return file->dirty_since_ns - 1 + writeback_latest_ns(disk->writeback_ns);
}

static void schedule(struct node_disk *disk, uint64_t due_ns)
{
	if (disk->writeback_ns && due_ns != UINT64_MAX && (!disk->due_ns || due_ns < disk->due_ns))
		disk->due_ns = due_ns;
}

void writeback_note_write(struct node_disk *disk, struct disk_file *file)
{
	if (!disk->writeback_ns || file->dirty_since_ns)
		return;
	file->dirty_since_ns = 1 + disk->now_ns;
	schedule(disk, file_due_ns(disk, file));
}

/* ---- flushing ---- */

/* Returns the position up to which the journal must be committed. */
static uint64_t write_data(struct node_disk *disk, struct disk_file *file, uint64_t offset, uint64_t size,
			   bool is_data_only)
{
	const uint64_t position = disk_file_flush(file, offset, size, is_data_only);

	disk->changes++;
	if (size != DISK_WHOLE_FILE)
		return position;
	file->dirty_since_ns = 0;
	if (file->mapped_end) /* a store can follow at any time */
		writeback_note_write(disk, file);
	return position;
}

void disk_append(struct node_disk *disk, struct metadata_change entry)
{
	disk->changes++;
	entry.time_ns = disk->now_ns;
	journal_append(&disk->journal, &entry);
	schedule(disk, commit_due_ns(disk));
}

void disk_flush_file(struct node_disk *disk, struct disk_file *file, uint64_t offset, uint64_t size, uint32_t flags)
{
	disk->changes++;
	if (flags & DISK_FAILS)
		disk_file_fail_flush(file);
	else if (file->is_regular)
		journal_commit(&disk->journal, write_data(disk, file, offset, size, flags & DISK_DATA_ONLY));
	else
		journal_commit(&disk->journal, UINT64_MAX);
}

void disk_flush_all(struct node_disk *disk, uint32_t flags)
{
	if (!(flags & DISK_FAILS))
		journal_commit(&disk->journal, UINT64_MAX);
	for (size_t i = 0; i < disk->file_count; i++)
		disk_flush_file(disk, disk->files[i], 0, DISK_WHOLE_FILE, flags);
}

/* ext4's auto_da_alloc. It commits nothing, so the file's new size is an entry of the journal. */
void writeback_before_replace(struct node_disk *disk, struct disk_file *file)
{
	const struct metadata_change growth = {
		.kind = JOURNAL_GROWTH, .file = file, .tail.disk_size = file->disk_size};

	if (!disk->writeback_ns || disk->is_failing || !file->dirty_since_ns)
		return;
	(void)write_data(disk, file, 0, DISK_WHOLE_FILE, true);
	if (file->disk_size == growth.tail.disk_size)
		return;
	change_hold(&growth);
	disk_append(disk, growth);
	file->layout_position = journal_end(&disk->journal);
}

/* The kernel reports the close, because only it knows when the last copy of a descriptor or mapping is gone. */
void writeback_note_emptied(struct node_disk *disk, struct disk_file *file)
{
	char path[FD_PATH_SIZE];

	if (!disk->writeback_ns)
		return;
	if (*disk->inotify_fd < 0)
		*disk->inotify_fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	if (*disk->inotify_fd >= 0)
		file->close_watch =
			inotify_add_watch(*disk->inotify_fd, fd_path(file->fd, path), IN_CLOSE_WRITE | IN_ONESHOT);
	if (*disk->inotify_fd < 0 || (file->close_watch < 0 && errno != EACCES))
		disk->error = errno;
}

void writeback_note_close(struct node_disk *disk, int watch)
{
	for (size_t i = 0; i < disk->file_count; i++)
		if (disk->files[i]->close_watch == watch)
			writeback_before_replace(disk, disk->files[i]);
}

void writeback_run(struct node_disk *disk, uint64_t time_ns)
{
	if (!disk->due_ns || disk->due_ns > time_ns)
		return;
	disk->due_ns = 0;
	if (commit_due_ns(disk) <= time_ns)
		journal_commit(&disk->journal, UINT64_MAX);
	for (size_t i = 0; i < disk->file_count; i++) {
		if (file_due_ns(disk, disk->files[i]) <= time_ns)
			disk_flush_file(disk, disk->files[i], 0, DISK_WHOLE_FILE, DISK_DATA_ONLY);
		schedule(disk, file_due_ns(disk, disk->files[i]));
	}
	schedule(disk, commit_due_ns(disk));
}
