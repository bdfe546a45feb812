/*
 * There are two levels of namespaces. The run's own (user, mount, IPC, network) make the host read-only and hold the
 * nodes' files. Each node assembles its mounts there, and then moves into a nested user namespace, which locks them.
 */
#include "sim/machine/node_namespaces.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/process_signals.h"
#include "sim/base/text.h"
#include "sim/machine/cleanup_process.h"
#include "sim/machine/host_limits.h"
#include "sim/machine/host_lock.h"
#include "sim/machine/node/etc_files.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/host_undo.h"
#include "sim/machine/node/interfaces.h"
#include "sim/machine/node/node_files.h"
#include "sim/machine/node/private_files.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node/users.h"
#include "sim/machine/preload/host_name.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/process_marks.h"
#include "sim/machine/tsc_matching.h"
#include "sim/machine/unisolated_nodes.h"
#include "sim/scenario/tags.h"

#define STACK_BYTES (256u << 10)

#define PID_RANGES 8u
#define PID_RANGE_SIZE 16u
/* Primes. Each node gets its own first pid, far from its neighbours' and below the smallest usual pid_max. */
#define NODE_PID_STRIDE 18541u
#define NODE_PID_LIMIT 29989u
#define NODE_PID_SMALL_STRIDE 7u
#define LAST_PID_FILE "/proc/sys/kernel/ns_last_pid"
#define UMASK 022
#define NODE_NAMESPACES \
	(CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWNET) /* administered by root on a node */

static const struct scenario *scenario;
static int run_netns = -1;
/*
 * The nested user namespace. The kernel locks the mounts that are copied into it, so root on a node cannot unmount
 * what protects the host, make it writable, or mount a new /proc or /sys.
 */
static int nodes_userns = -1;
static mode_t user_umask; /* restored for programs; votesim's own files must be readable by all */
static char isolation_warning[1024];
static bool setup_was_denied, intercepts_calls;

/* ---- the run's namespaces ---- */

static bool write_text(const char *path, const char *text)
{
	return write_file_once(path, text, strlen(text), 0, 0);
}

/* Gives the new namespace of that process all ids of the caller's. Only a process outside can map more than one. */
static bool map_ids(pid_t pid)
{
	static const char *const kinds[] = {"uid", "gid"};
	char path[64], map[ID_MAP_SIZE];

	for (size_t i = 0; i < countof(kinds); i++) {
		snprintf(path, sizeof path, "/proc/%d/%s_map", (int)pid, kinds[i]);
		if (!host_identity_map(kinds[i], map) || !write_text(path, map))
			return false;
	}
	return true;
}

/* An unprivileged user maps only its own ids, to root. */
static bool map_one_id(uid_t uid, gid_t gid)
{
	char text[64];

	snprintf(text, sizeof text, "0 %u 1", uid);
	if (!write_text("/proc/self/uid_map", text))
		return false;
	snprintf(text, sizeof text, "0 %u 1", gid);
	return write_text("/proc/self/setgroups", "deny") && write_text("/proc/self/gid_map", text);
}

static int run_id_mapper(void *ctx)
{
	const int *go = ctx;
	char byte;

	close(go[1]);
	return read(go[0], &byte, 1) == 1 && !map_ids(getppid());
}

/* Starts a helper that maps all ids for the caller when it receives a byte on the pipe. It shares our memory. */
static pid_t start_id_mapper(int go[2])
{
	static _Alignas(16) char stack[32768];

	return pipe2(go, O_CLOEXEC) == 0 ? clone(run_id_mapper, stack + sizeof stack, CLONE_VM | SIGCHLD, go) : -1;
}

/*
 * unshare() is all or nothing. If the host denies a later step, this process cannot return to the host's namespaces.
 */
static bool enter_namespaces(void)
{
	uid_t uid = geteuid();
	gid_t gid = getegid();
	int go[2] = {-1, -1};
	pid_t helper = host_has_other_ids() ? start_id_mapper(go) : -1;
	bool has_entered = unshare(CLONE_NEWUSER | CLONE_NEWNS | CLONE_NEWIPC) == 0;
	int error = errno;

	if (has_entered && helper > 0)
		(void)!write(go[1], "", 1);
	if (go[0] >= 0) {
		close(go[0]);
		close(go[1]);
	}
	if (helper > 0)
		waitpid(helper, NULL, 0);
	errno = error;
	setup_was_denied = has_entered && geteuid() != 0 && !map_one_id(uid, gid);
	return has_entered;
}

