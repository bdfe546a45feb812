/* Who was in each ring, from what stands around it in the log. */
#ifndef SIM_ADMIN_LOGS_RINGS_H
#define SIM_ADMIN_LOGS_RINGS_H

#include "sim/admin/logs/fact.h"

/* Fills in list and failed of each ring, and joins lists that took several lines. */
void rings_finish(struct log_record *record, struct log_source *source);

#endif
