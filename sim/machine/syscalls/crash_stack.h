/*
 * A thread whose stack has overflowed can report its crash only from an alternate signal stack. So each thread of the
 * scenario's programs has one of this library, unless it has set its own.
 */
#ifndef SIM_MACHINE_SYSCALLS_CRASH_STACK_H
#define SIM_MACHINE_SYSCALLS_CRASH_STACK_H

#include <signal.h>

struct shared_thread;

/* In the turn of the thread's creator, so that the address is deterministic. */
void crash_stack_map(const struct shared_thread *thread);
void crash_stack_install(void);
/* In the child of a fork, which has kept the stack of the parent's thread. */
void crash_stack_inherit(const struct shared_thread *parent);
/* The caller's; it has SS_DISABLE if there is none. */
stack_t crash_stack(void);

#endif
