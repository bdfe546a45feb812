/*
 * libqb's server names a connection's shared memory after two pids, a descriptor and six random letters. It runs in
 * votesim, so all of these are the host's, and clients print the name in their debug lines. libqb has no way to set the
 * name, so its calls of snprintf() and mkdtemp() are redirected.
 */
#ifndef SIM_PROGRAMS_COROSYNC_IPC_NAMES_H
#define SIM_PROGRAMS_COROSYNC_IPC_NAMES_H

#include <stdint.h>

/* After libqb was loaded. From now on the names follow the seed. */
void ipc_names_install(uint64_t seed);
/* Before libqb accepts a client. `pid` is the one on its node. */
void ipc_names_set_client(uint32_t pid, uint32_t connection);

#endif