static bool set_up_run(char *why, size_t why_size)
{
	interfaces_prepare();
	if (mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		return fail_with_errno(why, why_size, "cannot make the run's mounts private");
	return node_files_open(host_has_other_ids(), why, why_size);
}

struct namespace_probe {
	pid_t process;
	int done[2]; /* a pipe, closed once the parent has opened the child's namespaces */
};

static int open_namespace(pid_t process, const char *kind)
{
	char path[64];

	snprintf(path, sizeof path, "/proc/%d/ns/%s", (int)process, kind);
	return open(path, O_RDONLY | O_CLOEXEC);
}

static int try_namespaces(void *ctx)
{
	const struct namespace_probe *probe = ctx;
	char byte;

	close(probe->done[1]);
	(void)!read(probe->done[0], &byte, 1);
	return unshare(CLONE_NEWPID | (NODE_NAMESPACES & ~CLONE_NEWNET)) == 0 ? 0 : errno;
}

/*
 * Some limits affect only the nodes, so a child tries to create a node's namespaces while the run's files are set up.
 * It shares our memory, because fork() would take as long as all the rest. Its user namespace becomes that of the
 * nodes, and its network namespace that of the run, where the nodes put their veth peers.
 */
static bool start_probe(struct namespace_probe *probe)
{
	static _Alignas(16) char stack[16384];
	int error;

	ALWAYS_GETS(pipe2(probe->done, O_CLOEXEC) == 0);
	/* In a cgroup namespace, a node could mount the host's cgroups writable. */
	(void)write_text("/proc/sys/user/max_cgroup_namespaces", "0");
	probe->process =
		clone(try_namespaces, stack + sizeof stack, CLONE_VM | CLONE_NEWUSER | CLONE_NEWNET | SIGCHLD, probe);
	if (probe->process > 0 && map_ids(probe->process)) {
		nodes_userns = open_namespace(probe->process, "user");
		run_netns = open_namespace(probe->process, "net");
	}
	error = errno;
	close(probe->done[0]);
	close(probe->done[1]);
	errno = error;
	return nodes_userns >= 0 && run_netns >= 0 && setns(run_netns, CLONE_NEWNET) == 0;
}

static bool fail_probe(int error, char *why, size_t why_size)
{
	errno = error;
	if (error != ENOSPC)
		return fail_with_errno(why, why_size, "cannot create the nodes' namespaces");
	return fail_with(why, why_size, "cannot create the nodes' namespaces: the host's limit is reached");
}

static bool finish_probe(pid_t child, char *why, size_t why_size)
{
	int status = 0;

	ALWAYS(waitpid(child, &status, 0) == child);
	return status == 0 || fail_probe(WIFEXITED(status) ? WEXITSTATUS(status) : EPERM, why, why_size);
}

static void format_isolation_warning(const struct node_files_plan *plan)
{
	const char *reason = plan->namespace_error;
	const bool is_root = geteuid() == 0;
	char shm_advice[256];
	const bool is_guarded = plan->intercepts_calls || unisolated_guard_covers_files();

	host_shm_advice(shm_advice, sizeof shm_advice);
	snprintf(isolation_warning, sizeof isolation_warning,
		 "user namespaces are forbidden here%s%s%s, so programs run directly on the host, without their "
		 "node's host name, files and network: they can change the host's files and reach its sockets, and "
		 "%s%s; to allow namespaces, use %s%s%s",
		 reason ? " (" : "", reason ? reason : "", reason ? ")" : "",
		 is_guarded ? "only reboots and writes to devices and kernel settings are refused"
			    : "can write to its devices and kernel settings; only reboots are refused",
		 is_root ? "" : "; they do not run as root, so they cannot write to /run or change their user",
		 host_namespaces_advice(), *shm_advice ? "; " : "", shm_advice);
}

bool nodes_enter(const struct node_files_plan *plan, char *why, size_t why_size)
{
	static struct namespace_probe probe;
	pid_t parent = getppid();

	scenario = plan->scenario;
	intercepts_calls = plan->intercepts_calls;
	user_umask = umask(UMASK);
	node_users_load(plan->scenario);
	if (!node_files_init(plan, why, why_size))
		return false;
	if (plan->namespace_error || !enter_namespaces()) {
		format_isolation_warning(plan);
		if (plan->keep_directory)
			return fail_with(why, why_size, "--keep needs isolated nodes: %s", isolation_warning);
		return unisolated_enter(why, why_size);
	}
	if (setup_was_denied)
		return fail_with_errno(why, why_size, "cannot map the user's uid in the new user namespace");
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0)
		return fail_with_errno(why, why_size, "prctl");
	if (getppid() != parent)
		_exit(0);
	if (start_probe(&probe))
		setup_was_denied = !set_up_run(why, why_size) || !finish_probe(probe.process, why, why_size);
	else
		setup_was_denied = !fail_probe(errno, why, why_size);
	if (setup_was_denied && probe.process > 0)
		waitpid(probe.process, NULL, 0);
	return !setup_was_denied;
}

