/*
 * The time stamp counter, which programs read without a system call: Go seeds its scheduler from it. RDTSC and RDTSCP
 * are made to raise SIGSEGV, and the handler answers from virtual time. So this library owns SIGSEGV, and keeps it
 * unblocked in the kernel; the program's own action and mask for it are emulated.
 */
#ifndef SIM_MACHINE_SYSCALLS_TSC_H
#define SIM_MACHINE_SYSCALLS_TSC_H

#include "sim/machine/syscalls/signals.h"

/* At program start. Threads and children inherit the trap. */
void tsc_trap_start(void);
/* Around exec(): the dynamic linker reads the counter before there is a handler. */
void tsc_before_exec(void);
void tsc_after_failed_exec(void);

/* The kernel's mask for a program's mask. */
static inline uint64_t kernel_signal_mask(uint64_t blocked)
{
	return blocked & ~(SIGNAL_BIT(SIGSYS) | SIGNAL_BIT(SIGSEGV));
}

#endif
