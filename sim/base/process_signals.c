#include "sim/base/process_signals.h"

#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

#include "sim/base/ensure.h"

#define STANDARD_SIGNALS 32

static const int faults[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, 0};

static struct {
	signals_handler *_Atomic handler;
	_Atomic uint32_t claimed; /* a bit for each signal */
} clients[SIGNALS_CLIENT_COUNT];
static struct sigaction previous[STANDARD_SIGNALS];
static char tick_tag; /* its address tells ticks from other timers' signals */

/* ---- masks ---- */

static sigset_t set_of(const int *numbers)
{
	sigset_t set;

	sigemptyset(&set);
	for (; *numbers; numbers++)
		sigaddset(&set, *numbers);
	return set;
}

static sigset_t all_but_faults(void)
{
	sigset_t set;

	sigfillset(&set);
	for (const int *number = faults; *number; number++)
		sigdelset(&set, *number);
	return set;
}

static void change_mask(int how, const int *numbers)
{
	const sigset_t set = set_of(numbers);

	(void)pthread_sigmask(how, &set, NULL);
}

void signals_hold(sigset_t *before)
{
	const sigset_t held = all_but_faults();

	(void)pthread_sigmask(SIG_SETMASK, &held, before);
}

void signals_restore(const sigset_t *before)
{
	(void)pthread_sigmask(SIG_SETMASK, before, NULL);
}

void signals_accept_all(void)
{
	change_mask(SIG_SETMASK, (const int[]){0});
}

void signals_accept_pipe(void)
{
	change_mask(SIG_UNBLOCK, (const int[]){SIGPIPE, 0});
}

void signals_hold_child(void)
{
	change_mask(SIG_BLOCK, (const int[]){SIGCHLD, 0});
}

bool signals_poll_child(void)
{
	const sigset_t child = set_of((const int[]){SIGCHLD, 0});
	const int error = errno;
	const bool has_arrived = sigtimedwait(&child, NULL, &(struct timespec){0}) == SIGCHLD;

	errno = error;
	return has_arrived;
}

/* ---- the handler ---- */

void signals_end_by(int number)
{
	(void)signal(number, SIG_DFL);
	(void)raise(number);
	change_mask(SIG_UNBLOCK, (const int[]){number, 0});
}

/* The previous handler gets the mask that it has asked for: one that leaves by longjmp() keeps it. */
static void pass_on(int number, siginfo_t *info, void *context)
{
	const struct sigaction *action = &previous[number];
	const sigset_t fault_set = set_of(faults);

	if (action->sa_handler == SIG_IGN && !sigismember(&fault_set, number))
		return;
	if (action->sa_handler == SIG_DFL || action->sa_handler == SIG_IGN) {
		signals_end_by(number);
		return;
	}
	signals_restore(&((const ucontext_t *)context)->uc_sigmask);
	(void)pthread_sigmask(SIG_BLOCK, &action->sa_mask, NULL);
	if (!(action->sa_flags & SA_NODEFER))
		change_mask(SIG_BLOCK, (const int[]){number, 0});
	if (action->sa_flags & SA_SIGINFO)
		action->sa_sigaction(number, info, context);
	else
		action->sa_handler(number);
}

static void dispatch(int number, siginfo_t *info, void *context)
{
	const int error = errno;
	bool is_handled = false;

	for (size_t i = 0; i < SIGNALS_CLIENT_COUNT && !is_handled; i++)
		is_handled = clients[i].claimed >> number & 1 && clients[i].handler(number, info, context);
	if (!is_handled && !signals_is_tick(number, info))
		pass_on(number, info, context);
	errno = error;
}

/* cmocka puts handlers back without their flags. */
static bool is_installed(const struct sigaction *action)
{
	return action->sa_sigaction == dispatch && action->sa_flags & SA_ONSTACK;
}

