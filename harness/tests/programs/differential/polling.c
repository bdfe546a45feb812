/* poll, select and epoll, and the descriptors made for them: eventfd, signalfd and inotify. */
#include "frame.h"

#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/inotify.h>
#include <sys/signalfd.h>

#define WATCH(fd, events) (&(struct pollfd){fd, events, 0})
#define TIMEVAL(seconds, us) (&(struct timeval){seconds, us})

static int ends[2];
static struct epoll_event events[4];

static int watch(int epoll, int operation, int fd, uint32_t kinds)
{
	return epoll_ctl(epoll, operation, fd, &(struct epoll_event){kinds, {.fd = fd}});
}

static fd_set *set_of(int fd)
{
	static fd_set set;

	FD_ZERO(&set);
	FD_SET(fd, &set);
	return &set;
}

CASE(poll_arguments)
{
	struct pollfd fds[3] = {{-1, POLLIN, 7}, {CLOSED_FD, POLLIN, 0}, {1, POLLOUT, 0}};

	SHOW(poll(fds, 2, -1));
	SHOW(fds[0].revents << 8 | fds[1].revents);
	SHOW(RAW(poll, bad, 1, -1));
	SHOW(RAW(poll, read_only, 1, 0));
	SHOW(RAW(poll, fds, INT_MAX, -1));
	SHOW(poll(NULL, 0, 1));
	SHOW(RAW(ppoll, fds, 1, bad));
	SHOW(RAW(ppoll, fds, 1, TIME(-1, 0)));
	SHOW(RAW(ppoll, fds, 1, TIME(0, 1000 * MS)));
	SHOW(RAW(ppoll, fds, 1, read_only));
	SHOW(RAW(ppoll, fds, 1, NULL, bad, 8));
	SHOW(RAW(ppoll, fds, 1, NULL, only(0), 4));
}

CASE(select_arguments)
{
	struct rlimit limit;

	pipe(ends);
	SHOW(RAW(select, -1, NULL, NULL, NULL, NULL));
	SHOW(RAW(select, 0xffffffffL, NULL, NULL, NULL, NULL));
	SHOW(RAW(select, 41, set_of(40), NULL, NULL, NULL));
	SHOW(RAW(select, 4, bad, NULL, NULL, NULL));
	SHOW(RAW(select, 4, NULL, bad, NULL, NULL));
	SHOW(RAW(select, 4, NULL, NULL, read_only, TIMEVAL(0, 0)));
	SHOW(RAW(select, 0, NULL, NULL, NULL, bad));
	SHOW(RAW(select, 0, NULL, NULL, NULL, TIMEVAL(-1, 0)));
	SHOW(RAW(select, 0, NULL, NULL, NULL, TIMEVAL(0, -1)));
	SHOW(RAW(select, 9, NULL, set_of(ends[1]), NULL, TIMEVAL(0, 5000000)));
	SHOW(RAW(select, 1 << 20, NULL, set_of(ends[1]), NULL, NULL));
	SHOW(RAW(pselect6, 0, NULL, NULL, NULL, TIME(0, -1), NULL));
	SHOW(RAW(pselect6, 0, NULL, NULL, NULL, NULL, bad));
	SHOW(RAW(pselect6, 0, NULL, NULL, NULL, NULL, ((long[]){(long)bad, 8})));
	SHOW(RAW(pselect6, 0, NULL, NULL, NULL, NULL, ((long[]){(long)only(0), 7})));

	getrlimit(RLIMIT_NOFILE, &limit);
	setrlimit(RLIMIT_NOFILE, &(struct rlimit){limit.rlim_max, limit.rlim_max});
	if (dup2(ends[0], 2048) > 0)
		SHOW_BLOCKED(RAW(select, 2049, ((uint64_t[33]){[32] = 1}), NULL, NULL, NULL), write(ends[1], "x", 1));
}

