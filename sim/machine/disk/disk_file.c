#include "sim/machine/disk/disk_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/world/rng.h"

#define PAGE 4096u
#define POSITION_UNKNOWN UINT64_MAX /* of a store through a mapping */
#define SIZE_WITHOUT_DATA_ONE_IN 3u

struct saved_page {
	uint64_t index;
	uint64_t position; /* of its last write */
	char *bytes;       /* NULL: zeros */
	bool is_unwritten; /* on the disk, so only a commit of the journal can make its data durable */
	bool is_abandoned; /* its flush has failed */
};

struct append {
	uint64_t size, position;
};

static const char zeros[PAGE];

static struct { /* the file that was read last: opening it costs more than reading a page */
	const struct disk_file *file;
	int fd;
} reader;

static uint64_t smaller(uint64_t one, uint64_t other)
{
	return one < other ? one : other;
}

static uint64_t pages_of(uint64_t size)
{
	return size / PAGE + (size % PAGE != 0);
}

static uint64_t end_of(uint64_t offset, uint64_t size)
{
	return offset + smaller(size, UINT64_MAX - offset);
}

const char *fd_path(int fd, char path[FD_PATH_SIZE])
{
	(void)snprintf(path, FD_PATH_SIZE, "/proc/self/fd/%d", fd);
	return path;
}

/* With O_NONBLOCK, a program's lease cannot block votesim. */
static int reopen(const struct disk_file *file, int flags)
{
	char path[FD_PATH_SIZE];

	return open(fd_path(file->fd, path), flags | O_NONBLOCK | O_CLOEXEC);
}

static void close_reader(void)
{
	if (reader.file)
		close(reader.fd);
	reader.file = NULL;
}

static uint64_t cached_size(const struct disk_file *file)
{
	struct stat status;

	return file->is_regular && fstat(file->fd, &status) == 0 ? (uint64_t)status.st_size : file->disk_size;
}

/* ---- saved pages ---- */

