/* Calls that wait for time, for one of several things, or for other processes. */
#ifndef SIM_MACHINE_SYSCALLS_BLOCKING_CALLS_H
#define SIM_MACHINE_SYSCALLS_BLOCKING_CALLS_H

#include "sim/machine/syscalls/turn.h"

/* False: not such a call. */
bool answer_waiting(ucontext_t *context, long number, const long with[6], long *answer);

#endif
