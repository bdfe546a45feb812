/*
 * clone, fork and exit. Every new thread gets a slot and waits for its turn before it runs program code.
 */
#include "sim/machine/syscalls/client_watch.h"
#include "sim/machine/syscalls/handlers.h"

#include <errno.h>
#include <linux/futex.h>
#include <linux/sched.h>
#include <sched.h>
#include <stdcountof.h>
#include <sys/wait.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/crash_stack.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/hardware.h"
#include "sim/machine/syscalls/own_reports.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/tsc.h"
#include "sim/machine/syscalls/wakeups.h"
#include "sim/machine/syscalls/counter_files.h"
#include "sim/machine/syscalls/cpu_time.h"
#include "sim/machine/syscalls/timers.h"
#include "sim/machine/syscalls/clocks.h"

uint32_t read_host_pid(void)
{
	char path[300], number[16];
	long size = K(readlink, run_directory_path(path, path + sizeof path, "proc/self"), number, sizeof number - 1);

	if (shared->prefix[0]) /* nodes have no namespaces */
		return (uint32_t)K(getpid);
	if (size <= 0)
		return 0;
	number[size] = '\0';
	return (uint32_t)text_parse_number(number);
}

/* ---- clone and fork ---- */

struct child_frame { /* passed on the child's stack */
	long registers[14];
	uint64_t blocked;
	struct shared_thread *thread; /* NULL: a posix_spawn() child, which runs in its parent's turn */
	uint32_t *set_tid;
};

__attribute__((used, visibility("hidden"))) void child_start(struct child_frame *child);
/* clone(2), but the child calls child_start(), then loads the registers of its frame and resumes the program. */
__attribute__((visibility("hidden"))) long clone_child(long flags, void *stack, long parent_tid, long tid, long tls);
__asm__(".text\n.hidden clone_child\n"
	"clone_child: mov %rcx, %r10\nmov $56, %eax\nsyscall\ntest %rax, %rax\njz 1f\nret\n"
	"1: mov %rsp, %rbx\nmov %rsp, %rdi\nsub $128, %rsp\nand $-64, %rsp\nxor %ebp, %ebp\ncall child_start\nmov "
	"%rbx, %rax\n"
	"mov 0(%rax), %rbx\nmov 8(%rax), %rbp\nmov 16(%rax), %r12\nmov 24(%rax), %r13\nmov 32(%rax), %r14\n"
	"mov 40(%rax), %r15\nmov 48(%rax), %rdi\nmov 56(%rax), %rsi\nmov 64(%rax), %rdx\nmov 72(%rax), %r8\n"
	"mov 80(%rax), %r9\nmov 88(%rax), %r10\nmov 104(%rax), %rcx\nmov 96(%rax), %rsp\nxor %eax, %eax\njmp "
	"*%rcx\n");

void child_start(struct child_frame *child)
{
	uint64_t blocked = kernel_signal_mask(child->blocked);

	if (child->thread) {
		attach_slot(child->thread);
		crash_stack_install();
		thread_data()->blocked = child->blocked;
		my_slot()->tid = (uint32_t)K(gettid);
		if (K(getpid) == my_slot()->tid) {
			my_slot()->pid = my_slot()->tid;
			my_slot()->host_pid = read_host_pid();
		}
		if (child->set_tid)
			*child->set_tid = my_slot()->tid;
		acquire_turn();
	} else {
		static const stack_t none = {.ss_flags = SS_DISABLE}; /* the parent's signal frame is on that stack */

		K(sigaltstack, &none, 0);
		thread_data()->spawned->pid = thread_data()->spawned->tid = (uint32_t)K(getpid);
		thread_data()->spawned->host_pid = read_host_pid();
	}
	intercept_enable();
	K(rt_sigprocmask, SIG_SETMASK, &blocked, 0, 8);
}

