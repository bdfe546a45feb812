/* A short terminal summary of what the user's scenarios cover and what they miss. */
#ifndef SIM_REPORT_COVERAGE_COVERAGE_SUMMARY_H
#define SIM_REPORT_COVERAGE_COVERAGE_SUMMARY_H

#include <stdio.h>

#include "sim/report/coverage/total.h"

void coverage_print_summary(FILE *to, const struct coverage_total *total);

#endif
