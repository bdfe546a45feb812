/* The service's own loop runs, in virtual time, while the faults that a test has scheduled occur. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <votesim.h>

#include "writer.h"

static struct writer writer;

static int setup(void **state)
{
	*state = votesim_open("{cluster: {nodes: 3}, steps: [start: all]}");
	if (votesim_on_node(*state, 3) != VOTESIM_OK)
		return -1;
	writer_start(&writer, qb_loop_create());
	return 0;
}

static int teardown(void **state)
{
	writer_stop(&writer);
	qb_loop_destroy(writer.loop);
	return votesim_close(*state);
}

static void stop_loop(void *loop)
{
	qb_loop_stop(loop);
}

/* Runs the loop for that time, and checks the number of writes meanwhile. */
static void assert_writes(unsigned int seconds, unsigned int least, unsigned int most)
{
	const unsigned int before = writer.writes;

	qb_loop_timer_add(writer.loop, QB_LOOP_LOW, seconds * QB_TIME_NS_IN_SEC, writer.loop, stop_loop, NULL);
	qb_loop_run(writer.loop);
	if (writer.writes < before + least || writer.writes > before + most)
		fail_msg("%u writes in %u s, not %u to %u", writer.writes - before, seconds, least, most);
}

static void stops_writing_in_a_minority(void **state)
{
	assert_int_equal(votesim_begin(*state, "{isolate: {node: 3, for: 1m}, after: 20s}"), VOTESIM_OK);
	assert_writes(30, 20, 29); /* until the node notices */
	assert_writes(50, 0, 0);
	assert_writes(60, 55, 60);
}

static void reconnects_after_its_daemon_dies(void **state)
{
	assert_int_equal(votesim_begin(*state, "[{kill: 3, after: 10s}, {start: 3, after: 30s}]"), VOTESIM_OK);
	assert_writes(11, 9, 10);
	assert_writes(29, 0, 0);
	assert_writes(20, 15, 20);
	assert_int_equal(writer.connections, 2);
}

static void retries_while_corosync_is_busy(void **state)
{
	assert_int_equal(votesim_step(*state, "restart: 3"), VOTESIM_OK);
	assert_int_equal(votesim_step(*state, "fault: {node: 3, call: initialize, error: TRY_AGAIN, times: 5}"),
			 VOTESIM_OK);
	assert_writes(4, 0, 0);
	assert_writes(10, 7, 9);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(stops_writing_in_a_minority, setup, teardown),
		cmocka_unit_test_setup_teardown(reconnects_after_its_daemon_dies, setup, teardown),
		cmocka_unit_test_setup_teardown(retries_while_corosync_is_busy, setup, teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
