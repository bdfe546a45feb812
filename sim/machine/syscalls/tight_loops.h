/* Busy waits without system calls. */
#ifndef SIM_MACHINE_SYSCALLS_TIGHT_LOOPS_H
#define SIM_MACHINE_SYSCALLS_TIGHT_LOOPS_H

#include "sim/machine/syscalls/turn.h"

#define LOOP_WAIT UINT64_MAX /* a duration that grows with the time that the loop has taken */

uint64_t add_to_hash(uint64_t hash, const void *bytes, size_t size);
/* Changes with each system call and each read of a clock. Loops that make those are slowed down elsewhere. */
uint64_t count_activity(void);
/* For a function of this library that the program has called directly. */
void wait_outside_call(uint64_t duration_ns);

#endif
