/* The plans of operators, and their steps. No program runs: what it does without faults is made up. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/swarm/inject_kinds.h"
#include "sim/search/swarm/operator_events.h"

#define RUNS 150u
#define ADMINISTRATIVE (KIND_BIT(RELOAD) | KIND_BIT(SET_EXPECTED) | KIND_BIT(CANCEL_WAIT))
#define OF_CLIENT (KIND_BIT(RESTART) | KIND_BIT(SIGNAL) | KIND_BIT(LIBRARY_ERROR))

struct fixture {
	struct scenario_set set;
	struct inject_target target;
};

static void parse(const char *text, struct scenario_set *set)
{
	char message[256];

	if (scenario_parse(text, strlen(text), "s.yaml", set, message, sizeof message) != 0)
		fail_msg("%s\n%s", message, text);
}

static void fixture_init(struct fixture *fixture, const char *cluster, const char *steps)
{
	char *text = text_format("scenario: s\ncluster: {%s}\nsteps: [%s, wait: 1s]\n"
				 "programs: {p: {node: 1, boot: true, run: [p], client_rules: true}}\n",
				 cluster, steps);
	struct inject_baseline *baseline = &fixture->target.baseline;

	parse(text, &fixture->set);
	free(text);
	fixture->target = (struct inject_target){.scenario = fixture->set.scenarios};
	inject_timeline_init(&baseline->timeline, fixture->set.scenarios);
	baseline->lives = allocate(1, sizeof *baseline->lives);
	baseline->life_count = 1;
	baseline->clients = allocate(1, sizeof *baseline->clients);
	*baseline->clients = (struct client_habits){
		1u << SIGHUP, 1, {{.library = LIBRARY_QUORUM, .call = VERB_DISPATCH, .error = VQ_ERR_LIBRARY}}};
}

static void fixture_free(struct fixture *fixture)
{
	inject_baseline_free(&fixture->target.baseline);
	scenario_free(&fixture->set);
}

static uint32_t mask_of(const struct index_list *nodes)
{
	uint32_t mask = 0;

	for (uint32_t i = 0; i < nodes->count; i++)
		mask |= 1u << nodes->index[i];
	return mask;
}

static uint32_t listed_nodes(const struct scenario *scenario, const struct vq_config *config)
{
	uint32_t mask = 0;

	for (uint32_t i = 0; i < config->node_count; i++)
		mask |= 1u << scenario_node_index(scenario, config->nodes[i].nodeid);
	return mask;
}

/* No running node is unlisted, and votes never change while the network is split. */
static void check_steps(const struct scenario *scenario, uint32_t own_steps)
{
	uint32_t up = 0, listed = listed_nodes(scenario, scenario->nodes[0].config);
	bool is_split = false;

	for (const struct step *step = scenario->steps; step < scenario->steps + scenario->step_count; step++) {
		if (step->verb == VERB_START)
			up |= mask_of(&step->nodes);
		if (step->verb == VERB_STOP || step->verb == VERB_CRASH)
			up &= ~mask_of(&step->nodes);
		if (step->verb == VERB_RELOAD)
			listed = listed_nodes(scenario, step->configs[0]);
		if (step->verb == VERB_PARTITION || step->verb == VERB_HEAL)
			is_split = step->verb == VERB_PARTITION;
		assert_int_equal(up & ~listed, 0);
		assert_false(is_split && (step->verb == VERB_RELOAD || step->verb == VERB_SETEXPECTED ||
					  step->verb == VERB_CANCEL_WAIT_FOR_ALL));
		assert_true(step < scenario->steps + own_steps || step->verb != VERB_SIGNAL ||
			    step->signal == SIGHUP);
	}
}

/* The steps are checked as they are read from the plan's file. */
static void check_plan(const struct inject_target *target, const struct inject_plan *plan)
{
	struct inject_scenario built;
	struct scenario_set read;
	struct text_stream stream;
	char *text;

	inject_scenario_build(target->scenario, &target->baseline, plan, &built);
	assert_null(scenario_write(&built.scenario, &(struct write_notes){0}, text_open(&stream)));
	text = text_close(&stream);
	parse(text, &read);
	assert_int_equal(read.scenarios->node_count, built.scenario.node_count);
	assert_int_equal(read.scenarios->step_count, built.scenario.step_count);
	check_steps(read.scenarios, target->scenario->step_count);
	scenario_free(&read);
	free(text);
	inject_scenario_free(&built);
}

