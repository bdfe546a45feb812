/*
 * Quorum devices that vote by themselves, where harness/tests/simulator/test_qnetd.py does not look: copies of a world,
 * and how long a device sleeps.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "sim/stage/play.h"
#include "sim/world/world.h"

#define SERVED(nodes) \
	"scenario: t\ncluster: {nodes: " #nodes ", qnetd: true, quorum: {device: {model: net, votes: 1}}}\n"

/* Time passes the same way after each copy, whatever was under way. */
static void a_copy_goes_on_alike(void **state)
{
	struct stage_copy copy = {0};
	struct play play;
	uint64_t hash[2], again[2];

	(void)state;
	play_open(&play,
		  SERVED(4) STEPS STEP("start: all") STEP("partition: [[1, 2], [3, 4, qnetd]]") STEP("crash: 3")
			  STEP("{start: 3, after: 1s}") STEP("kill: qnetd") STEP("{start: qnetd, after: 100ms}")
				  STEP("heal: all"),
		  choice_seeded, 7, false);
	for (bool more = true; more;) {
		stage_save(&play.stage, &copy);
		for (uint32_t i = 0; i < 40; i++)
			(void)stage_advance(&play.stage);
		world_hash(play.world, hash);
		stage_restore(&play.stage, &copy);
		for (uint32_t i = 0; i < 40; i++)
			more = stage_advance(&play.stage);
		world_hash(play.world, again);
		assert_memory_equal(again, hash, sizeof hash);
	}
	assert_null(world_stuck(play.world));
	stage_copy_free(&copy);
	play_close(&play);
}

/* From the n-th time (from 0) that the first device loses its server until it has it again. */
static uint64_t away_ms(const struct play *play, uint32_t n)
{
	uint64_t lost_ns = 0;

	for (uint32_t i = 0; i < play->count; i++) {
		const struct observation *seen = &play->seen[i];

		if (seen->kind != OBSERVE_DEVICE || seen->node != 0)
			continue;
		if (seen->number == DEVICE_LOSES_SERVER)
			lost_ns = seen->time_ns;
		if (seen->number == DEVICE_FINDS_SERVER && lost_ns && n-- == 0)
			return (seen->time_ns - lost_ns) / SCENARIO_MS;
	}
	fail_msg("it was not away so often");
	return 0;
}

/* As recorded: its random numbers are the same in each process. */
static void a_device_that_lost_its_server_sleeps(void **state)
{
	static const uint64_t sleeps_ms[] = {2386, 1992, 1149, 3421};
	struct play play;

	(void)state;
	play_run(&play, SERVED(1) STEPS STEP("start: all") STEP("stop: qnetd") STEP("{start: qnetd, after: 1ms}")
				STEP("stop: qnetd") STEP("{start: qnetd, after: 1ms}") STEP("stop: qnetd")
					STEP("{start: qnetd, after: 1ms}") STEP("stop: qnetd")
						STEP("{start: qnetd, after: 1ms}"));
	for (uint32_t i = 0; i < 4; i++)
		assert_int_equal(away_ms(&play, i), sleeps_ms[i]);
	play_close(&play);
}

static void a_node_paused_while_it_boots_has_its_device_later(void **state)
{
	struct play play;
	struct vq_info info;

	(void)state;
	play_run(&play,
		 SERVED(1) STEPS STEP("start: all") STEP("{pause: 1, after: 100ms}") STEP("{resume: 1, after: 3s}"));
	assert_int_equal(world_view(play.world).getinfo(play.world, 0, 0, &info), VQ_OK);
	assert_true(info.flags & VQ_INFO_QDEVICE_CAST_VOTE);
	play_close(&play);
}

/* It loses its server as its node goes on, and sleeps: what else was due meanwhile comes after that. */
static void heuristics_run_again_after_a_pause_and_a_sleep(void **state)
{
	struct play play;

	(void)state;
	play_run(&play,
		 "scenario: t\ncluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, timeout: "
		 "2500ms, heuristics: {mode: on, exec_a: b}}}}\n" STEPS STEP("start: all") STEP("pause: qnetd")
			 STEP("pause: 2") STEP("heuristics: {2: fail}") STEP("resume: 2")
				 STEP("heuristics: {2: pass}"));
	assert_null(world_stuck(play.world));
	play_close(&play);
}

/* Paths with which no connection lasts, and a node that forms ring after ring: that is all there is to come. */
static void what_goes_on_for_ever_is_rest(void **state)
{
	static const char *const texts[] = {
		SERVED(1) STEPS STEP("start: all") STEP("link: {from: qnetd, to: 1, latency: 9s}"),
		SERVED(3) STEPS STEP("start: all") STEP("link: {from: 3, to: 1, up: false}"),
		SERVED(2) STEPS STEP("start: all") STEP("link: {from: qnetd, to: 1, latency: 4s}")
			STEP("link: {from: 2, to: 1, up: false}"),
	};

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		struct play play;

		play_run(&play, texts[i]);
		assert_null(world_stuck(play.world));
		play_close(&play);
	}
}

/* ffsplit wants one vote of each node, also of those that a reload gives more. */
static void a_device_that_its_votes_refuse_ends(void **state)
{
	const struct observation *remark;
	struct play play;

	(void)state;
	play_run(&play,
		 SERVED(3) STEPS STEP("start: all") STEP("reload: {nodes: [1, {nodeid: 2, quorum_votes: 3}, 3]}"));
	remark = play_nth(&play, OBSERVE_REMARK, 0, 0);
	assert_non_null(strstr(remark->text, "Node 2 has 3 votes!"));
	play_close(&play);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_copy_goes_on_alike),
		cmocka_unit_test(a_device_that_lost_its_server_sleeps),
		cmocka_unit_test(heuristics_run_again_after_a_pause_and_a_sleep),
		cmocka_unit_test(what_goes_on_for_ever_is_rest),
		cmocka_unit_test(a_device_that_its_votes_refuse_ends),
		cmocka_unit_test(a_node_paused_while_it_boots_has_its_device_later),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
