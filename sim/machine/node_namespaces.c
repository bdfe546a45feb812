/* Namespaces: the run's own, and those of each virtual node. */
#include "sim/machine/node_namespaces.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdarg.h>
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
#include "sim/machine/host_limits.h"
#include "sim/machine/node/etc_files.h"
#include "sim/machine/node/node_files.h"
#include "sim/machine/node/interfaces.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node/users.h"
#include "sim/machine/unisolated_nodes.h"
#include "sim/machine/unisolated_guard.h"
#include "sim/machine/preload/shared_page.h"

#define STACK_BYTES (256u << 10)

#define FOLDER RUN_DIRECTORY

#define UMASK 022
#define ALL_IDS "0 0 4294967295"
#define NODE_NAMESPACES \
	(CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWNET) /* that root on a node administers */

static const struct scenario *scenario;
static int own_network = -1;
/* A user namespace below the run's. The kernel locks the mounts that are copied into it: root on a node cannot unmount what
 * protects the host, make it writable, or mount a new /proc or /sys beside it. */
static int nodes_users = -1;
static mode_t users_umask; /* for programs; what votesim makes is for all users of a node */
static char remark[1024];
static bool is_refused;

__attribute__((format(printf, 3, 4))) static bool fail(char *why, size_t why_size, const char *format, ...)
{
	int error = errno;
	va_list values;
	size_t length;

	va_start(values, format);
	vsnprintf(why, why_size, format, values);
	va_end(values);
	length = strlen(why);
	snprintf(why + length, why_size - length, ": %s", strerror(error));
	return false;
}

/* ---- the run's own namespaces ---- */

static bool write_text(const char *path, const char *text)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC);
	bool is_written = fd >= 0 && write(fd, text, strlen(text)) == (ssize_t)strlen(text);

	if (fd >= 0)
		close(fd);
	return is_written;
}

/* Whoever may have all ids keeps them; only a process outside can say so. */
static bool map_ids(pid_t pid, const char *ids)
{
	char path[64];

	snprintf(path, sizeof path, "/proc/%d/uid_map", (int)pid);
	if (!write_text(path, ids))
		return false;
	snprintf(path, sizeof path, "/proc/%d/gid_map", (int)pid);
	return write_text(path, ids);
}

/* Others are root there, and have no other id. */
static bool map_one_id(uid_t uid, gid_t gid)
{
	char text[64];

	snprintf(text, sizeof text, "0 %u 1", uid);
	if (!write_text("/proc/self/uid_map", text))
		return false;
	snprintf(text, sizeof text, "0 %u 1", gid);
	return write_text("/proc/self/setgroups", "deny") && write_text("/proc/self/gid_map", text);
}

/* Maps the ids of `pid` when told to. */
static pid_t begin_helper(pid_t pid, int go[2])
{
	pid_t helper = -1;
	char byte;

	if (pipe2(go, O_CLOEXEC) == 0)
		helper = fork();
	if (helper != 0)
		return helper;
	close(go[1]);
	if (read(go[0], &byte, 1) == 1)
		(void)map_ids(pid, ALL_IDS);
	_exit(0);
}

/* All of them or none. When the machine forbids only what comes after them, there is no way back. */
static bool enter_namespaces(void)
{
	uid_t uid = geteuid();
	gid_t gid = getegid();
	int go[2] = {-1, -1};
	pid_t helper = uid == 0 ? begin_helper(getpid(), go) : -1;
	bool is_in = unshare(CLONE_NEWUSER | CLONE_NEWNS | CLONE_NEWIPC) == 0;
	int error = errno;

	if (is_in && helper > 0)
		(void)!write(go[1], "", 1);
	if (go[0] >= 0) {
		close(go[0]);
		close(go[1]);
	}
	if (helper > 0)
		waitpid(helper, NULL, 0);
	errno = error;
	is_refused = is_in && geteuid() != 0 && !map_one_id(uid, gid);
	return is_in;
}

