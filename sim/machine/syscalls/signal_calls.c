/* The system calls that mask signals, wait for them and send them. */
#include <errno.h>
#include <poll.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/crash_stack.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/job_control.h"
#include "sim/machine/syscalls/own_reports.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/user_memory.h"

#define STACK_AUTODISARM (1u << 31) /* SS_AUTODISARM */
#define KILL_TIMEOUT_MS 5000        /* of real time; after it, the scheduler reports a process that does not exit */

/* ---- masks and stacks ---- */

static struct shared_thread *callers_slot(void)
{
	return thread_data()->spawned ? thread_data()->spawned : my_slot();
}

static void set_mask(ucontext_t *context, uint64_t mask)
{
	uint64_t before = *program_mask(context);
	siginfo_t info;

	*program_mask(context) = thread_data()->blocked = mask & ~UNBLOCKABLE;
	callers_slot()->blocks_sigsys = (mask & SIGNAL_BIT(SIGSYS)) != 0;
	if (!my_slot()->blocks_sigsys && pop_held_sigsys(&info))
		queue_own_signal(&info, my_slot()->tid);
	if (before & ~mask)
		(void)pending_signal(); /* one that stops or ends the process does so now */
}

SYSCALL_HANDLER(sys_sigprocmask)
{
	const uint64_t *set = (const void *)args[1];
	uint64_t before = *program_mask(context) | (callers_slot()->blocks_sigsys ? SIGNAL_BIT(SIGSYS) : 0);
	int how = (int)args[0];

	if (args[3] != sizeof *set)
		return -EINVAL;
	if (set && !can_read(set, sizeof *set))
		return -EFAULT;
	if (set && how != SIG_BLOCK && how != SIG_UNBLOCK && how != SIG_SETMASK)
		return -EINVAL;
	if (set)
		set_mask(context, how == SIG_BLOCK ? before | *set : how == SIG_UNBLOCK ? before & ~*set : *set);
	return args[2] ? copy_to_program((void *)args[2], &before, sizeof before) : 0;
}

SYSCALL_HANDLER(sys_sigpending)
{
	uint64_t pending = 0;

	if ((size_t)args[1] > sizeof pending)
		return -EINVAL;
	K(rt_sigpending, &pending, sizeof pending);
	pending = (pending & *program_mask(context)) | (has_held_sigsys() ? SIGNAL_BIT(SIGSYS) : 0);
	return copy_to_program((void *)args[0], &pending, (size_t)args[1]);
}

/* The kernel refuses a change while the thread is on its alternate stack; this code runs on the library's stack. */
SYSCALL_HANDLER(sys_sigaltstack)
{
	const stack_t *stack = (const void *)args[0];
	stack_t before = {context->uc_stack.ss_sp, context->uc_stack.ss_flags, context->uc_stack.ss_size};
	unsigned autodisarm = (unsigned)before.ss_flags & STACK_AUTODISARM;
	uint64_t at = (uint64_t)context->uc_mcontext.gregs[REG_RSP];
	bool is_on_altstack = !autodisarm && at - (uint64_t)before.ss_sp < before.ss_size;
	long error;

	if (before.ss_sp == crash_stack().ss_sp && !is_on_altstack) /* longjmp() must know if it leaves that stack */
		before = (stack_t){0};
	before.ss_flags = (int)(autodisarm | (!before.ss_size ? SS_DISABLE : is_on_altstack ? SS_ONSTACK : 0));
	if (stack) {
		error = !can_read(stack, sizeof *stack) ? -EFAULT
			: is_on_altstack                ? -EPERM
							: K(sigaltstack, stack, 0);
		if (error)
			return error;
		/* rt_sigreturn restores it from there */
		context->uc_stack = stack->ss_flags & SS_DISABLE ? crash_stack() : *stack;
	}
	return args[1] ? copy_to_program((void *)args[1], &before, sizeof before) : 0;
}

/* ---- waits ---- */

/* Returns the signal, -EAGAIN or -EINTR. */
static long pop_signal(uint64_t set, siginfo_t *info)
{
	const struct __kernel_timespec zero = {0};
	long result;

	if (set & SIGNAL_BIT(SIGSYS) && pop_held_sigsys(info))
		return SIGSYS;
	do
		result = K(rt_sigtimedwait, &set, info, &zero, sizeof set);
	while (result == SIGSYS && is_sample_request(info));
	return result == -EAGAIN && my_slot()->was_stopped ? -EINTR : result;
}

