/* alarm, interval timers, POSIX timers and timerfd. */
#include "frame.h"

#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <sys/uio.h>

#define ITIMER(value_us, interval_us) (&(struct itimerval){{0, interval_us}, {0, value_us}})
#define SETTING(value_ms, interval_ms)                                           \
	(&(struct itimerspec){{(interval_ms) / 1000, (interval_ms) % 1000 * MS}, \
			      {(value_ms) / 1000, (value_ms) % 1000 * MS}})
#define EVENT(...) (&(struct sigevent){__VA_ARGS__})

static int is_readable(int fd, int ms)
{
	return poll(&(struct pollfd){fd, POLLIN, 0}, 1, ms);
}

CASE(alarms)
{
	SHOW(alarm(1000));
	SHOW(reap(CHILD(_exit((int)alarm(0)))));
	SHOW(alarm(INT_MAX) > 990);
	SHOW(alarm(0) > INT_MAX - 10);
	SHOW(alarm(0));
	SHOW(reap(CHILD(setitimer(ITIMER_REAL, ITIMER(20000, 0), NULL); execlp("sleep", "sleep", "10", NULL))));
}

CASE(interval_timer_arguments)
{
	struct itimerval old;

	for (int which = -1; which <= 3; which++) {
		SHOW(RAW(setitimer, which, (&(struct itimerval){{7, 0}, {100, 0}}), NULL));
		SHOW(RAW(getitimer, which, &old) == 0 && old.it_value.tv_sec >= 90 && old.it_interval.tv_sec == 7);
		SHOW(RAW(getitimer, which, bad));
		SHOW(RAW(setitimer, which, bad, NULL));
		SHOW(RAW(setitimer, which, ITIMER(2000000, 0), NULL));
		SHOW(RAW(setitimer, which, ITIMER(0, -1), NULL));
		SHOW(RAW(setitimer, which, ITIMER(0, 0), bad));
		SHOW(RAW(getitimer, which, &old) == 0 && !timerisset(&old.it_value));
	}
}

CASE(signals_end_busy_loops)
{
	static const int signals[] = {SIGALRM, SIGVTALRM, SIGPROF};

	for (int which = 0; which < 3; which++) {
		catch_signal(signals[which], 0);
		setitimer(which, ITIMER(2000, 2000), NULL);
		for (caught = 0; caught < 2;)
			;
		for (caught = 0; !caught;)
			time(NULL);
		for (caught = 0; !caught;)
			getppid();
		for (caught = 0; !caught;)
			sched_yield();
		setitimer(which, ITIMER(0, 0), NULL);
		SHOW(last_signal.si_signo);
		SHOW(last_signal.si_code);
	}
	signal(SIGPROF, SIG_DFL);
	SHOW(reap(CHILD(setitimer(ITIMER_PROF, ITIMER(1000, 0), NULL); for (;;);)));
}

CASE(cpu_timers_stand_still_in_a_sleep)
{
	catch_signal(SIGVTALRM, 0);
	setitimer(ITIMER_VIRTUAL, ITIMER(50000, 0), NULL);
	SHOW(usleep(80000));
}

CASE(posix_timer_arguments)
{
	struct itimerspec old;
	int id;

	SHOW(RAW(timer_create, 99, NULL, &id));
	SHOW(RAW(timer_create, CLOCK_MONOTONIC_RAW, NULL, &id));
	SHOW(RAW(timer_create, CLOCK_REALTIME, bad, &id));
	SHOW(RAW(timer_create, CLOCK_REALTIME, NULL, bad));
	SHOW(RAW(timer_create, CLOCK_REALTIME, EVENT(.sigev_notify = 77), &id));
	SHOW(RAW(timer_create, CLOCK_REALTIME, EVENT(.sigev_signo = 99), &id));
	SHOW(RAW(timer_create, CLOCK_REALTIME, EVENT(.sigev_signo = SIGALRM, .sigev_notify = SIGEV_THREAD_ID), &id));
	SHOW(RAW(timer_create, CLOCK_REALTIME, NULL, &id));
	SHOW(RAW(timer_settime, id, 0, NULL, NULL));
	SHOW(RAW(timer_settime, id, 0, bad, NULL));
	SHOW(RAW(timer_settime, id, 0, SETTING(-1, 0), NULL));
	SHOW(RAW(timer_settime, id, 0, SETTING(-1000, 0), NULL));
	SHOW(RAW(timer_settime, id, 0, SETTING(100000, 3000), bad));
	SHOW(RAW(timer_gettime, id, &old) == 0 && old.it_value.tv_sec >= 90 && old.it_interval.tv_sec == 3);
	SHOW(RAW(timer_gettime, id, NULL));
	SHOW(reap(CHILD(SHOW(RAW(timer_gettime, id, &old)))));
	SHOW(RAW(timer_settime, id, 0, (&(struct itimerspec){{0, 0}, {LONG_MAX, 0}}), NULL));
	SHOW(RAW(timer_gettime, id, &old) == 0 && old.it_value.tv_sec > 1000000000);
	SHOW(RAW(timer_getoverrun, id));
	SHOW(RAW(timer_delete, id));
	SHOW(RAW(timer_delete, id));
	SHOW(RAW(timer_getoverrun, id));
	SHOW(RAW(timer_settime, id, 0, SETTING(1, 0), NULL));
}

