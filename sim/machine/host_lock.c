#include "sim/machine/host_lock.h"

#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/proc_stat.h"
#include "sim/machine/engine.h"

#define PID_BITS 22u
#define RETRY_US 2000u
#define NOTICE_NS (10 * UINT64_C(1000000000))

static struct {
	char **directories;
	int *fds; /* in ascending order */
	size_t directory_count, fd_count;
	pid_t owner;
} lock;

void host_lock_add(const char *directory)
{
	lock.directories = doubled(lock.directories, lock.directory_count, sizeof *lock.directories);
	lock.directories[lock.directory_count++] = text_copy(directory);
}

void host_lock_set_owner(pid_t owner)
{
	lock.owner = owner;
}

/* The position of a run's lock names its owner. It includes the pid namespace, because pids repeat across containers. */
static off_t position_of(pid_t owner)
{
	struct stat namespace = {0};

	(void)stat("/proc/self/ns/pid", &namespace);
	return (off_t)((uint64_t)(uint32_t)namespace.st_ino << PID_BITS | (uint64_t)owner);
}

static bool is_owned_by_ancestor(off_t position)
{
	char path[64], text[1024];

	for (pid_t pid = getppid(); pid > 0;) {
		if (position == position_of(pid))
			return true;
		(void)snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
		pid = (pid_t)strtol(proc_stat_field(read_file_once(path, text, sizeof text), STAT_PARENT), NULL, 10);
	}
	return false;
}

/* A second descriptor of one directory would find the lock of the first. */
static void open_directory(const char *path)
{
	const int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	struct stat status, known;

	if (fd < 0)
		return;
	for (size_t i = 0; i < lock.fd_count; i++)
		if (fstat(fd, &status) == 0 && fstat(lock.fds[i], &known) == 0 && status.st_dev == known.st_dev &&
		    status.st_ino == known.st_ino) {
			close(fd);
			return;
		}
	lock.fds = doubled(lock.fds, lock.fd_count, sizeof *lock.fds);
	lock.fds[lock.fd_count++] = fd;
}

static void set_locks(short type, off_t position)
{
	for (size_t i = 0; i < lock.fd_count; i++)
		(void)fcntl(lock.fds[i], F_OFD_SETLK,
			    &(struct flock){.l_type = type, .l_start = position, .l_len = 1});
}

/* Returns the position of another run's lock, or -1. */
static off_t find_holder(void)
{
	for (size_t i = 0; i < lock.fd_count; i++) {
		struct flock other = {.l_type = F_WRLCK};

		if (fcntl(lock.fds[i], F_OFD_GETLK, &other) == 0 && other.l_type != F_UNLCK)
			return other.l_start;
	}
	return -1;
}

/* Returns like find_holder(). It looks first, so that the runs that wait do not hinder each other. */
static off_t try_lock(off_t position)
{
	off_t holder = find_holder();

	if (holder >= 0)
		return holder;
	set_locks(F_RDLCK, position);
	holder = find_holder();
	if (holder >= 0)
		set_locks(F_UNLCK, position);
	return holder;
}

bool host_lock_acquire(void)
{
	const off_t position = position_of(lock.owner);
	uint64_t notice_ns = engine_real_ns() + NOTICE_NS;
	off_t known = -1;

	ALWAYS(!lock.fd_count);
	open_directory("/");
	for (size_t i = 0; i < lock.directory_count; i++)
		open_directory(lock.directories[i]);
	for (off_t holder; (holder = try_lock(position)) >= 0; known = holder) {
		if (engine_is_interrupted() || (holder != known && is_owned_by_ancestor(holder)))
			return false;
		if (holder != position_of(0) && engine_real_ns() > notice_ns) {
			(void)fputs(
				"votesim: waiting for another test, because the nodes of both use the host's files\n",
				stderr);
			notice_ns = UINT64_MAX;
		}
		/* Two runs that have set their locks at once must not do so again. */
		usleep(RETRY_US + (useconds_t)(engine_real_ns() % RETRY_US));
	}
	return true;
}

void host_lock_close_others(void)
{
	unsigned first = STDERR_FILENO + 1;

	for (size_t i = 0; i < lock.fd_count; i++) {
		const unsigned kept = (unsigned)lock.fds[i];

		ALWAYS(kept >= first);
		if (kept > first)
			syscall(SYS_close_range, first, kept - 1, 0u);
		first = kept + 1;
	}
	syscall(SYS_close_range, first, ~0u, 0u);
}
