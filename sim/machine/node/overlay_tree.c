/*
 * The host's root cannot be one overlay: a lower directory does not include the mounts below it, and in a user
 * namespace the kernel refuses such a directory. So the tree is assembled entry by entry:
 *
 * - a directory without mounts below it gets an overlay;
 * - a tiny directory is copied, which is faster;
 * - a directory with mounts below it is recreated, and each of its entries is decided separately;
 * - whatever can be neither overlaid nor copied is bind-mounted read-only.
 *
 * These choices depend on the host's contents, and decide how a node's changes are stored: an overlay records a
 * deletion as a whiteout, a copy simply loses the file. So only the first boot chooses, and later boots repeat its
 * mounts.
 */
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
#include "sim/base/text.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/keep_files.h"

/* Limits of scan_shadows(): the depth in /etc and /var; the depth and count elsewhere. */
#define SHADOW_SYSTEM_DEPTH 5u
#define SHADOW_DEPTH 2u
#define SHADOW_COUNT 64u
#define COPY_BYTES (16ull << 20) /* a larger file or directory is read-only */
#define COPY_ENTRIES 2000u
#define TINY_BYTES 65536u
#define TINY_ENTRIES 3u
#define TINY_SUBDIRECTORIES 1u
#define FEW_FILES 64u
#define COPY_DEPTH 2u   /* directories above this depth are recreated whatever their size */
#define PLAIN_MODE 0755 /* bits that mkdir() sets despite the umask */
#define TREE_OPAQUE "user.overlay.opaque"

struct shadow_directory {
	char *path;
	mode_t mode;
	bool is_closed; /* the user cannot enter it */
};

static struct {
	bool has_all_ids;
	struct shadow_directory *shadows; /* parents first; NULL: not scanned yet */
	size_t shadow_count;
	char shadow[TREE_PATH_MAX]; /* see create_shadows() */
	char home[PATH_MAX];        /* "": none */
} host;

static bool join_tree_path(char buffer[TREE_PATH_MAX], const char *directory, const char *name)
{
	return snprintf(buffer, TREE_PATH_MAX, "%s/%s", directory, name) < (int)TREE_PATH_MAX;
}