CASE(timeouts_and_sets_are_updated)
{
	struct timeval timeout = {0, 2000};
	struct timespec precise = {100, 0};
	int64_t start = clock_ns(CLOCK_MONOTONIC);
	fd_set *set;

	pipe(ends);
	catch_signal(SIGUSR1, SA_RESTART);
	SHOW(select(9, set = set_of(ends[0]), NULL, NULL, &timeout));
	SHOW(FD_ISSET(ends[0], set) || timerisset(&timeout) || clock_ns(CLOCK_MONOTONIC) - start < 2 * MS);
	timeout.tv_sec = 100;
	INTERRUPTED(select(9, set = set_of(ends[0]), NULL, NULL, &timeout));
	SHOW(FD_ISSET(ends[0], set) && timeout.tv_sec >= 80);
	INTERRUPTED(poll(WATCH(ends[0], POLLIN), 1, -1));
	SHOW_BLOCKED(RAW(ppoll, WATCH(ends[0], POLLIN), 1, &precise), usleep(1000); write(ends[1], "x", 1));
	SHOW(precise.tv_sec >= 80 && precise.tv_sec < 100);
}

CASE(temporary_masks)
{
	int epoll = epoll_create1(0);
	sigset_t mask;

	pipe(ends);
	catch_signal(SIGUSR1, 0);
	sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
	SHOW((raise(SIGUSR1), ppoll(NULL, 0, NULL, only(0))));
	SHOW((raise(SIGUSR1), ppoll(NULL, 0, TIME(0, 0), only(0))));
	SHOW((raise(SIGUSR1), pselect(0, NULL, NULL, NULL, TIME(0, 0), only(0))));
	SHOW((raise(SIGUSR1), epoll_pwait(epoll, events, 1, -1, only(0))));
	SHOW((raise(SIGUSR1), epoll_pwait2(epoll, events, 1, NULL, only(0))));
	SHOW(caught);
	SHOW((raise(SIGUSR1), ppoll(WATCH(ends[1], POLLOUT), 1, NULL, only(0))));
	SHOW(epoll_pwait(epoll, events, 1, 0, only(0)));
	SHOW(ppoll(NULL, 0, TIME(0, MS), only(SIGUSR1)));
	SHOW(caught);
	sigprocmask(SIG_BLOCK, NULL, &mask);
	SHOW(sigismember(&mask, SIGUSR1));
}

CASE(epoll_arguments)
{
	int epoll = epoll_create(1), file = open("file", O_CREAT | O_RDWR, 0600);

	pipe(ends);
	SHOW(RAW(epoll_create, 0));
	SHOW(RAW(epoll_create, 0xffffffffL));
	SHOW(epoll_create1(1));
	SHOW(watch(epoll, EPOLL_CTL_ADD, file, EPOLLIN));
	SHOW(watch(epoll, EPOLL_CTL_ADD, epoll, EPOLLIN));
	SHOW(watch(epoll, EPOLL_CTL_MOD, ends[1], EPOLLIN));
	SHOW(watch(epoll, EPOLL_CTL_ADD, CLOSED_FD, EPOLLIN));
	SHOW(watch(-1, EPOLL_CTL_ADD, ends[1], EPOLLIN));
	SHOW(watch(epoll, 9, ends[1], EPOLLIN));
	SHOW(RAW(epoll_ctl, epoll, EPOLL_CTL_ADD, ends[1], NULL));
	SHOW(watch(epoll, EPOLL_CTL_ADD, ends[1], EPOLLOUT));
	SHOW(watch(epoll, EPOLL_CTL_ADD, ends[1], EPOLLOUT));
	SHOW(RAW(epoll_wait, epoll, events, 0, -1));
	SHOW(RAW(epoll_wait, epoll, read_only, 1, -1));
	SHOW(RAW(epoll_wait, file, events, 1, -1));
	SHOW(RAW(epoll_wait, CLOSED_FD, events, 1, -1));
	SHOW(RAW(epoll_pwait, -1, 0, 0, 0, -1, 8));
	SHOW(RAW(epoll_pwait, epoll, events, 1, 0, only(0), 3));
	SHOW(RAW(epoll_pwait2, epoll, events, 1, TIME(0, -1)));
	SHOW(RAW(epoll_pwait2, epoll, events, 1, bad));
	SHOW(RAW(epoll_ctl, epoll, EPOLL_CTL_DEL, ends[1], NULL));
	SHOW(read(epoll, events, 8));
}

