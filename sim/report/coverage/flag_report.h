/* Flag coverage, the first figure of the coverage report: for the terminal and for coverage.json. */
#ifndef SIM_REPORT_COVERAGE_FLAG_REPORT_H
#define SIM_REPORT_COVERAGE_FLAG_REPORT_H

#include <stdio.h>

#include "sim/base/json_text.h"
#include "sim/report/coverage/total.h"

/* The figure, a line for each value of the flags, and a command for the first gap. */
void flag_report_print(FILE *to, const struct coverage_total *total);
/* The key "behaviours" of an open object. */
void flag_report_json(struct json *json, const struct coverage_total *total);

#endif
