/* votesim's side of the interface to the programs' library (../syscalls/network_calls.h). */
#ifndef SIM_MACHINE_NETWORK_NETWORK_SERVER_H
#define SIM_MACHINE_NETWORK_NETWORK_SERVER_H

#include "sim/machine/network/network_stack.h"

/* Handles what programs have written or closed. Returns the result of the last message in the outbox. */
long server_collect(struct node_network *network);
/* Returns the result of the call. */
long server_answer(struct node_network *network, struct network_call *call);

#endif
