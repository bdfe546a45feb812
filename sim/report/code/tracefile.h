/* Reads lcov's tracefiles, as lcov 1 and 2, gcovr, llvm-cov and votesim write them. */
#ifndef SIM_REPORT_CODE_TRACEFILE_H
#define SIM_REPORT_CODE_TRACEFILE_H

#include "sim/report/code/source_coverage.h"

/* Like source_coverage_file(), for a path as the tracefile has it. */
typedef struct covered_file *tracefile_lookup(const void *ctx, const char *path);

/* Adds the records, and changes `text`. Returns NULL, or what is wrong in line `*number`. */
const char *tracefile_parse(char *text, tracefile_lookup *lookup, const void *ctx, uint32_t *number);

#endif
