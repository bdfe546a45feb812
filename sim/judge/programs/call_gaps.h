/* Verdicts that involve a delayed request: the expectation `delayed`, and the violations of a client. */
#ifndef SIM_JUDGE_PROGRAMS_CALL_GAPS_H
#define SIM_JUDGE_PROGRAMS_CALL_GAPS_H

#include "sim/judge/check.h"

void delayed_check(const struct judge *judge, const struct delayed_pattern *pattern);

/* With this tag, a scenario reports the violations of `client_rules` and `needs_quorum` as warnings. */
#define UNLIKELY_ERROR_TAG "unlikely-error"
/* judge_tell() for such a violation. It adds between which two calls a change has fallen. */
void client_violation_report(const struct judge *judge, uint32_t program, struct verdict *verdict);

#endif
