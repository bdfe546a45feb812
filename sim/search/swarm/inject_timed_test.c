/* The steps of timed faults that overlap. No program runs: the timeline is made up. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/base/text.h"
#include "sim/search/swarm/inject_kinds.h"
#include "sim/search/swarm/inject_timed.h"

#define RUNS 400u
#define SECOND_NS (1000 * SCENARIO_MS)

struct fixture {
	struct scenario_set set;
	struct inject_target target;
};

/* Four nodes, of which the last stays down. Its second step is a wait of 30 s. */
static void fixture_init(struct fixture *fixture, const char *cluster, const char *keys)
{
	char message[256], *text = text_format("scenario: s\ncluster: {nodes: 4%s}\n%s"
					       "programs: {p: {node: [1, 2, 3], boot: true, run: [p]}}\n"
					       "steps: [start: [1, 2, 3], wait: 30s]\n",
					       cluster, keys);
	struct inject_timeline *timeline = &fixture->target.baseline.timeline;

	assert_int_equal(scenario_parse(text, strlen(text), "s.yaml", &fixture->set, message, sizeof message), 0);
	free(text);
	fixture->target = (struct inject_target){
		.scenario = fixture->set.scenarios, .is_deterministic = true, .has_machine_faults = true};
	inject_timeline_init(timeline, fixture->set.scenarios);
	timeline->durations_ns[1] = 30 * SECOND_NS;
	for (uint32_t i = 0; i < 3; i++)
		inject_timeline_observe(
			timeline, fixture->set.scenarios,
			&(struct observation){.kind = OBSERVE_PROGRAM_STARTED, .node = i, .context = i});
}

static void fixture_free(struct fixture *fixture)
{
	inject_baseline_free(&fixture->target.baseline);
	scenario_free(&fixture->set);
}

struct disturbance { /* bit masks of nodes; program N is on node N */
	uint32_t down, paused, signalled;
	bool is_split, is_cut;
};

static void toggle(uint32_t *nodes, uint32_t changed, bool begins)
{
	assert_int_equal(*nodes & changed, begins ? 0 : changed);
	*nodes ^= changed;
}

static void follow_step(struct disturbance *now, const struct step *step)
{
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < step->nodes.count; i++)
		nodes |= 1u << step->nodes.index[i];
	if (step->verb == VERB_CRASH || step->verb == VERB_START)
		toggle(&now->down, nodes, step->verb == VERB_CRASH);
	if (step->verb == VERB_PAUSE || step->verb == VERB_RESUME)
		toggle(&now->paused, nodes, step->verb == VERB_PAUSE);
	if (step->verb == VERB_SIGNAL || step->verb == VERB_RUN)
		toggle(&now->signalled, 1u << step->program, step->verb == VERB_SIGNAL && step->signal != SIGCONT);
	if (step->verb == VERB_PARTITION || step->verb == VERB_HEAL) {
		assert_int_equal(now->is_split, step->verb == VERB_HEAL);
		now->is_split = !now->is_split;
	}
	if (step->verb == VERB_LINK)
		now->is_cut = !step->link_up;
	assert_int_equal(now->down & (now->paused | now->signalled), 0);
	assert_true(now->down >> 3);
	assert_false(now->is_cut && (now->is_split || step->settle) &&
		     step->verb != VERB_LINK); /* it may never settle */
}

/* Returns the kinds that were drawn. */
static uint32_t check_plans(const struct inject_target *target)
{
	uint32_t kinds = 0;

	for (uint32_t run = 0; run < RUNS; run++) {
		struct disturbance now = {.down = 0xf};
		struct inject_plan plan = {0};
		struct inject_scenario built;

		inject_draw_timed(target, 5, run, &plan);
		kinds |= inject_plan_kinds(target, &plan, plan.count);
		inject_scenario_build(target->scenario, &target->baseline, &plan, &built);
		for (uint32_t i = 0; i < built.scenario.step_count; i++)
			follow_step(&now, &built.steps[i]);
		assert_true(now.down == 8 && !now.paused && !now.signalled && !now.is_split && !now.is_cut);
		inject_scenario_free(&built);
	}
	for (enum inject_kind kind = 0; kind < INJECT_KIND_COUNT; kind++)
		assert_false(kinds >> kind & 1 && inject_obstacle(target, kind));
	return kinds;
}

static void each_fault_ends_and_none_undoes_another(void **)
{
	const uint32_t wanted = KIND_BIT(OUTAGE) | KIND_BIT(RELAPSE) | KIND_BIT(OVERLAP) | KIND_BIT(JUMP) |
				KIND_BIT(DRIFT) | KIND_BIT(PAIR_CUT) | KIND_BIT(ONE_WAY) | KIND_BIT(LOST_WRITES);
	struct fixture fixture;

	fixture_init(&fixture, "", "");
	assert_int_equal(check_plans(&fixture.target) & wanted, wanted);
	fixture_free(&fixture);
}

static void what_a_scenario_rules_out_is_not_drawn(void **)
{
	struct fixture fixture;

	fixture_init(&fixture, ", unsynced: kept", "tags: [steady-clocks]\n");
	assert_int_equal(check_plans(&fixture.target) & (KIND_BIT(JUMP) | KIND_BIT(DRIFT) | KIND_BIT(LOST_WRITES)),
			 0);
	fixture_free(&fixture);
}

static void steps_that_overlap_keep_their_times(void **)
{
	static const struct {
		enum verb verb;
		uint64_t after_s;
	} expected[] = {{VERB_PAUSE, 0},  {VERB_CRASH, 2}, {VERB_CLOCK, 1},     {VERB_START, 3},
			{VERB_RESUME, 4}, {VERB_CLOCK, 2}, {VERB_PARTITION, 1}, {VERB_HEAL, 5}};
	struct inject_plan plan = {
		.count = 4,
		.faults = {
			{.kind = INJECT_FREEZE, .nodes = 1, .duration_ns = 10},
			{.kind = INJECT_CRASH, .nodes = 2, .start = START_DURING, .offset_ns = 2, .duration_ns = 4},
			{.kind = INJECT_JUMP, .nodes = 1, .start = START_DURING, .offset_ns = 1, .duration_ns = 9},
			{.kind = INJECT_PARTITION,
			 .nodes = 1,
			 .start = START_IN_RECOVERY,
			 .offset_ns = 1,
			 .duration_ns = 5},
		}};
	struct inject_scenario built;
	struct fixture fixture;

	fixture_init(&fixture, "", "");
	for (struct inject_fault *fault = plan.faults; fault < plan.faults + plan.count; fault++) {
		fault->before = 1;
		fault->offset_ns *= SECOND_NS;
		fault->duration_ns *= SECOND_NS;
	}
	inject_scenario_build(fixture.target.scenario, &fixture.target.baseline, &plan, &built);
	assert_int_equal(built.scenario.step_count, 2 + countof(expected));
	for (size_t i = 0; i < countof(expected); i++) {
		assert_int_equal(built.steps[i + 1].verb, expected[i].verb);
		assert_int_equal(built.steps[i + 1].after_ns, expected[i].after_s * SECOND_NS);
		assert_int_equal(built.steps[i + 1].settle, i == 0);
	}
	inject_scenario_free(&built);
	fixture_free(&fixture);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_fault_ends_and_none_undoes_another),
		cmocka_unit_test(what_a_scenario_rules_out_is_not_drawn),
		cmocka_unit_test(steps_that_overlap_keep_their_times),
	};

	return cmocka_run_group_tests_name("inject_timed", tests, NULL, NULL);
}
