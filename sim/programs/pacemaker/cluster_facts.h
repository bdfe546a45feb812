/* The true state of the cluster, from which requests of stub agents are answered. */
#ifndef SIM_PROGRAMS_PACEMAKER_CLUSTER_FACTS_H
#define SIM_PROGRAMS_PACEMAKER_CLUSTER_FACTS_H

#include "sim/world/observe.h"

struct facts;

struct facts *facts_new(const struct scenario *scenario);
/* The nodes run diskless sbd with this watchdog timeout. */
void facts_set_watchdog(struct facts *facts, uint32_t watchdog_s);
void facts_free(struct facts *facts);
void facts_observe(struct facts *facts, const struct world_view *view, const struct observation *observation);

/*
 * For sbd: a node is healthy if it is quorate, its Pacemaker has not failed, and no reachable DC has found it
 * unclean. Until corosync first reports quorum, it may be neither healthy nor unhealthy. Quorum counts only if
 * sbd trusts it (sim/cib/sbd_quorum.h).
 */
bool facts_is_healthy(const struct facts *facts, uint32_t node);
bool facts_is_unhealthy(const struct facts *facts, uint32_t node);
/* Whether the quorum device's sync_timeout keeps sbd from starting on this node. */
bool facts_sbd_cannot_start(const struct facts *facts, uint32_t node);
/* A step that crashes all nodes is a power outage: each node lacks mains power until it is started again. */
bool facts_has_mains(const struct facts *facts, uint32_t node);
/* Whether a reachable node has newer data for this promotable resource. */
bool facts_has_stale_data(const struct facts *facts, const char *resource, uint32_t node);
/* The node on which it was last promoted, or UINT32_MAX. */
uint32_t facts_last_primary(const struct facts *facts, const char *resource);

#endif
