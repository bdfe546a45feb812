#include "sim/stage/sometimes_tally.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/printable.h"
#include "sim/scenario/tags.h"
#include "sim/stage/run.h"
#include "sim/stage/result_counts.h"

#define DESCRIPTION_BYTES 480u

void sometimes_fail_unreached(const struct sometimes_tally *tally, uint32_t runs, struct run_result *last)
{
	const struct sometimes *sometimes = scenario_sometimes(last->scenario);

	for (uint32_t i = 0; sometimes && i < sometimes->count && !last->not_executed && !last->interrupted; i++) {
		const char *description = sometimes->conditions[i].description;
		struct verdict verdict = verdict_of_scenario(sometimes->conditions[i].at, last->virtual_ns);

		if (tally->runs[i] || scenario_inherits(last->scenario, "sometimes"))
			continue;
		verdict.expectation = EXPECTED_SOMETIMES;
		(void)snprintf(verdict.why, sizeof verdict.why,
			       "%s: use votesim swarm%s to inject faults, or --seeds for other timings; or add steps "
			       "that lead to it",
			       runs == 1 ? "a single run tries only its own steps" : "these runs never reached it",
			       last->scenario->daemons                 ? " --real"
			       : scenario_has_programs(last->scenario) ? " --programs"
								       : "");
		(void)snprintf(verdict.expected, sizeof verdict.expected, "sometimes: %.*s",
			       (int)utf8_cut(description, strlen(description), DESCRIPTION_BYTES), description);
		if (runs == 1)
			(void)snprintf(verdict.came, sizeof verdict.came, "it was never true");
		else
			(void)snprintf(verdict.came, sizeof verdict.came, "it was true in none of the %u runs", runs);
		run_result_add(last, &verdict);
	}
}
