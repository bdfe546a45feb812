#include "sim/machine/syscalls/signals.h"

#include <errno.h>

#include "sim/machine/syscalls/job_control.h"

#define RESTORER 0x04000000ul /* SA_RESTORER */

/*
 * The sa_restorer of all handlers. It is in our text, so its rt_sigreturn is not intercepted. Unwinders and debuggers
 * recognize a signal frame by exactly these bytes, outside of any function.
 */
void signal_return(void) __attribute__((visibility("hidden")));
__asm__(".text\n.hidden signal_return\nnop\nsignal_return: mov $15, %rax\nsyscall\n");

/*
 * The program resumes here, with all signals blocked, after an interrupted call with a temporary mask. This runs the
 * handlers on the program's stack under that mask, restores the program's mask (%r11), and jumps to the return
 * address (%rcx). System calls clobber both registers anyway.
 */
void run_handlers(void) __attribute__((visibility("hidden")));
__asm__(".text\n"
	".hidden run_handlers\n"
	"run_handlers:\n"
	".cfi_startproc\n"
	".cfi_def_cfa %rsp, 184\n"
	".cfi_offset %rip, -136\n"
	"lea -128(%rsp), %rsp\n" /* skip the red zone */
	"push %rcx\n"
	"push %rsi\n"
	"push %rdi\n"
	"push %rdx\n"
	"push %r10\n"
	"push %r11\n"
	"pushq %gs:8\n"    /* thread_data.handler_mask */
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
_Static_assert(offsetof(struct thread_data, handler_mask) == 8, "run_handlers() uses this offset");

void install_sigsys_handler(void (*handler)(int, siginfo_t *, void *))
{
	struct kernel_sigaction action = {(void *)handler, SA_SIGINFO | SA_ONSTACK | RESTORER, (void *)signal_return,
					  ~0ull};
	uint64_t sigsys = SIGNAL_BIT(SIGSYS);

	K(rt_sigaction, SIGSYS, &action, 0, 8);
	K(rt_sigprocmask, SIG_UNBLOCK, &sigsys, 0, 8);
}

static bool is_ignored(const struct kernel_sigaction *action, int number)
{
	if (action->handler == (void *)SIG_IGN)
		return true;
	return action->handler == (void *)SIG_DFL &&
	       (number == SIGCHLD || number == SIGURG || number == SIGWINCH || number == SIGCONT);
}

/* Unblocks the pending fatal signal. */
static void die_by_signal(void)
{
	uint64_t none = 0;

	end_turn(THREAD_PROCESS_EXITING);
	K(rt_sigprocmask, SIG_SETMASK, &none, 0, 8);
}

int pending_signal(void)
{
	uint64_t pending = 0;

	K(rt_sigpending, &pending, 8);
	pending &= ~thread_data()->blocked;
	for (int number = 1; pending && number <= 64; number++) {
		struct kernel_sigaction action = {0};

		if (!(pending & SIGNAL_BIT(number)))
			continue;
		K(rt_sigaction, number, 0, &action, 8);
		if (is_ignored(&action, number))
			continue;
		if (action.handler == (void *)SIG_DFL && may_stop(number)) {
			stop_self(number);
			continue;
		}
		if (action.handler == (void *)SIG_DFL)
			die_by_signal();
		return number;
	}
	return 0;
}

long restart_or_eintr(ucontext_t *context, long number)
{
	struct kernel_sigaction action = {0};
	int signal = pending_signal();

	if (signal)
		K(rt_sigaction, signal, 0, &action, 8);
	if (!(action.flags & SA_RESTART))
		return -EINTR;
	context->uc_mcontext.gregs[REG_RIP] -= 2; /* back to the syscall instruction */
	return number;
}

long eintr_with_mask(ucontext_t *context, const uint64_t *blocked)
{
	greg_t *registers = context->uc_mcontext.gregs;
	uint64_t *mask = (uint64_t *)(void *)&context->uc_sigmask;

	if (!blocked)
		return -EINTR;
	thread_data()->handler_mask = *blocked & ~SIGNAL_BIT(SIGSYS);
	registers[REG_R11] = (greg_t)*mask;
	registers[REG_RCX] = registers[REG_RIP];
	registers[REG_RIP] = (greg_t)run_handlers;
	*mask = ~SIGNAL_BIT(SIGSYS);
	return -EINTR;
}

long handle_sigaction(long signal, const struct kernel_sigaction *action, struct kernel_sigaction *old, size_t size)
{
	struct kernel_sigaction adjusted;

	if (signal == SIGSYS)
		return 0;
	if (!action)
		return K(rt_sigaction, signal, 0, old, size);
	adjusted = *action;
	adjusted.flags |= RESTORER;
	adjusted.restorer = (void *)signal_return;
	adjusted.blocked &= ~SIGNAL_BIT(SIGSYS);
	return K(rt_sigaction, signal, &adjusted, old, size);
}

long handle_sigprocmask(ucontext_t *context, long how, const uint64_t *set, uint64_t *old)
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
	thread_data()->blocked = *blocked;
	if (before & ~*blocked)
		(void)pending_signal(); /* one that stops or ends the process does so now */
	return 0;
}

/* The kernel refuses a change while the thread is on its alternate stack; this code runs on the library's stack. */
long handle_sigaltstack(ucontext_t *context, const stack_t *stack, stack_t *old)
{
	stack_t before = context->uc_stack;
	uint64_t at = (uint64_t)context->uc_mcontext.gregs[REG_RSP];
	bool is_on_altstack = at - (uint64_t)before.ss_sp < before.ss_size;
	long result;

	before.ss_flags = !before.ss_size ? SS_DISABLE : is_on_altstack ? SS_ONSTACK : 0;
	if (stack && is_on_altstack)
		return -EPERM;
	if (stack) {
		result = K(sigaltstack, stack, 0);
		if (result != 0)
			return result;
		context->uc_stack = *stack; /* rt_sigreturn restores it from there */
	}
	if (old)
		*old = before;
	return 0;
}

/* A process killed by SIGKILL cannot update its own slots. */
static void expect_exit(struct shared_thread *thread)
{
	if (thread->pid != my_slot()->pid)
		atomic_store(&thread->state, THREAD_PROCESS_EXITING);
}

static void mark_may_stop(struct shared_thread *thread)
{
	thread->may_stop = 1;
}

long handle_kill(long number, const long args[6])
{
	bool has_thread = number == SYS_tgkill || number == SYS_rt_tgsigqueueinfo;
	long signal = has_thread ? args[2] : args[1], pid = signal_target(number, args), result;

	if (signal == SIGSTOP || signal == SIGCONT) {
		result = stop_or_continue(number, args, signal == SIGSTOP);
	} else {
		/* Mark them first: the process group may be gone afterwards. */
		if (signal == SIGKILL && K(kill, pid, 0) == 0)
			for_each_target(pid, expect_exit);
		result = kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
		if (may_stop((int)signal))
			for_each_target(pid, mark_may_stop);
	}
	wake_node();
	wake_process(0);
	if (signal)
		(void)pending_signal(); /* the caller may have signalled itself */
	return result;
}
