/* All logs on one clock. */
#ifndef SIM_LOGS_LOG_CLOCKS_H
#define SIM_LOGS_LOG_CLOCKS_H

#include "sim/logs/log_nodes.h"

/* Logs whose times bear no year and that lie around a New Year's Eve: January comes after December. */
void clock_one_year(struct log_record *record);
/* The rings that two nodes have in common came at the same time. */
void clock_align(struct members *members);

#endif
