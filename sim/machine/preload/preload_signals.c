/*
 * Keeps programs from blocking or handling PRELOAD_SIGNAL, and wraps their handlers, so that these run in turn.
 *
 * Only a parent learns how a process has ended, and votesim is the parent of just the first. So the wrapper also stands
 * in for the default action of the signals of a crash, and each process reports its exit.
 */
#include "sim/machine/preload/preload_signals.h"

#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "sim/machine/preload/preload_reports.h"
#include "sim/machine/preload/preload_thread.h"

#define SIGNAL_STACK_BYTES CRASH_HANDLER_STACK_MAX

static struct sigaction own_actions[NSIG]; /* of the program, where the kernel has on_wrapped_signal() */
static _Thread_local const volatile uint64_t *crash_frame;
static _Thread_local void *signal_stack;
static _Thread_local volatile bool handler_interrupts;

static bool is_wrapping(void)
{
	return page && my_program < SHARED_CLIENTS;
}

static bool is_fault(int number)
{
	return number == SIGSEGV || number == SIGBUS || number == SIGFPE || number == SIGILL || number == SIGTRAP;
}

static bool is_crash(int number)
{
	return is_fault(number) || number == SIGABRT;
}

/* ---- crashes and exits ---- */

static void report_crash(int number, bool was_handled)
{
	offer_stack(number);
	report_process(was_handled ? ACTION_EXITS_IN_HANDLER : ACTION_CRASHES, (uint32_t)number);
}

static void report_exit(int status, void *)
{
	if (crash_frame && (uintptr_t)crash_frame - (uintptr_t)&status <= CRASH_HANDLER_STACK_MAX &&
	    *crash_frame - CRASH_FRAME_MARK < NSIG)
		report_crash((int)(*crash_frame - CRASH_FRAME_MARK), true);
	report_process(ACTION_ENDS, (uint8_t)status);
}

/* The report precedes the signal, so it also precedes the end of the target. */
EXPORT int kill(pid_t pid, int number)
{
	if (number && is_wrapping())
		report_process(ACTION_SIGNALS, sent_signal_encode(pid, number));
	return REAL(kill)(pid, number);
}

EXPORT int killpg(pid_t group, int number)
{
	if (number && is_wrapping())
		report_process(ACTION_SIGNALS, sent_signal_encode(0, number));
	return REAL(killpg)(group, number);
}

EXPORT void _exit(int status)
{
	if (is_wrapping())
		report_exit(status, NULL);
	REAL(_exit)(status);
	__builtin_unreachable();
}

EXPORT void _Exit(int status)
{
	_exit(status);
}

/* ---- handlers ---- */

/* A stack shows this name. */
__attribute__((noinline)) static void call_crash_handler(const struct sigaction *action, int number, siginfo_t *info,
							 void *context)
{
	const volatile uint64_t mark = CRASH_FRAME_MARK + (uint64_t)number;

	crash_frame = &mark;
	report_process(ACTION_HANDLES, (uint32_t)number);
	action->sa_sigaction(number, info, context);
	report_process(ACTION_HANDLES, 0);
	crash_frame = NULL;
	/* abort() now restores the default action, by a call that cannot be replaced. */
	if (number == SIGABRT && info->si_code == SI_TKILL && info->si_pid == getpid())
		report_crash(number, false);
}

static void on_wrapped_signal(int number, siginfo_t *info, void *context)
{
	static const struct sigaction default_action = {.sa_handler = SIG_DFL};
	const struct sigaction action = own_actions[number];
	const struct suspended_wait wait = wait_suspend();

	if (action.sa_flags & SA_RESETHAND)
		sigaction(number, &default_action, NULL);
	if (action.sa_handler == SIG_DFL) {
		report_crash(number, false);
		REAL(sigaction)(number, &default_action, NULL);
		(void)raise(number);
	} else if (is_crash(number)) {
		call_crash_handler(&action, number, info, context);
	} else {
		action.sa_sigaction(number, info, context);
	}
	handler_interrupts = !(action.sa_flags & SA_RESTART);
	wait_resume(&wait);
}

bool last_handler_interrupts(void)
{
	return handler_interrupts;
}

/* The kernel kills a thread that has blocked the signal of its fault, without running a handler. */
static void remove_reserved(sigset_t *mask)
{
	sigdelset(mask, PRELOAD_SIGNAL);
	for (int number = 1; number < SIGSYS && is_wrapping(); number++)
		if (is_fault(number))
			sigdelset(mask, number);
}

