/*
 * votesim: the command line.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/command/commands.h"
#include "sim/command/complete.h"
#include "sim/command/help.h"
#include "sim/command/interrupt.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/base/ensure.h"
#include "sim/base/memory.h"
#include "sim/base/printable.h"
#include "sim/base/nearest_word.h"
#include "sim/command/project/project_command.h"
#include "sim/programs/instrumented/debug_request.h"
#include "sim/programs/live_run.h"
#include "sim/command/session/command_session.h"
#include "sim/stage/run.h"
#include "sim/base/shell_word.h"
#include "sim/base/process_signals.h"

static int (*const commands[])(int argc, char **argv) = {
#define COMMAND(id, name, ...) [COMMAND_##id] = command_##name,
#include "sim/command/option_table.h"
};

static int unknown_command(const char *word)
{
	const char *names[COMMAND_COUNT], *near;
	uint32_t count = 0;
	char *list;

	for (uint32_t i = 0; i < COMMAND_COUNT; i++)
		if (command_table[i].summary)
			names[count++] = command_table[i].name;
	near = nearest_word(word, names, count);
	if (near)
		return usage_error("unknown command '%s': did you mean '%s'?", word, near);
	list = joined_words(names, count, ", ", " and ");
	usage_error("unknown command '%s'; the commands are %s", word, list);
	free(list);
	return EXIT_USAGE;
}

static int run_command_named(int argc, char **argv)
{
	if (argc > 2 && strcmp(argv[1], "explore") == 0 && strcmp(argv[2], "--random") == 0)
		return command_swarm(argc - 2, argv + 2);
	if (strcmp(argv[1], "--job") == 0)
		return command_job(argc - 1, argv + 1);
	for (uint32_t i = 0; i < COMMAND_COUNT; i++) {
		if (strcmp(argv[1], command_table[i].name) != 0)
			continue;
		current_command = command_table[i].name;
		if (i == COMMAND_FMT || i == COMMAND_NEW || i == COMMAND_RECORD || i == COMMAND_SHRINK ||
		    i == COMMAND_EXPLAIN)
			output_unguard();
		if (i == COMMAND_REPLAY && isatty(STDIN_FILENO))
			output_unguard_terminal();
		return commands[i](argc - 1, argv + 1);
	}
	return unknown_command(argv[1]);
}

/* Where nobody has known what to do without it. What was told and written until then stays. */
static int out_of_memory(void)
{
	fputs("votesim: out of memory", stderr);
	fputs(current_command && strcmp(current_command, "explore") == 0
		      ? "; use --memory MIB or fewer threads (-j)\n"
		      : "; use fewer threads (-j) or a smaller cluster\n",
	      stderr);
	return EXIT_USAGE;
}

struct command_line {
	int argc;
	char **argv;
	int status;
};

static void answer_command(void *ctx)
{
	struct command_line *asking = ctx;

	asking->status = real_core_option_finish(run_command_named(asking->argc, asking->argv));
}

int main(int argc, char **argv)
{
	struct command_line asking = {argc, argv, EXIT_HELD};

	if (argc > 0 && argv[0][0])
		program_called = argv[0];
	signals_prepare_process();
	output_begin();
	if (argc < 2)
		return usage_error("no command given");
	if (strcmp(argv[1], "--complete") == 0)
		complete(argv + 2, argc - 2);
	else if (strcmp(argv[1], "--session") == 0)
		asking.status = command_session(argc - 1, argv + 1);
	else if (strcmp(argv[1], "help") == 0 && argc > 2)
		asking.status = tell_help(argv[2], true);
	else if (wants_help(argc, argv))
		asking.status = tell_help(argv[1], false);
	else if (strcmp(argv[1], "--version") == 0)
		puts("votesim " VERSION);
	else if (!debug_request_read())
		asking.status = EXIT_USAGE;
	else if (!memory_lasts(answer_command, &asking))
		asking.status = out_of_memory();
	asking.status = output_end(asking.status);
	if (asking.status < EXIT_USAGE)
		debug_request_report();
	if (!live_programs_finish() && asking.status < EXIT_USAGE)
		asking.status = EXIT_USAGE;
	interrupt_end();
	return asking.status;
}
