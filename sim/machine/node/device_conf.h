/*
 * Adapts a node's corosync.conf for a real corosync-qdevice. Heuristics commands are replaced by one whose result the
 * scenario controls, so a configuration file never runs a command.
 */
#ifndef SIM_MACHINE_NODE_DEVICE_CONF_H
#define SIM_MACHINE_NODE_DEVICE_CONF_H

#include <stddef.h>

#include "sim/scenario/scenario.h"

/* The heuristics fail while this file exists. */
#define HEURISTICS_FAIL_FILE "/run/votesim-heuristics-fail"
/* Holds the seconds that they take; without it, they return at once. */
#define HEURISTICS_DELAY_FILE "/run/votesim-heuristics-take"

/*
 * Does the device use TLS to qnetd? Without a net.tls setting: yes for a user's corosync.conf, no for a generated
 * one.
 */
bool device_has_tls(const struct scenario *scenario);
/* Frees `text`, and returns the adapted text. */
char *device_conf(const struct scenario *scenario, char *text, size_t *size);

#endif
