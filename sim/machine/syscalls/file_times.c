/*
 * File timestamps in virtual time. On disk, files keep the host's timestamps, which the user's own tools expect. For
 * files changed since the run started, stat(2) returns virtual ones from a table in the shared state.
 */
#include "sim/machine/syscalls/handlers.h"

#include <fcntl.h>
#include <linux/limits.h>
#include <linux/stat.h>
#include <sys/sysmacros.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/turn.h"

#define MAX_PROBES 16
#define HOST_SKEW_NS (60 * SECOND_NS) /* a file server has its own clock, and that of the host may be set back */

struct kernel_stat { /* x86-64's */
	uint64_t device, inode, links;
	uint32_t mode, uid, gid, pad;
	uint64_t rdevice;
	int64_t size, block_size, blocks;
	struct __kernel_timespec accessed, modified, changed;
	int64_t unused[3];
};

static struct shared_file *find_file(uint64_t device, uint64_t inode, bool create)
{
	uint64_t source = (device * 0x9e3779b97f4a7c15ull + inode) * 0x94d049bb133111ebull >> 32;
	struct shared_file *oldest = NULL;

	for (uint64_t i = 0; i < MAX_PROBES; i++) {
		struct shared_file *file = &shared->files[(source + i) % SHARED_FILES];

		if (file->device == device && file->inode == inode && file->changed_ns)
			return file;
		if (!oldest || file->changed_ns < oldest->changed_ns)
			oldest = file;
	}
	if (!create)
		return NULL;
	*oldest = (struct shared_file){device, inode, 0};
	return oldest;
}

void file_changed(uint64_t device, uint64_t inode)
{
	find_file(device, inode, true)->changed_ns = clock_base_ns(CLOCK_REALTIME) + now_ns();
}

uint64_t file_change_ns(uint64_t device, uint64_t inode)
{
	const struct shared_file *file = find_file(device, inode, false);

	return file ? file->changed_ns : shared->epoch_ns;
}

static void record_change(long dirfd, const char *path)
{
	struct kernel_stat status;

	if (K(newfstatat, dirfd, path, &status, AT_SYMLINK_NOFOLLOW) == 0)
		file_changed(status.device, status.inode);
}

void path_changed(long dirfd, const char *path)
{
	char parent[PATH_MAX];
	size_t size = text_length(path);

	record_change(dirfd, path);
	while (size && path[size - 1] != '/')
		size--;
	if (size >= sizeof parent)
		return;
	memcpy(parent, path, size);
	memcpy(parent + size, ".", 2);
	record_change(dirfd, parent);
}

/* A program can also store a virtual time explicitly, and the nodes' date can lie before or after the host's. */
static bool is_host_time_of_run(uint64_t ns)
{
	struct __kernel_timespec host = {0};

	if (ns < shared->real_start_ns)
		return false;
	K(clock_gettime, CLOCK_REALTIME, &host);
	return ns <= timespec_to_ns(&host) + HOST_SKEW_NS;
}

/* Replaces timestamps that the host's clock set during the run. */
static void virtualize_times(uint64_t device, uint64_t inode, struct __kernel_timespec *const times[3])
{
	struct __kernel_timespec virtual_time = timespec_from_ns(shared->epoch_ns);
	bool is_known = false;

	for (int i = 0; i < 3; i++) {
		const struct shared_file *file;

		if (!is_host_time_of_run(timespec_to_ns(times[i])))
			continue;
		if (!is_known && (file = find_file(device, inode, false)))
			virtual_time = timespec_from_ns(file->changed_ns);
		is_known = true;
		*times[i] = virtual_time;
	}
}

static void virtualize_statx(struct statx *status)
{
	struct statx_timestamp *const source[4] = {&status->stx_atime, &status->stx_mtime, &status->stx_ctime,
						   &status->stx_btime};
	struct __kernel_timespec times[4];
	uint64_t device = makedev(status->stx_dev_major, status->stx_dev_minor);

	for (int i = 0; i < 4; i++)
		times[i] = (struct __kernel_timespec){source[i]->tv_sec, source[i]->tv_nsec};
	virtualize_times(device, status->stx_ino,
			 (struct __kernel_timespec *const[3]){&times[0], &times[1], &times[2]});
	virtualize_times(device, status->stx_ino,
			 (struct __kernel_timespec *const[3]){&times[3], &times[3], &times[3]});
	for (int i = 0; i < 4; i++) {
		source[i]->tv_sec = times[i].tv_sec;
		source[i]->tv_nsec = (uint32_t)times[i].tv_nsec;
	}
}

bool is_stat_call(long number)
{
	return number == SYS_stat || number == SYS_lstat || number == SYS_fstat || number == SYS_newfstatat ||
	       number == SYS_statx;
}

long handle_stat(long number, const long args[6])
{
	long result = kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
	struct kernel_stat *status = (struct kernel_stat *)(number == SYS_newfstatat ? args[2] : args[1]);

	if (result != 0)
		return result;
	if (number == SYS_statx)
		virtualize_statx((struct statx *)args[4]);
	else
		virtualize_times(
			status->device, status->inode,
			(struct __kernel_timespec *const[3]){&status->accessed, &status->modified, &status->changed});
	return result;
}

/* UTIME_NOW means the virtual time; explicit timestamps are stored as given. */
long handle_utimensat(const long args[6])
{
	const struct __kernel_timespec *given = (void *)args[2];
	long result = K(utimensat, args[0], args[1], args[2], args[3]);
	struct kernel_stat status;

	if (result != 0 || (given && given[0].tv_nsec != UTIME_NOW && given[1].tv_nsec != UTIME_NOW))
		return result;
	if (args[1] ? K(newfstatat, args[0], args[1], &status, args[3]) == 0 : K(fstat, args[0], &status) == 0)
		file_changed(status.device, status.inode);
	return result;
}
