#include "sim/machine/syscalls/file_times.h"

#include <fcntl.h>
#include <linux/limits.h>
#include <linux/stat.h>
#include <sys/sysmacros.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/turn.h"

#define TRIES 16

struct kernel_stat { /* x86-64's */
	uint64_t device, number, links;
	uint32_t mode, uid, gid, pad;
	uint64_t rdevice;
	int64_t size, block_size, blocks;
	struct __kernel_timespec accessed, modified, changed;
	int64_t unused[3];
};

static struct shared_file *file_of(uint64_t device, uint64_t number, bool make)
{
	uint64_t from = (device * 0x9e3779b97f4a7c15ull + number) * 0x94d049bb133111ebull >> 32;
	struct shared_file *oldest = NULL;

	for (uint64_t i = 0; i < TRIES; i++) {
		struct shared_file *file = &shared->files[(from + i) % SHARED_FILES];

		if (file->device == device && file->inode == number && file->changed_ns)
			return file;
		if (!oldest || file->changed_ns < oldest->changed_ns)
			oldest = file;
	}
	if (!make)
		return NULL;
	*oldest = (struct shared_file){device, number, 0};
	return oldest;
}

void file_changed(uint64_t device, uint64_t number)
{
	file_of(device, number, true)->changed_ns = VIRTUAL_EPOCH_NS + now_ns();
}

static void note_file_time(long folder, const char *path)
{
	struct kernel_stat about;

	if (K(newfstatat, folder, path, &about, AT_SYMLINK_NOFOLLOW) == 0)
		file_changed(about.device, about.number);
}

void path_changed(long folder, const char *path)
{
	char parent[PATH_MAX];
	size_t size = text_size(path);

	note_file_time(folder, path);
	while (size && path[size - 1] != '/')
		size--;
	if (size >= sizeof parent)
		return;
	memcpy(parent, path, size);
	memcpy(parent + size, ".", 2);
	note_file_time(folder, parent);
}

/* Real times since the run began become the story's. */
static void tell_times(uint64_t device, uint64_t number, struct __kernel_timespec *const times[3])
{
	struct __kernel_timespec story = time_of(VIRTUAL_EPOCH_NS);
	bool is_known = false;

	for (int i = 0; i < 3; i++) {
		uint64_t ns = ns_of(times[i]);
		const struct shared_file *file;

		if (ns < shared->real_start_ns || ns >= VIRTUAL_EPOCH_NS)
			continue;
		if (!is_known && (file = file_of(device, number, false)))
			story = time_of(file->changed_ns);
		is_known = true;
		*times[i] = story;
	}
}

static void tell_statx(struct statx *about)
{
	struct statx_timestamp *const from[4] = {&about->stx_atime, &about->stx_mtime, &about->stx_ctime,
						 &about->stx_btime};
	struct __kernel_timespec times[4];
	uint64_t device = makedev(about->stx_dev_major, about->stx_dev_minor);

	for (int i = 0; i < 4; i++)
		times[i] = (struct __kernel_timespec){from[i]->tv_sec, from[i]->tv_nsec};
	tell_times(device, about->stx_ino, (struct __kernel_timespec *const[3]){&times[0], &times[1], &times[2]});
	tell_times(device, about->stx_ino, (struct __kernel_timespec *const[3]){&times[3], &times[3], &times[3]});
	for (int i = 0; i < 4; i++) {
		from[i]->tv_sec = times[i].tv_sec;
		from[i]->tv_nsec = (uint32_t)times[i].tv_nsec;
	}
}

bool is_stat_call(long number)
{
	return number == SYS_stat || number == SYS_lstat || number == SYS_fstat || number == SYS_newfstatat ||
	       number == SYS_statx;
}

long answer_stat(long number, const long with[6])
{
	long got = kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
	struct kernel_stat *about = (struct kernel_stat *)(number == SYS_newfstatat ? with[2] : with[1]);

	if (got != 0)
		return got;
	if (number == SYS_statx)
		tell_statx((struct statx *)with[4]);
	else
		tell_times(about->device, about->number,
			   (struct __kernel_timespec *const[3]){&about->accessed, &about->modified, &about->changed});
	return got;
}

/* What is set to now is as old as the story says; other times stay on disk as they are given. */
long answer_utimensat(const long with[6])
{
	const struct __kernel_timespec *given = (void *)with[2];
	long got = K(utimensat, with[0], with[1], with[2], with[3]);
	struct kernel_stat about;

	if (got != 0 || (given && given[0].tv_nsec != UTIME_NOW && given[1].tv_nsec != UTIME_NOW))
		return got;
	if (with[1] ? K(newfstatat, with[0], with[1], &about, with[3]) == 0 : K(fstat, with[0], &about) == 0)
		file_changed(about.device, about.number);
	return got;
}
