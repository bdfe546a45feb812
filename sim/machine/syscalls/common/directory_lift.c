#include "sim/machine/syscalls/common/directory_lift.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "sim/machine/syscalls/common/file_names.h"
#include "sim/machine/syscalls/kernel.h"

#define OVERLAY_MAGIC 0x794c7630
#define LIFTED_NAME ".votesim-lifted"
#define DEPTH_MAX 32U
#define OPEN_DIRECTORY (O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)

static bool lift(long parent, const char *name, uint32_t depth);

static long open_parent(struct path_at at)
{
	const size_t size = (size_t)(last_component(at.path) - at.path);
	char parent[PATH_MAX];

	if (size >= sizeof parent)
		return -ENAMETOOLONG;
	text_append(parent, parent + size + 1, at.path);
	return K(openat, at.dirfd, size ? parent : ".", O_PATH | O_DIRECTORY | O_CLOEXEC);
}

/* 0 if that is no overlay. Directories have the device of the overlay itself. */
static uint64_t overlay_of_parent(struct path_at at)
{
	const long fd = open_parent(at);
	struct statfs system = {0};
	struct statx status = {0};

	if (fd < 0)
		return 0;
	K(fstatfs, fd, &system);
	K(statx, fd, "", AT_EMPTY_PATH, STATX_TYPE, &status);
	K(close, fd);
	return system.f_type == OVERLAY_MAGIC ? (uint64_t)status.stx_dev_major << 32 | status.stx_dev_minor : 0;
}

bool directory_needs_lift(struct path_at from, struct path_at to)
{
	const uint64_t overlay = overlay_of_parent(from);

	return overlay && overlay == overlay_of_parent(to);
}

/* An open directory of an overlay keeps the list that it has read, so no entry is missed. */
static bool move_entries(long from, long to, uint32_t depth)
{
	_Alignas(struct dirent64) char entries[sizeof(struct dirent64)] = {};
	long size;

	while ((size = K(getdents64, from, entries, sizeof entries)) > 0)
		for (long at = 0; at < size; at += ((struct dirent64 *)(void *)(entries + at))->d_reclen) {
			const char *name = ((struct dirent64 *)(void *)(entries + at))->d_name;
			long result;

			if (text_equals(name, ".") || text_equals(name, ".."))
				continue;
			result = K(renameat2, from, name, to, name, 0);
			if (result == -EXDEV && lift(from, name, depth + 1))
				result = K(renameat2, from, name, to, name, 0);
			if (result != 0 && result != -ENOENT)
				return false;
		}
	return size == 0;
}

static bool copy_attributes(long from, long to)
{
	struct statx status = {0};

	if (K(statx, from, "", AT_EMPTY_PATH, STATX_BASIC_STATS, &status) != 0)
		return false;
	K(fchown, to, status.stx_uid, status.stx_gid);
	return K(fchmod, to, status.stx_mode & ALLPERMS) == 0;
}

static bool lift(long parent, const char *name, uint32_t depth)
{
	const long from = depth < DEPTH_MAX ? K(openat, parent, name, OPEN_DIRECTORY) : -ELOOP;
	const long to = from >= 0 && K(mkdirat, parent, LIFTED_NAME, S_IRWXU) == 0
				? K(openat, parent, LIFTED_NAME, OPEN_DIRECTORY)
				: -1;
	const bool is_lifted = to >= 0 && move_entries(from, to, depth) && copy_attributes(from, to) &&
			       K(renameat2, parent, LIFTED_NAME, parent, name, 0) == 0;

	if (to >= 0 && !is_lifted) {
		(void)move_entries(to, from, depth);
		K(unlinkat, parent, LIFTED_NAME, AT_REMOVEDIR);
	}
	if (from >= 0)
		K(close, from);
	if (to >= 0)
		K(close, to);
	return is_lifted;
}

static bool lift_path(struct path_at at)
{
	const long parent = open_parent(at);
	const bool is_lifted = parent >= 0 && lift(parent, last_component(at.path), 0);

	if (parent >= 0)
		K(close, parent);
	return is_lifted;
}

bool directory_lift(struct path_at from, struct path_at to, long flags)
{
	const bool is_lifted = lift_path(from);

	return (flags & RENAME_EXCHANGE && lift_path(to)) || is_lifted;
}
