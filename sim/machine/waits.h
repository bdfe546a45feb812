/* Describes where the processes of a program are blocked, for a failure. Only with the system call engine. */
#ifndef SIM_MACHINE_WAITS_H
#define SIM_MACHINE_WAITS_H

#include "sim/machine/syscalls/shared_state.h"

#define THREADS_SHOWN 3u

/* The newest thread first: "'cat' waits for input in read() of /tmp/answer". The caller frees it. */
char *describe_waits(const struct shared *shared, uint32_t program);

#endif