bool nodes_setup_was_denied(void)
{
	return setup_was_denied;
}

const char *nodes_isolation_warning(void)
{
	return isolation_warning[0] ? isolation_warning : NULL;
}

const char *nodes_proc_warning(void)
{
	return !isolation_warning[0] && host_masks_proc() ? "this container masks parts of /proc, so /proc shows its "
							    "processes instead of the node's; " UNMASK_PROC_ADVICE
							  : NULL;
}

const char *nodes_run_directory(void)
{
	return isolation_warning[0] ? unisolated_directory() : RUN_DIRECTORY;
}

const char *nodes_socket_prefix(void)
{
	return isolation_warning[0] ? unisolated_run_prefix() : "";
}

const char *machine_socket_prefix(const struct machine *machine, char *buffer, size_t size)
{
	return isolation_warning[0] ? unisolated_node_prefix(machine->node, buffer, size) : "";
}

/* ---- booting a node ---- */

struct boot {
	const char *name;
	uint32_t node;
	bool (*prepare)(void *ctx, uint32_t node, char *why, size_t why_size);
	void *ctx;
	int report[2]; /* a pipe for the error message, which is "" on success */
};

/* Podman's seccomp profile refuses sethostname(2). Both engines answer uname(2) from this file. */
static bool set_host_name(const char *name)
{
	return sethostname(name, strlen(name)) == 0 ||
	       ((errno == EPERM || errno == ENOSYS) &&
		mount("/etc/hostname", HOST_NAME_FILE, NULL, MS_BIND, NULL) == 0);
}

static int exit_at_once(void *)
{
	return 0;
}

static void skip_pids(uint32_t count)
{
	static _Alignas(16) char stack[16384];

	for (uint32_t i = 0; i < count; i++)
		waitpid(clone(exit_at_once, stack + sizeof stack, CLONE_VM | CLONE_VFORK | SIGCHLD, NULL), NULL, 0);
}

/*
 * On real machines, a program seldom has the same pid on two nodes, or the one that its pid file has kept from before a
 * crash. Containers mount /proc/sys read-only; each skipped pid then costs a process, so the nodes lie closer together.
 */
static void choose_first_pid(uint32_t node)
{
	const uint32_t place = scenario_has_effect(scenario, TAG_EFFECT_EQUAL_PIDS) ? 0 : node;
	const uint32_t of_boot = file_journal ? (node_files_boots(node) - 1) % PID_RANGES * PID_RANGE_SIZE : 0;
	char last_pid[16];

	snprintf(last_pid, sizeof last_pid, "%u", 1 + place * NODE_PID_STRIDE % NODE_PID_LIMIT + of_boot);
	if (!write_text(LAST_PID_FILE, last_pid))
		skip_pids(place * NODE_PID_SMALL_STRIDE + of_boot);
}

