/*
 * Rings on lossy or slow networks, compared with measurements of corosync 3.1.7 in network namespaces, whose packets
 * a userspace switch dropped or delayed.
 */
#include "core/testing_brief.h"
#include "sim/stage/play.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SECOND_NS (1000 * SCENARIO_MS)
#define SAMPLES 1500u /* one each second */
#define SEEDS 4u

struct samples {
	uint32_t quorate, all; /* of node 1 */
	uint32_t rings;        /* that it installed */
};

static void count_ring(void *ctx, const struct world_view *, const struct observation *observation)
{
	((struct samples *)ctx)->rings +=
		observation->kind == OBSERVE_RING && observation->node == 0 && observation->step > 0;
}

static bool is_quorate(const struct stage *stage)
{
	const struct world_view view = world_view(stage->world);
	struct vq_info info;

	return view.getinfo(view.world, 0, 0, &info) == VQ_OK && info.flags & VQ_INFO_QUORATE;
}

/* Samples node 1 each second of the last step. */
static void sample_run(const struct scenario *scenario, uint64_t seed, struct samples *samples)
{
	struct stage stage = {0};
	uint64_t next_ns = 0;
	bool quorate = false;

	stage_open(&stage,
		   &(struct stage_plan){.scenario = scenario,
					.choice = choice_plain,
					.seed = seed,
					.observers = &(struct observer){.ctx = samples, .observe = count_ring},
					.observer_count = 1});
	while (stage_advance(&stage)) {
		if (world_step(stage.world) + 1 < scenario->step_count)
			next_ns = world_now_ns(stage.world);
		for (; next_ns < world_now_ns(stage.world); next_ns += SECOND_NS) {
			samples->all++;
			samples->quorate += quorate;
		}
		quorate = is_quorate(&stage);
	}
	assert_null(world_stuck(stage.world));
	stage_close(&stage);
}

static struct samples run_lossy(uint32_t nodes, const char *totem, const char *network, const char *link)
{
	struct samples samples = {0};
	struct play play = {0};
	char text[512];

	(void)snprintf(text, sizeof text,
		       "scenario: t\ncluster: {nodes: %u}\ntotem: {transport: knet, %s}\nnetwork: {%s}\nsteps:\n"
		       "  - start: all\n%s%s  - wait: %us\n",
		       nodes, totem, network, link[0] ? "  - link: " : "", link, SAMPLES);
	play_read(&play, text);
	for (uint64_t seed = 0; seed < SEEDS; seed++)
		sample_run(play.scenario, seed, &samples);
	scenario_free(&play.set);
	return samples;
}