static bool furnish_run(bool has_all_ids, char *why, size_t why_size)
{
	interfaces_prepare();
	if (mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		return fail(why, why_size, "the run's own mounts cannot be had");
	return node_files_open(has_all_ids, why, why_size);
}

struct namespace_trial {
	pid_t process;
	int done[2]; /* a pipe: the child's namespaces have been taken */
};

static int open_namespace(pid_t process, const char *kind)
{
	char path[64];

	snprintf(path, sizeof path, "/proc/%d/ns/%s", (int)process, kind);
	return open(path, O_RDONLY | O_CLOEXEC);
}

static int try_namespaces(void *ctx)
{
	const struct namespace_trial *trial = ctx;
	char byte;

	close(trial->done[1]);
	(void)!read(trial->done[0], &byte, 1);
	return unshare(CLONE_NEWPID | (NODE_NAMESPACES & ~CLONE_NEWNET)) == 0 ? 0 : errno;
}

/*
 * Some limits hold for the nodes only: a child asks for what each of them needs, while the run's own files are made. It
 * runs in our memory, as a copy would take as long as the rest. Its user namespace becomes that of the nodes, and its
 * network the run's: the nodes make interfaces whose far ends lie there.
 */
static bool begin_trying(struct namespace_trial *trial)
{
	static _Alignas(16) char stack[16384];
	int error;

	ALWAYS_GETS(pipe2(trial->done, O_CLOEXEC) == 0);
	/* A node could mount its own view of the host's cgroups in one. */
	(void)write_text("/proc/sys/user/max_cgroup_namespaces", "0");
	trial->process =
		clone(try_namespaces, stack + sizeof stack, CLONE_VM | CLONE_NEWUSER | CLONE_NEWNET | SIGCHLD, trial);
	if (trial->process > 0 && (map_ids(trial->process, ALL_IDS) || map_ids(trial->process, "0 0 1"))) {
		nodes_users = open_namespace(trial->process, "user");
		own_network = open_namespace(trial->process, "net");
	}
	error = errno;
	close(trial->done[0]);
	close(trial->done[1]);
	errno = error;
	return nodes_users >= 0 && own_network >= 0 && setns(own_network, CLONE_NEWNET) == 0;
}

static bool refuse_nodes(int error, char *why, size_t why_size)
{
	errno = error;
	if (error != ENOSPC)
		return fail(why, why_size, "the nodes' own cannot be had");
	snprintf(why, why_size, "the nodes' own cannot be had: there are as many as this machine allows");
	return false;
}

static bool may_make_nodes(pid_t child, char *why, size_t why_size)
{
	int status = 0;

	ALWAYS(waitpid(child, &status, 0) == child);
	return status == 0 || refuse_nodes(WIFEXITED(status) ? WEXITSTATUS(status) : EPERM, why, why_size);
}

static void tell_refusal(const struct node_files_plan *plan)
{
	const char *reason = plan->namespace_error;
	char connections[256];
	const bool is_guarded = plan->intercepts_calls || unisolated_guard_covers_files();

	host_shm_advice(connections, sizeof connections);
	snprintf(remark, sizeof remark,
		 "user namespaces are forbidden here%s%s%s, so programs run beside this machine's own, without a "
		 "name, files and a network of their nodes: they can change this machine's files and reach its "
		 "sockets, and %s; "
		 "allow them by %s%s%s",
		 reason ? " (" : "", reason ? reason : "", reason ? ")" : "",
		 is_guarded ? "only reboots and writes to devices and kernel settings are refused"
			    : "can write to its devices and kernel settings; only reboots are refused",
		 host_namespaces_advice(), *connections ? "; " : "", connections);
}

bool nodes_enter(const struct node_files_plan *plan, char *why, size_t why_size)
{
	static struct namespace_trial trial;
	pid_t parent = getppid();
	bool has_all_ids = geteuid() == 0;

	scenario = plan->scenario;
	users_umask = umask(UMASK);
	node_users_learn(plan->scenario);
	if (!node_files_learn(plan, why, why_size))
		return false;
	if (plan->namespace_error || !enter_namespaces()) {
		tell_refusal(plan);
		if (plan->keep_directory) {
			snprintf(why, why_size, "--keep wants nodes with files of their own: %s", remark);
			return false;
		}
		return plain_enter(why, why_size);
	}
	if (is_refused)
		return fail(why, why_size, "the user's id cannot be had in them");
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0)
		return fail(why, why_size, "prctl");
	if (getppid() != parent)
		_exit(0);
	if (begin_trying(&trial))
		is_refused =
			!furnish_run(has_all_ids, why, why_size) || !may_make_nodes(trial.process, why, why_size);
	else
		is_refused = !refuse_nodes(errno, why, why_size);
	return !is_refused;
}

