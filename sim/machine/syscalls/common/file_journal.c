#include "sim/machine/syscalls/common/file_journal.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "sim/machine/syscalls/common/file_names.h"
#include "sim/machine/syscalls/kernel.h"

#define NAME_PROBES 256u
#define LIBQB_RINGS "/dev/shm/qb-"

struct file_journal *file_journal;
static char journal_directory[300];
static uint32_t journal_node;

void journal_attach(struct file_journal *journal, const char *run_directory, uint32_t node)
{
	char *const end = journal_directory + sizeof journal_directory;

	text_append(text_append(journal_directory, end, run_directory), end, "/");
	journal_node = node % JOURNAL_NODES;
	file_journal = journal;
}

/* ---- names ---- */

static uint64_t text_key(const char *text, char end, uint64_t salt)
{
	uint64_t hash = 0xcbf29ce484222325u ^ salt << 8; /* FNV-1a */

	for (; *text && *text != end; text++)
		hash = (hash ^ (unsigned char)*text) * 0x100000001b3u;
	return hash * (USE_BITS + 1);
}

static uint64_t name_key(const char *path, uint64_t salt)
{
	return text_key(last_component(path), '/', salt);
}

static uint32_t add_uses_of_key(uint64_t key, uint32_t uses)
{
	for (uint32_t i = 0; i < NAME_PROBES; i++) {
		_Atomic uint64_t *slot = &file_journal->names[(key / (USE_BITS + 1) + i) % JOURNAL_NAMES];

		if (*slot && (*slot & ~USE_BITS) != key)
			continue;
		if (uses)
			*slot |= key | uses;
		return *slot & USE_BITS;
	}
	return uses | USE_READ;
}

/* Adds to the uses of the path's last component, and returns them all. */
static uint32_t add_uses(const char *path, uint32_t uses)
{
	return add_uses_of_key(name_key(path, 0), uses);
}

void journal_note_log(const char *path)
{
	add_uses(path, USE_AS_LOG);
}

/* Can a program's behavior depend on the file? Libraries for logging test and lock their files without doing so. */
static bool is_state(const char *path)
{
	const uint32_t uses = add_uses(path, 0);

	return uses & USE_READ || (uses & (USE_TEST | USE_CLAIM) && !(uses & USE_AS_LOG));
}

uint32_t journal_uses_of_open(long flags)
{
	const bool reads = (flags & O_ACCMODE) != O_WRONLY;

	if (flags & O_PATH || (flags & O_TMPFILE) == O_TMPFILE)
		return USE_TEST;
	if (flags & O_CREAT && flags & O_EXCL)
		return USE_CLAIM;
	if (flags & O_TRUNC)
		return USE_WRITE;
	if ((flags & O_ACCMODE) == O_RDONLY)
		return flags & O_CREAT ? USE_READ | USE_WRITE : USE_READ;
	if (!(flags & O_APPEND))
		return reads ? USE_READ | USE_WRITE : USE_WRITE;
	if (!reads)
		return USE_APPEND;
	file_journal->has_readable_log = 1; /* libqb and many Go programs open their logs so */
	return USE_APPEND | USE_WRITE;
}

/* ---- paths ---- */

/* Returns its length, or 0. */
static size_t descriptor_path(long fd, char path[JOURNAL_PATH_SIZE])
{
	char link[DESCRIPTOR_LINK_SIZE];
	long size;

	size = K(readlinkat, AT_FDCWD, descriptor_link(fd, link), path, JOURNAL_PATH_SIZE);
	if (size <= 0 || size >= (long)JOURNAL_PATH_SIZE)
		return 0;
	path[size] = '\0';
	return (size_t)size;
}

/* The absolute path, without links. Its last component need not exist. */
static bool resolve(long dirfd, const char *path, bool follows_link, char to[JOURNAL_PATH_SIZE])
{
	long fd = K(openat, dirfd, path, O_PATH | O_CLOEXEC | (follows_link ? 0 : O_NOFOLLOW));
	const char *name = fd < 0 ? last_component(path) : "";
	size_t size;

	if (fd < 0 && text_length(path) < JOURNAL_PATH_SIZE) {
		text_append(to, to + (name - path) + 1, path);
		fd = K(openat, dirfd, name > path ? to : ".", O_PATH | O_DIRECTORY | O_CLOEXEC);
	}
	if (fd < 0)
		return false;
	size = descriptor_path(fd, to);
	K(close, fd);
	if (!size || size + 1 + text_length(name) >= JOURNAL_PATH_SIZE)
		return false;
	if (*name && size > 1)
		to[size++] = '/';
	while (*name && *name != '/')
		to[size++] = *name++;
	to[size] = '\0';
	return true;
}

