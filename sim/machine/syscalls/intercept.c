#include "sim/machine/syscalls/intercept.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/sysinfo.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/file_times.h"
#include "sim/machine/syscalls/futexes.h"
#include "sim/machine/syscalls/host_guard.h"
#include "sim/machine/syscalls/wakeups.h"
#include "sim/machine/syscalls/power.h"
#include "sim/machine/syscalls/processes.h"
#include "sim/machine/syscalls/random_calls.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/static_program.h"
#include "sim/machine/syscalls/timer_calls.h"
#include "sim/machine/syscalls/blocking_calls.h"

#define CALLS_MOST 500u    /* in a turn: then others have theirs */
#define CALLS_FREE 300000u /* of all programs: then time passes as they work, for who waits for that in a loop */

/* The linker's names for where this library begins, and where its text ends. */
extern char __ehdr_start[] __attribute__((visibility("hidden"))), etext[] __attribute__((visibility("hidden")));

/* ---- by user dispatch, or by a filter ---- */

#ifndef PR_SET_SYSCALL_USER_DISPATCH
#define PR_SET_SYSCALL_USER_DISPATCH 59
#endif

void catch_begins(void)
{
	if (!shared->uses_seccomp)
		K(prctl, PR_SET_SYSCALL_USER_DISPATCH, 1 /* on */, __ehdr_start, etext - __ehdr_start, 0);
}

static void allow(struct sock_filter *filter, unsigned *count, uint64_t from, uint64_t size)
{
	const uint32_t low = (uint32_t)from, high = (uint32_t)(from >> 32);
	const struct sock_filter range[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, instruction_pointer) + 4),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, high, 0, 4),
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, instruction_pointer)),
		BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, low, 0, 2),
		BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, low + (uint32_t)size, 1, 0),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
	};

	memcpy(filter + *count, range, sizeof range);
	*count += sizeof range / sizeof *range;
}

