/* Explains a failed `output` or `exit` afterwards, when what it expected does come. */
#ifndef SIM_JUDGE_WHY_LATE_H
#define SIM_JUDGE_WHY_LATE_H

#include "sim/judge/check.h"
#include "sim/judge/judge.h"

#define WHY_MISSED " has missed " /* follows the program in the advice of sim/stage/findings/tracking_advice.h */

/* Is it empty, or a likely reason that better evidence may replace? */
bool why_is_tentative(const char *why);
/* Call it for each observation, with the verdicts so far. */
void why_late(const struct scenario *scenario, const struct observation *seen, struct verdict *verdicts,
	      uint32_t count);
/* For a failed `output` or `exit` without another explanation: what `within` does for this program. */
void why_within(const struct judge *judge, uint32_t program, struct verdict *verdict);

#endif
