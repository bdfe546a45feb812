/* The runs that are drawn for real daemons, and the faults that are injected into a scenario for them. No daemon runs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/conf/conf.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/config_version.h"
#include "sim/search/shrink/fake_found.h"
#include "sim/search/swarm/swarm.h"
#include "sim/world/real/client_protocol.h"
#include "sim/world/real/workload_mix.h"

#define RUNS 300u

static void assert_totem_is_accepted(const struct scenario *scenario)
{
	char message[CONF_WORDS_MAX];

	assert_true(totem_taken(&scenario->totem, scenario->nodelist_count, message));
	for (uint32_t i = 0; i < scenario->step_count; i++)
		assert_true(!scenario->steps[i].totem || totem_taken(scenario->steps[i].totem, 2, message));
}

/* Counts the runs whose YAML has each of the words. */
static void count_words(uint32_t features, const char *const *words, uint32_t *counts)
{
	const struct scenario daemons = {.daemons = "corosync", .daemon_features = features};
	const struct draw_options options = {.real = &daemons, .nodes_min = 2, .nodes_max = 5, .events_max = 8};
	struct draw *draw = draw_open(&options);

	for (uint64_t run = 0; run < RUNS; run++) {
		const struct run_name name = run_name_random(run);
		struct scenario_set set;
		char message[256], *text;

		if (!scenario_reparse(&draw_run(draw, 1, &name)->scenario, &set, message, sizeof message))
			fail_msg("run %u: %s", (uint32_t)run, message);
		assert_totem_is_accepted(set.scenarios);
		text = written(set.scenarios);
		for (uint32_t i = 0; words[i]; i++)
			counts[i] += strstr(text, words[i]) != NULL;
		free(text);
		scenario_free(&set);
	}
	draw_close(draw);
}

static void each_feature_is_in_some_runs_and_not_in_all(void **)
{
	static const char *const words[] = {"transport: knet",
					    "transport: udpu",
					    "links: 2",
					    "number: ",
					    "mtu: ",
					    "loss: ",
					    "packet: ",
					    "from_new_ring",
					    "reload: ",
					    "window_size",
					    "crypto_cipher",
					    "two_node",
					    "wait_for_all",
					    "setexpected",
					    "trackstart: ",
					    "freeze: ",
					    "kill: ",
					    "stop: ",
					    "workload",
					    "quorum_votes",
					    "via: shutdown",
					    "via: systemd",
					    "by: ",
					    "links: 1",
					    "master_wins",
					    NULL};
	uint32_t counts[countof(words)] = {0};

	count_words(0, words, counts);
	for (uint32_t i = 0; words[i]; i++)
		if (!counts[i] || counts[i] == RUNS)
			fail_msg("%s is in %u runs", words[i], counts[i]);
	assert_true(counts[0] > counts[1]);
}

static void one_run_in_five_has_a_quorum_device_and_some_a_real_one(void **)
{
	static const char *const words[] = {"model: net", "qnetd: true", "qdevice_register", NULL};
	uint32_t counts[3] = {0}, without_server[3] = {0};

	count_words(DAEMON_HAS_QNETD, words, counts);
	assert_in_range(counts[0], RUNS / 6, RUNS / 4);
	assert_in_range(counts[1], RUNS / 60, RUNS / 15);
	assert_true(counts[1] + counts[2] >= counts[0]);
	count_words(0, words, without_server);
	assert_int_equal(without_server[1], 0);
}

static void extra_information_is_set_and_read_only_on_builds_that_have_it(void **)
{
	static const char *const words[] = {"corosync: 3.2.0", "set_extra_info", "get_extra_info", NULL};
	uint32_t counts[3] = {0}, without[3] = {0};

	count_words((uint32_t)DAEMON_HAS_EXTRA_INFO | DAEMON_HAS_QNETD, words, counts);
	assert_in_range(counts[1], RUNS / 10, RUNS / 2);
	assert_true(counts[2] == counts[1] && counts[0] > counts[1] && counts[0] < RUNS);
	count_words(DAEMON_HAS_QNETD, words, without);
	assert_int_equal(without[0] + without[1] + without[2], 0);
}

static void knet_gets_paths_that_carry_only_the_token(void **)
{
	static const char *const words[] = {"mtu: 440", "fail_recv_const", NULL};
	uint32_t counts[2] = {0};

	count_words(DAEMON_WITHOUT_UDPU, words, counts);
	assert_in_range(counts[0], RUNS / 10, RUNS / 2);
	assert_in_range(counts[1], RUNS / 5, RUNS / 2);
}

static void daemons_that_track_expected_votes_are_preempted_too(void **)
{
	const struct scenario daemons = {.daemons = "corosync"};
	const struct draw_options options = {.real = &daemons, .nodes_min = 2, .nodes_max = 5, .events_max = 8};
	struct draw *draw = draw_open(&options);
	uint32_t preempted = 0, tracking = 0;

	for (uint64_t run = 0; run < 10 * RUNS; run++) {
		const struct run_name name = run_name_random(run);
		const struct scenario *scenario = &draw_run(draw, 1, &name)->scenario;
		char *text;

		if (!scenario_preempts(scenario))
			continue;
		preempted++;
		text = written(scenario);
		tracking += strstr(text, "expected_votes_tracking: 1") != NULL;
		free(text);
	}
	assert_in_range(preempted, RUNS / 10, RUNS);
	assert_in_range(tracking, 1, preempted - 1);
	draw_close(draw);
}

