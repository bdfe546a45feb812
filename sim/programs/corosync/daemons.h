/*
 * The real corosync on virtual nodes: the daemon, an observer beside each that tells what it says of the cluster, and a
 * process for each client of the scenario.
 */
#ifndef SIM_PROGRAMS_COROSYNC_DAEMONS_H
#define SIM_PROGRAMS_COROSYNC_DAEMONS_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/machine/engine.h"
#include "sim/machine/node_namespaces.h"
#include "sim/world/outside.h"
#include "sim/world/participant.h"

struct daemons_plan {
	const struct scenario *scenario;
	const struct machine *machines;
	struct engine *clock;
	const char *folder; /* seen from which a path to corosync is meant */
	bool same_addresses;
	void (*tell)(void *ctx, const struct incoming *incoming);
	void *ctx;
};

struct daemons;

/* NULL: why not. */
struct daemons *daemons_open(const struct daemons_plan *plan, char *why, size_t why_size);
void daemons_close(struct daemons *daemons);
/* The node's machine is on, unless that is what happens to it. */
void daemons_hear(struct daemons *daemons, enum node_news news, uint32_t node);
/* The node's machine goes off, and waits for its processes to be gone. */
void daemons_cut(struct daemons *daemons, uint32_t node);
/* A step begins: it may replace disks. */
void daemons_see(struct daemons *daemons, const struct step *step);
/* The node's daemon is to have no turn any more, and is dead for the world when that next hears of it. */
void daemons_kill(struct daemons *daemons, uint32_t node);
/* OUT_TELL */
void daemons_say(struct daemons *daemons, const struct outgoing *outgoing);
/* True: there was something. */
bool daemons_collect(struct daemons *daemons);

#endif
