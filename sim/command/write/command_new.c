/*
 * votesim new.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/write/new_behaviours.h"
#include "sim/command/write/new_cell.h"
#include "sim/command/write/new_file_text.h"
#include "sim/command/options.h"
#include "sim/base/ensure.h"
#include "sim/base/amount.h"
#include "sim/base/relative_path.h"
#include "sim/base/text.h"
#include "sim/conf/conf.h"
#include "sim/writing/new/ask.h"
#include "sim/writing/new/starter.h"
#include "sim/writing/new/sketch.h"

struct new_command {
	struct sketch sketch;
	const char *conf;   /* the cluster's corosync.conf; NULL: a new one */
	const char *output; /* NULL: standard output */
	bool force;
	bool has_many;                   /* behaviours, each for a file in the directory `output` */
	const char *words[OPTION_COUNT]; /* of the coverage tables, and the feature and flags; NULL: not given */
	char name[128], path[1024];
};

static int take_word(const char *option, const struct sketch_word *words, const char *text, uint32_t *to)
{
	const char *names[16];
	uint32_t count = 0;
	int word = sketch_word(words, text);

	if (word >= 0) {
		*to = (uint32_t)word;
		return 0;
	}
	for (; words[count].name; count++) {
		ALWAYS(count < sizeof names / sizeof *names);
		names[count] = words[count].name;
	}
	return wants_one_of(option, names, count, text);
}

static int take_fault(struct sketch *sketch, const char *text)
{
	if (sketch->fault_count == SKETCH_FAULTS_MAX)
		return usage_error("at most %u faults", SKETCH_FAULTS_MAX);
	return take_word("fault", sketch_faults, text, &sketch->faults[sketch->fault_count++]);
}

static int take_new_option(void *ctx, const struct option_given *given)
{
	struct new_command *command = ctx;
	struct sketch *sketch = &command->sketch;

	switch (given->option) {
	case OPTION_SKETCH_NODES:
		sketch->nodes = (uint32_t)given->number;
		return 0;
	case OPTION_FAULT:
		return take_fault(sketch, given->text);
	case OPTION_CLIENT:
	case OPTION_NO_CLIENT:
		sketch->no_client = given->option == OPTION_NO_CLIENT;
		return 0;
	case OPTION_NAME:
		sketch->name = given->text;
		return *given->text ? 0 : usage_error("--name expects a name");
	case OPTION_OUTPUT:
		command->output = given->text;
		return 0;
	case OPTION_FORCE:
		command->force = true;
		return 0;
	case OPTION_FEATURE:
	case OPTION_FLAGS:
	case OPTION_BEHAVIOUR:
	case OPTION_EVENT:
	case OPTION_DISPATCH:
	case OPTION_CALL:
	case OPTION_ERROR:
	case OPTION_CELL_CHECK:
	case OPTION_STAGE:
	case OPTION_CELL_RULE:
	case OPTION_ROW:
	case OPTION_NOTIFICATION:
	case OPTION_MODEL:
	case OPTION_DEVICE:
	case OPTION_ALGORITHM:
		command->words[given->option] = given->text;
		return 0;
	default:
		option_without_code(given);
	}
}

static int take_plain(struct new_command *command)
{
	struct sketch *sketch = &command->sketch;
	int status = 0;

	if (command->words[OPTION_FEATURE])
		status = take_word("feature", sketch_features, command->words[OPTION_FEATURE], &sketch->feature);
	if (status || !command->words[OPTION_FLAGS])
		return status;
	sketch->flags_given = true;
	return new_flags(command->words[OPTION_FLAGS], &sketch->flags);
}

/* new corosync.conf -o FILE */
static int take_conf(struct new_command *command, int count, char **paths)
{
	const struct sketch none = {0};

	if (is_scenario_path(paths[0]))
		return usage_error("new takes a corosync.conf, not the scenario '%s'; use -o to name the output file",
				   paths[0]);
	if (count > 1)
		return usage_error("new takes only one corosync.conf: unexpected '%s'", paths[1]);
	for (uint32_t i = 0; i < OPTION_COUNT; i++)
		if (command->words[i])
			return usage_error("with a corosync.conf, new accepts only -o and --force");
	if (memcmp(&command->sketch, &none, sizeof none) != 0)
		return usage_error("with a corosync.conf, new accepts only -o and --force");
	command->conf = paths[0];
	return 0;
}

static int parse_new(struct new_command *command, int argc, char **argv)
{
	int status = take_options(COMMAND_NEW, argc, argv, take_new_option, command);

	command->has_many = status == 0 && new_wants_directory(command->words[OPTION_BEHAVIOUR], command->output);
	if (command->has_many)
		return optind == argc ? 0 : take_conf(command, argc - optind, argv + optind);
	if (status == 0)
		status = new_cell(command->words, &command->sketch);
	if (status == 0 && !command->sketch.has_hole)
		status = take_plain(command);
	if (status)
		return status;
	if (optind != argc)
		return take_conf(command, argc - optind, argv + optind);
	if (command->sketch.no_client && command->words[OPTION_FLAGS])
		return usage_error("--flags requires a client, so it cannot be used with --no-client");
	if (argc > 1)
		return 0;
	if (!isatty(STDIN_FILENO))
		return usage_error("new requires --nodes, --feature or --fault, or a terminal for its questions");
	if (!ask_sketch(&command->sketch, command->name, command->path, stdin, stderr))
		return EXIT_USAGE;
	command->output = command->path;
	return 0;
}

/* How a scenario in the file `output` refers to `path`. The caller frees it. */
static char *path_for_output(const char *output, const char *path)
{
	const char *slash = output && path[0] != '/' ? strrchr(output, '/') : NULL;
	char *directory = slash ? text_format("%.*s/", (int)(slash - output), output) : NULL;
	char *relative = directory ? relative_path(directory, path) : NULL;

	free(directory);
	return relative ? relative : text_copy(path);
}

static int write_first(const struct new_command *command)
{
	char message[2048], *conf, *text;
	struct scenario_set set;
	struct starter_request first = {.path = command->output ? command->output : "first.yaml"};
	int status = cluster_file_read_for(command->conf, COROSYNC_SIMULATED, &set);

	if (status)
		return status;
	first.conf = conf = path_for_output(command->output, command->conf);
	first.cluster = &set.scenarios[0];
	status = cluster_file_starts(command->conf, first.cluster);
	text = status ? NULL : starter_write(&first, message, sizeof message);
	if (text) {
		text = new_file_text(text, first.path);
		status = put_made(command->output, command->force, text);
	} else if (status == 0) {
		status = usage_error("%s", message);
	}
	free(text);
	free(conf);
	scenario_free(&set);
	return status;
}

int command_new(int argc, char **argv)
{
	struct new_command command = {0};
	int status = parse_new(&command, argc, argv);
	char message[2048], name[128], *text;

	if (status)
		return status;
	if (command.has_many)
		return new_behaviours(command.words, &command.sketch, command.output, command.force);
	if (command.conf)
		return write_first(&command);
	if (sketch_complete(&command.sketch, name, message, sizeof message) != 0)
		return usage_error("%s", message);
	text = sketch_write(&command.sketch, message, sizeof message);
	if (!text) {
		fprintf(stderr, "votesim: %s\n", message);
		return EXIT_USAGE;
	}
	text = new_file_text(text, "");
	status = put_made(command.output, command.force, text);
	free(text);
	return status;
}