static bool set_up_node(const struct boot *boot, char *why, size_t why_size)
{
	choose_first_pid(boot->node);
	if (!node_files_mount(boot->node, why, why_size))
		return false;
	etc_files_create_daemon_paths(scenario);
	if (boot->prepare && !boot->prepare(boot->ctx, boot->node, why, why_size))
		return false;
	shared_tmp_hold();
	if (setns(nodes_userns, CLONE_NEWUSER) != 0 || unshare(NODE_NAMESPACES) != 0)
		return fail_with_errno(why, why_size, "node %s: cannot create its namespaces", boot->name);
	if (!set_host_name(boot->name))
		return fail_with_errno(why, why_size, "node %s: cannot set its host name", boot->name);
	return interfaces_create(scenario, boot->node, intercepts_calls) ||
	       fail_with_errno(why, why_size, "node %s: cannot set up its network", boot->name);
}

/*
 * The node's pid 1: it adopts orphans, and the node lives as long as it does. It shares our memory, because fork()
 * would add a tenth to a node's start-up. So we wait until it has reported, and after that it makes no call that can
 * set errno.
 */
static int run_init(void *ctx)
{
	const struct boot *boot = ctx;
	char why[512] = "";

	prctl(PR_SET_PDEATHSIG, SIGKILL);
	prctl(PR_SET_NAME, "votesim-node");
	close(boot->report[0]);
	signals_prepare_init();
	if (set_up_node(boot, why, sizeof why))
		why[0] = '\0';
	prctl(PR_SET_PDEATHSIG, SIGKILL); /* new credentials may have cleared it */
	/* /proc/1/fd would lead to the user's files */
	dup2(boot->report[1], STDIN_FILENO);
	syscall(SYS_close_range, 1u, ~0u, 0u);
	if (syscall(SYS_write, STDIN_FILENO, why, strlen(why) + 1) <= 0) /* votesim exited before PDEATHSIG was set */
		return 1;
	syscall(SYS_close, STDIN_FILENO);
	for (;;)
		syscall(SYS_ppoll, NULL, 0, NULL, NULL, 0);
}

/* Programs of every user must load the library and write to the shared page. */
static void share_with_users(void)
{
	char path[4096];

	chmod(nodes_run_directory(), 0755);
	snprintf(path, sizeof path, "%s/" PRELOAD_LIBRARY, nodes_run_directory());
	chmod(path, 0755);
	snprintf(path, sizeof path, "%s/" PRELOAD_PAGE, nodes_run_directory());
	chmod(path, 0666);
}

/* Only a boot shows that a directory allows no overlay. */
static void prepare_undo(const struct machine *machine)
{
	file_journal->init_pids[machine->node % JOURNAL_NODES] = machine->init_pid;
	if (cleanup_pid())
		return;
	file_journal->is_locked_out = !host_lock_acquire();
	cleanup_start(host_undo_after_kill);
}

bool machine_boot(struct machine *machine, const char *name, uint32_t node,
		  bool (*prepare)(void *ctx, uint32_t node, char *why, size_t why_size), void *ctx, char *why,
		  size_t why_size)
{
	struct boot boot = {.name = name, .node = node, .prepare = prepare, .ctx = ctx};
	char message[512] = "";
	ssize_t length;

	*machine = (struct machine){.is_on = true, .node = node};
	tsc_stop_matching();
	share_with_users();
	if (isolation_warning[0])
		return true;
	if (!node_files_boot(node, why, why_size))
		return false;
	machine->stack = reallocate(NULL, 1, STACK_BYTES);
	ALWAYS_GETS(pipe2(boot.report, O_CLOEXEC) == 0);
	machine->init_pid =
		clone(run_init, machine->stack + STACK_BYTES, CLONE_VM | CLONE_NEWPID | CLONE_NEWNS | SIGCHLD, &boot);
	close(boot.report[1]);
	if (machine->init_pid < 0) {
		close(boot.report[0]);
		free(machine->stack);
		*machine = (struct machine){0};
		return fail_with_errno(why, why_size, "node %s: cannot create its namespaces", name);
	}
	length = read(boot.report[0], message, sizeof message - 1);
	close(boot.report[0]);
	machine->init_pidfd = (int)syscall(SYS_pidfd_open, machine->init_pid, 0);
	ALWAYS_GETS(machine->init_pidfd >= 0);
	if (length == 1) {
		node_files_booted(node);
		if (host_undo_is_needed())
			prepare_undo(machine);
		return true;
	}
	snprintf(why, why_size, "%s", length > 0 ? message : "a node's init process exited unexpectedly");
	machine_kill(machine);
	machine_reap(machine);
	return false;
}

