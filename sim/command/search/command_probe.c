/* The options of votesim probe. sim/probe derives the scenarios, and `run` runs them. */
#include "sim/command/search/command_probe.h"

#include <stdlib.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/nearest_word.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/findings/finding_files.h"
#include "sim/command/output.h"
#include "sim/probe/probe_files.h"
#include "sim/programs/live_run.h"

static int parse_text(const struct option_given *given, const char **text)
{
	*text = given->text;
	if (!given->text[strspn(given->text, " ")] || strchr(given->text, '\n'))
		return bad_value(given, "a part of one line of the program's output");
	return 0;
}

static int add_role_text(const struct option_given *given, const char **texts, const char *const **list)
{
	uint32_t count = 0;

	while (texts[count] && strcmp(texts[count], given->text) != 0)
		count++;
	if (count == PROBE_TEXTS_MAX)
		return usage_error("--%s may be given at most %u times", option_table[given->option].name,
				   PROBE_TEXTS_MAX);
	*list = texts;
	return parse_text(given, &texts[count]);
}

/* Is no text among those of --inactive and of --active? */
static bool are_roles_apart(const struct probed_client *client)
{
	for (const char *const *inactive = client->inactive; *inactive; inactive++)
		for (const char *const *active = client->active; *active; active++)
			if (strcmp(*active, *inactive) == 0)
				return false;
	return true;
}

/* Arguments and commands become texts of a scenario. Frees `name`. */
static int check_argument(const char *argument, char *name)
{
	const size_t size = strlen(argument);
	int status = 0;

	for (size_t at = 0, length; at < size && !status; at += length)
		if (!(length = utf8_decode(argument + at, size - at, &(uint32_t){0})))
			status = usage_error(
				"%s is not UTF-8, which a scenario cannot hold: pass that argument from a script",
				name);
	if (!status && strstr(argument, "${"))
		status = usage_error(
			"a scenario reads ${...} as a matrix value: write $NAME in '%s', or use a script", argument);
	free(name);
	return status;
}

static int parse_command(const struct option_given *given, const char *option, const char **command)
{
	*command = given->text;
	if (!given->text[strspn(given->text, " \t\n")])
		return bad_value(given, "a command line for /bin/sh");
	return check_argument(given->text, text_format("the command of %s", option));
}

static int add_log(struct probe_command *command, const struct option_given *given)
{
	if (!*basename(given->text) || strchr(given->text, '\n'))
		return bad_value(given, "the path of a file, such as /var/log/app.log");
	if (command->log_count == PROGRAM_LOGS_MAX)
		return usage_error("--log may be given at most %u times", PROGRAM_LOGS_MAX);
	command->logs[command->log_count++] = given->text;
	command->probe.client.program.logs = command->logs;
	live_programs_deliver_log(given->text);
	return 0;
}

static int parse_probe_option(void *ctx, const struct option_given *given)
{
	struct probe_command *command = ctx;
	struct client_probe *probe = &command->probe;
	uint64_t *grace_ns = &probe->client.program.grace_ns;

	switch (given->option) {
	case OPTION_PROBE_LOG:
		return add_log(command, given);
	case OPTION_ACTIVE:
		return add_role_text(given, command->active, &probe->client.active);
	case OPTION_INACTIVE:
		return add_role_text(given, command->inactive, &probe->client.inactive);
	case OPTION_AGREE:
		return parse_text(given, &probe->client.agree);
	case OPTION_AGREE_UNTIL:
		probe->client.agree_until = given->text;
		return *given->text && !strchr(given->text, '\n')
			       ? 0
			       : bad_value(given, "the text that follows the state in its line");
	case OPTION_HOLDERS:
		probe->client.holders = given->number ? HOLDERS_ALL : HOLDERS_ONE;
		return 0;
	case OPTION_REQUEST:
		return parse_command(given, "--request", &probe->client.request);
	case OPTION_STATE:
		return parse_command(given, "--state", &probe->client.state);
	case OPTION_SETUP:
		return parse_command(given, "--setup", &probe->client.setup);
	case OPTION_DURABLE:
		probe->client.is_durable = true;
		return 0;
	case OPTION_CHECK_EXITS:
		probe->client.program.checks_exits = true;
		return 0;
	case OPTION_PROBE_ONLY:
		probe->selection.only = given->text;
		return 0;
	case OPTION_PROBE_FORCE:
		command->is_forced = true;
		return 0;
	case OPTION_SHARD:
		probe->selection.is_shard = true;
		return OPTION_IS_OF_RUN;
	case OPTION_VERBOSE:
		probe->is_verbose = true;
		return OPTION_IS_OF_RUN;
	case OPTION_GRACE:
		probe->grace = given->text;
		if (amount_duration(given->text, grace_ns, &(const char *){NULL}) != AMOUNT_OK ||
		    *grace_ns < PROBE_GRACE_MIN_NS || *grace_ns > PROBE_GRACE_MAX_NS)
			return bad_value(given, "a duration from 1s to 1h, such as 5m");
		return 0;
	case OPTION_PROBE_OUTPUT:
		probe->directory = given->text;
		return *given->text && strcmp(given->text, "-") != 0 ? 0 : bad_value(given, "a directory");
	default:
		return OPTION_IS_OF_RUN;
	}
}

