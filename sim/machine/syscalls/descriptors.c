#include "sim/machine/syscalls/descriptors.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "sim/machine/syscalls/carriers.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/log_calls.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/wakeups.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/timers.h"

#define PROC_BLOCK_BYTES 1024
#define FALLOCATE_MAX (4l << 20) /* bytes; up to this size, preallocating libqb's rings is faster */

static struct descriptor_info {
	uint64_t device, inode;
	uint32_t mark, append_epoch;
	uint8_t kind, place;
	bool is_open, is_socket, lacks_nowait;
} cache[CACHED_FDS];
long cached_fds = CACHED_FDS;

/* ---- the descriptor cache ---- */

static bool is_output_pipe(uint64_t inode)
{
	for (uint32_t i = 0; i < shared->output_pipe_count; i++)
		if (shared->output_pipes[i] == inode)
			return true;
	return false;
}

static bool is_votesim_socket(long fd)
{
	uint32_t peer;

	return socket_peer(fd, &peer) && !peer;
}

static struct descriptor_info inspect_descriptor(long fd)
{
	struct stat info = {0};
	struct descriptor_info descriptor = {.kind = DESCRIPTOR_OTHER};

	if (K(fstat, fd, &info) != 0)
		return descriptor;
	descriptor.is_open = true;
	descriptor.is_socket = S_ISSOCK(info.st_mode);
	descriptor.device = info.st_dev;
	descriptor.inode = info.st_ino;
	if (S_ISREG(info.st_mode) || S_ISDIR(info.st_mode))
		descriptor.kind = (uint8_t)power_file_kind(info.st_dev, info.st_ino);
	if (info.st_blksize == PROC_BLOCK_BYTES && info.st_mode == (S_IFREG | 0644) && !info.st_size &&
	    oom_score_owner(fd))
		descriptor.kind = DESCRIPTOR_OOM_SCORE;
	if (!(info.st_mode & S_IFMT)) {
		descriptor.kind = DESCRIPTOR_ANON_INODE;
		adopt_timerfd(fd);
	}
	if (S_ISFIFO(info.st_mode))
		descriptor.kind = is_output_pipe(info.st_ino) ? DESCRIPTOR_VOTESIM : DESCRIPTOR_PIPE;
	if (S_ISSOCK(info.st_mode)) {
		descriptor.mark = socket_mark(fd);
		descriptor.kind = !descriptor.mark && is_votesim_socket(fd) ? DESCRIPTOR_VOTESIM : DESCRIPTOR_SOCKET;
	}
	if (S_ISCHR(info.st_mode) && major(info.st_rdev) == 1) /* random, urandom; null, zero, full */
		descriptor.kind =
			minor(info.st_rdev) == 8 || minor(info.st_rdev) == 9 ? DESCRIPTOR_RANDOM : DESCRIPTOR_NULL;
	return descriptor;
}

void stop_caching_descriptors(void)
{
	invalidate_descriptor(-1);
	cached_fds = 0;
	shared->usage[node].passes_fds = 1;
}

static struct descriptor_info lookup_descriptor(long fd)
{
	if (!is_cached(fd))
		return inspect_descriptor(fd);
	if (!cache[fd].is_open)
		cache[fd] = inspect_descriptor(fd);
	return cache[fd];
}

enum descriptor_kind descriptor_kind(long fd)
{
	return (enum descriptor_kind)lookup_descriptor(fd).kind;
}

uint32_t descriptor_mark(long fd)
{
	return lookup_descriptor(fd).mark;
}

bool is_socket_descriptor(long fd)
{
	return lookup_descriptor(fd).is_socket;
}

uint32_t descriptor_pipe_inode(long fd)
{
	const struct descriptor_info info = lookup_descriptor(fd);

	return info.kind == DESCRIPTOR_PIPE || (info.kind == DESCRIPTOR_VOTESIM && !info.is_socket)
		       ? (uint32_t)info.inode
		       : 0;
}

bool descriptor_lacks_nowait(long fd)
{
	return lookup_descriptor(fd).lacks_nowait;
}

void descriptor_set_lacks_nowait(long fd)
{
	if (is_cached(fd))
		cache[fd].lacks_nowait = true;
}

enum descriptor_place descriptor_place(long fd)
{
	return (enum descriptor_place)lookup_descriptor(fd).place;
}

void descriptor_set_place(long fd, enum descriptor_place place)
{
	if (is_cached(fd))
		cache[fd].place = (uint8_t)place;
}

uint32_t descriptor_append_epoch(long fd)
{
	return is_cached(fd) ? cache[fd].append_epoch : 0;
}

void descriptor_set_append_epoch(long fd, uint32_t epoch)
{
	if (is_cached(fd))
		cache[fd].append_epoch = epoch;
}

void forget_descriptor_places(void)
{
	for (size_t fd = 0; fd < CACHED_FDS; fd++)
		if (cache[fd].place != PLACE_UNKNOWN) /* most of the table is never touched */
			cache[fd].place = PLACE_UNKNOWN;
}

void invalidate_descriptor(long fd)
{
	if (thread_data()->spawned)
		return;
	invalidate_ports(fd);
	if (fd < 0)
		memset(cache, 0, sizeof cache);
	else if (fd < CACHED_FDS)
		cache[fd].is_open = false;
}

