/* Explains a failed `output` or `exit` afterwards, when what it expected does come. */
#ifndef SIM_JUDGE_WHY_LATE_H
#define SIM_JUDGE_WHY_LATE_H

#include "sim/judge/check.h"
#include "sim/judge/judge.h"

/* Call it for each observation, with the verdicts so far. */
void why_late(const struct scenario *scenario, const struct observation *seen, struct verdict *verdicts,
	      uint32_t count);
/* For a failed `output` or `exit` without another explanation: what `within` does for this program. */
void why_within(const struct judge *judge, uint32_t program, struct verdict *verdict);

#endif
