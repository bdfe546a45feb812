/* Signals, as signal(7) has them: all are blocked while a call is answered, and come when it returns. */
#ifndef SIM_MACHINE_SYSCALLS_SIGNALS_H
#define SIM_MACHINE_SYSCALLS_SIGNALS_H

#include <signal.h>

#include "sim/machine/syscalls/turn.h"

#define SIGNAL_BIT(number) (1ull << ((number)-1))

struct kernel_action { /* as rt_sigaction(2) has it */
	void *handler;
	unsigned long flags;
	void *restorer;
	uint64_t blocked;
};

/* Calls from outside of our own text come to that function. */
void catch_calls(void (*handler)(int, siginfo_t *, void *));
void let_calls_in(void);
/* What a call returns that a signal has ended: with SA_RESTART it is made again after the handler. */
long ended_by_signal(ucontext_t *context, long number);
/* The same for a call with a mask of its own, under which the handler runs; NULL: the program's. */
long ended_under(ucontext_t *context, const uint64_t *blocked);

long answer_sigaction(long signal, const struct kernel_action *action, struct kernel_action *old, size_t size);
long answer_sigprocmask(ucontext_t *context, long how, const uint64_t *set, uint64_t *old);
long answer_sigaltstack(ucontext_t *context, const stack_t *stack, stack_t *old);
/* kill(2) and its like. */
long answer_kill(long number, const long with[6]);

#endif
