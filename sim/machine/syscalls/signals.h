/*
 * Signal handling. All signals are blocked while a system call is emulated, and are delivered when it returns; a
 * pending one ends an emulated wait as signal(7) describes. direct_calls.h has the one exception.
 */
#ifndef SIM_MACHINE_SYSCALLS_SIGNALS_H
#define SIM_MACHINE_SYSCALLS_SIGNALS_H

#include <signal.h>

#include "sim/machine/syscalls/turn.h"

#define SIGNAL_BIT(number) (1ull << ((number) - 1))
#define UNBLOCKABLE (SIGNAL_BIT(SIGSYS) | SIGNAL_BIT(SIGKILL) | SIGNAL_BIT(SIGSTOP))

struct kernel_sigaction { /* the layout of rt_sigaction(2) */
	void *handler;
	unsigned long flags;
	void *restorer;
	uint64_t blocked;
};

/* The mask that the program has again when it resumes. */
static inline uint64_t *program_mask(ucontext_t *context)
{
	return (uint64_t *)(void *)&context->uc_sigmask;
}

/* Also unblocks SIGSYS. */
void install_sigsys_handler(void (*handler)(int, siginfo_t *, void *));
/* Outside of a system call: updates thread_data.blocked from the kernel's mask. */
void note_kernel_mask(uint64_t mask);
/* For code that runs without a system call, as in the vDSO, before it yields the turn or raises a signal. */
uint64_t block_signals(void);
void restore_signals(uint64_t mask);
/* Before a direct call yields the turn, or raises or looks for a signal: see direct_calls.h. */
void finish_deferred_blocking(void);
/* Queues a signal, with any si_code, for a thread of this process; tid 0: for the process. */
void queue_own_signal(const siginfo_t *info, uint32_t tid);
/* Records that a signal was sent to that thread, so that it does not leave it to the main thread. */
void mark_directed(uint32_t tid, int number);
/* Ends the process by that signal, which is pending and has its default action. */
void die_by_signal(int number);

/* The result of an interrupted call that is repeated after the handler. */
long restart_call(ucontext_t *context, long number);
/* The same if the handler has SA_RESTART, else -EINTR. */
long restart_or_eintr(ucontext_t *context, long number);
/* Returns -EINTR, and runs the handlers under the call's temporary mask (as in ppoll). NULL: it has none. */
long eintr_with_mask(ucontext_t *context, const uint64_t *blocked);

/* Checks a set and its size, as the program has passed them. Returns 0, -EINVAL or -EFAULT. */
long check_signal_set(const uint64_t *set, long size);
/* The same for the last argument of pselect6(2), which points to both. *mask NULL: there is none. */
long read_mask_argument(const void *argument, const uint64_t **mask);

long handle_sigaction(long signal, const struct kernel_sigaction *action, struct kernel_sigaction *old, size_t size);

/*
 * ---- own_sigsys.c ----
 *
 * The kernel's SIGSYS is reserved for interception. A program's own action, mask bit and pending signal are kept here.
 */

extern struct kernel_sigaction sigsys_action;

/* For a SIGSYS that no system call has raised. */
void receive_sigsys(siginfo_t *info, ucontext_t *context);
/* For one that is pending during a call. True: the program's handler will run when the call returns. */
bool sigsys_interrupts(void);
/* Takes the one that arrived while the program blocked it. False: there is none. */
bool pop_held_sigsys(siginfo_t *info);
bool has_held_sigsys(void);

/* ---- tight_loops.c ---- */

static inline bool is_sample_request(const siginfo_t *info)
{
	return info->si_signo == SIGSYS && info->si_code == SI_QUEUE && info->si_value.sival_int == SAMPLE_REQUEST;
}
/* votesim has interrupted a thread that computes without system calls. May yield the turn. */
void sample_thread(ucontext_t *context);

#endif