/* Also with every other event removed, as by shrinking. Returns the operators' kinds that were drawn. */
static uint32_t check_plans(const struct inject_target *target)
{
	uint32_t kinds = 0;

	for (uint32_t run = 0; run < RUNS; run++) {
		const struct run_name name = run_name_random(run);
		struct inject_plan plan;
		uint32_t own = 0, others = 0;

		assert_true(operator_draw(target, 5, &name, &plan));
		kinds |= inject_plan_kinds(target, &plan, plan.count);
		for (uint32_t i = 0; i < plan.count; i++) {
			own += inject_is_of_operator(plan.faults[i].kind);
			others += !inject_is_of_operator(plan.faults[i].kind) && !plan.faults[i].is_repair;
		}
		assert_true(own >= others);
		check_plan(target, &plan);
		plan.count /= 2;
		for (size_t i = 0; i < plan.count; i++)
			plan.faults[i] = plan.faults[2 * i + run % 2];
		check_plan(target, &plan);
	}
	return kinds & (ADMINISTRATIVE | OF_CLIENT);
}

static void each_plan_is_a_valid_and_careful_scenario(void **)
{
	static const struct {
		const char *cluster, *steps;
		uint32_t left_out;
	} rows[] = {
		{"nodes: 3", "start: all", KIND_BIT(CANCEL_WAIT)},
		{"nodes: 1", "start: all", KIND_BIT(CANCEL_WAIT)},
		{"nodes: 2, quorum: {two_node: 1}", "start: all", 0},
		{"nodes: [1, {nodeid: 7, quorum_votes: 2}, 9, 4], quorum: {wait_for_all: 1}",
		 "start: [1, 7, 9], stop: 1, pause: 9", 0},
		{"nodes: 3", "start: all, stop: 3, reload: {nodes: 2}, isolate: 2",
		 KIND_BIT(RELOAD) | KIND_BIT(CANCEL_WAIT)},
		{"nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}",
		 "start: all", KIND_BIT(SET_EXPECTED) | KIND_BIT(CANCEL_WAIT)},
	};

	for (size_t i = 0; i < countof(rows); i++) {
		struct fixture fixture;

		fixture_init(&fixture, rows[i].cluster, rows[i].steps);
		assert_int_equal(check_plans(&fixture.target), (ADMINISTRATIVE | OF_CLIENT) & ~rows[i].left_out);
		fixture_free(&fixture);
	}
}

static void no_administrator_leaves_out_reloads_and_votes(void **)
{
	struct fixture fixture;

	fixture_init(&fixture, "nodes: 2, quorum: {two_node: 1}", "start: all");
	fixture.target.has_no_administrator = true;
	assert_int_equal(check_plans(&fixture.target), OF_CLIENT);
	fixture_free(&fixture);
}

static void a_branch_keeps_the_first_events(void **)
{
	struct run_name name = run_name_random(3), branch;
	struct inject_plan plan, other;
	struct fixture fixture;

	fixture_init(&fixture, "nodes: 3", "start: all");
	assert_true(operator_draw(&fixture.target, 5, &name, &plan) && run_name_branch(&name, 2, 900, &branch));
	assert_true(operator_draw(&fixture.target, 5, &branch, &other) && other.count > 2);
	for (uint32_t i = 0; i < 2; i++)
		assert_true(plan.faults[i].kind == other.faults[i].kind &&
			    plan.faults[i].nodes == other.faults[i].nodes &&
			    plan.faults[i].duration_ns == other.faults[i].duration_ns);
	check_plan(&fixture.target, &other);
	name.is_of_version_1 = true;
	assert_false(operator_draw(&fixture.target, 5, &name, &plan));
	fixture_free(&fixture);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_plan_is_a_valid_and_careful_scenario),
		cmocka_unit_test(no_administrator_leaves_out_reloads_and_votes),
		cmocka_unit_test(a_branch_keeps_the_first_events),
	};

	return cmocka_run_group_tests_name("operator_events", tests, NULL, NULL);
}
