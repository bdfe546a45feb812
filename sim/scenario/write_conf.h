/* Generates the corosync.conf of a scenario's node. */
#ifndef SIM_SCENARIO_WRITE_CONF_H
#define SIM_SCENARIO_WRITE_CONF_H

#include <stddef.h>

#include "sim/scenario/scenario.h"

/* The default host name of the quorum server. */
#define CONF_SERVER "qnetd"

/*
 * Returns a node's corosync.conf, which the caller frees. `reload` is as for scenario_conf(). A file supplied by the
 * user is returned verbatim until a reload changes it, followed by what the scenario's `totem` overrides.
 */
char *conf_write(const struct scenario *scenario, uint32_t node, uint32_t reload, size_t *size);

#endif
