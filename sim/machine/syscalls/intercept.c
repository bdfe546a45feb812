/*
 * The entry point of the library that is preloaded into every program. Its constructor attaches the process to the
 * shared state and enables interception. From then on each system call raises SIGSYS, and syscall_table.h decides
 * what becomes of it.
 */
#include "sim/machine/syscalls/client_watch.h"
#include "sim/machine/syscalls/turn.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/futex.h>
#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/direct_calls.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handoff.h"
#include "sim/machine/syscalls/hardware.h"
#include "sim/machine/syscalls/common/lazy_zero.h"
#include "sim/machine/syscalls/memory_calls.h"
#include "sim/machine/syscalls/preemption.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/seccomp_filter.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/spin.h"
#include "sim/machine/syscalls/common/static_program.h"
#include "sim/machine/syscalls/tsc.h"
#include "sim/machine/syscalls/user_memory.h"
#include "sim/machine/syscalls/wakeups.h"
#include "sim/machine/syscalls/counter_files.h"
#include "sim/machine/syscalls/cpu_time.h"
#include "sim/machine/syscalls/timers.h"

/* ---- syscall user dispatch ---- */

#ifndef PR_SET_SYSCALL_USER_DISPATCH
#define PR_SET_SYSCALL_USER_DISPATCH 59
#endif

void intercept_enable(void)
{
	if (!shared->uses_seccomp)
		K(prctl, PR_SET_SYSCALL_USER_DISPATCH, 1 /* on */, __ehdr_start, etext - __ehdr_start, 0);
}

/* ---- dispatch ---- */

long sys_readlink(ucontext_t *context, long number, const long args[6])
{
	const char *path = (const char *)(number == SYS_readlink ? args[0] : args[1]),
		   *program = static_program_path();
	char *to = (char *)(number == SYS_readlink ? args[1] : args[2]);
	size_t capacity = (size_t)(number == SYS_readlink ? args[2] : args[3]), size;

	if (!program || !can_read(path, 1) || !text_equals(path, "/proc/self/exe"))
		return pass_to_kernel(context, number, args);
	size = text_length(program);
	memcpy(to, program, size < capacity ? size : capacity);
	return (long)(size < capacity ? size : capacity);
}

/* A program's own filter would forbid calls that this library needs. */
long sys_seccomp(ucontext_t *context, long number, const long args[6])
{
	return args[0] == SECCOMP_GET_ACTION_AVAIL ? pass_to_kernel(context, number, args) : 0;
}

long sys_prctl(ucontext_t *context, long number, const long args[6])
{
	if (args[0] == PR_SET_SECCOMP || args[0] == PR_SET_SYSCALL_USER_DISPATCH || args[0] == PR_SET_TSC)
		return 0;
	if (args[0] == PR_GET_TSC)
		return copy_to_program((void *)args[1], &(int){PR_TSC_ENABLE}, sizeof(int));
	return pass_to_kernel(context, number, args);
}

/* Other than by its own call. A process that was killed or stopped reports that to its parent a moment later. */
static bool can_get_signal_in_turn(void)
{
	return shared->has_host_signals || shared->usage[node].uses_sigio || shared->usage[node].uses_terminals ||
	       shared->has_killed || shared->has_stops;
}

