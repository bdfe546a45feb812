/* Says which branches of a line were not taken. */
#ifndef SIM_REPORT_CODE_MISSED_BRANCHES_H
#define SIM_REPORT_CODE_MISSED_BRANCHES_H

#include "sim/report/code/source_coverage.h"

/*
 * "never true", "never false", or how many were missed. `text` is the line's source, and `rest` what follows it; either
 * may be NULL. The caller frees the result. NULL: the line has not run, or has taken all its branches.
 */
char *missed_branches_describe(const struct covered_file *file, uint32_t number, const char *text, const char *rest);

#endif