static const struct journal_root *root_of(const char *path)
{
	static const struct journal_root unwatched;
	const struct journal_root *found = &unwatched;
	size_t longest = 0;

	for (uint32_t i = 0; i < file_journal->root_count; i++) {
		const struct journal_root *root = &file_journal->roots[i];
		const size_t size = text_length(root->path);

		if (size > longest && text_has_prefix(path, root->path) &&
		    (size == 1 || path[size] == '/' || !path[size])) {
			found = root;
			longest = size;
		}
	}
	return text_has_prefix(path, LIBQB_RINGS) ? &unwatched : found;
}

/* The program may have created the file's directories in its node's layer only. */
static const char *path_on_host(const char *path, uint32_t uses, char to[JOURNAL_PATH_SIZE])
{
	char *const end = to + JOURNAL_PATH_SIZE;
	char *const own = text_append(text_append(to, end, journal_directory), end, JOURNAL_HOST_VIEW);

	if (text_append(own, end, path) == end - 1)
		return "";
	for (char *at = own + 1; uses & USES_THAT_CHANGE && *at; at++) {
		if (*at != '/')
			continue;
		*at = '\0';
		K(mkdirat, AT_FDCWD, to, 0777);
		*at = '/';
	}
	return to;
}

/* ---- coverage data ---- */

/*
 * A file that this run has not created may only be added to, as gcov and SQLite do by reading and writing it. Go names
 * its metadata by a hash, and parallel runs may replace it with the same content.
 */
static bool may_write_through(const char *absolute, const char *on_host, uint32_t uses)
{
	const uint64_t key = text_key(absolute, '\0', 0);
	const bool replaces = uses & USE_WRITE && !(uses & (USE_READ | USE_APPEND));

	if (K(faccessat, AT_FDCWD, on_host, F_OK) == -ENOENT) {
		add_uses_of_key(key, uses & (USE_CLAIM | USE_APPEND | USE_WRITE) ? USE_CLAIM : 0);
		return true;
	}
	return add_uses_of_key(key, 0) & USE_CLAIM || (!replaces && !(uses & (USE_UNLINK | USE_ATTRIBUTES))) ||
	       (uses == USES_OF_NEW_NAME && text_has_prefix(last_component(absolute), "covmeta."));
}

/* ---- changes to the host's files ---- */

static bool meet_obstacle(enum file_obstacle obstacle, const char *path)
{
	if (!file_journal->obstacle) {
		text_append(file_journal->obstacle_path, file_journal->obstacle_path + JOURNAL_PATH_SIZE, path);
		file_journal->obstacle = obstacle;
	}
	return false;
}

static struct journal_change *find_change(const char *path)
{
	for (uint32_t i = 0; i < file_journal->change_count && i < JOURNAL_CHANGES; i++)
		if (!file_journal->changes[i].is_undone && text_equals(file_journal->changes[i].path, path))
			return &file_journal->changes[i];
	return NULL;
}

static struct journal_change *add_change(const char *path, const struct statx *before)
{
	const uint32_t index = file_journal->change_count++;
	struct journal_change *change;

	if (index >= JOURNAL_CHANGES) {
		meet_obstacle(FILES_TOO_MANY, path);
		return NULL;
	}
	change = &file_journal->changes[index];
	*change = (struct journal_change){.node = journal_node,
					  .mode = before->stx_mode,
					  .uid = before->stx_uid,
					  .gid = before->stx_gid,
					  .modified_ns = before->stx_mtime.tv_nsec,
					  .modified_s = before->stx_mtime.tv_sec,
					  .inode = before->stx_ino,
					  .size = before->stx_size};
	/* The first byte comes last: if the process is killed here, half a path would name another file. */
	text_append(change->path + 1, change->path + sizeof change->path, path + 1);
	__atomic_store_n(change->path, *path, __ATOMIC_RELEASE);
	return change;
}

