/*
 * Signal handling. All signals are blocked while a system call is emulated, and are delivered when it returns; a
 * pending one ends an emulated wait as signal(7) describes. SIGSYS is reserved for interception.
 */
#ifndef SIM_MACHINE_SYSCALLS_SIGNALS_H
#define SIM_MACHINE_SYSCALLS_SIGNALS_H

#include <signal.h>

#include "sim/machine/syscalls/turn.h"

#define SIGNAL_BIT(number) (1ull << ((number)-1))

struct kernel_sigaction { /* the layout of rt_sigaction(2) */
	void *handler;
	unsigned long flags;
	void *restorer;
	uint64_t blocked;
};

/* Also unblocks SIGSYS. */
void install_sigsys_handler(void (*handler)(int, siginfo_t *, void *));
/* The result of an interrupted call. With SA_RESTART, arranges for the call to be repeated after the handler. */
long restart_or_eintr(ucontext_t *context, long number);
/* Returns -EINTR, and runs the handlers under the call's temporary mask (as in ppoll). NULL: it has none. */
long eintr_with_mask(ucontext_t *context, const uint64_t *blocked);

long handle_sigaction(long signal, const struct kernel_sigaction *action, struct kernel_sigaction *old, size_t size);
long handle_sigprocmask(ucontext_t *context, long how, const uint64_t *set, uint64_t *old);
long handle_sigaltstack(ucontext_t *context, const stack_t *stack, stack_t *old);
/* kill(2), tgkill(2) and the other calls that send a signal. */
long handle_kill(long number, const long args[6]);

#endif
