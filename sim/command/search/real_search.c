#include "sim/command/search/real_search.h"

#include <stdio.h>

#include "sim/scenario/expect_keys.h"

/* Each packet of the workload is one more run for explore. */
#define LIGHT_WORKLOAD \
	((struct scenario_workload){.is_on = true, .messages = 1, .clients = 1, .calls = 1, .max_size = 3000})

static bool fails_expectation(const struct scenario *scenario, const struct run_options *options)
{
	struct run_result result;
	bool fails = false;

	if (!scenario->finding_count && !scenario_checks_something(scenario, SCOPE_EACH_RUN))
		return false;
	run_scenario(scenario, options, &result);
	for (uint32_t i = 0; i < result.verdict_count && !result.interrupted && !result.not_executed; i++)
		fails |= result.verdicts[i].kind == VERDICT_EXPECTATION && !verdict_was_warning(&result.verdicts[i]);
	run_result_free(&result);
	return fails;
}

bool real_search_prepare(struct scenario *scenario, const struct run_options *options)
{
	struct scenario with_workload = *scenario;

	if (scenario->workload.is_on)
		return false;
	with_workload.workload = LIGHT_WORKLOAD;
	if (!fails_expectation(&with_workload, options)) {
		*scenario = with_workload;
		return true;
	}
	if (!fails_expectation(scenario, options))
		fputs("votesim: the scenario's expectations fail with the workload, so the search does not add it\n",
		      stderr);
	return false;
}
