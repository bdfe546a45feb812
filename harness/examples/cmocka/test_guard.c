#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <votesim.h>

#include "guard.h"

static int start_cluster(void **state)
{
	*state = votesim_open("{cluster: {nodes: 3}}");
	return votesim_step(*state, "start: all") || votesim_on_node(*state, 3);
}

/* Fails the test if a callback broke one of votequorum's rules, a step was rejected, or a fault was never used. */
static int close_cluster(void **state)
{
	return votesim_close(*state);
}

/* One turn of the service's event loop. */
static bool run_event_loop(struct guard *guard)
{
	struct pollfd fd = {.fd = guard->fd, .events = POLLIN};

	return poll(&fd, 1, 0) == 0 || guard_dispatch(guard);
}

static void start_guard(struct guard *guard)
{
	assert_true(guard_start(guard));
	assert_true(run_event_loop(guard));
	assert_true(guard->may_write);
}

static void stops_writing_in_a_minority(void **state)
{
	struct guard guard;

	start_guard(&guard);
	assert_int_equal(votesim_step(*state, "partition: [[1, 2], [3]]"), VOTESIM_OK);
	assert_true(run_event_loop(&guard));
	assert_false(guard.may_write);

	assert_int_equal(votesim_step(*state, "heal: all"), VOTESIM_OK);
	assert_true(run_event_loop(&guard));
	assert_true(guard.may_write);
	guard_stop(&guard);
}

static void stops_writing_when_corosync_dies(void **state)
{
	struct guard guard;

	start_guard(&guard);
	assert_int_equal(votesim_step(*state, "kill: 3"), VOTESIM_OK);
	assert_false(run_event_loop(&guard));
	assert_false(guard.may_write);
	assert_false(guard_start(&guard));
}

static void does_not_start_if_trackstart_fails(void **state)
{
	struct guard guard;

	assert_int_equal(votesim_step(*state, "fault: {node: 3, call: trackstart, error: TRY_AGAIN}"), VOTESIM_OK);
	assert_false(guard_start(&guard));
	start_guard(&guard);
	guard_stop(&guard);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(stops_writing_in_a_minority, start_cluster, close_cluster),
		cmocka_unit_test_setup_teardown(stops_writing_when_corosync_dies, start_cluster, close_cluster),
		cmocka_unit_test_setup_teardown(does_not_start_if_trackstart_fails, start_cluster, close_cluster),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