/* The calls that are answered here; a C library makes others before this one begins. */
static const uint16_t caught[] = {
	SYS_accept,
	SYS_accept4,
	SYS_access,
	SYS_alarm,
	SYS_bind,
	SYS_clock_gettime,
	SYS_clock_nanosleep,
	SYS_clone,
	SYS_clone3,
	SYS_close,
	SYS_close_range,
	SYS_connect,
	SYS_creat,
	SYS_dup,
	SYS_dup2,
	SYS_dup3,
	SYS_epoll_create,
	SYS_epoll_create1,
	SYS_epoll_ctl,
	SYS_epoll_pwait,
	SYS_epoll_pwait2,
	SYS_epoll_wait,
	SYS_eventfd,
	SYS_eventfd2,
	SYS_execve,
	SYS_execveat,
	SYS_exit,
	SYS_exit_group,
	SYS_faccessat,
	SYS_faccessat2,
	SYS_fallocate,
	SYS_fcntl,
	SYS_fdatasync,
	SYS_flock,
	SYS_fork,
	SYS_fsync,
	SYS_fstat,
	SYS_ftruncate,
	SYS_futex,
	SYS_getcpu,
	SYS_getitimer,
	SYS_getpeername,
	SYS_getrandom,
	SYS_getrusage,
	SYS_getsockname,
	SYS_getsockopt,
	SYS_gettimeofday,
	SYS_inotify_init,
	SYS_inotify_init1,
	SYS_io_getevents,
	SYS_io_uring_setup,
	SYS_ioctl,
	SYS_kill,
	SYS_link,
	SYS_linkat,
	SYS_listen,
	SYS_lstat,
	SYS_mkdir,
	SYS_mkdirat,
	SYS_mknod,
	SYS_mknodat,
	SYS_mlockall,
	SYS_mq_timedreceive,
	SYS_mq_timedsend,
	SYS_msgrcv,
	SYS_msgsnd,
	SYS_nanosleep,
	SYS_newfstatat,
	SYS_open,
	SYS_openat,
	SYS_openat2,
	SYS_pause,
	SYS_pidfd_send_signal,
	SYS_poll,
	SYS_ppoll,
	SYS_prctl,
	SYS_pselect6,
	SYS_pwrite64,
	SYS_pwritev,
	SYS_pwritev2,
	SYS_read,
	SYS_readlink,
	SYS_readlinkat,
	SYS_readv,
	SYS_reboot,
	SYS_recvfrom,
	SYS_recvmmsg,
	SYS_recvmsg,
	SYS_rename,
	SYS_renameat,
	SYS_renameat2,
	SYS_rmdir,
	SYS_rt_sigaction,
	SYS_rt_sigprocmask,
	SYS_rt_sigqueueinfo,
	SYS_rt_sigsuspend,
	SYS_rt_sigtimedwait,
	SYS_rt_tgsigqueueinfo,
	SYS_sched_getaffinity,
	SYS_sched_setaffinity,
	SYS_sched_setparam,
	SYS_sched_setscheduler,
	SYS_sched_yield,
	SYS_seccomp,
	SYS_select,
	SYS_semctl,
	SYS_semop,
	SYS_semtimedop,
	SYS_sendfile,
	SYS_sendmmsg,
	SYS_sendmsg,
	SYS_sendto,
	SYS_setitimer,
	SYS_setpriority,
	SYS_setsockopt,
	SYS_shutdown,
	SYS_sigaltstack,
	SYS_socket,
	SYS_splice,
	SYS_stat,
	SYS_statx,
	SYS_symlink,
	SYS_symlinkat,
	SYS_sync,
	SYS_sync_file_range,
	SYS_syncfs,
	SYS_sysinfo,
	SYS_tgkill,
	SYS_time,
	SYS_timer_create,
	SYS_timer_delete,
	SYS_timer_getoverrun,
	SYS_timer_gettime,
	SYS_timer_settime,
	SYS_timerfd_create,
	SYS_timerfd_gettime,
	SYS_timerfd_settime,
	SYS_times,
	SYS_tkill,
	SYS_unlink,
	SYS_unlinkat,
	SYS_utimensat,
	SYS_vfork,
	SYS_wait4,
	SYS_waitid,
	SYS_write,
	SYS_writev,
};
#define CAUGHT (sizeof caught / sizeof *caught)

/* Up to the end of its text. */
static uint64_t size_of_linker(uint64_t linker)
{
	const Elf64_Ehdr *header = (const Elf64_Ehdr *)linker;
	const Elf64_Phdr *part = (const Elf64_Phdr *)(linker + header->e_phoff);
	uint64_t end = 0;

	for (int i = 0; i < header->e_phnum; i++)
		if (part[i].p_type == PT_LOAD && part[i].p_flags & PF_X)
			end = part[i].p_vaddr + part[i].p_memsz;
	return end;
}

/*
 * exec() does not end it. So it knows this library and the dynamic linker by their addresses, which have to be the same
 * in all programs: they are not drawn, and this library is loaded first.
 */
