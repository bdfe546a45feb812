/* Recognizes the same source under the paths of different checkouts. */
#ifndef SIM_REPORT_CODE_CHECKOUTS_H
#define SIM_REPORT_CODE_CHECKOUTS_H

#include "sim/report/code/source_coverage.h"

/* The path that each file of the finished `input` gets in the unfinished `sum`. The caller frees each, and the list. */
char **checkouts_map_paths(const struct source_coverage *sum, const struct source_coverage *input);

#endif