bool nodes_setup_was_denied(void)
{
	return is_refused;
}

void nodes_leave(void)
{
	if (remark[0])
		plain_leave();
}

const char *nodes_isolation_warning(void)
{
	return remark[0] ? remark : NULL;
}

pid_t nodes_cleanup_pid(void)
{
	return remark[0] ? plain_keeper() : 0;
}

const char *nodes_run_directory(void)
{
	return remark[0] ? plain_folder() : FOLDER;
}

const char *nodes_socket_prefix(void)
{
	return remark[0] ? plain_prefixes() : "";
}

const char *machine_socket_prefix(const struct machine *machine, char *room, size_t size)
{
	return remark[0] ? plain_prefix(machine->node, room, size) : "";
}

/* ---- a machine comes up ---- */

struct boot {
	const char *name;
	uint32_t node;
	bool (*furnish)(void *ctx, uint32_t node, char *why, size_t why_size);
	void *ctx;
	int word[2]; /* a pipe: nothing is told when all is well */
};

static bool furnish_machine(const struct boot *boot, char *why, size_t why_size)
{
	if (!node_files_place(boot->node, why, why_size))
		return false;
	settings_place(scenario);
	if (boot->furnish && !boot->furnish(boot->ctx, boot->node, why, why_size))
		return false;
	shared_tmp_hold();
	if (setns(nodes_users, CLONE_NEWUSER) != 0 || unshare(NODE_NAMESPACES) != 0)
		return fail(why, why_size, "node %s: its namespaces cannot be had", boot->name);
	if (sethostname(boot->name, strlen(boot->name)) != 0)
		return fail(why, why_size, "node %s: its name cannot be set", boot->name);
	return interfaces_make(scenario, boot->node) ||
	       fail(why, why_size, "node %s: its network does not come up", boot->name);
}

/*
 * The machine lives as long as this process, which takes in the orphans of others. It runs in our memory, as a copy would
 * be a tenth of a node's start. So we wait until it has reported, and from then on it makes no call that can set errno.
 */
static int first_process(void *ctx)
{
	const struct boot *boot = ctx;
	char why[512] = "";
	sigset_t all;

	prctl(PR_SET_PDEATHSIG, SIGKILL);
	prctl(PR_SET_NAME, "votesim-node");
	close(boot->word[0]);
	sigfillset(&all);
	sigprocmask(SIG_BLOCK, &all, NULL);
	signal(SIGCHLD, SIG_IGN); /* the kernel reaps them */
	if (furnish_machine(boot, why, sizeof why))
		why[0] = '\0';
	prctl(PR_SET_PDEATHSIG, SIGKILL); /* new credentials may have cleared it */
	/* /proc/1/fd would lead to the user's files */
	dup2(boot->word[1], STDIN_FILENO);
	syscall(SYS_close_range, 1u, ~0u, 0u);
	if (syscall(SYS_write, STDIN_FILENO, why, strlen(why) + 1) <=
	    0) /* the run has ended before its end could be a signal here */
		return 1;
	syscall(SYS_close, STDIN_FILENO);
	for (;;)
		syscall(SYS_ppoll, NULL, 0, NULL, NULL, 0);
}

/* Programs of all users load the library and write to the page. */
static void share_with_users(void)
{
	char path[4096];

	chmod(nodes_run_directory(), 0755);
	snprintf(path, sizeof path, "%s/" PRELOAD_LIBRARY, nodes_run_directory());
	chmod(path, 0755);
	snprintf(path, sizeof path, "%s/" PRELOAD_PAGE, nodes_run_directory());
	chmod(path, 0666);
}

