#include "sim/machine/disk/node_disk.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <search.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/disk/writeback.h"
#include "sim/machine/node/node_files.h"
#include "sim/world/rng.h"

#define PROC_PATH_SIZE 64u
#define SWEEP_FILES_MIN 64u
#define PATHS_SHOWN 3u

struct known_mount {
	unsigned long id;
	bool is_disk, is_memory;
};

struct sparse_file {
	ino_t inode; /* the device of an overlay changes at each boot */
	off_t size;
	struct file_blocks blocks;
};

struct caller {
	struct node_disk *disk;
	pid_t pid, init_pid;
	bool is_in_directory; /* it looks up a new name in a directory of the disk, which cannot be another mount */
};

/* Returns false. */
static bool fail(struct node_disk *disk)
{
	disk->error = disk->error ? disk->error : errno;
	return false;
}

/* ---- which files are on the disk ---- */

static FILE *open_proc_file(pid_t pid, const char *name)
{
	char path[PROC_PATH_SIZE];

	(void)snprintf(path, sizeof path, "/proc/%d/%s", (int)pid, name);
	return fopen(path, "re");
}

static unsigned long mount_id_of(int fd)
{
	static const char key[] = "mnt_id:";
	char path[PROC_PATH_SIZE], text[256] = "";
	int info;

	(void)snprintf(path, sizeof path, "/proc/self/fdinfo/%d", fd);
	info = open(path, O_RDONLY | O_CLOEXEC);
	if (info < 0)
		return 0;
	(void)!read(info, text, sizeof text - 1);
	close(info);
	return strstr(text, key) ? strtoul(strstr(text, key) + sizeof key - 1, NULL, 10) : 0;
}

/* False: the process does not see that mount. */
static bool classify_mount(pid_t pid, uint32_t node, struct known_mount *mount)
{
	FILE *table = open_proc_file(pid, "mountinfo");
	char *line = NULL;
	size_t size = 0;
	bool is_found = false;

	while (table && !is_found && getline(&line, &size, table) > 0)
		is_found = strtoul(line, NULL, 10) == mount->id;
	mount->is_disk = is_found && node_mount_is_disk(node, line);
	mount->is_memory = is_found && !mount->is_disk && node_mount_is_own(line);
	free(line);
	if (table)
		(void)fclose(table);
	return is_found;
}

static bool is_on_disk(const struct caller *caller, int fd)
{
	struct node_disk *disk = caller->disk;
	struct known_mount mount = {.id = mount_id_of(fd)};

	for (size_t i = 0; i < disk->mount_count; i++)
		if (disk->mounts[i].id == mount.id)
			return disk->mounts[i].is_disk;
	if (!classify_mount(caller->init_pid, disk->node, &mount)) /* a namespace of its own, whose ids are reused */
		return classify_mount(caller->pid, disk->node, &mount) && mount.is_disk;
	disk->mounts = doubled(disk->mounts, disk->mount_count, sizeof *disk->mounts);
	disk->mounts[disk->mount_count++] = mount;
	return mount.is_disk;
}

void node_disk_list_memory(const struct node_disk *disk, uint32_t ids[DISK_MEMORY_MOUNTS])
{
	size_t count = 0;

	for (size_t i = 0; i < disk->mount_count && count < DISK_MEMORY_MOUNTS; i++)
		if (disk->mounts[i].is_memory)
			ids[count++] = (uint32_t)disk->mounts[i].id;
	if (count < DISK_MEMORY_MOUNTS)
		ids[count] = 0;
}

/* ---- the table of files ---- */

static int compare_files(const void *left, const void *right)
{
	const struct disk_file *one = left, *other = right;

	if (one->device != other->device)
		return one->device < other->device ? -1 : 1;
	return (one->inode > other->inode) - (one->inode < other->inode);
}

static struct disk_file *find_file(const struct node_disk *disk, const struct stat *status)
{
	const struct disk_file key = {.device = status->st_dev, .inode = status->st_ino};
	struct disk_file *const *found = tfind(&key, &disk->by_inode, compare_files);

	return found ? *found : NULL;
}

static void index_file(struct node_disk *disk, struct disk_file *file)
{
	if (!tsearch(file, &disk->by_inode, compare_files))
		memory_out();
}

static void unindex_file(struct node_disk *disk, const struct disk_file *file)
{
	struct disk_file *const *found = tfind(file, &disk->by_inode, compare_files);

	if (found && *found == file)
		(void)tdelete(file, &disk->by_inode, compare_files);
}

