/*
 * Runs the real corosync on virtual nodes: the daemon, a monitor process beside it that reports its view of the cluster,
 * and one process for each client of the scenario.
 */
#ifndef SIM_PROGRAMS_COROSYNC_DAEMONS_H
#define SIM_PROGRAMS_COROSYNC_DAEMONS_H

#include <stddef.h>

#include "sim/machine/engine.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/node_network.h"
#include "sim/world/participant.h"

struct daemons_plan {
	const struct scenario *scenario;
	const struct machine *machines;
	struct engine *engine;
	struct node_network *network;
	const char *directory; /* a relative path to corosync starts here */
	void (*on_input)(void *ctx, const struct incoming *incoming);
	void *ctx;
};

struct daemons;

/* NULL on error, with the message in `why`. */
struct daemons *daemons_open(const struct daemons_plan *plan, char *why, size_t why_size);
/* After the scenario of a session has grown. */
void daemons_add_clients(struct daemons *daemons);
void daemons_close(struct daemons *daemons);
/* OUT_NODE. For NODE_BOOTS the caller has powered the machine on. */
void daemons_node_event(struct daemons *daemons, enum node_news event, uint32_t node);
/* OUT_COMMAND */
void daemons_send(struct daemons *daemons, const struct outgoing *outgoing);
/* Kills and reaps all processes of the node. */
void daemons_power_off(struct daemons *daemons, uint32_t node);
/* Notes which disks the step wipes. */
void daemons_step_begins(struct daemons *daemons, const struct step *step);
/* Freezes the node's daemon at once; the next daemons_collect() kills it and reports that. */
void daemons_kill(struct daemons *daemons, uint32_t node);
/* Turns the output and the exits of the processes into inputs. Returns whether there were any. */
bool daemons_collect(struct daemons *daemons);
/*
 * Reports daemons that spin on their way to exit. If the run has used up its budget of system calls (call_budget.h), it
 * kills those, or else gives the run up, once. Returns whether there was an input.
 */
bool daemons_check_spins(struct daemons *daemons);
/* Then that check must run at each instant, so that the time of its report does not depend on the host (handoff.h). */
bool daemons_are_exiting(const struct daemons *daemons);
/* When to call that next; UINT64_MAX: never. */
uint64_t daemons_next_ns(const struct daemons *daemons);
/* Reports a process that has computed until it was preempted, if it is a daemon. */
void daemons_report_runaway(struct daemons *daemons, pid_t pid);

struct daemon_packets *daemons_packets(const struct daemons *daemons);

#endif
