/*
 * When a program opens one of the files of proc_text.h, its descriptor is replaced by a memfd with the node's version.
 * Monitoring tools keep such a file open and rewind it, which renews the text.
 */
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/proc_text.h"
#include "sim/machine/syscalls/signals.h"

#define VIEW_PATH_BYTES 64
#define OPEN_VIEWS 16u /* beyond this number, the oldest is no longer renewed */

static struct open_view {
	long fd;
	uint64_t device, inode; /* inode 0: unused */
	char path[VIEW_PATH_BYTES];
} open_views[OPEN_VIEWS];
static uint32_t views_opened;

static void remember_view(long fd, const char *path)
{
	struct open_view *view = open_views;
	struct stat file = {0};

	while (view < open_views + OPEN_VIEWS && (!view->inode || view->fd != fd))
		view++;
	if (view == open_views + OPEN_VIEWS)
		view = &open_views[views_opened++ % OPEN_VIEWS];
	K(fstat, fd, &file);
	*view = (struct open_view){.fd = fd, .device = file.st_dev, .inode = file.st_ino};
	text_append(view->path, view->path + sizeof view->path, path);
}

static void replace_with_view(long fd, long flags)
{
	char link[DESCRIPTOR_LINK_SIZE], path[VIEW_PATH_BYTES] = "";
	long view;

	if (K(readlink, descriptor_link(fd, link), path, sizeof path - 1) <= 0 || !text_has_prefix(path, "/proc/"))
		return;
	view = K(memfd_create, path, MFD_CLOEXEC);
	if (view < 0)
		return;
	if (proc_text_write(path, fd, view)) {
		K(dup3, view, fd, flags & O_CLOEXEC);
		invalidate_descriptor(fd);
		if (!thread_data()->spawned)
			remember_view(fd, path);
	}
	K(close, view);
}

static bool is_process_list(long fd, const char *name)
{
	struct statfs mount = {0};

	return (!*name || text_equals(name, "proc") || text_equals(name, ".")) && K(fstatfs, fd, &mount) == 0 &&
	       mount.f_type == PROC_SUPER_MAGIC;
}

static void announce_lookup(void)
{
	const uint64_t mask = block_signals();

	shared->lookup.slot = caller_slot_index();
	await_scheduler(&shared->lookup.is_pending);
	restore_signals(mask);
}

void proc_view_opened(long fd, const char *path, long flags)
{
	const char *name = path;

	if ((flags & O_ACCMODE) != O_RDONLY)
		return;
	for (; *path; path++)
		if (*path == '/')
			name = path + 1;
	if (shared->lookup.is_used && (text_equals(name, "corosync.pid") || is_process_list(fd, name)))
		announce_lookup();
	if (!(flags & O_DIRECTORY) && proc_text_may_apply(name))
		replace_with_view(fd, flags);
}

static void renew_view(struct open_view *view)
{
	struct stat file = {0};
	long source;

	if (K(fstat, view->fd, &file) != 0 || file.st_dev != view->device || file.st_ino != view->inode) {
		view->inode = 0;
		return;
	}
	source = K(openat, AT_FDCWD, view->path, O_RDONLY | O_CLOEXEC);
	if (source < 0) { /* the process is gone */
		K(ftruncate, view->fd, 0);
		return;
	}
	proc_text_write(view->path, source, view->fd);
	K(close, source);
}

/* lseek(2) and pread(2) */
long sys_seek(ucontext_t *context, long number, const long args[6])
{
	const bool rewinds = number == SYS_lseek ? !args[1] && args[2] == SEEK_SET : !args[3];
	long result;

	for (uint32_t i = 0; rewinds && !thread_data()->spawned && i < views_opened && i < OPEN_VIEWS; i++)
		if (open_views[i].inode && open_views[i].fd == (int)args[0])
			renew_view(&open_views[i]);
	result = pass_to_kernel(context, number, args);
	if (number == SYS_pread64)
		wake_access_watchers();
	if (number == SYS_pread64 && result > 0 && descriptor_kind(args[0]) == DESCRIPTOR_RANDOM)
		handle_getrandom((void *)args[1], (size_t)result);
	return result;
}
