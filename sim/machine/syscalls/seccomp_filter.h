/* Interception with a seccomp filter, for kernels without syscall user dispatch. */
#ifndef SIM_MACHINE_SYSCALLS_SECCOMP_FILTER_H
#define SIM_MACHINE_SYSCALLS_SECCOMP_FILTER_H

#include <stdint.h>

/* Linker symbols: the start of this library, and the end of its text. NOLINTNEXTLINE(bugprone-reserved-identifier) */
extern char __ehdr_start[] __attribute__((visibility("hidden"))), etext[] __attribute__((visibility("hidden")));

/*
 * The filter survives exec(), and exempts this library and the dynamic linker by address. Their addresses must
 * therefore be equal in all programs: ASLR is disabled, and this library is loaded first.
 */
void install_filter(uint64_t linker);

#endif
