/* What a program learns of its machine through system calls: the same CPUs, memory and disk on every host. */
#ifndef SIM_MACHINE_SYSCALLS_HARDWARE_H
#define SIM_MACHINE_SYSCALLS_HARDWARE_H

#include "sim/machine/syscalls/turn.h"

/* At program start: undoes libc's rseq(2), through which the kernel would publish the host's CPU number. */
void unregister_rseq(void);
/* The lowest CPU in the calling thread's affinity mask. */
unsigned current_cpu(void);
/* tid 0: the caller. NULL: the node has no such thread. */
struct shared_thread *find_thread(uint32_t tid);

#endif