/* No lock, which a child of fork() could inherit closed: threads that race here save the same previous action. */
static void install(int number)
{
	const struct sigaction own = {.sa_sigaction = dispatch,
				      .sa_mask = all_but_faults(),
				      .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_RESTART};
	struct sigaction found;

	if (sigaction(number, NULL, &found) != 0 || is_installed(&found))
		return;
	if (found.sa_sigaction != dispatch)
		previous[number] = found;
	(void)sigaction(number, &own, NULL);
}

void signals_claim(enum signals_client client, signals_handler *handler, const int *numbers)
{
	clients[client].handler = handler;
	for (; *numbers; numbers++) {
		ALWAYS(*numbers < STANDARD_SIGNALS);
		clients[client].claimed |= 1u << *numbers;
		install(*numbers);
	}
}

void signals_release(enum signals_client client)
{
	clients[client].claimed = 0;
}

void signals_reclaim(void)
{
	struct sigaction found;
	uint32_t claimed = 0;

	if (sigaction(SIGSEGV, NULL, &found) == 0 && is_installed(&found))
		return;
	for (size_t i = 0; i < SIGNALS_CLIENT_COUNT; i++)
		claimed |= clients[i].claimed;
	for (int number = 1; number < STANDARD_SIGNALS; number++)
		if (claimed >> number & 1)
			install(number);
}

bool signals_was_ignored(int number)
{
	return previous[number].sa_handler == SIG_IGN;
}

/* ---- new processes ---- */

void signals_prepare_process(void)
{
	(void)signal(SIGXFSZ, SIG_IGN); /* a file that gets too large is a write error like any other */
	(void)signal(SIGCHLD, SIG_DFL); /* while it is ignored, no child leaves an exit status */
	signals_accept_all();
}

void signals_prepare_exec(void)
{
	for (int number = 1; number < NSIG; number++)
		(void)signal(number, SIG_DFL);
	signals_accept_all();
}

void signals_prepare_init(void)
{
	sigset_t all;

	sigfillset(&all);
	signals_restore(&all);
	(void)signal(SIGCHLD, SIG_IGN); /* the kernel reaps them */
}

/* ---- stacks ---- */

bool signals_use_stack(void *stack, size_t bytes)
{
	stack_t found;

	return sigaltstack(NULL, &found) == 0 && found.ss_flags & SS_DISABLE &&
	       sigaltstack(&(stack_t){.ss_sp = stack, .ss_size = bytes}, NULL) == 0;
}

void signals_drop_stack(void)
{
	(void)sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL);
}

/* ---- timers ---- */

timer_t signals_ticker_create(void)
{
	struct sigevent event = {
		.sigev_notify = SIGEV_THREAD_ID, .sigev_signo = SIGNALS_TICK, .sigev_value.sival_ptr = &tick_tag};
	timer_t ticker;

	change_mask(SIG_UNBLOCK, faults);
	change_mask(SIG_UNBLOCK, (const int[]){SIGNALS_TICK, 0});
	event._sigev_un._tid = (pid_t)syscall(SYS_gettid);
	ALWAYS_GETS(timer_create(CLOCK_THREAD_CPUTIME_ID, &event, &ticker) == 0);
	return ticker;
}

void signals_ticker_start(timer_t ticker, long delay_ns)
{
	(void)timer_settime(ticker, 0, &(struct itimerspec){.it_value.tv_nsec = delay_ns}, NULL);
}

void signals_ticker_delete(timer_t ticker)
{
	(void)timer_delete(ticker);
}

bool signals_is_tick(int number, const siginfo_t *info)
{
	return number == SIGNALS_TICK && info->si_code == SI_TIMER && info->si_value.sival_ptr == &tick_tag;
}

void signals_alarm(unsigned seconds)
{
	(void)alarm(seconds);
}

sigset_t signals_mask_for_tools(void)
{
	sigset_t mask;

	(void)pthread_sigmask(SIG_BLOCK, NULL, &mask);
	(void)sigdelset(&mask, SIGCHLD);
	return mask;
}
