#include "sim/programs/sender/sent_commands.h"

#include <signal.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/machine/program_ops.h"
#include "sim/machine/program_processes.h"
#include "sim/machine/turns.h"

#define SENT_OUTPUT_MAX (1u << 20)
#define OPEN_COMMANDS_SHOWN 20u

_Static_assert(SENDER_COMMANDS_MAX <= SHARED_COMMANDS, "the engine counts the work of each");

/* A state or setup command may well start a process for each item. */
static const struct command_limits request_limits = {.calls = 400000, .failures = 200},
				   state_limits = {.calls = 2000000, .failures = 2000};

/* NULL: the engine does not follow commands. */
static struct shared_command *work_of(const struct sent_commands *commands, const struct sent_command *command)
{
	const struct engine *engine = commands->backend->engine;

	return engine->intercepts_calls ? &turns_shared_state(engine)->commands[command->number] : NULL;
}

/* ---- output ---- */

static void append_to_state(struct sent_command *command, const char *line, size_t size)
{
	if (!command->state)
		command->state = allocate(1, SENT_OUTPUT_MAX + 1); /* only the pages in use take memory */
	for (size_t i = 0; i < size; i++)                          /* a NUL ends an item too, as with find -print0 */
		command->state[command->state_bytes++] = line[i] ? line[i] : '\n';
	command->state[command->state_bytes++] = '\n';
}

static void add_sent_line(void *ctx, uint32_t stream, const char *line, size_t size)
{
	struct sent_command *command = ctx;

	command->printed_bytes += size + 1;
	if (size)
		(void)snprintf(command->last_lines[stream], SENDER_LINE_BYTES, "%.*s",
			       (int)utf8_cut(line, size, SENDER_LINE_BYTES - 1), line);
	if (command->kind == SENT_FOR_STATE && stream == 0 && command->printed_bytes <= SENT_OUTPUT_MAX)
		append_to_state(command, line, size);
}

/* An error message explains more than the output after it. */
static const char *last_line_of(struct sent_command *command)
{
	process_flush_output(&command->process, add_sent_line, command);
	return command->last_lines[*command->last_lines[1] != '\0'];
}

/* ---- reports ---- */

static void report_command(const struct sent_commands *commands, const struct sent_command *command,
			   enum sender_action action, uint32_t status, const char *text)
{
	backend_emit(commands->backend, &(struct incoming){.kind = IN_SENDER,
							   .node = sent_instance(commands, command->instance)->node,
							   .command = command->number,
							   .number = sender_event_encode((struct sender_event){
								   action, command->kind, status}),
							   .data = text,
							   .size = strlen(text)});
}

/* Frees `why`. */
static void fail_sending(struct sent_commands *commands, char *why)
{
	if (!commands->is_over)
		backend_fail(commands->backend, LOST_ERROR, why);
	commands->is_over = true;
	free(why);
}

void sent_command_refuse(struct sent_commands *commands, struct sent_command *command, const char *problem)
{
	const char *line = last_line_of(command);
	char id[NODE_ROOM];

	fail_sending(commands, text_format("the %s command on node %s %s; %s%s%s", sent_kind_name(command->kind),
					   node_called(commands->backend->scenario,
						       sent_instance(commands, command->instance)->node, id),
					   problem, *line ? "its last line was \"" : "it printed nothing", line,
					   *line ? "\"" : ""));
}

void sent_commands_refuse_runaway(struct sent_commands *commands, pid_t pid)
{
	for (struct sent_command *command = commands->first; command; command = command->next)
		if (command->process.pid == getpgid(pid)) {
			sent_command_refuse(commands, command, "loops without a system call");
			engine_signal(commands->backend->engine, pid, SIGKILL);
		}
}

bool sent_commands_refuse_loops(struct sent_commands *commands)
{
	bool found = false;

	for (struct sent_command *command = commands->first; command; command = command->next) {
		struct shared_command *work = work_of(commands, command);

		if (!work || !work->is_looping)
			continue;
		sent_command_refuse(
			commands, command,
			"retries without a pause, so virtual time cannot pass: let it sleep between attempts");
		work->is_looping = 0;
		if (command->process.pid)
			turns_signal_group(commands->backend->engine, command->process.pid, SIGKILL);
		found = true;
	}
	return found;
}

