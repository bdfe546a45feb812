/* Rewrites a sanitizer's report as one line that has source lines, and no address or pid. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_SANITIZER_REPORT_H
#define SIM_PROGRAMS_INSTRUMENTED_SANITIZER_REPORT_H

#include "sim/base/text_set.h"
#include "sim/world/log_flags.h"
#include "sim/world/outside.h"

#define SANITIZER_SUMMARY "SUMMARY: " /* starts the last line of a report */

bool sanitizer_report_begins(const char *line);
/* The line without its pid and its addresses. The caller frees it. */
char *sanitizer_scrub(const char *line);

/*
 * Replaces the raw text of an IN_LOG with LOG_SANITIZER, whose first line is the program's name, by the form that
 * sim/world/log_flags.h describes, and completes its flags. `places` holds those of the run's earlier reports. Returns the
 * new text, which the caller frees.
 */
char *sanitizer_report_rewrite(struct incoming *input, struct texts *places);

#endif