bool machine_boot(struct machine *machine, const char *name, uint32_t node,
		  bool (*furnish)(void *ctx, uint32_t node, char *why, size_t why_size), void *ctx, char *why,
		  size_t why_size)
{
	struct boot boot = {.name = name, .node = node, .furnish = furnish, .ctx = ctx};
	char told[512] = "";
	ssize_t length;

	*machine = (struct machine){.is_on = true, .node = node};
	share_with_users();
	if (remark[0])
		return true;
	if (!node_files_boot(node, why, why_size))
		return false;
	machine->stack = reallocate(NULL, 1, STACK_BYTES);
	ALWAYS_GETS(pipe2(boot.word, O_CLOEXEC) == 0);
	machine->init_pid = clone(first_process, machine->stack + STACK_BYTES,
				  CLONE_VM | CLONE_NEWPID | CLONE_NEWNS | SIGCHLD, &boot);
	close(boot.word[1]);
	if (machine->init_pid < 0) {
		close(boot.word[0]);
		free(machine->stack);
		*machine = (struct machine){0};
		return fail(why, why_size, "node %s: its namespaces cannot be had", name);
	}
	length = read(boot.word[0], told, sizeof told - 1);
	close(boot.word[0]);
	machine->init_pidfd = (int)syscall(SYS_pidfd_open, machine->init_pid, 0);
	ALWAYS_GETS(machine->init_pidfd >= 0);
	if (length == 1)
		return true;
	snprintf(why, why_size, "%s", length > 0 ? told : "a node's first process has ended");
	machine_kill(machine);
	machine_reap(machine);
	return false;
}

void machine_kill(const struct machine *machine)
{
	char prefix[64];

	if (machine->init_pid)
		kill(machine->init_pid, SIGKILL);
	else if (machine->is_on)
		plain_kill(plain_prefix(machine->node, prefix, sizeof prefix));
}

void machine_reap(struct machine *machine)
{
	if (machine->init_pid) {
		waitpid(machine->init_pid, NULL, 0);
		close(machine->init_pidfd);
		free(machine->stack);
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
	if (own_network >= 0)
		ALWAYS_GETS(setns(own_network, CLONE_NEWNET) == 0);
}

/* ---- a process on a machine ---- */

struct birth {
	void (*begin)(void *ctx);
	void *ctx;
	const struct machine *machine;
	char *stack; /* the program's, until exec() */
	pid_t pid;   /* or -errno */
};

static int child_begins(void *ctx)
{
	const struct birth *birth = ctx;

	umask(users_umask);
	birth->begin(birth->ctx);
	_exit(127);
}

/* All of its namespaces; the working folder stays. */
static bool enter_machine(const struct machine *machine)
{
	char *folder = getcwd(NULL, 0);
	bool is_there = setns(machine->init_pidfd, CLONE_NEWUSER | CLONE_NEWPID | NODE_NAMESPACES) == 0;

	if (is_there && folder)
		(void)!chdir(folder);
	free(folder);
	return is_there;
}

/* Only children of a process that has entered are there; the caller stays where it is, so another one does that. */
static int bear(void *ctx)
{
	struct birth *birth = ctx;
	pid_t pid = -1;

	if (enter_machine(birth->machine))
		pid = clone(child_begins, birth->stack + STACK_BYTES, CLONE_PARENT | SIGCHLD, birth);
	birth->pid = pid < 0 ? -errno : pid;
	return 0;
}

pid_t machine_fork(const struct machine *machine, void (*begin)(void *ctx), void *ctx)
{
	/* The helper runs in our memory while we wait: a copy would take as long as the program's own. */
	static _Alignas(16) char helper_stack[32768], stack[STACK_BYTES];
	struct birth birth = {begin, ctx, machine, stack, -EIO};
	pid_t helper;

	if (!machine->init_pid) {
		birth.pid = fork();
		if (birth.pid == 0)
			child_begins(&birth);
		return birth.pid;
	}
	helper = clone(bear, helper_stack + sizeof helper_stack, CLONE_VM | CLONE_VFORK | SIGCHLD, &birth);
	if (helper < 0)
		return -1;
	waitpid(helper, NULL, 0);
	if (birth.pid > 0)
		return birth.pid;
	errno = -birth.pid;
	return -1;
}
