/* Verdicts that involve a delayed request: the expectation `delayed`, and the violations of a client. */
#ifndef SIM_JUDGE_PROGRAMS_CALL_GAPS_H
#define SIM_JUDGE_PROGRAMS_CALL_GAPS_H

#include "sim/judge/check.h"

void delayed_check(const struct judge *judge, const struct delayed_pattern *pattern);

/* judge_tell() for a violation of `client_rules` or `needs_quorum`. It adds between which two calls a change has fallen. */
void client_violation_report(const struct judge *judge, uint32_t program, struct verdict *verdict);

#endif
