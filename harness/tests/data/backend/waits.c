/* Makes each kind of timed wait once, and prints its result and its duration by the program's clock. */
#include <errno.h>
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

static volatile sig_atomic_t signals;
static int empty_pipe[2]; /* never written to */
static sem_t semaphore, timer_fired;
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER, locked = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t condition = PTHREAD_COND_INITIALIZER;

static struct timespec after(clockid_t clock, int ms)
{
	struct timespec time;

	clock_gettime(clock, &time);
	time.tv_nsec += ms * 1000000L;
	time.tv_sec += time.tv_nsec / 1000000000L;
	time.tv_nsec %= 1000000000L;
	return time;
}

static void count_signal(int number)
{
	(void)number;
	signals++;
}

static void on_timer(union sigval value)
{
	(void)value;
	sem_post(&timer_fired);
}

static int by_poll(void)
{
	return poll(&(struct pollfd){.fd = empty_pipe[0], .events = POLLIN}, 1, 250);
}

static int by_ppoll(void)
{
	return ppoll(&(struct pollfd){.fd = empty_pipe[0], .events = POLLIN}, 1, &(struct timespec){0, 250000000},
		     NULL);
}

static int by_select(void)
{
	struct timeval time = {0, 250000};
	fd_set set;

	FD_ZERO(&set);
	FD_SET(empty_pipe[0], &set);
	return select(empty_pipe[0] + 1, &set, NULL, NULL, &time) + (int)time.tv_usec + FD_ISSET(empty_pipe[0], &set);
}

static int by_pselect(void)
{
	return pselect(0, NULL, NULL, NULL, &(struct timespec){0, 250000000}, NULL);
}

static int by_epoll(bool masked)
{
	struct epoll_event event = {.events = EPOLLIN};
	int epoll = epoll_create1(0), result;
	sigset_t none;

	sigemptyset(&none);
	epoll_ctl(epoll, EPOLL_CTL_ADD, empty_pipe[0], &event);
	result = masked ? epoll_pwait(epoll, &event, 1, 250, &none) : epoll_wait(epoll, &event, 1, 250);
	close(epoll);
	return result;
}

static int by_epoll_wait(void)
{
	return by_epoll(false);
}

static int by_epoll_pwait(void)
{
	return by_epoll(true);
}

static int by_nanosleep(void)
{
	return nanosleep(&(struct timespec){0, 250000000}, NULL);
}

static int by_clock_nanosleep(void)
{
	struct timespec time = after(CLOCK_REALTIME, 250);

	return clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &time, NULL);
}

static int by_usleep(void)
{
	return usleep(250000);
}

static int by_sleep(void)
{
	return (int)sleep(1);
}

static int by_sem_timedwait(void)
{
	struct timespec time = after(CLOCK_REALTIME, 250);

	return sem_timedwait(&semaphore, &time) ? errno : 0;
}

static int by_sem_clockwait(void)
{
	struct timespec time = after(CLOCK_MONOTONIC, 250);

	return sem_clockwait(&semaphore, CLOCK_MONOTONIC, &time) ? errno : 0;
}

static int by_condition(int how)
{
	clockid_t clock = how ? CLOCK_MONOTONIC : CLOCK_REALTIME;
	struct timespec time = after(clock, 250);
	pthread_cond_t monotonic;
	pthread_condattr_t attributes;
	int result;

	pthread_condattr_init(&attributes);
	pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
	pthread_cond_init(&monotonic, &attributes);
	pthread_mutex_lock(&mutex);
	if (how == 2)
		result = pthread_cond_clockwait(&condition, &mutex, clock, &time);
	else
		result = pthread_cond_timedwait(how ? &monotonic : &condition, &mutex, &time);
	pthread_mutex_unlock(&mutex);
	return result;
}

static int by_cond_timedwait(void)
{
	return by_condition(0);
}

static int by_cond_monotonic(void)
{
	return by_condition(1);
}

static int by_cond_clockwait(void)
{
	return by_condition(2);
}

static int by_mutex_timedlock(void)
{
	struct timespec time = after(CLOCK_REALTIME, 250);

	return pthread_mutex_timedlock(&locked, &time);
}

static int by_sigtimedwait(void)
{
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, SIGUSR2);
	return sigtimedwait(&set, NULL, &(struct timespec){0, 250000000}) < 0 ? errno : 0;
}

