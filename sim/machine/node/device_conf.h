/* What a real quorum device reads of a node's corosync.conf, so that it can run on a virtual node. */
#ifndef SIM_MACHINE_NODE_DEVICE_CONF_H
#define SIM_MACHINE_NODE_DEVICE_CONF_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/scenario/scenario.h"

/* The commands of its heuristics fail while this file is there: steps say what they come to. */
#define HEURISTICS_FAIL_FILE "/run/votesim-heuristics-fail"
/* Seconds that they take; no such file: no time. */
#define HEURISTICS_DELAY_FILE "/run/votesim-heuristics-take"

/* Does it speak to its server by TLS? A file of the user's says so, or says nothing; a cluster of a scenario's own has no need. */
bool device_has_tls(const struct scenario *scenario);
/* text is freed. */
char *device_conf(const struct scenario *scenario, char *text, size_t *size);

#endif
