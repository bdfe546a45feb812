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
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"
#include "sim/machine/node/resource_limits.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/base/program_lookup.h"
#include "sim/machine/node/users.h"
#include "sim/machine/unisolated_nodes.h"
#include "sim/machine/preload/common/preloadable.h"
#include "sim/machine/preload/log_address.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/shared_state.h"
#include "sim/machine/syscalls/common/static_program.h"
#include "sim/machine/runtime_options.h"

#define PADDED_ENVIRONMENT_BYTES 32768u

static bool uses_interception, pads_environment;

void process_prepare_parent(bool intercepts_calls)
{
	struct rlimit raised;

	uses_interception = intercepts_calls;
	signals_hold_child(); /* for has_exited_child() */
	if (getrlimit(RLIMIT_NOFILE, &raised) != 0)
		return;
	raised.rlim_cur = raised.rlim_max;
	(void)setrlimit(RLIMIT_NOFILE, &raised);
}

void process_clear_environment(void)
{
	ALWAYS_GETS(clearenv() == 0 && setenv("PATH", "/usr/local/bin:/usr/bin:/bin", 1) == 0 &&
		    setenv("HOME", "/root", 1) == 0);
}

void process_pad_environments(void)
{
	pads_environment = true;
}

/* ---- in the child ---- */

struct child_setup {
	const struct process_plan *plan;
	const struct machine *machine;
	int outputs[2]; /* -1: inherited */
	int error_pipe; /* closed by a successful exec(); otherwise it gets a struct start_error */
};

/* The message becomes a line of the program's output, and so part of the trace: rewording it changes hashes. */
struct start_error {
	int status;
	char message[EXEC_ERROR_SIZE];
};

static void redirect_stdio(const struct child_setup *setup)
{
	int input;

	if (setup->plan->inherits_stdio)
		return;
	input = setup->plan->input ? *setup->plan->input : open("/dev/null", O_RDONLY);
	dup2(input, STDIN_FILENO);
	if (input != STDIN_FILENO)
		close(input);
	dup2(setup->outputs[0], STDOUT_FILENO);
	dup2(setup->outputs[1], STDERR_FILENO);
}

/* Its size decides where the stack begins, and the calls that a program makes can depend on that address. */
static void pad_environment(void)
{
	static char padding[PADDED_ENVIRONMENT_BYTES];
	size_t count = 0, size = 0;

	setenv("VOTESIM_PADDING", "", 1);
	while (environ[count])
		count++;
	if (count % 2) /* the strings and their pointers are aligned separately, to 16 bytes */
		setenv("VOTESIM_PADDING_2", "", 1);
	for (char **variable = environ; *variable; variable++)
		size += strlen(*variable) + 1 + sizeof *variable;
	memset(padding, '.', -size % sizeof padding);
	padding[-size % sizeof padding] = '\0';
	setenv("VOTESIM_PADDING", padding, 1);
}

static void set_environment(const struct process_plan *plan, const struct machine *machine)
{
	const char *old_preload, *prefix;
	char value[4096], buffer[64], *path = program_search_path();

	setenv("PATH", path, 1);
	free(path);
	for (size_t i = 0; plan->variables && plan->variables[i]; i++)
		putenv((char *)plan->variables[i]);
	runtime_options_set(machine->node, plan->origin, uses_interception);
	old_preload = getenv("LD_PRELOAD");
	snprintf(value, sizeof value, "%s/%s%s%s", nodes_run_directory(),
		 uses_interception ? SHARED_LIBRARY : PRELOAD_LIBRARY, old_preload && *old_preload ? ":" : "",
		 old_preload ? old_preload : "");
	setenv("LD_PRELOAD", value, 1);
	snprintf(value, sizeof value, "%u", machine->node);
	setenv(ENV_NODE_INDEX, value, 1);
	prefix = machine_socket_prefix(machine, buffer, sizeof buffer);
	if (*prefix)
		setenv(ENV_SOCKET_PREFIX, prefix, 1);
	snprintf(value, sizeof value, "%u", plan->program_plus_one - 1);
	if (!uses_interception)
		setenv(ENV_PROGRAM_INDEX, value, 1);
	if (plan->log_socket && !uses_interception)
		setenv(ENV_LOG_SOCKET, plan->log_socket, 1);
	if (!plan->inherits_stdio)
		setenv("PYTHONUNBUFFERED", "1", 0);
	if (pads_environment)
		pad_environment();
}

