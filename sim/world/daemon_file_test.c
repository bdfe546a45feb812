/* What reloads do to daemons that run: refused ones, and those that take a node off the nodelist. */
#include "sim/stage/play.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define WAITS "scenario: t\ncluster: {nodes: 3, quorum: {wait_for_all: 1}}\n" STEPS STEP("start: [1, 2]")

/* Of the last getinfo. */
static struct vq_info answered(const struct play *play, uint32_t node)
{
	const struct observation *reply = play_last(play, OBSERVE_REPLY, node);

	assert_int_equal(reply->verb, VERB_GETINFO);
	assert_int_equal(reply->number, VQ_OK);
	return reply->reply->info;
}

static struct vq_info play_getinfo(const char *text, uint32_t node)
{
	struct vq_info info;
	struct play play;

	play_run(&play, text);
	info = answered(&play, node);
	play_close(&play);
	return info;
}

static bool ends_quorate(const char *text)
{
	return (play_getinfo(text, 0).flags & VQ_INFO_QUORATE) != 0;
}

static void a_typo_silences_the_end_of_the_wait(void **state)
{
	(void)state;
	assert_true(ends_quorate(WAITS STEP("cancel_wait_for_all: 1") STEP("getinfo: {node: 1}")));
	assert_false(ends_quorate(WAITS STEP("reload: {refused: parse}") STEP("cancel_wait_for_all: 1")
					  STEP("getinfo: {node: 1}")));
	/* only where it was read */
	assert_true(ends_quorate(WAITS STEP("reload: {refused: parse, on: 2}") STEP("cancel_wait_for_all: 1")
					 STEP("getinfo: {node: 1}")));
}

/* What was asked for meanwhile is forgotten, and has to be asked for again. */
static void until_a_reload_is_taken(void **state)
{
	(void)state;
	assert_false(ends_quorate(WAITS STEP("reload: {refused: parse}") STEP("cancel_wait_for_all: 1")
					  STEP("reload: {}") STEP("getinfo: {node: 1}")));
	assert_true(ends_quorate(WAITS STEP("reload: {refused: parse}") STEP("reload: {}")
					 STEP("cancel_wait_for_all: 1") STEP("getinfo: {node: 1}")));
	assert_true(ends_quorate(WAITS STEP("reload: {refused: parse}") STEP("reload: {refused: totem}")
					 STEP("cancel_wait_for_all: 1") STEP("getinfo: {node: 1}")));
	assert_false(ends_quorate(WAITS STEP("reload: {refused: totem}") STEP("reload: {refused: parse}")
					  STEP("cancel_wait_for_all: 1") STEP("getinfo: {node: 1}")));
	assert_true(ends_quorate(WAITS STEP("reload: {refused: parse}") STEP("crash: [1, 2]") STEP("start: [1, 2]")
					 STEP("cancel_wait_for_all: 1") STEP("getinfo: {node: 1}")));
}

#define UNEVEN(quorum)                                                                         \
	"scenario: t\ncluster: {nodes: [{nodeid: 1, quorum_votes: 3}, 2, 3], quorum: {" quorum \
	"}}\n" STEPS STEP("start: all")
#define CANCEL STEP("cancel_wait_for_all: 1") STEP("getinfo: {node: 1}")

/* With expected_votes the node falls to one vote, without it keeps what it had. */
static void a_time_out_of_range_costs_votes(void **state)
{
	(void)state;
	assert_int_equal(play_getinfo(UNEVEN("expected_votes: 5") CANCEL, 0).total_votes, 5);
	assert_int_equal(
		play_getinfo(UNEVEN("expected_votes: 5") STEP("reload: {refused: totem}") CANCEL, 0).total_votes, 3);
	assert_int_equal(play_getinfo(UNEVEN("") STEP("reload: {refused: totem}") CANCEL, 0).total_votes, 5);
	/* a key that the refused file lacks is gone */
	assert_int_equal(
		play_getinfo(UNEVEN("expected_votes: 5") STEP("reload: {refused: totem, quorum: {}}") CANCEL, 0)
			.total_votes,
		5);
	/* a reload that is taken puts all right */
	assert_int_equal(play_getinfo(UNEVEN("expected_votes: 5") STEP("reload: {refused: totem}") STEP("reload: {}")
					      CANCEL,
				      0)
				 .total_votes,
			 5);
}

/* Nobody has to say so: totem refuses the file for what it says. */
static void by_its_own_times(void **state)
{
	struct play play;

	(void)state;
	assert_int_equal(
		play_getinfo(UNEVEN("expected_votes: 5") STEP("reload: {totem: {join: 9s}}") CANCEL, 0).total_votes,
		3);
	play_run(&play, UNEVEN("") STEP("reload: {totem: {join: 9s}}") STEP("crash: 1") STEP("start: 1"));
	assert_int_equal(play_number(&play, OBSERVE_NODE_REFUSED, 0), 1);
	assert_non_null(strstr(play_last(&play, OBSERVE_NODE_REFUSED, 0)->text, "join"));
	play_close(&play);
}

#define THREE "scenario: t\ncluster: {nodes: 3, quorum: {expected_votes: 3}}\n" STEPS STEP("start: all")

/* Recorded by calling corosync-cfgtool -R on each of the three: only the node that the token comes to next hears
 * itself, and goes on from there. */
static void who_is_taken_off_reads_the_rest(void **state)
{
	struct vq_info info;

	(void)state;
	info = play_getinfo(THREE STEP("reload: {nodes: [1, 2], quorum: {expected_votes: 2, two_node: 1}}")
				    STEP("getinfo: {node: 3}") UDPU,
			    2);
	assert_int_equal(info.node_expected_votes, 2);
	assert_int_equal(info.flags, VQ_INFO_TWONODE | VQ_INFO_QUORATE | VQ_INFO_WAIT_FOR_ALL);
	info = play_getinfo(
		THREE STEP("reload: {nodes: [1, 2], quorum: {expected_votes: 2, two_node: 1}, on: [2, 1, 3]}")
			STEP("getinfo: {node: 3}") UDPU,
		2);
	assert_int_equal(info.node_expected_votes, 3);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_typo_silences_the_end_of_the_wait), cmocka_unit_test(until_a_reload_is_taken),
		cmocka_unit_test(a_time_out_of_range_costs_votes),     cmocka_unit_test(by_its_own_times),
		cmocka_unit_test(who_is_taken_off_reads_the_rest),
	};

	return cmocka_run_group_tests_name("daemon's file", tests, NULL, NULL);
}
