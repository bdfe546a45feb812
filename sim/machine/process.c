/* Programs: begun on a node, read, and waited for. */
#include "sim/machine/process.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/close_range.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node/program_lookup.h"
#include "sim/machine/node/users.h"
#include "sim/machine/unisolated_guard.h"
#include "sim/machine/preload/preloadable.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/shared_state.h"
#include "sim/machine/syscalls/static_program.h"

#define EXIT_NOT_FOUND 127
#define EXIT_NOT_RUN 126

static bool has_turns;

void process_by_turns(bool by_turns)
{
	has_turns = by_turns;
}

static struct rlimit files_before; /* of open files; zero: it was left as it is */

void process_prepare_parent(void)
{
	struct rlimit most;
	sigset_t child;

	sigemptyset(&child); /* has_ended_child() waits for it */
	sigaddset(&child, SIGCHLD);
	sigprocmask(SIG_BLOCK, &child, NULL);
	if (getrlimit(RLIMIT_NOFILE, &files_before) != 0)
		return;
	most = (struct rlimit){files_before.rlim_max, files_before.rlim_max};
	(void)setrlimit(RLIMIT_NOFILE, &most);
}

/* ---- in the new process ---- */

struct start {
	const struct process_plan *plan;
	const struct machine *machine;
	int outputs[2]; /* -1: the caller's own */
	int word;       /* closed by exec(), or told why there was none */
};

struct obstacle { /* why a program does not run */
	int status;
	char words[EXEC_ERROR_SIZE];
};

static void take_descriptors(const struct start *start)
{
	int nothing;

	if (start->plan->inherits_stdio)
		return;
	nothing = start->plan->input ? *start->plan->input : open("/dev/null", O_RDONLY);
	dup2(nothing, STDIN_FILENO);
	if (nothing != STDIN_FILENO)
		close(nothing);
	dup2(start->outputs[0], STDOUT_FILENO);
	dup2(start->outputs[1], STDERR_FILENO);
}