static int refuse_unknown_name(const struct client_probe *probe)
{
	const char **names = allocate(probe->scenarios.count, sizeof *names), *nearest;

	for (uint32_t i = 0; i < probe->scenarios.count; i++)
		names[i] = probe->scenarios.list[i].name;
	nearest = nearest_word(probe->selection.only, names, probe->scenarios.count);
	free(names);
	if (nearest)
		return usage_error("--only: this program has no scenario '%s': did you mean '%s'?",
				   probe->selection.only, nearest);
	return usage_error("--only: this program has no scenario '%s': -o DIR writes those that it has",
			   probe->selection.only);
}

/* Writes all, or none if one would replace a file that it must not. */
static int write_files(const struct client_probe *probe, bool is_forced)
{
	const struct client_scenarios *scenarios = &probe->scenarios;
	char *path, *refusal = probe_files_refusal(scenarios, probe->directory, is_forced, finding_file_conflicts);
	int status = refusal ? usage_error("%s", refusal) : 0;

	free(refusal);
	for (uint32_t i = 0; i < scenarios->count && !status; i++) {
		path = probe_file_path(probe->directory, scenarios->list[i].name);
		status = finding_file_write(path, scenarios->list[i].text);
		free(path);
	}
	if (!status && is_forced &&
	    (probe->survey.is_incomplete || probe->survey.cluster.is_broken || probe->survey.cluster.obstacle)) {
		fputs("votesim: --force has removed no file, because the program failed before probe had seen all "
		      "its calls\n",
		      stderr);
	} else if (!status && is_forced && (path = probe_files_remove_obsolete(scenarios, probe->directory))) {
		status = cannot_write(path);
		free(path);
	}
	if (!status)
		output_tell_older(probe->directory, PROBE_PREFIX);
	return status;
}

static int collect_runs(void *ctx, char **operands, int count, const struct run_options *options,
			struct collection *collection)
{
	struct probe_command *command = ctx;
	struct client_probe *probe = &command->probe;
	struct probed_client *client = &probe->client;
	const char *directory = probe->directory ? probe->directory : ".";

	if (count > 1)
		return usage_error("probe takes one corosync.conf or scenario before --, not also '%s'", operands[1]);
	probe->conf = count ? operands[0] : NULL;
	probe->given = *client;
	if (probe_file_read(&command->file, probe, collection) != 0)
		return EXIT_USAGE;
	if (client->inactive && (!client->active || !are_roles_apart(client)))
		return usage_error(
			"--inactive requires --active, with the other text by which the program takes its role");
	if (client->agree_until && !client->agree)
		return usage_error("--agree-until requires --agree, with the text that precedes the state");
	if (client->holders && !client->active)
		return usage_error("--holders requires --active, with the text by which the program takes its role");
	if (client->setup && !client->request)
		return usage_error("--setup requires --request, the command for which it prepares the program");
	if (client->is_durable && (!client->request || !client->state))
		return usage_error(
			"--durable requires --request and --state, the commands that write a word and show it");
	if (command->is_forced && !probe->directory)
		return usage_error("--force requires --output DIR, the directory whose scenarios it replaces");
	if ((probe->directory && output_folder(directory) != 0) ||
	    probe_file_relocate(&command->file, probe, directory) != 0)
		return EXIT_USAGE;
	if (!client_probe_collect(probe, options, collection))
		return EXIT_USAGE;
	if (!collection->run_count)
		return refuse_unknown_name(probe);
	return probe->directory ? write_files(probe, command->is_forced) : 0;
}

static void announce_findings(void *ctx, const struct run_result *result, const struct verdicts *verdicts)
{
	client_probe_announce(&((struct probe_command *)ctx)->probe, result, verdicts);
}

static void merge_results(void *ctx, struct results *results, bool is_interrupted)
{
	client_probe_merge_results(&((struct probe_command *)ctx)->probe, results, is_interrupted);
}

static const char *scenario_name(const void *ctx, uint32_t index)
{
	const struct client_scenarios *scenarios = &((const struct probe_command *)ctx)->probe.scenarios;

	return index < scenarios->count ? scenarios->list[index].name : NULL;
}

static void print_verdicts(void *ctx, const struct check_account *account, struct verdicts *verdicts)
{
	client_probe_print(&((struct probe_command *)ctx)->probe, account, verdicts);
}

void probe_command_init(struct probe_command *command)
{
	*command = (struct probe_command){.source = {COMMAND_PROBE, command, parse_probe_option, collect_runs,
						     merge_results, print_verdicts, run_has_runaway, scenario_name,
						     announce_findings, &command->probe.selection}};
}

int probe_command_take_program(struct probe_command *command, int *argc, char **argv)
{
	int end = 1;

	while (end < *argc && strcmp(argv[end], "--") != 0)
		end++;
	command->probe.arguments = end + 1 < *argc ? argv + end + 1 : NULL;
	for (int i = end + 1; i < *argc; i++)
		if (check_argument(argv[i], text_format("word %d after --", i - end)) != 0)
			return EXIT_USAGE;
	*argc = end;
	return 0;
}

void probe_command_free(struct probe_command *command)
{
	client_probe_free(&command->probe);
	probe_file_free(&command->file);
}

int command_probe(int argc, char **argv)
{
	struct probe_command command;
	int status;

	probe_command_init(&command);
	status = probe_command_take_program(&command, &argc, argv);
	if (status == 0)
		status = run_from_source(&command.source, argc, argv);
	probe_command_free(&command);
	return status;
}
