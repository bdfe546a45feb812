/* What in a node's /etc is the scenario's: its name, the addresses of all nodes, corosync.conf. */
#ifndef SIM_MACHINE_NODE_ETC_FILES_H
#define SIM_MACHINE_NODE_ETC_FILES_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/scenario/scenario.h"

/* `store`: the folder that its /etc is in; `reload`: which corosync.conf, as for scenario_conf(). False: errno. */
bool settings_write(const struct scenario *scenario, uint32_t node, uint32_t reload, const char *store);
/* That file alone, anew. */
void settings_reload(const struct scenario *scenario, uint32_t node, uint32_t reload, const char *store);

/* Of the server that quorum devices ask. */
const char *etc_qnetd_address(const struct scenario *scenario);

/* In the node's own tree: the key and the directories that the corosync.conf of a real daemon names. */
void settings_place(const struct scenario *scenario);

#endif
