/* Overlays of this machine's folders; where the kernel has none for a folder, copies of what it holds. */
#include "sim/machine/node/overlay_tree.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/sendfile.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/keep_files.h"

/* Directories of others that a node's root may write to: how deep in /etc and /var, how deep and how many elsewhere. */
#define OWN_SYSTEM_DEPTH 5u
#define OWN_DEPTH 2u
#define OWN_COUNT 64u
#define COPY_BYTES (16ull << 20) /* of a folder or file: a larger one can only be read */
#define COPY_ENTRIES 2000u       /* the same */
#define TINY_BYTES 65536u
#define TINY_ENTRIES 3u
#define TINY_SUBDIRECTORIES 1u
#define FEW_FILES 64u
#define COPY_DEPTH 2u   /* above it, each folder is looked through on its own */
#define PLAIN_MODE 0755 /* that a new folder can have at once, whatever votesim's umask on nodes is */
#define TREE_OPAQUE "user.overlay.opaque"

/* What is known of the machine, when the run begins. */
static struct {
	bool has_all_ids;
	char own[TREE_PATH_MAX]; /* folders in place of others': empty ones of the calling process's */
	char home[PATH_MAX];     /* "": there is none */
} machine;

static bool join_tree_path(char room[TREE_PATH_MAX], const char *folder, const char *name)
{
	return snprintf(room, TREE_PATH_MAX, "%s/%s", folder, name) < (int)TREE_PATH_MAX;
}

