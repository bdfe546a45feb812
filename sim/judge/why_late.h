/* Explains a failed `output` or `exit` afterwards, when what it expected does come. */
#ifndef SIM_JUDGE_WHY_LATE_H
#define SIM_JUDGE_WHY_LATE_H

#include "sim/judge/check.h"

/* Call it for each observation, with the verdicts so far. */
void why_late(const struct scenario *scenario, const struct observation *seen, struct verdict *verdicts,
	      uint32_t count);

#endif
