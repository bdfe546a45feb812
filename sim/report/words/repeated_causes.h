/* One defect of a real core fails hundreds of runs. Only the first run that begins to fail under a rule is printed. */
#ifndef SIM_REPORT_WORDS_REPEATED_CAUSES_H
#define SIM_REPORT_WORDS_REPEATED_CAUSES_H

#include <stdio.h>

#include "sim/judge/rules.h"
#include "sim/stage/run.h"

struct repeated_causes {
	uint32_t runs[RULE_COUNT]
		     [2]; /* by the rule of their first failure, and whether that is a changed behaviour */
};

/* True: an earlier run has shown what this one's first failure is. */
bool repeated_causes_add(struct repeated_causes *causes, const struct run_result *result);
void repeated_causes_print(const struct repeated_causes *causes, FILE *to);

#endif
