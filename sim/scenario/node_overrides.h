/* Nodes that are set up differently from the others (`overrides`), and which nodes can never join for such a reason. */
#ifndef SIM_SCENARIO_NODE_OVERRIDES_H
#define SIM_SCENARIO_NODE_OVERRIDES_H

#include "sim/scenario/scenario.h"

struct reader;
struct tree;

void read_overrides(struct reader *reader, const struct tree *tree);
/* Sets `island` of each node. Call once the cluster and the totem section are read. */
void find_islands(struct reader *reader);
/* Why a node with an island does not join: "it has ...". */
const char *island_reason(const struct scenario *scenario, uint32_t node);
/* Why one of the node's overrides does not keep it from joining, as users expect it to; NULL: there is no such one. */
const char *override_without_effect(const struct scenario *scenario, uint32_t node);

#endif
