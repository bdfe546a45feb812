/* Leaves code out of the coverage: by patterns of paths, and by the markers of lcov and gcovr. */
#ifndef SIM_REPORT_CODE_EXCLUSIONS_H
#define SIM_REPORT_CODE_EXCLUSIONS_H

#include <stdio.h>

#include "sim/report/code/source_coverage.h"

/* For a finished coverage. The names of the remaining files do not change. */
void source_coverage_exclude(struct source_coverage *coverage, const char *const *patterns, uint32_t pattern_count,
			     FILE *warnings);

#endif
