/* Tests of libvotesim-time, for tests/simulator/test_c_companions.py. They need the real linker, so they are no *_test.c. */
#include <errno.h>
#include <pthread.h>
#include <semaphore.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/poll.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <cmocka.h>

#include "core/votequorum.h"
#include "sim/library/corosync_abi.h"
#include "sim/library/votesim.h"

#define SECOND_NS 1000000000ll

static struct votesim *sim;
static uint64_t handle, mark_ns;
static int fd;
static atomic_int is_quorate, ticks, must_stop;

static void on_quorum(uint64_t called, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	(void)called, (void)ring, (void)count, (void)members;
	is_quorate = (int)quorate;
}

static int open_session(void **state)
{
	(void)state;
	sim = votesim_open("{strict: true, cluster: {nodes: 3}, steps: [start: all]}");
	mark_ns = votesim_now_ns(sim);
	is_quorate = 1;
	ticks = must_stop = 0;
	return quorum_initialize(&handle, &(struct quorum_callbacks_v0){on_quorum}, NULL) != VQ_OK ||
	       quorum_trackstart(handle, VQ_TRACK_CHANGES_ONLY) != VQ_OK || quorum_fd_get(handle, &fd) != VQ_OK;
}

static int close_session(void **state)
{
	(void)state;
	return quorum_finalize(handle) != VQ_OK || votesim_close(sim);
}

/* Since the last call. */
static uint64_t passed_ms(void)
{
	const uint64_t before_ns = mark_ns;

	mark_ns = votesim_now_ns(sim);
	return (mark_ns - before_ns) / 1000000;
}

static int64_t clock_ns(clockid_t clock)
{
	struct timespec now;

	assert_int_equal(clock_gettime(clock, &now), 0);
	return now.tv_sec * SECOND_NS + now.tv_nsec;
}

static struct timespec in_ms(clockid_t clock, int64_t duration_ms)
{
	const int64_t time_ns = clock_ns(clock) + duration_ms * 1000000;

	return (struct timespec){time_ns / SECOND_NS, time_ns % SECOND_NS};
}

static void sleeps_and_clocks_follow_virtual_time(void **state)
{
	const int64_t monotonic_ns = clock_ns(CLOCK_MONOTONIC), real_ns = clock_ns(CLOCK_REALTIME);
	const time_t seconds = time(NULL);
	const struct timespec end = in_ms(CLOCK_REALTIME, 3600000);
	struct timeval day;

	(void)state;
	assert_int_equal(sleep(600), 0);
	assert_int_equal(usleep(500000), 0);
	assert_int_equal(nanosleep(&(struct timespec){.tv_sec = 60}, NULL), 0);
	assert_int_equal(passed_ms(), 660500);
	assert_int_equal(clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &end, NULL), 0);
	assert_int_equal(clock_ns(CLOCK_MONOTONIC) - monotonic_ns, 3600 * SECOND_NS);
	assert_int_equal(clock_ns(CLOCK_REALTIME) - real_ns, 3600 * SECOND_NS);
	assert_int_equal(gettimeofday(&day, NULL), 0);
	assert_true(time(NULL) == seconds + 3600 && day.tv_sec == seconds + 3600);
	printf("date %lld\n", (long long)seconds);
	assert_true(nanosleep(&(struct timespec){.tv_nsec = -1}, NULL) == -1 && errno == EINVAL);
}

static int wait_with(int method, int timeout_s)
{
	struct epoll_event event = {.events = EPOLLIN};
	fd_set set;
	int epoll, count;

	FD_ZERO(&set);
	FD_SET(fd, &set);
	if (method == 0)
		return poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, 1000 * timeout_s);
	if (method == 1)
		return select(fd + 1, &set, NULL, NULL,
			      timeout_s < 0 ? NULL : &(struct timeval){.tv_sec = timeout_s}) *
		       (FD_ISSET(fd, &set) ? 1 : -1);
	epoll = epoll_create1(0);
	assert_int_equal(epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &event), 0);
	count = epoll_wait(epoll, &event, 1, 1000 * timeout_s);
	close(epoll);
	return count;
}

static void a_wait_ends_at_its_timeout_or_at_a_scheduled_fault(void **state)
{
	(void)state;
	for (int method = 0; method < 3; method++) {
		(void)passed_ms();
		assert_int_equal(votesim_begin(sim, "{crash: 3, after: 100s}"), VOTESIM_OK);
		assert_int_equal(wait_with(method, 60), 0);
		assert_int_equal(passed_ms(), 60000);
		assert_int_equal(wait_with(method, -1), 1);
		assert_in_range(passed_ms(), 47000, 49000);
		assert_int_equal(votesim_step(sim, "start: 3"), VOTESIM_OK);
		assert_int_equal(quorum_dispatch(handle, VQ_DISPATCH_ALL), VQ_OK);
	}
}

