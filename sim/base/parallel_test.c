#include "sim/base/parallel.h"

#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stddef.h>

#include <cmocka.h>

#define COUNT 2000u

struct loop_log {
	uint32_t jobs;
	uint64_t stop_at;
	pthread_t caller;
	atomic_uint calls[COUNT], bad_threads;
	uint64_t delivered, finished;
};

static bool count_call(void *ctx, uint64_t index, uint32_t thread)
{
	struct loop_log *log = ctx;

	log->calls[index]++;
	log->bad_threads += thread >= log->jobs;
	return index < log->stop_at;
}

static void check_delivery(void *ctx, uint64_t index)
{
	struct loop_log *log = ctx;

	assert_true(pthread_equal(pthread_self(), log->caller));
	assert_int_equal(index, log->delivered++);
	assert_int_equal(log->calls[index], 1);
}

static void note_progress(void *ctx, uint64_t finished)
{
	((struct loop_log *)ctx)->finished = finished;
}

static void each_index_runs_once(void **)
{
	for (uint32_t jobs = 1; jobs <= 5; jobs++) {
		struct loop_log log = {.jobs = jobs, .stop_at = COUNT};

		parallel_for(&(struct parallel_loop){.count = COUNT, .jobs = jobs, .body = count_call, .ctx = &log});
		for (uint32_t i = 0; i < COUNT; i++)
			assert_int_equal(log.calls[i], 1);
		assert_int_equal(log.bad_threads, 0);
	}
}

static void a_stopped_loop_delivers_what_it_started_in_order(void **)
{
	for (uint32_t jobs = 1; jobs <= 5; jobs++) {
		struct loop_log log = {.jobs = jobs, .stop_at = 700, .caller = pthread_self()};

		parallel_for(&(struct parallel_loop){COUNT, jobs, count_call, check_delivery, note_progress, &log});
		assert_in_range(log.delivered, 701, 700 + jobs);
		assert_int_equal(log.finished, log.delivered);
		for (uint32_t i = 0; i < COUNT; i++)
			assert_int_equal(log.calls[i], i < log.delivered);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_index_runs_once),
		cmocka_unit_test(a_stopped_loop_delivers_what_it_started_in_order),
	};

	return cmocka_run_group_tests_name("parallel", tests, NULL, NULL);
}
