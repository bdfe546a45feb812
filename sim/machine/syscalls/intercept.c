/*
 * The entry point of the library that is preloaded into every program. Its constructor attaches the process to the
 * shared state and enables interception. From then on each system call raises SIGSYS, and dispatch_syscall() either
 * emulates it or passes it to the kernel.
 */
#include "sim/machine/syscalls/turn.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/sysinfo.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/spin.h"
#include "sim/machine/syscalls/static_program.h"
#include "sim/machine/syscalls/wakeups.h"

/* Linker symbols: the start of this library, and the end of its text. */
extern char __ehdr_start[] __attribute__((visibility("hidden"))), etext[] __attribute__((visibility("hidden")));

/* ---- syscall user dispatch, or a seccomp filter ---- */

#ifndef PR_SET_SYSCALL_USER_DISPATCH
#define PR_SET_SYSCALL_USER_DISPATCH 59
#endif

void intercept_enable(void)
{
	if (!shared->uses_seccomp)
		K(prctl, PR_SET_SYSCALL_USER_DISPATCH, 1 /* on */, __ehdr_start, etext - __ehdr_start, 0);
}

static void allow_address_range(struct sock_filter *filter, unsigned *count, uint64_t from, uint64_t size)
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

/*
 * The calls that the seccomp filter traps. It cannot trap all: after exec(), libc makes others before our handler
 * exists.
 */