/* A file of the host gets another inode when its first change copies it to the node's layer. */
static void follow_copy(struct node_disk *disk, struct disk_file *file)
{
	struct stat status;

	if (fstat(file->fd, &status) != 0 || (status.st_dev == file->device && status.st_ino == file->inode))
		return;
	unindex_file(disk, file);
	file->device = status.st_dev;
	file->inode = status.st_ino;
	index_file(disk, file);
}

static void store_blocks(struct node_disk *disk, struct disk_file *file)
{
	struct stat status;

	if (!(file->blocks.unwritten.count || file->blocks.reserved.count) || fstat(file->fd, &status) != 0 ||
	    !status.st_nlink)
		return;
	disk->sparse_files = doubled(disk->sparse_files, disk->sparse_count, sizeof *disk->sparse_files);
	disk->sparse_files[disk->sparse_count++] = (struct sparse_file){status.st_ino, status.st_size, file->blocks};
	file->blocks = (struct file_blocks){0};
}

static void load_blocks(struct node_disk *disk, struct disk_file *file, const struct stat *status)
{
	for (size_t i = 0; i < disk->sparse_count; i++)
		if (disk->sparse_files[i].inode == status->st_ino && disk->sparse_files[i].size == status->st_size) {
			file->blocks = disk->sparse_files[i].blocks;
			disk->sparse_files[i] = disk->sparse_files[--disk->sparse_count];
			return;
		}
}

/* at_flags: 0 or AT_SYMLINK_NOFOLLOW. NULL: there is no such file on the disk. */
static struct disk_file *file_at(const struct caller *caller, int dirfd, const char *path, int at_flags)
{
	struct node_disk *disk = caller->disk;
	struct disk_file *file;
	struct stat status;
	int fd;

	if (fstatat(dirfd, path, &status, at_flags) != 0)
		return NULL;
	file = find_file(disk, &status);
	if (file)
		return file;
	fd = openat(dirfd, path, O_PATH | O_CLOEXEC | (at_flags ? O_NOFOLLOW : 0));
	if (fd < 0) {
		(void)fail(disk);
		return NULL;
	}
	if (!caller->is_in_directory && !is_on_disk(caller, fd)) {
		close(fd);
		return NULL;
	}
	file = disk_file_open(fd, &status);
	load_blocks(disk, file, &status);
	disk->files = doubled(disk->files, disk->file_count, sizeof(struct disk_file *));
	disk->files[disk->file_count++] = file;
	index_file(disk, file);
	return file;
}

static const char *descriptor_link(const struct caller *caller, int fd, char link[PROC_PATH_SIZE])
{
	(void)snprintf(link, PROC_PATH_SIZE, "/proc/%d/fd/%d", (int)caller->pid, fd);
	return link;
}

static struct disk_file *file_of_caller(const struct caller *caller, int fd)
{
	char link[PROC_PATH_SIZE];

	return fd < 0 ? NULL : file_at(caller, AT_FDCWD, descriptor_link(caller, fd, link), 0);
}

static struct disk_file *file_named(const struct caller *caller, const struct journal_name *at)
{
	return file_at(caller, at->directory->fd, at->name, AT_SYMLINK_NOFOLLOW);
}

/* Can a power loss bring it back, change it, or depend on its flush? */
static bool is_needed(const struct node_disk *disk, const struct disk_file *file)
{
	struct stat status;

	return file->journal_entries || file->change_position > disk->journal.start ||
	       (disk_file_is_dirty(file) && fstat(file->fd, &status) == 0 && status.st_nlink);
}

static void close_files(struct node_disk *disk, bool spares_needed)
{
	size_t kept = 0;

	for (size_t i = 0; i < disk->file_count; i++) {
		struct disk_file *file = disk->files[i];

		if (spares_needed && is_needed(disk, file)) {
			disk->files[kept++] = file;
			continue;
		}
		unindex_file(disk, file);
		store_blocks(disk, file);
		disk_file_close(file);
	}
	disk->changes += kept != disk->file_count;
	disk->file_count = kept;
}

void node_disk_sweep(struct node_disk *disk)
{
	close_files(disk, true);
}