static bool is_dots(const char *name)
{
	return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

/* ---- folders ---- */

bool tree_make_folders(const char *path, mode_t mode)
{
	char part[TREE_PATH_MAX];

	if (snprintf(part, sizeof part, "%s/", path) >= (int)sizeof part) {
		errno = ENAMETOOLONG;
		return false;
	}
	for (char *slash = strchr(part + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		if (mkdir(part, mode) != 0 && errno != EEXIST)
			return false;
		*slash = '/';
	}
	return true;
}

bool tree_make_folders_above(const char *path)
{
	char above[TREE_PATH_MAX];

	snprintf(above, sizeof above, "%.*s", (int)(strrchr(path, '/') - path), path);
	return tree_make_folders(above, 0755);
}

bool tree_make_like(const char *path, const struct stat *like)
{
	/* Who has one id alone is the owner of all there. */
	mode_t mode = machine.has_all_ids ? like->st_mode & 07777 : (like->st_mode & 07777) | 0700;

	if (mkdir(path, mode & PLAIN_MODE) != 0)
		return errno == EEXIST;
	if (machine.has_all_ids && (like->st_uid || like->st_gid) && chown(path, like->st_uid, like->st_gid) != 0)
		return false;
	return !(mode & ~(mode_t)PLAIN_MODE) || chmod(path, mode) == 0;
}

bool tree_make_path(const char *store, const char *path)
{
	if (!tree_make_folders(store, 0755))
		return false;
	for (const char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		struct stat like = {.st_mode = 0755};
		char part[TREE_PATH_MAX], whole[TREE_PATH_MAX];

		snprintf(part, sizeof part, "%.*s", (int)(slash - path), path);
		(void)stat(part, &like);
		errno = ENAMETOOLONG;
		if (!join_tree_path(whole, store, part + 1) || !tree_make_like(whole, &like))
			return false;
	}
	return true;
}

static void remove_in(int folder, const char *name)
{
	int fd = openat(folder, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	DIR *all = fd >= 0 ? fdopendir(fd) : NULL;
	struct dirent *entry;

	while (all && (entry = readdir(all)))
		if (!is_dots(entry->d_name) && unlinkat(fd, entry->d_name, 0) != 0)
			remove_in(fd, entry->d_name);
	if (all)
		closedir(all);
	(void)unlinkat(folder, name, AT_REMOVEDIR);
}

void tree_remove(const char *path)
{
	remove_in(AT_FDCWD, path);
}

/* ---- copies ---- */

static bool copy_bytes(int from, int to, off_t size)
{
	while (size > 0) {
		ssize_t count = sendfile(to, from, NULL, (size_t)size);

		if (count <= 0)
			return false;
		size -= count;
	}
	return true;
}

bool tree_copy_file(const char *path, const char *to, const struct stat *like)
{
	const struct timespec times[2] = {like->st_atim, like->st_mtim};
	int from = open(path, O_RDONLY | O_CLOEXEC);
	int fd = from < 0 ? -1 : open(to, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0600);
	bool is_whole = fd >= 0 && copy_bytes(from, fd, like->st_size);

	if (is_whole && machine.has_all_ids)
		is_whole = fchown(fd, like->st_uid, like->st_gid) == 0;
	is_whole = is_whole && fchmod(fd, like->st_mode & 07777) == 0 && futimens(fd, times) == 0;
	if (fd >= 0)
		close(fd);
	if (from >= 0)
		close(from);
	return is_whole;
}

bool tree_has_owner_of(const struct stat *copy, const struct stat *from)
{
	return !machine.has_all_ids || (copy->st_uid == from->st_uid && copy->st_gid == from->st_gid);
}

bool tree_copy_link(const char *path, const char *to, const struct stat *like)
{
	const struct timespec times[2] = {like->st_atim, like->st_mtim};
	char target[TREE_PATH_MAX];
	ssize_t length = readlink(path, target, sizeof target - 1);

	if (length < 0)
		return false;
	target[length] = '\0';
	return symlink(target, to) == 0 && utimensat(AT_FDCWD, to, times, AT_SYMLINK_NOFOLLOW) == 0 &&
	       (!machine.has_all_ids || lchown(to, like->st_uid, like->st_gid) == 0);
}

/* ---- the top of the tree ---- */

/* Programs expect to write anywhere in these: where there is no overlay, they are copied. */
static bool is_system_tree(const char *path)
{
	return strcmp(path, "/etc") == 0 || strcmp(path, "/var") == 0 || strcmp(path, "/tmp") == 0;
}

/* Of these a node has nothing of the host's, or gets it later. */
static bool is_placed_apart(const char *path)
{
	static const char *const apart[] = {"/dev", "/proc", "/run", "/sys", "/tmp"};

	for (size_t i = 0; i < sizeof apart / sizeof *apart; i++)
		if (strcmp(path, apart[i]) == 0)
			return true;
	return false;
}

/* A file system that does not answer would stop every run. The user's home does answer. */
static bool may_search(const char *path)
{
	enum host_mount_kind kind = host_mount_at(path);

	return kind != HOST_MOUNT_KERNEL && (kind != HOST_MOUNT_FOREIGN || path_is_within(machine.home, path));
}

/* ---- who has one id alone ---- */

/* All can look into it, and no folder is there: most file systems count those. So a folder with thousands of files need not be
 * read. */
static bool is_plain_leaf(const struct stat *folder)
{
	return folder->st_nlink == 2 && (folder->st_mode & 05) == 05;
}

/* Folders of others, down to a depth: theirs could not be written to, and neither could copies of them be made. */
static void own_folders(const char *path, const char *own, uint32_t depth, uint32_t *count)
{
	struct dirent *entry;
	DIR *all;

	if (access(path, X_OK) != 0) {
		/* What nobody there can see is no loss. */
		if (setxattr(own, TREE_OPAQUE, "y", 1, 0) != 0)
			rmdir(own);
		return;
	}
	all = depth ? opendir(path) : NULL;
	while (all && *count && (entry = readdir(all))) {
		char below[TREE_PATH_MAX], own_below[TREE_PATH_MAX];
		struct stat found;

		if (entry->d_type != DT_DIR || is_dots(entry->d_name) ||
		    !join_tree_path(below, path, entry->d_name) || !join_tree_path(own_below, own, entry->d_name) ||
		    !may_search(below) || stat(below, &found) != 0 || (!found.st_uid && !found.st_gid))
			continue;
		--*count;
		if (tree_make_like(own_below, &found) && !is_plain_leaf(&found))
			own_folders(below, own_below, depth - 1, count);
	}
	if (all)
		closedir(all);
}

static void own_tree(const char *path, uint32_t depth, uint32_t count)
{
	char own[TREE_PATH_MAX];

	if (snprintf(own, sizeof own, "%s%s", machine.own, path) < (int)sizeof own && tree_make_folders(own, 0755))
		own_folders(path, own, depth, &count);
}

/* Who has one id alone could not write to the folders of others, though on the nodes that is root. */
static void own_trees(void)
{
	DIR *all = opendir("/");
	struct dirent *entry;

	while (all && (entry = readdir(all))) {
		char path[TREE_PATH_MAX];

		if (entry->d_type != DT_DIR || is_dots(entry->d_name) || !join_tree_path(path, "", entry->d_name) ||
		    is_placed_apart(path) || !may_search(path))
			continue;
		if (is_system_tree(path))
			own_tree(path, OWN_SYSTEM_DEPTH, UINT32_MAX);
		else
			own_tree(path, strcmp(path, "/usr") == 0 ? 1 : OWN_DEPTH, OWN_COUNT);
	}
	if (all)
		closedir(all);
	if (access("/usr/local", F_OK) == 0)
		own_tree("/usr/local", 1, OWN_COUNT);
	if (machine.home[0])
		(void)tree_make_path(machine.own, machine.home);
}

/* ---- one folder ---- */

struct laying {
	const char *store; /* what the node writes lies there, at the same path */
	const char *root;  /* where the node's tree is put together */
	const char *scratch;
	uint32_t overlays;
	struct tree_layout *layout; /* records the mounts; NULL for a tree that does not survive a restart */
	bool is_system;             /* see is_system_tree() */
	bool has_overlay;           /* one was mounted in this tree: where none can be, the folder is a special one */
};

static bool place_folder(struct laying *laying, const char *path, const struct stat *found, uint32_t depth);

static bool paths_of(const struct laying *laying, const char *path, char upper[TREE_PATH_MAX],
		     char target[TREE_PATH_MAX])
{
	errno = ENAMETOOLONG;
	return join_tree_path(upper, laying->store, path + 1) && join_tree_path(target, laying->root, path + 1);
}

struct tree_mount {
	char *path;      /* on the host */
	bool is_overlay; /* else a read-only bind mount */
	dev_t device;    /* of the mount point in the store */
	ino_t inode;
};

static void record_mount(const struct laying *laying, const char *path, const char *upper, bool is_overlay)
{
	struct tree_layout *layout = laying->layout;
	struct stat status;

	if (!layout || lstat(upper, &status) != 0)
		return;
	layout->mounts = doubled(layout->mounts, layout->count, sizeof *layout->mounts);
	layout->mounts[layout->count++] =
		(struct tree_mount){text_copy(path), is_overlay, status.st_dev, status.st_ino};
}

static bool bind_read_only(const struct laying *laying, const char *path, const char *upper, const char *target)
{
	if (!host_mount_bind(path, path, target))
		return errno == ENOENT; /* the host has just removed it */
	record_mount(laying, path, upper, false);
	return true;
}

static bool overlay(struct laying *laying, const char *path, const char *upper, const char *target)
{
	char options[4 * TREE_PATH_MAX], work[TREE_PATH_MAX], own[TREE_PATH_MAX];
	bool has_own = snprintf(own, sizeof own, "%s%s", machine.own, path) < (int)sizeof own &&
		       !machine.has_all_ids && access(own, F_OK) == 0;

	snprintf(work, sizeof work, "%s/%u", laying->scratch, laying->overlays++);
	errno = EINVAL;
	if (strpbrk(path, ":,\\") || strpbrk(upper, ":,\\") || mkdir(work, 0700) != 0)
		return false;
	snprintf(options, sizeof options, "lowerdir=%s%s%s,upperdir=%s,workdir=%s,userxattr", has_own ? own : "",
		 has_own ? ":" : "", path, upper, work);
	if (mount("votesim", target, "overlay", MS_NOSUID | MS_NODEV, options) != 0)
		return false;
	laying->has_overlay = true;
	return true;
}

static void place_file(const struct laying *laying, const char *path, const char *upper, const char *target,
		       const struct stat *found)
{
	if ((uint64_t)found->st_size <= (laying->is_system ? COPY_BYTES : TINY_BYTES)) {
		if (tree_copy_file(path, upper, found)) /* one that cannot be read is not there */
			keep_record_copy(upper, found);
		return;
	}
	if (mknod(upper, S_IFREG, 0) == 0)
		keep_mark_given(upper);
	(void)bind_read_only(laying, path, upper, target);
}

static bool place_entry(struct laying *laying, const char *path, unsigned char type, uint32_t depth)
{
	char upper[TREE_PATH_MAX], target[TREE_PATH_MAX];
	struct stat found;

	if (!paths_of(laying, path, upper, target))
		return true;
	if (is_placed_apart(path) || !may_search(path)) {
		if (type != DT_DIR && !is_placed_apart(path))
			return true;
		if (mkdir(upper, 0755) == 0)
			keep_mark_given(upper);
		if (!is_placed_apart(path) && host_mount_at(path) == HOST_MOUNT_FOREIGN)
			(void)bind_read_only(laying, path, upper, target); /* FUSE may be for another user alone */
		return true;
	}
	if (lstat(path, &found) != 0)
		return true;
	if (S_ISDIR(found.st_mode)) {
		keep_record_copy(upper, &found);
		return tree_make_like(upper, &found) && place_folder(laying, path, &found, depth);
	}
	if (S_ISREG(found.st_mode))
		place_file(laying, path, upper, target, &found);
	else if (S_ISLNK(found.st_mode) && tree_copy_link(path, upper, &found))
		keep_record_copy(upper, &found);
	return true;
}

/* Folders within are had each in its own way. depth: theirs, below the top of their tree. */
static bool place_parts(struct laying *laying, const char *path, uint32_t depth)
{
	DIR *all = opendir(*path ? path : "/");
	struct dirent *entry;
	bool is_whole = all || errno == ENOENT; /* the host may have just removed it */

	while (all && is_whole && (entry = readdir(all))) {
		char below[TREE_PATH_MAX];

		if (is_dots(entry->d_name) || !join_tree_path(below, path, entry->d_name))
			continue;
		if (!depth) {
			laying->is_system = is_system_tree(below);
			laying->has_overlay = false;
		}
		is_whole = place_entry(laying, below, entry->d_type, depth);
	}
	if (all)
		closedir(all);
	return is_whole;
}

/* Counts down; false: it is too large for a copy. */
static bool is_small(const char *path, uint64_t *bytes, uint32_t *entries)
{
	DIR *all = opendir(path);
	struct dirent *entry;
	bool is_small_yet = all != NULL || access(path, X_OK) != 0; /* what cannot be listed may still be entered */

	while (all && is_small_yet && (entry = readdir(all))) {
		char below[TREE_PATH_MAX];
		struct stat found;

		if (is_dots(entry->d_name) || !join_tree_path(below, path, entry->d_name) ||
		    lstat(below, &found) != 0)
			continue;
		is_small_yet = (*entries)-- > 1 && (uint64_t)found.st_size < *bytes;
		*bytes -= is_small_yet ? (uint64_t)found.st_size : 0;
		if (is_small_yet && S_ISDIR(found.st_mode))
			is_small_yet = is_small(below, bytes, entries);
	}
	if (all)
		closedir(all);
	return is_small_yet;
}

/* That takes less time than an overlay. */
static bool is_tiny(const char *path, const struct stat *found)
{
	uint64_t bytes = TINY_BYTES;
	uint32_t entries = TINY_ENTRIES;

	/* most file systems count a directory's subdirectories, so that a large one need not be read */
	return found->st_nlink <= 2 + TINY_SUBDIRECTORIES && is_small(path, &bytes, &entries);
}

static bool is_to_be_copied(const struct laying *laying, const char *path, uint32_t depth)
{
	uint64_t bytes = COPY_BYTES;
	uint32_t entries = COPY_ENTRIES;

	return laying->is_system && !laying->has_overlay && (depth < COPY_DEPTH || is_small(path, &bytes, &entries));
}

/* A file that is mounted in /usr/bin, as container engines do, must not make each node copy all of the others. */
static bool has_few_files(const char *path)
{
	DIR *all = opendir(path);
	struct dirent *entry;
	uint32_t count = 0;

	while (all && count <= FEW_FILES && (entry = readdir(all)))
		count += entry->d_type != DT_DIR;
	return all && closedir(all) == 0 && count <= FEW_FILES;
}

/* Folders in which something is mounted have no overlay: that would show what is below the mount. */
static bool place_folder(struct laying *laying, const char *path, const struct stat *found, uint32_t depth)
{
	const bool has_mounts = host_has_mounts_below(path);
	const bool has_parts = has_mounts ? laying->is_system || has_few_files(path) : is_tiny(path, found);
	char upper[TREE_PATH_MAX], target[TREE_PATH_MAX];

	if (!paths_of(laying, path, upper, target))
		return false;
	if (!has_parts && !has_mounts && overlay(laying, path, upper, target)) {
		record_mount(laying, path, upper, true);
		return true;
	}
	if (access(path, X_OK) != 0)
		return true; /* nothing can be seen there */
	if (access(path, R_OK) != 0 || (!has_parts && !is_to_be_copied(laying, path, depth)))
		return bind_read_only(laying, path, upper, target);
	return place_parts(laying, path, depth + 1);
}

/* ---- later boots ---- */

static bool is_mount_point(const char *path, const struct tree_mount *recorded)
{
	struct stat status;

	return lstat(path, &status) == 0 && status.st_dev == recorded->device && status.st_ino == recorded->inode;
}

/* A node cannot remove a mount point, but it can rename a directory above one. */
static bool find_mount_point(const char *directory, const struct tree_mount *recorded, char path[TREE_PATH_MAX])
{
	DIR *dir = opendir(directory);
	const struct dirent *entry;
	bool is_found = false;

	while (dir && !is_found && (entry = readdir(dir))) {
		char child[TREE_PATH_MAX];

		if (is_dots(entry->d_name) || !join_tree_path(child, directory, entry->d_name))
			continue;
		is_found = is_mount_point(child, recorded);
		if (is_found)
			memcpy(path, child, sizeof child);
		else if (entry->d_type == DT_DIR)
			is_found = find_mount_point(child, recorded, path);
	}
	if (dir)
		closedir(dir);
	return is_found;
}

static bool repeat_mount(struct laying *laying, const struct tree_mount *recorded)
{
	char upper[TREE_PATH_MAX], target[TREE_PATH_MAX], empty[TREE_PATH_MAX];
	const char *path = recorded->path;

	if (!paths_of(laying, path, upper, target))
		return false;
	if (!is_mount_point(upper, recorded) &&
	    (!find_mount_point(laying->store, recorded, upper) ||
	     !join_tree_path(target, laying->root, upper + strlen(laying->store) + 1)))
		return true;
	if (recorded->is_overlay ? overlay(laying, path, upper, target) : host_mount_bind(path, path, target))
		return true;
	if (errno != ENOENT && errno != ENOTDIR && errno != EINVAL)
		return false;
	/* The host has removed or replaced it. The node keeps what it wrote there, and its whiteouts stay hidden. */
	if (!recorded->is_overlay)
		return remove(upper) == 0;
	return join_tree_path(empty, laying->scratch, "empty") && tree_make_folders(empty, 0755) &&
	       overlay(laying, empty, upper, target);
}

bool tree_place_root(const char *store, const char *root, const char *scratch, struct tree_layout *layout)
{
	struct laying laying = {.store = store, .root = root, .scratch = scratch, .layout = layout};

	if (mount(store, root, NULL, MS_BIND, NULL) != 0)
		return false;
	if (!layout->is_decided) {
		layout->is_decided = true;
		return place_parts(&laying, "", 0);
	}
	for (size_t i = 0; i < layout->count; i++)
		if (!repeat_mount(&laying, &layout->mounts[i]))
			return false;
	return true;
}

void tree_layout_reset(struct tree_layout *layout)
{
	for (size_t i = 0; i < layout->count; i++)
		free(layout->mounts[i].path);
	free(layout->mounts);
	*layout = (struct tree_layout){0};
}

bool tree_place(const char *path, const char *store, const char *root, const char *scratch)
{
	struct laying laying = {.store = store, .root = root, .scratch = scratch, .is_system = true};
	char upper[TREE_PATH_MAX], target[TREE_PATH_MAX];
	struct stat found = {.st_mode = 01777};
	const bool is_there = stat(path, &found) == 0;

	if (!paths_of(&laying, path, upper, target) || !tree_make_like(upper, &found))
		return false;
	if (is_there && !host_has_mounts_below(path) && overlay(&laying, path, upper, target))
		return true;
	return mount(upper, target, NULL, MS_BIND, NULL) == 0 &&
	       (access(path, R_OK) != 0 || place_parts(&laying, path, 1));
}

bool tree_prepare(bool has_all_ids, const char *own)
{
	const char *home = getenv("HOME");

	machine.has_all_ids = has_all_ids;
	snprintf(machine.own, sizeof machine.own, "%s", own);
	if (!home || *home != '/' || !realpath(home, machine.home))
		machine.home[0] = '\0';
	if (!tree_make_folders(own, 0755))
		return false;
	if (!has_all_ids)
		own_trees();
	return true;
}
