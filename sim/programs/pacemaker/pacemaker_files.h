/* The files that Pacemaker needs on a node. They are created for each run, and some are mounted over the host's. */
#ifndef SIM_PROGRAMS_PACEMAKER_PACEMAKER_FILES_H
#define SIM_PROGRAMS_PACEMAKER_PACEMAKER_FILES_H

#include <stddef.h>
#include <stdint.h>

#include "sim/machine/node/node_files.h"
#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/pacemaker/initial_cib.h"
#include "sim/machine/preload/shared_page.h"

#define PACEMAKER_DIR RUN_DIRECTORY "/pacemaker"
#define PACEMAKER_SOCKET PACEMAKER_DIR "/votesim"        /* see agent_protocol.h */
#define PACEMAKER_OVERRIDES PACEMAKER_DIR "/orders"      /* next to the stub agent */
#define PACEMAKER_REAL PACEMAKER_DIR "/" AGENT_REAL_NAME /* real resource agents, as PROVIDER/TYPE */

#define STUB_AGENT_COMMAND "votesim-agent" /* injects failures: agent/action_overrides.c */

/* Creates the files of all nodes, once per run. `agents` is the user's agent directory, or NULL. */
bool pacemaker_files_create(const struct scenario *scenario, const struct initial_cib *cib, const char *agents,
			    char *error, size_t error_size);
/* Call in the node's mount namespace, at each boot. */
bool pacemaker_files_mount(char *error, size_t error_size);
/* The path of the node's log, as seen from the calling process. */
void pacemaker_log_path(uint32_t node, char path[NODE_PATH_MAX]);

#endif
