/* Numbers the processes of an instance, since pids differ between hosts, and turns their reports into events. */
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/text.h"
#include "sim/machine/exit_status.h"
#include "sim/machine/living_thread.h"
#include "sim/machine/program_ops.h"
#include "sim/programs/backend_private.h"
#include "sim/world/program_event.h"

_Static_assert(REPORTED_STATUS_UNKNOWN == PROCESS_STATUS_UNKNOWN, "it is passed on");
_Static_assert(INSTANCE_PROCESSES == 64, "their numbers are the bits of a mask");

#define SHUTDOWN_NS (10000 * SCENARIO_MS) /* an exit so soon after a signal is its effect */

struct known_process {
	uint32_t number; /* 0: all were in use */
	uint32_t pid, host_pid;
	uint32_t input, output; /* as in its report of exec() */
	uint32_t crash_signal;
	uint32_t signal; /* the latest from another process of the instance */
	uint64_t signalled_ns;
	int pidfd; /* -1: it has no number, or had ended already */
	char name[PROCESS_NAME_BYTES];
	bool has_connected;
	bool feeds_pipe; /* another process has been started to read its output */
};

/* NULL: it has ended, or has never reported. */
static struct known_process *find_process(const struct instance_activity *activity, uint32_t pid)
{
	for (uint32_t i = 0; i < activity->process_count; i++)
		if (activity->processes[i].pid == pid)
			return &activity->processes[i];
	return NULL;
}

/* The oldest process whose standard output is this one's standard input; or NULL. */
static struct known_process *find_feeder(const struct instance_activity *activity, const struct known_process *reader)
{
	for (uint32_t i = 0; i < activity->process_count && reader->input; i++)
		if (activity->processes[i].output == reader->input)
			return &activity->processes[i];
	return NULL;
}

struct line_origin processes_find_origin(const struct backend_program *program, uint32_t pid)
{
	const struct instance_activity *activity = &program->activity;
	const struct known_process *writer = find_process(activity, pid), *origin = writer;

	for (uint32_t i = 0; origin && !origin->has_connected && i < activity->process_count; i++) {
		const struct known_process *feeder = find_feeder(activity, origin);

		if (!feeder)
			break;
		origin = feeder;
	}
	return (struct line_origin){origin ? origin->number : 0, true, origin != writer};
}

uint32_t processes_number_of(const struct backend_program *program, uint32_t host_pid)
{
	for (uint32_t i = 0; i < program->activity.process_count; i++)
		if (program->activity.processes[i].host_pid == host_pid)
			return program->activity.processes[i].number;
	return 0;
}

/* ---- beginnings ---- */

/* The kernel cuts the name of an executable or script to 15 bytes. One of the first arguments has all of it. */
static void complete_name(struct known_process *process, const char *cut)
{
	char path[32], arguments[1024] = "";
	const char *name = cut;

	(void)snprintf(path, sizeof path, "/proc/%u/cmdline", process->host_pid);
	if (strlen(cut) == REPORTED_NAME_BYTES - 1)
		(void)read_file_once(path, arguments, sizeof arguments - 1);
	for (const char *argument = arguments; *argument && name == cut; argument += strlen(argument) + 1)
		if (strncmp(basename(argument), cut, strlen(cut)) == 0)
			name = basename(argument);
	(void)snprintf(process->name, sizeof process->name, "%.*s", (int)sizeof process->name - 1, name);
}

static struct known_process *add_process(struct backend_program *program, const struct process_report *report)
{
	struct instance_activity *activity = &program->activity;
	const struct known_process *parent = find_process(activity, report->value);
	struct known_process added = {.pid = report->pid, .host_pid = report->host_pid};
	uint64_t unused = ~UINT64_C(1);

	for (uint32_t i = 0; i < activity->process_count; i++)
		unused &= ~(UINT64_C(1) << activity->processes[i].number);
	if (parent)
		memcpy(added.name, parent->name, sizeof added.name);
	added.number = unused ? (uint32_t)__builtin_ctzll(unused) : 0;
	added.pidfd = added.number ? (int)syscall(SYS_pidfd_open, added.host_pid, 0) : -1;
	activity_add_event(program, added.number, LOG_PROCESS_BEGINS,
			   text_format("its parent is %u", parent ? parent->number : 0));
	activity->processes = reallocate(activity->processes, activity->process_count + 1, sizeof added);
	activity->processes[activity->process_count] = added;
	return &activity->processes[activity->process_count++];
}

