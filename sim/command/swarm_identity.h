/*
 * A digest of everything that determines the runs of votesim swarm. A findings file stores it, because the same run
 * numbers mean different runs with another seed, configuration or build of corosync. Paths are excluded, since a
 * campaign's workers keep their files elsewhere.
 */
#ifndef SIM_COMMAND_SWARM_IDENTITY_H
#define SIM_COMMAND_SWARM_IDENTITY_H

#include "sim/programs/live_run.h"
#include "sim/search/swarm/swarm.h"

/* scenario: NULL for random clusters. */
uint64_t swarm_identity(const struct swarm_options *options, const struct scenario *scenario,
			const struct live_settings *live);

#endif
