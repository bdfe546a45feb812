/*
 * Virtual time stands still while a thread runs, so a thread that never blocks is delayed. The delays grow with the
 * length of its spin, which keeps a long spin cheap. `call` names the function for messages. All preserve errno.
 */
#ifndef SIM_MACHINE_PRELOAD_PRELOAD_SPIN_H
#define SIM_MACHINE_PRELOAD_PRELOAD_SPIN_H

#include <sys/types.h>

/* A call that may be part of real work. */
void spin_count_call(const char *call);
/* A call that only looks for work. */
void spin_count_poll(const char *call);
/* A read or write counts as a poll unless it has moved bytes. Returns `result`. */
ssize_t spin_count_transfer(const char *call, ssize_t result);
/* The thread has blocked of its own accord. */
void spin_count_wait(void);

#endif
