/* Where nodes have no namespaces: the calls that would reach the host's devices, kernel settings or init are refused. */
#ifndef SIM_MACHINE_SYSCALLS_HOST_GUARD_H
#define SIM_MACHINE_SYSCALLS_HOST_GUARD_H

#include "sim/machine/syscalls/turn.h"

/* 0: the call may be made; else -errno. */
long host_guard_refusal(long number, const long with[6]);

#endif