/* The place of the first page from this index on. */
static size_t find_page(const struct saved_pages *pages, uint64_t index)
{
	size_t low = 0, high = pages->count;

	while (low < high) {
		const size_t middle = low + (high - low) / 2;

		if (pages->list[middle].index < index)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static struct saved_page *saved_page(const struct saved_pages *pages, uint64_t index)
{
	const size_t at = find_page(pages, index);

	return at < pages->count && pages->list[at].index == index ? &pages->list[at] : NULL;
}

static struct saved_page *add_page(struct saved_pages *pages, uint64_t index, const char *bytes)
{
	const size_t at = find_page(pages, index);

	pages->list = doubled(pages->list, pages->count, sizeof *pages->list);
	memmove(&pages->list[at + 1], &pages->list[at], (pages->count++ - at) * sizeof *pages->list);
	pages->list[at] = (struct saved_page){.index = index};
	if (memcmp(bytes, zeros, PAGE) != 0)
		pages->list[at].bytes = memcpy(reallocate(NULL, 1, PAGE), bytes, PAGE);
	return &pages->list[at];
}

static void drop_pages(struct saved_pages *pages, uint64_t first, uint64_t end, bool spares_abandoned)
{
	size_t kept = find_page(pages, first);

	for (size_t i = kept; i < pages->count; i++) {
		const struct saved_page page = pages->list[i];

		if (page.index >= end || (page.is_abandoned && spares_abandoned)) {
			pages->list[kept++] = page;
			continue;
		}
		free(page.bytes);
	}
	pages->count = kept;
}

static void free_pages(struct saved_pages *pages)
{
	drop_pages(pages, 0, UINT64_MAX, false);
	free(pages->list);
	*pages = (struct saved_pages){0};
}

/* Reads the bytes of a page that lie before `end`; the others are zeros. */
static bool read_cached_page(const struct disk_file *file, uint64_t index, uint64_t end, char bytes[PAGE])
{
	memset(bytes, 0, PAGE);
	if (index * PAGE >= end)
		return true;
	if (reader.file != file) {
		close_reader();
		reader.fd = reopen(file, O_RDONLY);
		reader.file = reader.fd >= 0 ? file : NULL;
	}
	return reader.file && pread(reader.fd, bytes, smaller(PAGE, end - index * PAGE), (off_t)(index * PAGE)) >= 0;
}

static bool is_unwritten(const struct disk_file *file, uint64_t index)
{
	char bytes[PAGE];

	return page_set_has(&file->blocks.unwritten, index) && read_cached_page(file, index, UINT64_MAX, bytes) &&
	       memcmp(bytes, zeros, PAGE) == 0;
}

/* Before the bytes from `start` to `end` change in the cache. */
static bool save_range(struct disk_file *file, uint64_t start, uint64_t end, uint64_t position)
{
	char bytes[PAGE];

	for (uint64_t index = start / PAGE; start < end && index < pages_of(end); index++) {
		struct saved_page *page = saved_page(&file->saved, index);

		if (!page) {
			if (!read_cached_page(file, index, file->disk_size, bytes))
				return false;
			page = add_page(&file->saved, index, bytes);
			page->is_unwritten = !page->bytes && (index >= pages_of(file->disk_size) ||
							      page_set_has(&file->blocks.unwritten, index));
		}
		page->position = page->position > position ? page->position : position;
		page->is_abandoned = page->is_abandoned && position == POSITION_UNKNOWN;
	}
	return true;
}

static bool save_mapped(struct disk_file *file)
{
	return save_range(file, file->mapped_start, smaller(file->mapped_end, file->disk_size), POSITION_UNKNOWN);
}

/* ---- the file ---- */

struct disk_file *disk_file_open(int fd, const struct stat *status)
{
	struct disk_file *file = allocate(1, sizeof *file);

	*file = (struct disk_file){.device = status->st_dev,
				   .inode = status->st_ino,
				   .fd = fd,
				   .is_regular = S_ISREG(status->st_mode),
				   .disk_size = S_ISREG(status->st_mode) ? (uint64_t)status->st_size : 0};
	disk_file_rename(file);
	return file;
}

void file_blocks_free(struct file_blocks *blocks)
{
	page_set_free(&blocks->unwritten);
	page_set_free(&blocks->reserved);
}

void disk_file_close(struct disk_file *file)
{
	file_blocks_free(&file->blocks);
	disk_file_replace(file, -1);
	free_pages(&file->saved);
	free(file->appends);
	free(file->path);
	free(file);
}

void disk_file_rename(struct disk_file *file)
{
	char link[FD_PATH_SIZE], path[PATH_MAX];
	const ssize_t length = readlink(fd_path(file->fd, link), path, sizeof path - 1);

	path[length > 0 ? length : 0] = '\0';
	free(file->path);
	file->path = text_copy(path);
}

void disk_file_replace(struct disk_file *file, int fd)
{
	if (reader.file == file)
		close_reader();
	close(file->fd);
	file->fd = fd;
}

bool disk_file_is_dirty(const struct disk_file *file)
{
	return file->saved.count || file->mapped_end || cached_size(file) != file->disk_size;
}

/* ---- writing and flushing ---- */

/* Records how far the last write has grown the file. Returns its size. */
static uint64_t note_append(struct disk_file *file)
{
	const uint64_t size = cached_size(file);

	if (size > (file->append_count ? file->appends[file->append_count - 1].size : file->disk_size)) {
		file->appends = doubled(file->appends, file->append_count, sizeof *file->appends);
		file->appends[file->append_count++] = (struct append){size, file->write_position};
	}
	return size;
}

bool disk_file_before_write(struct disk_file *file, uint64_t offset, uint64_t size, uint64_t position)
{
	struct saved_page *last = saved_page(&file->saved, offset / PAGE);
	const uint64_t old_size = note_append(file), end = end_of(offset, size);

	file->write_position = file->change_position = position;
	if (last) /* an append to it also writes its older bytes again */
		last->is_abandoned = false;
	if (!save_range(file, offset, smaller(end, file->disk_size), position))
		return false;
	page_set_add(&file->blocks.unwritten, pages_of(old_size), offset / PAGE);
	page_set_remove(&file->blocks.unwritten, offset / PAGE, pages_of(end));
	return true;
}

bool disk_file_needs_space(const struct disk_file *file, uint64_t offset, uint64_t size)
{
	const uint64_t end = end_of(offset, size), old_size = cached_size(file);

	for (uint64_t index = offset / PAGE; index < pages_of(end); index++)
		if (!page_set_has(&file->blocks.reserved, index) &&
		    (smaller(end, (index + 1) * PAGE) > old_size || is_unwritten(file, index)))
			return true;
	return false;
}

void disk_file_reserve(struct disk_file *file, uint64_t offset, uint64_t size)
{
	page_set_add(&file->blocks.reserved, offset / PAGE, pages_of(end_of(offset, size)));
}

void disk_file_punch(struct disk_file *file, uint64_t offset, uint64_t size)
{
	const uint64_t end = end_of(offset, size) / PAGE;

	page_set_add(&file->blocks.unwritten, pages_of(offset), end);
	page_set_remove(&file->blocks.reserved, pages_of(offset), end);
}

bool disk_file_map(struct disk_file *file, uint64_t offset, uint64_t size)
{
	const uint64_t end = pages_of(end_of(offset, size)) * PAGE;

	file->mapped_start = file->mapped_end ? smaller(file->mapped_start, offset) : offset;
	file->mapped_end = file->mapped_end > end ? file->mapped_end : end;
	return save_mapped(file);
}

/* Returns whether one of these pages gets its first data. */
static bool fill_holes(struct disk_file *file, uint64_t first, uint64_t end)
{
	bool has_filled = false;

	for (size_t i = find_page(&file->saved, first); i < file->saved.count && file->saved.list[i].index < end;
	     i++) {
		const struct saved_page *page = &file->saved.list[i];

		if (!page->is_unwritten || page->is_abandoned || is_unwritten(file, page->index))
			continue;
		page_set_remove(&file->blocks.unwritten, page->index, page->index + 1);
		has_filled = true;
	}
	return has_filled;
}

/* A flush that allocates blocks commits the running transaction; any other, only the one with the file's last change. */
uint64_t disk_file_flush(struct disk_file *file, uint64_t offset, uint64_t size, bool is_data_only)
{
	const uint64_t end = end_of(offset, size), new_size = cached_size(file);
	const bool grows = new_size != file->disk_size && end > file->disk_size;
	const uint64_t first_page = grows ? 0 : offset / PAGE, end_page = grows ? UINT64_MAX : pages_of(end);
	const bool fills_hole = fill_holes(file, first_page, end_page);

	drop_pages(&file->saved, first_page, end_page, true);
	if (grows) {
		file->disk_size = new_size;
		file->append_count = 0;
	}
	(void)save_mapped(file);
	if (grows || fills_hole || (file->mapped_end && !is_data_only))
		return UINT64_MAX;
	return is_data_only ? file->layout_position : file->change_position;
}

void disk_file_fail_flush(struct disk_file *file)
{
	const uint64_t size = cached_size(file);

	if (size > file->disk_size)
		(void)save_range(file, file->disk_size, size, file->write_position);
	for (size_t i = 0; i < file->saved.count; i++)
		file->saved.list[i].is_abandoned = file->saved.list[i].position != POSITION_UNKNOWN;
}

/* ---- resizing ---- */

bool disk_file_before_resize(struct disk_file *file, uint64_t size, struct disk_tail *tail)
{
	char bytes[PAGE];

	*tail = (struct disk_tail){.disk_size = file->disk_size, .cached_size = cached_size(file)};
	for (uint64_t index = size / PAGE; size < file->disk_size && index < pages_of(file->disk_size); index++) {
		const struct saved_page *page = saved_page(&file->saved, index);

		if (!page && !read_cached_page(file, index, file->disk_size, bytes))
			return false;
		if (page ? page->bytes != NULL : memcmp(bytes, zeros, PAGE) != 0)
			(void)add_page(&tail->pages, index, page ? page->bytes : bytes);
	}
	/* The new size is journalled, but the data that was appended below it is not. */
	return save_range(file, file->disk_size, smaller(size, tail->cached_size), file->write_position);
}

void disk_file_resized(struct disk_file *file, const struct disk_tail *tail, uint64_t position)
{
	const uint64_t size = cached_size(file);
	const struct saved_page *last;

	if (reader.file == file) /* the resize may have copied it out of the host's layer */
		close_reader();
	drop_pages(&file->saved, pages_of(size), UINT64_MAX, false);
	last = saved_page(&file->saved, size / PAGE);
	if (last && last->bytes)
		memset(last->bytes + size % PAGE, 0, PAGE - size % PAGE);
	page_set_add(&file->blocks.unwritten, pages_of(tail->cached_size), pages_of(size));
	page_set_remove(&file->blocks.unwritten, pages_of(size), UINT64_MAX);
	if (size <= tail->cached_size)
		page_set_remove(&file->blocks.reserved, pages_of(size), UINT64_MAX);
	file->disk_size = size;
	file->append_count = 0;
	file->layout_position = file->change_position = position;
	(void)save_mapped(file);
}

void disk_tail_free(struct disk_tail *tail)
{
	free_pages(&tail->pages);
}

/* ---- power loss ---- */

static bool restore_page(int fd, const struct saved_page *page, uint64_t end, bool *has_changed)
{
	const size_t size = page->index * PAGE < end ? smaller(PAGE, end - page->index * PAGE) : 0;
	const char *old = page->bytes ? page->bytes : zeros;
	const off_t offset = (off_t)(page->index * PAGE);
	char bytes[PAGE];

	if (pread(fd, bytes, size, offset) == (ssize_t)size && memcmp(bytes, old, size) == 0)
		return true;
	*has_changed = true;
	return pwrite(fd, old, size, offset) == (ssize_t)size;
}

static bool close_with(int fd, bool result)
{
	const int error = errno;

	if (fd >= 0)
		close(fd);
	errno = error;
	return result;
}

bool disk_file_undo_resize(struct disk_file *file, const struct disk_tail *tail)
{
	const int fd = reopen(file, O_RDWR);
	bool is_ok = fd >= 0 && ftruncate(fd, (off_t)tail->disk_size) == 0, has_changed;

	page_set_remove(&file->blocks.unwritten, pages_of(tail->disk_size), UINT64_MAX);
	for (size_t i = 0; is_ok && i < tail->pages.count; i++)
		is_ok = restore_page(fd, &tail->pages.list[i], tail->disk_size, &has_changed);
	return close_with(fd, is_ok);
}

static size_t appends_up_to(const struct disk_file *file, uint64_t position)
{
	size_t count = 0;

	while (count < file->append_count && file->appends[count].position <= position)
		count++;
	return count;
}

/* Appended data is written in order: what is left ends after a write, or at a page inside one. */
static uint64_t draw_size(const struct disk_file *file, uint64_t position, uint64_t *random)
{
	const size_t count = (size_t)rng_below(random, appends_up_to(file, position) + 1);
	uint64_t before, size, boundaries;

	if (!count)
		return file->disk_size;
	before = count > 1 ? file->appends[count - 2].size : file->disk_size;
	size = file->appends[count - 1].size;
	boundaries = (size - 1) / PAGE - before / PAGE;
	return boundaries && rng_below(random, 2) ? (before / PAGE + 1 + rng_below(random, boundaries)) * PAGE : size;
}

/*
 * ext4 journals the new size when it allocates the blocks, before their data arrives; the rest then reads as zeros. This
 * draws from a stream of its own, so that it does not affect which data survives.
 */
static uint64_t draw_size_without_data(const struct disk_file *file, uint64_t position, uint64_t data_size,
				       uint64_t random)
{
	const size_t count = appends_up_to(file, position);
	size_t first = 0;

	random = rng_stream(random, 0);
	while (first < count && file->appends[first].size <= data_size)
		first++;
	if (first == count || rng_below(&random, SIZE_WITHOUT_DATA_ONE_IN))
		return data_size;
	return file->appends[first + rng_below(&random, count - first)].size;
}

/* A page is written in place at any time, but a hole is filled only together with a journal entry. */
static bool reaches_disk(const struct saved_page *page, uint64_t position, uint64_t *random)
{
	const bool is_in_journal = page->position == POSITION_UNKNOWN || page->position <= position;

	return !page->is_abandoned && (!page->is_unwritten || is_in_journal) && rng_below(random, 2);
}

bool disk_file_lose(struct disk_file *file, uint64_t position, uint64_t *random, bool *has_lost)
{
	const uint64_t old_size = note_append(file);
	const bool keeps_some = random && file->layout_position <= position;
	const uint64_t size = keeps_some ? draw_size(file, position, random) : file->disk_size;
	const uint64_t full_size = keeps_some ? draw_size_without_data(file, position, size, *random) : size;
	const int fd = reopen(file, O_RDWR);
	bool is_ok = fd >= 0 && (size == old_size || ftruncate(fd, (off_t)size) == 0);

	*has_lost = size != old_size;
	for (size_t i = 0; is_ok && i < file->saved.count; i++) {
		const struct saved_page *page = &file->saved.list[i];
		const bool holds_append = size > file->disk_size && page->index >= file->disk_size / PAGE;

		if (!page->is_abandoned && (holds_append || (keeps_some && reaches_disk(page, position, random))))
			continue;
		is_ok = restore_page(fd, page, size, has_lost);
		if (page->is_unwritten)
			page_set_add(&file->blocks.unwritten, page->index, page->index + 1);
	}
	page_set_remove(&file->blocks.unwritten, pages_of(size), UINT64_MAX);
	page_set_add(&file->blocks.unwritten, pages_of(size), pages_of(full_size));
	return close_with(fd, is_ok && (full_size == size || ftruncate(fd, (off_t)full_size) == 0));
}
