/* Flag coverage, the first figure of the coverage report: for the terminal and for coverage.json. */
#ifndef SIM_REPORT_COVERAGE_FLAG_REPORT_H
#define SIM_REPORT_COVERAGE_FLAG_REPORT_H

#include <stdio.h>

#include "sim/base/json_text.h"
#include "sim/report/coverage/total.h"

/*
 * The figure, a line for each value of the flags unless it is brief, and the command that closes all gaps. That writes
 * below `scenarios`, a directory of the run, so that the same run then includes them; NULL: there is none.
 */
void flag_report_print(FILE *to, const struct coverage_total *total, const char *scenarios, bool is_brief);
/* The key "behaviours" of an open object. */
void flag_report_json(struct json *json, const struct coverage_total *total);

#endif
