/* Routes each system call as syscall_table.h prescribes, and declares the handlers that the table names. */
#ifndef SIM_MACHINE_SYSCALLS_DISPATCH_H
#define SIM_MACHINE_SYSCALLS_DISPATCH_H

#include "sim/machine/syscalls/turn.h"

/* Returns the call's result, or -errno. */
typedef long syscall_handler(ucontext_t *context, long number, const long args[6]);
/* Begins the definition of a handler that does not use all of its parameters. */
#define SYSCALL_HANDLER(name)                                                                       \
	long name(__attribute__((unused)) ucontext_t *context, __attribute__((unused)) long number, \
		  __attribute__((unused)) const long args[6])

#define EMULATED(number, name, handler) syscall_handler handler;
#include "sim/machine/syscalls/syscall_table.h"

#define SYSCALL_NUMBERS 512 /* all in the table are lower */

syscall_handler dispatch_syscall, pass_to_kernel;
/* Is its row PASSED? */
bool syscall_is_passed(long number);

#endif
