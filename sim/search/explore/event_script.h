/* The scenario of an exhaustive search: all nodes start at once, and the search writes its events into the later steps. */
#ifndef SIM_SEARCH_EXPLORE_EVENT_SCRIPT_H
#define SIM_SEARCH_EXPLORE_EVENT_SCRIPT_H

#include "sim/base/arena.h"
#include "sim/scenario/scenario.h"

#define EXPLORE_CLIENT "caller" /* who makes the calls of events, at each node */

struct probe_service {                    /* quorum devices that vote by themselves, and their server */
	const struct conf_device *device; /* what they read of the files; NULL: there are none */
	bool lost;                        /* once all nodes are up the server dies, for good */
};

struct event_script {
	struct scenario scenario;
	struct step *steps;
	uint32_t first_event; /* the index of its step */
	struct arena arena;
};

/*
 * cluster: its nodes, totem and network count, and must outlive the script. service: may be NULL. has_calls: each node
 * gets a client, whose index is the node's. The last step is for no event, so that a run never ends.
 */
void event_script_open(struct event_script *script, const struct scenario *cluster,
		       const struct probe_service *service, bool has_calls, uint32_t events_max);
void event_script_close(struct event_script *script);

/* What the devices of a cluster read if they vote by themselves: those of a corosync.conf do, and those of a scenario
 * that has a server. NULL: there are none. */
const struct conf_device *served_device(const struct scenario *scenario);

#endif
