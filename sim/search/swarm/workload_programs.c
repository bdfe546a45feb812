/* The workload of votesim swarm with a scenario or --cib: random faults injected into its steps. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/swarm/client_findings.h"
#include "sim/search/swarm/exit_expectation.h"
#include "sim/search/swarm/inject_kinds.h"
#include "sim/search/swarm/operator_events.h"
#include "sim/search/swarm/real_results.h"
#include "sim/search/swarm/stored_findings.h"

#define CACHE_REPETITIONS 13u /* a leak has at least three growths, so these fill a cache of 32 descriptors */

static bool run_one(struct swarm_worker *worker, const struct run_name *name)
{
	const struct swarm_options *options = worker->options;
	const struct inject_target *target = inject_target_of(options->target, name);
	struct real_outcome outcome = {0};
	struct inject_plan plan;
	uint32_t kinds;

	inject_draw(target, options->seed, name, &plan);
	inject_run(target, &plan, worker->learning != NULL, &outcome);
	kinds = inject_plan_kinds(target, &plan, plan.count);
	if (outcome.is_executed && !outcome.findings.count &&
	    inject_draw_second(target, options->seed, name, &plan)) {
		outcome.features = FEATURES_SECOND_PLAN;
		inject_run(target, &plan, false, &outcome);
		kinds |= inject_plan_kinds(target, &plan, plan.count);
	}
	if (outcome.is_executed && !outcome.findings.count && operator_draw(target, options->seed, name, &plan)) {
		const uint64_t sometimes = outcome.sometimes;

		outcome.features = FEATURES_OPERATOR_PLAN;
		inject_run(target, &plan, worker->learning != NULL, &outcome);
		outcome.sometimes |= sometimes;
		kinds |= inject_plan_kinds(target, &plan, plan.count);
	}
	if (!real_outcome_add(worker, name, &outcome))
		return false;
	for (; kinds; kinds &= kinds - 1)
		worker->part.fault_runs[__builtin_ctz(kinds)]++;
	return true;
}

static void draw_plan_of(const struct swarm_options *options, const struct swarm_finding *finding,
			 struct inject_plan *plan)
{
	const struct inject_target *target = inject_target_of(options->target, &finding->run);

	if (finding->features & FEATURES_OPERATOR_PLAN && operator_draw(target, options->seed, &finding->run, plan))
		return;
	if (!(finding->features & FEATURES_SECOND_PLAN) ||
	    !inject_draw_second(target, options->seed, &finding->run, plan))
		inject_draw(target, options->seed, &finding->run, plan);
}

static bool reproduce(const struct swarm_options *options, struct swarm_finding *finding)
{
	struct real_outcome outcome = {0};
	struct inject_plan plan;

	draw_plan_of(options, finding, &plan);
	inject_run(inject_target_of(options->target, &finding->run), &plan, false, &outcome);
	return stored_finding_match(&finding->found, outcome.findings.list, outcome.findings.count);
}

/* Adds the expectation that makes the scenario fail for as long as a problem with a resource exists. */
static void add_expectation(struct inject_scenario *built, uint32_t kind, const struct resource_pattern *resource,
			    const struct away_pattern *away)
{
	bool is_after_fault = false;

	for (uint32_t i = 0; i < built->scenario.step_count; i++) {
		struct expectation *expect = &built->steps[i].expect;

		is_after_fault |= built->steps[i].is_injected;
		if (kind == FINDING_MULTIPLE_ACTIVE && is_after_fault && !expect->never_twice_count) {
			expect->at = (struct position){.line = 1};
			expect->never_twice = resource;
			expect->never_twice_count = 1;
		}
		if (kind == FINDING_NOT_RECOVERED && i + 1 == built->scenario.step_count && !expect->away_count) {
			expect->at = (struct position){.line = 1};
			expect->away = away;
			expect->away_count = 1;
		}
	}
}

/* `exit` sees only the first process. Another gets a warning, unless `client_rules` allow its exit. Returns the programs to free. */
static struct scenario_program *make_warning_fail(struct scenario *scenario)
{
	struct scenario_program *programs = allocate(scenario->program_count, sizeof *programs);

	for (uint32_t i = 0; i < scenario->program_count; i++) {
		programs[i] = scenario->programs[i];
		programs[i].grace_ns = 0;
	}
	scenario->programs = programs;
	return programs;
}

