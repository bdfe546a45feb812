/* For a rule that compares instances: what each was last sent, and what it printed. */
#ifndef SIM_REPORT_WORDS_INSTANCE_TABLE_H
#define SIM_REPORT_WORDS_INSTANCE_TABLE_H

#include "sim/stage/run.h"

/* Each row has an instance (in its first row only), a time and an event, which two or more spaces separate.
 * end: the first event after the verdict. The caller frees the text. */
char *instance_table(const struct run_result *result, const struct verdict *verdict, const struct account_event *end);

#endif
