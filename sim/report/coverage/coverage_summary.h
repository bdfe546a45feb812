/* What the user's own scenarios tried, and what they did not: a few lines for a terminal. */
#ifndef SIM_REPORT_COVERAGE_COVERAGE_SUMMARY_H
#define SIM_REPORT_COVERAGE_COVERAGE_SUMMARY_H

#include <stdio.h>

#include "sim/report/coverage/total.h"

void coverage_tell_tried(FILE *to, const struct coverage_total *total);

#endif
