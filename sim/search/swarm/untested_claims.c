#include "sim/search/swarm/untested_claims.h"

#include "sim/search/swarm/operator_events.h"
#include "sim/stage/result_counts.h"

/* The same plans for every seed and shard, so that all parts of a campaign agree. */
#define TRIAL_SEED 0u
#define TRIALS_MAX 24u

/* A claim about the whole run belongs to no step. */
static bool is_untested_claim(const struct verdict *verdict)
{
	return verdict->warning == WARNING_CANNOT_FAIL && verdict->step == UINT32_MAX;
}

static bool fails_only_by_untested_claims(const struct run_result *result)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < result->verdict_count; i++)
		count += verdict_fails(&result->verdicts[i]) && is_untested_claim(&result->verdicts[i]);
	return count && count == result->failures;
}

static bool has_tested(const struct run_result *trial, struct position claim)
{
	for (uint32_t i = 0; i < trial->verdict_count; i++)
		if (trial->verdicts[i].warning == WARNING_CANNOT_FAIL && trial->verdicts[i].at.line == claim.line &&
		    trial->verdicts[i].at.column == claim.column)
			return false;
	return !trial->stuck;
}

static void try_plan(const struct inject_target *target, const struct inject_plan *plan, struct run_result *baseline)
{
	struct run_options options = target->options;
	struct inject_scenario built;
	struct run_result trial;

	options.is_search = true;
	inject_scenario_build(target->scenario, &target->baseline, plan, &built);
	run_scenario(&built.scenario, &options, &trial);
	for (uint32_t i = 0; i < baseline->verdict_count; i++)
		if (verdict_fails(&baseline->verdicts[i]) && has_tested(&trial, baseline->verdicts[i].at))
			run_result_accept(baseline, &baseline->verdicts[i], ACCEPTED_WITH_CAUSE);
	run_result_free(&trial);
	inject_scenario_free(&built);
}

void untested_claims_try(const struct inject_target *target, struct run_result *baseline)
{
	const atomic_int *stop = target->options.stop;

	if (!inject_is_possible(target->scenario))
		return;
	for (uint32_t i = 0;
	     i < TRIALS_MAX && fails_only_by_untested_claims(baseline) && !(stop && atomic_load(stop)); i++) {
		const struct run_name name = run_name_random(i);
		struct inject_plan plan;

		inject_draw(target, TRIAL_SEED, &name, &plan);
		try_plan(target, &plan, baseline);
		if (fails_only_by_untested_claims(baseline) && operator_draw(target, TRIAL_SEED, &name, &plan))
			try_plan(target, &plan, baseline);
	}
}