static bool copy_content(const struct journal_change *change, const char *backup)
{
	const long from = K(openat, AT_FDCWD, change->path, O_RDONLY | O_CLOEXEC);
	const long to = K(openat, AT_FDCWD, backup, O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, 0600);
	const bool is_copied = K(sendfile, to, from, 0, change->size) == (long)change->size;

	K(close, from);
	K(close, to);
	return is_copied;
}

static bool make_backup(const struct journal_change *change)
{
	char backup[sizeof journal_directory + 32], *const end = backup + sizeof backup,
							   target[JOURNAL_PATH_SIZE] = "";

	text_append_number(text_append(text_append(backup, end, journal_directory), end, JOURNAL_BACKUPS "/"), end,
			   (uint64_t)(change - file_journal->changes));
	if (S_ISLNK(change->mode))
		return K(readlinkat, AT_FDCWD, change->path, target, sizeof target - 1) == (long)change->size &&
		       K(symlinkat, target, AT_FDCWD, backup) == 0;
	return !S_ISREG(change->mode) || (change->size <= JOURNAL_BACKUP_MIB << 20 && copy_content(change, backup));
}

/* Instances may well share a directory, unless creating it is their lock. */
static bool is_for_one_node(const char *path, const struct statx *status)
{
	if (S_ISDIR(status->stx_mode))
		return name_contains(last_component(path), "lock");
	return status->stx_mode && is_state(path);
}

static bool may_change(const char *path, const struct statx *status, uint32_t uses)
{
	if (uses & USE_UNLINK)
		return status->stx_mode || uses & USE_WRITE;
	if (uses & USE_ATTRIBUTES)
		return status->stx_mode;
	if (!(uses & USES_THAT_CHANGE) || S_ISDIR(status->stx_mode))
		return false;
	return !status->stx_mode || K(faccessat, AT_FDCWD, path, W_OK) == 0;
}

/* False: the call must not be made. */
static bool note_host_file(const char *path, uint32_t uses)
{
	struct journal_change *change = find_change(path);
	struct statx status = {0};
	const long result = K(statx, AT_FDCWD, path, AT_SYMLINK_NOFOLLOW, STATX_BASIC_STATS, &status);

	if (result == -EACCES || result == -ENAMETOOLONG) /* the call will fail too */
		return true;
	if (result != 0 && result != -ENOENT) /* if it counted as new, it would be removed */
		return meet_obstacle(FILE_WITHOUT_BACKUP, path);
	if (change && change->node != journal_node && is_for_one_node(path, &status))
		return meet_obstacle(FILE_OF_TWO_NODES, path);
	if (!may_change(path, &status, uses))
		return true;
	if (file_journal->is_locked_out)
		return meet_obstacle(FILES_ARE_LOCKED, path);
	/* A link that resolve() has not followed leads nowhere, and the call would create its target. */
	if ((uses & USE_MOVE && S_ISDIR(status.stx_mode)) ||
	    (S_ISLNK(status.stx_mode) && !(uses & (USE_UNLINK | USE_CLAIM | USE_ATTRIBUTES))))
		return meet_obstacle(FILE_WITHOUT_BACKUP, path);
	if (!change && !(change = add_change(path, &status)))
		return false;
	change->node = journal_node;
	if (change->has_backup || !(uses & (USE_WRITE | USE_UNLINK))) /* truncating undoes an append */
		return true;
	change->has_backup = make_backup(change);
	return change->has_backup || meet_obstacle(FILE_WITHOUT_BACKUP, path);
}

/* ---- data that a power loss cannot discard ---- */

/* The key of what this node has written to a file after so many power losses. */
static uint64_t written_key(const char *path, uint32_t losses)
{
	return name_key(path, (uint64_t)losses * JOURNAL_NODES + journal_node + 1);
}

static void note_written_data(const char *path, const struct journal_root *root)
{
	if (root->is_disk && (root->kind == ROOT_UNDONE || file_journal->lacks_disks) &&
	    !(add_uses(path, 0) & USE_AS_LOG) && may_name_data(path))
		add_uses_of_key(written_key(path, file_journal->losses[journal_node]), USE_WRITE);
}