static void begin_process(struct backend_program *program, const struct process_report *report)
{
	struct instance_activity *activity = &program->activity;
	struct known_process *process = find_process(activity, report->pid), *feeder;

	if (!process)
		process = add_process(program, report);
	if (report->action != ACTION_EXECUTES)
		return;
	complete_name(process, report->name);
	process->input = report->input;
	process->output = report->output;
	feeder = find_feeder(activity, process);
	if (feeder)
		feeder->feeds_pipe = true;
	for (uint32_t i = 0; i < activity->process_count && process->output; i++)
		process->feeds_pipe |= activity->processes[i].input == process->output;
	activity_add_event(program, process->number, LOG_PROCESS_EXECUTES,
			   text_format("it runs '%s'", process->name));
}

/* A child reports in its first turn, which may follow the exit of its parent. */
static void begin_children(struct backend_program *program, const struct process_report *exit)
{
	struct instance_activity *activity = &program->activity;
	const struct process_report *end = activity->reports + activity->report_count;

	for (const struct process_report *fork = exit + 1; fork < end; fork++) {
		if (fork->action != ACTION_FORKED || fork->value != exit->pid)
			continue;
		for (const struct process_report *own = fork; own < end; own++)
			if (own == fork || (own->pid == fork->pid && own->action == ACTION_EXECUTES))
				begin_process(program, own);
	}
}

/* ---- other events ---- */

static char *describe_connection(const struct known_process *process, uint32_t sanitizers)
{
	struct text_stream text;

	fprintf(text_open(&text), "votesim: '%s' connects%s", process->name, sanitizers ? ", built with" : "");
	for (uint32_t i = 0; i < SANITIZER_COUNT; i++)
		if (sanitizers >> i & 1)
			fprintf(text.file, " %s", sanitizer_name(i));
	return text_close(&text);
}

/* A program that retries is refused many times in a row, which is one event. */
static void note_connection(struct backend_program *program, struct known_process *process, uint32_t value)
{
	const enum reached_service reached = value & ((1u << SANITIZERS_SHIFT) - 1);
	static const uint32_t flags[] = {[REACHED_NOTHING] = LOG_REFUSED, LOG_TO_QUORUM, LOG_TO_CPG};
	const bool is_new = reached || program->activity.was_accepted;

	if (is_new || !process->has_connected)
		activity_add_event(program, process->number, LOG_CONNECTS | (is_new ? flags[reached] : 0),
				   describe_connection(process, value >> SANITIZERS_SHIFT));
	process->has_connected = true;
	program->activity.was_accepted = reached;
}

/* A module below the working directory has a relative path, so that a recording is the same in each checkout. */
static void note_call_site(struct backend_program *program, const struct known_process *process,
			   const struct process_report *report)
{
	const char *module = program->backend->engine->reports->modules[report->input % REPORTED_MODULES];
	char here[REPORTED_PATH_BYTES];
	const size_t length = getcwd(here, sizeof here) ? strlen(here) : 0;

	if (length && strncmp(module, here, length) == 0 && module[length] == '/')
		module += length + 1;
	activity_add_event(
		program, process->number, LOG_CALL_SITE,
		text_format("%u %u %.*s", report->value, report->output, (int)REPORTED_PATH_BYTES, module));
}

static void note_process_crash(struct backend_program *program, struct known_process *process,
			       const struct process_report *report)
{
	if (process && process->crash_signal == report->value) /* the kernel confirms its own report */
		return;
	activity_add_event(program, process ? process->number : 0,
			   LOG_CRASH | (report->action == ACTION_EXITS_IN_HANDLER ? LOG_HANDLED : 0u),
			   text_format("%u is the signal that has killed '%s'", report->value,
				       process && *process->name ? process->name : report->name));
	if (process)
		process->crash_signal = report->value;
}

/* Process groups are not followed, so a signal to one counts for each other process that then ends by it. */
static void note_sent_signal(struct backend_program *program, const struct process_report *report)
{
	const uint32_t target = report->value / SENT_SIGNALS, signal = report->value % SENT_SIGNALS;

	for (uint32_t i = 0; i < program->activity.process_count && signal != SIGCONT; i++) {
		struct known_process *process = &program->activity.processes[i];

		if (process->pid == report->pid || (target && process->pid != target))
			continue;
		process->signal = signal;
		process->signalled_ns = engine_now_ns(program->backend->engine);
	}
}

/* It has died of that signal, or has exited on request. */
static bool is_ended_by_instance(const struct backend_program *program, const struct known_process *process)
{
	return process->signal && engine_now_ns(program->backend->engine) - process->signalled_ns <= SHUTDOWN_NS &&
	       (program->last_status == 128 + process->signal || process->signal == SIGTERM ||
		process->signal == SIGINT);
}

