/* votesim probe: observes one run of a client program, and derives the scenarios that test it. */
#include <stdlib.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/relative_path.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/findings/finding_files.h"
#include "sim/command/output.h"
#include "sim/command/search/probe_findings.h"
#include "sim/command/run/scenario_source.h"
#include "sim/conf/conf.h"
#include "sim/stage/referenced_files.h"
#include "sim/writing/fmt/fmt.h"
#include "sim/writing/probe/client_scenarios.h"
#include "sim/writing/probe/portable_command.h"

#define GRACE_MIN_NS (1000 * SCENARIO_MS)
#define GRACE_MAX_NS (3600 * 1000 * SCENARIO_MS)
#define ERROR_BYTES 2048u

static const char default_cluster[] = "{scenario: default, cluster: {nodes: 3}, steps: [start: all]}";

struct probe_command {
	char **arguments; /* the program's */
	const char *conf, *directory;
	char *save_command; /* this command, with -o; owned */
	struct probed_client client;
	struct scenario_set cluster;
	struct client_survey survey;
	struct client_scenarios scenarios;
	struct probe_findings findings;
};

static int parse_text(const struct option_given *given, const char **text)
{
	*text = given->text;
	if (!given->text[strspn(given->text, " ")] || strchr(given->text, '\n'))
		return bad_value(given, "a part of one line of the program's output");
	return 0;
}

static int parse_probe_option(void *ctx, const struct option_given *given)
{
	struct probe_command *command = ctx;
	uint64_t *grace_ns = &command->client.program.grace_ns;

	switch (given->option) {
	case OPTION_ACTIVE:
		return parse_text(given, &command->client.active);
	case OPTION_INACTIVE:
		return parse_text(given, &command->client.inactive);
	case OPTION_GRACE:
		if (amount_duration(given->text, grace_ns, &(const char *){NULL}) != AMOUNT_OK ||
		    *grace_ns < GRACE_MIN_NS || *grace_ns > GRACE_MAX_NS)
			return bad_value(given, "a duration from 1s to 1h, such as 5m");
		return 0;
	case OPTION_PROBE_OUTPUT:
		command->directory = given->text;
		return *given->text && strcmp(given->text, "-") != 0 ? 0 : bad_value(given, "a directory");
	default:
		return OPTION_IS_OF_RUN;
	}
}

static int read_cluster(struct probe_command *command)
{
	char error[ERROR_BYTES];

	if (!command->conf)
		ALWAYS_GETS(scenario_parse(default_cluster, strlen(default_cluster), "", &command->cluster, error,
					   sizeof error) == 0);
	else if (cluster_file_read(command->conf, &command->cluster) != 0)
		return EXIT_USAGE;
	command->client.cluster = command->cluster.scenarios;
	if (probed_node_count(command->client.cluster) < 2)
		return usage_error("%s has one node, so its membership never changes: probe needs two",
				   command->conf);
	return command->conf ? cluster_file_starts(command->conf, command->client.cluster) : 0;
}

/* ---- from texts to runs ---- */

/* Frees `reason`. */
static int refuse(const struct probe_command *command, struct collection *collection, char *reason)
{
	collection_error(collection, command->arguments[0], "votesim: cannot probe %s: %s", command->arguments[0],
			 reason);
	free(reason);
	return EXIT_USAGE;
}

/* The caller frees it. */
static char *path_of(const struct probe_command *command, const struct client_scenario *scenario)
{
	return text_format("%s%s%s.yaml", command->directory ? command->directory : "", command->directory ? "/" : "",
			   scenario->name);
}

static int run_survey(struct probe_command *command, const struct run_options *options, struct collection *collection)
{
	struct client_scenarios written = client_scenarios_write(&command->client, NULL);
	char error[ERROR_BYTES], *path = path_of(command, written.list), *obstacle;
	struct scenario_set set;

	if (written.problem) {
		obstacle = text_format("a scenario cannot describe %s of %s", written.problem, command->conf);
	} else if (scenario_parse(written.list->text, strlen(written.list->text), path, &set, error, sizeof error)) {
		obstacle = text_copy(message_without_position(error, path));
	} else {
		referenced_files_add(set.scenarios);
		obstacle = client_survey_run(set.scenarios, options, &command->survey);
		scenario_free(&set);
	}
	free(path);
	client_scenarios_free(&written);
	return obstacle ? refuse(command, collection, obstacle) : 0;
}