static struct child_frame *push_child_frame(long stack, const greg_t *registers, struct shared_thread *thread,
					    uint32_t *set_tid)
{
	static const int saved[] = {REG_RBX, REG_RBP, REG_R12, REG_R13, REG_R14, REG_R15, REG_RDI,
				    REG_RSI, REG_RDX, REG_R8,  REG_R9,  REG_R10, REG_RSP, REG_RIP};
	struct child_frame *child = (struct child_frame *)((stack - 256 - (long)sizeof *child) & ~63l);

	for (size_t i = 0; i < countof(saved); i++)
		child->registers[i] = registers[saved[i]];
	child->registers[12] = stack;
	child->blocked = thread_data()->blocked;
	child->thread = thread;
	child->set_tid = set_tid;
	if (thread) {
		map_thread_data(thread);
		crash_stack_map(thread);
	}
	return child;
}

/* The kernel reports the thread's exit in its slot; notify_joiners() passes that on, during a turn. */
static long clone_thread(const greg_t *registers, const long args[6])
{
	long flags = args[0], tid;
	struct shared_thread *thread = alloc_thread_slot(my_slot()->pid);
	struct child_frame *child =
		push_child_frame(args[1], registers, thread, flags & CLONE_CHILD_SETTID ? (uint32_t *)args[3] : NULL);

	thread->host_pid = my_slot()->host_pid;
	thread->clear_tid = flags & CLONE_CHILD_CLEARTID ? (uint64_t)args[3] : 0;
	atomic_store(&thread->alive, 1);
	tid = clone_child((flags | CLONE_CHILD_CLEARTID) & ~CLONE_CHILD_SETTID, child, args[2], (long)&thread->alive,
			  args[4]);
	if (tid < 0)
		atomic_store(&thread->state, THREAD_FREE);
	else
		thread->tid = (uint32_t)tid;
	return tid;
}

/* The kernel resumes the parent in the middle of exec(). What is left of that must not overlap with the parent's turn. */
static void await_loading(struct shared_thread *child, long pid)
{
	const struct __kernel_timespec interval = {0, 2 * MILLISECOND_NS};
	siginfo_t exited = {0};

	while (atomic_load(&child->is_loading) && !exited.si_pid)
		if (K(futex, &child->is_loading, FUTEX_WAIT, 1, &interval) == -ETIMEDOUT &&
		    K(waitid, P_PID, pid, &exited, WEXITED | WNOHANG | WNOWAIT | __WALL, 0) != 0)
			return;
}

static long clone_spawn(const greg_t *registers, const long args[6])
{
	struct shared_thread *thread = alloc_process_slot(0);
	struct child_frame *child = push_child_frame(args[1], registers, NULL, NULL);
	char *stack = thread_data()->stack;
	const uint64_t blocked = thread_data()->blocked;
	siginfo_t info;
	long pid;

	thread->is_spawned = 1;
	thread_data()->spawned = thread;
	thread_data()->stack = (char *)(((uint64_t)__builtin_frame_address(0) - 1024) & ~63ull);
	my_slot()->spawned_slot = 1 + (uint32_t)(thread - shared->threads);
	pid = clone_child(args[0], child, args[2], args[3], args[4]);
	await_loading(thread, pid);
	my_slot()->spawned_slot = 0;
	thread_data()->blocked = blocked;
	thread_data()->stack = stack;
	thread_data()->spawned = NULL;
	if (pid > 0 && thread->is_woken) /* it exited without exec(): wait until it is a zombie */
		K(waitid, P_PID, pid, &info, WEXITED | WNOWAIT, 0);
	if (pid < 0 || thread->is_woken)
		atomic_store(&thread->state, THREAD_FREE);
	return pid;
}

static void record_child(struct shared_thread *thread, long pid)
{
	if (pid < 0) {
		atomic_store(&thread->state, THREAD_FREE);
		return;
	}
	thread->pid = thread->tid = (uint32_t)pid;
	share_timers_with(thread->pid);
}

/* A process that runs beside its parent in the same memory, and so shares this library's variables with it. */
static long clone_in_same_memory(const greg_t *registers, const long args[6])
{
	struct shared_thread *thread = alloc_process_slot(0);
	long pid =
		clone_child(args[0], push_child_frame(args[1], registers, thread, NULL), args[2], args[3], args[4]);

	record_child(thread, pid);
	return pid;
}