/*
 * Like execvp(), but runs a static program through our loader, which brings in the engine's library. Returns only on
 * failure: why no node can run the program, or NULL with errno set.
 */
static const char *exec_program(const char *const *arguments)
{
	char path[PATH_MAX], loader[PATH_MAX], buffer[STATIC_BYTES];
	char **argv = (char **)arguments;
	enum program_kind kind = PROGRAM_DYNAMIC;
	size_t count = 0;

	if (program_lookup(arguments[0], X_OK, path))
		kind = program_kind(AT_FDCWD, path);
	if (kind == PROGRAM_MUSL)
		return MUSL_OBSTACLE;
	if (!uses_interception)
		kind = PROGRAM_DYNAMIC;
	if (kind == PROGRAM_FOREIGN)
		return "is built for another architecture and cannot run on a virtual node";
	if (kind == PROGRAM_STATIC) {
		while (arguments[count])
			count++;
		argv = allocate(count + STATIC_ARGUMENTS, sizeof *argv);
		snprintf(loader, sizeof loader, "%s/" SHARED_STATIC_LOADER, nodes_run_directory());
		if (!static_loader_arguments(AT_FDCWD, path, (char **)arguments, count, argv, buffer))
			return NULL;
	}
	resource_limits_set(); /* last: votesim's descriptors are still open, and may exceed the limit */
	execvp(kind == PROGRAM_STATIC ? loader : arguments[0], argv);
	return NULL;
}

/* Returns only on failure. */
static void exec_or_explain(const struct process_plan *plan, struct start_error *error)
{
	const char *program = plan->arguments[0];
	const char *refusal =
		nodes_isolation_warning() && !uses_interception ? preload_obstacle_in_path(program) : NULL;

	error->status = PROCESS_CANNOT_EXECUTE;
	if (refusal) {
		snprintf(error->message, sizeof error->message,
			 "%s %s and could reach the host's corosync: refusing to run it", program, refusal);
		return;
	}
	refusal = exec_program(plan->arguments);
	if (refusal) {
		snprintf(error->message, sizeof error->message, "%s %s", program, refusal);
		return;
	}
	if (errno == ENOENT)
		error->status = PROCESS_NOT_FOUND;
	program_exec_error(program, errno, error->message);
}

static bool enter_directory(const char *directory)
{
	char path[PATH_MAX];

	if (!directory)
		return true;
	if (chdir(directory) != 0)
		return false;
	if (!pads_environment && getenv("PWD") && getcwd(path, sizeof path)) /* as a shell would */
		setenv("PWD", path, 1);
	shared_tmp_enter();
	return true;
}

static void child_main(void *ctx)
{
	const struct child_setup *setup = ctx;
	const struct process_plan *plan = setup->plan;
	struct start_error error = {0};

	redirect_stdio(setup);
	/* A signal to its process group must reach no other program, and Ctrl-C only votesim. */
	if (!plan->inherits_stdio)
		setpgid(0, 0);
	signals_prepare_exec();
	node_user_environment(plan->user);
	if (plan->origin == ORIGIN_PROGRAM && !nodes_isolation_warning())
		node_user_prepare_service(plan->user, plan->arguments[0]);
	set_environment(plan, setup->machine);
	/* Only a node with its own /etc/ld.so.preload keeps set-uid programs in the simulation. */
	if (uses_interception && nodes_isolation_warning())
		prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
	if (plan->disables_aslr)
		personality(ADDR_NO_RANDOMIZE);
	syscall(SYS_close_range, 3u, ~0u, CLOSE_RANGE_CLOEXEC);
	error.status = PROCESS_CANNOT_EXECUTE;
	if (!enter_directory(plan->base_directory) || !enter_directory(plan->directory))
		snprintf(error.message, sizeof error.message, "%s: cannot change to directory %s: %s",
			 plan->arguments[0], plan->directory ? plan->directory : plan->base_directory,
			 strerror(errno));
	else if (!node_user_become(plan->user))
		snprintf(error.message, sizeof error.message, "%s cannot run as %s: %s", plan->arguments[0],
			 plan->user, strerror(errno));
	else if (nodes_isolation_warning() && !unisolated_guard_enter(uses_interception))
		snprintf(error.message, sizeof error.message, "%s: cannot block access to the host's devices: %s",
			 plan->arguments[0], strerror(errno));
	else
		exec_or_explain(plan, &error);
	(void)!write(setup->error_pipe, &error, sizeof error);
	_exit(PROCESS_NOT_FOUND);
}