void handle_call(ucontext_t *context)
{
	greg_t *registers = context->uc_mcontext.gregs;
	uint64_t *mask = (uint64_t *)(void *)&context->uc_sigmask;
	const long args[6] = {registers[REG_RDI], registers[REG_RSI], registers[REG_RDX],
			      registers[REG_R10], registers[REG_R8],  registers[REG_R9]};

	*mask |= thread_data()->blocked & SIGNAL_BIT(SIGSEGV); /* see tsc.h */
	thread_data()->blocked = *mask;
	thread_data()->context = context;
	my_slot()->call = (uint32_t)registers[REG_RAX];
	my_slot()->call_argument = (uint32_t)args[0];
	thread_data()->futex_operation = (uint32_t)args[1];
	my_slot()->ports = ALL_PORTS;
	if (my_slot()->is_preempted) { /* other threads have run meanwhile */
		my_slot()->is_preempted = 0;
		yield_turn(now_ns(), WAIT_TIME, "for its turn");
	}
	if (memory_is_tight())
		memory_count_faults();
	spin_count_call();
	command_work_count_call();
	if (shared->preemption.budget_bits)
		preemption_point();
	charge_cpu_time(CALL_CPU_NS, CALL_CPU_NS);
	registers[REG_RAX] = dispatch_syscall(context, (int)registers[REG_RAX], args);
	handoff_note_call();
	if (shared->preemption.budget_bits && registers[REG_RAX] != -EINTR)
		preemption_point();
	if (my_slot()->may_stop) { /* stop now; the kernel would stop the process while it holds the turn */
		my_slot()->may_stop = 0;
		(void)pending_signal();
	}
	*mask = kernel_signal_mask(*mask);
	thread_data()->context = NULL;
	thread_data()->may_defer_blocking = !can_get_signal_in_turn();
}

__attribute__((used, visibility("hidden"))) void handle_sigsys(ucontext_t *context)
{
	direct_calls_count(context);
	handle_call(context);
}

/* Switches to the library's stack: the program's may be too small. Debuggers can unwind through it. */
__attribute__((visibility("hidden"))) void handle_sigsys_on_stack(ucontext_t *context, char *stack);
__asm__(".text\n"
	".hidden handle_sigsys_on_stack\n"
	"handle_sigsys_on_stack:\n"
	".cfi_startproc\n"
	"push %rbx\n"
	".cfi_def_cfa_offset 16\n"
	".cfi_offset %rbx, -16\n"
	"mov %rsp, %rbx\n"
	".cfi_def_cfa_register %rbx\n"
	"__morestack:\n" /* gdb lets only a function of this name move to a higher stack */
	"mov %rsi, %rsp\n"
	"call handle_sigsys\n"
	"mov %rbx, %rsp\n"
	"pop %rbx\n"
	".cfi_def_cfa %rsp, 8\n"
	"ret\n"
	".cfi_endproc\n");

static void on_sigsys(int, siginfo_t *info, void *context)
{
	if (info->si_code <= 0) { /* it was sent */
		receive_sigsys(info, context);
		return;
	}
	if (info->si_arch != AUDIT_ARCH_X86_64) { /* int $0x80 has other numbers */
		((ucontext_t *)context)->uc_mcontext.gregs[REG_RAX] = refuse(-ENOSYS, "a 32-bit system call");
		return;
	}
	handle_sigsys_on_stack(context, thread_data()->stack);
}

/* ---- program start ---- */

/* The slot that this process had before exec(); NULL: it is new. */
static struct shared_thread *slot_before_exec(uint32_t pid)
{
	struct shared_thread *previous = NULL;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (thread->node == node && thread->pid == pid &&
		    (atomic_load(&thread->state) == THREAD_RUNNING || thread->is_spawned))
			previous = thread;
	}
	for (uint32_t i = 0; previous && i < shared->slots_used; i++) { /* exec() has killed the other threads */
		struct shared_thread *thread = &shared->threads[i];

		if (thread != previous && thread->node == node && thread->pid == pid)
			atomic_store(&thread->state, THREAD_FREE);
	}
	return previous;
}

static struct shared *map_shared(void)
{
	char path[300];
	long fd = K(openat, AT_FDCWD, run_directory_path(path, path + sizeof path, SHARED_PAGE), O_RDWR | O_CLOEXEC),
	     at;