CASE(epoll_modes)
{
	int inner = epoll_create1(0), outer = epoll_create1(0);

	pipe(ends);
	watch(inner, EPOLL_CTL_ADD, ends[0], EPOLLIN | EPOLLET);
	watch(outer, EPOLL_CTL_ADD, inner, EPOLLIN);
	SHOW(watch(inner, EPOLL_CTL_ADD, outer, EPOLLIN));
	SHOW_BLOCKED(epoll_wait(outer, events, 4, LONG_MS), write(ends[1], "x", 1));
	SHOW(poll(WATCH(inner, POLLIN), 1, 0));
	SHOW(epoll_wait(inner, events, 4, 0));
	SHOW(epoll_wait(inner, events, 4, 2));
	watch(inner, EPOLL_CTL_MOD, ends[0], EPOLLIN | EPOLLONESHOT);
	SHOW(epoll_wait(inner, events, 4, 0));
	SHOW(epoll_pwait2(inner, events, 4, TIME(0, 1500), NULL));
	SHOW_BLOCKED(epoll_wait(inner, events, 4, LONG_MS), watch(inner, EPOLL_CTL_MOD, ends[0], EPOLLIN));
	close(ends[1]);
	SHOW(epoll_wait(inner, events, 4, 0) == 1 ? events->events : 0);
}

CASE(eventfds)
{
	int fd = eventfd(0, EFD_CLOEXEC), semaphore = eventfd(2, EFD_SEMAPHORE | EFD_NONBLOCK);
	uint64_t value = 0;

	SHOW(read(fd, &value, 4));
	SHOW(read(fd, &value, 0));
	SHOW(write(fd, &value, 4));
	SHOW(eventfd_write(fd, UINT64_MAX));
	SHOW(write(fd, bad, 8));
	SHOW_BLOCKED(read(fd, &value, 8), eventfd_write(fd, 5));
	SHOW(value);
	SHOW(eventfd_write(fd, UINT64_MAX - 2));
	SHOW_BLOCKED(eventfd_write(fd, 2), eventfd_read(fd, &value));
	SHOW(eventfd_write(fd, UINT64_MAX - 3));
	SHOW_BLOCKED(poll(WATCH(fd, POLLOUT), 1, LONG_MS), eventfd_read(fd, &value));
	for (int i = 0; i < 3; i++)
		SHOW(eventfd_read(semaphore, &value) == 0 ? (long)value : -1);
}

CASE(signalfds)
{
	struct signalfd_siginfo info;
	int fd = signalfd(-1, only(SIGUSR1), 0);

	sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
	sigprocmask(SIG_BLOCK, only(SIGCHLD), NULL);
	SHOW(RAW(signalfd4, -1, only(0), 4));
	SHOW(RAW(signalfd4, -1, bad, 8));
	SHOW(signalfd(-1, only(0), 1));
	SHOW(signalfd(1, only(0), 0));
	SHOW(read(fd, &info, 8));
	SHOW_BLOCKED(read(fd, &info, sizeof info), sigqueue(getppid(), SIGUSR1, (union sigval){.sival_int = 9}));
	SHOW(info.ssi_int);
	SHOW(signalfd(fd, only(SIGCHLD), 0) == fd);
	SHOW(read(fd, &info, sizeof info) > 0 ? info.ssi_code : 0);
	WHEN_BLOCKED(_exit(3));
	SHOW(poll(WATCH(fd, POLLIN), 1, LONG_MS));
	SHOW(read(fd, &info, sizeof info) > 0 ? info.ssi_status : 0);
}

static long next_event(uint32_t mask)
{
	_Alignas(struct inotify_event) char bytes[256];
	int fd = inotify_init();

	inotify_add_watch(fd, "file", mask);
	return read(fd, bytes, sizeof bytes) > 0 ? (long)((struct inotify_event *)bytes)->mask : -1;
}

CASE(inotify_reports_each_change)
{
	int file = open("file", O_CREAT | O_RDWR, 0600);
	char byte;

	SHOW_BLOCKED(next_event(IN_MODIFY), write(file, "xy", 2));
	SHOW_BLOCKED(next_event(IN_MODIFY), truncate("file", 1));
	SHOW_BLOCKED(next_event(IN_ATTRIB), chmod("file", 0644));
	SHOW_BLOCKED(next_event(IN_ATTRIB), futimens(file, NULL));
	SHOW_BLOCKED(next_event(IN_OPEN), open("file", O_RDONLY));
	SHOW_BLOCKED(next_event(IN_ACCESS), pread(file, &byte, 1, 0));
	SHOW_BLOCKED(next_event(IN_MOVE_SELF), rename("file", "other"));
}
