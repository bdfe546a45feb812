/*
 * What operators do to a cluster, for a scenario that has a program with `client_rules`.
 *
 * Such an event has lasting effects, and a client may exit because of it. The scenario's expectations were not written for
 * that, so an operator's plan follows the last step. Its events are the inject_faults of the plan. Unlike other faults,
 * they do not end by themselves: a node that has left stays away until an event with `is_repair` starts it.
 *
 * An event is left out if it is impossible or reckless in the state that the earlier ones have left. So each part of a
 * plan is a valid plan, which shrinking and branching rely on.
 */
#ifndef SIM_SEARCH_SWARM_OPERATOR_EVENTS_H
#define SIM_SEARCH_SWARM_OPERATOR_EVENTS_H

#include "sim/search/swarm/inject_builder.h"

#define OPERATOR_STEPS_MAX 3u /* besides those of the events: two before them, and the last wait */

/* The `amount` of INJECT_RELOAD and of INJECT_SET_EXPECTED. */
enum operator_change { CHANGE_LOWERS = -1, CHANGE_NOTHING, CHANGE_RAISES };

struct operated_cluster { /* the sets of nodes are bit masks */
	const struct scenario *scenario;
	const struct vq_config *config; /* at the end of the scenario's own steps */
	uint32_t listed;                /* in the nodelist */
	uint32_t startable;
	uint32_t up, unpowered;
	uint32_t paused; /* by the scenario's own steps; they resume before the first event */
	uint32_t added;  /* the node that a reload may add; 0: none may be */
	bool is_split;
	bool is_forced; /* a minority may have quorum, so a partition would be the operator's error */
};

/* ---- operator_cluster.c ---- */

/* Is it a client that events can be aimed at? */
bool operator_is_client(const struct scenario *scenario, uint32_t program);
/* Why no plan can have this kind of the operators' events; NULL if one can. */
const char *operator_obstacle(const struct inject_target *target, enum inject_kind kind);
struct operated_cluster operated_cluster_of(const struct scenario *scenario);
/* False: the event is left out, and the state stays as it is. */
bool operated_cluster_apply(struct operated_cluster *cluster, const struct inject_fault *event);
uint32_t operated_votes(const struct operated_cluster *cluster, uint32_t nodes);
/* After this time without an event, each deadline of the scenario's rules and properties has passed. */
uint64_t operator_patience_ns(const struct scenario *scenario);

/* ---- operator_plan.c ---- */

/* The plan that a run has for when its others find nothing. False: it has none. */
bool operator_draw(const struct inject_target *target, uint64_t seed, const struct run_name *run,
		   struct inject_plan *plan);

/* ---- operator_steps.c ---- */

/* Appends the steps of such a plan. */
void operator_add_steps(struct inject_builder *builder, const struct inject_plan *plan);

#endif
