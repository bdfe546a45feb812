/* The events that a search tries, as steps of a scenario. */
#ifndef SIM_SEARCH_EXPLORE_EVENTS_H
#define SIM_SEARCH_EXPLORE_EVENTS_H

#include "sim/search/explore/event_script.h"

#define EVENT_NODES_MAX 8u                         /* partitions of more nodes are too many to try all */
#define EVENT_WAIT_NS (60ull * 1000 * SCENARIO_MS) /* beyond every timer's default */

struct events {
	uint32_t count, node_count;
	struct step *steps;
	struct arena arena; /* what steps point to */
	uint32_t *marks;    /* of the next event, while they are made */
};

/* marks, by node: for a partition the number of its group, otherwise whether the event hits it. */
struct step event_step(struct arena *arena, enum verb verb, const uint32_t *marks, uint32_t node_count);

enum {
	EVENTS_DEVICE =
		1, /* a client registers the quorum device, and votes yes or no; it falls silent as time passes */
	EVENTS_ADMIN = 2,  /* setexpected to each number up to the sum of the votes, setvotes, cancel_wait_for_all */
	EVENTS_SERVER = 4, /* faults of devices that vote by themselves, and of their server */
};

/* Crash, stop and start of each node, every partition of the nodes, a heal, and time. node_count <= EVENT_NODES_MAX. */
void events_make(struct events *events, uint32_t node_count);
/* These, and the `further` ones at each node. A call is made by the client whose index is the node's. */
void events_make_for(struct events *events, const struct scenario *scenario, uint32_t further);
/* EVENTS_DEVICE when the scenario's configuration has a quorum device, else 0. */
uint32_t events_called_for(const struct scenario *scenario);
/* Those of events_make(), of any number of nodes, at least 1: all of it up to EVENT_ALL_NODES nodes (true is
 * returned), up to EVENT_NODES_MAX only partitions in two, beyond those of some nodes: the
 * lowest, the highest, halves, and sets of nodes that crash and start at once. */
#define EVENT_ALL_NODES 6u
bool events_make_some(struct events *events, uint32_t node_count);
void events_free(struct events *events);

#endif
