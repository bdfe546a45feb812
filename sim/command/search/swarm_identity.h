/*
 * A digest of everything that determines the runs of votesim swarm. A findings file stores it, because the same run
 * numbers mean different runs with another seed, configuration or build of corosync. Paths are excluded, since a
 * campaign's workers keep their files elsewhere.
 *
 * The first digest covers the scenario as this build writes it, so comments do not count. A later build may write it
 * differently, and then recognizes the search by the second, which covers the bytes of the user's files. Releases up
 * to 1.0.1 stored only the first: harness/tests/search/test_released_findings.py fails if it changes for their files.
 */
#ifndef SIM_COMMAND_SEARCH_SWARM_IDENTITY_H
#define SIM_COMMAND_SEARCH_SWARM_IDENTITY_H

#include "sim/command/search/swarm_output.h"

/* scenario: NULL for random clusters. */
struct search_identity swarm_identity(const struct swarm_command *command, const struct scenario *scenario);

#endif