static void a_timerfd_counts_virtual_expirations(void **state)
{
	const int timer = timerfd_create(CLOCK_MONOTONIC, 0);
	struct itimerspec setting = {.it_value.tv_sec = 100, .it_interval.tv_sec = 10};
	uint64_t count;

	(void)state;
	assert_int_equal(timerfd_settime(timer, 0, &setting, NULL), 0);
	assert_true(read(timer, &count, sizeof count) == sizeof count && count == 1);
	assert_int_equal(passed_ms(), 100000);
	sleep(35);
	assert_true(timerfd_gettime(timer, &setting) == 0 && setting.it_value.tv_sec == 5);
	assert_true(read(timer, &count, sizeof count) == sizeof count && count == 3);
	setting = (struct itimerspec){.it_value = in_ms(CLOCK_MONOTONIC, 65000)};
	assert_int_equal(timerfd_settime(timer, TFD_TIMER_ABSTIME, &setting, NULL), 0);
	assert_int_equal(poll(&(struct pollfd){.fd = timer, .events = POLLIN}, 1, -1), 1);
	if (!getenv("FAKETIME")) /* libfaketime 0.9.10 alone gets this timer wrong */
		assert_int_equal(passed_ms(), 100000);
	close(timer);
}

static void code_that_spins_on_the_clock_gets_there(void **state)
{
	const int64_t start_ns = clock_ns(CLOCK_MONOTONIC);

	(void)state;
	while (clock_ns(CLOCK_MONOTONIC) < start_ns + SECOND_NS / 10)
		;
	while (clock_ns(CLOCK_MONOTONIC) < start_ns + SECOND_NS)
		assert_int_equal(wait_with(0, 0), 0);
	assert_in_range(passed_ms(), 1000, 1001);
}

static void a_timed_wait_for_a_thread_takes_its_own_duration(void **state)
{
	pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
	pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	struct timespec end;
	sem_t semaphore;

	(void)state;
	sleep(3600);
	sem_init(&semaphore, 0, 0);
	end = in_ms(CLOCK_REALTIME, 5);
	assert_true(sem_timedwait(&semaphore, &end) == -1 && errno == ETIMEDOUT);
	end = in_ms(CLOCK_REALTIME, 5);
	pthread_mutex_lock(&mutex);
	assert_int_equal(pthread_cond_timedwait(&condition, &mutex, &end), ETIMEDOUT);
	assert_int_equal(passed_ms(), 3600010);
}

static void *run_loop(void *unused)
{
	(void)unused;
	while (!must_stop && ticks < 1000) {
		if (wait_with(0, 1))
			(void)quorum_dispatch(handle, VQ_DISPATCH_ALL);
		else
			ticks++;
	}
	return NULL;
}

static void a_loop_in_a_thread_keeps_up_with_the_test(void **state)
{
	pthread_t thread;

	(void)state;
	assert_int_equal(pthread_create(&thread, NULL, run_loop, NULL), 0);
	sleep(60);
	assert_int_equal(ticks, 60);
	assert_int_equal(votesim_step(sim, "isolate: 1"), VOTESIM_OK);
	assert_false(is_quorate);
	assert_int_equal(votesim_begin(sim, "{heal: all, at: 5m}"), VOTESIM_OK);
	assert_int_equal(pthread_join(thread, NULL), 0); /* time goes on while the test is blocked elsewhere */
	assert_true(is_quorate && ticks == 1000);
}

static void *dispatch_forever(void *unused)
{
	(void)unused;
	(void)quorum_dispatch(handle, VQ_DISPATCH_BLOCKING);
	return NULL;
}

static void a_thread_in_a_blocking_dispatch_gets_its_callbacks_and_can_be_cancelled(void **state)
{
	pthread_t thread;

	(void)state;
	assert_int_equal(pthread_create(&thread, NULL, dispatch_forever, NULL), 0);
	assert_int_equal(votesim_begin(sim, "{isolate: {node: 1, for: 1m}, after: 10s}"), VOTESIM_OK);
	sleep(30);
	assert_false(is_quorate);
	sleep(60);
	assert_true(is_quorate);
	assert_true(pthread_cancel(thread) == 0 && pthread_join(thread, NULL) == 0);
}

static int64_t kernel_ns(void)
{
	struct timespec now;

	syscall(SYS_clock_gettime, CLOCK_MONOTONIC, &now);
	return now.tv_sec * SECOND_NS + now.tv_nsec;
}

static void outside_a_session_time_is_real(void **state)
{
	const int64_t start_ns = kernel_ns();

	(void)state;
	usleep(5000);
	assert_int_equal(poll(NULL, 0, 5), 0);
	assert_true(kernel_ns() - start_ns >= 10000000);
	if (!getenv("FAKETIME"))
		assert_true(clock_ns(CLOCK_MONOTONIC) <= kernel_ns());
}

#define IN_A_SESSION(test) cmocka_unit_test_setup_teardown(test, open_session, close_session)

int main(void)
{
	const struct CMUnitTest tests[] = {
		IN_A_SESSION(sleeps_and_clocks_follow_virtual_time),
		IN_A_SESSION(a_wait_ends_at_its_timeout_or_at_a_scheduled_fault),
		IN_A_SESSION(a_timerfd_counts_virtual_expirations),
		IN_A_SESSION(code_that_spins_on_the_clock_gets_there),
		IN_A_SESSION(a_timed_wait_for_a_thread_takes_its_own_duration),
		IN_A_SESSION(a_loop_in_a_thread_keeps_up_with_the_test),
		IN_A_SESSION(a_thread_in_a_blocking_dispatch_gets_its_callbacks_and_can_be_cancelled),
		cmocka_unit_test(outside_a_session_time_is_real),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