static void take_signals(void)
{
	sigset_t none;

	for (int number = 1; number < NSIG; number++)
		signal(number, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
}

static void take_variables(const struct process_plan *plan, const struct machine *machine)
{
	const char *before, *prefix;
	char value[4096], room[64];

	for (size_t i = 0; plan->variables && plan->variables[i]; i++)
		putenv((char *)plan->variables[i]);
	before = getenv("LD_PRELOAD");
	snprintf(value, sizeof value, "%s/%s%s%s", nodes_run_directory(),
		 has_turns ? SHARED_LIBRARY : PRELOAD_LIBRARY, before && *before ? ":" : "", before ? before : "");
	setenv("LD_PRELOAD", value, 1);
	snprintf(value, sizeof value, "%u", machine->node);
	setenv(ENV_NODE_INDEX, value, 1);
	prefix = machine_socket_prefix(machine, room, sizeof room);
	if (*prefix)
		setenv(ENV_SOCKET_PREFIX, prefix, 1);
	if (!plan->inherits_stdio)
		setenv("PYTHONUNBUFFERED", "1", 0);
}

/* As execvp(), but for those that are linked statically, which our library has to be brought to. Returns when it cannot;
 * false: no such program can run on a node. */
static bool become_program(const char *const *arguments)
{
	char path[PATH_MAX], host[PATH_MAX], room[STATIC_BYTES];
	char **given = (char **)arguments;
	enum program_kind kind = PROGRAM_DYNAMIC;
	size_t count = 0;

	if (has_turns && program_lookup(arguments[0], X_OK, path))
		kind = program_kind(AT_FDCWD, path);
	if (kind == PROGRAM_FOREIGN)
		return false;
	if (kind == PROGRAM_STATIC) {
		while (arguments[count])
			count++;
		given = allocate(count + STATIC_ARGUMENTS, sizeof *given);
		snprintf(host, sizeof host, "%s/" SHARED_STATIC_LOADER, nodes_run_directory());
		if (static_loader_arguments(AT_FDCWD, path, (char **)arguments, count, given, room))
			execv(host, given);
		return true;
	}
	execvp(arguments[0], given);
	return true;
}

/* Returns when it does not. */
static void run_plan(const struct process_plan *plan, struct obstacle *obstacle)
{
	const char *program = plan->arguments[0];
	const char *refusal = nodes_isolation_warning() && !has_turns ? preload_obstacle_in_path(program) : NULL;

	obstacle->status = EXIT_NOT_RUN;
	if (refusal) {
		snprintf(obstacle->words, sizeof obstacle->words,
			 "%s %s, and would meet this machine's own corosync: refused", program, refusal);
		return;
	}
	if (!become_program(plan->arguments)) {
		snprintf(obstacle->words, sizeof obstacle->words,
			 "%s is for another kind of machine, and cannot run on a virtual node", program);
		return;
	}
	if (errno == ENOENT)
		obstacle->status = EXIT_NOT_FOUND;
	program_exec_error(program, errno, obstacle->words);
}

static bool enter_folder(const char *folder)
{
	if (!folder)
		return true;
	if (chdir(folder) != 0)
		return false;
	shared_tmp_enter();
	return true;
}

static void begin_in_child(void *ctx)
{
	const struct start *start = ctx;
	const struct process_plan *plan = start->plan;
	struct obstacle obstacle = {0};

	take_descriptors(start);
	if (!plan->inherits_stdio) /* a signal to its group ends no others, and Ctrl-C at the terminal is for votesim alone */
		setpgid(0, 0);
	take_signals();
	node_user_environment(plan->user);
	take_variables(plan, start->machine);
	if (files_before.rlim_max)
		setrlimit(RLIMIT_NOFILE, &files_before);
	if (has_turns) /* the loader gives those with others' rights no library */
		prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
	if (plan->disables_aslr)
		personality(ADDR_NO_RANDOMIZE);
	syscall(SYS_close_range, 3u, ~0u, CLOSE_RANGE_CLOEXEC);
	obstacle.status = EXIT_NOT_RUN;
	if (!enter_folder(plan->base_directory) || !enter_folder(plan->directory))
		snprintf(obstacle.words, sizeof obstacle.words, "%s begins in the folder %s: %s", plan->arguments[0],
			 plan->directory ? plan->directory : plan->base_directory, strerror(errno));
	else if (!node_user_become(plan->user))
		snprintf(obstacle.words, sizeof obstacle.words, "%s cannot run as %s: %s", plan->arguments[0],
			 plan->user, strerror(errno));
	else if (nodes_isolation_warning() && !unisolated_guard_enter())
		snprintf(obstacle.words, sizeof obstacle.words, "%s cannot be kept from this machine's devices: %s",
			 plan->arguments[0], strerror(errno));
	else
		run_plan(plan, &obstacle);
	(void)!write(start->word, &obstacle, sizeof obstacle);
	_exit(EXIT_NOT_FOUND);
}

/* ---- outside of it ---- */

static int all_outputs = -1; /* epoll, of every process */

static void watch_output(int fd)
{
	struct epoll_event event = {.events = EPOLLIN};

	if (all_outputs < 0)
		all_outputs = epoll_create1(EPOLL_CLOEXEC);
	ALWAYS_GETS(epoll_ctl(all_outputs, EPOLL_CTL_ADD, fd, &event) == 0);
}

/* To ask for an ended child takes the longer the more there are: so only after its signal, until there is none. */
static bool has_ended_child(void)
{
	static bool is_any;
	const struct timespec no_time = {0};
	siginfo_t ended = {0};
	sigset_t child;

	sigemptyset(&child);
	sigaddset(&child, SIGCHLD);
	if (sigtimedwait(&child, NULL, &no_time) == SIGCHLD)
		is_any = true;
	if (is_any)
		is_any = waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid != 0;
	return is_any;
}

bool process_any_activity(void)
{
	struct epoll_event event;

	return (all_outputs >= 0 && epoll_wait(all_outputs, &event, 1, 0) > 0) || has_ended_child();
}

static void close_end(int fd)
{
	if (fd >= 0)
		close(fd);
}

static void open_outputs(struct process *process, struct start *start)
{
	for (int i = 0; i < 2; i++) {
		int ends[2] = {-1, -1};

		if (!start->plan->inherits_stdio)
			ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
		if (ends[0] >= 0) {
			fcntl(ends[0], F_SETFL, O_NONBLOCK);
			watch_output(ends[0]);
		}
		process->outputs[i] = (struct process_output){.fd = ends[0]};
		start->outputs[i] = ends[1];
	}
}

static void close_output(struct process_output *output)
{
	close_end(output->fd);
	free(output->line);
	*output = (struct process_output){.fd = -1};
}

bool process_start(struct process *process, const struct machine *machine, const struct process_plan *plan,
		   int *status, char *why, size_t why_size)
{
	struct start start = {.plan = plan, .machine = machine};
	struct obstacle obstacle = {0};
	int word[2];
	pid_t pid;

	ALWAYS_GETS(pipe2(word, O_CLOEXEC) == 0);
	start.word = word[1];
	open_outputs(process, &start);
	pid = machine_fork(machine, begin_in_child, &start);
	if (pid < 0) {
		obstacle.status = EXIT_NOT_RUN;
		snprintf(obstacle.words, sizeof obstacle.words, "%s: %s", plan->arguments[0], strerror(errno));
	}
	close(word[1]);
	close_end(start.outputs[0]);
	close_end(start.outputs[1]);
	process->pid = pid;
	if (pid > 0 && read(word[0], &obstacle, sizeof obstacle) == (ssize_t)sizeof obstacle) {
		waitpid(pid, NULL, 0);
		pid = -1;
	}
	close(word[0]);
	if (pid > 0)
		return true;
	process->pid = 0;
	close_output(&process->outputs[0]);
	close_output(&process->outputs[1]);
	*status = obstacle.status;
	snprintf(why, why_size, "%s", obstacle.words);
	return false;
}

static void tell_line(struct process_output *output, uint32_t which, size_t size,
		      void (*tell)(void *ctx, uint32_t output, const char *line, size_t size), void *ctx)
{
	tell(ctx, which, output->line, size);
	output->size = 0;
}

static void take_bytes(struct process_output *output, uint32_t which, const char *bytes, size_t count,
		       void (*tell)(void *ctx, uint32_t output, const char *line, size_t size), void *ctx)
{
	for (size_t i = 0; i < count; i++) {
		if (bytes[i] == '\n') {
			tell_line(output, which, output->size, tell, ctx);
			continue;
		}
		if (output->size == PROCESS_LINE_MAX)
			tell_line(output, which, output->size, tell, ctx);
		output->line[output->size++] = bytes[i];
	}
}

bool process_read(struct process *process, void (*tell)(void *ctx, uint32_t output, const char *line, size_t size),
		  void *ctx)
{
	bool is_any = false;
	char bytes[16384];

	for (uint32_t i = 0; i < 2; i++) {
		struct process_output *output = &process->outputs[i];
		ssize_t count;

		while (output->fd >= 0 && (count = read(output->fd, bytes, sizeof bytes)) != -1) {
			if (count == 0) {
				close(output->fd);
				output->fd = -1;
				break;
			}
			if (!output->line)
				output->line = allocate(1, PROCESS_LINE_MAX);
			take_bytes(output, i, bytes, (size_t)count, tell, ctx);
			is_any = true;
		}
	}
	return is_any;
}

bool process_reap(struct process *process, bool wait, int *status)
{
	int how;

	if (!process->pid || waitpid(process->pid, &how, wait ? 0 : WNOHANG) != process->pid)
		return false;
	*status = WIFSIGNALED(how) ? 128 + WTERMSIG(how) : WEXITSTATUS(how);
	process->pid = 0;
	return true;
}

void process_close_output(struct process *process,
			  void (*tell)(void *ctx, uint32_t output, const char *line, size_t size), void *ctx)
{
	for (uint32_t i = 0; i < 2; i++) {
		if (process->outputs[i].size && tell)
			tell_line(&process->outputs[i], i, process->outputs[i].size, tell, ctx);
		close_output(&process->outputs[i]);
	}
}