/* Linux too writes back when too much is dirty. */
static void limit_files(struct node_disk *disk)
{
	if (disk->file_count < disk->sweep_at)
		return;
	close_files(disk, true);
	if (disk->file_count >= disk->files_max) {
		disk->was_written_back = true;
		disk_flush_all(disk, 0);
		close_files(disk, true);
	}
	disk->sweep_at = disk->file_count + disk->file_count / 4 + SWEEP_FILES_MIN;
}

void node_disk_reclaim(struct node_disk *disk)
{
	struct stat status;

	for (size_t i = 0; i < disk->file_count; i++)
		if (disk->files[i]->is_regular && fstat(disk->files[i]->fd, &status) == 0 && !status.st_nlink &&
		    status.st_size && disk->files[i]->journal_entries)
			journal_commit(&disk->journal, UINT64_MAX);
	close_files(disk, true);
}

/* ---- mappings ---- */

static bool map_range(struct node_disk *disk, struct disk_file *file, uint64_t offset, uint64_t size)
{
	writeback_note_write(disk, file);
	return disk_file_map(file, offset, size) || fail(disk);
}

/* Returns whether a file of the disk is mapped at the request's addresses. */
static bool serve_mappings(const struct caller *caller, const struct disk_request *request)
{
	FILE *maps = open_proc_file(caller->pid, "maps");
	char *line = NULL, path[PROC_PATH_SIZE + PATH_MAX];
	size_t size = 0;
	bool is_found = false;

	while (maps && getline(&line, &size, maps) > 0) { /* START-END PERMISSIONS OFFSET DEVICE INODE PATH */
		char *at;
		const uint64_t start = strtoull(line, &at, 16), end = strtoull(at + 1, &at, 16);
		const uint64_t first = start > request->offset ? start : request->offset;
		const uint64_t last = end - request->offset < request->size ? end : request->offset + request->size;
		const char *name = strchr(at, '/');
		struct disk_file *file;
		uint64_t offset;

		if (end <= request->offset || first >= last || !name || at[sizeof " rw-" - 1] != 's')
			continue;
		(void)snprintf(path, sizeof path, "/proc/%d/root%.*s", (int)caller->init_pid,
			       (int)strcspn(name, "\n"), name);
		file = file_at(caller, AT_FDCWD, path, 0);
		is_found |= file != NULL;
		offset = strtoull(at + sizeof " rw-s", NULL, 16) + first - start;
		if (file && request->kind == DISK_FLUSH_MAPPING)
			disk_flush_file(caller->disk, file, offset, last - first, request->flags);
		if (file && request->kind == DISK_REMAP && at[sizeof " r" - 1] == 'w')
			(void)map_range(caller->disk, file, offset, last - first);
	}
	free(line);
	if (maps)
		(void)fclose(maps);
	return is_found;
}

/* ---- changes of metadata ---- */

/* The name comes from a program's memory. */
static bool resolve_name(struct disk_file *directory, const char name[DISK_NAME_SIZE], struct journal_name *at)
{
	if (!directory || !memchr(name, '\0', DISK_NAME_SIZE) || strchr(name, '/'))
		return false;
	*at = (struct journal_name){directory, text_copy(name)};
	return true;
}

/* False: the call will fail, or change nothing. */
static bool describe_rename(const struct caller *caller, const struct disk_request *request,
			    struct metadata_change *entry)
{
	if (!resolve_name(file_of_caller(caller, request->to_fd), request->to_name, &entry->to))
		return false;
	entry->kind = request->flags & DISK_EXCHANGES ? JOURNAL_EXCHANGE : JOURNAL_RENAME;
	entry->file = entry->kind == JOURNAL_RENAME ? file_named(caller, &entry->to) : NULL;
	return !entry->file || entry->file != file_named(caller, &entry->at);
}

/* Likewise. `file` is that of the request's descriptor. */
static bool describe_change(const struct caller *caller, const struct disk_request *request, struct disk_file *file,
			    struct metadata_change *entry)
{
	struct stat status;

