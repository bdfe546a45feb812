#include "sim/machine/disk/writeback.h"

#define COMMIT_INTERVAL_NS 5000000000ull /* ext4's default */

/* ---- timers ---- */

static uint64_t commit_interval_ns(const struct node_disk *disk)
{
	return disk->writeback_ns < COMMIT_INTERVAL_NS ? disk->writeback_ns : COMMIT_INTERVAL_NS;
}

static uint64_t commit_due_ns(const struct node_disk *disk)
{
	return disk->journal.count ? disk->journal.entries[0].time_ns + commit_interval_ns(disk) : UINT64_MAX;
}

/* Like Linux, it writes all data of a file when the oldest is due. */
static uint64_t file_due_ns(const struct node_disk *disk, const struct disk_file *file)
{
	if (!file->dirty_since_ns)
		return UINT64_MAX;
	return file->dirty_since_ns - 1 + (file->was_emptied ? commit_interval_ns(disk) : disk->writeback_ns);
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

void writeback_note_emptied(struct node_disk *disk, struct disk_file *file)
{
	if (!disk->writeback_ns)
		return;
	file->was_emptied = disk->has_emptied = true;
	schedule(disk, file_due_ns(disk, file));
}

/* ---- flushing ---- */

/* Returns the position up to which the journal must be committed. */
static uint64_t write_data(struct node_disk *disk, struct disk_file *file, uint64_t offset, uint64_t size,
			   bool is_data_only)
{
	const uint64_t position = disk_file_flush(file, offset, size, is_data_only);

	if (size != DISK_WHOLE_FILE)
		return position;
	file->dirty_since_ns = 0;
	file->was_emptied = false;
	if (file->mapped_end) /* a store can follow at any time */
		writeback_note_write(disk, file);
	return position;
}

/* ext4 writes the new data of an emptied file when it is closed. Closing is not reported, so it precedes the commit. */
static void write_emptied_files(struct node_disk *disk)
{
	disk->has_emptied = false;
	for (size_t i = 0; i < disk->file_count; i++) {
		struct disk_file *file = disk->files[i];

		if (file->was_emptied && file->dirty_since_ns && file->layout_position <= disk->journal.start)
			journal_commit(&disk->journal, write_data(disk, file, 0, DISK_WHOLE_FILE, true));
		disk->has_emptied |= file->was_emptied;
	}
}

void disk_commit(struct node_disk *disk, uint64_t position)
{
	uint64_t start = disk->journal.start;

	journal_commit(&disk->journal, position);
	while (disk->has_emptied && !disk->is_failing && start != disk->journal.start) {
		start = disk->journal.start;
		write_emptied_files(disk);
	}
}

void disk_append(struct node_disk *disk, struct metadata_change entry)
{
	entry.time_ns = disk->now_ns;
	journal_append(&disk->journal, &entry);
	schedule(disk, commit_due_ns(disk));
}

void disk_flush_file(struct node_disk *disk, struct disk_file *file, uint64_t offset, uint64_t size, uint32_t flags)
{
	if (flags & DISK_FAILS)
		disk_file_fail_flush(file);
	else if (file->is_regular)
		disk_commit(disk, write_data(disk, file, offset, size, flags & DISK_DATA_ONLY));
	else
		disk_commit(disk, UINT64_MAX);
}

void disk_flush_all(struct node_disk *disk, uint32_t flags)
{
	if (!(flags & DISK_FAILS))
		disk_commit(disk, UINT64_MAX);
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

void writeback_run(struct node_disk *disk, uint64_t time_ns)
{
	if (!disk->due_ns || disk->due_ns > time_ns)
		return;
	disk->due_ns = 0;
	if (commit_due_ns(disk) <= time_ns)
		disk_commit(disk, UINT64_MAX);
	for (size_t i = 0; i < disk->file_count; i++) {
		if (file_due_ns(disk, disk->files[i]) <= time_ns)
			disk_flush_file(disk, disk->files[i], 0, DISK_WHOLE_FILE, DISK_DATA_ONLY);
		schedule(disk, file_due_ns(disk, disk->files[i]));
	}
	schedule(disk, commit_due_ns(disk));
}
