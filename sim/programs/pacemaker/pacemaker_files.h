/* What Pacemaker finds on a node: files of the run's own, some in place of this machine's. */
#ifndef SIM_PROGRAMS_PACEMAKER_PACEMAKER_FILES_H
#define SIM_PROGRAMS_PACEMAKER_PACEMAKER_FILES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/machine/node/node_files.h"
#include "sim/programs/pacemaker/initial_cib.h"
#include "sim/machine/preload/shared_page.h"

#define PACEMAKER_FOLDER RUN_DIRECTORY "/pacemaker"
#define PACEMAKER_SOCKET PACEMAKER_FOLDER "/votesim" /* where agents ask */
#define PACEMAKER_ORDERS PACEMAKER_FOLDER "/orders"  /* beside the stand-in */
#define PACEMAKER_REAL PACEMAKER_FOLDER "/agents"    /* resource agents as they are, by PROVIDER/TYPE */

#define FURNITURE_ORDERER "votesim-agent" /* tells stand-ins what to do: orders.c */

/* Once a run: what all nodes share. agents: the user's folder, or NULL. False: why. */
bool furniture_make(const struct scenario *scenario, const struct disk_cib *cib, const char *agents, char *why,
		    size_t why_size);
/* In the node's own mount namespace, each time its machine comes up. */
bool furniture_place(char *why, size_t why_size);
/* Its log, as the calling process sees that. */
void furniture_log_path(uint32_t node, char path[NODE_PATH_MAX]);

#endif
