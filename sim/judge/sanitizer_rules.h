/* Turns the reports of sanitizers in real programs into verdicts. */
#ifndef SIM_JUDGE_SANITIZER_RULES_H
#define SIM_JUDGE_SANITIZER_RULES_H

#include "sim/judge/check.h"
#include "sim/judge/rules.h"

/* For OBSERVE_LOG. */
void sanitizer_rules_observe(const struct judge *judge);
void sanitizer_rules_run_end(const struct judge *judge);

/* Then the first line of `came` is its place, which identifies the defect. The other lines are its stack. */
static inline bool verdict_is_sanitizer_report(const struct verdict *verdict)
{
	return verdict->kind != VERDICT_EXPECTATION && verdict->rule >= RULE_ASAN && verdict->rule <= RULE_TSAN;
}

#endif