/* ---- state ---- */

bool is_ready(long fd, short events)
{
	struct pollfd single = {(int)fd, events, 0};

	return K(poll, &single, 1, 0) != 0;
}

bool is_nonblocking(long fd)
{
	return K(fcntl, fd, F_GETFL) & O_NONBLOCK;
}

/* ---- calls that change a file ---- */

void descriptor_written(long fd)
{
	struct descriptor_info info = lookup_descriptor(fd);

	if (info.kind == DESCRIPTOR_FILE)
		file_changed(info.device, info.inode);
	wake_file_watchers();
}

bool fallocate_stays_sparse(const long args[6])
{
	return !args[1] && args[2] >= 0 && args[3] > FALLOCATE_MAX;
}

static long handle_fallocate(const long args[6])
{
	struct stat info = {0};

	if (!fallocate_stays_sparse(args) || K(fstat, args[0], &info) != 0 || !S_ISREG(info.st_mode))
		return K(fallocate, args[0], args[1], args[2], args[3]);
	return info.st_size >= args[2] + args[3] ? 0 : K(ftruncate, args[0], args[2] + args[3]);
}

SYSCALL_HANDLER(sys_change_content)
{
	long result = number == SYS_fallocate ? handle_fallocate(args) : pass_to_kernel(context, number, args);

	if (result >= 0)
		descriptor_written((int)args[number == SYS_copy_file_range ? 2 : 0]);
	if (result > 0)
		log_copy_write(number, args, (size_t)result);
	return result;
}

/* Only checks the arguments: a node's files are in memory, and the host's disk is not the node's to flush. */
SYSCALL_HANDLER(sys_flush)
{
	const long fd = (int)args[0], flags = K(fcntl, fd, F_GETFL);
	const long range_flags = SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;

	if (flags < 0 || flags & O_PATH)
		return -EBADF;
	if (number == SYS_sync_file_range) /* without these flags it writes nothing */
		return K(sync_file_range, fd, args[1], args[2], args[3] & ~range_flags);
	return number == SYS_syncfs || descriptor_kind(fd) == DESCRIPTOR_FILE ? 0
									      : pass_to_kernel(context, number, args);
}

/* chmod(2) and the like, which inotify reports. */
SYSCALL_HANDLER(sys_change_attributes)
{
	wake_file_watchers();
	return pass_to_kernel(context, number, args);
}

/* ---- closing and duplicating ---- */

SYSCALL_HANDLER(sys_close)
{
	long fd = (int)args[0], result;
	enum descriptor_kind kind = descriptor_kind(fd);
	struct shared_timer *timer = kind == DESCRIPTOR_ANON_INODE ? find_timer(TIMER_DESCRIPTOR, fd) : NULL;

	if (fd < 0)
		return K(close, fd);
	if (timer && !thread_data()->spawned)
		timer->pid = 0;
	result = kind == DESCRIPTOR_SOCKET ? socket_close(fd) : K(close, fd);
	invalidate_descriptor(fd);
	if (kind == DESCRIPTOR_FILE)
		wake_file_watchers(); /* closing releases its locks */
	else if (kind == DESCRIPTOR_PIPE || kind == DESCRIPTOR_OTHER)
		wake_node();
	return result;
}

/* Negative: any descriptor. */
static void after_implicit_close(long fd)
{
	invalidate_descriptor(fd);
	drop_closed_timerfds();
	wake_node();
	report_possible_close();
}

SYSCALL_HANDLER(sys_close_range)
{
	long result = pass_to_kernel(context, number, args);

	after_implicit_close(-1);
	return result;
}

/* Also dup2(), dup3() and F_DUPFD. */
SYSCALL_HANDLER(sys_dup)
{
	long fd = pass_to_kernel(context, number, args);

	if (fd >= 0 && (number == SYS_dup2 || number == SYS_dup3))
		after_implicit_close(fd);
	if (fd >= 0 && find_timer(TIMER_DESCRIPTOR, args[0]))
		adopt_timerfd(fd);
	return fd;
}

/* ---- control ---- */

SYSCALL_HANDLER(sys_ioctl)
{
	long result;

	if (descriptor_kind((int)args[0]) == DESCRIPTOR_WATCHDOG)
		return handle_watchdog_ioctl((unsigned)args[1], (void *)args[2]);
	return socket_ioctl(args, &result) ? result : pass_to_kernel(context, number, args);
}

SYSCALL_HANDLER(sys_fcntl)
{
	switch ((int)args[1]) {
	case F_DUPFD:
	case F_DUPFD_CLOEXEC:
		return sys_dup(context, number, args);
	case F_SETLKW:
	case F_OFD_SETLKW:
		return await_record_lock(context, args);
	case F_SETLEASE:
		shared->usage[node].uses_leases = 1;
		/* fall through */
	case F_NOTIFY:
		shared->usage[node].uses_sigio = shared->usage[node].watches_files = 1;
		/* fall through */
	case F_SETLK:
	case F_OFD_SETLK:
	case F_SETPIPE_SZ:
		wake_node();
		/* fall through */
	default:
		return pass_to_kernel(context, number, args);
	}
}