/* ---- in the parent ---- */

#define READY_OUTPUTS_MAX 16

static int all_outputs = -1; /* an epoll of the output pipes of all processes */

void process_watch_output(int fd)
{
	struct epoll_event event = {.events = EPOLLIN, .data.fd = fd};

	if (all_outputs < 0)
		all_outputs = epoll_create1(EPOLL_CLOEXEC);
	ALWAYS_GETS(epoll_ctl(all_outputs, EPOLL_CTL_ADD, fd, &event) == 0);
}

/* waitid() gets slower with the number of children, so it is called only after SIGCHLD, until no zombie is left. */
static bool has_exited_child(void)
{
	static bool has_zombie;
	siginfo_t exited = {0};

	if (signals_poll_child())
		has_zombie = true;
	if (has_zombie)
		has_zombie = waitid(P_ALL, 0, &exited, WEXITED | WNOHANG | WNOWAIT) == 0 && exited.si_pid != 0;
	if (has_zombie)
		unisolated_reap_orphans();
	return has_zombie;
}

static struct {
	struct epoll_event outputs[READY_OUTPUTS_MAX];
	int output_count;
	bool has_exit;
} activity;

bool process_any_activity(void)
{
	activity.output_count = all_outputs < 0 ? 0 : epoll_wait(all_outputs, activity.outputs, READY_OUTPUTS_MAX, 0);
	activity.has_exit = has_exited_child();
	return activity.output_count > 0 || activity.has_exit;
}

bool process_had_activity(const struct process *process)
{
	for (int i = 0; i < activity.output_count; i++)
		if (activity.outputs[i].data.fd == process->outputs[0].fd ||
		    activity.outputs[i].data.fd == process->outputs[1].fd)
			return true;
	return activity.has_exit || activity.output_count == READY_OUTPUTS_MAX;
}

static void close_if_open(int fd)
{
	if (fd >= 0)
		close(fd);
}

static void open_outputs(struct process *process, struct child_setup *setup)
{
	for (int i = 0; i < 2; i++) {
		int ends[2] = {-1, -1};
		struct stat file = {0};

		if (!setup->plan->inherits_stdio)
			ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
		if (ends[0] >= 0) {
			fcntl(ends[0], F_SETFL, O_NONBLOCK);
			fstat(ends[0], &file);
			process_watch_output(ends[0]);
		}
		process->outputs[i] = (struct process_output){
			.fd = ends[0],
			.inode = (uint32_t)file.st_ino,
			.line_max = setup->plan->line_max ? setup->plan->line_max : PROCESS_LINE_MAX};
		setup->outputs[i] = ends[1];
	}
}

static void close_output(struct process_output *output)
{
	close_if_open(output->fd);
	free(output->line);
	*output = (struct process_output){.fd = -1};
}

static char **copy_environ(void)
{
	size_t count = 0;
	char **copy;

	while (environ && environ[count])
		count++;
	copy = allocate(count + 1, sizeof *copy);
	return count ? memcpy(copy, environ, count * sizeof *copy) : copy;
}

/*
 * A child that shares our memory changes our `environ`, so that is restored. One that changes its user does not share it:
 * the kernel would make us undumpable too.
 */
static pid_t spawn_child(struct child_setup *setup)
{
	static char **restored;
	char **saved = copy_environ();
	const pid_t pid = machine_fork(setup->machine, !setup->plan->user, child_main, setup);
	const int error = errno;

	free(restored);
	environ = restored = saved;
	errno = error;
	return pid;
}

