/* open(2) and its relatives. They wait for the other end of a FIFO, and for the holder of a lease. */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/spin.h"
#include "sim/machine/syscalls/user_memory.h"
#include "sim/machine/syscalls/wakeups.h"

#define FIFO_REASON "for a FIFO to be opened"

struct open_call {
	long dirfd;
	const char *path;
	struct {
		uint64_t flags, mode, resolve;
	} how;          /* struct open_how */
	bool is_strict; /* openat2() */
};

static long open_with(const struct open_call *call, uint64_t flags)
{
	struct open_call changed = *call;

	changed.how.flags = flags;
	return call->is_strict ? K(openat2, call->dirfd, call->path, &changed.how, sizeof changed.how)
			       : K(openat, call->dirfd, call->path, flags, call->how.mode);
}

/* For a descriptor that was opened with O_NONBLOCK, which the program has not asked for. */
static long finish_waiting(const struct open_call *call, long fd, enum wait_result outcome)
{
	if (fd >= 0 && outcome == WAIT_SIGNAL)
		K(close, fd);
	else if (fd >= 0)
		K(fcntl, fd, F_SETFL, call->how.flags);
	return outcome == WAIT_SIGNAL ? -EINTR : fd;
}

/* ---- FIFOs ---- */

/* On an empty FIFO, read(2) returns EAGAIN if there is a writer, and 0 if not. */
static bool has_writer(long fd)
{
	char byte;

	return is_ready(fd, POLLIN) || K(read, fd, &byte, 1) == -EAGAIN;
}

static bool has_reader(long fd)
{
	return !is_ready(fd, 0); /* no POLLERR */
}

/* A writer that waits must be visible to readers, but the kernel opens its end only if there is a reader: briefly be one. */
static long open_write_end(const struct open_call *call)
{
	const uint64_t flags = call->how.flags | O_NONBLOCK;
	long fd = open_with(call, flags), reader, result;

	reader = fd == -ENXIO ? open_with(call, flags & ~(uint64_t)O_ACCMODE) : -1;
	if (reader < 0)
		return fd;
	fd = open_with(call, flags);
	result = fd < 0 ? fd : K(dup3, fd, reader, flags & O_CLOEXEC); /* the lowest free number */
	K(close, fd < 0 ? reader : fd);
	return result;
}

static long open_fifo(const struct open_call *call)
{
	bool writes = (call->how.flags & O_ACCMODE) == O_WRONLY;
	enum wait_result outcome;
	long fd = 0;

	shared->usage[node].fifo_openers++;
	outcome =
		AWAIT((fd = writes ? open_write_end(call) : open_with(call, call->how.flags | O_NONBLOCK)) != -ENXIO,
		      SHARED_NEVER, WAIT_ANYTHING, FIFO_REASON);
	wake_node();
	if (fd >= 0)
		outcome = AWAIT(writes ? has_reader(fd) : has_writer(fd), SHARED_NEVER, WAIT_ANYTHING, FIFO_REASON);
	shared->usage[node].fifo_openers--;
	return finish_waiting(call, fd, outcome);
}

/* A thread that waits for this end must see it before it can be closed again. */
static void show_to_fifo_openers(long fd)
{
	if (!shared->usage[node].fifo_openers || descriptor_kind(fd) != DESCRIPTOR_PIPE || thread_data()->spawned)
		return;
	wake_node();
	yield_turn(after_ns(1), WAIT_TIME, "for its turn");
}

/* ---- other files ---- */

/* With O_NONBLOCK the kernel notifies the holder of a lease, and fails until the lease is given up. */
static long open_despite_lease(const struct open_call *call)
{
	long fd = open_with(call, call->how.flags | O_NONBLOCK);
	enum wait_result outcome = WAIT_READY;

	if (fd == -EAGAIN) {
		wake_node();
		outcome = AWAIT((fd = open_with(call, call->how.flags | O_NONBLOCK)) != -EAGAIN, SHARED_NEVER,
				lock_wait_kind(), "for a lease to be given up");
	}
	return finish_waiting(call, fd, outcome);
}

static long open_path(const struct open_call *call)
{
	const uint64_t flags = call->how.flags;
	const bool may_wait = !(flags & (O_NONBLOCK | O_PATH | O_DIRECTORY)),
		   is_one_end = (flags & O_ACCMODE) < O_RDWR;
	struct stat info = {0};
	bool existed = true;
	long fd;

	if ((may_wait && is_one_end) || flags & O_CREAT)
		existed = K(newfstatat, call->dirfd, call->path, &info, 0) == 0;
	if (may_wait && is_one_end && S_ISFIFO(info.st_mode))
		return open_fifo(call);
	fd = may_wait && shared->usage[node].uses_leases ? open_despite_lease(call) : open_with(call, flags);
	/* the kernel has validated the pointer, so the path is safe to read */
	if ((fd == -ENOENT || fd == -EROFS) && !call->how.resolve && power_file_path(call->path) != call->path)
		return K(openat, AT_FDCWD, power_file_path(call->path), flags, call->how.mode);
	if (fd == -ENOENT && text_equals(call->path, "/dev/fuse"))
		return refuse_because(fd, "open(/dev/fuse)", "a node cannot mount FUSE file systems");
	if (fd == -EAGAIN)
		wake_node(); /* the holder of a lease was notified */
	if (fd < 0)
		return fd;
	if (!(flags & O_PATH)) {
		power_file_opened(fd, call->path);
		socket_list_opened(fd, call->path);
		proc_view_opened(fd, call->path, (long)flags);
	}
	if (flags & (O_CREAT | O_TRUNC))
		wake_file_watchers();
	wake_access_watchers();
	if (flags & O_CREAT && !existed)
		path_changed(call->dirfd, call->path);
	if (flags & O_TRUNC && existed && K(fstat, fd, &info) == 0)
		file_changed(info.st_dev, info.st_ino);
	return fd;
}

/* Also creat(), openat() and openat2(). */
SYSCALL_HANDLER(sys_open)
{
	struct open_call call = {
		args[0], (const char *)args[1], {(uint32_t)args[2], (uint64_t)args[3], 0}, number == SYS_openat2};
	long fd;

	if (number == SYS_open)
		call = (struct open_call){
			AT_FDCWD, (const char *)args[0], {(uint32_t)args[1], (uint64_t)args[2], 0}, false};
	if (number == SYS_creat)
		call = (struct open_call){
			AT_FDCWD, (const char *)args[0], {O_CREAT | O_WRONLY | O_TRUNC, (uint64_t)args[1], 0}, false};
	if (number == SYS_openat2) {
		fd = K(openat2, AT_FDCWD, "", args[2], args[3]); /* checks the structure */
		if (fd != -ENOENT)
			return fd;
		memcpy(&call.how, (const void *)args[2], sizeof call.how);
	}
	fd = open_path(&call);
	if (fd >= 0)
		show_to_fifo_openers(fd);
	if (fd >= 0 && call.how.flags & O_CREAT)
		spin_count_name_change();
	return fd == -EINTR ? restart_or_eintr(context, number) : fd;
}
