/* One wrong expectation fails at every node, and in every round, that it covers. Reports show it once. */
#ifndef SIM_REPORT_WORDS_REPEATED_FAILURES_H
#define SIM_REPORT_WORDS_REPEATED_FAILURES_H

#include "sim/stage/run.h"

/* Is it a duplicate, or has the same expectation failed in an earlier verdict of the result, from `first` on? */
bool failure_is_repeat(const struct run_result *result, const struct verdict *first, const struct verdict *verdict);
/* Where else it failed, as lines such as "the same at nodes 2 and 3"; "" if nowhere. The caller frees it. */
char *failure_repeats_text(const struct run_result *result, const struct verdict *verdict);

#endif
