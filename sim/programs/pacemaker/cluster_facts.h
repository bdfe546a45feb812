/* What is true of the cluster, for stand-ins that ask: seen from outside the nodes. */
#ifndef SIM_PROGRAMS_PACEMAKER_CLUSTER_FACTS_H
#define SIM_PROGRAMS_PACEMAKER_CLUSTER_FACTS_H

#include "sim/world/observe.h"

struct facts;

struct facts *facts_new(const struct scenario *scenario);
void facts_free(struct facts *facts);
void facts_see(struct facts *facts, const struct world_view *view, const struct observation *observation);

/* What sbd asks: may the node go on? It has quorum, its Pacemaker has not failed, and none that it hears waits for it to reset
 * itself. Before its corosync says anything neither is true. */
bool facts_is_sound(const struct facts *facts, uint32_t node);
bool facts_is_unsound(const struct facts *facts, uint32_t node);
/* One step that ends all nodes takes the electricity, too, until each is started again. */
bool facts_has_mains(const struct facts *facts, uint32_t node);
/* Has a node in reach newer data of this promotable resource? */
bool facts_is_older(const struct facts *facts, const char *resource, uint32_t node);
/* The node that promoted it last; UINT32_MAX: none has. */
uint32_t facts_last_primary(const struct facts *facts, const char *resource);

#endif
