/* Each fault sequence is a valid scenario, and its script points to the first step of each event. */
#include "sim/admin/outage/outage_sequences.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static struct cib_service services[] = {{.id = "ip", .kind = CIB_SINGLE, .instances_max = 1},
					{.id = "clock", .kind = CIB_CLONE, .instances_max = 3, .colocation = 1}};
static const char cluster[] = "scenario: t\ncluster: {nodes: 3}\nsteps:\n  - start: all\n";

/* Parses the scenario without the files that it refers to. */
static void read_without_files(const char *scenario, struct scenario_set *set)
{
	static const char files[] = "cluster: {corosync_conf: corosync.conf}";
	const char *at = strstr(scenario, files);
	char text[8192], message[1024] = "";

	assert_non_null(at);
	snprintf(text, sizeof text, "%.*scluster: {nodes: 3}%s", (int)(at - scenario), scenario, at + strlen(files));
	if (scenario_parse(text, strlen(text), "t.yaml", set, message, sizeof message) != 0)
		fail_msg("%s\n%s", message, text);
}

static enum verb verb_of(enum outage_kind kind)
{
	static const enum verb verbs[OUTAGE_KIND_COUNT] = {
		[OUTAGE_CRASH] = VERB_CRASH,           [OUTAGE_RETURN] = VERB_START,
		[OUTAGE_ISOLATE] = VERB_PARTITION,     [OUTAGE_EVEN_SPLIT] = VERB_PARTITION,
		[OUTAGE_BRIEF_SPLIT] = VERB_PARTITION, [OUTAGE_HEAL] = VERB_HEAL,
		[OUTAGE_POWER_LOSS] = VERB_CRASH,      [OUTAGE_ONE_BACK] = VERB_START,
		[OUTAGE_SERVICE_FAILS] = VERB_RUN,     [OUTAGE_STOP_FAILS] = VERB_RUN,
		[OUTAGE_FENCING_SILENT] = VERB_RUN,    [OUTAGE_SHUTDOWN] = VERB_STOP,
		[OUTAGE_STANDBY] = VERB_RUN,
	};

	return verbs[kind];
}

static void sequences_are_scenarios(void **)
{
	struct scenario_set nodes, set;
	char message[1024];
	struct outcome outcome = {.node_count = 3,
				  .nodes = {"alfa", "bravo", "charlie"},
				  .node_ids = {1, 2, 3},
				  .services = {.count = 2, .colocation_count = 2, .services = services},
				  .fences = true};
	struct outage_plan plan = {.events = 2, .seeds = 1};
	const struct sequence_script *scripts;

	assert_int_equal(scenario_parse(cluster, strlen(cluster), "t.yaml", &nodes, message, sizeof message), 0);
	plan.cluster = nodes.scenarios;
	scripts = sequences_generate(&outcome, &plan);
	assert_int_equal(outcome.sequence_count, 3 + 3 + 3 + 3 + 3 + 3 + 3 + 3 + 6 + 6);
	for (uint32_t i = 0; i < outcome.sequence_count; i++) {
		const struct outcome_sequence *sequence = &outcome.sequences[i];

		read_without_files(sequence->scenario, &set);
		assert_int_equal(set.scenarios->step_count, scripts[i].last + 1);
		for (uint32_t event = 0; event < sequence->event_count; event++)
			assert_int_equal(set.scenarios->steps[scripts[i].steps[event]].verb,
					 verb_of(sequence->events[event].kind));
		scenario_free(&set);
	}
	scenario_free(&nodes);
	outcome_free(&outcome);
}

/* For a large cluster, quick mode omits the rarer failures and counts them. */
static void quick_mode_omits_rare_failures(void **)
{
	struct cib_service many[40] = {{.id = "ip", .kind = CIB_SINGLE, .instances_max = 1}};
	struct outcome all = {.node_count = 3,
			      .nodes = {"alfa", "bravo", "charlie"},
			      .node_ids = {1, 2, 3},
			      .services = {.count = 40, .colocation_count = 1, .services = many},
			      .fences = true};
	struct outcome quick = all;
	struct outage_plan plan = {.events = 2, .seeds = 3};
	struct scenario_set nodes;
	char message[1024];

	for (uint32_t i = 1; i < 40; i++)
		many[i] = many[0];
	assert_int_equal(scenario_parse(cluster, strlen(cluster), "t.yaml", &nodes, message, sizeof message), 0);
	plan.cluster = nodes.scenarios;
	(void)sequences_generate(&all, &plan);
	assert_int_equal(all.omitted, 0);
	plan.is_quick = true;
	(void)sequences_generate(&quick, &plan);
	assert_int_equal(quick.sequence_count, 8);
	assert_int_equal(quick.omitted, all.sequence_count - 8);
	assert_string_equal(quick.sequences[0].name, all.sequences[0].name);
	assert_string_equal(quick.sequences[7].name, "ip-fails"); /* before the second power loss */
	scenario_free(&nodes);
	outcome_free(&all);
	outcome_free(&quick);
}

/* The number of sequences in quick mode, and the wait after "ip" has failed three times. */
static uint32_t count_quick(uint32_t monitor_s, uint32_t extra_wait_s, const char *wait)
{
	struct cib_service service = {
		.id = "ip", .kind = CIB_SINGLE, .instances_max = 1, .monitor_ms = monitor_s * 1000};
	struct outcome outcome = {.node_count = 3,
				  .nodes = {"alfa", "bravo", "charlie"},
				  .node_ids = {1, 2, 3},
				  .services = {.count = 1, .colocation_count = 1, .services = &service},
				  .extra_wait_s = extra_wait_s,
				  .fences = true};
	struct outage_plan plan = {.events = 2, .seeds = 3, .is_quick = true};
	struct scenario_set nodes;
	char message[1024];
	uint32_t count;

	assert_int_equal(scenario_parse(cluster, strlen(cluster), "t.yaml", &nodes, message, sizeof message), 0);
	plan.cluster = nodes.scenarios;
	(void)sequences_generate(&outcome, &plan);
	assert_string_equal(outcome.sequences[8].name, "ip-fails-3-times");
	assert_non_null(strstr(outcome.sequences[8].scenario, wait));
	count = outcome.sequence_count;
	scenario_free(&nodes);
	outcome_free(&outcome);
	return count;
}

static void only_the_first_failure_waits_for_the_monitor_interval(void **)
{
	(void)count_quick(120, 0, "wait: 290s");
}

static void long_waits_count_against_the_budget(void **)
{
	assert_true(count_quick(10, 90, "wait: 270s") < count_quick(10, 0, "wait: 180s"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(sequences_are_scenarios),
					   cmocka_unit_test(quick_mode_omits_rare_failures),
					   cmocka_unit_test(only_the_first_failure_waits_for_the_monitor_interval),
					   cmocka_unit_test(long_waits_count_against_the_budget)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