/* A writer that ends at once may do so before the shell has started its reader. */
static bool has_reported_reader(const struct instance_activity *activity, const struct known_process *writer,
				const struct process_report *end)
{
	for (uint32_t i = 0; writer->output && i < activity->process_count; i++)
		if (activity->processes[i].input == writer->output)
			return true;
	for (; writer->output && end < activity->reports + activity->report_count; end++)
		if ((end->action == ACTION_EXECUTES || end->action == ACTION_ENDS) && end->input == writer->output)
			return true;
	return false;
}

/* A loop of the shell reads a pipe without any exec(). */
static bool has_living_reader(const struct instance_activity *activity, const struct known_process *writer)
{
	for (uint32_t i = 0; writer->output && i < activity->process_count; i++) {
		struct stat input;
		char path[32];

		(void)snprintf(path, sizeof path, "/proc/%d/fd/0",
			       (int)living_thread_of((pid_t)activity->processes[i].host_pid));
		if (stat(path, &input) == 0 && S_ISFIFO(input.st_mode) && (uint32_t)input.st_ino == writer->output)
			return true;
	}
	return false;
}

static void close_pidfd(const struct known_process *process)
{
	if (process->pidfd >= 0)
		close(process->pidfd);
}

static void end_process(struct backend_program *program, const struct process_report *report)
{
	struct instance_activity *activity = &program->activity;
	struct exit_status end = {.status = report->value};
	struct known_process *process;

	begin_children(program, report);
	process = find_process(activity, report->pid);
	ALWAYS(process);
	if (end.status == REPORTED_STATUS_UNKNOWN)
		end = exit_status_of(process->host_pid, process->pidfd);
	close_pidfd(process);
	if (end.crash_signal)
		note_process_crash(program, process,
				   &(struct process_report){ACTION_CRASHES, .value = end.crash_signal});
	program->last_status = process->crash_signal ? 128 + process->crash_signal : end.status;
	if (!process->output) /* it has not executed anything */
		process->output = report->output;
	if (!process->feeds_pipe)
		process->feeds_pipe = has_reported_reader(activity, process, report) ||
				      (program->last_status && has_living_reader(activity, process));
	activity_add_event(program, process->number,
			   LOG_PROCESS_ENDS | (process->feeds_pipe ? LOG_FEEDS_PIPE : 0u) |
				   (is_ended_by_instance(program, process) ? LOG_HANDLED : 0u),
			   text_format(EXACT_END_TEXT "%u", program->last_status));
	if (process->number == activity->handler_process)
		activity->handled_signal = 0;
	activity->process_count--;
	memmove(process, process + 1,
		(size_t)(activity->processes + activity->process_count - process) * sizeof *process);
}

void processes_apply_report(struct backend_program *program, const struct process_report *report)
{
	struct known_process *process = find_process(&program->activity, report->pid);

	if (report->action == ACTION_FORKED || report->action == ACTION_EXECUTES)
		begin_process(program, report);
	else if (report->action == ACTION_CRASHES || report->action == ACTION_EXITS_IN_HANDLER)
		note_process_crash(program, process, report);
	else if (report->action == ACTION_CONNECTS && process)
		note_connection(program, process, report->value);
	else if (report->action == ACTION_FAILS_CALL && process)
		activity_add_event(program, process->number, LOG_FAILED_CALL,
				   text_format("%u is a call that has failed", report->value));
	else if (report->action == ACTION_CALLS_FROM && process)
		note_call_site(program, process, report);
	else if (report->action == ACTION_SIGNALS)
		note_sent_signal(program, report);
	else if (report->action == ACTION_ENDS && process)
		end_process(program, report);
}

/* While the clock runs, the engine's list of processes lags behind. */
static bool has_vanished(struct engine *engine, pid_t pid)
{
	return engine->clock_runs ? kill(pid, 0) != 0 && errno == ESRCH
				  : engine->programs->program_of(engine, pid) == UINT32_MAX;
}

void processes_report_vanished(const struct backend_program *program)
{
	struct engine *engine = program->backend->engine;

	for (uint32_t i = 0; i < program->activity.process_count; i++)
		if (has_vanished(engine, (pid_t)program->activity.processes[i].host_pid))
			report_ring_push(
				engine->reports,
				&(struct process_report){.action = ACTION_ENDS,
							 .program = (uint32_t)(program - program->backend->programs),
							 .pid = program->activity.processes[i].pid,
							 .value = REPORTED_STATUS_UNKNOWN});
}

void processes_forget(struct backend_program *program)
{
	for (uint32_t i = 0; i < program->activity.process_count; i++)
		close_pidfd(&program->activity.processes[i]);
	free(program->activity.processes);
	program->activity.processes = NULL;
	program->activity.process_count = 0;
	program->activity.was_accepted = false;
}