static int add_run(struct probe_command *command, struct client_scenario *written, struct collection *collection)
{
	struct scenario_set *set = &collection->sets[collection->set_count];
	char **path = &collection->files[collection->file_count++], error[ERROR_BYTES], *text;
	size_t size;

	*path = path_of(command, written);
	if (fmt_text(written->text, strlen(written->text), *path, &text, &size, error, sizeof error) != FMT_DONE)
		return refuse(command, collection,
			      text_copy(error)); /* the cluster does not allow one of its steps */
	free(written->text);
	written->text = text;
	written->generated = (struct generated_scenario){text, command->directory ? NULL : command->save_command};
	if (command->directory) {
		free(*path);
		*path = finding_file_path(command->directory, written->name, text);
	}
	ALWAYS_GETS(scenario_parse(text, size, *path, set, error, sizeof error) == 0);
	set->scenarios->generated = &written->generated;
	collection->runs[collection->run_count++] = set->scenarios;
	collection->set_count++;
	return command->directory ? finding_file_write(*path, text) : 0;
}

static int add_runs(struct probe_command *command, struct collection *collection)
{
	struct client_scenarios *written = &command->scenarios;

	*written = client_scenarios_write(&command->client, &command->survey);
	collection->sets = allocate(written->count, sizeof *collection->sets);
	collection->files = allocate(written->count, sizeof *collection->files);
	collection->runs = allocate(written->count, sizeof(const struct scenario *));
	for (uint32_t i = 0; i < written->count; i++)
		if (add_run(command, &written->list[i], collection) != 0)
			return EXIT_USAGE;
	if (command->directory)
		output_tell_older(command->directory, PROBE_PREFIX);
	return 0;
}

static int collect_runs(void *ctx, char **operands, int count, const struct run_options *options,
			struct collection *collection)
{
	struct probe_command *command = ctx;
	struct probed_client *client = &command->client;
	const char *directory = command->directory ? command->directory : ".";

	if (count > 1)
		return usage_error("probe takes one corosync.conf or scenario before --, not also '%s'", operands[1]);
	if (client->inactive && (!client->active || strcmp(client->active, client->inactive) == 0))
		return usage_error(
			"--inactive requires --active, with the other text by which the program takes its role");
	command->conf = count ? operands[0] : NULL;
	if (read_cluster(command) != 0 || (command->directory && output_folder(directory) != 0))
		return EXIT_USAGE;
	if (!portable_command_set(&client->program, command->arguments, directory))
		return cannot_write(directory);
	if (client->cluster->conf && client->cluster->conf->path)
		client->conf_path = relative_path(directory, client->cluster->conf->path);
	return run_survey(command, options, collection) != 0 ? EXIT_USAGE : add_runs(command, collection);
}

/* ---- results ---- */

static void add_result(void *ctx, const struct run_result *result)
{
	struct probe_command *command = ctx;

	probe_findings_add(&command->findings, result);
}

static void print_verdicts(void *ctx, struct verdicts *verdicts)
{
	struct probe_command *command = ctx;

	probe_findings_print(&command->findings, verdicts, command->arguments[0]);
	if (command->survey.is_broken)
		fputs("no other situation and no error was tried, because it crashes or loops when nothing has "
		      "failed\n",
		      verdicts->out);
}

int command_probe(int argc, char **argv)
{
	struct probe_command command = {.client.program = {.name = "app", .grace_ns = CLIENT_GRACE_NS}};
	const struct scenario_source source = {COMMAND_PROBE, &command,   parse_probe_option,
					       collect_runs,  add_result, print_verdicts};
	int end = 1, status;

	while (end < argc && strcmp(argv[end], "--") != 0)
		end++;
	if (end + 1 >= argc)
		return usage_error("probe requires a program after --: votesim probe [CONF] -- PROGRAM [ARG...]");
	command.arguments = argv + end + 1;
	for (char **argument = command.arguments; *argument; argument++)
		if (strstr(*argument, "${"))
			return usage_error(
				"a scenario reads ${...} as a matrix value: write $NAME in '%s', or use a script",
				*argument);
	command.save_command = own_command_copy("probe -o probe", argv + 1); /* before getopt reorders argv */
	status = run_from_source(&source, end, argv);
	free(command.save_command);
	free(command.client.conf_path);
	free(command.findings.list);
	client_scenarios_free(&command.scenarios);
	portable_command_free(&command.client.program);
	scenario_free(&command.cluster);
	return status;
}