	switch (request->kind) {
	case DISK_CREATE:
		entry->kind = JOURNAL_CREATE;
		return resolve_name(file, request->name, &entry->at);
	case DISK_REMOVE:
		entry->kind = JOURNAL_REMOVE;
		entry->file = resolve_name(file, request->name, &entry->at) ? file_named(caller, &entry->at) : NULL;
		return entry->file != NULL;
	case DISK_RENAME:
		return resolve_name(file, request->name, &entry->at) && describe_rename(caller, request, entry);
	case DISK_RESIZE:
		*entry = (struct metadata_change){.kind = JOURNAL_RESIZE, .file = file};
		return file->is_regular &&
		       (disk_file_before_resize(file, request->size, &entry->tail) || fail(caller->disk));
	default:
		if (fstat(file->fd, &status) != 0)
			return fail(caller->disk);
		*entry = (struct metadata_change){.kind = JOURNAL_ATTRIBUTES,
						  .file = file,
						  .mode = status.st_mode,
						  .owner = status.st_uid,
						  .group = status.st_gid};
		return true;
	}
}

static void drop_announced(struct node_disk *disk)
{
	change_free(&disk->announced);
	disk->has_announced = false;
}

static void announce(const struct caller *caller, const struct disk_request *request, struct disk_file *file)
{
	struct node_disk *disk = caller->disk;

	drop_announced(disk);
	disk->has_announced = describe_change(caller, request, file, &disk->announced);
	change_hold(&disk->announced);
}

/* The file that has this name now has changed, too: a flush of it commits the entry. */
static void note_new_name(const struct caller *caller, const struct journal_name *at, bool is_created)
{
	struct disk_file *file = file_named(&(struct caller){caller->disk, caller->pid, caller->init_pid, true}, at);

	if (!file)
		return;
	if (!is_created)
		disk_file_rename(file);
	file->change_position = journal_end(&caller->disk->journal);
	if (is_created && !file->layout_position && !file->disk_size) /* otherwise it got another link */
		file->layout_position = file->change_position;
}

static void finish_change(const struct caller *caller)
{
	struct node_disk *disk = caller->disk;
	const struct metadata_change entry = disk->announced;
	struct disk_file *successor =
		entry.kind == JOURNAL_RENAME && entry.file ? file_named(caller, &entry.to) : NULL;

	if (successor)
		writeback_before_replace(disk, successor);
	disk_append(disk, entry);
	disk->announced = (struct metadata_change){0};
	disk->has_announced = false;
	if (entry.file) {
		follow_copy(disk, entry.file);
		entry.file->change_position = journal_end(&disk->journal);
	}
	if (entry.kind == JOURNAL_RESIZE)
		disk_file_resized(entry.file, &entry.tail, journal_end(&disk->journal));
	if (entry.kind == JOURNAL_RESIZE && !entry.file->disk_size)
		writeback_note_emptied(disk, entry.file);
	if (entry.kind == JOURNAL_CREATE || entry.kind == JOURNAL_EXCHANGE)
		note_new_name(caller, &entry.at, entry.kind == JOURNAL_CREATE);
	if (entry.to.name)
		note_new_name(caller, &entry.to, false);
}

/* ---- requests ---- */

static bool before_write(struct node_disk *disk, struct disk_file *file, uint64_t offset, uint64_t size)
{
	writeback_note_write(disk, file);
	return disk_file_before_write(file, offset, size, journal_end(&disk->journal)) || fail(disk);
}

static bool serve_file(const struct caller *caller, const struct disk_request *request)
{
	struct node_disk *disk = caller->disk;
	struct disk_file *file;

	limit_files(disk);
	file = file_of_caller(caller, request->fd);
	if (!file)
		return false;
	switch (request->kind) {
	case DISK_LOCATE:
		return true;
	case DISK_NEEDS_SPACE:
		return disk_file_needs_space(file, request->offset, request->size);
	case DISK_WRITE:
		return before_write(disk, file, request->offset, request->size);
	case DISK_PUNCH:
		(void)before_write(disk, file, request->offset, request->size);
		disk_file_punch(file, request->offset, request->size);
		return true;
	case DISK_RESERVE:
		disk_file_reserve(file, request->offset, request->size);
		return true;
	case DISK_MAP:
		return map_range(disk, file, request->offset, request->size);
	case DISK_FLUSH:
		disk_flush_file(disk, file, request->offset, request->size, request->flags);
		return true;
	default:
		announce(caller, request, file);
		if (request->flags & DISK_IS_DONE && disk->has_announced)
			finish_change(caller);
		return true;
	}
}

