/* Signatures of a run with instrumented programs, for a search that learns: the edges that their code has reached. */
#ifndef SIM_SEARCH_SWARM_EDGE_SIGNATURES_H
#define SIM_SEARCH_SWARM_EDGE_SIGNATURES_H

#include "sim/search/swarm/learning.h"
#include "sim/stage/code_edges.h"

/*
 * Adds each edge with the number of events after which it was reached, but no run number. steps_after[N] is the number
 * of steps up to the end of N events, for N up to event_count, which is also the most that a discovery gets.
 */
void edge_signatures_add(const struct code_edges *edges, const uint32_t *steps_after, uint32_t event_count,
			 struct discoveries *discoveries);

#endif
