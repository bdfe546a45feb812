#include "sim/search/shrink/shrink_real.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/explore/search_finding.h"
#include "sim/search/explore/startup.h"
#include "sim/search/shrink/shrink.h"

struct real_shrinking {
	struct shrinker shrinker;
	const struct run_options *options;
	struct scenario *scenario; /* the smallest so far */
	struct step *steps;        /* its steps, writable */
	struct search_finding target;
};

/* The failures of an interrupted run do not count: the signal may also have hit its programs. */
static bool first_failure(const struct real_shrinking *shrinking, const struct run_result *result, uint32_t rule,
			  struct search_finding *finding)
{
	for (uint32_t i = 0; i < result->verdict_count && !shrink_is_over(&shrinking->shrinker); i++) {
		if (!verdict_fails(&result->verdicts[i]) || (rule != UINT32_MAX && result->verdicts[i].rule != rule))
			continue;
		*finding = finding_of_verdict(&result->verdicts[i]);
		if (finding->kind == FINDING_VIOLATION) /* it may move to another step as steps are removed */
			finding->subject[0] = 0;
		return true;
	}
	return false;
}

/* An expectation must also fail in the same way: a program that prints nothing differs from one that never started. */
static bool still_fails(void *ctx, const struct scenario *candidate)
{
	const struct real_shrinking *shrinking = ctx;
	const struct search_finding *target = &shrinking->target;
	struct search_finding finding;
	struct run_result result;
	bool fails;

	run_scenario(candidate, shrinking->options, &result);
	fails = !result.not_executed && first_failure(shrinking, &result, target->rule, &finding) &&
		finding_same(&finding, target) &&
		(finding.kind != FINDING_EXPECTATION ||
		 finding_same_text(finding.verdict.came, target->verdict.came));
	run_result_free(&result);
	return fails;
}

/* `from_end` counts from the last step: the steps after the failure go first, which makes all later runs shorter. */
static bool try_without_steps(void *ctx, uint32_t from_end, uint32_t count)
{
	struct real_shrinking *shrinking = ctx;
	struct scenario smaller = *shrinking->scenario;
	struct step *steps = allocate(smaller.step_count, sizeof *steps);
	uint32_t first = smaller.step_count - from_end - count;

	memcpy(steps, smaller.steps, first * sizeof *steps);
	memcpy(steps + first, smaller.steps + first + count, from_end * sizeof *steps);
	smaller.steps = steps;
	smaller.step_count -= count;
	if (!smaller.step_count || !shrink_try(&shrinking->shrinker, &smaller)) {
		free(steps);
		return false;
	}
	free(shrinking->steps);
	shrinking->steps = steps;
	*shrinking->scenario = smaller;
	return true;
}

static bool remove_steps(void *ctx)
{
	struct real_shrinking *shrinking = ctx;

	return shrink_list(&shrinking->shrinker, &shrinking->scenario->step_count, 1, try_without_steps);
}

static bool remove_expectations(void *ctx)
{
	struct real_shrinking *shrinking = ctx;
	bool any = false;

	for (uint32_t i = 0; i < shrinking->scenario->step_count; i++) {
		struct expectation saved = shrinking->steps[i].expect;

		if (!saved.at.line)
			continue;
		shrinking->steps[i].expect = (struct expectation){0};
		if (shrink_try(&shrinking->shrinker, shrinking->scenario))
			any = true;
		else
			shrinking->steps[i].expect = saved;
	}
	return any;
}

static bool find_target(struct real_shrinking *shrinking, const struct scenario *scenario, uint32_t rule,
			char **error)
{
	struct run_options options = *shrinking->options;
	struct run_result result;
	bool fails;

	run_watch(&options, &startup_watcher, NULL);
	run_scenario(scenario, &options, &result);
	*error = startup_error(&result);
	fails = !*error && first_failure(shrinking, &result, rule, &shrinking->target);
	if (!fails && !*error && result.stuck)
		*error = text_copy(result.stuck);
	run_result_free(&result);
	return fails;
}

bool shrink_real(const struct scenario *scenario, const struct run_options *options, uint32_t rule,
		 struct shrunk_real *shrunk)
{
	struct real_shrinking shrinking = {.shrinker = {still_fails, &shrinking, 1, UINT64_MAX, options->stop},
					   .options = options,
					   .scenario = &shrunk->scenario};

	*shrunk = (struct shrunk_real){0};
	if (!find_target(&shrinking, scenario, rule, &shrunk->error))
		return false;
	shrunk->scenario = *scenario;
	shrunk->scenario.steps = shrinking.steps = allocate(scenario->step_count, sizeof *shrinking.steps);
	memcpy(shrinking.steps, scenario->steps, scenario->step_count * sizeof *shrinking.steps);
	(void)shrink(&shrinking.shrinker, (shrink_pass *const[]){remove_steps, NULL}, SHRINK_UNTIL_MINIMAL);
	(void)shrink(&shrinking.shrinker, (shrink_pass *const[]){remove_expectations, NULL}, SHRINK_ONE_ROUND);
	shrunk->runs = (uint32_t)shrinking.shrinker.runs;
	return true;
}

void shrunk_real_free(struct shrunk_real *shrunk)
{
	free((void *)(uintptr_t)shrunk->scenario.steps);
	free(shrunk->error);
}
