/*
 * What a run of real daemons has shown, for a search that learns: how many datagrams a node sends as it returns after a failure,
 * until it has nothing new to say. Their length tells kinds apart: totem's token, its join, the messages of a sync. In later
 * runs nodes die after one of these.
 */
#ifndef SIM_SEARCH_SWARM_DAEMON_SIGNATURES_H
#define SIM_SEARCH_SWARM_DAEMON_SIGNATURES_H

#include "sim/search/swarm/learning.h"
#include "sim/stage/inputs.h"

/* Of a node in a step of the run, in which it returns after that kind of failure. The discovery has no run yet; its events are these
 * datagrams. */
void daemon_signature_add(const struct inputs *inputs, uint32_t node, uint32_t step, uint32_t failure,
			  struct discoveries *discoveries);

#endif
