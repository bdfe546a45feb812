#include "sim/machine/syscalls/processes.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/wait.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/intercept.h"
#include "sim/machine/syscalls/random_calls.h"
#include "sim/machine/syscalls/wakeups.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/static_program.h"
#include "sim/machine/syscalls/timer_calls.h"

#define PATH_BYTES 4096
#define PRELOAD "LD_PRELOAD="
#define NODE ENV_NODE_INDEX "="
#define SOCKETS ENV_SOCKET_PREFIX "=" /* by which those are found that are to end with the run */

static char library[256], node_text[32], sockets_text[96];

const char *variable_of(char **variables, const char *name)
{
	for (; variables && *variables; variables++)
		if (text_begins(*variables, name) && (*variables)[text_size(name)] == '=')
			return *variables + text_size(name) + 1;
	return NULL;
}

void keep_variables(char **variables)
{
	const char *preload = variable_of(variables, "LD_PRELOAD"), *of_node = variable_of(variables, ENV_NODE_INDEX);
	const char *sockets = variable_of(variables, ENV_SOCKET_PREFIX);
	char *to = library;

	while (preload && *preload && *preload != ':' && *preload != ' ' && to < library + sizeof library - 1)
		*to++ = *preload++;
	*to = '\0';
	text_add(text_add(node_text, node_text + sizeof node_text, NODE), node_text + sizeof node_text,
		 of_node ? of_node : "0");
	if (sockets)
		text_add(text_add(sockets_text, sockets_text + sizeof sockets_text, SOCKETS),
			 sockets_text + sizeof sockets_text, sockets);
}

char *beside_library(char *path, const char *end, const char *name)
{
	char *at = text_add(path, end, library);

	while (at > path && at[-1] != '/')
		at--;
	text_add(at, end, name);
	return path;
}

uint32_t process_outside(void)
{
	char path[sizeof library + 16], number[16];
	long size = K(readlink, beside_library(path, path + sizeof path, "proc/self"), number, sizeof number - 1);

	if (shared->prefix[0]) /* nodes have no namespaces */
		return (uint32_t)K(getpid);
	if (size <= 0)
		return 0;
	number[size] = '\0';
	return (uint32_t)text_number(number);
}

/* ---- threads and children: what begins in memory that it shares ---- */

struct child { /* on its own stack */
	long registers[14];
	uint64_t blocked;
	struct shared_thread *thread; /* NULL: posix_spawn()'s, in its parent's turn */
	uint32_t *tid_to;
};

__attribute__((used, visibility("hidden"))) void child_begins(struct child *child);
__attribute__((visibility("hidden"))) long clone_child(long flags, void *stack, long parent_tid, long tid, long tls);
__asm__(".text\n.hidden clone_child\n"
	"clone_child: mov %rcx, %r10\nmov $56, %eax\nsyscall\ntest %rax, %rax\njz 1f\nret\n"
	"1: mov %rsp, %rbx\nmov %rsp, %rdi\nsub $128, %rsp\nand $-64, %rsp\nxor %ebp, %ebp\ncall child_begins\nmov "
	"%rbx, %rax\n"
	"mov 0(%rax), %rbx\nmov 8(%rax), %rbp\nmov 16(%rax), %r12\nmov 24(%rax), %r13\nmov 32(%rax), %r14\n"
	"mov 40(%rax), %r15\nmov 48(%rax), %rdi\nmov 56(%rax), %rsi\nmov 64(%rax), %rdx\nmov 72(%rax), %r8\n"
	"mov 80(%rax), %r9\nmov 88(%rax), %r10\nmov 104(%rax), %rcx\nmov 96(%rax), %rsp\nxor %eax, %eax\njmp "
	"*%rcx\n");

void child_begins(struct child *child)
{
	uint64_t blocked = child->blocked & ~SIGNAL_BIT(SIGSYS);

	if (child->thread) {
		become(child->thread);
		me()->tid = (uint32_t)K(gettid);
		if (child->tid_to)
			*child->tid_to = me()->tid;
		take_turn();
	} else {
		static const stack_t none = {.ss_flags = SS_DISABLE}; /* its parent's frame lies there */

		K(sigaltstack, &none, 0);
		own()->spawned->pid = (uint32_t)K(getpid);
		own()->spawned->host_pid = process_outside();
	}
	catch_begins();
	K(rt_sigprocmask, SIG_SETMASK, &blocked, 0, 8);
}

