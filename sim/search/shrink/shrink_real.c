#include "sim/search/shrink/shrink_real.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/explore/search_finding.h"
#include "sim/search/explore/startup.h"

static bool is_stopped(const struct run_options *options)
{
	return options->stop && atomic_load(options->stop);
}

/* The programs of a run that was interrupted may have been, too: its failures do not count. */
static bool first_failure(const struct run_result *result, const struct run_options *options, uint32_t rule,
			  struct verdict *verdict)
{
	for (uint32_t i = 0; i < result->verdict_count && !is_stopped(options); i++) {
		if (!verdict_fails(&result->verdicts[i]) || (rule != UINT32_MAX && result->verdicts[i].rule != rule))
			continue;
		*verdict = result->verdicts[i];
		return true;
	}
	return false;
}

/* An expectation is known by its place in the file, and is missed in the same way: a program that says nothing is not one
 * that was never started. */
static bool is_same(const struct verdict *one, const struct verdict *other)
{
	return one->kind == other->kind && one->rule == other->rule &&
	       (one->kind != VERDICT_EXPECTATION ||
		(one->at.line == other->at.line && one->at.column == other->at.column &&
		 finding_same_text(one->came, other->came)));
}

static bool still_shows(const struct scenario *scenario, const struct run_options *options,
			struct shrunk_real *shrunk)
{
	struct run_result result;
	struct verdict verdict;
	bool shows = false;

	shrunk->tests++;
	run_scenario(scenario, options, &result);
	if (!result.not_executed)
		shows = first_failure(&result, options, shrunk->verdict.rule, &verdict) &&
			is_same(&verdict, &shrunk->verdict);
	run_result_free(&result);
	return shows;
}

static bool leave_out_step(struct shrunk_real *shrunk, const struct run_options *options, uint32_t index)
{
	struct scenario *scenario = &shrunk->scenario, smaller = *scenario;
	struct step *steps = allocate(scenario->step_count, sizeof *steps);

	memcpy(steps, scenario->steps, index * sizeof *steps);
	memcpy(steps + index, scenario->steps + index + 1, (scenario->step_count - index - 1) * sizeof *steps);
	smaller.steps = steps;
	smaller.step_count--;
	if (smaller.step_count && still_shows(&smaller, options, shrunk)) {
		free((void *)(uintptr_t)scenario->steps);
		*scenario = smaller;
		return true;
	}
	free(steps);
	return false;
}

static void leave_out_expectation(struct shrunk_real *shrunk, const struct run_options *options, uint32_t index)
{
	struct step *step = (struct step *)(uintptr_t)&shrunk->scenario.steps[index];
	struct expectation kept = step->expect;

	if (!kept.at.line)
		return;
	step->expect = (struct expectation){0};
	if (!still_shows(&shrunk->scenario, options, shrunk))
		step->expect = kept;
}

static bool fails_as_given(const struct scenario *scenario, const struct run_options *options, uint32_t rule,
			   struct shrunk_real *shrunk)
{
	struct run_options watched = *options;
	struct run_result result;
	bool fails;

	run_watch(&watched, &startup_watcher, NULL);
	run_scenario(scenario, &watched, &result);
	shrunk->error = startup_error(&result);
	fails = !shrunk->error && first_failure(&result, options, rule, &shrunk->verdict);
	if (!fails && !shrunk->error && result.stuck)
		shrunk->error = text_copy(result.stuck);
	run_result_free(&result);
	return fails;
}

bool shrink_real(const struct scenario *scenario, const struct run_options *options, uint32_t rule,
		 struct shrunk_real *shrunk)
{
	struct step *steps;
	bool is_smaller = true;

	*shrunk = (struct shrunk_real){.tests = 1};
	if (!fails_as_given(scenario, options, rule, shrunk))
		return false;
	shrunk->scenario = *scenario;
	steps = allocate(scenario->step_count, sizeof *steps);
	memcpy(steps, scenario->steps, scenario->step_count * sizeof *steps);
	shrunk->scenario.steps = steps;
	while (is_smaller && !is_stopped(options)) {
		is_smaller = false;
		for (uint32_t i = shrunk->scenario.step_count; i-- > 0 && !is_stopped(options);)
			is_smaller = leave_out_step(shrunk, options, i) || is_smaller;
	}
	for (uint32_t i = 0; i < shrunk->scenario.step_count && !is_stopped(options); i++)
		leave_out_expectation(shrunk, options, i);
	return true;
}

void shrunk_real_free(struct shrunk_real *shrunk)
{
	free((void *)(uintptr_t)shrunk->scenario.steps);
	free(shrunk->error);
}
