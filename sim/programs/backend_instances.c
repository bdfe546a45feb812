/*
 * Follows the instances of programs: their output, their exit, and the processes that outlive the first one. An instance
 * "lingers" from the exit of its first process until that of its last.
 */
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/program_ops.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/log_files.h"
#include "sim/programs/program_log.h"
#include "sim/scenario/command_line.h"
#include "sim/world/log_flags.h"

#define LAST_EXIT_TEXT "votesim: the program's last process has exited"

static uint32_t index_of(const struct backend_program *program)
{
	return (uint32_t)(program - program->backend->programs);
}

static const struct scenario_program *declaration_of(const struct backend_program *program)
{
	return &program->backend->scenario->programs[index_of(program)];
}

uint32_t backend_program_of(const struct backend *backend, pid_t pid)
{
	const uint32_t program = backend->engine->programs->program_of(backend->engine, pid);

	if (program < backend->scenario->program_count || backend->engine->intercepts_calls)
		return program;
	/* The preload engine has not listed it yet, or it has exited since it sent a message. */
	for (uint32_t i = 0; i < backend->scenario->program_count && pid; i++)
		if (backend->programs[i].first_pid == pid || backend->programs[i].first_pid == getpgid(pid))
			return i;
	return BACKEND_NO_PROGRAM;
}

/* ---- inputs for the world ---- */

bool backend_count_output(struct backend_program *program, size_t size)
{
	struct backend *backend = program->backend;
	char why[BACKEND_ERROR_SIZE];

	if (program->output_bytes > BACKEND_OUTPUT_MAX)
		return false;
	program->output_bytes += size + 1;
	if (program->output_bytes > BACKEND_OUTPUT_MAX) {
		const char *const *argv = declaration_of(program)->arguments, *command = command_line_for_shell(argv);

		(void)snprintf(why, sizeof why, "'%.200s' has printed more than %u MiB", command ? command : argv[0],
			       BACKEND_OUTPUT_MAX >> 20);
		backend_fail(backend, LOST_STUCK, why);
		return false;
	}
	return true;
}

void backend_emit_line(void *ctx, uint32_t stream, const char *line, size_t size)
{
	struct backend_program *program = ctx;

	if (!backend_count_output(program, size))
		return;
	backend_emit(program->backend, &(struct incoming){.kind = IN_LINE,
							  .node = program->node,
							  .program = index_of(program),
							  .stream = stream + 1,
							  .data = line,
							  .size = size});
}

void backend_emit_exit(const struct backend_program *program, int status)
{
	backend_emit(program->backend, &(struct incoming){.kind = IN_EXITED,
							  .node = program->node,
							  .program = index_of(program),
							  .exit_status = (uint32_t)status});
}

void backend_emit_log(const struct backend_program *program, uint32_t flags, const char *text)
{
	backend_emit(program->backend, &(struct incoming){.kind = IN_LOG,
							  .node = program->node,
							  .program = index_of(program),
							  .is_notable = flags,
							  .data = text,
							  .size = strlen(text)});
}

/* ---- syslog, the journal and log files ---- */

static void close_log(struct backend_program *program)
{
	program_log_close(program->log);
	program->log = NULL;
	log_files_close(program->log_files);
	program->log_files = NULL;
}

bool backend_open_log(struct backend_program *program, struct process_plan *plan, char *why, size_t why_size)
{
	if (!program->log)
		program->log = program_log_open(&program->backend->machines[program->node], index_of(program),
						activity_add_line, program);
	if (!program->log)
		return fail_with_errno(why, why_size, "cannot create a socket for syslog");
	plan->log_socket = program_log_name(program->log);
	if (!declaration_of(program)->logs || program->log_files)
		return true;
	program->log_files = log_files_open(declaration_of(program)->logs, plan, program->backend->scenario->name,
					    &program->backend->machines[program->node]);
	return program->log_files || fail_with_errno(why, why_size, "cannot follow the files of 'log'");
}

static struct program_log *log_of_sender(void *ctx, pid_t sender)
{
	const struct backend *backend = ctx;
	const uint32_t program = backend_program_of(backend, sender);

	return program == BACKEND_NO_PROGRAM ? NULL : backend->programs[program].log;
}

static bool receive_dev_logs(struct backend *backend)
{
	bool has_received = false;

	for (uint32_t node = 0; backend->dev_logs && node < backend->scenario->node_count; node++)
		if (backend->machines[node].is_on)
			has_received |= dev_log_distribute(backend->dev_logs[node], log_of_sender, backend);
	return has_received;
}

/* ---- output ---- */

static void read_output(struct backend_program *program)
{
	activity_distribute(program->backend);
	(void)activity_collect(program);
}