static struct child *child_on(long stack, const greg_t *registers, struct shared_thread *thread, uint32_t *tid_to)
{
	static const int kept[] = {REG_RBX, REG_RBP, REG_R12, REG_R13, REG_R14, REG_R15, REG_RDI,
				   REG_RSI, REG_RDX, REG_R8,  REG_R9,  REG_R10, REG_RSP, REG_RIP};
	struct child *child = (struct child *)((stack - 256 - (long)sizeof *child) & ~63l);

	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++)
		child->registers[i] = registers[kept[i]];
	child->registers[12] = stack;
	child->blocked = own()->blocked;
	child->thread = thread;
	child->tid_to = tid_to;
	return child;
}

/* The kernel tells its end to the shared page, and only then those who join it. */
static long begin_thread(const greg_t *registers, const long with[6])
{
	long flags = with[0], tid;
	struct shared_thread *thread = new_thread(me()->pid);
	struct child *child =
		child_on(with[1], registers, thread, flags & CLONE_CHILD_SETTID ? (uint32_t *)with[3] : NULL);

	thread->host_pid = me()->host_pid;
	thread->clear_tid = flags & CLONE_CHILD_CLEARTID ? (uint64_t)with[3] : 0;
	atomic_store(&thread->alive, 1);
	tid = clone_child((flags | CLONE_CHILD_CLEARTID) & ~CLONE_CHILD_SETTID, child, with[2], (long)&thread->alive,
			  with[4]);
	if (tid < 0)
		atomic_store(&thread->state, THREAD_FREE);
	return tid;
}

static long spawn(const greg_t *registers, const long with[6])
{
	struct shared_thread *thread = new_process(0);
	struct child *child = child_on(with[1], registers, NULL, NULL);
	char *stack = own()->stack;
	siginfo_t info;
	long pid;

	thread->is_spawned = 1;
	own()->spawned = thread;
	own()->stack = (char *)(((uint64_t)__builtin_frame_address(0) - 1024) & ~63ull);
	pid = clone_child(with[0], child, with[2], with[3], with[4]);
	own()->stack = stack;
	own()->spawned = NULL;
	if (pid > 0 && thread->is_woken) /* it has ended instead: wait until that can be seen */
		K(waitid, P_PID, pid, &info, WEXITED | WNOWAIT, 0);
	if (pid < 0 || thread->is_woken)
		atomic_store(&thread->state, THREAD_FREE);
	return pid;
}

/* vfork(), too: its parent goes on only when it has given up its turn anyway. */
static long begin_process(greg_t *registers, const long with[6])
{
	struct shared_thread *thread = new_process(0);
	long pid;

	forget_epolls();
	pid = kernel_call(SYS_clone, with[0] & ~(CLONE_VM | CLONE_VFORK), 0, with[2], with[3], with[4], 0);

	if (pid < 0)
		atomic_store(&thread->state, THREAD_FREE);
	if (pid > 0)
		thread->pid = (uint32_t)pid;
	if (pid != 0)
		return pid;
	become(thread);
	me()->pid = me()->tid = (uint32_t)K(getpid);
	me()->host_pid = process_outside();
	drop_timers(me()->pid, false);
	take_turn();
	begin_random();
	catch_begins();
	if (with[1])
		registers[REG_RSP] = with[1];
	return 0;
}

bool is_birth(long number)
{
	return number == SYS_clone || number == SYS_clone3 || number == SYS_fork || number == SYS_vfork;
}

long answer_birth(ucontext_t *context, long number, const long with[6])
{
	static const long fork[6] = {SIGCHLD};
	greg_t *registers = context->uc_mcontext.gregs;

	if (number == SYS_clone3)
		return -ENOSYS; /* C libraries take clone() then */
	stir();
	if (number != SYS_clone)
		return begin_process(registers, fork);
	if (with[0] & CLONE_THREAD)
		return begin_thread(registers, with);
	if (with[0] & CLONE_VM && with[1])
		return spawn(registers, with);
	return begin_process(registers, with);
}

