#include "sim/programs/corosync/placeholder.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/proc_stat.h"
#include "sim/base/process_signals.h"
#include "sim/machine/node/keep_files.h"
#include "sim/machine/syscalls/shared_state.h"
#include "sim/machine/turns.h"

#define PID_FILE "/run/corosync.pid"
#define UNUSED_PID 4194304 /* above every pid_max */

struct placeholder_set {
	struct engine *engine;
	const struct machine *machines;
	uint32_t count;
	struct placeholder {
		pid_t pid; /* 0: not started */
		bool is_up, is_stopping;
	} nodes[];
};

/* In place, since a program may just have opened the file. */
static void write_pid_file(uint32_t node, pid_t pid)
{
	int fd;

	node_memory_enter(node);
	fd = open(PID_FILE, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0640);
	if (fd >= 0) {
		(void)dprintf(fd, "%d\n", (int)pid);
		close(fd);
		keep_mark_generated(PID_FILE);
	}
	node_memory_leave();
}

/* pidof reads the arguments, and pgrep the name. */
static void rename_process(void)
{
	char stat[1024] = "";
	size_t size;

	(void)read_file_once("/proc/self/stat", stat, sizeof stat);
	size = strtoul(proc_stat_field(stat, STAT_ARGUMENTS_END), NULL, 10) -
	       strtoul(proc_stat_field(stat, STAT_ARGUMENTS_START), NULL, 10);
	memset(program_invocation_name, 0, size);
	(void)snprintf(program_invocation_name, size, "/usr/sbin/corosync");
	prctl(PR_SET_NAME, "corosync");
}

/* Signals stay pending, where placeholder_was_signalled() finds them. */
static void run_placeholder(void *report)
{
	const pid_t pid = (pid_t)syscall(SYS_getpid);

	signals_prepare_init();
	setsid();
	(void)!chdir("/");
	rename_process();
	dup2(*(const int *)report, STDIN_FILENO);
	syscall(SYS_close_range, 1u, ~0u, 0u);
	(void)!write(STDIN_FILENO, &pid, sizeof pid);
	for (;;)
		pause();
}

static void start_placeholder(struct placeholder_set *all, uint32_t node)
{
	pid_t pid_on_node = UNUSED_PID;
	int report[2];

	ALWAYS_GETS(pipe2(report, O_CLOEXEC) == 0);
	all->nodes[node].pid = machine_fork(&all->machines[node], false, run_placeholder, &report[1]);
	ALWAYS_GETS(all->nodes[node].pid > 0);
	close(report[1]);
	(void)!read(report[0], &pid_on_node, sizeof pid_on_node);
	close(report[0]);
	all->engine->ops->set_helper(all->engine, all->nodes[node].pid, true);
	write_pid_file(node, pid_on_node);
}

static void serve_lookup(void *ctx)
{
	struct placeholder_set *all = ctx;
	const struct shared *shared = turns_shared_state(all->engine);
	const uint32_t node = shared->threads[shared->lookup.slot % SHARED_THREADS].node;

	if (node < all->count && all->nodes[node].is_up && !all->nodes[node].pid)
		start_placeholder(all, node);
}

struct placeholder_set *placeholders_open(struct engine *engine, const struct machine *machines, uint32_t count)
{
	struct placeholder_set *all = allocate(1, sizeof *all + count * sizeof *all->nodes);

	*all = (struct placeholder_set){engine, machines, count};
	if (engine->intercepts_calls)
		turns_attach_lookup(engine, serve_lookup, all);
	return all;
}

void placeholder_add(struct placeholder_set *all, uint32_t node)
{
	ALWAYS(node < all->count);
	if (!all->machines[node].init_pid || all->nodes[node].is_up)
		return;
	all->nodes[node] = (struct placeholder){.is_up = true};
	if (all->engine->intercepts_calls)
		write_pid_file(node, UNUSED_PID);
	else
		start_placeholder(all, node);
}

void placeholder_note_stop(struct placeholder_set *all, uint32_t node)
{
	all->nodes[node].is_stopping = all->nodes[node].is_up;
}

void placeholder_remove(struct placeholder_set *all, uint32_t node)
{
	const struct placeholder removed = all->nodes[node];

	all->nodes[node] = (struct placeholder){0};
	if (removed.pid) {
		kill(removed.pid, SIGKILL);
		waitpid(removed.pid, NULL, 0);
		all->engine->ops->set_helper(all->engine, removed.pid, false);
	}
	if (removed.is_stopping) {
		node_memory_enter(node);
		unlink(PID_FILE);
		node_memory_leave();
	}
}

bool placeholder_was_signalled(const struct placeholder_set *all, uint32_t node)
{
	static const char label[] = "\nShdPnd:";
	char path[32], status[4096] = "";
	const char *pending;

	if (!all->nodes[node].pid)
		return false;
	(void)snprintf(path, sizeof path, "/proc/%d/status", (int)all->nodes[node].pid);
	(void)read_file_once(path, status, sizeof status);
	pending = strstr(status, label);
	return (pending && strtoull(pending + strlen(label), NULL, 16)) || strstr(status, "\nState:\tZ") ||
	       strstr(status, "\nState:\tT");
}
