/*
 * Signatures of a run with real programs, for a search that learns: the kinds of lines that daemons log and programs
 * print. Two lines are of one kind if they differ only in their numbers and paths.
 */
#ifndef SIM_SEARCH_SWARM_OUTPUT_SIGNATURES_H
#define SIM_SEARCH_SWARM_OUTPUT_SIGNATURES_H

#include "sim/search/swarm/learning.h"
#include "sim/stage/inputs.h"

/* Which steps the events of a run, or its injected faults, consist of. */
struct event_steps {
	const uint32_t *steps_after; /* by number of events, from 0 to `count`: the steps up to their end */
	uint32_t count;              /* a branch keeps at most this many events */
};

/* Adds each kind of line once, with the number of events after which it first appeared, but no run number. */
void output_signatures_add(const struct inputs *inputs, struct event_steps events, struct discoveries *discoveries);
/* Leaves out numbers, also hexadecimal ones, what separates them, and paths, which may have random parts. */
uint32_t line_signature(const char *line, size_t size);

#endif