bool node_disk_serve(struct node_disk *disk, const struct disk_request *request, pid_t pid, pid_t init_pid)
{
	const struct caller caller = {disk, pid, init_pid, false};

	switch (request->kind) {
	case DISK_LOCATE_MAPPING:
	case DISK_REMAP:
	case DISK_FLUSH_MAPPING:
		return serve_mappings(&caller, request);
	case DISK_SYNC:
		disk_flush_all(disk, request->flags);
		return true;
	case DISK_COMMIT:
		journal_commit(&disk->journal, UINT64_MAX);
		return true;
	case DISK_FINISH:
		if (disk->has_announced && !(request->flags & DISK_FAILS))
			finish_change(&caller);
		drop_announced(disk);
		return true;
	default:
		return serve_file(&caller, request);
	}
}

/* ---- power loss ---- */

struct discarded {
	size_t count;
	char *first[PATHS_SHOWN];
};

/* Takes over `path`. */
static void add_loss(struct discarded *loss, char *path)
{
	for (size_t i = 0; i < loss->count && i < PATHS_SHOWN; i++)
		if (strcmp(loss->first[i], path) == 0) {
			free(path);
			return;
		}
	if (loss->count < PATHS_SHOWN)
		loss->first[loss->count] = path;
	else
		free(path);
	loss->count++;
}

static void print_loss(struct discarded *loss, const char *what, FILE *to)
{
	for (size_t i = 0; i < loss->count && i < PATHS_SHOWN; i++) {
		(void)fprintf(to, "%s%s", i ? ", " : what, loss->first[i]);
		free(loss->first[i]);
	}
	if (loss->count > PATHS_SHOWN)
		(void)fprintf(to, " and %zu more", loss->count - PATHS_SHOWN);
}

static char *describe_entry(const struct metadata_change *entry)
{
	static const char *const words[] = {
		[JOURNAL_CREATE] = "the creation of",   [JOURNAL_REMOVE] = "the removal of",
		[JOURNAL_RENAME] = "the rename to",     [JOURNAL_EXCHANGE] = "the exchange with",
		[JOURNAL_RESIZE] = "the truncation of", [JOURNAL_ATTRIBUTES] = "the new mode or owner of",
		[JOURNAL_GROWTH] = "the growth of"};
	const struct journal_name *at = entry->to.name ? &entry->to : &entry->at;

	if (!at->name)
		return text_format("%s %s", words[entry->kind], entry->file->path);
	return text_format("%s %s/%s", words[entry->kind], at->directory->path[1] ? at->directory->path : "",
			   at->name);
}

char *node_disk_lose(struct node_disk *disk, uint64_t *random)
{
	struct journal *journal = &disk->journal;
	const size_t kept = random ? (size_t)rng_below(random, journal->count + 1) : 0;
	struct discarded data = {0}, metadata = {0};
	struct text_stream text;
	bool is_ok = true;
	int error;

	drop_announced(disk);
	close_files(disk, true);
	for (size_t i = 0; is_ok && i < disk->file_count; i++) {
		struct disk_file *file = disk->files[i];
		bool has_lost = false;

		is_ok = !disk_file_is_dirty(file) || disk_file_lose(file, journal->start + kept, random, &has_lost);
		if (has_lost)
			add_loss(&data, text_copy(file->path));
	}
	for (size_t i = kept; i < journal->count; i++)
		add_loss(&metadata, describe_entry(&journal->entries[i]));
	while (is_ok && journal->count > kept)
		is_ok = journal_undo(journal);
	error = errno;
	print_loss(&data, "data of ", text_open(&text));
	print_loss(&metadata, data.count ? "; " : "", text.file);
	(void)fputs(data.count || metadata.count ? "" : "nothing", text.file);
	(void)text_close(&text);
	if (is_ok)
		return text.text;
	free(text.text);
	errno = error;
	return NULL;
}

void node_disk_forget(struct node_disk *disk)
{
	drop_announced(disk);
	journal_commit(&disk->journal, UINT64_MAX);
	close_files(disk, false);
	free(disk->journal.entries);
	free(disk->files);
	free(disk->mounts);
	*disk = (struct node_disk){.node = disk->node,
				   .files_max = disk->files_max,
				   .writeback_ns = disk->writeback_ns,
				   .inotify_fd = disk->inotify_fd,
				   .sparse_files = disk->sparse_files,
				   .sparse_count = disk->sparse_count};
}

void node_disk_free(struct node_disk *disk)
{
	node_disk_forget(disk);
	for (size_t i = 0; i < disk->sparse_count; i++)
		file_blocks_free(&disk->sparse_files[i].blocks);
	free(disk->sparse_files);
}
