/* Draws timed faults: those that are aimed at a program, at some moment of a step in which time passes. */
#ifndef SIM_SEARCH_SWARM_INJECT_TIMED_H
#define SIM_SEARCH_SWARM_INJECT_TIMED_H

#include "sim/search/swarm/inject.h"

/* Appends the faults of that run to the plan: none if no named program runs where a fault can go. */
void inject_draw_timed(const struct inject_target *target, uint64_t seed, uint64_t run, struct inject_plan *plan);
/* Other faults prefer the holder of a role. If there are several programs, the first turns kill each a few times. */
void inject_draw_kill(const struct inject_target *target, uint64_t seed, uint64_t turn, struct inject_plan *plan);

#endif
