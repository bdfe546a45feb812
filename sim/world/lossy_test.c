/*
 * Rings on networks that lose packets or are slow, held against real daemons: corosync 3.1.7 in network namespaces,
 * whose packets a switch of our own dropped or held back.
 */
#include "core/testing_brief.h"
#include "sim/stage/play.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SECOND_NS (1000 * SCENARIO_MS)
#define LOOKS 1500u /* one each second */
#define SEEDS 4u

struct looks {
	uint32_t quorate, all; /* of node 1 */
	uint32_t rings;        /* that it was told of */
};

static void count_ring(void *ctx, const struct world_view *view, const struct observation *seen)
{
	(void)view;
	((struct looks *)ctx)->rings += seen->kind == OBSERVE_RING && seen->node == 0 && seen->step > 0;
}

static bool is_quorate(const struct stage *stage)
{
	const struct world_view view = world_view(stage->world);
	struct vq_info info;

	return view.getinfo(view.world, 0, 0, &info) == VQ_OK && info.flags & VQ_INFO_QUORATE;
}

/* Look at node 1 each second of the last step. */
static void look(const struct scenario *scenario, uint64_t seed, struct looks *looks)
{
	struct stage stage = {0};
	uint64_t next_ns = 0;
	bool quorate = false;

	stage_open(&stage, &(struct stage_plan){.scenario = scenario,
						.choice = choice_plain,
						.seed = seed,
						.observers = &(struct observer){.ctx = looks, .observe = count_ring},
						.observer_count = 1});
	while (stage_advance(&stage)) {
		if (world_step(stage.world) + 1 < scenario->step_count)
			next_ns = world_now_ns(stage.world);
		for (; next_ns < world_now_ns(stage.world); next_ns += SECOND_NS) {
			looks->all++;
			looks->quorate += quorate;
		}
		quorate = is_quorate(&stage);
	}
	assert_null(world_stuck(stage.world));
	stage_close(&stage);
}

static struct looks play_bad(uint32_t nodes, const char *totem, const char *network, const char *link)
{
	struct looks looks = {0};
	struct play play = {0};
	char text[512];

	(void)snprintf(text, sizeof text,
		       "scenario: t\ncluster: {nodes: %u}\ntotem: {%s}\nnetwork: {%s}\nsteps:\n"
		       "  - start: all\n%s%s  - wait: %us\n",
		       nodes, totem, network, link[0] ? "  - link: " : "", link, LOOKS);
	play_read(&play, text);
	for (uint64_t seed = 0; seed < SEEDS; seed++)
		look(play.scenario, seed, &looks);
	scenario_free(&play.set);
	return looks;
}

/* How often real nodes had quorum, in percent, and how many rings a minute they formed. */
static const struct {
	uint32_t nodes;
	const char *totem;
	const char *loss;
	bool one; /* on the paths of node 1 alone */
	uint32_t quorate, rings;
} measured[] = {
	{3, "token: 1s, token_coefficient: 0ms", "1%", false, 100, 12},
	{3, "token: 1s, token_coefficient: 0ms", "5%", false, 98, 17},
	{3, "token: 1s, token_coefficient: 0ms", "10%", false, 81, 18},
	{3, "token: 1s, token_coefficient: 0ms", "20%", false, 4, 18},
	{3, "token: 1s, token_coefficient: 0ms", "30%", false, 3, 16},
	{3, "token: 1s, token_coefficient: 0ms", "5%", true, 99, 15},
	{3, "token: 1s, token_coefficient: 0ms", "20%", true, 21, 22},
	{3, "token: 1s, token_coefficient: 0ms", "30%", true, 4, 18},
	{3, "token: 1s, token_coefficient: 0ms", "60%", true, 1, 3},
	{3, "token: 1s", "20%", true, 4, 12},
	{3, "token: 3s, token_coefficient: 0ms", "5%", false, 100, 5},
	{3, "token: 3s, token_coefficient: 0ms", "20%", false, 11, 5},
	{3, "token: 3s, token_coefficient: 0ms", "30%", false, 4, 5},
	{3, "token: 3s", "20%", true, 5, 5},
	{3, "token: 3s", "30%", true, 4, 4},
	{2, "token: 1s", "1%", false, 100, 4},
	{2, "token: 1s", "5%", false, 99, 8},
	{2, "token: 1s", "20%", false, 69, 13},
	{2, "token: 1s", "30%", false, 7, 15},
	{5, "token: 1s", "1%", false, 100, 3},
	{5, "token: 1s", "20%", true, 6, 6},
};