CASE(posix_timers_on_each_clock)
{
	static const clockid_t clocks[] = {CLOCK_REALTIME, CLOCK_MONOTONIC,          CLOCK_BOOTTIME,
					   CLOCK_TAI,      CLOCK_PROCESS_CPUTIME_ID, CLOCK_THREAD_CPUTIME_ID};

	catch_signal(SIGUSR1, 0);
	for (int i = 0; i < 12; i++) {
		int64_t start = clock_ns(clocks[i / 2]);
		struct itimerspec absolute = {.it_value = *in_ms(clocks[i / 2], 2)};
		int id;

		caught = 0;
		RAW(timer_create, clocks[i / 2], EVENT(.sigev_signo = SIGUSR1, .sigev_value.sival_int = i), &id);
		RAW(timer_settime, id, i % 2 ? TIMER_ABSTIME : 0, i % 2 ? &absolute : SETTING(2, 0), NULL);
		while (!caught)
			;
		SHOW(last_signal.si_value.sival_int);
		SHOW(last_signal.si_code == SI_TIMER && last_signal.si_timerid == id &&
		     clock_ns(clocks[i / 2]) - start >= 2 * MS);
	}
}

static void write_byte(union sigval fd)
{
	write(fd.sival_int, "x", 1);
}

CASE(notification_kinds)
{
	struct itimerspec left;
	timer_t timer;
	int ends[2];

	timer_create(CLOCK_MONOTONIC, EVENT(.sigev_notify = SIGEV_NONE), &timer);
	timer_settime(timer, 0, SETTING(1, 100000), NULL);
	usleep(5000);
	SHOW(timer_gettime(timer, &left) == 0 && left.it_value.tv_sec >= 80);

	pipe(ends);
	timer_create(CLOCK_MONOTONIC,
		     EVENT(.sigev_notify = SIGEV_THREAD, .sigev_notify_function = write_byte,
			   .sigev_value.sival_int = ends[1]),
		     &timer);
	timer_settime(timer, 0, SETTING(2, 0), NULL);
	SHOW(is_readable(ends[0], LONG_MS));

	sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
	timer_create(CLOCK_MONOTONIC,
		     EVENT(.sigev_notify = SIGEV_THREAD_ID, .sigev_signo = SIGUSR1, ._sigev_un._tid = gettid()),
		     &timer);
	timer_settime(timer, 0, SETTING(2, 0), NULL);
	SHOW(sigwaitinfo(only(SIGUSR1), NULL));
}

CASE(overruns)
{
	timer_t first, second;
	siginfo_t info;

	sigprocmask(SIG_BLOCK, only(SIGRTMIN), NULL);
	timer_create(CLOCK_REALTIME, EVENT(.sigev_signo = SIGRTMIN, .sigev_value.sival_int = 1), &first);
	timer_create(CLOCK_REALTIME, EVENT(.sigev_signo = SIGRTMIN, .sigev_value.sival_int = 2), &second);
	timer_settime(first, 0, SETTING(1, 1), NULL);
	usleep(10000);
	timer_settime(second, 0, SETTING(1, 0), NULL);
	usleep(20000);
	sigwaitinfo(only(SIGRTMIN), &info);
	SHOW(info.si_value.sival_int == 1 && info.si_overrun >= 25 && info.si_overrun == timer_getoverrun(first));
	sigwaitinfo(only(SIGRTMIN), &info);
	SHOW(info.si_value.sival_int == 2 && info.si_overrun == 0);

	sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
	timer_create(CLOCK_REALTIME, EVENT(.sigev_signo = SIGUSR1), &first);
	timer_settime(first, TIMER_ABSTIME, &(struct itimerspec){{0, 1}, {1, 0}}, NULL);
	usleep(10000);
	sigwaitinfo(only(SIGUSR1), &info);
	SHOW(timer_getoverrun(first));
}

CASE(timerfd_arguments)
{
	int fd = timerfd_create(CLOCK_REALTIME, TFD_NONBLOCK), blocking = timerfd_create(CLOCK_BOOTTIME, 0);
	struct itimerspec old;
	uint64_t count;

	SHOW(timerfd_create(99, 0));
	SHOW(timerfd_create(CLOCK_PROCESS_CPUTIME_ID, 0));
	SHOW(timerfd_create(CLOCK_REALTIME, -1));
	SHOW(timerfd_settime(CLOSED_FD, 0, SETTING(1, 0), NULL));
	SHOW(timerfd_settime(1, 0, SETTING(1, 0), NULL));
	SHOW(timerfd_settime(fd, -1, SETTING(1, 0), NULL));
	SHOW(timerfd_settime(fd, 0, SETTING(-1, 0), NULL));
	SHOW(timerfd_settime(fd, 0, bad, NULL));
	SHOW(timerfd_settime(fd, 0, SETTING(100000, 2000), bad));
	SHOW(timerfd_gettime(fd, &old) == 0 && old.it_value.tv_sec >= 90 && old.it_interval.tv_sec == 2);
	SHOW(timerfd_gettime(CLOSED_FD, &old));
	SHOW(timerfd_gettime(1, &old));
	SHOW(timerfd_gettime(fd, bad));
	SHOW(read(fd, &count, 8));
	SHOW(read(blocking, &count, 4));
	SHOW(write(blocking, &count, 8));
}

