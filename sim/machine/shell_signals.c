#include "sim/machine/shell_signals.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/program_processes.h"
#include "sim/machine/turns.h"

#define MASK_OF(number) (1ull << ((number)-1))

struct shell_process {
	pid_t pid, parent;
	bool is_background;
	bool handles; /* it catches, ignores or blocks the signal */
	bool is_awaited;
};

struct shell_family {
	const char *line;
	int number;
	size_t count;
	struct shell_process processes[SHARED_THREADS];
};

static uint64_t status_field(const char *status, const char *label, int base)
{
	const char *at = strstr(status, label);

	return at ? strtoull(at + strlen(label), NULL, base) : 0;
}

/* Also a subshell. */
static bool is_shell(pid_t pid, const char *line)
{
	static const char start[] = "/bin/sh\0-c";
	char path[64], arguments[256] = "";

	(void)snprintf(path, sizeof path, "/proc/%d/cmdline", (int)pid);
	read_file_once(path, arguments, sizeof arguments);
	return memcmp(arguments, start, sizeof start) == 0 &&
	       strncmp(arguments + sizeof start, line, sizeof arguments - sizeof start - 1) == 0;
}

/* `blocked` NULL: the kernel has the program's own mask. */
static void add_to_family(struct shell_family *family, pid_t pid, const uint64_t *blocked)
{
	char path[64], status[8192];
	uint64_t ignored, handled;

	(void)snprintf(path, sizeof path, "/proc/%d/status", (int)pid);
	read_file_once(path, status, sizeof status);
	ignored = status_field(status, "\nSigIgn:", 16);
	handled = ignored | status_field(status, "\nSigCgt:", 16);
	if (!is_shell(pid, family->line))
		handled |= blocked ? *blocked : status_field(status, "\nSigBlk:", 16);
	else if (!strstr(family->line, "trap")) /* it catches SIGINT anyway */
		handled = 0;
	family->processes[family->count++] = (struct shell_process){
		.pid = pid,
		.parent = (pid_t)status_field(status, "\nPPid:", 10),
		.is_background = ignored & (MASK_OF(SIGINT) | MASK_OF(SIGQUIT)), /* as POSIX demands of `&` */
		.handles = handled & MASK_OF(family->number)};
}

static void list_family(struct shell_family *family, struct engine *engine, pid_t shell)
{
	if (engine->intercepts_calls) {
		const struct shared *shared = turns_shared_state(engine);
		const uint32_t program = program_of_process(shared, shell);

		for (const struct shared_thread *process = NULL;
		     (process = program_next_process(shared, program, process));)
			add_to_family(family, (pid_t)process->host_pid, &process->blocked);
	} else {
		pid_t pids[SHARED_THREADS];
		const size_t count = engine->ops->list_processes(engine, pids, SHARED_THREADS);

		for (size_t i = 0; i < count; i++)
			add_to_family(family, pids[i], NULL);
	}
}

/* A shell that has only background jobs is in `wait`. Returns whether a marked process handles the signal. */
static bool mark_awaited(struct shell_family *family, struct shell_process *process)
{
	struct shell_process *const end = family->processes + family->count;
	bool has_foreground = false, is_handled = false;

	process->is_awaited = true;
	if (process->handles || !is_shell(process->pid, family->line))
		return process->handles;
	for (const struct shell_process *child = family->processes; child < end; child++)
		has_foreground |= child->parent == process->pid && !child->is_background;
	for (struct shell_process *child = family->processes; child < end; child++)
		if (child->parent == process->pid && !(has_foreground && child->is_background))
			is_handled |= mark_awaited(family, child);
	return is_handled;
}

void shell_signal(struct engine *engine, pid_t shell, const char *line, int number)
{
	struct shell_family *family = allocate(1, sizeof *family);
	bool is_handled = false;

	family->line = line;
	family->number = number;
	list_family(family, engine, shell);
	for (size_t i = 0; i < family->count; i++)
		if (family->processes[i].pid == shell)
			is_handled = mark_awaited(family, &family->processes[i]);
	if (!is_handled) /* first, or it would start the next command */
		engine_signal(engine, shell, number);
	for (size_t i = 0; i < family->count; i++) {
		const struct shell_process *process = &family->processes[i];

		if (process->is_awaited && (is_handled ? process->handles : process->pid != shell))
			engine_signal(engine, process->pid, number);
	}
	free(family);
}