SYSCALL_HANDLER(sys_sigtimedwait)
{
	const uint64_t *set = (const void *)args[0];
	uint64_t saved = thread_data()->blocked, until_ns = 0;
	long result = check_signal_set(set, args[3]);
	siginfo_t info = {0};
	enum wait_result outcome;

	if (!result)
		result = relative_deadline((const void *)args[2], &until_ns);
	if (result)
		return result;
	thread_data()->blocked |= *set;
	clear_was_stopped();
	outcome = AWAIT((result = pop_signal(*set, &info)) != -EAGAIN, until_ns, signal_wait_kind(), "for a signal");
	thread_data()->blocked = saved;
	if (result > 0 && args[1] && copy_to_program((void *)args[1], &info, sizeof info) != 0)
		return -EFAULT;
	return outcome == WAIT_SIGNAL ? -EINTR : result;
}

SYSCALL_HANDLER(sys_sigsuspend)
{
	const uint64_t *mask = (const void *)args[0];
	uint64_t saved = thread_data()->blocked;
	long error = check_signal_set(mask, args[1]);

	if (error)
		return error;
	thread_data()->blocked = *mask;
	AWAIT(false, SHARED_NEVER, signal_wait_kind(), "for a signal");
	thread_data()->blocked = saved;
	return eintr_with_mask(context, mask);
}

SYSCALL_HANDLER(sys_pause)
{
	AWAIT(false, SHARED_NEVER, signal_wait_kind(), "for a signal");
	return -EINTR;
}

/* The descriptor must not report votesim's sample requests. */
SYSCALL_HANDLER(sys_signalfd)
{
	long error = check_signal_set((const void *)args[1], args[2]);
	uint64_t set = error ? 0 : *(const uint64_t *)args[1] & ~UNBLOCKABLE;

	if ((int)args[0] != -1)
		wake_node();
	return error ? error : kernel_call(number, args[0], (long)&set, args[2], args[3], 0, 0);
}

/* ---- sending ---- */

/* A process killed by SIGKILL cannot update its own slots. */
static void expect_exit(struct shared_thread *thread)
{
	if (thread->pid != my_slot()->pid && K(kill, thread->pid, 0) == 0)
		mark_killed(shared, thread);
}

/* The kernel ends a killed process on another CPU. Whether the caller still finds it, or its sockets, must not depend on that. */
static void await_killed(void)
{
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];
		struct pollfd exit = {.events = POLLIN};

		if (thread->node != node || atomic_load(&thread->state) != THREAD_PROCESS_EXITING)
			continue;
		exit.fd = (int)K(pidfd_open, thread->pid, 0);
		if (exit.fd < 0)
			continue;
		K(poll, &exit, 1, KILL_TIMEOUT_MS);
		K(close, exit.fd);
	}
}

static void mark_may_stop(struct shared_thread *thread)
{
	thread->may_stop = 1;
}

/* Also tkill(), tgkill(), rt_sigqueueinfo(), rt_tgsigqueueinfo() and pidfd_send_signal(). */
SYSCALL_HANDLER(sys_kill)
{
	bool has_thread = number == SYS_tgkill || number == SYS_rt_tgsigqueueinfo;
	int signal = (int)args[has_thread ? 2 : 1];
	long pid = signal_target(number, args), result;

	if (signal == SIGSTOP || signal == SIGCONT) {
		result = stop_or_continue(number, args, signal == SIGSTOP);
	} else {
		/* Mark them first: the process group may be gone afterwards. */
		if (signal == SIGKILL && probe_signal(number, args) == 0)
			for_each_target(pid, expect_exit);
		result = pass_to_kernel(context, number, args);
		if (result == 0 && (may_stop(signal) || asks_for_core(signal)))
			for_each_target(pid, mark_may_stop);
	}
	if (result != 0 || !signal)
		return result;
	if (signal == SIGKILL)
		await_killed();
	if (pid != (long)my_slot()->pid)
		report_action(ACTION_SIGNALS, sent_signal_encode(pid, signal));
	if (has_thread || number == SYS_tkill)
		mark_directed((uint32_t)args[has_thread], signal);
	wake_node();
	wake_process(0);
	(void)pending_signal(); /* the caller may have signalled itself */
	return 0;
}