static bool has_failed_output(const struct expectation *expect, const struct verdict *failure)
{
	for (uint32_t i = 0; i < expect->output_count; i++)
		if (expect->outputs[i].at.line == failure->at.line &&
		    expect->outputs[i].at.column == failure->at.column)
			return true;
	return false;
}

/*
 * A file cannot say that the lines printed during a fault count for the step after it. So the `output` of such a step
 * stays only if it is the finding.
 */
static void drop_split_outputs(struct inject_scenario *built, const struct search_finding *finding)
{
	for (uint32_t i = 1; i < built->scenario.step_count; i++) {
		struct step *step = &built->steps[i];

		if (!step->spans_injected || !step->expect.output_count ||
		    has_failed_output(&step->expect, &finding->verdict))
			continue;
		step->expect.output_count = 0;
		if (expect_total(&step->expect, WITHIN_WAITS))
			continue;
		step->wait_ns += step->expect.within_ns; /* the programs get at least as much time */
		step->verb = VERB_WAIT;
		step->expect.within_at.line = 0;
		if (!check_compares(&step->expect))
			step->expect.at.line = 0;
	}
}

static void shrink_result(const struct swarm_options *options, struct swarm_result *result)
{
	const struct inject_target *target = inject_target_of(options->target, &result->finding.run);
	struct inject_scenario built;

	if (result->title) /* group_by_cause() has shrunk it */
		return;
	if (result->finding.is_unreproduced) {
		real_result_describe(result, target->scenario);
		return;
	}
	draw_plan_of(options, &result->finding, &result->plan);
	if (features_causes(result->finding.features) & KIND_BIT(KILL_PROGRAM)) /* the run may change the plan */
		inject_run(target, &result->plan, false, &(struct real_outcome){0});
	if (result->shrink_runs)
		inject_shrink(target, &result->plan, &result->finding.found);
	inject_scenario_build(target->scenario, &target->baseline, &result->plan, &built);
	if (result->finding.found.kind == FINDING_EXIT) /* it may add a step */
		add_exit_expectation(&built, &target->baseline, &result->finding.found);
	result->has_scenario = true;
	real_result_describe(result, &built.scenario);
	inject_scenario_free(&built);
}

/* ---- one finding for each cause ---- */

static uint32_t causes_of(const struct swarm_options *options, const struct swarm_result *result)
{
	return inject_causes(inject_plan_kinds(options->target, &result->plan, result->plan.count));
}

/* The result of that finding whose shrunk run needs no other causes than these; NULL if there is none. */
static struct swarm_result *find_explanation(const struct swarm_options *options, struct swarm_result *results,
					     uint32_t count, const struct search_finding *found, uint32_t causes)
{
	for (struct swarm_result *result = results; result < results + count; result++)
		if (result->title && findings_match(&result->finding.found, found, BY_RULE) &&
		    !(causes_of(options, result) & ~causes))
			return result;
	return NULL;
}

static int by_fewest_causes(const void *x, const void *y)
{
	const struct swarm_finding *a = x, *b = y;
	const int more =
		__builtin_popcount(features_causes(a->features)) - __builtin_popcount(features_causes(b->features));

	if (a->is_unreproduced != b->is_unreproduced)
		return a->is_unreproduced - b->is_unreproduced;
	return more ? more
		    : (run_number(&a->run) > run_number(&b->run)) - (run_number(&a->run) < run_number(&b->run));
}

/*
 * Replaces a result by one for each cause, and returns the new count. Only shrinking shows which faults a run needs.
 * A run that has all causes of an earlier result is not shrunk, but counted there.
 */
static uint32_t split_result(const struct swarm_options *options, const struct swarm *swarm,
			     struct swarm_result *results, uint32_t count, uint32_t index)
{
	const struct swarm_result whole = results[index];

