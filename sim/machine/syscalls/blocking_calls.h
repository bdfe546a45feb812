/*
 * System calls that sleep or multiplex: nanosleep, poll, select, epoll, signal waits, System V and POSIX IPC. None
 * blocks in the kernel. Each is retried with a zero timeout, and the thread yields its turn between attempts.
 */
#ifndef SIM_MACHINE_SYSCALLS_BLOCKING_CALLS_H
#define SIM_MACHINE_SYSCALLS_BLOCKING_CALLS_H

#include "sim/machine/syscalls/turn.h"

/* False: the system call is not one of these. */
bool handle_blocking_call(ucontext_t *context, long number, const long args[6], long *result);

#endif