static const uint16_t intercepted[] = {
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
#define INTERCEPTED_COUNT (sizeof intercepted / sizeof *intercepted)

/* From the dynamic linker's base to the end of its text. */
static uint64_t linker_text_size(uint64_t linker)
{
	const Elf64_Ehdr *header = (const Elf64_Ehdr *)linker;
	const Elf64_Phdr *segment = (const Elf64_Phdr *)(linker + header->e_phoff);
	uint64_t end = 0;

	for (int i = 0; i < header->e_phnum; i++)
		if (segment[i].p_type == PT_LOAD && segment[i].p_flags & PF_X)
			end = segment[i].p_vaddr + segment[i].p_memsz;
	return end;
}

/*
 * The filter survives exec(), and exempts this library and the dynamic linker by address. Their addresses must
 * therefore be equal in all programs: ASLR is disabled, and this library is loaded first.
 */
static void install_filter(uint64_t linker)
{
	struct sock_filter filter[INTERCEPTED_COUNT + 16];
	unsigned count = 0;
	struct sock_fprog program = {0, filter};

	filter[count++] = (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr));
	for (unsigned i = 0; i < INTERCEPTED_COUNT; i++)
		filter[count++] = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, intercepted[i],
							       (uint8_t)(INTERCEPTED_COUNT - i), 0);
	filter[count++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
	allow_address_range(filter, &count, (uint64_t)__ehdr_start, (uint64_t)(etext - __ehdr_start));
	allow_address_range(filter, &count, linker, linker_text_size(linker));
	filter[count++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRAP);
	program.len = (unsigned short)count;
	K(prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
	if (K(seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program) < 0)
		die("cannot intercept system calls on this host");
}

/* ---- dispatch ---- */

static long handle_sysinfo(struct sysinfo *info)
{
	long result = K(sysinfo, info); /* lets the kernel check the pointer */

	if (result == 0)
		*info = (struct sysinfo){.uptime = (long)((VIRTUAL_UPTIME_NS + now_ns()) / SECOND_NS),
					 .totalram = NODE_MEMORY_BYTES,
					 .freeram = NODE_FREE_BYTES,
					 .procs = 1,
					 .mem_unit = 1};
	return result;
}

/* Reports one CPU, as only one thread runs at a time. */
static long handle_getaffinity(size_t size, void *set)
{
	if (size < 8)
		return -EINVAL;
	memset(set, 0, size);
	*(unsigned char *)set = 1;
	return 8;
}

static long handle_readlink(long number, const long args[6])
{
	const char *path = (const char *)(number == SYS_readlink ? args[0] : args[1]),
		   *program = static_program_path();
	char *to = (char *)(number == SYS_readlink ? args[1] : args[2]);
	size_t capacity = (size_t)(number == SYS_readlink ? args[2] : args[3]), size;

	if (!program || !text_equals(path, "/proc/self/exe"))
		return kernel_call(number, args[0], args[1], args[2], args[3], 0, 0);
	size = text_length(program);
	memcpy(to, program, size < capacity ? size : capacity);
	return (long)(size < capacity ? size : capacity);
}

/* A program's own filter would forbid calls that this library needs. */
static bool installs_own_filter(long number, const long args[6])
{
	return (number == SYS_seccomp && args[0] != SECCOMP_GET_ACTION_AVAIL) ||
	       (number == SYS_prctl && (args[0] == PR_SET_SECCOMP || args[0] == PR_SET_SYSCALL_USER_DISPATCH));
}

static void record_path_change(long number, const long args[6])
{
	bool is_at = number == SYS_mkdirat || number == SYS_mknodat || number == SYS_unlinkat;

	if (number == SYS_symlinkat)
		path_changed(args[1], (const char *)args[2]);
	else if (number == SYS_symlink || number == SYS_link || number == SYS_rename)
		path_changed(AT_FDCWD, (const char *)args[1]);
	else if (number == SYS_renameat || number == SYS_renameat2 || number == SYS_linkat)
		path_changed(args[2], (const char *)args[3]);
	else
		path_changed(is_at ? args[0] : AT_FDCWD, (const char *)args[is_at]);
}

static long dispatch_syscall(ucontext_t *context, long number, const long args[6])
{
	long result;

	if (shared->is_unisolated && (result = host_guard_check(number, args)))
		return result;
	record_usage(number, args);
	switch (number) {
	case SYS_reboot:
		return handle_reboot(args);
	case SYS_clock_gettime:
		return handle_clock_gettime(args[0], (void *)args[1]);
	case SYS_gettimeofday:
		return handle_gettimeofday((void *)args[0], (void *)args[1]);
	case SYS_time:
		return handle_time((void *)args[0]);
	case SYS_times:
		return handle_times((void *)args[0]);
	case SYS_getrusage:
		return handle_getrusage((void *)args[1]);
	case SYS_sysinfo:
		return handle_sysinfo((void *)args[0]);
	case SYS_getrandom:
		return handle_getrandom((void *)args[0], (size_t)args[1]);
	case SYS_sched_getaffinity:
		return handle_getaffinity((size_t)args[1], (void *)args[2]);
	case SYS_getcpu:
		if (args[0])
			*(unsigned *)args[0] = 0;
		if (args[1])
			*(unsigned *)args[1] = 0;
		return 0;
	case SYS_futex:
		return handle_futex(context, number, args);
	case SYS_rt_sigaction:
		return handle_sigaction(args[0], (void *)args[1], (void *)args[2], (size_t)args[3]);
	case SYS_rt_sigprocmask:
		return handle_sigprocmask(context, args[0], (void *)args[1], (void *)args[2]);
	case SYS_sigaltstack:
		return handle_sigaltstack(context, (void *)args[0], (void *)args[1]);
	case SYS_kill:
	case SYS_tkill:
	case SYS_tgkill:
	case SYS_rt_sigqueueinfo:
	case SYS_rt_tgsigqueueinfo:
	case SYS_pidfd_send_signal:
		return handle_kill(number, args);
	case SYS_execve:
		return handle_exec(AT_FDCWD, (void *)args[0], (void *)args[1], (void *)args[2], 0);
	case SYS_execveat:
		return handle_exec(args[0], (void *)args[1], (void *)args[2], (void *)args[3], args[4]);
	case SYS_exit:
	case SYS_exit_group:
		handle_exit(number, args[0]);
	case SYS_wait4:
	case SYS_waitid:
		return handle_wait(context, number, args);
	case SYS_readlink:
	case SYS_readlinkat:
		return handle_readlink(number, args);
	case SYS_utimensat:
		return handle_utimensat(args);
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
		result = kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
		if (result == 0)
			record_path_change(number, args);
		wake_file_watchers();
		return result;
	case SYS_io_uring_setup:
		return -ENOSYS;
	case SYS_sched_setscheduler: /* no-ops: votesim schedules, and the files are in memory */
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
	if (installs_own_filter(number, args))
		return 0;
	if (is_timer_call(number))
		return handle_timer_call(number, args);
	if (is_clone_call(number))
		return handle_clone(context, number, args);
	if (is_stat_call(number))
		return handle_stat(number, args);
	if (handle_epoll_call(number, args, &result) || handle_socket_call(context, number, args, &result))
		return result;
	if (handle_blocking_call(context, number, args, &result) ||
	    handle_descriptor_call(context, number, args, &result))
		return result;
	if (number == SYS_shutdown) {
		wake_peer(args[0]);
		report_possible_close();
	}
	if (number == SYS_listen)
		invalidate_ports(args[0]);
	if (number == SYS_bind || number == SYS_listen || number == SYS_semctl)
		wake_node();
	return kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
}

__attribute__((used, visibility("hidden"))) void handle_sigsys(ucontext_t *context)
{
	greg_t *registers = context->uc_mcontext.gregs;
	const long args[6] = {registers[REG_RDI], registers[REG_RSI], registers[REG_RDX],
			      registers[REG_R10], registers[REG_R8],  registers[REG_R9]};

	thread_data()->blocked = *(uint64_t *)(void *)&context->uc_sigmask;
	my_slot()->ports = ALL_PORTS;
	if (my_slot()->is_preempted) { /* other threads have run meanwhile */
		my_slot()->is_preempted = 0;
		yield_turn(now_ns(), WAIT_TIME, "for its turn");
	}
	spin_count_call();
	registers[REG_RAX] = dispatch_syscall(context, registers[REG_RAX], args);
	if (my_slot()->may_stop) { /* stop now; the kernel would stop the process while it holds the turn */
		my_slot()->may_stop = 0;
		(void)pending_signal();
	}
}

/* Switches to the library's stack: the program's may be too small. */
static void on_sigsys(int number, siginfo_t *info, void *context)
{
	(void)number;
	(void)info;
	__asm__ volatile("mov %%rsp, %%rbx\nmov %1, %%rsp\ncall handle_sigsys\nmov %%rbx, %%rsp"
			 : "+D"(context)
			 : "r"(thread_data()->stack)
			 : "rbx", "rax", "rcx", "rdx", "rsi", "r8", "r9", "r10", "r11", "memory", "cc");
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
	return at < 0 && at > -4096 ? NULL : (struct shared *)at;
}

/* Makes AT_RANDOM deterministic: libc derives its guards from it, and runtimes their hash and scheduling seeds. */
static void seed_stack_guard(uint64_t *auxv, uint64_t *linker)
{
	uint64_t guard;

	for (; *auxv; auxv += 2) {
		if (*auxv == AT_RANDOM)
			handle_getrandom((void *)auxv[1], 16);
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

__attribute__((constructor)) static void init_process(int count, char **argv, char **envp)
{
	uint32_t pid = (uint32_t)K(getpid);
	uint64_t *auxv = (uint64_t *)envp, linker = 0, blocked;
	struct shared_thread *previous;
	bool has_turn;

	(void)count;
	if (!find_variable(envp, ENV_NODE_INDEX))
		return;
	save_environment(envp);
	shared = map_shared();
	if (!shared)
		die("cannot map the memory that programs share with votesim");
	node = (uint32_t)text_parse_number(find_variable(envp, ENV_NODE_INDEX));
	while (*auxv++)
		;
	previous = slot_before_exec(pid);
	has_turn = previous && !previous->is_spawned;
	attach_slot(previous ? previous : alloc_process_slot(pid));
	my_slot()->tid = pid;
	my_slot()->host_pid = read_host_pid();
	if (!has_turn) {
		ring_doorbell();
		acquire_turn();
	}
	my_slot()->is_spawned = 0;
	my_slot()->image = ++shared->images;
	my_slot()->clear_tid = 0;
	atomic_store(&my_slot()->alive, 0);
	drop_timers(pid, true);
	seed_random();
	seed_stack_guard(auxv, &linker);
	replace_vdso(auxv);
	install_sigsys_handler(on_sigsys);
	intercept_enable();
	if (shared->uses_seccomp && !previous)
		install_filter(linker);
	if (previous) {
		reset_lineage();
		blocked = thread_data()->blocked = my_slot()->blocked & ~SIGNAL_BIT(SIGSYS);
		(void)pending_signal();
		K(rt_sigprocmask, SIG_SETMASK, &blocked, 0, 8);
	}
	line_buffer_stdout();
	if (is_static_loader(auxv))
		load_static_program((long *)argv - 1);
}
