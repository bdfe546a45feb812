#include "sim/machine/syscalls/signals.h"

#include <errno.h>

#include "sim/machine/syscalls/client_watch.h"
#include "sim/machine/syscalls/counter_files.h"
#include "sim/machine/syscalls/job_control.h"
#include "sim/machine/syscalls/own_reports.h"
#include "sim/machine/syscalls/user_memory.h"

#define RESTORER 0x04000000ul /* SA_RESTORER */

/*
 * The sa_restorer of all handlers. It is in our text, so its rt_sigreturn is not intercepted. Unwinders and debuggers
 * recognize a signal frame by exactly these bytes, and gdb by the name __restore_rt. libdw needs call frame information:
 * %rsp points to the ucontext_t, whose registers begin at offset 40, in the order of the DWARF numbers listed here.
 */
void signal_return(void) __attribute__((visibility("hidden")));
__asm__(".text\n"
	".hidden signal_return\n"
	".cfi_startproc simple\n"
	".cfi_signal_frame\n"
	".cfi_escape 0x0f, 4, 0x77, 0xa0, 0x01, 0x06\n" /* the frame's address is the saved %rsp, at 160(%rsp) */
	".set .Lsaved_at, 40\n"
	".irp number, 8, 9, 10, 11, 12, 13, 14, 15, 5, 4, 6, 3, 1, 0, 2, 7, 16\n"
	".cfi_escape 0x10, \\number, 3, 0x77, (.Lsaved_at & 0x7f) | 0x80, .Lsaved_at >> 7\n"
	".set .Lsaved_at, .Lsaved_at + 8\n"
	".endr\n"
	"nop\n"
	"signal_return:\n"
	".type __restore_rt, @function\n"
	"__restore_rt: mov $15, %rax\n"
	"syscall\n"
	".size __restore_rt, . - __restore_rt\n"
	".cfi_endproc\n");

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
	my_slot()->can_be_sampled = 1;
}

void note_kernel_mask(uint64_t mask)
{
	thread_data()->blocked = mask | (thread_data()->blocked & SIGNAL_BIT(SIGSEGV)); /* see tsc.h */
}

uint64_t block_signals(void)
{
	uint64_t all = ~0ull, mask = 0;

	K(rt_sigprocmask, SIG_SETMASK, &all, &mask, 8);
	note_kernel_mask(mask);
	return mask;
}

void restore_signals(uint64_t mask)
{
	K(rt_sigprocmask, SIG_SETMASK, &mask, 0, 8);
}

void finish_deferred_blocking(void)
{
	struct thread_data *data = thread_data();

	if (!data->deferred_mask)
		return;
	(void)block_signals();
	*data->deferred_mask = data->blocked;
	data->deferred_mask = NULL;
}

void mark_directed(uint32_t tid, int number)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node && shared->threads[i].tid == tid)
			shared->threads[i].directed |= SIGNAL_BIT(number);
}

/* The kernel accepts any si_code if the target is the caller's thread id; rt_sigqueueinfo() then signals its process. */
void queue_own_signal(const siginfo_t *info, uint32_t tid)
{
	finish_deferred_blocking();
	if (!tid) {
		K(rt_sigqueueinfo, K(gettid), info->si_signo, info);
		return;
	}
	K(rt_tgsigqueueinfo, K(getpid), tid, info->si_signo, info);
	mark_directed(tid, info->si_signo);
}

/* ---- pending signals ---- */

static bool is_ignored(const struct kernel_sigaction *action, int number)
{
	if (action->handler == (void *)SIG_IGN)
		return true;
	return action->handler == (void *)SIG_DFL &&
	       (number == SIGCHLD || number == SIGURG || number == SIGWINCH || number == SIGCONT);
}

/* Unblocks the signal and returns to the program in one step, so that a core has its registers and not this library's. */
static _Noreturn void die_in_program(int number, const ucontext_t *program)
{
	const greg_t user_segments = 0x002b000000000033; /* %ss and %cs */
	ucontext_t frame = {.uc_stack.ss_flags = SS_DISABLE};

	memcpy(frame.uc_mcontext.gregs, program->uc_mcontext.gregs, (REG_RIP + 1) * sizeof(greg_t));
	frame.uc_mcontext.gregs[REG_CSGSFS] = user_segments;
	*program_mask(&frame) = ~SIGNAL_BIT(number);
	__asm__ volatile("mov %0, %%rsp\njmp signal_return" : : "r"(&frame) : "memory");
	__builtin_unreachable();
}

void die_by_signal(int number)
{
	const ucontext_t *program = thread_data()->spawned ? NULL : thread_data()->context;

	counter_files_note_stop(number);
	report_action(ACTION_ENDS, 128 + (uint32_t)number);
	if (thread_data()->spawned)
		thread_data()->spawned->is_woken = 1; /* as when it exits before exec() */
	else
		end_turn(THREAD_PROCESS_EXITING);
	if (program)
		die_in_program(number, program);
	restore_signals(~SIGNAL_BIT(number));
}

