/* Describes where the processes of a program are blocked, for a failure. Only with the system call engine. */
#ifndef SIM_MACHINE_WAITS_H
#define SIM_MACHINE_WAITS_H

#include <sys/types.h>

#include "sim/machine/syscalls/shared_state.h"

/*
 * Of this process and its process group, the newest first: "'cat' waits for input in read() of /tmp/answer". The caller
 * frees it.
 */
char *describe_waits(const struct shared *shared, pid_t pid);

#endif
