/* Futexes, on which all locks of C libraries and languages stand. */
#ifndef SIM_MACHINE_SYSCALLS_FUTEXES_H
#define SIM_MACHINE_SYSCALLS_FUTEXES_H

#include "sim/machine/syscalls/turn.h"

/* How many were woken, of threads that wait at that address. */
long futex_wake(uint64_t address, bool is_private, uint32_t bits, uint32_t most);
/* futex(2). */
long answer_futex(ucontext_t *context, long number, const long with[6]);

#endif
