/* The workload of votesim swarm --programs, --real and --cib: random faults injected into the user's scenario. */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/named_verdicts.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/swarm/swarm.h"

static bool run_one(struct swarm_worker *worker, const struct run_name *name)
{
	const struct swarm_options *options = worker->options;
	struct swarm_finding finding = {.runs = 1, .run = *name};
	struct swarm_error error = {.run = run_number(name)};
	struct discoveries seen = {0};
	struct inject_plan plan;
	bool is_executed, is_interrupted;

	inject_draw(options->target->scenario, options->seed, name, &plan);
	is_executed = inject_run(options->target, &plan, &finding.found,
				 worker->learning && name->count == 1 ? &seen : NULL);
	/* The signal may also have hit the programs, so an interrupted run does not count. */
	is_interrupted = options->stop && atomic_load(options->stop);
	if (!is_executed && !is_interrupted) {
		(void)snprintf(error.reason, sizeof error.reason, "%.255s", finding.found.verdict.came);
		swarm_add_error(&worker->part, &error);
	}
	is_executed = is_executed && !is_interrupted;
	if (is_executed && finding.found.kind != FINDING_NONE)
		swarm_add(&worker->part, &finding);
	for (uint32_t i = 0; i < seen.count && is_executed; i++)
		if (seen.list[i].events < worker->learning->known[seen.list[i].signature])
			discoveries_add(
				&worker->part.discoveries,
				(struct discovery){seen.list[i].signature, seen.list[i].events, run_number(name)});
	free(seen.list);
	return is_executed;
}

static uint32_t group(const struct swarm_options *options, struct swarm *swarm, struct swarm_result *results)
{
	uint32_t count = 0;

	(void)options;
	swarm_sort_by_run(swarm);
	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		const struct swarm_finding *finding = &swarm->findings[i];
		struct swarm_result *result = results;

		while (result < results + count && !finding_same(&result->finding.found, &finding->found))
			result++;
		if (result < results + count) {
			result->finding.runs += finding->runs;
			continue;
		}
		*result = (struct swarm_result){
			.finding = *finding, .earliest = run_number(&finding->run), .is_defect = true};
		(void)snprintf(result->name, sizeof result->name, "finding-%u", ++count);
	}
	return count;
}

static void shrink_result(const struct swarm_options *options, struct swarm_result *result)
{
	const struct inject_target *target = options->target;
	struct search_finding *finding = &result->finding.found;
	char summary[FINDING_SUMMARY_SIZE];
	struct inject_scenario built;
	struct verdict_words words;

	inject_draw(target->scenario, options->seed, &result->finding.run, &result->plan);
	inject_shrink(target, &result->plan, finding);
	inject_scenario_build(target->scenario, &target->baseline, &result->plan, &built);
	result->has_scenario = true;
	result->nodes = built.scenario.node_count;
	result->steps = built.scenario.step_count;
	inject_scenario_free(&built);
	finding_summary(target->scenario, finding, summary);
	words = verdict_words(target->scenario, &finding->verdict);
	result->title = text_copy(summary);
	result->observed = text_copy(finding->verdict.came);
	result->explanation = text_copy(words.why);
	verdict_words_free(&words);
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
	(void)scenario_write(&built.scenario, &(struct write_notes){.head = head, .before_step = notes}, to);
	free(head);
	free(notes);
	inject_scenario_free(&built);
}

const struct swarm_workload workload_programs = {
	.learning = LEARNING_NONE, .run = run_one, .group = group, .shrink = shrink_result, .write = write_scenario};
const struct swarm_workload workload_daemons = {.learning = LEARNING_DAEMONS,
						.run = run_one,
						.group = group,
						.shrink = shrink_result,
						.write = write_scenario};
