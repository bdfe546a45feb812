/*
 * Runs Pacemaker on virtual nodes, and reports to the world where resources run, which nodes are fenced, and what
 * Pacemaker logs.
 *
 * Open it in the process that owns the run's namespaces. No function here blocks.
 */
#ifndef SIM_PROGRAMS_PACEMAKER_PACEMAKER_H
#define SIM_PROGRAMS_PACEMAKER_PACEMAKER_H

#include <stddef.h>
#include <stdint.h>

#include "sim/machine/node_namespaces.h"
#include "sim/scenario/scenario.h"
#include "sim/world/outside.h"

struct pacemaker;

struct pacemaker_plan {
	const struct scenario *scenario;
	const char *directory;                                    /* of the scenario file */
	bool no_aslr;                                             /* disable address space randomization */
	void (*emit)(void *ctx, const struct incoming *incoming); /* the callee sets the time */
	void *ctx;
};

/* Returns NULL on failure, with a one-line error. */
struct pacemaker *pacemaker_open(const struct pacemaker_plan *plan, char *error, size_t error_size);
void pacemaker_close(struct pacemaker *pacemaker);
/* Hook that mounts Pacemaker's files in a node's mount namespace; ctx is the struct pacemaker. */
bool pacemaker_mount(void *ctx, uint32_t node, char *error, size_t error_size);

/* Starts pacemakerd on the node unless it is running. */
bool pacemaker_start(struct pacemaker *pacemaker, uint32_t node, const struct machine *machine, char *error,
		     size_t error_size);
/* Updates the cluster state from which requests of stub agents are answered. */
void pacemaker_observe(struct pacemaker *pacemaker, const struct world_view *view,
		       const struct observation *observation);
/* The pid of pacemakerd on the node; 0 if it is not running. */
pid_t pacemaker_pid(const struct pacemaker *pacemaker, uint32_t node);
/* Requests a clean shutdown, which moves resources away first. IN_STOPPED follows when pacemakerd has exited. */
void pacemaker_stop(struct pacemaker *pacemaker, uint32_t node);
/* Call after all processes on the node were killed. */
void pacemaker_node_killed(struct pacemaker *pacemaker, uint32_t node);

/* Marks the node's Pacemaker as busy, because corosync has sent it something to react to. */
void pacemaker_wake(struct pacemaker *pacemaker, uint32_t node, uint64_t now_ns);
/* Emits pending inputs; `has_events` is from process_any_activity(). True if a process may now be unblocked. */
bool pacemaker_collect(struct pacemaker *pacemaker, bool has_events, uint64_t now_ns);
/* The next time at which pacemaker_collect() has work even if no process runs. */
uint64_t pacemaker_deadline_ns(const struct pacemaker *pacemaker);

#endif
