/*
 * votesim replay: a run, gone through forward and back.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/command/backend/program_options.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/base/ensure.h"
#include "sim/replay/prompt.h"
#include "sim/replay/session.h"
#include "sim/base/printable.h"
#include "sim/stage/collect.h"
#include "sim/stage/core_choice.h"
#include "sim/stage/recorded_run.h"
#include "sim/report/words/verdicts.h"

#define TITLES_TOLD 8u

struct replay_command {
	struct run_options options;
	struct program_options programs;
	const char *only;
	const char **commands; /* of --command, in order; owned, the texts are argv's */
	uint32_t command_count;
	bool json;
};

static int take_replay_option(void *ctx, const struct option_given *given)
{
	struct replay_command *command = ctx;

	switch (given->option) {
	case OPTION_SEED:
		return take_seed(given->text, &command->options);
	case OPTION_ONLY:
		command->only = given->text;
		return 0;
	case OPTION_REPLAY_JSON:
		command->json = true;
		return 0;
	case OPTION_COMMANDS:
		command->commands = doubled(command->commands, command->command_count, sizeof *command->commands);
		command->commands[command->command_count++] = given->text;
		return 0;
	default:
		return parse_program_option(&command->programs, given);
	}
}

static int parse_replay(struct replay_command *command, int argc, char **argv)
{
	int status = take_options(COMMAND_REPLAY, argc, argv, take_replay_option, command);

	if (status == 0 && optind + 1 != argc)
		return usage_error("%s requires one scenario file", argv[0]);
	return status;
}

/* ---- the session ---- */

static bool do_line(struct session *session, const char *line, const char *origin, unsigned long number)
{
	if (session_line(session, line))
		return true;
	fflush(stdout);
	fprintf(stderr, "votesim: %s %lu: %s\n", origin, number, session->error);
	return false;
}

static int run_commands(struct session *session, const struct replay_command *command)
{
	for (uint32_t i = 0; i < command->command_count && !session->over; i++)
		if (!do_line(session, command->commands[i], "--command", i + 1ul))
			return EXIT_USAGE;
	return EXIT_HELD;
}

static int run_pipe(struct session *session, struct prompt *prompt)
{
	const char *line;

	while (!session->over && (line = prompt_line(prompt, "")) != NULL) {
		if (!do_line(session, line, "line", prompt->number))
			return EXIT_USAGE;
		fflush(stdout); /* whoever holds the other ends may wait for the answer */
	}
	return EXIT_HELD;
}

static void welcome_to_session(const struct session *session)
{
	const struct run_result *result = &session->replay->result;
	char title[512];

	run_title(result->scenario, title, sizeof title);
	printf("%s: %u steps, %llu events; %s. 'help' lists the commands.\n", title,
	       session->replay->scenario->step_count, (unsigned long long)session->replay->events,
	       status_of_run(result) ? "the run failed: see 'why' and 'critical'" : "the run passed");
}

static int run_terminal(struct session *session, struct prompt *prompt)
{
	const char *line;
	char text[64];

	welcome_to_session(session);
	do {
		snprintf(text, sizeof text, "(event %llu) ", (unsigned long long)session->replay->event);
		line = prompt_line(prompt, text);
		if (!line)
			putchar('\n');
		else if (!session_line(session, line))
			printf("%s\n", session->error);
		fflush(stdout);
	} while (line && !session->over);
	return EXIT_HELD;
}

/* The commands need not have shown the failure, so the status gets its reason. */
static int report_result(const struct run_result *result)
{
	const int status = status_of_run(result);

	fflush(stdout);
	if (status != EXIT_HELD)
		fputs("votesim: the run failed; the command 'why' shows how\n", stderr);
	return status;
}

static int run_session(const struct replay_command *command, const struct scenario *scenario)
{
	struct replay replay;
	struct session session;
	struct prompt prompt;
	int status;

	real_core_option_print(stderr);
	if (core_default())
		fputs("Its memory cannot be read: a node's inner state is that of a built-in core with the same "
		      "inputs.\n",
		      stderr);
	replay_open(&replay, scenario, &command->options, REPLAY_MEMORY_MAX);
	session_init(&session, &replay, stdout, command->json);
	if (command->command_count) {
		status = run_commands(&session, command);
	} else {
		prompt_open(&prompt);
		status = prompt.terminal ? run_terminal(&session, &prompt) : run_pipe(&session, &prompt);
		prompt_close(&prompt);
	}
	if (status == EXIT_HELD)
		status = report_result(&replay.result);
	session_free(&session);
	replay_close(&replay);
	return status;
}

/* ---- which run ---- */

static int too_many(const struct collection *collection, const char *path)
{
	char title[512];

	fprintf(stderr, "votesim: %s contains %u runs; choose one with --only:", path, collection->run_count);
	for (uint32_t i = 0; i < collection->run_count && i < TITLES_TOLD; i++) {
		run_title(collection->runs[i], title, sizeof title);
		fprintf(stderr, "%s '%s'", i ? "," : "", title);
	}
	fputs(collection->run_count > TITLES_TOLD ? ", ...\n" : "\n", stderr);
	return EXIT_USAGE;
}

/* From what its programs did: none is started. */
static int replay_recorded(struct replay_command *command, const char *path)
{
	struct recorded_run run;
	int status;

	if (core_default())
		return usage_error("%s is a recording: use --real-core with the scenario", path);
	if (read_recording(path, &run, &command->options) != 0)
		return EXIT_USAGE;
	status = run_session(command, &run.set.scenarios[0]);
	recorded_run_free(&run);
	return status;
}

int command_replay(int argc, char **argv)
{
	struct replay_command command = {.programs = PROGRAM_OPTIONS_NONE};
	struct collection collection;
	int status = parse_replay(&command, argc, argv);

	if (status == 0 && recorded_run_detect(argv[optind])) {
		status = replay_recorded(&command, argv[optind]);
	} else if (status == 0) {
		enable_programs(&command.programs, &command.options);
		collect(&collection, argv + optind, 1, command.only);
		if (collection.mistakes)
			status = EXIT_USAGE;
		else if (refuse_programs(&command.programs, &collection, argv + optind, 1) != 0)
			status = EXIT_USAGE;
		else if (collection.run_count != 1)
			status = too_many(&collection, argv[optind]);
		else if (command.programs.corosync)
			status = real_corosync_use_for_all(&collection, command.programs.corosync, argv + optind, 1);
		if (status == 0)
			status = real_core_option_require(collection.runs[0]);
		if (status == 0)
			status = run_session(&command, collection.runs[0]);
		collection_free(&collection);
	}
	free(command.commands);
	return status;
}