static void packets_are_lost(void **state)
{
	(void)state;
	for (uint32_t i = 0; i < sizeof measured / sizeof *measured; i += one_in(6)) {
		char network[64] = "", link[128] = "";
		struct looks looks;
		uint32_t quorate, rings;

		if (measured[i].one)
			(void)snprintf(link, sizeof link, "{between: [[1], [%s]], loss: %s}\n",
				       measured[i].nodes == 3 ? "2, 3" : "2, 3, 4, 5", measured[i].loss);
		else
			(void)snprintf(network, sizeof network, "loss: %s", measured[i].loss);
		looks = play_bad(measured[i].nodes, measured[i].totem, network, link);
		quorate = 100 * looks.quorate / looks.all;
		rings = 60 * looks.rings / looks.all;
		if (quorate + 10 < measured[i].quorate || quorate > measured[i].quorate + 10 ||
		    2 * rings + 2 < measured[i].rings || rings > 2 * measured[i].rings + 2)
			fail_msg("%u nodes, %s, loss %s%s: quorate %u%% of the time, %u rings a minute; real ones "
				 "%u%%, %u",
				 measured[i].nodes, measured[i].totem, measured[i].loss,
				 measured[i].one ? " on the paths of one" : "", quorate, rings, measured[i].quorate,
				 measured[i].rings);
	}
}

/* Real nodes, token 1 s: a path of 0.2 s is bearable, of 0.3 and 0.7 s the node with them is alone after some seconds. */
static void paths_are_slow(void **state)
{
	static const char totem[] = "token: 1s, token_coefficient: 0ms";

	(void)state;
	for (uint32_t i = 0; i < 4; i++) {
		static const char *const latency[] = {"100ms", "200ms", "300ms", "700ms"};
		char link[128];
		struct looks looks;

		(void)snprintf(link, sizeof link, "{between: [[1], [2, 3]], latency: %s}\n", latency[i]);
		looks = play_bad(3, totem, "", link);
		if (i < 2)
			assert_int_equal(looks.quorate, looks.all);
		else
			assert_in_range(looks.quorate, 1, 4 * SEEDS);
	}
}

/* Eight nodes, and a token of 1 s that takes 0.88 s round them: it holds until the ring is idle, and keeps it. */
static void the_token_is_slow(void **state)
{
	static const char totem[] = "token: 1s, token_coefficient: 0ms";
	struct looks looks = play_bad(8, totem, "latency: 90ms", "");

	(void)state;
	assert_int_equal(looks.rings, 0);
	looks = play_bad(8, totem, "latency: 110ms", "");
	assert_in_range(60 * looks.rings / looks.all, 1, 4);
	assert_true(looks.quorate > looks.all * 9 / 10);
}

/* Without heartbeats a ring breaks only when its token is lost several times in a row. */
static void udpu_bears_more(void **state)
{
	struct looks looks = {0};
	struct play play = {0};

	(void)state;
	play_read(&play, CLUSTER(3) "totem: {token: 1s, token_coefficient: 0ms}\nnetwork: {loss: 20%}\n" STEPS STEP(
				 "start: all") STEP("wait: 1500s"));
	((struct scenario *)(uintptr_t)play.scenario)->totem.no_heartbeats = 1;
	look(play.scenario, 0, &looks);
	scenario_free(&play.set);
	assert_int_equal(looks.quorate, looks.all);
	assert_in_range(60 * looks.rings / looks.all, 1, 4); /* real ones: 1.5 */
}