/* As on Linux, a signal to the process goes to its main thread unless that blocks it. */
static bool is_for_main_thread(int number)
{
	if (my_slot()->tid == my_slot()->pid || my_slot()->directed & SIGNAL_BIT(number) || number == SIGSYS)
		return false;
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (thread->node == node && thread->tid == my_slot()->pid &&
		    atomic_load(&thread->state) == THREAD_BLOCKED && !(thread->blocked & SIGNAL_BIT(number))) {
			thread->must_recheck = 1;
			return true;
		}
	}
	return false;
}

/* Has the program a handler for this pending signal? If it stops or ends the process, that happens here. */
static bool interrupts(int number)
{
	struct kernel_sigaction action = {0};

	if (number == SIGSYS)
		return sigsys_interrupts();
	K(rt_sigaction, number, 0, &action, 8);
	if (is_ignored(&action, number))
		return false;
	if (action.handler != (void *)SIG_DFL && !client_watch_take_crash(number, &action))
		return true;
	if (may_stop(number))
		stop_self(number);
	else
		die_by_signal(number);
	return false;
}

int pending_signal(void)
{
	uint64_t pending = 0;

	finish_deferred_blocking();
	K(rt_sigpending, &pending, 8);
	my_slot()->directed &= pending;
	pending &= ~thread_data()->blocked;
	for (int number = 1; pending && number <= 64; number++)
		if (pending & SIGNAL_BIT(number) && interrupts(number) && !is_for_main_thread(number))
			return number;
	return 0;
}

/* ---- interrupted calls ---- */

long restart_call(ucontext_t *context, long number)
{
	context->uc_mcontext.gregs[REG_RIP] -= 2; /* back to the syscall instruction */
	return number;
}

long restart_or_eintr(ucontext_t *context, long number)
{
	struct kernel_sigaction action = {0};
	int signal = pending_signal();

	if (signal == SIGSYS)
		action = sigsys_action;
	else if (signal)
		K(rt_sigaction, signal, 0, &action, 8);
	return action.flags & SA_RESTART ? restart_call(context, number) : -EINTR;
}

long eintr_with_mask(ucontext_t *context, const uint64_t *blocked)
{
	greg_t *registers = context->uc_mcontext.gregs;
	uint64_t *mask = program_mask(context);

	if (!blocked)
		return -EINTR;
	thread_data()->handler_mask = *blocked & ~SIGNAL_BIT(SIGSYS);
	registers[REG_R11] = (greg_t)*mask;
	registers[REG_RCX] = registers[REG_RIP];
	registers[REG_RIP] = (greg_t)run_handlers;
	*mask = ~SIGNAL_BIT(SIGSYS);
	return -EINTR;
}

/* ---- arguments and actions ---- */

long check_signal_set(const uint64_t *set, long size)
{
	return size != sizeof *set ? -EINVAL : can_read(set, sizeof *set) ? 0 : -EFAULT;
}

long read_mask_argument(const void *argument, const uint64_t **mask)
{
	const struct {
		const uint64_t *set;
		long size;
	} *pair = argument;

	if (pair && !can_read(pair, sizeof *pair))
		return -EFAULT;
	*mask = pair ? pair->set : NULL;
	return *mask ? check_signal_set(*mask, pair->size) : 0;
}

/* The kernel's action has this library's restorer, and never blocks SIGSYS. */
static long swap_action(int signal, const struct kernel_sigaction *action, struct kernel_sigaction *old)
{
	static uint64_t masks_sigsys; /* by signal: the program's action blocks it */
	struct kernel_sigaction adjusted = action ? *action : (struct kernel_sigaction){0};
	long error;

	adjusted.flags |= RESTORER;
	adjusted.restorer = (void *)signal_return;
	adjusted.blocked &= ~SIGNAL_BIT(SIGSYS);
	client_watch_wrap_action(signal, &adjusted);
	error = K(rt_sigaction, signal, action ? &adjusted : NULL, old, 8);
	if (error)
		return error;
	client_watch_unwrap_action(old);
	if (masks_sigsys & SIGNAL_BIT(signal))
		old->blocked |= SIGNAL_BIT(SIGSYS);
	if (action && !thread_data()->spawned)
		masks_sigsys = (masks_sigsys & ~SIGNAL_BIT(signal)) |
			       (action->blocked & SIGNAL_BIT(SIGSYS) ? SIGNAL_BIT(signal) : 0);
	return 0;
}

long handle_sigaction(long signal, const struct kernel_sigaction *action, struct kernel_sigaction *old, size_t size)
{
	struct kernel_sigaction before = sigsys_action;
	long error = 0;

	if (size != sizeof before.blocked)
		return -EINVAL;
	if (action && !can_read(action, sizeof *action))
		return -EFAULT;
	if ((int)signal != SIGSYS)
		error = swap_action((int)signal, action, &before);
	else if (action && !thread_data()->spawned)
		sigsys_action = *action;
	return error || !old ? error : copy_to_program(old, &before, sizeof before);
}