static bool has_other_cipher(const struct totem *one, const struct totem *other)
{
	return one->options[TOTEM_CRYPTO_CIPHER] != other->options[TOTEM_CRYPTO_CIPHER];
}

static void a_new_cipher_comes_with_a_new_hash(void **)
{
	const struct scenario daemons = {.daemons = "corosync"};
	const struct draw_options options = {.real = &daemons, .nodes_min = 2, .nodes_max = 5, .events_max = 8};
	struct draw *draw = draw_open(&options);

	for (uint64_t run = 0; run < RUNS; run++) {
		const struct run_name name = run_name_random(run);
		const struct scenario *scenario = &draw_run(draw, 1, &name)->scenario;
		const struct totem *before = &scenario->totem;

		for (uint32_t i = 0; i < scenario->step_count; i++) {
			const struct totem *after = scenario->steps[i].totem ? scenario->steps[i].totem : before;

			if (has_other_cipher(before, after))
				assert_int_not_equal(before->options[TOTEM_CRYPTO_HASH],
						     after->options[TOTEM_CRYPTO_HASH]);
			before = after;
		}
	}
	draw_close(draw);
}

/* Each of these needs two or three rare choices to coincide. */
static void a_default_search_draws_rare_combinations(void **)
{
	const struct scenario daemons = {.daemons = "corosync"};
	const struct draw_options options = {.real = &daemons, .nodes_min = 2, .nodes_max = 5, .events_max = 8};
	struct draw *draw = draw_open(&options);
	uint32_t new_ciphers = 0, failed_receives = 0, degraded_changes = 0, lone_stops = 0;

	for (uint64_t run = 0; run < 10 * RUNS; run++) {
		const struct run_name name = run_name_random(run);
		const struct scenario *scenario = &draw_run(draw, 1, &name)->scenario;

		for (const struct step *step = scenario->steps + 1; step < scenario->steps + scenario->step_count;
		     step++) {
			new_ciphers += step->totem && has_other_cipher(step->totem, &scenario->totem);
			failed_receives += step->link_mtu && scenario->workload.messages &&
					   totem_has_option(&scenario->totem, TOTEM_FAIL_RECV);
			lone_stops += step[-1].verb == VERB_WAIT && step->verb == VERB_STOP && step->settle;
			degraded_changes += step[-1].verb == VERB_CRASH && step->settle &&
					    (step->verb == VERB_RELOAD || step->verb == VERB_SETEXPECTED);
		}
	}
	draw_close(draw);
	assert_in_range(new_ciphers, 150, 10 * RUNS);
	assert_in_range(failed_receives, 150, 10 * RUNS);
	assert_in_range(degraded_changes, 150, 10 * RUNS);
	assert_in_range(lone_stops, 600, 10 * RUNS);
}

static void any_ten_runs_include_each_focus(void **)
{
	const struct scenario daemons = {.daemons = "corosync"};
	const struct draw_options options = {.real = &daemons, .nodes_min = 2, .nodes_max = 5, .events_max = 8};
	struct draw *draw = draw_open(&options);
	enum { KILL, NEW_HASH, FEWER_LINKS, MANY_CALLS, FRAGMENTS, FEATURES };
	uint64_t runs_without[FEATURES] = {0};

	for (uint64_t run = 0; run < RUNS; run++) {
		const struct run_name name = run_name_random(run);
		const struct scenario *scenario = &draw_run(draw, 1, &name)->scenario;
		const struct workload_mix mix = workload_mix_of(&scenario->workload);
		bool has[FEATURES] = {[MANY_CALLS] = scenario->workload.calls >= 8,
				      [FRAGMENTS] =
					      scenario->workload.max_size > 1000000 && mix.huge_cue && mix.zero_copy};

		for (const struct step *step = scenario->steps; step < scenario->steps + scenario->step_count;
		     step++) {
			has[KILL] |= step->has_killer;
			has[FEWER_LINKS] |= step->file_links == 1;
			has[NEW_HASH] |= step->totem && step->totem->options[TOTEM_CRYPTO_HASH] !=
								scenario->totem.options[TOTEM_CRYPTO_HASH];
		}
		for (uint32_t i = 0; i < FEATURES; i++) {
			runs_without[i] = has[i] ? 0 : runs_without[i] + 1;
			assert_in_range(runs_without[i], 0, 9);
		}
	}
	draw_close(draw);
}

