/* Debian's libcrmcluster, unchanged, in glib's main loop: it uses libcmap, libcpg and libquorum. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <glib.h>
#include <votesim.h>

#include "controller.h"

static gboolean quit(gpointer loop)
{
	g_main_loop_quit(loop);
	return G_SOURCE_REMOVE;
}

static void run_for(unsigned int seconds)
{
	GMainLoop *loop = g_main_loop_new(NULL, FALSE);

	g_timeout_add(1000 * seconds, quit, loop);
	g_main_loop_run(loop);
	g_main_loop_unref(loop);
}

static void manages_resources_only_with_quorum(void **state)
{
	struct votesim *sim = votesim_open("{cluster: {nodes: [alpha, beta, gamma]}, steps: [start: all]}");

	(void)state;
	assert_true(controller_start());
	assert_int_equal(
		votesim_begin(sim,
			      "[{crash: beta, after: 20s}, {crash: gamma, after: 20s}, {start: beta, after: 20s}]"),
		VOTESIM_OK);
	run_for(15);
	assert_true(controller_may_manage());
	assert_string_equal(controller_peer_state("beta"), "member");
	run_for(20);
	assert_true(controller_may_manage());
	assert_string_equal(controller_peer_state("beta"), "lost");
	run_for(20);
	assert_false(controller_may_manage());
	run_for(20);
	assert_true(controller_may_manage());
	controller_stop();
	assert_int_equal(votesim_close(sim), VOTESIM_OK);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(manages_resources_only_with_quorum)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