static int by_timerfd(void)
{
	struct itimerspec time = {{0, 250000000}, {0, 250000000}};
	int fd = timerfd_create(CLOCK_MONOTONIC, 0);
	uint64_t times, sum = 0;

	timerfd_settime(fd, 0, &time, NULL);
	for (int i = 0; i < 2; i++)
		sum += read(fd, &times, sizeof times) == sizeof times ? times : 100;
	close(fd);
	return (int)sum;
}

static int by_timer(int notify)
{
	struct sigevent what = {.sigev_notify = notify, .sigev_signo = SIGUSR1};
	struct itimerspec time = {.it_value = {0, 250000000}};
	int before = signals;
	timer_t timer;

	if (notify == SIGEV_THREAD)
		what.sigev_notify_function = on_timer;
	timer_create(CLOCK_MONOTONIC, &what, &timer);
	timer_settime(timer, 0, &time, NULL);
	if (notify == SIGEV_THREAD)
		sem_wait(&timer_fired);
	else
		pause();
	timer_delete(timer);
	return signals - before;
}

static int by_timer_signal(void)
{
	return by_timer(SIGEV_SIGNAL);
}

static int by_timer_thread(void)
{
	return by_timer(SIGEV_THREAD);
}

static int by_alarm(void)
{
	int before = signals;

	alarm(1);
	pause();
	return signals - before;
}

static int by_setitimer(void)
{
	struct itimerval time = {.it_value = {0, 250000}}, none = {0};
	int before = signals;

	setitimer(ITIMER_REAL, &time, NULL);
	pause();
	setitimer(ITIMER_REAL, &none, NULL);
	return signals - before;
}

static int by_futex(void)
{
	uint32_t word = 1;

	return syscall(SYS_futex, &word, FUTEX_WAIT, 1, &(struct timespec){0, 250000000}, NULL, 0) < 0 ? errno : 0;
}

static int by_socket_timeout(void)
{
	struct timeval time = {0, 250000};
	int ends[2], error;
	char byte;

	socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
	setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &time, sizeof time);
	error = recv(ends[0], &byte, 1, 0) < 0 ? errno : 0;
	close(ends[0]);
	close(ends[1]);
	return error;
}

static int by_spinning(void)
{
	struct timespec until = after(CLOCK_MONOTONIC, 250), now;

	do
		clock_gettime(CLOCK_MONOTONIC, &now);
	while (now.tv_sec < until.tv_sec || (now.tv_sec == until.tv_sec && now.tv_nsec < until.tv_nsec));
	return 0;
}

static const struct {
	const char *name;
	int (*wait)(void);
} waits[] = {
	{"poll", by_poll},
	{"ppoll", by_ppoll},
	{"select", by_select},
	{"pselect", by_pselect},
	{"epoll_wait", by_epoll_wait},
	{"epoll_pwait", by_epoll_pwait},
	{"nanosleep", by_nanosleep},
	{"clock_nanosleep", by_clock_nanosleep},
	{"usleep", by_usleep},
	{"sleep", by_sleep},
	{"sem_timedwait", by_sem_timedwait},
	{"sem_clockwait", by_sem_clockwait},
	{"pthread_cond_timedwait", by_cond_timedwait},
	{"pthread_cond_timedwait monotonic", by_cond_monotonic},
	{"pthread_cond_clockwait", by_cond_clockwait},
	{"pthread_mutex_timedlock", by_mutex_timedlock},
	{"sigtimedwait", by_sigtimedwait},
	{"timerfd", by_timerfd},
	{"timer_create", by_timer_signal},
	{"timer_create thread", by_timer_thread},
	{"alarm", by_alarm},
	{"setitimer", by_setitimer},
	{"futex", by_futex},
	{"SO_RCVTIMEO", by_socket_timeout},
	{"spinning", by_spinning},
};

int main(int count, char **arguments)
{
	signal(SIGUSR1, count_signal);
	signal(SIGALRM, count_signal);
	(void)!pipe(empty_pipe);
	sem_init(&semaphore, 0, 0);
	sem_init(&timer_fired, 0, 0);
	pthread_mutex_lock(&locked);
	for (size_t i = 0; i < sizeof waits / sizeof *waits; i++) {
		struct timespec begin, end;
		int result;

		if (count > 1 && strcmp(arguments[1], waits[i].name) != 0)
			continue;
		clock_gettime(CLOCK_MONOTONIC, &begin);
		result = waits[i].wait();
		clock_gettime(CLOCK_MONOTONIC, &end);
		printf("%s: %d after %ld ms\n", waits[i].name, result,
		       ((end.tv_sec - begin.tv_sec) * 1000000000 + end.tv_nsec - begin.tv_nsec) / 1000000);
	}
	return 0;
}
