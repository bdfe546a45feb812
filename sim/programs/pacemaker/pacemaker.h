/*
 * Pacemaker on virtual nodes: what it finds there, its begin and its end, and what becomes known of it: where each
 * resource runs, who is fenced, what its logs say.
 *
 * Opened in the process that has the run's own namespaces. Nothing here waits.
 */
#ifndef SIM_PROGRAMS_PACEMAKER_PACEMAKER_H
#define SIM_PROGRAMS_PACEMAKER_PACEMAKER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/machine/node_namespaces.h"
#include "sim/scenario/scenario.h"
#include "sim/world/outside.h"

struct pacemaker;

struct pacemaker_plan {
	const struct scenario *scenario;
	const char *folder;                                       /* of the scenario's file */
	bool same_addresses;                                      /* in memory, on each run */
	void (*tell)(void *ctx, const struct incoming *incoming); /* it has no time yet */
	void *ctx;
};

/* NULL: why, in one line. */
struct pacemaker *pacemaker_open(const struct pacemaker_plan *plan, char *why, size_t why_size);
void pacemaker_close(struct pacemaker *pacemaker);
/* struct backend_plan's furnish; ctx is the pacemaker. */
bool pacemaker_furnish(void *ctx, uint32_t node, char *why, size_t why_size);

/* pacemakerd begins there, unless it runs. False: why. */
bool pacemaker_start(struct pacemaker *pacemaker, uint32_t node, const struct machine *machine, char *why,
		     size_t why_size);
/* What can be seen from outside the nodes, for those that ask. */
void pacemaker_see(struct pacemaker *pacemaker, const struct world_view *view, const struct observation *observation);
/* It is to end, and moves its resources away before: IN_STOPPED tells when it has. */
/* pacemakerd's id on the node; 0: it does not run. */
pid_t pacemaker_process(const struct pacemaker *pacemaker, uint32_t node);
void pacemaker_stop(struct pacemaker *pacemaker, uint32_t node);
/* Everything on the node was killed. */
void pacemaker_cut(struct pacemaker *pacemaker, uint32_t node);

/* The cluster tells it something: it will have to decide. */
void pacemaker_stir(struct pacemaker *pacemaker, uint32_t node, uint64_t now_ns);
/* Tells what has come since; `has_news`: process_any_activity(). True: there was something, and it may have let programs go on. */
bool pacemaker_collect(struct pacemaker *pacemaker, bool has_news, uint64_t now_ns);
/* When something comes that no program does. */
uint64_t pacemaker_due_ns(const struct pacemaker *pacemaker);

#endif