void machine_kill(const struct machine *machine)
{
	if (machine->init_pid)
		kill(machine->init_pid, SIGKILL);
	else if (machine->is_on && isolation_warning[0]) /* with namespaces, its boot has failed */
		kill_marked(machine->node);
}

void machine_reap(struct machine *machine)
{
	if (machine->init_pid) {
		waitpid(machine->init_pid, NULL, 0);
		close(machine->init_pidfd);
		free(machine->stack);
	}
	if (machine->init_pid && host_undo_is_needed())
		file_journal->init_pids[machine->node % JOURNAL_NODES] = 0;
	if (machine->is_on && isolation_warning[0]) {
		unisolated_reap_orphans();
		host_undo_memory(machine->node);
	}
	*machine = (struct machine){0};
}

void machine_network_enter(const struct machine *machine)
{
	if (machine->init_pid)
		ALWAYS_GETS(setns(machine->init_pidfd, CLONE_NEWNET) == 0);
}

void machine_network_leave(void)
{
	if (run_netns >= 0)
		ALWAYS_GETS(setns(run_netns, CLONE_NEWNET) == 0);
}

/* ---- starting a process on a node ---- */

struct spawn {
	void (*start)(void *ctx);
	void *ctx;
	const struct machine *machine;
	char *stack; /* the program's, until exec() */
	int flags;
	pid_t pid; /* or -errno */
};

static int run_child(void *ctx)
{
	const struct spawn *spawn = ctx;

	umask(user_umask);
	spawn->start(spawn->ctx);
	_exit(127);
}

/* Enters all namespaces of the node, and keeps the working directory's path. */
static bool enter_machine(const struct machine *machine)
{
	char *cwd = getcwd(NULL, 0);
	bool has_entered = setns(machine->init_pidfd, CLONE_NEWUSER | CLONE_NEWPID | NODE_NAMESPACES) == 0;

	if (has_entered && cwd)
		(void)!chdir(cwd);
	free(cwd);
	return has_entered;
}

/* setns() into a pid namespace affects only later children, and votesim must stay outside, so a helper does both. */
static int clone_on_node(void *ctx)
{
	struct spawn *spawn = ctx;
	pid_t pid = -1;

	if (enter_machine(spawn->machine))
		pid = clone(run_child, spawn->stack + STACK_BYTES, spawn->flags | CLONE_PARENT | SIGCHLD, spawn);
	spawn->pid = pid < 0 ? -errno : pid;
	return 0;
}

/* The frames of a child that has called exec() never return, so AddressSanitizer would keep their red zones. */
extern void unpoison_memory(void *start, size_t size) __asm__("__asan_unpoison_memory_region") __attribute__((weak));

pid_t machine_fork(const struct machine *machine, bool may_share_memory, void (*start)(void *ctx), void *ctx)
{
	/* The helper shares our memory while we wait, which saves a second fork(). */
	static _Alignas(16) char helper_stack[32768], stack[STACK_BYTES];
	struct spawn spawn = {start, ctx, machine, stack, may_share_memory ? CLONE_VM | CLONE_VFORK : 0, -EIO};
	pid_t helper;

	tsc_stop_matching();
	if (!machine->init_pid) {
		spawn.pid = unisolated_fork(machine->node);
		if (spawn.pid == 0)
			run_child(&spawn);
		return spawn.pid;
	}
	helper = clone(clone_on_node, helper_stack + sizeof helper_stack, CLONE_VM | CLONE_VFORK | SIGCHLD, &spawn);
	if (helper < 0)
		return -1;
	waitpid(helper, NULL, 0);
	if (unpoison_memory)
		unpoison_memory(stack, sizeof stack);
	if (spawn.pid > 0)
		return spawn.pid;
	errno = -spawn.pid;
	return -1;
}