/* Real nodes: the percentage of time with quorum, and rings per minute. */
static const struct {
	uint32_t nodes;
	const char *totem;
	const char *loss;
	bool one; /* only on the links of node 1 */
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

static void packets_are_lost(void **)
{
	for (uint32_t i = 0; i < countof(measured); i += one_in(6)) {
		char network[64] = "", link[128] = "";
		struct samples samples;
		uint32_t quorate, rings;

		if (measured[i].one)
			(void)snprintf(link, sizeof link, "{between: [[1], [%s]], loss: %s}\n",
				       measured[i].nodes == 3 ? "2, 3" : "2, 3, 4, 5", measured[i].loss);
		else
			(void)snprintf(network, sizeof network, "loss: %s", measured[i].loss);
		samples = run_lossy(measured[i].nodes, measured[i].totem, network, link);
		quorate = 100 * samples.quorate / samples.all;
		rings = 60 * samples.rings / samples.all;
		if (quorate + 10 < measured[i].quorate || quorate > measured[i].quorate + 10 ||
		    2 * rings + 2 < measured[i].rings || rings > 2 * measured[i].rings + 2)
			fail_msg("%u nodes, %s, loss %s%s: quorate %u%% of the time, %u rings a minute; real ones "
				 "%u%%, %u",
				 measured[i].nodes, measured[i].totem, measured[i].loss,
				 measured[i].one ? " on the paths of one" : "", quorate, rings, measured[i].quorate,
				 measured[i].rings);
	}
}

/*
 * Real nodes with a token of 1 s tolerate a latency of 0.2 s. At 0.3 and 0.7 s the affected node is alone after a few
 * seconds.
 */
static void paths_are_slow(void **)
{
	static const char totem[] = "token: 1s, token_coefficient: 0ms";

	for (uint32_t i = 0; i < 4; i++) {
		static const char *const latency[] = {"100ms", "200ms", "300ms", "700ms"};
		char link[128];
		struct samples samples;

		(void)snprintf(link, sizeof link, "{between: [[1], [2, 3]], latency: %s}\n", latency[i]);
		samples = run_lossy(3, totem, "", link);
		if (i < 2)
			assert_int_equal(samples.quorate, samples.all);
		else
			assert_in_range(samples.quorate, 1, 4 * SEEDS);
	}
}

/*
 * Eight nodes, a token timeout of 1 s, a rotation of 0.88 s: the ring holds until it is idle and holds the token
 * back.
 */
static void the_token_is_slow(void **)
{
	static const char totem[] = "token: 1s, token_coefficient: 0ms";
	struct samples samples = run_lossy(8, totem, "latency: 90ms", "");

	assert_int_equal(samples.rings, 0);
	samples = run_lossy(8, totem, "latency: 110ms", "");
	assert_in_range(60 * samples.rings / samples.all, 1, 4);
	assert_true(samples.quorate > samples.all * 9 / 10);
}

/* Without heartbeats a ring breaks only when its token is lost several times in a row. */
static void udpu_tolerates_more_loss(void **)
{
	struct samples samples = {0};
	struct play play = {0};

	play_read(&play, CLUSTER(3) "totem: {transport: udpu, token: 1s, token_coefficient: 0ms}\n"
				    "network: {loss: 20%}\n" STEPS STEP("start: all") STEP("wait: 1500s"));
	sample_run(play.scenario, 0, &samples);
	scenario_free(&play.set);
	assert_int_equal(samples.quorate, samples.all);
	assert_in_range(60 * samples.rings / samples.all, 1, 4); /* real ones: 1.5 */
}

/* ---- when steps are over ---- */

/*
 * A step ends once the cluster has settled after it. A wait ends on time, whatever random loss does at that moment.
 */
static void steps_end(void **)
{
	struct play play;

	play_run(&play, "scenario: t\nseed: 3\ncluster: {nodes: 3}\ntotem: {transport: knet, token: 1s}\nnetwork: "
			"{loss: 5%}\n" STEPS STEP("start: all") STEP("partition: [[1, 2], [3]]") STEP("heal: all")
				STEP("wait: 10s") STEP("wait: 10s") STEP("wait: 10s"));
	assert_null(world_stuck(play.world));
	assert_string_equal(play_ring(&play, 2, play_number(&play, OBSERVE_RING, 2) - 1), "123");
	for (uint32_t step = 4; step < 6; step++)
		assert_int_equal(play_step_ns(&play, step) - play_step_ns(&play, step - 1), 10 * SECOND_NS);
	play_close(&play);
}

static void a_node_that_loses_almost_all_packets_stays_alone(void **)
{
	struct samples samples = run_lossy(3, "token: 1s", "", "{between: [[1], [2, 3]], loss: 99%}\n");

	assert_in_range(samples.quorate, 1, 6 * SEEDS);
	assert_in_range(samples.rings, SEEDS, 2 * SEEDS);
}

/* A link that is down when the network heals, or when one end is paused, comes up again. */
static void links_come_back(void **)
{
	struct play play;

	for (uint64_t seed = 0; seed < 20; seed++) {
		play_open(&play,
			  CLUSTER(2) "totem: {transport: knet, token: 1s}\n" STEPS STEP("start: all")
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

/* ---- snapshots ---- */

/* All state of a lossy network is in the block. */
static void a_run_continues_from_a_snapshot(void **)
{
	struct stage_copy copy = {0};
	uint64_t first[2], second[2];
	struct play play;

	play_open(&play,
		  CLUSTER(3) "totem: {transport: knet, token: 1s}\nnetwork: {loss: 15%}\n" STEPS STEP("start: all")
			  STEP("wait: 60s"),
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
		cmocka_unit_test(udpu_tolerates_more_loss),
		cmocka_unit_test(steps_end),
		cmocka_unit_test(a_node_that_loses_almost_all_packets_stays_alone),
		cmocka_unit_test(links_come_back),
		cmocka_unit_test(a_run_continues_from_a_snapshot),
	};

	return cmocka_run_group_tests_name("lossy networks", tests, NULL, NULL);
}
