/* votesim probe: observes a client program, and derives the scenarios that test it. */
#include <ctype.h>
#include <fnmatch.h>
#include <stdlib.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/nearest_word.h"
#include "sim/base/printable.h"
#include "sim/base/relative_path.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/findings/absolute_scenario.h"
#include "sim/command/output.h"
#include "sim/command/search/probe_evidence.h"
#include "sim/command/search/probe_files.h"
#include "sim/command/search/probe_findings.h"
#include "sim/command/run/scenario_source.h"
#include "sim/conf/conf.h"
#include "sim/judge/known_ids.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/scenario/program_clients.h"
#include "sim/stage/referenced_files.h"
#include "sim/writing/fmt/fmt.h"
#include "sim/writing/probe/client_scenarios.h"
#include "sim/writing/probe/file_watch.h"
#include "sim/writing/probe/portable_command.h"

#define GRACE_MIN_NS (1000 * SCENARIO_MS)
#define GRACE_MAX_NS (3600 * 1000 * SCENARIO_MS)
#define ERROR_BYTES 2048u

struct probe_command {
	char **arguments; /* the program's */
	const char *conf, *directory, *only, *grace;
	bool is_forced, is_verbose;
	char name[PROBED_NAME_BYTES + 16];
	struct probed_client client;
	struct scenario_set cluster;
	struct absolute_scenario relocated; /* the cluster, with paths that are valid where the scenarios are */
	struct client_survey survey;
	bool uses_shared_files;
	struct client_scenarios scenarios;
	struct probe_findings findings;
	struct probe_evidence evidence;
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
	case OPTION_PROBE_ONLY:
		command->only = given->text;
		return 0;
	case OPTION_PROBE_FORCE:
		command->is_forced = true;
		return 0;
	case OPTION_VERBOSE:
		command->is_verbose = true;
		return OPTION_IS_OF_RUN;
	case OPTION_GRACE:
		command->grace = given->text;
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
	command->client.has_default_cluster = !command->conf;
	if (!command->conf)
		probed_cluster_parse("{nodes: 3}", &command->cluster);
	else if (cluster_file_read(command->conf, &command->cluster) != 0)
		return EXIT_USAGE;
	command->client.cluster = command->cluster.scenarios;
	if (probed_node_count(command->client.cluster) < 2)
		return usage_error("%s has one node, so its membership never changes: probe needs two",
				   command->conf);
	return command->conf ? cluster_file_starts(command->conf, command->client.cluster) : 0;
}

/* ---- surveys ---- */

/* Frees the obstacle's texts. */
static int refuse(const struct probe_command *command, struct collection *collection, struct probe_obstacle obstacle)
{
	collection_error(collection, command->arguments[0], "votesim: cannot probe %s: %s", command->arguments[0],
			 obstacle.reason);
	if (obstacle.details)
		collection_error_details(collection, obstacle.details);
	free(obstacle.reason);
	free(obstacle.details);
	return EXIT_USAGE;
}

static int run_survey(struct probe_command *command, enum survey_moment moment, const struct run_options *options,
		      struct collection *collection)
{
	struct client_scenarios written = client_scenarios_survey(&command->client, &command->survey, moment);
	char error[ERROR_BYTES], *path = probe_file_path(command->directory, written.list->name);
	struct probe_obstacle obstacle = {0};
	struct scenario_set set;

	if (written.problem) {
		obstacle.reason = text_format("a scenario cannot describe %s of %s", written.problem, command->conf);
	} else if (scenario_parse(written.list->text, strlen(written.list->text), path, &set, error, sizeof error)) {
		obstacle.reason = text_copy(message_without_position(error, path));
	} else {
		referenced_files_add(set.scenarios);
		if (moment == MOMENT_START)
			obstacle = client_survey_run(set.scenarios, options, command->is_verbose, &command->survey);
		else
			client_survey_moment(set.scenarios, options, moment, &command->survey);
		scenario_free(&set);
	}
	free(path);
	client_scenarios_free(&written);
	return obstacle.reason ? refuse(command, collection, obstacle) : 0;
}

static bool has_program_named(const struct scenario *scenario, const char *name)
{
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const struct scenario_program *program = &scenario->programs[i];

		if (program->boots && program_is_named(program, name))
			return true;
	}
	return false;
}

static void name_program(struct probe_command *command, const char *executable)
{
	char *end = stpcpy(command->name, isalpha((unsigned char)*executable) ? "" : "app");

	for (const char *at = executable; *at; at++)
		*end++ = isalnum((unsigned char)*at) || strchr("_.", *at) ? *at : '-';
	*end = '\0';
	for (uint32_t number = 2; has_program_named(command->client.cluster, command->name); number++)
		(void)snprintf(end, sizeof command->name - (size_t)(end - command->name), "-%u", number);
	command->client.program.name = command->name;
}

