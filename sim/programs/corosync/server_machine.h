/*
 * The quorum server's machine. To the sandbox it is one more virtual node, after the scenario's last one, with its own
 * name and address. Each function returns the scenario itself if the machine is not needed, and otherwise a copy with
 * that node, which lasts until the process exits.
 */
#ifndef SIM_PROGRAMS_COROSYNC_SERVER_MACHINE_H
#define SIM_PROGRAMS_COROSYNC_SERVER_MACHINE_H

#include "sim/scenario/scenario.h"

/* Adds the machine if real quorum devices need a corosync-qnetd. */
const struct scenario *server_machine_for_devices(const struct scenario *scenario);
/* Adds it, unless it exists, if programs of the scenario run on it. NULL: a node has its address; `why` has the error. */
const struct scenario *server_machine_for_programs(const struct scenario *scenario, char *why, size_t why_size);

#endif