static void a_node_that_starts_with_an_old_file_then_gets_the_new_one(void **)
{
	const struct scenario daemons = {.daemons = "corosync"};
	const struct draw_options options = {.real = &daemons, .nodes_min = 2, .nodes_max = 5, .events_max = 8};
	struct draw *draw = draw_open(&options);
	uint32_t count = 0;

	for (uint64_t run = 0; run < RUNS; run++) {
		const struct run_name name = run_name_random(run);
		const struct scenario *scenario = &draw_run(draw, 1, &name)->scenario;

		for (uint32_t i = 0; i < scenario->step_count; i++) {
			const struct step *step = &scenario->steps[i];
			uint32_t node;

			if (step->verb != VERB_RELOAD || step->nodes.count == scenario->node_count)
				continue;
			node = step[1].nodes.index[0];
			assert_true(step[1].verb == VERB_START && reload_skips_node(scenario, step, node));
			assert_in_range(config_version_of(scenario, node, i), 1,
					config_version_of(scenario, node, i + 1) - 1);
			assert_true(step[2].verb == VERB_RELOAD && !reload_skips_node(scenario, &step[2], node));
			assert_true(step[3].verb == VERB_START && step[3].nodes.index[0] == node);
			count++;
		}
	}
	draw_close(draw);
	assert_in_range(count, 5, RUNS / 10);
}

static void nothing_is_drawn_that_the_build_lacks(void **)
{
	static const char *const words[] = {"udpu", "openssl", "zlib", "lz4", "fault: ", NULL};
	uint32_t counts[countof(words)] = {0};

	count_words(DAEMON_WITHOUT_UDPU | DAEMON_ENFORCES_ENCRYPTION, words, counts);
	for (uint32_t i = 0; words[i]; i++)
		assert_int_equal(counts[i], 0);
}

static void parse_for_daemons(const char *text, struct scenario_set *set)
{
	char message[256];

	assert_int_equal(scenario_parse(text, strlen(text), "s.yaml", set, message, sizeof message), 0);
	set->scenarios->daemons = "corosync";
}

static void a_branch_keeps_the_first_faults(void **)
{
	struct inject_target target = {0};
	struct scenario_set set;

	parse_for_daemons("scenario: s\ncluster: {nodes: 3}\nsteps: [start: all, wait: 1s, wait: 1s, wait: 1s]\n",
			  &set);
	target.scenario = set.scenarios;
	for (uint64_t run = 0; run < 50; run++) {
		struct run_name parent = run_name_random(run), name;
		struct inject_plan from, to;

		assert_true(run_name_branch(&parent, 1, 1000 + run, &name));
		inject_draw(&target, 5, &parent, &from);
		inject_draw(&target, 5, &name, &to);
		assert_true(to.count > 1 && to.faults[1].before >= to.faults[0].before);
		assert_true(to.faults[0].kind == from.faults[0].kind && to.faults[0].nodes == from.faults[0].nodes &&
			    to.faults[0].before == from.faults[0].before &&
			    to.faults[0].packet == from.faults[0].packet);
	}
	scenario_free(&set);
}

/* No fault starts a node that the scenario has down, heals its link, or leaves a crash armed. */
static void faults_leave_the_scenario_as_it_was(void **)
{
	struct inject_target target = {0};
	struct scenario_set set;

	parse_for_daemons("scenario: s\ncluster: {nodes: 3}\n"
			  "steps: [start: [2, 3], link: {from: 2, to: 3, latency: 1ms}, wait: 1s, wait: 1s]\n",
			  &set);
	target.scenario = set.scenarios;
	inject_timeline_init(&target.baseline.timeline, target.scenario);
	for (uint64_t run = 0; run < RUNS; run++) {
		const struct run_name name = run_name_random(run);
		struct inject_scenario built;
		struct inject_plan plan;
		bool has_link = false;

		inject_draw(&target, 5, &name, &plan);
		inject_scenario_build(set.scenarios, &target.baseline, &plan, &built);
		for (uint32_t i = 0; i < built.scenario.step_count; i++) {
			const struct step *step = &built.steps[i];

			has_link |= step->verb == VERB_LINK && !step->is_injected;
			assert_false(has_link && step->verb == VERB_HEAL);
			assert_false(step->verb == VERB_START && index_list_has(&step->nodes, 0));
			assert_true(!step->packet || (step[1].verb == VERB_CRASH && !step[1].packet));
		}
		inject_scenario_free(&built);
	}
	inject_baseline_free(&target.baseline);
	scenario_free(&set);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_feature_is_in_some_runs_and_not_in_all),
		cmocka_unit_test(one_run_in_five_has_a_quorum_device_and_some_a_real_one),
		cmocka_unit_test(extra_information_is_set_and_read_only_on_builds_that_have_it),
		cmocka_unit_test(knet_gets_paths_that_carry_only_the_token),
		cmocka_unit_test(daemons_that_track_expected_votes_are_preempted_too),
		cmocka_unit_test(a_new_cipher_comes_with_a_new_hash),
		cmocka_unit_test(a_default_search_draws_rare_combinations),
		cmocka_unit_test(any_ten_runs_include_each_focus),
		cmocka_unit_test(a_node_that_starts_with_an_old_file_then_gets_the_new_one),
		cmocka_unit_test(nothing_is_drawn_that_the_build_lacks),
		cmocka_unit_test(a_branch_keeps_the_first_faults),
		cmocka_unit_test(faults_leave_the_scenario_as_it_was),
	};

	return cmocka_run_group_tests_name("draw_real", tests, NULL, NULL);
}