static struct file_watch *watch_shared_directories(const struct probe_command *command)
{
	const struct scenario *cluster = command->client.cluster;
	const char *base = command->directory ? command->directory : ".";
	struct file_watch *watch = file_watch_open();

	file_watch_add(watch, ".");
	if (command->directory)
		file_watch_add(watch, command->directory);
	for (uint32_t i = 0; shared_directories_given(i); i++)
		file_watch_add(watch, shared_directories_given(i));
	for (uint32_t i = 0; i < cluster->program_count; i++) {
		const char *own = cluster->programs[i].directory;
		char *path = own ? text_format("%s/%s", *own == '/' ? "" : base, own) : NULL;

		if (path)
			file_watch_add(watch, path);
		free(path);
	}
	return watch;
}

static bool runs_share_files(void *ctx)
{
	return ((const struct probe_command *)ctx)->uses_shared_files;
}

static int run_surveys(struct probe_command *command, const struct run_options *options,
		       struct collection *collection)
{
	const struct client_survey *survey = &command->survey;
	struct file_watch *watch = watch_shared_directories(command);
	int status;

	name_program(command, "");
	status = run_survey(command, MOMENT_START, options, collection);
	if (status == 0 && survey->is_tool) {
		command->client.is_repeated = true;
		portable_command_repeat(&command->client.program);
		status = run_survey(command, MOMENT_START, options, collection);
	}
	name_program(command, survey->name);
	/* A tool knows no other moment than its start. */
	for (enum survey_moment moment = MOMENT_START + 1;
	     moment < (command->client.is_repeated ? MOMENT_LEAVE : MOMENT_COUNT); moment++)
		if (status == 0 && !survey->is_broken && !survey->has_runaway)
			status = run_survey(command, moment, options, collection);
	command->uses_shared_files = file_watch_close(watch);
	return status;
}

/* ---- from texts to runs ---- */

/* Without the options for reports, which it would overwrite. The caller frees it. */
static char *reproducing_command(const struct probe_command *command, const struct run_options *options,
				 const char *name)
{
	const char *const given[][2] = {{" --active ", command->client.active},
					{" --inactive ", command->client.inactive},
					{" --grace ", command->grace},
					{" --only ", name},
					{" ", command->conf}};
	struct text_stream text;
	FILE *to = text_open(&text);

	put_votesim(to, options->strict ? "probe -v --strict" : "probe -v");
	known_ids_print(options->known, to);
	for (size_t i = 0; i < sizeof given / sizeof *given; i++)
		if (given[i][1]) {
			fputs(given[i][0], to);
			put_shell_word(to, given[i][1]);
		}
	fputs(" --", to);
	for (char **argument = command->arguments; *argument; argument++) {
		fputc(' ', to);
		put_shell_word(to, *argument);
	}
	return text_close(&text);
}

static int format_text(const struct probe_command *command, struct client_scenario *written,
		       struct collection *collection)
{
	char *path = probe_file_path(command->directory, written->name), error[ERROR_BYTES], *text;
	size_t size;
	const bool is_valid =
		fmt_text(written->text, strlen(written->text), path, &text, &size, error, sizeof error) == FMT_DONE;

	free(path);
	if (!is_valid) /* the cluster does not allow one of its steps */
		return refuse(command, collection, (struct probe_obstacle){text_copy(error), NULL});
	free(written->text);
	written->text =
		command->directory ? text_format(PROBE_FILE_HEADER "%s", written->name, text) : text_copy(text);
	free(text);
	return 0;
}

static void add_run(const struct probe_command *command, const struct run_options *options,
		    struct client_scenario *written, struct collection *collection)
{
	struct scenario_set *set = &collection->sets[collection->set_count++];
	char *path = probe_file_path(command->directory, written->name), error[ERROR_BYTES];

	collection->files[collection->file_count++] = path;
	written->command = command->directory ? NULL : reproducing_command(command, options, written->name);
	written->generated = (struct generated_scenario){written->text, written->command};
	ALWAYS_GETS(scenario_parse(written->text, strlen(written->text), path, set, error, sizeof error) == 0);
	set->scenarios->generated = &written->generated;
	collection->runs[collection->run_count++] = set->scenarios;
}

static int refuse_unknown_name(const struct probe_command *command)
{
	const char *names[PROBE_RUNS_MAX], *nearest;

	for (uint32_t i = 0; i < command->scenarios.count; i++)
		names[i] = command->scenarios.list[i].name;
	nearest = nearest_word(command->only, names, command->scenarios.count);
	if (nearest)
		return usage_error("--only: this program has no scenario '%s': did you mean '%s'?", command->only,
				   nearest);
	return usage_error("--only: this program has no scenario '%s': -o DIR writes those that it has",
			   command->only);
}

