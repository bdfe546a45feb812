/*
 * Delivering SIGSYS and returning from it costs more than most calls. So where libc makes a frequent call with
 * `mov $number, %eax; syscall`, the `mov` is replaced by a jump into this library. The call is then handled as before, and
 * the `syscall` stays in place for restarts. glibc 2.41 makes all cancellable calls from one place, so those still trap.
 *
 * Blocking and unblocking signals is most of the remaining cost. While a thread has the turn, hardly anything but its own
 * calls can signal it. So a call that raises no signal leaves them unblocked, unless it has to wait.
 */
#ifndef SIM_MACHINE_SYSCALLS_DIRECT_CALLS_H
#define SIM_MACHINE_SYSCALLS_DIRECT_CALLS_H

#include <ucontext.h>

/* At program start. */
void direct_calls_start(void);
/* For each call that has raised SIGSYS, before it is handled. */
void direct_calls_count(const ucontext_t *context);

#endif
