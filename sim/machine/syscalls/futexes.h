/*
 * futex(2), on which the locks of all C libraries and language runtimes are built. The wait queues are kept in the
 * thread slots instead of the kernel, so that the wake-up order is deterministic and timeouts use virtual time.
 */
#ifndef SIM_MACHINE_SYSCALLS_FUTEXES_H
#define SIM_MACHINE_SYSCALLS_FUTEXES_H

#include "sim/machine/syscalls/turn.h"

/* Returns the number of threads woken. */
long futex_wake(uint64_t address, bool is_private, uint32_t bits, uint32_t max_count);
long handle_futex(ucontext_t *context, long number, const long args[6]);

#endif
