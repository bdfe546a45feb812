/*
 * What votesim 1 stored, and did not name a transport in. Its default was udpu, so such a file runs on udpu here too: a
 * recording would otherwise show other rings, and a finding could look fixed. Each file that votesim writes now names its
 * transport, so only older ones are affected. A hand-written scenario was meant for a real cluster, and gets today's default.
 */
#ifndef SIM_SCENARIO_VERSION_1_H
#define SIM_SCENARIO_VERSION_1_H

#include <stddef.h>

#include "sim/scenario/scenario.h"

/* Gives the scenario the transport that votesim 1 chose for it, and starts its boot programs at once, as that did. */
void version_1_pin(struct scenario *scenario);
/* The same, if a command of votesim 1 has generated it. `text` is its file if the scenario comes first there; else NULL. */
void version_1_migrate_generated(struct scenario *scenario, const char *text, size_t size);

#endif
