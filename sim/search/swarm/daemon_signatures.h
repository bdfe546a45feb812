/*
 * The signature of a run with real daemons, for a search that learns: how many datagrams a node sends when it rejoins
 * after a fault, until only the traffic of an idle ring remains. Message types (totem's token, its join, the messages
 * of a sync) are distinguished by their length. Later runs crash nodes after one of those datagrams.
 */
#ifndef SIM_SEARCH_SWARM_DAEMON_SIGNATURES_H
#define SIM_SEARCH_SWARM_DAEMON_SIGNATURES_H

#include "sim/search/swarm/learning.h"
#include "sim/stage/inputs.h"

/*
 * Adds the signature of `node`, which rejoins in `step` after a fault of this kind (enum inject_kind). The discovery
 * has no run number yet; its `events` is the number of datagrams.
 */
void daemon_signature_add(const struct inputs *inputs, uint32_t node, uint32_t step, uint32_t fault_kind,
			  struct discoveries *discoveries);

#endif
