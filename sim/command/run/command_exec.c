/* votesim exec: runs one program on a node of a scenario. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/command/commands.h"
#include "sim/command/interrupt.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/command/backend/program_options.h"
#include "sim/stage/sometimes_tally.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/stage/collect.h"
#include "sim/stage/referenced_files.h"
#include "sim/report/terminal/table.h"
#include "sim/base/shell_word.h"
#include "sim/report/words/verdicts.h"

#define WAIT_LIMIT_NS (24 * 3600 * 1000 * (uint64_t)SCENARIO_MS) /* of --wait, in virtual time */

struct exec_command {
	struct run_options options;
	struct program_options programs;
	const char *only, *trace_path, *user;
	FILE *trace;
	const char *node; /* id or name; NULL: not given */
	const char *step; /* step number; NULL: not given */
	bool verbose, waits;
	char **arguments;                       /* the program and its arguments */
	char *command_line;                     /* the whole command, quoted for a shell */
	char here[PATH_MAX], program[PATH_MAX]; /* the current directory; a program found from there */
};

static int parse_exec_option(void *ctx, const struct option_given *given)
{
	struct exec_command *command = ctx;

	switch (given->option) {
	case OPTION_NODE:
		command->node = given->text;
		return 0;
	case OPTION_STEP:
		command->step = given->text;
		return 0;
	case OPTION_SEED:
		return take_seed(given->text, &command->options);
	case OPTION_WAIT:
		command->waits = true;
		return 0;
	case OPTION_STRICT:
		command->options.strict = true;
		return 0;
	case OPTION_ONLY:
		if (command->only)
			return usage_error("exec runs a single scenario: give --only once");
		command->only = given->text;
		return 0;
	case OPTION_TRACE:
		command->trace_path = given->text;
		command->options.trace = true;
		return 0;
	case OPTION_USER:
		command->user = given->text;
		return 0;
	case OPTION_VERBOSE:
		command->verbose = true;
		return 0;
	default:
		return parse_program_option(&command->programs, given);
	}
}

/* Everything after -- belongs to the program. */
static int parse_exec(struct exec_command *command, int argc, char **argv)
{
	int end = 1, status;

	while (end < argc && strcmp(argv[end], "--") != 0)
		end++;
	if (end + 1 >= argc)
		return usage_error(
			"exec requires a program after --: votesim exec SCENARIO --node N -- PROGRAM [ARG...]");
	command->arguments = argv + end + 1;
	status = take_options(COMMAND_EXEC, end, argv, parse_exec_option, command);
	if (status == 0 && optind + 1 != end)
		return usage_error("exec requires exactly one scenario file before --");
	if (status == 0 && !command->node)
		return usage_error("exec requires --node N: the ID or name of the node to run the program on");
	return status;
}

/* ---- paths on the command line ---- */

enum { FOUND_HERE = 1, FOUND_ONLY_BESIDE_SCENARIO = 2 };

static uint32_t locate_word(const struct scenario *scenario, const char *word, size_t size)
{
	char *path = text_format("%.*s", (int)size, word), *beside = beside_scenario(scenario, path);
	uint32_t found = 0;

	if (size && *path != '/' && strcmp(path, beside) != 0)
		found = access(path, F_OK) == 0     ? FOUND_HERE
			: access(beside, F_OK) == 0 ? FOUND_ONLY_BESIDE_SCENARIO
						    : 0;
	free(beside);
	free(path);
	return found;
}

/* An argument may be a file's name, or a shell command that contains some. */
static uint32_t locate_argument(const struct scenario *scenario, const char *argument)
{
	uint32_t found = locate_word(scenario, argument, strlen(argument));

	for (size_t size = 0; *(argument += strspn(argument, SHELL_SEPARATORS)); argument += size) {
		size = strcspn(argument, SHELL_SEPARATORS);
		found |= locate_word(scenario, argument, size);
	}
	return found;
}

/* The current directory if the command's files are found from there, else the scenario's. */
static const char *choose_directory(struct exec_command *command, const struct scenario *scenario)
{
	char *program = command->arguments[0];
	const uint32_t of_program = strchr(program, '/') ? locate_word(scenario, program, strlen(program)) : 0;
	uint32_t found = of_program;

	for (char **argument = command->arguments + 1; *argument; argument++)
		found |= locate_argument(scenario, *argument);
	if (!getcwd(command->here, sizeof command->here))
		return ".";
	if (found == FOUND_HERE)
		return command->here;
	if (of_program == FOUND_HERE &&
	    snprintf(command->program, PATH_MAX, "%s/%s", command->here, program) < PATH_MAX)
		command->arguments[0] = command->program;
	return ".";
}

/* ---- the run ---- */

static int add_program(struct exec_command *command, const struct scenario *from, struct scenario *to)
{
	bool on_server = strcmp(command->node, "qnetd") == 0 && scenario_has_server(from);
	int node = on_server ? 0 : scenario_find_node(from, command->node);
	int step = command->step ? scenario_find_step(from, command->step) : 0;
	char last[STEP_NUMBER_MAX];
	struct scenario_program program = {
		.name = command->arguments[0],
		.at = from->at,
		.trigger = command->step || on_server ? PROGRAM_WITH_STEP : PROGRAM_WITH_NODE,
		.step = (uint32_t)step,
		.arguments = (const char *const *)command->arguments,
		.user = command->user,
	};

	if (node < 0)
		return usage_error("--node %s: the scenario has no such node", command->node);
	if (step < 0)
		return usage_error("--step %s: the scenario has steps 0 to %s", command->step,
				   step_number(from, from->step_count - 1, last));
	program.directory = choose_directory(command, from);
	program.node = on_server ? SERVER_INDEX : (uint32_t)node;
	scenario_add_program(from, &program, to);
	referenced_files_add(to);
	if (command->waits)
		scenario_await_added(to, WAIT_LIMIT_NS);
	return 0;
}