/* Turns the program's action into the one for the kernel. */
static void wrap_action(int number, struct sigaction *action)
{
	const struct sigaction own = *action;

	remove_reserved(&action->sa_mask);
	if (!is_wrapping() || own.sa_handler == SIG_IGN || (own.sa_handler == SIG_DFL && !is_crash(number)) ||
	    own.sa_sigaction == on_wrapped_signal || (own.sa_handler != SIG_DFL && !page->has_turns))
		return;
	own_actions[number] = own;
	action->sa_sigaction = on_wrapped_signal;
	action->sa_flags |= SA_SIGINFO | (own.sa_handler == SIG_DFL ? SA_ONSTACK : 0);
}

EXPORT int sigaction(int number, const struct sigaction *restrict action, struct sigaction *restrict old)
{
	struct sigaction wrapped, previous;

	if (!page || number <= 0 || number >= NSIG)
		return REAL(sigaction)(number, action, old);
	if (number == PRELOAD_SIGNAL) {
		if (old)
			*old = (struct sigaction){.sa_handler = SIG_DFL};
		return 0;
	}
	previous = own_actions[number];
	if (action) {
		wrapped = *action;
		wrap_action(number, &wrapped);
	}
	if (REAL(sigaction)(number, action ? &wrapped : NULL, old) != 0)
		return -1;
	if (old && old->sa_sigaction == on_wrapped_signal)
		*old = previous;
	return 0;
}

/* glibc's function chooses the flags, and its action is wrapped afterwards. */
static sighandler_t set_handler(sighandler_t (*set)(int, sighandler_t), int number, sighandler_t handler)
{
	struct sigaction old, action;

	if (page && number == PRELOAD_SIGNAL)
		return SIG_DFL;
	if (!is_wrapping())
		return set(number, handler);
	if (sigaction(number, NULL, &old) != 0 || set(number, handler) == SIG_ERR)
		return SIG_ERR;
	sigaction(number, NULL, &action);
	sigaction(number, &action, NULL);
	return old.sa_handler;
}

EXPORT sighandler_t signal(int number, sighandler_t handler)
{
	return set_handler(REAL(signal), number, handler);
}

/* What signal() is in strict ISO C. */
EXPORT sighandler_t iso_signal(int number, sighandler_t handler) __asm__("__sysv_signal");

sighandler_t iso_signal(int number, sighandler_t handler)
{
	return set_handler(REAL(sysv_signal), number, handler);
}

/* ---- masks ---- */

EXPORT int pthread_sigmask(int how, const sigset_t *restrict mask, sigset_t *restrict old)
{
	sigset_t copy;

	if (page && mask && how != SIG_UNBLOCK) {
		copy = *mask;
		remove_reserved(&copy);
		mask = &copy;
	}
	return REAL(pthread_sigmask)(how, mask, old);
}

EXPORT int sigprocmask(int how, const sigset_t *restrict mask, sigset_t *restrict old)
{
	int error = pthread_sigmask(how, mask, old);

	if (!error)
		return 0;
	errno = error;
	return -1;
}

/* ---- setup ---- */

void add_signal_stack(void)
{
	stack_t stack;

	if (!is_wrapping() || sigaltstack(NULL, &stack) != 0 || !(stack.ss_flags & SS_DISABLE))
		return;
	stack = (stack_t){.ss_size = SIGNAL_STACK_BYTES};
	stack.ss_sp = mmap(NULL, stack.ss_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	if (stack.ss_sp != MAP_FAILED && sigaltstack(&stack, NULL) == 0)
		signal_stack = stack.ss_sp;
}

void remove_signal_stack(void)
{
	if (signal_stack && sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL) == 0)
		munmap(signal_stack, SIGNAL_STACK_BYTES);
}

/* A handler that exists already is a sanitizer's, which makes its own report. */
void watch_process(void)
{
	struct sigaction action;

	if (!is_wrapping())
		return;
	if (page->crash.admits_debugger) /* Yama admits only ancestors, and gdb is none */
		prctl(PR_SET_PTRACER, PR_SET_PTRACER_ANY);
	on_exit(report_exit, NULL);
	add_signal_stack();
	for (int number = 1; number < SIGSYS; number++)
		if (is_crash(number) && sigaction(number, NULL, &action) == 0 && action.sa_handler == SIG_DFL)
			sigaction(number, &action, NULL);
}
