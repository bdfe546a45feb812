/*
 * "What if": a cluster that has started and settled, a few events, and who is quorate
 * then. Every answer comes from a run of full votequorum cores under the judge, in the
 * order in which real daemons speak (choice_token). Going back to a state that was marked is a copy.
 */
#ifndef SIM_SEARCH_EXPLORE_PROBE_H
#define SIM_SEARCH_EXPLORE_PROBE_H

#include "sim/search/explore/explore.h"
#include "sim/search/findings/search_finding.h"
#include "sim/conf/conf.h"
#include "sim/world/observe.h"

struct probe;
struct probe_mark; /* a state to go back to; owned by who asked for it */

/* All nodes up and settled. scenario: its cluster, totem and network count, its steps do
 * not; it must outlive the probe. steps_max: events between two probe_restart(). */
struct probe *probe_create(const struct scenario *scenario, uint32_t steps_max);
/* The same with corosync-qdevice on each node and corosync-qnetd beside them, which go by their own clocks
 * (sim/world/qnetd/qdevice.h). NULL: there are none, as above. */
struct probe *probe_create_with_device(const struct scenario *scenario, const struct probe_service *service,
				       uint32_t steps_max);
/* The same, and `watch` observes all that happens. */
struct probe *probe_create_watched(const struct scenario *scenario, const struct probe_service *service,
				   const struct observer *watch, uint32_t steps_max);
void probe_destroy(struct probe *probe);

/* Why a daemon refused to start, in corosync's words, and which node's; NULL: all are up. */
const char *probe_refusal(const struct probe *probe, uint32_t *node);
/* What daemons would log at start: bit 1u << enum vq_notice. */
uint32_t probe_notices(const struct probe *probe);

/* All steps since every node has started, the devices' calls (by clients at each node) among them; valid until the next
 * call, but for what the caller's own steps point to. */
const struct step *probe_script(const struct probe *probe, uint32_t *count);

/* Back to the start. */
void probe_restart(struct probe *probe);
/* Let one event happen and the cluster settle. What the step points to must stay until probe_restart(). */
void probe_do(struct probe *probe, const struct step *step);
/* The same with another event that comes in its midst, soon->after_ns later. */
void probe_do_both(struct probe *probe, const struct step *step, const struct step *soon);

struct probe_mark *probe_mark(const struct probe *probe);
void probe_return(struct probe *probe, const struct probe_mark *mark);
void probe_mark_free(struct probe_mark *mark);

/* By node; valid until the next call. */
const struct explore_node *probe_nodes(struct probe *probe);
/* Until the token next circulates. The start ends later than its last ring if it waits for further links of knet. */
uint64_t probe_until_token_ns(const struct probe *probe);
/* How many components are quorate. */
uint32_t probe_quorate(struct probe *probe);
/* getinfo of a node that is up; false: it is down. */
bool probe_getinfo(const struct probe *probe, uint32_t node, struct vq_info *info);
/* The first verdict since the start that is the same; NULL: none. */
const struct verdict *probe_verdict(const struct probe *probe, const struct verdict *breach);
/* All that were told on the way here, one of each kind, in order; valid until the next call. */
const struct verdict *probe_verdicts(const struct probe *probe, uint32_t *count);
/* Of the state: the same, whatever way led to it. */
void probe_hash(const struct probe *probe, uint64_t hash[2]);

#endif
