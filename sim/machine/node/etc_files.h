/* The files in a node's /etc that come from the scenario: hostname, machine-id, hosts, corosync.conf and its key. */
#ifndef SIM_MACHINE_NODE_ETC_FILES_H
#define SIM_MACHINE_NODE_ETC_FILES_H

#include <stdint.h>

#include "sim/scenario/scenario.h"

/* Writes them below `store`. `reload` selects the corosync.conf, as for scenario_conf(). False: errno. */
bool etc_files_write(const struct scenario *scenario, uint32_t node, uint32_t reload, const char *store);
/* Rewrites only corosync.conf. */
void etc_files_reload(const struct scenario *scenario, uint32_t node, uint32_t reload, const char *store);

const char *etc_qnetd_address(const struct scenario *scenario);

/* Called in the node's tree: creates the key file and the directories that a real daemon's corosync.conf names. */
void etc_files_create_daemon_paths(const struct scenario *scenario);

#endif
