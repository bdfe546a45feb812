/* votesim probe: observes one run of a client program, and derives the scenarios that test it. */
#include <limits.h>
#include <stdlib.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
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
	char *conf_path;    /* as in `client`; owned */
	struct probed_client client;
	struct portable_command portable;
	struct scenario_set cluster;
	struct generated_scenario *generated; /* by run; owned, as are their texts */
	uint32_t generated_count;
	struct probe_findings findings;
	bool is_broken;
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
	uint64_t *grace_ns = &command->client.grace_ns;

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

static void refuse(const struct probe_command *command, struct collection *collection, const char *reason)
{
	collection_error(collection, command->arguments[0], "votesim: cannot probe %s: %s", command->arguments[0],
			 reason);
}

static int run_survey(struct probe_command *command, const struct run_options *options, struct client_survey *survey,
		      struct collection *collection)
{
	struct run_options observed = {
		.programs = options->programs, .program_settings = options->program_settings, .stop = options->stop};
	char *path = text_format("%s/survey.yaml", command->directory ? command->directory : "."), *obstacle;
	struct client_scenarios written = {0};
	struct scenario_set set;
	struct run_result result;
	char error[ERROR_BYTES];

	client_scenarios_add_survey(&written, &command->client);
	if (written.problem) {
		obstacle = text_format("a scenario cannot describe %s of %s", written.problem, command->conf);
	} else if (scenario_parse(written.list->text, strlen(written.list->text), path, &set, error, sizeof error)) {
		obstacle = text_copy(message_without_position(error, path));
	} else {
		referenced_files_add(set.scenarios);
		run_watch(&observed, &survey_watcher, NULL);
		run_scenario(set.scenarios, &observed, &result);
		if (run_left(&result, &survey_watcher))
			*survey = *(const struct client_survey *)run_left(&result, &survey_watcher);
		obstacle = survey_obstacle(survey, &result);
		run_result_free(&result);
		scenario_free(&set);
	}
	if (obstacle)
		refuse(command, collection, obstacle);
	free(obstacle);
	free(path);
	client_scenarios_free(&written);
	return collection->mistakes ? EXIT_USAGE : 0;
}

static int add_run(struct probe_command *command, const struct client_scenario *written,
		   struct collection *collection)
{
	struct generated_scenario *generated = &command->generated[command->generated_count];
	struct scenario_set *set = &collection->sets[collection->set_count];
	char name[PATH_MAX], error[ERROR_BYTES], *text, *path;
	size_t size;

	(void)snprintf(name, sizeof name, "%s%s%s.yaml", command->directory ? command->directory : "",
		       command->directory ? "/" : "", written->name);
	if (fmt_text(written->text, strlen(written->text), name, &text, &size, error, sizeof error) != FMT_DONE) {
		refuse(command, collection, error); /* the cluster does not allow one of its steps */
		return EXIT_USAGE;
	}
	path = command->directory ? finding_file_path(command->directory, written->name, text) : text_copy(name);
	*generated = (struct generated_scenario){text, command->directory ? NULL : command->save_command};
	ALWAYS_GETS(scenario_parse(text, size, path, set, error, sizeof error) == 0);
	set->scenarios->generated = generated;
	collection->files[collection->file_count++] = path;
	collection->runs[collection->run_count++] = set->scenarios;
	collection->set_count++;
	command->generated_count++;
	return command->directory ? finding_file_write(path, text) : 0;
}

static int add_runs(struct probe_command *command, const struct client_survey *survey, struct collection *collection)
{
	struct client_scenarios written = {0};
	int status = 0;

	client_scenarios_derive(&written, &command->client, survey);
	command->generated = allocate(written.count, sizeof *command->generated);
	collection->sets = allocate(written.count, sizeof *collection->sets);
	collection->files = allocate(written.count, sizeof *collection->files);
	collection->runs = allocate(written.count, sizeof(const struct scenario *));
	for (uint32_t i = 0; i < written.count && status == 0; i++)
		status = add_run(command, &written.list[i], collection);
	if (status == 0 && command->directory)
		output_tell_older(command->directory, PROBE_PREFIX);
	client_scenarios_free(&written);
	return status;
}

static int collect_runs(void *ctx, char **operands, int count, const struct run_options *options,
			struct collection *collection)
{
	struct probe_command *command = ctx;
	const struct probed_client *client = &command->client;
	const char *directory = command->directory ? command->directory : ".";
	struct client_survey survey = {0};

	if (count > 1)
		return usage_error("probe takes one corosync.conf or scenario before --, not also '%s'", operands[1]);
	if (client->inactive && (!client->active || strcmp(client->active, client->inactive) == 0))
		return usage_error(
			"--inactive requires --active, with the other text by which the program takes its role");
	command->conf = count ? operands[0] : NULL;
	if (read_cluster(command) != 0 || (command->directory && output_folder(directory) != 0))
		return EXIT_USAGE;
	if (!portable_command_make(&command->portable, command->arguments, directory))
		return cannot_write(directory);
	if (client->cluster->conf && client->cluster->conf->path)
		command->client.conf_path = command->conf_path =
			portable_path(client->cluster->conf->path, directory);
	command->client.arguments = (const char *const *)command->portable.arguments;
	command->client.directory = command->portable.directory;
	if (run_survey(command, options, &survey, collection) != 0)
		return EXIT_USAGE;
	command->is_broken = survey.is_broken;
	return add_runs(command, &survey, collection);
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
	if (command->is_broken)
		fputs("no other situation and no error was tried, because it crashes or loops when nothing has "
		      "failed\n",
		      verdicts->out);
}

static char *quote_save_command(int argc, char **argv)
{
	struct text_stream text;
	FILE *to = text_open(&text);

	put_votesim(to, "probe -o probe");
	for (int i = 1; i < argc; i++) {
		fputc(' ', to);
		put_shell_word(to, argv[i]);
	}
	return text_close(&text);
}

int command_probe(int argc, char **argv)
{
	struct probe_command command = {.client.grace_ns = CLIENT_GRACE_NS};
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
	command.save_command = quote_save_command(argc, argv); /* before getopt reorders argv */
	status = run_from_source(&source, end, argv);
	for (uint32_t i = 0; i < command.generated_count; i++)
		free((void *)(uintptr_t)command.generated[i].text);
	free(command.generated);
	free(command.save_command);
	free(command.conf_path);
	probe_findings_free(&command.findings);
	portable_command_free(&command.portable);
	scenario_free(&command.cluster);
	return status;
}