	if (fd < 0)
		return NULL;
	at = K(mmap, 0, sizeof(struct shared), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	K(close, fd);
	K(madvise, at, sizeof(struct shared), MADV_NOHUGEPAGE);
	return at < 0 && at > -4096 ? NULL : (struct shared *)at;
}

/* Makes AT_RANDOM deterministic: libc derives its guards from it, and runtimes their hash and scheduling seeds. */
static void seed_stack_guard(uint64_t *auxv, uint64_t *linker)
{
	uint64_t guard;

	for (; *auxv; auxv += 2) {
		if (*auxv == AT_RANDOM)
			handle_getrandom((void *)auxv[1], 16);
		if (*auxv == AT_SECURE && auxv[1]) /* a set-uid exec() has enabled ASLR again */
			K(personality, K(personality, 0xffffffff) | ADDR_NO_RANDOMIZE);
		if (*auxv == AT_BASE)
			*linker = auxv[1];
	}
	handle_getrandom(&guard, sizeof guard);
	__asm__ volatile("mov %0, %%fs:0x28" : : "r"(guard << 8)); /* the canary leaks into what programs send */
}

/* From the program's libc, if it has one. */
extern void *stdout __attribute__((weak));
int setvbuf(void *stream, char *buffer, int mode, size_t size) __attribute__((weak));

/* As on a terminal. Otherwise output that a step expects would stay in the buffer. */
static void line_buffer_stdout(void)
{
	const int line_buffered = 1; /* _IOLBF */

	if (&stdout && setvbuf && descriptor_kind(1) == DESCRIPTOR_VOTESIM)
		setvbuf(stdout, NULL, line_buffered, 0);
}

static bool is_static_loader(const uint64_t *auxv)
{
	char path[300];

	for (; *auxv; auxv += 2)
		if (*auxv == AT_EXECFN)
			return text_equals((const char *)auxv[1],
					   run_directory_path(path, path + sizeof path, SHARED_STATIC_LOADER));
	return false;
}

__attribute__((constructor)) static void init_process(int, char **argv, char **envp)
{
	uint32_t pid = (uint32_t)K(getpid);
	uint64_t *auxv, linker = 0, blocked;
	struct shared_thread *previous;
	bool has_turn;

	if (!find_variable(envp, ENV_NODE_INDEX))
		return;
	save_environment(envp);
	shared = map_shared();
	if (!shared)
		die("cannot map the memory that programs share with votesim");
	node = (uint32_t)text_parse_number(find_variable(envp, ENV_NODE_INDEX));
	auxv = auxv_after(envp);
	previous = slot_before_exec(pid);
	has_turn = previous && !previous->is_spawned;
	attach_slot(previous ? previous : alloc_process_slot(pid));
	my_slot()->tid = pid;
	my_slot()->host_pid = read_host_pid();
	if (atomic_exchange(&my_slot()->is_loading, 0) && !has_turn)
		K(futex, &my_slot()->is_loading, FUTEX_WAKE, 1);
	if (!has_turn) {
		ring_doorbell();
		acquire_turn();
	}
	my_slot()->is_spawned = 0;
	my_slot()->image = ++shared->images;
	my_slot()->clear_tid = 0;
	atomic_store(&my_slot()->alive, 0);
	load_clock_offsets();
	load_cpu_time();
	load_timers();
	seed_random();
	seed_stack_guard(auxv, &linker);
	replace_vdso(auxv);
	unregister_rseq();
	install_sigsys_handler(on_sigsys);
	tsc_trap_start();
	client_watch_start();
	path_calls_start();
	intercept_enable();
	if (shared->uses_seccomp && !previous)
		install_filter(linker);
	if (previous) {
		reset_lineage();
		thread_data()->blocked = my_slot()->blocked & ~SIGNAL_BIT(SIGSYS);
		blocked = kernel_signal_mask(thread_data()->blocked);
		(void)pending_signal();
		K(rt_sigprocmask, SIG_SETMASK, &blocked, 0, 8);
	}
	direct_calls_start();
	lazy_zero_install();
	counter_files_start();
	line_buffer_stdout();
	if (is_static_loader(auxv))
		load_static_program((long *)argv - 1, counter_files_start);
}
