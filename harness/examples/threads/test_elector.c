/* Three instances of a threaded service in one process, each on its own node. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <unistd.h>

#include <cmocka.h>
#include <votesim.h>

#include "elector.h"

#define NODES 3u

static struct elector electors[1 + NODES]; /* by node id */

static int setup(void **state)
{
	*state = votesim_open("{cluster: {nodes: 3}, steps: [start: all]}");
	/* Each service's thread inherits the node, and keeps it when it reconnects. */
	for (unsigned int node = 1; node <= NODES; node++)
		if (votesim_thread_on_node(*state, node) != VOTESIM_OK || elector_start(&electors[node]) != 0)
			return -1;
	sleep(1);
	return 0;
}

static int teardown(void **state)
{
	for (unsigned int node = 1; node <= NODES; node++)
		elector_stop(&electors[node]);
	return votesim_close(*state);
}

static void assert_leaders(unsigned int of_1, unsigned int of_2, unsigned int of_3)
{
	assert_int_equal(electors[1].leader, of_1);
	assert_int_equal(electors[2].leader, of_2);
	assert_int_equal(electors[3].leader, of_3);
}

static void recovers_after_its_daemon_restarts(void **state)
{
	assert_leaders(1, 1, 1);
	votesim_step(*state, "kill: 1");
	assert_leaders(0, 2, 2);
	votesim_step(*state, "start: 1");
	sleep(2);
	assert_leaders(1, 1, 1);
	assert_int_equal(electors[1].connections, 2);
	assert_int_equal(electors[2].connections, 1);
}

static void recovers_after_a_rolling_restart(void **state)
{
	votesim_begin(*state, "restart: {node: all, down: 10s}");
	sleep(120);
	assert_leaders(1, 1, 1);
	for (unsigned int node = 1; node <= NODES; node++) {
		assert_int_equal(electors[node].nodeid, node);
		assert_int_equal(electors[node].connections, 2);
		assert_int_equal(electors[node].members, NODES);
	}
}

static void has_no_leader_in_a_minority(void **state)
{
	votesim_step(*state, "isolate: 1");
	assert_leaders(0, 2, 2);
	votesim_step(*state, "heal");
	assert_leaders(1, 1, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(recovers_after_its_daemon_restarts, setup, teardown),
		cmocka_unit_test_setup_teardown(recovers_after_a_rolling_restart, setup, teardown),
		cmocka_unit_test_setup_teardown(has_no_leader_in_a_minority, setup, teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