CASE(timerfd_counts)
{
	int fd = timerfd_create(CLOCK_REALTIME, 0);
	struct itimerspec past = {{100, 0}, {time(NULL) - 250, 0}};
	uint64_t count = 0;

	timerfd_settime(fd, TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET, &past, NULL);
	SHOW(read(fd, &count, 8) == 8 ? count : 0);
	SHOW(is_readable(fd, 0));
	timerfd_settime(fd, 0, SETTING(1, 1), NULL);
	usleep(20000);
	SHOW(readv(fd, (struct iovec[]){{&count, 3}, {(char *)&count + 3, 5}}, 2) == 8 && count >= 19);
	SHOW(read(fd, &count, 8));
	usleep(5000);
	timerfd_settime(fd, 0, SETTING(0, 0), NULL);
	SHOW(is_readable(fd, 5));
}

/* Both engines must pass this one. */
CASE(timers_through_libc)
{
	int fd = timerfd_create(CLOCK_MONOTONIC, 0), copy = dup(fd);
	struct itimerval old;

	SHOW(timerfd_settime(copy, 0, SETTING(5, 5), NULL));
	close(fd);
	SHOW(is_readable(copy, LONG_MS));
	SHOW(timerfd_settime(fd, 0, SETTING(5, 5), NULL));
	SHOW(setitimer(ITIMER_REAL, ITIMER(2000000, 0), NULL));
	SHOW(RAW(setitimer, ITIMER_REAL, NULL, &old));
}

CASE(timerfd_belongs_to_the_open_file)
{
	int fd = timerfd_create(CLOCK_MONOTONIC, 0), copy, epoll = epoll_create1(0);
	struct epoll_event event = {.events = EPOLLIN};
	uint64_t count;

	timerfd_settime(fd, 0, SETTING(5, 5), NULL);
	copy = dup(fd);
	close(fd);
	SHOW(is_readable(copy, LONG_MS));
	SHOW(read(copy, &count, 8));
	dup2(copy, 20);
	close(copy);
	SHOW(select(21, &(fd_set){{1 << 20}}, NULL, NULL, NULL));
	fd = fcntl(20, F_DUPFD, 7);
	close_range(20, 20, 0);
	SHOW(reap(CHILD(SHOW(read(fd, &count, 8)); SHOW(read(fd, &count, 8)))));
	SHOW(reap(CHILD(execlp("sh", "sh", "-c", "dd bs=8 count=3 status=none <&7 | wc -c", NULL))));
	reap(CHILD(timerfd_settime(fd, 0, SETTING(0, 0), NULL)));
	SHOW(is_readable(fd, 20));
	epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &event);
	SHOW_BLOCKED(epoll_wait(epoll, &event, 1, LONG_MS), timerfd_settime(fd, 0, SETTING(5, 0), NULL); close(fd));
}

CASE(a_timerfd_can_be_sent_to_another_process)
{
	union {
		struct cmsghdr header;
		char bytes[CMSG_SPACE(sizeof(int))];
	} control = {
		.header = {.cmsg_len = CMSG_LEN(sizeof(int)), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS}};
	uint64_t count = 0;
	struct msghdr message = {.msg_iov = &(struct iovec){&count, 1},
				 .msg_iovlen = 1,
				 .msg_control = &control,
				 .msg_controllen = sizeof control};
	int pair[2], *fd = (int *)CMSG_DATA(&control.header);

	socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
	reap(CHILD(*fd = timerfd_create(CLOCK_MONOTONIC, 0); timerfd_settime(*fd, 0, SETTING(5, 5), NULL);
		   sendmsg(pair[1], &message, 0)));
	SHOW(recvmsg(pair[0], &message, 0));
	SHOW(select(*fd + 1, &(fd_set){{1 << *fd}}, NULL, NULL, &(struct timeval){10, 0}));
	SHOW(read(*fd, &count, sizeof count));
}

CASE(many_processes_with_timers)
{
	int failed = 0;

	for (int i = 0; i < 30; i++)
		failed += reap(
			CHILD(for (int n = 0; n < 50; n++) if (timerfd_create(CLOCK_MONOTONIC, 0) < 0) _exit(1)));
	SHOW(failed);
}

CASE(overruns_are_counted_up_to_the_delivery)
{
	struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGUSR1};
	siginfo_t info;
	timer_t timer;

	sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
	timer_create(CLOCK_MONOTONIC, &event, &timer);
	timer_settime(timer, 0, &(struct itimerspec){{0, 10000}, {0, 10000}}, NULL);
	usleep(5900);
	sigwaitinfo(only(SIGUSR1), &info);
	SHOW(info.si_overrun >= 589);
}