bool process_start(struct process *process, const struct machine *machine, const struct process_plan *plan,
		   int *status, char *why, size_t why_size)
{
	struct child_setup setup = {.plan = plan, .machine = machine};
	struct start_error error = {0};
	int error_pipe[2];
	pid_t pid;

	ALWAYS_GETS(pipe2(error_pipe, O_CLOEXEC) == 0);
	setup.error_pipe = error_pipe[1];
	open_outputs(process, &setup);
	pid = spawn_child(&setup);
	if (pid < 0) {
		error.status = PROCESS_CANNOT_EXECUTE;
		snprintf(error.message, sizeof error.message, "%s: %s", plan->arguments[0], strerror(errno));
	}
	close(error_pipe[1]);
	close_if_open(setup.outputs[0]);
	close_if_open(setup.outputs[1]);
	process->pid = pid;
	if (pid > 0 && read(error_pipe[0], &error, sizeof error) == (ssize_t)sizeof error) {
		waitpid(pid, NULL, 0);
		pid = -1;
	}
	close(error_pipe[0]);
	if (pid > 0)
		return true;
	process->pid = 0;
	close_output(&process->outputs[0]);
	close_output(&process->outputs[1]);
	*status = error.status;
	snprintf(why, why_size, "%s", error.message);
	return false;
}

static void flush_line(struct process_output *output, uint32_t stream, process_line_fn *on_line, void *ctx)
{
	on_line(ctx, stream, output->line, output->size);
	output->size = 0;
}

void process_split_lines(struct process_output *output, uint32_t stream, const char *bytes, size_t count,
			 process_line_fn *on_line, void *ctx)
{
	if (!output->line)
		output->line = allocate(1, PROCESS_LINE_MAX);
	for (size_t i = 0; i < count; i++) {
		if (bytes[i] == '\n') {
			flush_line(output, stream, on_line, ctx);
			continue;
		}
		if (output->size == output->line_max)
			flush_line(output, stream, on_line, ctx);
		if (output->size >= PROCESS_LINE_MAX)
			output->line = doubled(output->line, output->size, 1);
		output->line[output->size++] = bytes[i];
	}
}

/* Returns how many bytes it has read. */
static size_t read_stream(struct process *process, uint32_t stream, size_t max, process_line_fn *on_line, void *ctx)
{
	struct process_output *output = &process->outputs[stream];
	char bytes[16384];
	size_t done = 0;

	while (output->fd >= 0 && done < max) {
		const ssize_t count = read(output->fd, bytes, max - done < sizeof bytes ? max - done : sizeof bytes);

		if (count == 0) {
			close(output->fd);
			output->fd = -1;
		}
		if (count <= 0)
			break;
		process_split_lines(output, stream, bytes, (size_t)count, on_line, ctx);
		done += (size_t)count;
	}
	return done;
}

bool process_read(struct process *process, process_line_fn *on_line, void *ctx)
{
	bool has_read = false;

	for (uint32_t i = 0; i < 2; i++) {
		has_read |= read_stream(process, i, SIZE_MAX, on_line, ctx) > 0;
		process->outputs[i].read_bytes = 0;
	}
	return has_read;
}

bool process_read_level(struct process *process, uint32_t inode, size_t level, process_line_fn *on_line, void *ctx)
{
	const uint32_t stream = process->outputs[1].inode == inode;
	struct process_output *output = &process->outputs[stream];
	size_t count;

	if (output->inode != inode || level <= output->read_bytes)
		return false;
	count = read_stream(process, stream, level - output->read_bytes, on_line, ctx);
	output->read_bytes += count;
	return count > 0;
}

bool process_reap(struct process *process, bool wait, int *status)
{
	int wait_status;

	if (!process->pid || waitpid(process->pid, &wait_status, wait ? 0 : WNOHANG) != process->pid)
		return false;
	*status = WIFSIGNALED(wait_status) ? 128 + WTERMSIG(wait_status) : WEXITSTATUS(wait_status);
	process->pid = 0;
	return true;
}

bool process_has_output(const struct process *process)
{
	return process->outputs[0].fd >= 0 || process->outputs[1].fd >= 0;
}

void process_flush_output(struct process *process, process_line_fn *on_line, void *ctx)
{
	for (uint32_t i = 0; i < 2; i++)
		if (process->outputs[i].size)
			flush_line(&process->outputs[i], i, on_line, ctx);
}

void process_close_output(struct process *process, process_line_fn *on_line, void *ctx)
{
	if (on_line)
		process_flush_output(process, on_line, ctx);
	close_output(&process->outputs[0]);
	close_output(&process->outputs[1]);
}
