/* votesim init. Nothing is written until the program has been observed. */
#include <stdcountof.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"
#include "sim/base/shell_word.h"
#include "sim/base/whole_file.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/command/project/starter_project.h"
#include "sim/command/run/run_command.h"
#include "sim/command/search/command_probe.h"
#include "sim/command/write/new_file_text.h"
#include "sim/judge/judge.h"
#include "sim/probe/inherited_values.h"
#include "sim/probe/portable_command.h"

static int take_no_option(void *, const struct option_given *given)
{
	option_without_code(given);
}

static int refuse_existing(void)
{
	static const char *const paths[] = {PROJECT_FILE, STARTER_SCENARIO};
	struct stat status;

	for (size_t i = 0; i < countof(paths); i++)
		if (lstat(paths[i], &status) == 0)
			return input_error(
				"votesim: %s exists, and init overwrites nothing: edit it, or remove it first",
				paths[i]);
	if (stat(STARTER_DIRECTORY, &status) == 0 && !S_ISDIR(status.st_mode))
		return input_error("votesim: " STARTER_DIRECTORY
				   " is a file, and init needs a directory of that name: rename it");
	return 0;
}

/* Frees the text. */
static int write_new_file(const char *path, char *text)
{
	FILE *file;
	int status = 0;

	text = new_file_text(text, path);
	file = output_open(path);
	if (file)
		(void)fputs(text, file);
	if (!file || whole_file_close_named(file) != 0)
		status = cannot_write(path);
	free(text);
	return status;
}

/* Either file alone would make a second `init` refuse. */
static int write_both_files(const struct starter_project *starter)
{
	char *project = starter_project_text(starter);
	sigset_t before;
	int status;

	signals_hold(&before);
	status = write_new_file(PROJECT_FILE, project);
	if (status == 0 && (status = write_new_file(STARTER_SCENARIO, starter_scenario_text(starter))) != 0)
		(void)unlink(PROJECT_FILE);
	signals_restore(&before);
	return status;
}

/* The shell has put the value of a variable into the command line, which is written to the project file. */
static int refuse_secrets(char *const *arguments)
{
	for (uint32_t i = 0; arguments && arguments[i]; i++) {
		char *name = inherited_secret_in(arguments[i]);
		const int status =
			name ? usage_error("word %u after -- has the value of $%s, which init would write "
					   "to " PROJECT_FILE
					   ": let the node expand it, as in -- sh -c 'exec ./daemon \"$%s\"'",
					   i + 1, name, name)
			     : 0;

		free(name);
		if (status)
			return status;
	}
	return 0;
}

static void print_role(const struct starter_project *starter)
{
	char seconds[512] = "";

	print_escaped_line(stdout, "the program takes its role with \"%s\", and gives it up with \"%s\"",
			   starter->role.from, starter->role.until);
	say_seconds(seconds, starter->times.release_ns / SCENARIO_MS);
	(void)printf("after a loss, that took at most %s; release_within allows %u s\n", seconds,
		     starter_release_s(starter));
	if (!starter->times.overlap_ns)
		return;
	*seconds = '\0';
	say_seconds(seconds, (starter->times.overlap_ns + SCENARIO_MS / 2) / SCENARIO_MS);
	(void)printf("two instances held the role at once for %s, so the test will fail with two-holders\n", seconds);
}

static int write_project(const struct starter_project *starter)
{
	int status = refuse_existing(); /* again, because the observation takes seconds */

	if (status == 0)
		status = write_both_files(starter);
	if (status)
		return status;
	(void)puts("wrote " PROJECT_FILE " and " STARTER_SCENARIO);
	if (starter->role.from)
		print_role(starter);
	else if (starter->arguments)
		(void)puts("no pair of its lines shows a role, so none is checked: see the comment in " PROJECT_FILE);
	(void)fputs("next: ", stdout);
	put_votesim(stdout, "test\n");
	return 0;
}

/* probe's survey explains why a program cannot be tested. */
static int observe_and_write(struct probe_command *probe)
{
	struct job_outputs outputs = {0};
	struct run_command command;
	struct collection collection;
	struct scenario_program program = {0};
	struct starter_project starter = {0};
	int status;

	run_command_init(&command, &probe->source, &outputs);
	status = run_command_generate(&command, NULL, 0, &collection);
	if (status == 0 && !portable_command_set(&program, probe->probe.arguments, "."))
		status = cannot_write(".");
	if (status == 0) {
		starter.arguments = program.arguments;
		starter_observe(&starter, &command.options, command.jobs);
		status = atomic_load(command.options.stop) ? EXIT_USAGE : write_project(&starter);
	}
	role_lines_free(&starter.role);
	portable_command_free(&program);
	collection_free(&collection);
	run_command_free(&command);
	return status;
}

int command_init(int argc, char **argv)
{
	struct probe_command probe;
	int status;

	probe_command_init(&probe);
	status = probe_command_take_program(&probe, &argc, argv);
	if (status == 0)
		status = take_options(COMMAND_INIT, argc, argv, take_no_option, NULL);
	if (status == 0 && optind < argc)
		status = usage_error("init takes the program after --: votesim init -- %s", argv[optind]);
	if (status == 0)
		status = refuse_secrets(probe.probe.arguments);
	if (status == 0)
		status = refuse_existing();
	if (status == 0)
		status = probe.probe.arguments ? observe_and_write(&probe)
					       : write_project(&(struct starter_project){0});
	probe_command_free(&probe);
	return status;
}
