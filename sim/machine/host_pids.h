/* A process normally reports its own pid in votesim's namespace. It cannot in a chroot, or if it is killed at once. */
#ifndef SIM_MACHINE_HOST_PIDS_H
#define SIM_MACHINE_HOST_PIDS_H

#include <sys/types.h>

#include "sim/machine/syscalls/shared_state.h"

/* The thread's host_pid, which is looked up in /proc if the slot lacks it. 0: it cannot be found. */
pid_t host_pid_of(const struct shared *shared, struct shared_thread *thread);
/* 0: unknown. */
ino_t pid_namespace_of(uint32_t pid);
/* A process's pid in its own namespace. 0: unknown. */
uint32_t innermost_pid(uint32_t pid);
/* The thread's own id in votesim's namespace. Its host_pid must be known. */
pid_t host_tid_of(const struct shared_thread *thread);

#endif