void sent_commands_print_open(const struct sent_commands *commands, FILE *to)
{
	const struct backend *backend = commands->backend;
	uint32_t count = 0;

	for (const struct sent_command *command = commands->first; command; command = command->next) {
		const unsigned long long age_ms =
			(engine_now_ns(backend->engine) - command->started_ns) / SCENARIO_MS;
		char id[NODE_ROOM];

		if (!command->process.pid || ++count > OPEN_COMMANDS_SHOWN)
			continue;
		if (sent_is_request(command->kind))
			fprintf(to, "  the request " WORD_FORMAT, command->number);
		else
			fprintf(to, "  the %s command", sent_kind_name(command->kind));
		fprintf(to, " on node %s has been open for %llu.%03llu s\n",
			node_called(backend->scenario, sent_instance(commands, command->instance)->node, id),
			age_ms / 1000, age_ms % 1000);
	}
	if (count > OPEN_COMMANDS_SHOWN)
		fprintf(to, "  and %u more\n", count - OPEN_COMMANDS_SHOWN);
	if (!count)
		fputs("  no request is open\n", to);
}

void sent_commands_report_overdue(struct sent_commands *commands, uint64_t instances)
{
	struct backend *backend = commands->backend;

	for (struct sent_command *command = commands->first; command; command = command->next) {
		struct backend_program *instance = sent_instance(commands, command->instance);
		const uint32_t program = (uint32_t)(instance - backend->programs);
		char *waits;

		if (!command->process.pid || !(instances >> command->instance & 1) ||
		    command->instance_pid != instance->first_pid)
			continue;
		waits = backend->engine->programs->describe_waits(backend->engine, program);
		report_command(commands, command, SENDER_FINDS_OVERDUE, 0, last_line_of(command));
		report_command(commands, command, SENDER_FINDS_WAITS, 0, waits);
		free(waits);
		backend_take_request_stack(backend, program);
		backend_emit_stack(instance);
		return;
	}
}

/* ---- starts ---- */

static const char *command_line_of(const struct scenario *scenario, enum sent_kind kind)
{
	if (kind == SENT_FOR_STATE)
		return scenario_state_command(scenario)->command;
	return kind == SENT_SETUP ? scenario->requests->setup : scenario->requests->command;
}

/* `added` may be NULL. The caller frees the list. */
static const char **list_variables(const struct scenario_program *program, const char *added)
{
	const char **variables;
	size_t count = 0;

	while (program->variables && program->variables[count])
		count++;
	variables = allocate(count + 2, sizeof *variables);
	for (size_t i = 0; i < count; i++)
		variables[i] = program->variables[i];
	variables[count] = added;
	return variables;
}

static bool spawn_command(struct backend *backend, struct sent_command *command, char why[BACKEND_ERROR_SIZE])
{
	const struct scenario *scenario = backend->scenario;
	const struct scenario_program *program =
		&scenario->programs[sender_instances(scenario).first + command->instance];
	char *word = text_format(REQUEST_VARIABLE "=" WORD_FORMAT, command->number);
	const char **variables = list_variables(program, sent_is_request(command->kind) ? word : NULL);
	const struct process_plan plan = {
		.arguments = (const char *const[]){"/bin/sh", "-c", command_line_of(scenario, command->kind), NULL},
		.variables = variables,
		.base_directory = backend->plan.directory,
		.directory = program->directory,
		.user = program->user,
		.line_max = SENT_OUTPUT_MAX,
		.disables_aslr = backend->plan.time == TIME_MODE_STILL,
	};
	const bool is_running = process_start(&command->process, &backend->machines[program->node], &plan, &(int){0},
					      why, BACKEND_ERROR_SIZE);

	for (uint32_t i = 0; i < 2 && is_running; i++)
		engine_add_output_pipe(backend->engine, command->process.outputs[i].fd);
	engine_add_process(backend->engine, command->process.pid);
	if (is_running && backend->engine->intercepts_calls)
		command_adopt(turns_shared_state(backend->engine), command->number, command->process.pid,
			      sent_is_request(command->kind) ? request_limits : state_limits);
	free(variables);
	free(word);
	return is_running;
}

