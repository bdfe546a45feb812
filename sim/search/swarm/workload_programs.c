/* The workload of votesim swarm with a scenario or --cib: random faults injected between its steps. */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/swarm/real_results.h"
#include "sim/search/swarm/stored_findings.h"

static bool run_one(struct swarm_worker *worker, const struct run_name *name)
{
	const struct swarm_options *options = worker->options;
	struct real_outcome outcome = {0};
	struct inject_plan plan;

	inject_draw(options->target, options->seed, name, &plan);
	inject_run(options->target, &plan, worker->learning != NULL, &outcome);
	return real_outcome_add(worker, name, &outcome);
}

static bool reproduce(const struct swarm_options *options, struct swarm_finding *finding)
{
	struct real_outcome outcome = {0};
	struct inject_plan plan;

	inject_draw(options->target, options->seed, &finding->run, &plan);
	inject_run(options->target, &plan, false, &outcome);
	return stored_finding_match(&finding->found, outcome.findings.list, outcome.findings.count);
}

static void shrink_result(const struct swarm_options *options, struct swarm_result *result)
{
	const struct inject_target *target = options->target;
	struct inject_scenario built;

	if (result->finding.is_unreproduced) {
		real_result_describe(result, target->scenario);
		return;
	}
	inject_draw(target, options->seed, &result->finding.run, &result->plan);
	if (result->shrink_runs)
		inject_shrink(target, &result->plan, &result->finding.found);
	inject_scenario_build(target->scenario, &target->baseline, &result->plan, &built);
	result->has_scenario = true;
	real_result_describe(result, &built.scenario);
	inject_scenario_free(&built);
}

/* Adds the expectation that makes the scenario fail for as long as a problem with a resource exists. */
static void add_expectation(struct inject_scenario *built, uint32_t kind, const struct resource_pattern *resource,
			    const struct away_pattern *away)
{
	bool is_after_fault = false;

	for (uint32_t i = 0; i < built->scenario.step_count; i++) {
		struct expectation *expect = &built->steps[i].expect;

		is_after_fault |= built->is_injected[i];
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

static void write_scenario(const struct swarm_options *options, const struct swarm_result *result, FILE *to)
{
	const struct search_finding *finding = &result->finding.found;
	const struct resource_pattern resource = {.name = finding->subject};
	const struct away_pattern away = {.name = finding->subject};
	const char **notes = allocate(result->steps, sizeof *notes);
	struct inject_scenario built;
	char *head;

	inject_scenario_build(options->target->absolute, &options->target->baseline, &result->plan, &built);
	for (uint32_t i = 0; i < result->steps; i++)
		notes[i] = built.is_injected[i] && (i == 0 || !built.is_injected[i - 1]) ? "injected fault:" : NULL;
	add_expectation(&built, finding->kind, &resource, &away);
	head = text_format("%s%s%s", result->title, *result->explanation ? "\n" : "", result->explanation);
	(void)scenario_write(&built.scenario,
			     &(struct write_notes){.head = head, .before_step = notes, .names_conf = true}, to);
	free(head);
	free(notes);
	inject_scenario_free(&built);
}

const struct swarm_workload workload_programs = {.learning = LEARNING_DAEMONS,
						 .run = run_one,
						 .reproduce = reproduce,
						 .group = real_results_group,
						 .shrink = shrink_result,
						 .write = write_scenario};
