/* Reads coverage.json back, for votesim coverage. */
#ifndef SIM_REPORT_COVERAGE_STORED_TOTAL_H
#define SIM_REPORT_COVERAGE_STORED_TOTAL_H

#include "sim/base/json_document.h"
#include "sim/report/coverage/total.h"

/* Adds all but the code. `directory` has the file. If `json` turns out to be damaged, the total is incomplete. */
void coverage_total_read(struct coverage_total *total, struct json_document *json, const char *directory);

#endif