static void install_filter(uint64_t linker)
{
	struct sock_filter filter[CAUGHT + 16];
	unsigned count = 0;
	struct sock_fprog all = {0, filter};

	filter[count++] = (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr));
	for (unsigned i = 0; i < CAUGHT; i++)
		filter[count++] =
			(struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, caught[i], (uint8_t)(CAUGHT - i), 0);
	filter[count++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
	allow(filter, &count, (uint64_t)__ehdr_start, (uint64_t)(etext - __ehdr_start));
	allow(filter, &count, linker, size_of_linker(linker));
	filter[count++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRAP);
	all.len = (unsigned short)count;
	K(prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
	if (K(seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &all) < 0)
		die("system calls cannot be caught here");
}

/* ---- what is answered ---- */

static long answer_sysinfo(struct sysinfo *about)
{
	long got = K(sysinfo, about); /* false addresses are the kernel's to refuse */

	if (got == 0)
		*about = (struct sysinfo){.uptime = (long)((VIRTUAL_UPTIME_NS + now_ns()) / SECOND_NS),
					  .totalram = NODE_MEMORY_BYTES,
					  .freeram = NODE_FREE_BYTES,
					  .procs = 1,
					  .mem_unit = 1};
	return got;
}

/* One processor, as one thread at a time goes on. */
static long answer_affinity(size_t size, void *set)
{
	if (size < 8)
		return -EINVAL;
	memset(set, 0, size);
	*(unsigned char *)set = 1;
	return 8;
}

static long answer_readlink(long number, const long with[6])
{
	const char *path = (const char *)(number == SYS_readlink ? with[0] : with[1]), *program = static_program();
	char *to = (char *)(number == SYS_readlink ? with[1] : with[2]);
	size_t room = (size_t)(number == SYS_readlink ? with[2] : with[3]), size;

	if (!program || !text_is(path, "/proc/self/exe"))
		return kernel_call(number, with[0], with[1], with[2], with[3], 0, 0);
	size = text_size(program);
	memcpy(to, program, size < room ? size : room);
	return (long)(size < room ? size : room);
}

/* A program's own sandbox would forbid what this library needs. */
static bool is_sandbox(long number, const long with[6])
{
	return (number == SYS_seccomp && with[0] != SECCOMP_GET_ACTION_AVAIL) ||
	       (number == SYS_prctl && (with[0] == PR_SET_SECCOMP || with[0] == PR_SET_SYSCALL_USER_DISPATCH));
}

static void note_path(long number, const long with[6])
{
	bool is_at = number == SYS_mkdirat || number == SYS_mknodat || number == SYS_unlinkat;

	if (number == SYS_symlinkat)
		path_changed(with[1], (const char *)with[2]);
	else if (number == SYS_symlink || number == SYS_link || number == SYS_rename)
		path_changed(AT_FDCWD, (const char *)with[1]);
	else if (number == SYS_renameat || number == SYS_renameat2 || number == SYS_linkat)
		path_changed(with[2], (const char *)with[3]);
	else
		path_changed(is_at ? with[0] : AT_FDCWD, (const char *)with[is_at]);
}

static long answer_call(ucontext_t *context, long number, const long with[6])
{
	long got;

	if (shared->is_unisolated && (got = host_guard_refusal(number, with)))
		return got;
	note_habit(number, with);
	switch (number) {
	case SYS_reboot:
		return answer_reboot(with);
	case SYS_clock_gettime:
		return answer_clock(with[0], (void *)with[1]);
	case SYS_gettimeofday:
		return answer_gettimeofday((void *)with[0], (void *)with[1]);
	case SYS_time:
		return answer_time((void *)with[0]);
	case SYS_times:
		return answer_times((void *)with[0]);
	case SYS_getrusage:
		return answer_rusage((void *)with[1]);
	case SYS_sysinfo:
		return answer_sysinfo((void *)with[0]);
	case SYS_getrandom:
		return answer_random((void *)with[0], (size_t)with[1]);
	case SYS_sched_getaffinity:
		return answer_affinity((size_t)with[1], (void *)with[2]);
	case SYS_getcpu:
		if (with[0])
			*(unsigned *)with[0] = 0;
		if (with[1])
			*(unsigned *)with[1] = 0;
		return 0;
	case SYS_futex:
		return answer_futex(context, number, with);
	case SYS_rt_sigaction:
		return answer_sigaction(with[0], (void *)with[1], (void *)with[2], (size_t)with[3]);
	case SYS_rt_sigprocmask:
		return answer_sigprocmask(context, with[0], (void *)with[1], (void *)with[2]);
	case SYS_sigaltstack:
		return answer_sigaltstack(context, (void *)with[0], (void *)with[1]);
	case SYS_kill:
	case SYS_tkill:
	case SYS_tgkill:
	case SYS_rt_sigqueueinfo:
	case SYS_rt_tgsigqueueinfo:
	case SYS_pidfd_send_signal:
		return answer_kill(number, with);
	case SYS_execve:
		return answer_exec(AT_FDCWD, (void *)with[0], (void *)with[1], (void *)with[2], 0);
	case SYS_execveat:
		return answer_exec(with[0], (void *)with[1], (void *)with[2], (void *)with[3], with[4]);
	case SYS_exit:
	case SYS_exit_group:
		answer_exit(number, with[0]);
	case SYS_wait4:
	case SYS_waitid:
		return answer_wait(context, number, with);
	case SYS_readlink:
	case SYS_readlinkat:
		return answer_readlink(number, with);
	case SYS_utimensat:
		return answer_utimensat(with);
	case SYS_mkdir:
	case SYS_mkdirat:
	case SYS_mknod:
	case SYS_mknodat:
	case SYS_symlink:
	case SYS_symlinkat:
	case SYS_link:
	case SYS_linkat:
	case SYS_rename:
	case SYS_renameat:
	case SYS_renameat2:
	case SYS_unlink:
	case SYS_unlinkat:
	case SYS_rmdir:
		got = kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
		if (got == 0)
			note_path(number, with);
		stir_for_files();
		return got;
	case SYS_io_uring_setup:
		return -ENOSYS;
	case SYS_sched_setscheduler: /* all go on in turn, and data need not outlive the machine */
	case SYS_sched_setparam:
	case SYS_sched_setaffinity:
	case SYS_setpriority:
	case SYS_mlockall:
	case SYS_fsync:
	case SYS_fdatasync:
	case SYS_sync:
	case SYS_syncfs:
	case SYS_sync_file_range:
		return 0;
	}
	if (is_sandbox(number, with))
		return 0;
	if (is_timer_call(number))
		return answer_timer(number, with);
	if (is_birth(number))
		return answer_birth(context, number, with);
	if (is_stat_call(number))
		return answer_stat(number, with);
	if (answer_epoll(number, with, &got) || answer_socket(context, number, with, &got))
		return got;
	if (answer_waiting(context, number, with, &got) || answer_descriptor(context, number, with, &got))
		return got;
	if (number == SYS_shutdown) {
		stir_peer(with[0]);
		tell_of_end();
	}
	if (number == SYS_listen)
		forget_ports(with[0]);
	if (number == SYS_bind || number == SYS_listen || number == SYS_semctl)
		stir();
	return kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
}

__attribute__((used, visibility("hidden"))) void answer_caught(ucontext_t *context)
{
	greg_t *registers = context->uc_mcontext.gregs;
	const long with[6] = {registers[REG_RDI], registers[REG_RSI], registers[REG_RDX],
			      registers[REG_R10], registers[REG_R8],  registers[REG_R9]};

	own()->blocked = *(uint64_t *)(void *)&context->uc_sigmask;
	me()->ports = ALL_PORTS;
	if (me()->is_preempted) { /* others went on meanwhile */
		me()->is_preempted = 0;
		give_turn(now_ns(), WAIT_TIME, "for its turn");
	}
	shared->calls++;
	if (++own()->calls > CALLS_MOST) {
		give_turn(shared->calls > CALLS_FREE ? after_ns(CALLS_MOST * 1000) : now_ns(), WAIT_TIME,
			  "for its turn");
	}
	registers[REG_RAX] = answer_call(context, registers[REG_RAX], with);
	if (me()->may_stop) { /* the kernel would do so as the program goes on, in its turn */
		me()->may_stop = 0;
		(void)pending_signal();
	}
}

/* On our own stack: the program's may have no room. */
static void on_call(int number, siginfo_t *info, void *context)
{
	(void)number;
	(void)info;
	__asm__ volatile("mov %%rsp, %%rbx\nmov %1, %%rsp\ncall answer_caught\nmov %%rbx, %%rsp"
			 : "+D"(context)
			 : "r"(own()->stack)
			 : "rbx", "rax", "rcx", "rdx", "rsi", "r8", "r9", "r10", "r11", "memory", "cc");
}

/* ---- a program begins ---- */

/* It was there before exec(): its turn goes on. */
static struct shared_thread *place_before(uint32_t pid)
{
	struct shared_thread *kept = NULL;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (thread->node == node && thread->pid == pid &&
		    (atomic_load(&thread->state) == THREAD_RUNNING || thread->is_spawned))
			kept = thread;
	}
	for (uint32_t i = 0; kept && i < shared->slots_used;
	     i++) { /* its other threads have ended with the program */
		struct shared_thread *thread = &shared->threads[i];

		if (thread != kept && thread->node == node && thread->pid == pid)
			atomic_store(&thread->state, THREAD_FREE);
	}
	return kept;
}

