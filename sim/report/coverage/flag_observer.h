/* Counts the flag behaviours that a run exercises, from its observations alone. */
#ifndef SIM_REPORT_COVERAGE_FLAG_OBSERVER_H
#define SIM_REPORT_COVERAGE_FLAG_OBSERVER_H

#include "sim/world/observe.h"

/* The counters only grow, so two copies give the changes between them. */
struct flag_node {
	uint64_t ring_seq;
	uint32_t members, rings, joins, leaves;
	uint32_t became[2]; /* inquorate, quorate */
	bool quorate, in_sync;
};

struct flag_observer;

/* counts: one for each of flag_behaviours[], then of next_behaviours[]. It and the scenario outlive the observer. */
struct flag_observer *flag_observer_new(const struct scenario *scenario, uint32_t *counts);
void flag_observer_free(struct flag_observer *observer);
/* By node; flag_observe() keeps them up to date. */
const struct flag_node *flag_observer_nodes(const struct flag_observer *observer);
void flag_observe(struct flag_observer *observer, const struct world_view *view, const struct observation *seen);

#endif