/* The program's exit status, taken from the observations of the run. */
struct program_exit {
	uint32_t program, last_step;
	bool scenario_ended; /* from then on votesim terminates the program, and its status does not count */
	uint32_t status;
};

static void *watch_begin(const struct scenario *scenario, const void *)
{
	struct program_exit *end = allocate(1, sizeof *end);

	end->program = scenario->program_count - 1;
	end->last_step = scenario->step_count - 1;
	return end;
}

static void watch_observe(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct program_exit *end = ctx;

	if (observation->kind == OBSERVE_PROGRAM_ENDED && observation->context == end->program &&
	    !end->scenario_ended)
		end->status = (uint32_t)observation->number;
	if (observation->kind == OBSERVE_STEP_END && observation->step == end->last_step)
		end->scenario_ended = true;
}

static void *watch_end(void *ctx)
{
	return ctx;
}

static const struct watcher exit_watcher = {
	.begin = watch_begin, .observe = watch_observe, .end = watch_end, .free = free};

static int run_program(struct exec_command *command, const struct scenario *scenario)
{
	struct verdicts verdicts;
	struct sometimes_tally tally = {0};
	struct run_result result;
	struct table_settings table;
	const struct program_exit *end;
	bool write_failed = false;
	int status;

	verdicts_init(&verdicts, true);
	verdicts.out = stderr;
	verdicts.again = command->command_line;
	verdicts.colour_out = verdicts.colour_err;
	table = (struct table_settings){terminal_width(2), verdicts.colour_out};
	if (command->verbose)
		run_watch(&command->options, &table_watcher, &table);
	run_watch(&command->options, &exit_watcher, NULL);
	command->programs.live.programs_allowed = true;
	command->programs.live.foreground_program = scenario->program_count - 1;
	enable_programs(&command->programs, &command->options);
	command->options.stop = interrupt_stops();
	command->options.tries_choices = true;
	run_scenario(scenario, &command->options, &result);
	sometimes_tally_add(&tally, result.sometimes);
	sometimes_fail_unreached(&tally, 1, &result);
	if (write_recording(&command->programs, &result, command->options.has_seed) != 0)
		write_failed = true;
	if (check_kept_files(&command->programs) != 0)
		write_failed = true;
	if (command->trace)
		fwrite(result.trace, 1, result.trace_size, command->trace);
	if (command->verbose)
		fputs(run_left(&result, &table_watcher), stderr);
	verdicts_add(&verdicts, &result);
	end = run_left(&result, &exit_watcher);
	status = write_failed || result.not_executed ? EXIT_USAGE
		 : end && end->status                ? (int)end->status
		 : result.failures                   ? EXIT_FAILED
						     : EXIT_HELD;
	run_result_free(&result);
	return status;
}

static int run_one(struct exec_command *command, const struct collection *collection)
{
	struct scenario scenario;
	int status;

	if (collection->run_count != 1)
		return usage_error(
			"exec runs a single scenario, but found %u: select one with --only \"name [variant]\"",
			collection->run_count);
	status = check_users(collection->runs, 1);
	if (status == 0 && command->programs.corosync)
		status = real_corosync_use((struct scenario *)(uintptr_t)collection->runs[0],
					   command->programs.corosync);
	if (status == 0)
		status = apply_preempt_option(&command->programs, (struct scenario *)(uintptr_t)collection->runs[0]);
	if (status == 0)
		status = check_user(command->user);
	if (status == 0)
		status = add_program(command, collection->runs[0], &scenario);
	if (status)
		return status;
	if (command->trace_path) {
		command->trace = output_open(command->trace_path);
		status = command->trace ? 0 : cannot_write(command->trace_path);
	}
	if (status == 0)
		status = open_keep_directory(&command->programs, &(const struct scenario *){&scenario}, 1);
	if (status == 0)
		status = open_recording(&command->programs, &(const struct scenario *){&scenario}, 1);
	if (status == 0)
		status = code_coverage_open(&command->programs.coverage, &command->programs.live,
					    &(const struct scenario *){&scenario}, 1);
	if (status == 0)
		status = code_coverage_finish(&command->programs.coverage, run_program(command, &scenario), stderr);
	if (command->trace && output_close(command->trace, command->trace_path) != 0)
		status = EXIT_USAGE;
	scenario_free_added(&scenario);
	return status;
}

int command_exec(int argc, char **argv)
{
	struct exec_command command = {.programs = PROGRAM_OPTIONS_NONE};
	struct collection collection;
	int status;

	command.command_line = own_command_copy("exec", argv + 1); /* before getopt reorders argv */
	status = parse_exec(&command, argc, argv);
	if (status == 0) {
		collect(&collection, argv + optind, 1, command.only);
		status = collection.mistakes ? EXIT_USAGE : run_one(&command, &collection);
		collection_free(&collection);
	}
	free(command.command_line);
	return status;
}