	for (const struct swarm_finding *finding = swarm->findings; finding < swarm->findings + swarm->finding_count;
	     finding++) {
		const bool can_shrink = !finding->is_unreproduced && !(options->stop && atomic_load(options->stop));
		struct swarm_result *known, result = whole;

		if (!findings_match(&finding->found, &whole.finding.found, BY_RULE))
			continue;
		result.finding = *finding;
		result.earliest = run_number(&finding->run);
		known = find_explanation(options, results, count, &finding->found,
					 can_shrink ? features_causes(finding->features) : UINT32_MAX);
		if (!known) {
			shrink_result(options, &result);
			known = find_explanation(options, results, count, &finding->found,
						 causes_of(options, &result));
		}
		if (known) {
			known->finding.runs += finding->runs;
			known->earliest = result.earliest < known->earliest ? result.earliest : known->earliest;
			swarm_result_free(&result);
		} else if (!results[index].title) {
			results[index] = result;
		} else {
			(void)snprintf(result.name, sizeof result.name, "finding-%u", count + 1);
			results[count++] = result;
		}
	}
	return count;
}

/* A cache of descriptors looks like a leak until it is full. */
static bool fills_cache(const struct swarm_options *options, const struct swarm_result *result)
{
	struct inject_plan plan = result->plan;
	struct real_outcome outcome = {0};

	if (result->finding.found.rule != RULE_CLIENT_LEAK || !plan.is_of_operator)
		return false;
	plan.repetitions = CACHE_REPETITIONS;
	inject_run(options->target, &plan, false, &outcome);
	return outcome.is_executed && !outcome.findings.count;
}

/* Several defects of a program may fail one expectation, or one rule for clients. Other rules have their own variants. */
static uint32_t group_by_cause(const struct swarm_options *options, struct swarm *swarm, struct swarm_result *results)
{
	const uint32_t distinct = real_results_group(options, swarm, results);
	uint32_t count = distinct;

	if (!distinct || !options->target->is_deterministic)
		return count;
	qsort(swarm->findings, swarm->finding_count, sizeof *swarm->findings, by_fewest_causes);
	for (uint32_t i = 0; i < distinct; i++) {
		const struct search_finding *found = &results[i].finding.found;

		if (results[i].shrink_runs && !found->verdict.defect &&
		    (found->kind == FINDING_EXPECTATION || found->kind == FINDING_EXIT ||
		     (finding_is_of_client(found) && !*found->subject && !results[i].finding.run.is_of_version_1)))
			count = split_result(options, swarm, results, count, i);
	}
	for (uint32_t i = 0; i < count; i++)
		results[i].is_inherent |= fills_cache(options, &results[i]);
	return count;
}

static void write_scenario(const struct swarm_options *options, const struct swarm_result *result, FILE *to)
{
	const struct inject_target *target = inject_target_of(options->target, &result->finding.run);
	const struct search_finding *finding = &result->finding.found;
	const struct resource_pattern resource = {.name = finding->subject};
	const struct away_pattern away = {.name = finding->subject};
	const char **notes = allocate(result->steps, sizeof *notes);
	struct inject_scenario built;
	struct scenario_program *programs = NULL;
	char *head;

	inject_scenario_build(target->relocated, &target->baseline, &result->plan, &built);
	built.steps[0].sometimes = NULL; /* once the defect is fixed, this one run must pass */
	drop_split_outputs(&built, finding);
	if (finding->kind == FINDING_EXIT)
		add_exit_expectation(&built, &target->baseline, finding);
	for (uint32_t i = 1; i < built.scenario.step_count; i++)
		notes[i] = built.steps[i].is_injected && !built.steps[i - 1].is_injected ? "injected fault:" : NULL;
	if (finding->kind == FINDING_EXIT && strstr(finding->subject, SUBJECT_OF_OTHER_PROCESS))
		programs = make_warning_fail(&built.scenario);
	add_expectation(&built, finding->kind, &resource, &away);
	head = text_format("%s%s%s%s", result->title, real_result_details(result), *result->explanation ? "\n" : "",
			   result->explanation);
	(void)scenario_write(
		&built.scenario,
		&(struct write_notes){
			.head = head, .before_step = notes, .names_conf = true, .conf_path = target->relocated_conf},
		to);
	free(programs);
	free(head);
	free(notes);
	inject_scenario_free(&built);
}

const struct swarm_workload workload_programs = {.learning = LEARNING_DAEMONS,
						 .run = run_one,
						 .reproduce = reproduce,
						 .group = group_by_cause,
						 .shrink = shrink_result,
						 .write = write_scenario};