/* Such data can change a verdict only if a program reads it after the loss. */
static void note_read_data(const char *name)
{
	char *const spared = file_journal->spared_files[journal_node];

	for (uint32_t losses = file_journal->losses[journal_node]; !*spared && losses-- > 0;)
		if (add_uses_of_key(written_key(name, losses), 0) & USE_WRITE)
			text_append(spared, spared + JOURNAL_NAME_SIZE, name);
}

/* ---- calls ---- */

static bool watches_changes(void)
{
	return file_journal->has_undone_root || file_journal->lacks_disks;
}

static bool opens_link(long dirfd, const char *path, uint32_t uses)
{
	char target;

	return uses & (USE_READ | USE_APPEND | USE_WRITE) && K(readlinkat, dirfd, path, &target, 1) == 1;
}

const char *journal_note(long dirfd, const char *path, uint32_t uses, char buffer[JOURNAL_PATH_SIZE])
{
	const char *name = last_component(path);
	const struct journal_root *root;
	char absolute[JOURNAL_PATH_SIZE];

	if (name_contains(path, JOURNAL_HOST_VIEW)) /* `find / -delete` must not reach the files below it */
		return "";
	if (uses & (USE_READ | USE_TEST) && watches_changes())
		note_read_data(name);
	if (!names_coverage_data(name) &&
	    !(watches_changes() && (add_uses(name, uses) & USES_THAT_CHANGE || opens_link(dirfd, path, uses))))
		return path;
	if (!*path || !resolve(dirfd, path, !(uses & (USE_UNLINK | USE_CLAIM)), absolute))
		return path;
	root = root_of(absolute);
	if (names_coverage_data(last_component(absolute))) {
		if (root->kind == ROOT_LAYERED) {
			const char *on_host = path_on_host(absolute, uses, buffer);

			if (may_write_through(absolute, on_host, uses))
				return on_host;
		} else if (root->kind == ROOT_UNWATCHED || may_write_through(absolute, absolute, uses)) {
			return path;
		}
	}
	add_uses(absolute, uses);
	if (uses & (USE_APPEND | USE_WRITE))
		note_written_data(absolute, root);
	return root->kind != ROOT_UNDONE || note_host_file(absolute, uses) ? path : "";
}

void journal_note_bind(const void *address, size_t size)
{
	const size_t name_at = offsetof(struct sockaddr_un, sun_path);
	const struct sockaddr_un *local = address;
	char name[sizeof local->sun_path + 1] = "", buffer[JOURNAL_PATH_SIZE];
	const struct journal_change *change;

	if (size <= name_at || size > sizeof *local || local->sun_family != AF_UNIX)
		return;
	memcpy(name, local->sun_path, size - name_at);
	if (*name) {
		journal_note(AT_FDCWD, name, USE_CLAIM, buffer);
		return;
	}
	if (root_of("/")->kind != ROOT_UNDONE) /* each node has a network namespace */
		return;
	*name = '@';
	change = find_change(name);
	if (!change)
		add_change(name, &(struct statx){0});
	else if (change->node != journal_node)
		meet_obstacle(FILE_OF_TWO_NODES, name);
}

bool journal_note_descriptor(long fd, uint32_t uses)
{
	char path[JOURNAL_PATH_SIZE], buffer[JOURNAL_PATH_SIZE];

	*buffer = '\0';
	if (!watches_changes() || !descriptor_path(fd, path) || *path != '/' || name_contains(path, " (deleted)"))
		return true;
	return *journal_note(AT_FDCWD, path, uses, buffer);
}

/* For any other descriptor, open() has shown whether the old content is read. */
void journal_note_read(long fd)
{
	const long flags = file_journal->has_undone_root ? K(fcntl, fd, F_GETFL) : -1;

	if (flags >= 0 && (flags & (O_ACCMODE | O_APPEND)) == (O_RDWR | O_APPEND))
		(void)journal_note_descriptor(fd, USE_READ);
}

void journal_note_created(const char *path)
{
	char absolute[JOURNAL_PATH_SIZE];

	if (!watches_changes() || !resolve(AT_FDCWD, path, false, absolute))
		return;
	add_uses(path, USE_CLAIM);
	if (root_of(absolute)->kind == ROOT_UNDONE)
		add_change(absolute, &(struct statx){0});
}
