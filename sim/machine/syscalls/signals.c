#include "sim/machine/syscalls/signals.h"

#include <errno.h>

#include "sim/machine/syscalls/job_control.h"

#define RESTORER 0x04000000ul /* SA_RESTORER */

/* Ends a handler. It lies in our text, so the call gets through. By these very bytes, outside of any function, exceptions and
 * debuggers know what a handler has interrupted. */
void signal_return(void) __attribute__((visibility("hidden")));
__asm__(".text\n.hidden signal_return\nnop\nsignal_return: mov $15, %rax\nsyscall\n");

/*
 * Where a call that a signal has ended goes on if it had a mask of its own: handlers run now, on the program's stack, and under
 * that mask. All signals are blocked until then. The program's mask is in %r11 and where it goes on in %rcx, as no caller keeps
 * these two.
 */
void let_handlers_run(void) __attribute__((visibility("hidden")));
__asm__(".text\n"
	".hidden let_handlers_run\n"
	"let_handlers_run:\n"
	".cfi_startproc\n"
	".cfi_def_cfa %rsp, 184\n"
	".cfi_offset %rip, -136\n"
	"lea -128(%rsp), %rsp\n" /* what a function may use below its stack */
	"push %rcx\n"
	"push %rsi\n"
	"push %rdi\n"
	"push %rdx\n"
	"push %r10\n"
	"push %r11\n"
	"pushq %gs:8\n"    /* struct own's handlers_blocked */
	"mov $130, %eax\n" /* rt_sigsuspend */
	"mov %rsp, %rdi\n"
	"mov $8, %esi\n"
	"syscall\n"
	"mov $14, %eax\n" /* rt_sigprocmask */
	"mov $2, %edi\n"
	"lea 8(%rsp), %rsi\n"
	"mov $0, %edx\n"
	"mov $8, %r10d\n"
	"syscall\n"
	"lea 16(%rsp), %rsp\n"
	"pop %r10\n"
	"pop %rdx\n"
	"pop %rdi\n"
	"pop %rsi\n"
	"pop %rcx\n"
	"lea 128(%rsp), %rsp\n"
	"mov $-4, %rax\n" /* EINTR */
	"jmp *%rcx\n"
	".cfi_endproc\n");
_Static_assert(offsetof(struct own, handlers_blocked) == 8, "let_handlers_run() looks there");

void catch_calls(void (*handler)(int, siginfo_t *, void *))
{
	struct kernel_action action = {(void *)handler, SA_SIGINFO | SA_ONSTACK | RESTORER, (void *)signal_return,
				       ~0ull};

	K(rt_sigaction, SIGSYS, &action, 0, 8);
	let_calls_in();
}

void let_calls_in(void)
{
	uint64_t calls = SIGNAL_BIT(SIGSYS);

	K(rt_sigprocmask, SIG_UNBLOCK, &calls, 0, 8);
}

static bool is_ignored(const struct kernel_action *action, int number)
{
	if (action->handler == (void *)SIG_IGN)
		return true;
	return action->handler == (void *)SIG_DFL &&
	       (number == SIGCHLD || number == SIGURG || number == SIGWINCH || number == SIGCONT);
}

/* It ends the process as soon as it is not blocked any more. */
static void end_by(void)
{
	uint64_t none = 0;

	end_turn(THREAD_PROCESS_EXITING);
	K(rt_sigprocmask, SIG_SETMASK, &none, 0, 8);
}

int pending_signal(void)
{
	uint64_t pending = 0;

	K(rt_sigpending, &pending, 8);
	pending &= ~own()->blocked;
	for (int number = 1; pending && number <= 64; number++) {
		struct kernel_action action = {0};

		if (!(pending & SIGNAL_BIT(number)))
			continue;
		K(rt_sigaction, number, 0, &action, 8);
		if (is_ignored(&action, number))
			continue;
		if (action.handler == (void *)SIG_DFL && may_stop(number)) {
			stop_by(number);
			continue;
		}
		if (action.handler == (void *)SIG_DFL)
			end_by();
		return number;
	}
	return 0;
}

