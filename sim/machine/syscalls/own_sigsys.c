/* A SIGSYS that a program sends is delivered by this library: see signals.h. */
#include "sim/machine/syscalls/signals.h"

struct kernel_sigaction sigsys_action;
static siginfo_t held;
static uint32_t held_by; /* a pid, because a child inherits no pending signals; 0: none is held */

bool has_held_sigsys(void)
{
	return held_by == my_slot()->pid;
}

bool pop_held_sigsys(siginfo_t *info)
{
	if (!has_held_sigsys())
		return false;
	*info = held;
	held_by = 0;
	return true;
}

/* Holds the signal, drops it, or ends the process. True: the program's handler must run instead. */
static bool needs_handler(const siginfo_t *info)
{
	if (my_slot()->blocks_sigsys) {
		held = *info;
		held_by = my_slot()->pid;
		return false;
	}
	if (sigsys_action.handler == (void *)SIG_DFL) {
		K(rt_sigaction, SIGSYS, &(struct kernel_sigaction){0}, 0, 8);
		queue_own_signal(info, (uint32_t)K(gettid));
		die_by_signal(SIGSYS);
	}
	return sigsys_action.handler != (void *)SIG_IGN;
}

void receive_sigsys(siginfo_t *info, ucontext_t *context)
{
	struct kernel_sigaction action = sigsys_action;

	if (is_sample_request(info)) {
		sample_thread(context);
		return;
	}
	if (!needs_handler(info))
		return;
	if (action.flags & SA_RESETHAND)
		sigsys_action.handler = (void *)SIG_DFL;
	restore_signals((*program_mask(context) | action.blocked) & ~UNBLOCKABLE);
	my_slot()->blocks_sigsys = !(action.flags & SA_NODEFER) || action.blocked & SIGNAL_BIT(SIGSYS);
	((void (*)(int, siginfo_t *, void *))action.handler)(SIGSYS, info, context);
	my_slot()->blocks_sigsys = 0;
	if (pop_held_sigsys(info)) {
		block_signals(); /* until this handler has returned */
		queue_own_signal(info, (uint32_t)K(gettid));
	}
}

bool sigsys_interrupts(void)
{
	const struct __kernel_timespec zero = {0};
	const uint64_t set = SIGNAL_BIT(SIGSYS);
	siginfo_t info = {0};

	while (K(rt_sigtimedwait, &set, &info, &zero, 8) == SIGSYS)
		if (!is_sample_request(&info) && needs_handler(&info)) {
			queue_own_signal(&info, (uint32_t)K(gettid));
			return true;
		}
	return false;
}
