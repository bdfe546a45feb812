/* The process at the other end of a connection to the simulated corosync, as its node sees it. */
#ifndef SIM_PROGRAMS_COROSYNC_IPC_PEER_H
#define SIM_PROGRAMS_COROSYNC_IPC_PEER_H

#include <sys/types.h>

#include "sim/world/services/wire.h"

/* Sets *process to its pid in votesim's namespace. */
struct wire_peer ipc_identify_peer(int fd, pid_t *process);

#endif