static int add_runs(struct probe_command *command, const struct run_options *options, struct collection *collection)
{
	struct client_scenarios *written = &command->scenarios;

	*written = client_scenarios_write(&command->client, &command->survey);
	collection->sets = allocate(written->count, sizeof *collection->sets);
	collection->files = allocate(written->count, sizeof *collection->files);
	collection->runs = allocate(written->count, sizeof(const struct scenario *));
	for (struct client_scenario *each = written->list; each < written->list + written->count; each++) {
		const bool is_selected = !command->only || fnmatch(command->only, each->name, 0) == 0 ||
					 fnmatch(command->only, each->name + strlen(PROBE_PREFIX), 0) == 0;

		if ((is_selected || command->directory) && format_text(command, each, collection) != 0)
			return EXIT_USAGE;
		if (is_selected)
			add_run(command, options, each, collection);
	}
	if (!collection->run_count)
		return refuse_unknown_name(command);
	return command->directory ? probe_files_write(written, command->directory, command->is_forced) : 0;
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
	if (command->is_forced && !command->directory)
		return usage_error("--force requires --output DIR, the directory whose scenarios it replaces");
	command->conf = count ? operands[0] : NULL;
	if (read_cluster(command) != 0 || (command->directory && output_folder(directory) != 0))
		return EXIT_USAGE;
	if (!portable_command_set(&client->program, command->arguments, directory))
		return cannot_write(directory);
	if (client->cluster->conf && client->cluster->conf->path)
		client->conf_path = relative_path(directory, client->cluster->conf->path);
	absolute_scenario_init(client->cluster, &command->relocated);
	absolute_scenario_relate(&command->relocated, client->cluster, directory);
	client->cluster = &command->relocated.scenario;
	return run_surveys(command, options, collection) != 0 ? EXIT_USAGE : add_runs(command, options, collection);
}

/* ---- results ---- */

static void merge_results(void *ctx, struct results *results)
{
	struct probe_command *command = ctx;

	for (uint32_t i = 0; i < results->count; i++)
		probe_evidence_add(&command->evidence, &results->runs[i]);
	probe_findings_merge(&command->findings, results);
}

static const char *missing_evidence(void *ctx)
{
	const struct probe_command *command = ctx;

	return command->client.active && !command->evidence.losses && !command->only
		       ? "the role of --active was never tested"
		       : NULL;
}

static void print_verdicts(void *ctx, struct verdicts *verdicts)
{
	struct probe_command *command = ctx;
	const char *connected = command->survey.name;
	const bool is_wrapped = strncmp(basename(command->arguments[0]), connected, strlen(connected)) != 0;

	probe_findings_print(&command->findings, verdicts, is_wrapped ? command->name : command->arguments[0]);
	probe_evidence_print(verdicts->out, &command->evidence, &command->client, &command->survey,
			     &command->scenarios);
}

/* The arguments become texts of a scenario. */
static int check_argument(const char *argument, int number)
{
	const size_t size = strlen(argument);

	for (size_t at = 0, length; at < size; at += length)
		if (!(length = utf8_decode(argument + at, size - at, &(uint32_t){0})))
			return usage_error("word %d after -- is not UTF-8, which a scenario cannot hold: pass that "
					   "argument from a script",
					   number);
	if (strstr(argument, "${"))
		return usage_error("a scenario reads ${...} as a matrix value: write $NAME in '%s', or use a script",
				   argument);
	return 0;
}

int command_probe(int argc, char **argv)
{
	struct probe_command command = {.client.program = {.grace_ns = CLIENT_GRACE_NS}};
	const struct scenario_source source = {COMMAND_PROBE,   &command,         parse_probe_option,
					       collect_runs,    merge_results,    print_verdicts,
					       run_has_runaway, missing_evidence, runs_share_files};
	int end = 1, status;

	while (end < argc && strcmp(argv[end], "--") != 0)
		end++;
	if (end + 1 >= argc)
		return usage_error("probe requires a program after --: votesim probe [CONF] -- PROGRAM [ARG...]");
	command.arguments = argv + end + 1;
	for (int i = 0; command.arguments[i]; i++)
		if (check_argument(command.arguments[i], i + 1) != 0)
			return EXIT_USAGE;
	status = run_from_source(&source, end, argv);
	absolute_scenario_free(&command.relocated);
	free(command.client.conf_path);
	free(command.findings.list);
	client_scenarios_free(&command.scenarios);
	portable_command_free(&command.client.program);
	scenario_free(&command.cluster);
	return status;
}
