/*
 * Only a parent learns which signal killed a process, and votesim is the parent of just the first. So a handler stands in
 * for the default action of the signals of a crash. That of SIGSEGV is in tsc.c.
 */
#include "sim/machine/syscalls/client_watch.h"

#include <errno.h>
#include <stdcountof.h>
#include <sys/prctl.h>

#include "sim/machine/preload/own_sanitizers.h"
#include "sim/machine/syscalls/counter_files.h"
#include "sim/machine/syscalls/crash_stack.h"
#include "sim/machine/syscalls/own_reports.h"
#include "sim/machine/syscalls/user_memory.h"

static const int crash_signals[] = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGTRAP};
#define CRASH_SIGNAL_COUNT countof(crash_signals)

static void *own_handlers[32],
	*replaced_handler; /* of the program, by signal; what its latest sigaction() found there */

/* NULL: the program is not watched. */
static struct shared_client *my_client(void)
{
	const uint32_t program = my_slot()->program_plus_one - 1;

	return program < SHARED_CLIENTS && shared->clients[program].is_watched ? &shared->clients[program] : NULL;
}

bool client_watch_has_rules(void)
{
	return my_client() != NULL;
}

static bool is_scenario_program(void)
{
	return my_slot()->program_plus_one - 1 < shared->crash.program_count;
}

static void offer_stack(int number)
{
	const uint64_t mask = block_signals();

	shared->crash.slot = caller_slot_index();
	shared->crash.signal = (uint32_t)number;
	await_scheduler(&shared->crash.is_pending);
	restore_signals(mask);
}

static void report_crash(enum process_action action, int number)
{
	if (!is_scenario_program())
		return;
	offer_stack(number);
	report_action(action, (uint32_t)number);
}

void client_watch_note_crash(int number)
{
	counter_files_note_stop(number);
	report_crash(ACTION_CRASHES, number);
}

static void prepare_crash(int number)
{
	static const struct kernel_sigaction default_action;

	client_watch_note_crash(number);
	K(rt_sigaction, number, &default_action, 0, sizeof default_action.blocked);
}

static void on_crash(int number)
{
	prepare_crash(number);
	K(tgkill, K(getpid), K(gettid), number);
}

bool client_watch_take_crash(int number, const struct kernel_sigaction *action)
{
	if (action->handler != (void *)on_crash)
		return false;
	prepare_crash(number);
	return true;
}

void client_watch_call_handler(void *handler, int number, siginfo_t *info, void *context)
{
	const volatile uint64_t mark = CRASH_FRAME_MARK + (uint64_t)number;

	thread_data()->crash_frame = &mark;
	report_action(ACTION_HANDLES, (uint32_t)number);
	((void (*)(int, siginfo_t *, void *))handler)(number, info, context);
	report_action(ACTION_HANDLES, 0);
	thread_data()->crash_frame = NULL;
}

void client_watch_note_exit(const ucontext_t *context)
{
	const volatile uint64_t *frame = thread_data()->crash_frame;

	if (!frame || (uintptr_t)frame - (uintptr_t)context->uc_mcontext.gregs[REG_RSP] > CRASH_HANDLER_STACK_MAX ||
	    !can_read((const void *)frame, sizeof *frame) || *frame - CRASH_FRAME_MARK >= 32)
		return;
	report_crash(ACTION_EXITS_IN_HANDLER, (int)(*frame - CRASH_FRAME_MARK));
}

static void on_handled_crash(int number, siginfo_t *info, void *context);

/* Sets the kernel's current action again, through client_watch_wrap_action(). */
static void wrap_current_action(int number)
{
	struct kernel_sigaction action = {0};

	K(rt_sigaction, number, 0, &action, sizeof action.blocked);
	if (action.handler != (void *)on_handled_crash && action.handler != (void *)on_crash)
		handle_sigaction(number, &action, NULL, sizeof action.blocked);
}

static void on_handled_crash(int number, siginfo_t *info, void *context)
{
	wrap_current_action(number); /* SA_RESETHAND has restored the default one */
	client_watch_call_handler(own_handlers[number], number, info, context);
}

void client_watch_wrap_action(int number, struct kernel_sigaction *action)
{
	for (size_t i = 0; i < CRASH_SIGNAL_COUNT; i++) {
		if (number != crash_signals[i] || !is_scenario_program())
			continue;
		replaced_handler = own_handlers[number];
		if (action->handler == (void *)SIG_DFL) {
			action->handler = (void *)on_crash;
		} else if (action->handler != (void *)SIG_IGN && !thread_data()->spawned) {
			own_handlers[number] = action->handler;
			action->handler = (void *)on_handled_crash;
		}
	}
}

void client_watch_unwrap_action(struct kernel_sigaction *action)
{
	if (action->handler == (void *)on_crash)
		action->handler = (void *)SIG_DFL;
	else if (action->handler == (void *)on_handled_crash)
		action->handler = replaced_handler;
}

void client_watch_start(void)
{
	report_action(ACTION_EXECUTES, (uint32_t)K(getppid));
	if (shared->crash.admits_debugger) /* Yama admits only ancestors, and gdb is none */
		K(prctl, PR_SET_PTRACER, PR_SET_PTRACER_ANY);
	for (size_t i = 0; i < CRASH_SIGNAL_COUNT && is_scenario_program(); i++)
		wrap_current_action(crash_signals[i]);
	crash_stack_map(my_slot());
	crash_stack_install();
}

/* votesim looks at the count when it is about to move the clock, so no other thread may do that for it. */
void client_watch_note_connect(const char *service, long result)
{
	struct shared_client *client = my_client();

	if (service_has_clients(service))
		report_action(ACTION_CONNECTS, service_reached(service, result != 0) | own_sanitizers());
	if (result != -ECONNREFUSED || !client || !client_count_refusal(client, now_ns()))
		return;
	shared->handoff.clock_limit_ns = 0;
	yield_turn(after_ns(MILLISECOND_NS), WAIT_TIME, "for time to pass");
}