long ended_by_signal(ucontext_t *context, long number)
{
	struct kernel_action action = {0};
	int signal = pending_signal();

	if (signal)
		K(rt_sigaction, signal, 0, &action, 8);
	if (!(action.flags & SA_RESTART))
		return -EINTR;
	context->uc_mcontext.gregs[REG_RIP] -= 2; /* back onto the call */
	return number;
}

long ended_under(ucontext_t *context, const uint64_t *blocked)
{
	greg_t *registers = context->uc_mcontext.gregs;
	uint64_t *mask = (uint64_t *)(void *)&context->uc_sigmask;

	if (!blocked)
		return -EINTR;
	own()->handlers_blocked = *blocked & ~SIGNAL_BIT(SIGSYS);
	registers[REG_R11] = (greg_t)*mask;
	registers[REG_RCX] = registers[REG_RIP];
	registers[REG_RIP] = (greg_t)let_handlers_run;
	*mask = ~SIGNAL_BIT(SIGSYS);
	return -EINTR;
}

long answer_sigaction(long signal, const struct kernel_action *action, struct kernel_action *old, size_t size)
{
	struct kernel_action ours;

	if (signal == SIGSYS)
		return 0;
	if (!action)
		return K(rt_sigaction, signal, 0, old, size);
	ours = *action;
	ours.flags |= RESTORER;
	ours.restorer = (void *)signal_return;
	ours.blocked &= ~SIGNAL_BIT(SIGSYS);
	return K(rt_sigaction, signal, &ours, old, size);
}

long answer_sigprocmask(ucontext_t *context, long how, const uint64_t *set, uint64_t *old)
{
	uint64_t *blocked = (uint64_t *)(void *)&context->uc_sigmask, before = *blocked;

	if (set && how == SIG_BLOCK)
		*blocked |= *set;
	else if (set && how == SIG_UNBLOCK)
		*blocked &= ~*set;
	else if (set && how == SIG_SETMASK)
		*blocked = *set;
	else if (set)
		return -EINVAL;
	*blocked &= ~SIGNAL_BIT(SIGSYS);
	if (old)
		*old = before;
	own()->blocked = *blocked;
	if (before & ~*blocked)
		(void)pending_signal(); /* one that stops or ends the process does so now */
	return 0;
}

/* The kernel takes another one only from a thread that is not on its own: we are on ours. */
long answer_sigaltstack(ucontext_t *context, const stack_t *stack, stack_t *old)
{
	stack_t before = context->uc_stack;
	uint64_t at = (uint64_t)context->uc_mcontext.gregs[REG_RSP];
	bool is_on = at - (uint64_t)before.ss_sp < before.ss_size;
	long got;

	before.ss_flags = !before.ss_size ? SS_DISABLE : is_on ? SS_ONSTACK : 0;
	if (stack && is_on)
		return -EPERM;
	if (stack) {
		got = K(sigaltstack, stack, 0);
		if (got != 0)
			return got;
		context->uc_stack = *stack; /* restored as the call returns */
	}
	if (old)
		*old = before;
	return 0;
}

/* Whom SIGKILL ends cannot say so. */
static void expect_end(struct shared_thread *thread)
{
	if (thread->pid != me()->pid)
		atomic_store(&thread->state, THREAD_PROCESS_EXITING);
}

static void note_stop(struct shared_thread *thread)
{
	thread->may_stop = 1;
}

long answer_kill(long number, const long with[6])
{
	bool has_thread = number == SYS_tgkill || number == SYS_rt_tgsigqueueinfo;
	long signal = has_thread ? with[2] : with[1], pid = receiver(number, with), got;

	if (signal == SIGSTOP || signal == SIGCONT) {
		got = stop_or_continue(number, with, signal == SIGSTOP);
	} else {
		/* The group may not be known any more once they are dead. */
		if (signal == SIGKILL && K(kill, pid, 0) == 0)
			for_receivers(pid, expect_end);
		got = kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
		if (may_stop((int)signal))
			for_receivers(pid, note_stop);
	}
	stir();
	stir_process(0);
	if (signal)
		(void)pending_signal(); /* it may have been for the process itself */
	return got;
}
