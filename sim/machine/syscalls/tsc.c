#include "sim/machine/syscalls/tsc.h"

#include <errno.h>
#include <sys/prctl.h>

#include "sim/machine/syscalls/client_watch.h"
#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/hardware.h"
#include "sim/machine/syscalls/user_memory.h"

#define TICKS_PER_NS 2u
#define TICKS_PER_READ 32u /* so that calibration loops never divide by zero */

static struct kernel_sigaction program_action; /* for SIGSEGV */

static uint64_t read_counter(void)
{
	struct shared_boot *boot = &shared->boots[node];
	struct __kernel_timespec unused;
	uint64_t ticks;

	handle_clock_gettime(CLOCK_MONOTONIC, &unused); /* lets time pass in a busy wait */
	ticks = uptime_ns() * TICKS_PER_NS;
	boot->last_tsc = ticks > boot->last_tsc ? ticks : boot->last_tsc + TICKS_PER_READ;
	return boot->last_tsc;
}

/* False: it is another instruction. */
static bool emulate_instruction(greg_t *registers)
{
	const uint8_t *code = (const uint8_t *)registers[REG_RIP];
	uint64_t ticks;

	if (!can_read(code, 2) || code[0] != 0x0f)
		return false;
	if (code[1] == 0x31) { /* RDTSC */
		registers[REG_RIP] += 2;
	} else if (code[1] == 0x01 && code[2] == 0xf9) { /* RDTSCP */
		registers[REG_RIP] += 3;
		registers[REG_RCX] = current_cpu();
	} else {
		return false;
	}
	ticks = read_counter();
	registers[REG_RAX] = (uint32_t)ticks;
	registers[REG_RDX] = (greg_t)(ticks >> 32);
	return true;
}

/* It stays pending until the kernel's mask admits it again. */
static void raise_again(siginfo_t *info, ucontext_t *context, bool stays_blocked)
{
	const uint64_t segv = SIGNAL_BIT(SIGSEGV);

	K(rt_sigprocmask, SIG_BLOCK, &segv, 0, sizeof segv);
	K(rt_tgsigqueueinfo, K(getpid), K(gettid), SIGSEGV, info);
	if (stays_blocked)
		*(uint64_t *)(void *)&context->uc_sigmask |= segv;
}

static void install_handler(void);

static void call_handler(siginfo_t *info, void *context)
{
	const uint64_t segv = SIGNAL_BIT(SIGSEGV), before = thread_data()->blocked & segv;
	const struct kernel_sigaction action = program_action;

	if (action.flags & SA_RESETHAND) {
		program_action.handler = (void *)SIG_DFL;
		install_handler();
	}
	if (!(action.flags & SA_NODEFER) || action.blocked & segv)
		thread_data()->blocked |= segv;
	client_watch_call_handler(action.handler, SIGSEGV, info, context);
	thread_data()->blocked = (thread_data()->blocked & ~segv) | before;
}

/* After a call through a bad pointer, no unwinder knows the instruction. So the stack is shown as it was at that call. */
static void note_fault(const siginfo_t *info, greg_t *registers)
{
	const greg_t rip = registers[REG_RIP], rsp = registers[REG_RSP];

	if (info->si_code > 0 && (greg_t)info->si_addr == rip && can_read((const void *)rsp, sizeof rip)) {
		registers[REG_RIP] = *(const greg_t *)rsp - 1;
		registers[REG_RSP] += (greg_t)sizeof rip;
	}
	client_watch_note_crash(SIGSEGV);
	registers[REG_RIP] = rip;
	registers[REG_RSP] = rsp;
}

static void on_sigsegv(int, siginfo_t *info, void *context)
{
	static const struct kernel_sigaction default_action;
	void *const handler = program_action.handler;
	const bool was_sent = info->si_code <= 0;

	if (info->si_code == SI_KERNEL && emulate_instruction(((ucontext_t *)context)->uc_mcontext.gregs))
		return;
	if (was_sent && thread_data()->blocked & SIGNAL_BIT(SIGSEGV)) {
		raise_again(info, context, true);
	} else if (handler != (void *)SIG_DFL && handler != (void *)SIG_IGN) {
		call_handler(info, context);
	} else if (handler == (void *)SIG_DFL || !was_sent) {
		note_fault(info, ((ucontext_t *)context)->uc_mcontext.gregs);
		K(rt_sigaction, SIGSEGV, &default_action, 0, sizeof default_action.blocked);
		raise_again(info, context, false);
	}
}

/* With the program's stack and mask, since its handler is called directly. That handler may read the counter too. */
static void install_handler(void)
{
	const struct kernel_sigaction action = {
		.handler = (void *)on_sigsegv,
		.flags = SA_SIGINFO | SA_NODEFER | (program_action.handler == (void *)SIG_DFL ? SA_ONSTACK : 0) |
			 (program_action.flags & (SA_ONSTACK | SA_RESTART)),
		.blocked = kernel_signal_mask(program_action.blocked),
	};

	handle_sigaction(SIGSEGV, &action, NULL, sizeof action.blocked);
}

void tsc_trap_start(void)
{
	K(rt_sigaction, SIGSEGV, 0, &program_action, sizeof program_action.blocked);
	tsc_after_failed_exec();
}

void tsc_before_exec(void)
{
	K(prctl, PR_SET_TSC, PR_TSC_ENABLE);
	if (program_action.handler == (void *)SIG_IGN) /* which the new program inherits */
		K(rt_sigaction, SIGSEGV, &program_action, 0, sizeof program_action.blocked);
}

void tsc_after_failed_exec(void)
{
	install_handler();
	K(prctl, PR_SET_TSC, PR_TSC_SIGSEGV);
}

static long set_program_action(const struct kernel_sigaction *action, struct kernel_sigaction *old, size_t size)
{
	const struct kernel_sigaction before = program_action;

	if (size != sizeof action->blocked)
		return -EINVAL;
	if (action && !can_read(action, sizeof *action))
		return -EFAULT;
	if (action && !thread_data()->spawned) { /* that child shares its parent's memory */
		program_action = *action;
		program_action.blocked &= ~(SIGNAL_BIT(SIGKILL) | SIGNAL_BIT(SIGSTOP));
		install_handler();
	}
	return old ? copy_to_program(old, &before, sizeof before) : 0;
}

/* Also keeps SIGSEGV unblocked while the handlers of other signals run. */
long sys_sigaction(ucontext_t *, long, const long args[6])
{
	static uint64_t blocks_segv; /* the signals whose sa_mask has it */
	const int signal = (int)args[0];
	const struct kernel_sigaction *action = (const struct kernel_sigaction *)args[1];
	struct kernel_sigaction adjusted, *old = (struct kernel_sigaction *)args[2];
	bool has_segv;
	long result;

	if (signal == SIGSEGV)
		return set_program_action(action, old, (size_t)args[3]);
	has_segv = action && can_read(action, sizeof *action) && action->blocked & SIGNAL_BIT(SIGSEGV);
	if (has_segv) {
		adjusted = *action;
		adjusted.blocked &= ~SIGNAL_BIT(SIGSEGV);
	}
	result = handle_sigaction(signal, has_segv ? &adjusted : action, old, (size_t)args[3]);
	if (result != 0)
		return result;
	if (old && blocks_segv & SIGNAL_BIT(signal))
		old->blocked |= SIGNAL_BIT(SIGSEGV);
	if (action && !thread_data()->spawned)
		blocks_segv = (blocks_segv & ~SIGNAL_BIT(signal)) | (has_segv ? SIGNAL_BIT(signal) : 0);
	return 0;
}
