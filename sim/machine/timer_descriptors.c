/* How the preload engine fires a timerfd, which is an eventfd or a named pipe inside the program. */
#include "sim/machine/preload_tasks.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/machine/living_thread.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/preload/shared_page.h"

#define OPEN_THREAD O_EXCL /* PIDFD_THREAD of Linux 6.9, which older headers lack */

static int copy_remote_fd(pid_t pid, int remote_fd)
{
	const pid_t owner = living_thread_of(pid);
	int pidfd = (int)syscall(SYS_pidfd_open, owner, owner == pid ? 0 : OPEN_THREAD);
	int fd = pidfd < 0 ? -1 : (int)syscall(SYS_pidfd_getfd, pidfd, remote_fd, 0);

	if (pidfd >= 0)
		close(pidfd);
	return fd;
}

bool timer_can_write_eventfds(void)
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
		fd = copy_remote_fd(child, ends[0]);
		kill(child, SIGKILL);
		waitpid(child, NULL, 0);
	}
	if (fd >= 0)
		close(fd);
	close(ends[0]);
	close(ends[1]);
	return fd >= 0;
}

bool timer_write_eventfd(pid_t pid, int remote_fd)
{
	static const uint64_t once = 1;
	int fd = copy_remote_fd(pid, remote_fd);
	bool is_written = fd >= 0 && write(fd, &once, sizeof once) == (ssize_t)sizeof once;

	if (fd >= 0)
		close(fd);
	return is_written;
}

/* Unread expirations accumulate, as with a real timerfd. */
bool timer_write_fifo(uint32_t timer)
{
	char path[4096];
	uint64_t expirations, unread;
	bool is_written;
	int fd;

	(void)snprintf(path, sizeof path, "%s/" PRELOAD_TIMER_FIFO, nodes_run_directory(), timer);
	fd = open(path, O_RDWR | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return false;
	expirations = 1;
	if (read(fd, &unread, sizeof unread) == (ssize_t)sizeof unread)
		expirations += unread;
	is_written = write(fd, &expirations, sizeof expirations) == (ssize_t)sizeof expirations;
	close(fd);
	return is_written;
}
