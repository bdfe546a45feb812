/* Failover time: how long no partition can work after a failure, and whether a watchdog expires in that time. */
#ifndef SIM_ADMIN_CLUSTER_REPORT_FAILOVER_H
#define SIM_ADMIN_CLUSTER_REPORT_FAILOVER_H

#include "sim/admin/cluster_report/page.h"

/* "up to 49.5 s", "until it heals". `alone`: while qnetd is down. */
const char *failover_time(const struct page *page, enum fault fault, bool alone);
/* Explains the times by the totem timeouts. */
const char *failover_explanation(const struct page *page);
/* The time after which the cluster software's watchdog can reset an inquorate node; 0 if unknown. */
uint64_t failover_watchdog_ns(const struct page *page);
/* Does that watchdog expire during the failover after a single crash? */
bool failover_outlasts_watchdog(const struct page *page);
/* Whatever the timers of the watchdog and of a quorum device. */
bool failover_always_resets(const struct page *page);
/* Adds a warning if that watchdog can expire during a failover. */
void failover_warn(struct page *page);
/* Shorter timeouts with which failover leaves a margin to the watchdog; false if there are none. */
bool failover_find_shorter(const struct page *page, struct totem *shorter);

#endif