static struct shared *map_shared(void)
{
	char path[300];
	long fd = K(openat, AT_FDCWD, beside_library(path, path + sizeof path, SHARED_PAGE), O_RDWR | O_CLOEXEC), at;

	if (fd < 0)
		return NULL;
	at = K(mmap, 0, sizeof(struct shared), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	K(close, fd);
	return at < 0 && at > -4096 ? NULL : (struct shared *)at;
}

/* C libraries take their guards from there, languages the order in which they hash and schedule. */
static void draw_guards(uint64_t *auxiliary, uint64_t *linker)
{
	uint64_t guard;

	for (; *auxiliary; auxiliary += 2) {
		if (*auxiliary == AT_RANDOM)
			answer_random((void *)auxiliary[1], 16);
		if (*auxiliary == AT_BASE)
			*linker = auxiliary[1];
	}
	answer_random(&guard, sizeof guard);
	__asm__ volatile("mov %0, %%fs:0x28" : : "r"(guard << 8)); /* programs send what their stacks hold */
}

/* Of the program's C library, if there is one. */
extern void *stdout __attribute__((weak));
int setvbuf(void *stream, char *buffer, int how, size_t size) __attribute__((weak));

/* Lines come as they are printed, as at a terminal: what a story expects of a step would wait in a buffer. */
static void print_lines(void)
{
	const int by_line = 1; /* _IOLBF */

	if (&stdout && setvbuf && descriptor_kind(1) == DESCRIPTOR_OUTSIDE)
		setvbuf(stdout, NULL, by_line, 0);
}

/* Was that program started for a static one? */
static bool is_host(const uint64_t *auxiliary)
{
	char path[300];

	for (; *auxiliary; auxiliary += 2)
		if (*auxiliary == AT_EXECFN)
			return text_is((const char *)auxiliary[1],
				       beside_library(path, path + sizeof path, SHARED_STATIC_LOADER));
	return false;
}

__attribute__((constructor)) static void begin(int count, char **arguments, char **variables)
{
	uint32_t pid = (uint32_t)K(getpid);
	uint64_t *auxiliary = (uint64_t *)variables, linker = 0, blocked;
	struct shared_thread *kept;
	bool has_turn;

	(void)count;
	if (!variable_of(variables, ENV_NODE_INDEX))
		return;
	keep_variables(variables);
	shared = map_shared();
	if (!shared)
		die("a program has lost its way to the story's clock");
	node = (uint32_t)text_number(variable_of(variables, ENV_NODE_INDEX));
	while (*auxiliary++)
		;
	kept = place_before(pid);
	has_turn = kept && !kept->is_spawned;
	become(kept ? kept : new_process(pid));
	me()->tid = pid;
	me()->host_pid = process_outside();
	if (!has_turn) {
		ring_bell();
		take_turn();
	}
	me()->is_spawned = 0;
	me()->image = ++shared->images;
	me()->clear_tid = 0;
	atomic_store(&me()->alive, 0);
	drop_timers(pid, true);
	begin_random();
	draw_guards(auxiliary, &linker);
	replace_vdso(auxiliary);
	catch_calls(on_call);
	catch_begins();
	if (shared->uses_seccomp && !kept)
		install_filter(linker);
	if (kept) {
		leave_line();
		blocked = own()->blocked = me()->blocked & ~SIGNAL_BIT(SIGSYS);
		(void)pending_signal();
		K(rt_sigprocmask, SIG_SETMASK, &blocked, 0, 8);
	}
	print_lines();
	if (is_host(auxiliary))
		load_static_program((long *)arguments - 1);
}
