#include "sim/machine/timer_descriptors.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/machine/preload/shared_page.h"

static int descriptor_of(pid_t pid, int number)
{
	int process = (int)syscall(SYS_pidfd_open, pid, 0);
	int fd = process < 0 ? -1 : (int)syscall(SYS_pidfd_getfd, process, number, 0);

	if (process >= 0)
		close(process);
	return fd;
}

bool timers_reach_descriptors(void)
{
	int ends[2], fd = -1;
	pid_t child;

	if (pipe2(ends, O_CLOEXEC) != 0)
		return false;
	child = fork();
	if (child == 0)
		for (;;)
			pause();
	if (child > 0) {
		fd = descriptor_of(child, ends[0]);
		kill(child, SIGKILL);
		waitpid(child, NULL, 0);
	}
	if (fd >= 0)
		close(fd);
	close(ends[0]);
	close(ends[1]);
	return fd >= 0;
}

bool timer_rings_descriptor(pid_t pid, int number)
{
	static const uint64_t once = 1;
	int fd = descriptor_of(pid, number);
	bool is_written = fd >= 0 && write(fd, &once, sizeof once) == (ssize_t)sizeof once;

	if (fd >= 0)
		close(fd);
	return is_written;
}

/* What was not read yet is added to it, as the kernel does. */
bool timer_rings_pipe(const char *folder, uint32_t timer)
{
	char path[4096];
	uint64_t times, unread;
	bool is_written;
	int fd;

	(void)snprintf(path, sizeof path, "%s/" PRELOAD_TIMER_FIFO, folder, timer);
	fd = open(path, O_RDWR | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return false;
	times = 1;
	if (read(fd, &unread, sizeof unread) == (ssize_t)sizeof unread)
		times += unread;
	is_written = write(fd, &times, sizeof times) == (ssize_t)sizeof times;
	close(fd);
	return is_written;
}