static bool has_output(const struct backend_program *program)
{
	for (uint32_t i = 0; i < program->earlier_count; i++)
		if (process_has_output(&program->earlier[i]))
			return true;
	return process_has_output(&program->process);
}

void backend_prepare_start(struct backend_program *program)
{
	program->lingers = program->is_mute = false;
	if (!process_has_output(&program->process))
		return;
	program->earlier = reallocate(program->earlier, program->earlier_count + 1, sizeof *program->earlier);
	program->earlier[program->earlier_count++] = program->process;
	program->process = NO_PROCESS;
}

/* ---- exits ---- */

/* While the clock runs, the engine's list of processes lags behind. An open pipe shows one that has not reported yet. */
static bool has_processes(const struct backend_program *program)
{
	struct engine *engine = program->backend->engine;

	return engine->clock_runs ? has_output(program) || program->activity.process_count
				  : program_has_processes(engine, index_of(program));
}

/* If the first process has exited, emits the rest of its output and its exit, and returns true. */
static bool reap_first(struct backend_program *program, bool is_node_killed)
{
	int status;

	if (!process_reap(&program->process, is_node_killed, &status))
		return false;
	(void)receive_dev_logs(program->backend);
	read_output(program);
	process_flush_output(&program->process, backend_emit_line, program);
	log_files_flush(program->log_files, backend_emit_line, program);
	memory_limit_note_exit(program->backend->memory);
	program->lingers = !is_node_killed && declaration_of(program)->name && has_processes(program);
	if (!declaration_of(program)->name && !has_processes(program))
		close_log(program);
	if (program->lingers)
		backend_emit_log(program, LOG_LINGERS,
				 "votesim: the program's first process exits, and others remain");
	else
		processes_forget(program);
	backend_emit_exit(program, status);
	return true;
}

void backend_end_lingering(struct backend_program *program)
{
	char text[96];

	if (!program->lingers)
		return;
	read_output(program);
	log_files_flush(program->log_files, backend_emit_line, program);
	program->lingers = false;
	processes_forget(program);
	(void)snprintf(text, sizeof text, LAST_EXIT_TEXT " with status %u", program->last_status);
	backend_emit_log(program, LOG_LAST_EXIT,
			 program->last_status && program->last_status < 128 ? text : LAST_EXIT_TEXT);
}

/* While the clock runs, this cannot be told from an exit in progress. */
static void report_closed_output(struct backend_program *program)
{
	const struct backend *backend = program->backend;

	if (program->is_mute || !backend_program_lives(program) || backend->engine->clock_runs ||
	    index_of(program) == backend->plan.foreground_program || has_output(program) || !has_processes(program) ||
	    program_log_is_used(program->log) || log_files_are_used(program->log_files))
		return;
	program->is_mute = true;
	backend_emit_log(program, LOG_MUTE, "votesim: the program has closed its output");
}

bool backend_collect_programs(struct backend *backend, bool has_activity)
{
	bool found = has_activity && receive_dev_logs(backend);

	activity_distribute(backend);
	for (uint32_t i = 0; i < backend->scenario->program_count; i++) {
		struct backend_program *program = &backend->programs[i];

		if (i < SHARED_CLIENTS && atomic_exchange(&backend->engine->clients[i].has_failed_multicast, 0))
			backend_emit_log(program, LOG_FAILED_MULTICAST, "a multicast fails");
		if ((has_activity || program->activity.report_count) && activity_collect(program)) {
			engine_wake_node(backend->engine, program->node); /* it may be blocked on the full pipe */
			found = true;
		}
		backend_emit_stack(program);
		if (has_activity) {
			found |= reap_first(program, false);
			report_closed_output(program);
		}
		if (program->lingers && !has_processes(program)) /* it is not our child, so that is no activity */
			backend_end_lingering(program);
		program->last_status = 0;
	}
	return found;
}

void backend_reap_killed(struct backend_program *program)
{
	backend_emit_stack(program);
	if (!reap_first(program, true))
		read_output(program);
	backend_end_lingering(program);
	process_close_output(&program->process, backend_emit_line, program);
	for (uint32_t i = 0; i < program->earlier_count; i++)
		process_close_output(&program->earlier[i], backend_emit_line, program);
	close_log(program);
	processes_forget(program);
	free(program->earlier);
	program->earlier = NULL;
	program->earlier_count = 0;
}

void backend_signal_processes(const struct backend_program *program, int number)
{
	struct engine *engine = program->backend->engine;
	pid_t pids[PROGRAM_PROCESSES_MAX];
	const size_t count = engine->programs->list(engine, index_of(program), pids, PROGRAM_PROCESSES_MAX);

	for (size_t i = 0; i < count; i++)
		if (pids[i])
			engine_signal(engine, pids[i], number);
}
