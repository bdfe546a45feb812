/*
 * A process lives on when its main thread exits, but /proc/PID then has no descriptors, memory, mounts or executable.
 * /proc/TID of any other thread still has them. All ids are those that votesim sees.
 */
#ifndef SIM_MACHINE_LIVING_THREAD_H
#define SIM_MACHINE_LIVING_THREAD_H

#include <sys/types.h>

/* The id under which /proc describes the process. It is `pid` while the main thread lives, or if no thread does. */
pid_t living_thread_of(pid_t pid);
/* The main thread must be about to exit. Returns when the kernel has finished that. */
void await_main_thread_exit(pid_t pid);

#endif