void sent_commands_start(struct sent_commands *commands, enum sent_kind kind, uint32_t instance)
{
	struct sent_command **last = &commands->first;
	char why[BACKEND_ERROR_SIZE];

	if (commands->count == SENDER_COMMANDS_MAX)
		fail_sending(commands, text_format("'requests' and 'agree' have run %u commands, which is the limit: "
						   "divide the faults among several scenarios",
						   SENDER_COMMANDS_MAX));
	if (commands->is_over)
		return;
	commands->backend->sent_commands = commands;
	while (*last)
		last = &(*last)->next;
	*last = allocate(1, sizeof **last);
	**last = (struct sent_command){.kind = kind,
				       .number = commands->count++,
				       .instance = instance,
				       .started_ns = engine_now_ns(commands->backend->engine),
				       .instance_pid = sent_instance(commands, instance)->first_pid};
	if (spawn_command(commands->backend, *last, why))
		report_command(commands, *last, SENDER_STARTS_COMMAND, 0, "");
	else
		fail_sending(commands, text_format("the %s command cannot start: %s", sent_kind_name(kind), why));
}

uint32_t sent_commands_count_open(const struct sent_commands *commands, uint32_t instance)
{
	uint32_t count = 0;

	for (const struct sent_command *command = commands->first; command; command = command->next)
		count += command->instance == instance && command->process.pid;
	return count;
}

/* ---- ends ---- */

static void end_command(struct sent_commands *commands, struct sent_command *command, uint32_t status)
{
	bool *has_succeeded =
		&commands->has_succeeded[sent_is_request(command->kind) ? SENT_IN_ROUND : command->kind];

	*has_succeeded |= status == 0;
	if (!*has_succeeded && (status == PROCESS_NOT_FOUND || status == PROCESS_CANNOT_EXECUTE))
		sent_command_refuse(commands, command, "cannot be executed");
	if (commands->is_over)
		return;
	report_command(commands, command, SENDER_ENDS_COMMAND, status, status ? last_line_of(command) : "");
	commands->on_end(commands->backend, command, status);
}

static bool collect_command(struct sent_commands *commands, struct sent_command *command, bool is_killed)
{
	const struct shared_command *work = work_of(commands, command);
	int status;
	const bool has_ended = process_reap(&command->process, is_killed, &status);
	/* Past the limit, the full pipe stops it. */
	const bool has_read =
		command->printed_bytes <= SENT_OUTPUT_MAX && process_read(&command->process, add_sent_line, command);

	if (has_ended) {
		process_flush_output(&command->process, add_sent_line, command);
		memory_limit_note_exit(commands->backend->memory);
	}
	if (command->printed_bytes > SENT_OUTPUT_MAX)
		sent_command_refuse(commands, command, "has printed more than the limit of 1 MiB: filter its output");
	if (has_ended && work && work->crash_signal) /* a pipe or `|| true` would hide it */
		status = 128 + (int)work->crash_signal;
	if (has_ended)
		end_command(commands, command, (uint32_t)status);
	if (has_read) /* it may be blocked on the full pipe */
		engine_wake_node(commands->backend->engine, sent_instance(commands, command->instance)->node);
	return has_ended || has_read;
}

static void remove_command(struct sent_command **link)
{
	struct sent_command *command = *link;

	*link = command->next;
	process_close_output(&command->process, NULL, NULL);
	free(command->state);
	free(command);
}

bool sent_commands_collect(struct sent_commands *commands)
{
	bool found = false;

	for (struct sent_command **link = &commands->first; *link;) {
		if (process_had_activity(&(*link)->process))
			found |= collect_command(commands, *link, false);
		if ((*link)->process.pid || process_has_output(&(*link)->process))
			link = &(*link)->next;
		else
			remove_command(link);
	}
	return found;
}

void sent_commands_reap_node(struct sent_commands *commands, uint32_t node)
{
	for (struct sent_command **link = &commands->first; *link;)
		if (sent_instance(commands, (*link)->instance)->node == node) {
			(void)collect_command(commands, *link, true);
			remove_command(link);
		} else {
			link = &(*link)->next;
		}
}
