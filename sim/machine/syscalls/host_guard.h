/* For nodes without namespaces: refuses system calls that would reach the host's devices, kernel settings or init. */
#ifndef SIM_MACHINE_SYSCALLS_HOST_GUARD_H
#define SIM_MACHINE_SYSCALLS_HOST_GUARD_H

#include "sim/machine/syscalls/turn.h"

/* 0 if the call is allowed, else -errno. */
long host_guard_check(long number, const long args[6]);

#endif
