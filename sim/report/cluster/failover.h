/*
 * How long nobody goes on after a failure, and whether that is longer than what runs on the cluster can wait.
 */
#ifndef SIM_REPORT_CLUSTER_FAILOVER_H
#define SIM_REPORT_CLUSTER_FAILOVER_H

#include "sim/report/cluster/page.h"

/* "up to 49.5 s", "until it heals": after that fault, with the server of a quorum device or `alone`. */
char *pauses_says(const struct page *page, enum fault fault, bool alone);
/* What the times are made of, in a sentence. */
char *pauses_why(const struct page *page);
/* When a watchdog of what runs on the cluster resets nodes that cannot go on; 0: nobody knows. */
uint64_t pauses_watchdog_ns(const struct page *page);
/* One more warning where the software's watchdog can run out in that time. */
void pauses_warn(struct page *page);

#endif
