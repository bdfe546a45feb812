#include "sim/machine/shell_signals.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/living_thread.h"
#include "sim/machine/program_ops.h"
#include "sim/machine/program_processes.h"
#include "sim/machine/signal_masks.h"
#include "sim/machine/turns.h"
#include "sim/scenario/scenario.h"

struct shell_process {
	pid_t pid, parent;
	ino_t input, output; /* its standard pipes; 0: that is none */
	bool is_background;
	bool handles; /* it catches, ignores or blocks the signal */
	bool is_awaited;
};

struct shell_family {
	const char *line;
	int number;
	bool has_trap; /* the line sets one for this signal */
	bool has_jobs; /* it has the operator & */
	size_t count;
	struct shell_process processes[SHARED_THREADS];
};

_Static_assert(SHARED_THREADS <= PROGRAM_PROCESSES_MAX, "each process may be a target");

/* ---- the command line ---- */

#define WORD_ENDS " \t\n;&|()<>"

/* Stores the word's beginning, without its quotes, and returns its end. */
static const char *read_shell_word(const char *at, char *word, size_t size)
{
	size_t length = 0;
	int quote = 0;

	for (; *at && (quote || !strchr(WORD_ENDS, *at)); at++) {
		if (*at == quote || (!quote && (*at == '\'' || *at == '"'))) {
			quote = quote ? 0 : (unsigned char)*at;
			continue;
		}
		at += *at == '\\' && quote != '\'' && at[1];
		if (length + 1 < size)
			word[length++] = *at;
	}
	word[length] = '\0';
	return at;
}

static bool may_name_signal(const char *word, int number)
{
	const char *name = signal_name(number);

	return *word == '$' || strtol(word, NULL, 10) == number ||
	       (name && strcasecmp(word + (strncasecmp(word, "SIG", 3) == 0 ? 3 : 0), name) == 0);
}

static void scan_line(struct shell_family *family)
{
	uint32_t trap_words = 0; /* of this command, from `trap` on */
	char word[16];

	for (const char *at = family->line; *at;) {
		if (*at == '#') {
			at += strcspn(at, "\n");
		} else if (!strchr(WORD_ENDS, *at)) {
			at = read_shell_word(at, word, sizeof word);
			trap_words += trap_words || strcmp(word, "trap") == 0;
			family->has_trap |= trap_words > 2 && may_name_signal(word, family->number);
		} else {
			const bool is_pair = at[1] == '&' && strchr("&<>", *at);

			family->has_jobs |= *at == '&' && !is_pair;
			trap_words = strchr(" \t", *at) ? trap_words : 0;
			at += 1 + is_pair;
		}
	}
}

/* ---- its processes ---- */

static ino_t standard_pipe(pid_t pid, int fd)
{
	struct stat file;
	char path[64];

	(void)snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)living_thread_of(pid), fd);
	return stat(path, &file) == 0 && S_ISFIFO(file.st_mode) ? file.st_ino : 0;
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

static void add_to_family(struct shell_family *family, struct engine *engine, pid_t pid)
{
	const struct signal_masks masks = signal_masks_of(engine, pid);
	uint64_t handled = masks.ignored | masks.caught;

	if (!is_shell(pid, family->line))
		handled |= masks.blocked;
	else if (!family->has_trap) /* it catches SIGINT anyway */
		handled = 0;
	family->processes[family->count++] =
		(struct shell_process){.pid = pid,
				       .parent = masks.parent,
				       .input = standard_pipe(pid, 0),
				       .output = standard_pipe(pid, 1),
				       /* POSIX demands that of `&`. */
				       .is_background = family->has_jobs && masks.ignored & (SIGNAL_MASK_OF(SIGINT) |
											     SIGNAL_MASK_OF(SIGQUIT)),
				       .handles = handled & SIGNAL_MASK_OF(family->number)};
}

static void list_family(struct shell_family *family, struct engine *engine, pid_t shell)
{
	if (engine->intercepts_calls) {
		const struct shared *shared = turns_shared_state(engine);
		const uint32_t program = program_of_process(shared, shell);

		for (const struct shared_thread *process = NULL;
		     (process = program_next_process(shared, program, process));)
			add_to_family(family, engine, (pid_t)process->host_pid);
	} else {
		pid_t pids[SHARED_THREADS];
		const size_t count = engine->ops->list_processes(engine, pids, SHARED_THREADS);

		for (size_t i = 0; i < count; i++)
			add_to_family(family, engine, pids[i]);
	}
}

/* A daemon may ignore those signals by itself. It is in the foreground if any process of its pipeline is. */
static void mark_pipeline(struct shell_family *family, const struct shell_process *process)
{
	for (struct shell_process *other = family->processes; other < family->processes + family->count; other++)
		if (other->is_background && other->parent == process->parent &&
		    ((other->output && other->output == process->input) ||
		     (other->input && other->input == process->output))) {
			other->is_background = false;
			mark_pipeline(family, other);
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

size_t shell_signal_targets(struct engine *engine, pid_t shell, const char *line, int number, pid_t *targets)
{
	struct shell_family *family = allocate(1, sizeof *family);
	bool is_handled = false;
	size_t count = 0;

	family->line = line;
	family->number = number;
	scan_line(family);
	list_family(family, engine, shell);
	for (size_t i = 0; i < family->count; i++)
		if (!family->processes[i].is_background)
			mark_pipeline(family, &family->processes[i]);
	for (size_t i = 0; i < family->count; i++)
		if (family->processes[i].pid == shell)
			is_handled = mark_awaited(family, &family->processes[i]);
	if (!is_handled) /* first, or it would start the next command */
		targets[count++] = shell;
	for (size_t i = 0; i < family->count; i++) {
		const struct shell_process *process = &family->processes[i];

		if (process->is_awaited && (is_handled ? process->handles : process->pid != shell))
			targets[count++] = process->pid;
	}
	free(family);
	return count;
}
