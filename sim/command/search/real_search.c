#include "sim/command/search/real_search.h"

#include <stdio.h>

#include "sim/conf/totem_options.h"
#include "sim/scenario/expect_keys.h"

/* Each packet of the workload is one more run for explore. */
#define LIGHT_WORKLOAD \
	((struct scenario_workload){.is_on = true, .messages = 1, .clients = 1, .calls = 1, .max_size = 3000})

static bool may_use_knet(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (link_is_to_self(&scenario->steps[i]))
			return false;
	return !scenario->conf && !scenario->totem.transport &&
	       scenario->nodes[scenario->node_count - 1].nodeid <= UINT16_MAX;
}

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
	const bool adds_knet = may_use_knet(scenario), adds_workload = !scenario->workload.is_on;
	struct scenario with_workload = *scenario, with_both;

	if (adds_workload)
		with_workload.workload = LIGHT_WORKLOAD;
	with_both = with_workload;
	if (adds_knet)
		totem_set_transport(&with_both.totem, TRANSPORT_KNET);
	if (!(adds_knet || adds_workload) || !fails_expectation(&with_both, options)) {
		*scenario = with_both;
		return adds_workload;
	}
	if (adds_knet && adds_workload && !fails_expectation(&with_workload, options)) {
		fputs("votesim: the scenario's expectations fail with knet, so the search uses udpu\n", stderr);
		*scenario = with_workload;
		return true;
	}
	if (!fails_expectation(scenario, options))
		fputs("votesim: the scenario's expectations fail with knet or the workload, so the search adds "
		      "neither\n",
		      stderr);
	return false;
}