static bool is_dots(const char *name)
{
	return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

/* ---- directories ---- */

bool tree_make_directories(const char *path, mode_t mode)
{
	const char *slash = strrchr(path, '/');
	char *parent;
	bool has_parent;

	if (mkdir(path, mode) == 0 || errno == EEXIST)
		return true;
	if (errno != ENOENT || !slash || slash == path)
		return false;
	parent = text_format("%.*s", (int)(slash - path), path);
	has_parent = tree_make_directories(parent, mode);
	free(parent);
	return has_parent && (mkdir(path, mode) == 0 || errno == EEXIST);
}

bool tree_make_parents(const char *path)
{
	char parent[TREE_PATH_MAX];

	snprintf(parent, sizeof parent, "%.*s", (int)(strrchr(path, '/') - path), path);
	return tree_make_directories(parent, 0755);
}

/* In a rootless container, a file can belong to an id that is not mapped. Its copy then belongs to root. */
static bool copy_owner(const char *path, const struct stat *like)
{
	return !host.has_all_ids || lchown(path, like->st_uid, like->st_gid) == 0 || errno == EINVAL;
}

bool tree_make_like(const char *path, const struct stat *like)
{
	/* With a single mapped uid, that user owns everything and must be able to write. */
	mode_t mode = host.has_all_ids ? like->st_mode & 07777 : (like->st_mode & 07777) | 0700;

	if (mkdir(path, mode & PLAIN_MODE) != 0)
		return errno == EEXIST;
	if ((like->st_uid || like->st_gid) && !copy_owner(path, like))
		return false;
	return !(mode & ~(mode_t)PLAIN_MODE) || chmod(path, mode) == 0;
}

bool tree_mirror_parents(const char *store, const char *path)
{
	if (!tree_make_directories(store, 0755))
		return false;
	for (const char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		struct stat like = {.st_mode = 0755};
		char prefix[TREE_PATH_MAX], full_path[TREE_PATH_MAX];

		snprintf(prefix, sizeof prefix, "%.*s", (int)(slash - path), path);
		(void)stat(prefix, &like);
		errno = ENAMETOOLONG;
		if (!join_tree_path(full_path, store, prefix + 1) || !tree_make_like(full_path, &like))
			return false;
	}
	return true;
}

static void remove_at(int parent, const char *name)
{
	int fd = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
	struct dirent *entry;

	while (dir && (entry = readdir(dir)))
		if (!is_dots(entry->d_name) && unlinkat(fd, entry->d_name, 0) != 0)
			remove_at(fd, entry->d_name);
	if (dir)
		closedir(dir);
	(void)unlinkat(parent, name, AT_REMOVEDIR);
}

void tree_remove(const char *path)
{
	remove_at(AT_FDCWD, path);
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
	bool is_ok = fd >= 0 && copy_bytes(from, fd, like->st_size);

	is_ok = is_ok && copy_owner(to, like) && fchmod(fd, like->st_mode & 07777) == 0 && futimens(fd, times) == 0;
	if (fd >= 0)
		close(fd);
	if (from >= 0)
		close(from);
	return is_ok;
}

bool tree_has_owner_of(const struct stat *copy, const struct stat *from)
{
	return !host.has_all_ids || (copy->st_uid == from->st_uid && copy->st_gid == from->st_gid);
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
	       copy_owner(to, like);
}

/* ---- the top of the tree ---- */

/* Programs expect these to be writable, so they are copied if an overlay is not possible. */
static bool is_system_tree(const char *path)
{
	return strcmp(path, "/etc") == 0 || strcmp(path, "/var") == 0 || strcmp(path, "/tmp") == 0;
}

/* These stay empty here; node_files.c fills them later. */
static bool is_mounted_later(const char *path)
{
	static const char *const later[] = {"/dev", "/proc", "/run", "/sys", "/tmp", NULL};

	return text_is_in(path, later);
}

/* An unresponsive network file system would hang every run. The one with the user's home is assumed to work. */
static bool may_scan(const char *path)
{
	enum host_mount_kind kind = host_mount_at(path);

	return kind != HOST_MOUNT_KERNEL && (kind != HOST_MOUNT_FOREIGN || path_is_within(host.home, path));
}

/* ---- unprivileged users ---- */

/* World-readable and without subdirectories (by its link count), so its possibly many entries need not be read. */
static bool is_plain_leaf(const struct stat *directory)
{
	return directory->st_nlink == 2 && (directory->st_mode & 05) == 05;
}

static void scan_shadows(const char *path, mode_t mode, uint32_t depth, uint32_t *count)
{
	const bool is_closed = access(path, X_OK) != 0;
	DIR *dir = depth && !is_closed ? opendir(path) : NULL;
	struct dirent *entry;

	host.shadows = doubled(host.shadows, host.shadow_count, sizeof *host.shadows);
	host.shadows[host.shadow_count++] = (struct shadow_directory){text_copy(path), mode, is_closed};
	while (dir && *count && (entry = readdir(dir))) {
		char child[TREE_PATH_MAX];
		struct stat status;

		if (entry->d_type != DT_DIR || is_dots(entry->d_name) ||
		    !join_tree_path(child, path, entry->d_name) || !may_scan(child) || stat(child, &status) != 0 ||
		    (status.st_uid == geteuid() && status.st_gid == getegid()))
			continue;
		--*count;
		scan_shadows(child, status.st_mode, is_plain_leaf(&status) ? 0 : depth - 1, count);
	}
	if (dir)
		closedir(dir);
}

static void scan_tree(const char *path, uint32_t depth, uint32_t count)
{
	scan_shadows(path, 0755, depth, &count);
}

static void scan_all_trees(void)
{
	DIR *dir = opendir("/");
	struct dirent *entry;

	while (dir && (entry = readdir(dir))) {
		char path[TREE_PATH_MAX];

		if (entry->d_type != DT_DIR || is_dots(entry->d_name) || !join_tree_path(path, "", entry->d_name) ||
		    is_mounted_later(path) || !may_scan(path))
			continue;
		if (is_system_tree(path))
			scan_tree(path, SHADOW_SYSTEM_DEPTH, UINT32_MAX);
		else
			scan_tree(path, strcmp(path, "/usr") == 0 ? 1 : SHADOW_DEPTH, SHADOW_COUNT);
	}
	if (dir)
		closedir(dir);
	if (access("/usr/local", F_OK) == 0)
		scan_tree("/usr/local", 1, SHADOW_COUNT);
}

/*
 * With a single mapped uid, overlayfs cannot copy up a directory that belongs to another user, so the node's root
 * could not write there. This builds a tree of empty directories that we own, which becomes the topmost lower layer.
 */
static void create_shadows(void)
{
	for (size_t i = 0; i < host.shadow_count; i++) {
		const struct shadow_directory *directory = &host.shadows[i];
		char path[TREE_PATH_MAX];

		if (!join_tree_path(path, host.shadow, directory->path + 1) ||
		    !tree_make_like(path, &(struct stat){.st_mode = directory->mode}))
			continue;
		if (directory->is_closed &&
		    setxattr(path, TREE_OPAQUE, "y", 1, 0) != 0) /* it may as well look empty */
			rmdir(path);
	}
	if (host.home[0])
		(void)tree_mirror_parents(host.shadow, host.home);
}

/* ---- the first boot ---- */

struct tree_builder {
	const char *store; /* upper directories and copies, at the node's paths */
	const char *root;  /* where the node's tree is assembled */
	const char *scratch;
	uint32_t overlays;
	struct tree_layout *layout; /* records the mounts; NULL for a tree that does not survive a restart */
	bool is_system;             /* see is_system_tree() */
	bool has_overlay; /* overlays work below this top-level directory: one that fails is bind-mounted, not copied */
};

static bool add_directory(struct tree_builder *builder, const char *path, const struct stat *status, uint32_t depth);

static bool paths_of(const struct tree_builder *builder, const char *path, char upper[TREE_PATH_MAX],
		     char target[TREE_PATH_MAX])
{
	errno = ENAMETOOLONG;
	return join_tree_path(upper, builder->store, path + 1) && join_tree_path(target, builder->root, path + 1);
}

struct tree_mount {
	char *path;      /* on the host */
	bool is_overlay; /* else a read-only bind mount */
	dev_t device;    /* of the mount point in the store */
	ino_t inode;
};

static void record_mount(const struct tree_builder *builder, const char *path, const char *upper, bool is_overlay)
{
	struct tree_layout *layout = builder->layout;
	struct stat status;

	if (!layout || lstat(upper, &status) != 0)
		return;
	layout->mounts = doubled(layout->mounts, layout->count, sizeof *layout->mounts);
	layout->mounts[layout->count++] =
		(struct tree_mount){text_copy(path), is_overlay, status.st_dev, status.st_ino};
}

static bool bind_read_only(const struct tree_builder *builder, const char *path, const char *upper,
			   const char *target)
{
	if (!host_mount_bind(path, path, target))
		return errno == ENOENT; /* the host has just removed it */
	record_mount(builder, path, upper, false);
	return true;
}

static bool mount_overlay(struct tree_builder *builder, const char *path, const char *upper, const char *target)
{
	char options[4 * TREE_PATH_MAX], work[TREE_PATH_MAX], shadow[TREE_PATH_MAX];
	bool has_shadow = snprintf(shadow, sizeof shadow, "%s%s", host.shadow, path) < (int)sizeof shadow &&
			  !host.has_all_ids && access(shadow, F_OK) == 0;

	snprintf(work, sizeof work, "%s/%u", builder->scratch, builder->overlays++);
	errno = EINVAL;
	if (strpbrk(path, ":,\\") || strpbrk(upper, ":,\\") || mkdir(work, 0700) != 0)
		return false;
	snprintf(options, sizeof options, "lowerdir=%s%s%s,upperdir=%s,workdir=%s,userxattr",
		 has_shadow ? shadow : "", has_shadow ? ":" : "", path, upper, work);
	if (mount("votesim", target, "overlay", MS_NODEV, options) != 0)
		return false;
	builder->has_overlay = true;
	return true;
}

static void add_file(const struct tree_builder *builder, const char *path, const char *upper, const char *target,
		     const struct stat *status)
{
	if ((uint64_t)status->st_size <= (builder->is_system ? COPY_BYTES : TINY_BYTES)) {
		if (tree_copy_file(path, upper, status)) /* an unreadable file is left out */
			keep_record_copy(upper, status);
		return;
	}
	if (mknod(upper, S_IFREG, 0) == 0)
		keep_mark_generated(upper);
	(void)bind_read_only(builder, path, upper, target);
}

static bool add_entry(struct tree_builder *builder, const char *path, unsigned char type, uint32_t depth)
{
	char upper[TREE_PATH_MAX], target[TREE_PATH_MAX];
	struct stat status;

	if (!paths_of(builder, path, upper, target))
		return true;
	if (is_mounted_later(path) || !may_scan(path)) {
		if (type != DT_DIR && !is_mounted_later(path))
			return true;
		if (mkdir(upper, 0755) == 0)
			keep_mark_generated(upper);
		if (!is_mounted_later(path) && host_mount_at(path) == HOST_MOUNT_FOREIGN)
			(void)bind_read_only(builder, path, upper, target); /* a FUSE mount may deny access */
		return true;
	}
	if (lstat(path, &status) != 0)
		return true;
	if (S_ISDIR(status.st_mode)) {
		keep_record_copy(upper, &status);
		return tree_make_like(upper, &status) && add_directory(builder, path, &status, depth);
	}
	if (S_ISREG(status.st_mode))
		add_file(builder, path, upper, target, &status);
	else if (S_ISLNK(status.st_mode) && tree_copy_link(path, upper, &status))
		keep_record_copy(upper, &status);
	return true;
}

/* Decides each entry of a directory separately. depth: of the entries; 0 for those of the root. */
static bool add_entries(struct tree_builder *builder, const char *path, uint32_t depth)
{
	DIR *dir = opendir(*path ? path : "/");
	struct dirent *entry;
	bool is_ok = dir || errno == ENOENT; /* the host may have just removed it */

	while (dir && is_ok && (entry = readdir(dir))) {
		char child[TREE_PATH_MAX];

		if (is_dots(entry->d_name) || !join_tree_path(child, path, entry->d_name))
			continue;
		if (!depth) {
			builder->is_system = is_system_tree(child);
			builder->has_overlay = false;
		}
		is_ok = add_entry(builder, child, entry->d_type, depth);
	}
	if (dir)
		closedir(dir);
	return is_ok;
}

/* Subtracts the directory's contents from both budgets. False: one is exhausted. */
static bool is_small(const char *path, uint64_t *bytes, uint32_t *entries)
{
	DIR *dir = opendir(path);
	struct dirent *entry;
	bool fits = dir != NULL || access(path, X_OK) != 0; /* an unlistable directory may have usable files */

	while (dir && fits && (entry = readdir(dir))) {
		char child[TREE_PATH_MAX];
		struct stat status;

		if (is_dots(entry->d_name) || !join_tree_path(child, path, entry->d_name) ||
		    lstat(child, &status) != 0)
			continue;
		fits = (*entries)-- > 1 && (uint64_t)status.st_size < *bytes;
		*bytes -= fits ? (uint64_t)status.st_size : 0;
		if (fits && S_ISDIR(status.st_mode))
			fits = is_small(child, bytes, entries);
	}
	if (dir)
		closedir(dir);
	return fits;
}

/* Copying it is faster than mounting an overlay. */
static bool is_tiny(const char *path, const struct stat *status)
{
	uint64_t bytes = TINY_BYTES;
	uint32_t entries = TINY_ENTRIES;

	/* the link count shows the number of subdirectories without reading a large directory */
	return status->st_nlink <= 2 + TINY_SUBDIRECTORIES && is_small(path, &bytes, &entries);
}

static bool should_copy(const struct tree_builder *builder, const char *path, uint32_t depth)
{
	uint64_t bytes = COPY_BYTES;
	uint32_t entries = COPY_ENTRIES;

	return builder->is_system && !builder->has_overlay &&
	       (depth < COPY_DEPTH || is_small(path, &bytes, &entries));
}

/* Container engines bind-mount single files into /usr/bin; that must not make each node copy all the others. */
static bool has_few_files(const char *path)
{
	DIR *dir = opendir(path);
	struct dirent *entry;
	uint32_t count = 0;

	while (dir && count <= FEW_FILES && (entry = readdir(dir)))
		count += entry->d_type != DT_DIR;
	return dir && closedir(dir) == 0 && count <= FEW_FILES;
}

/* A directory with mounts below it cannot get an overlay, which would reveal what they cover. */
static bool add_directory(struct tree_builder *builder, const char *path, const struct stat *status, uint32_t depth)
{
	const bool has_mounts = host_has_mounts_below(path);
	const bool by_entry = has_mounts ? builder->is_system || has_few_files(path) : is_tiny(path, status);
	char upper[TREE_PATH_MAX], target[TREE_PATH_MAX];

	if (!paths_of(builder, path, upper, target))
		return false;
	if (!by_entry && !has_mounts && mount_overlay(builder, path, upper, target)) {
		record_mount(builder, path, upper, true);
		return true;
	}
	if (access(path, X_OK) != 0)
		return true; /* inaccessible: it stays empty */
	if (access(path, R_OK) != 0 || (!by_entry && !should_copy(builder, path, depth)))
		return bind_read_only(builder, path, upper, target);
	return add_entries(builder, path, depth + 1);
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

static bool repeat_mount(struct tree_builder *builder, const struct tree_mount *recorded)
{
	char upper[TREE_PATH_MAX], target[TREE_PATH_MAX], empty[TREE_PATH_MAX];
	const char *path = recorded->path;

	if (!paths_of(builder, path, upper, target))
		return false;
	if (!is_mount_point(upper, recorded) &&
	    (!find_mount_point(builder->store, recorded, upper) ||
	     !join_tree_path(target, builder->root, upper + strlen(builder->store) + 1)))
		return true;
	if (recorded->is_overlay ? mount_overlay(builder, path, upper, target) : host_mount_bind(path, path, target))
		return true;
	if (errno != ENOENT && errno != ENOTDIR && errno != EINVAL)
		return false;
	/* The host has removed or replaced it. The node keeps what it wrote there, and its whiteouts stay hidden. */
	if (!recorded->is_overlay)
		return remove(upper) == 0;
	return join_tree_path(empty, builder->scratch, "empty") && tree_make_directories(empty, 0755) &&
	       mount_overlay(builder, empty, upper, target);
}

bool tree_mount_root(const char *store, const char *root, const char *scratch, struct tree_layout *layout)
{
	struct tree_builder builder = {.store = store, .root = root, .scratch = scratch, .layout = layout};

	if (mount(store, root, NULL, MS_BIND, NULL) != 0)
		return false;
	if (!layout->is_decided) {
		layout->is_decided = true;
		return add_entries(&builder, "", 0);
	}
	for (size_t i = 0; i < layout->count; i++)
		if (!repeat_mount(&builder, &layout->mounts[i]))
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

bool tree_mount_directory(const char *path, const char *store, const char *root, const char *scratch)
{
	struct tree_builder builder = {.store = store, .root = root, .scratch = scratch, .is_system = true};
	char upper[TREE_PATH_MAX], target[TREE_PATH_MAX];
	struct stat status = {.st_mode = 01777};
	const bool exists = stat(path, &status) == 0;

	if (!paths_of(&builder, path, upper, target) || !tree_make_like(upper, &status))
		return false;
	if (exists && !host_has_mounts_below(path) && mount_overlay(&builder, path, upper, target))
		return true;
	return mount(upper, target, NULL, MS_BIND, NULL) == 0 &&
	       (access(path, R_OK) != 0 || add_entries(&builder, path, 1));
}

/* By descriptors, because the options cannot hold every path. */
bool tree_mount_layer(const char *lower, const char *upper, const char *work, const char *target)
{
	const int lower_fd = open(lower, O_PATH | O_CLOEXEC), upper_fd = open(upper, O_PATH | O_CLOEXEC);
	char *options = text_format("lowerdir=/proc/self/fd/%d,upperdir=/proc/self/fd/%d,workdir=%s,userxattr",
				    lower_fd, upper_fd, work);
	const bool is_mounted =
		mkdir(work, 0700) == 0 && mount(LAYER_SOURCE, target, "overlay", MS_NODEV, options) == 0;

	free(options);
	close(lower_fd);
	close(upper_fd);
	return is_mounted;
}

void tree_scan_host(bool has_all_ids)
{
	const char *home = getenv("HOME");

	host.has_all_ids = has_all_ids;
	if (!home || *home != '/' || !realpath(home, host.home))
		host.home[0] = '\0';
	if (!has_all_ids && !host.shadows)
		scan_all_trees();
}

bool tree_prepare(bool has_all_ids, const char *shadow)
{
	tree_scan_host(has_all_ids);
	snprintf(host.shadow, sizeof host.shadow, "%s", shadow);
	if (!tree_make_directories(shadow, 0755))
		return false;
	if (!has_all_ids)
		create_shadows();
	return true;
}
