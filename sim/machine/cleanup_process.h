/* A process that outlives a run, and cleans up after it, even if votesim is killed. It keeps the lock of host_lock.h. */
#ifndef SIM_MACHINE_CLEANUP_PROCESS_H
#define SIM_MACHINE_CLEANUP_PROCESS_H

#include <sys/types.h>

/* The process calls `clean` when the caller has exited, or has called cleanup_finish(). */
void cleanup_start(void (*clean)(void));
/* 0: it has not been started. */
pid_t cleanup_pid(void);
/* Returns when it has exited. */
void cleanup_finish(void);

#endif