/* ---- another program ---- */

static size_t count_of(char **list)
{
	size_t count = 0;

	while (list && list[count])
		count++;
	return count;
}

/* The program's own comes behind ours. */
static void add_preload(char *to, const char *end, const char *before)
{
	to = text_add(text_add(to, end, PRELOAD), end, library);
	if (!before || !*before)
		return;
	if (text_begins(before, library))
		before += text_size(library);
	if (*before && *before != ':')
		to = text_add(to, end, ":");
	text_add(to, end, before);
}

long answer_exec(long folder, const char *path, char **arguments, char **variables, long flags)
{
	size_t count = count_of(variables), argument_count = count_of(arguments), at = 0;
	char *kept[count + 5], *given[argument_count + STATIC_ARGUMENTS];
	char preload[PATH_BYTES], room[STATIC_BYTES], host[sizeof library + 8];
	struct shared_thread *thread = own()->spawned ? own()->spawned : me();
	enum program_kind kind = program_kind(folder, path);

	if (kind == PROGRAM_FOREIGN) {
		static const char why[] =
			"votesim: a program for another kind of machine cannot run on a virtual node\n";

		K(write, 2, why, sizeof why - 1);
		return -ENOEXEC;
	}
	add_preload(preload, preload + sizeof preload, variable_of(variables, "LD_PRELOAD"));
	kept[at++] = preload;
	kept[at++] = node_text;
	if (sockets_text[0])
		kept[at++] = sockets_text;
	for (size_t i = 0; i < count; i++)
		if (!text_begins(variables[i], PRELOAD) && !text_begins(variables[i], NODE) &&
		    !text_begins(variables[i], SOCKETS))
			kept[at++] = variables[i];
	kept[at] = NULL;
	thread->blocked = own()->blocked;
	stir();
	tell_of_end();
	if (kind == PROGRAM_STATIC && static_loader_arguments(folder, path, arguments, argument_count, given, room))
		return K(execve, beside_library(host, host + sizeof host, SHARED_STATIC_LOADER), given, kept);
	return K(execveat, folder, path, arguments, kept, flags);
}

/* ---- ends ---- */

static bool is_last(void)
{
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];
		uint32_t state = atomic_load(&thread->state);

		if (thread != me() && thread->node == node && thread->pid == me()->pid &&
		    (state == THREAD_BLOCKED || state == THREAD_NEW))
			return false;
	}
	return true;
}

_Noreturn void answer_exit(long number, long status)
{
	if (own()->spawned) { /* it never became another program */
		own()->spawned->is_woken = 1;
		for (;;)
			kernel_call(number, status, 0, 0, 0, 0, 0);
	}
	stir();
	end_turn(number == SYS_exit && !is_last() ? THREAD_EXITING : THREAD_PROCESS_EXITING);
	for (;;)
		kernel_call(number, status, 0, 0, 0, 0, 0);
}

long answer_wait(ucontext_t *context, long number, const long with[6])
{
	siginfo_t room, *info = with[2] ? (siginfo_t *)with[2] : &room;
	long got = 0;
	enum wait_end end;

	if (number == SYS_wait4) {
		end = AWAIT((got = K(wait4, with[0], with[1], with[2] | WNOHANG, with[3])) != 0,
			    with[2] & WNOHANG ? 0 : SHARED_NEVER, WAIT_CHILD, "for a child to end");
		if (got > 0 && with[3])
			memset((void *)with[3], 0, 144 /* struct rusage: real time of processors */);
		return end == WAIT_SIGNAL ? ended_by_signal(context, number) : got;
	}
	info->si_pid = 0;
	end = AWAIT((got = K(waitid, with[0], with[1], info, with[3] | WNOHANG, with[4])) != 0 || info->si_pid,
		    with[3] & WNOHANG ? 0 : SHARED_NEVER, WAIT_CHILD, "for a child to end");
	return end == WAIT_SIGNAL ? ended_by_signal(context, number) : got;
}