/* Also handles vfork(), as fork(): the child cannot run before the parent yields. */
static long clone_process(greg_t *registers, const long args[6])
{
	struct shared_thread *thread = alloc_process_slot(0);
	const uint64_t blocked = thread_data()->blocked;
	const struct shared_thread *creator = my_slot();
	const uint32_t parent = my_slot()->pid;
	long pid;

	invalidate_epolls();
	counter_files_before_fork();
	pid = kernel_call(SYS_clone, args[0] & ~(CLONE_VM | CLONE_VFORK), 0, args[2], args[3], args[4], 0);
	counter_files_after_fork(pid);

	if (pid != 0) {
		record_child(thread, pid);
		return pid;
	}
	attach_slot(thread);
	crash_stack_inherit(creator);
	thread_data()->blocked = blocked;
	thread_data()->is_vfork_child = (args[0] & CLONE_VFORK) != 0;
	my_slot()->pid = my_slot()->tid = (uint32_t)K(getpid);
	my_slot()->host_pid = read_host_pid();
	acquire_turn();
	report_action(ACTION_FORKED, parent);
	load_clock_offsets();
	load_cpu_time();
	load_timers();
	seed_random();
	intercept_enable();
	if (args[1])
		registers[REG_RSP] = args[1];
	return 0;
}

/* Shells and Python report a failed exec() by a write, and do not depend on the difference. */
void warn_of_vfork(void)
{
	if (thread_data()->is_vfork_child)
		(void)refuse_because(
			0, "vfork(), and the child sleeps or exits before exec()",
			"it acts as fork(), so the parent neither waits for the child nor sees its memory");
}

/* Threads are identified by their pid on the node, which another pid namespace would make ambiguous. */
long sys_unshare(ucontext_t *context, long number, const long args[6])
{
	shared->uses_time_namespaces |= (args[0] & CLONE_NEWTIME) != 0;
	return args[0] & CLONE_NEWPID ? refuse(-EPERM, "unshare(CLONE_NEWPID)")
				      : pass_to_kernel(context, number, args);
}

long handle_clone(ucontext_t *context, long number, const long args[6])
{
	static const long fork[6] = {SIGCHLD}, vfork[6] = {SIGCHLD | CLONE_VM | CLONE_VFORK};
	greg_t *registers = context->uc_mcontext.gregs;
	const bool shares_memory = args[0] & CLONE_VM && args[1];

	if (number == SYS_clone && args[0] & CLONE_NEWPID)
		return refuse(-EPERM, "clone(CLONE_NEWPID)");
	wake_node();
	if (number != SYS_clone)
		return clone_process(registers, number == SYS_vfork ? vfork : fork);
	if (args[0] & CLONE_THREAD)
		return clone_thread(registers, args);
	if (shares_memory && args[0] & CLONE_VFORK)
		return clone_spawn(registers, args);
	if (shares_memory || args[0] & CLONE_FILES)
		stop_caching_descriptors();
	return shares_memory ? clone_in_same_memory(registers, args) : clone_process(registers, args);
}

/* ---- exit ---- */

static bool is_last_thread(void)
{
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];
		uint32_t state = atomic_load(&thread->state);

		if (thread != my_slot() && thread->node == node && thread->pid == my_slot()->pid &&
		    (state == THREAD_BLOCKED || state == THREAD_NEW))
			return false;
	}
	return true;
}

long sys_exit(ucontext_t *context, long number, const long args[6])
{
	const long status = args[0];

	if (thread_data()->spawned) { /* it exits before exec(); is_woken reports that to clone_spawn() */
		thread_data()->spawned->is_woken = 1;
		for (;;)
			kernel_call(number, status, 0, 0, 0, 0, 0);
	}
	client_watch_note_exit(context);
	warn_of_vfork();
	wake_node();
	if (number == SYS_exit && !is_last_thread()) {
		end_turn(THREAD_EXITING);
	} else {
		report_action(ACTION_ENDS, (uint8_t)status);
		end_turn(THREAD_PROCESS_EXITING);
	}
	for (;;)
		kernel_call(number, status, 0, 0, 0, 0, 0);
}