/* ---- when steps are over ---- */

/* A step ends when its own changes are done, at a moment at which the cluster is whole; a wait ends in time, whatever
 * chance does just then. */
static void steps_end(void **state)
{
	struct play play;

	(void)state;
	play_run(&play,
		 "scenario: t\nseed: 3\ncluster: {nodes: 3}\ntotem: {token: 1s}\nnetwork: {loss: 5%}\n" STEPS STEP(
			 "start: all") STEP("partition: [[1, 2], [3]]") STEP("heal: all") STEP("wait: 10s")
			 STEP("wait: 10s") STEP("wait: 10s"));
	assert_null(world_stuck(play.world));
	assert_string_equal(play_ring(&play, 2, play_number(&play, OBSERVE_RING, 2) - 1), "123");
	for (uint32_t step = 4; step < 6; step++)
		assert_int_equal(play_step_ns(&play, step) - play_step_ns(&play, step - 1), 10 * SECOND_NS);
	play_close(&play);
}

static void a_node_that_hears_next_to_nothing_is_alone_for_good(void **state)
{
	struct looks looks = play_bad(3, "token: 1s", "", "{between: [[1], [2, 3]], loss: 99%}\n");

	(void)state;
	assert_in_range(looks.quorate, 1, 6 * SEEDS);
	assert_in_range(looks.rings, SEEDS, 2 * SEEDS);
}

/* A link that is down as its paths are mended, or as one end freezes, comes up again. */
static void links_come_back(void **state)
{
	struct play play;

	(void)state;
	for (uint64_t seed = 0; seed < 20; seed++) {
		play_open(&play,
			  CLUSTER(2) "totem: {token: 1s}\n" STEPS STEP("start: all")
				  STEP("link: {between: [[1], [2]], loss: 90%}") STEP("wait: 3200ms")
					  STEP("heal: all") STEP("pause: 2") STEP("resume: 2") STEP("wait: 5s"),
			  choice_plain, seed, true);
		stage_run(&play.stage);
		assert_null(world_stuck(play.world));
		assert_true(world_view(play.world).reaches(play.world, 0, 1));
		assert_string_equal(play_ring(&play, 1, play_number(&play, OBSERVE_RING, 1) - 1), "12");
		play_close(&play);
	}
}

/* ---- as every world ---- */

/* What has happened to it by some moment is all in the block. */
static void it_goes_on_from_a_copy(void **state)
{
	struct stage_copy copy = {0};
	uint64_t first[2], second[2];
	struct play play;

	(void)state;
	play_open(&play,
		  CLUSTER(3) "totem: {token: 1s}\nnetwork: {loss: 15%}\n" STEPS STEP("start: all") STEP("wait: 60s"),
		  choice_seeded, 7, true);
	play_until_step(&play, 1);
	while (world_now_ns(play.world) < 30 * SECOND_NS)
		stage_advance(&play.stage);
	stage_save(&play.stage, &copy);
	stage_run(&play.stage);
	world_hash(play.world, first);
	stage_restore(&play.stage, &copy);
	stage_run(&play.stage);
	world_hash(play.world, second);
	assert_memory_equal(first, second, sizeof first);
	stage_copy_free(&copy);
	play_close(&play);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(packets_are_lost),
		cmocka_unit_test(paths_are_slow),
		cmocka_unit_test(the_token_is_slow),
		cmocka_unit_test(udpu_bears_more),
		cmocka_unit_test(steps_end),
		cmocka_unit_test(a_node_that_hears_next_to_nothing_is_alone_for_good),
		cmocka_unit_test(links_come_back),
		cmocka_unit_test(it_goes_on_from_a_copy),
	};

	return cmocka_run_group_tests_name("lossy networks", tests, NULL, NULL);
}
