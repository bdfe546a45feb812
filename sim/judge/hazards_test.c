/*
 * What a split brain is told as: the setting that asks for it, or a defect. Each cluster
 * runs, so that the numbers the judge goes by are those of real cores.
 */
#include "sim/judge/rules.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "sim/stage/play.h"
#include "sim/stage/run.h"

#define APART STEP("partition: [[1], [2]]") STEP("start: all")
#define DEFECT 0u

static const struct {
	const char *text;
	enum rule_number rule;
	uint32_t hazard;
} stories[] = {
	{"scenario: t\ncluster: {nodes: 2, quorum: {expected_votes: 1}}\n" STEPS APART, RULE_I1,
	 HAZARD_EXPECTED_VOTES},
	{"scenario: t\ncluster: {nodes: 5, quorum: {expected_votes: 3}}\n" STEPS STEP(
		 "partition: [[1, 2, 3], [4, 5]]") STEP("start: all"),
	 RULE_I1, HAZARD_EXPECTED_VOTES},
	{"scenario: t\ncluster: {nodes: 3, nodelist: false, quorum: {expected_votes: 1}}\n" STEPS STEP(
		 "partition: [[1], [2], [3]]") STEP("start: all"),
	 RULE_I1, HAZARD_EXPECTED_VOTES},
	{"scenario: t\ncluster: {nodes: 2, quorum: {two_node: 1}}\n" STEPS STEP("start: all")
		 STEP("partition: [[1], [2]]"),
	 RULE_I1, HAZARD_TWO_NODE},
	{"scenario: t\ncluster: {nodes: 3, quorum: {two_node: 1}}\n" STEPS STEP("start: all")
		 STEP("partition: [[1, 2], [3]]"),
	 RULE_I1, HAZARD_TWO_NODE_OF_MORE},
	{"scenario: t\ncluster: {nodes: [{nodeid: 1, quorum_votes: 3}, {nodeid: 2, quorum_votes: 2}, {nodeid: 3, "
	 "quorum_votes: 2}], quorum: {auto_tie_breaker: 1, wait_for_all: 1}}\n" STEPS STEP("start: all")
		 STEP("partition: [[1], [2, 3]]"),
	 RULE_I1, HAZARD_UNEVEN_TIE},
	{"scenario: t\ncluster: {nodes: [{nodeid: 1, quorum_votes: 3}, {nodeid: 2, quorum_votes: 2}, {nodeid: 3, "
	 "quorum_votes: 2}], quorum: {auto_tie_breaker: 1, wait_for_all: 1}}\n" STEPS STEP("start: all")
		 STEP("partition: [[1], [2, 3]]"),
	 RULE_I3, HAZARD_UNEVEN_TIE},
	/* members of one ring */
	{"scenario: t\ncluster: {nodes: 3, quorum: {device: {model: net, votes: 1}}}\n" STEPS STEP("start: all")
		 STEP("crash: [2, 3]") STEP("start: 3"),
	 RULE_I2, HAZARD_DEVICE_UNSEEN},
	{"scenario: t\ncluster: {nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1}}}\n" STEPS STEP(
		 "start: all") STEP("stop: 1") STEP("stop: 3") STEP("start: 3") STEP("kill: qnetd"),
	 RULE_I2, HAZARD_DEVICE_UNSEEN},
	{"scenario: t\ncluster: {nodes: 3, qnetd: true, quorum: {wait_for_all: 1, device: {model: net, net: "
	 "{algorithm: "
	 "lms}}}}\n" STEPS STEP("start: all") STEP("stop: 1") STEP("stop: 2") STEP("start: 1"),
	 RULE_I2, HAZARD_WAITS_ALONE},
	{"scenario: t\ncluster: {nodes: 3}\n" STEPS STEP("start: all") STEP("setexpected: {node: 1, votes: 5}")
		 STEP("crash: [2, 3]") STEP("start: 2"),
	 RULE_I2, DEFECT},
	/* the manual allows these, and the settings are as it wants them */
	{"scenario: t\ncluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}\n" STEPS STEP("start: all")
		 STEP("partition: [[1], [2, 3, 4]]") STEP("partition: [[1, 3], [2, 4]]"),
	 RULE_I1, DEFECT},
	{"scenario: t\ncluster: {nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1}}\n" STEPS STEP(
		 "start: all") STEP("partition: [[1, 2, 3], [4]]") STEP("wait: 1m")
		 STEP("partition: [[1, 2], [3, 4]]"),
	 RULE_I1, DEFECT},
};

static void a_split_brain_is_told_as_what_brings_it(void **state)
{
	(void)state;
	for (uint32_t i = 0; i < sizeof stories / sizeof *stories; i++) {
		const struct run_options options = {.keeps_warnings = true};
		struct run_result result;
		struct play play;
		uint32_t told = 0;

		print_message("%s", stories[i].text);
		play_read(&play, stories[i].text);
		run_scenario(play.scenario, &options, &result);
		for (uint32_t k = 0; k < result.verdict_count; k++) {
			const struct verdict *verdict = &result.verdicts[k];

			if (verdict->rule != stories[i].rule)
				continue;
			told++;
			assert_int_equal(verdict->hazard, stories[i].hazard);
			assert_int_equal(verdict->kind, stories[i].hazard ? VERDICT_HAZARD : VERDICT_BREACH);
		}
		assert_int_equal(told, 1);
		run_result_free(&result);
		play_close(&play);
	}
}

static void every_hazard_has_its_words(void **state)
{
	static const uint32_t told[] = {1, 2, 3, 4, 9, 10, 11, 13, 14, 15, 16, 17};

	(void)state;
	for (uint32_t i = 0; i < sizeof told / sizeof *told; i++) {
		assert_non_null(check_hazards[told[i]].says);
		assert_non_null(check_hazards[told[i]].source);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_split_brain_is_told_as_what_brings_it),
		cmocka_unit_test(every_hazard_has_its_words),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
