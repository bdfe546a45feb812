#include "sim/probe/client_probe.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdcountof.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/judge/known_ids.h"
#include "sim/probe/key_words.h"
#include "sim/probe/portable_command.h"
#include "sim/probe/probe_account.h"
#include "sim/probe/probe_files.h"
#include "sim/probe/request_survey.h"
#include "sim/probe/scenario_template.h"
#include "sim/programs/live_run.h"
#include "sim/scenario/line_text.h"
#include "sim/scenario/program_clients.h"
#include "sim/stage/races/outcome_names.h"
#include "sim/stage/referenced_files.h"
#include "sim/writing/fmt/fmt.h"

#define ERROR_BYTES 2048u

/* ---- surveys ---- */

static void clear_obstacle(struct probe_obstacle *obstacle)
{
	free(obstacle->reason);
	free(obstacle->details);
	*obstacle = (struct probe_obstacle){0};
}

/* Frees the obstacle's texts, and returns false. */
static bool refuse(const struct client_probe *probe, struct collection *collection, struct probe_obstacle obstacle)
{
	if (probe->is_declared) {
		const struct scenario *scenario = probe->declared.scenario;
		const struct position at = scenario->programs[probe->declared.probed.first].at;
		char *reason = with_key_words(obstacle.reason);

		collection_error_at(collection, scenario_path_at(scenario, at), at, "cannot probe %s: %s",
				    probe->client.program.name, reason);
		free(reason);
	} else {
		collection_error(collection, probe->arguments[0], "votesim: cannot probe %s: %s", probe->arguments[0],
				 obstacle.reason);
	}
	if (obstacle.details)
		collection_error_details(collection, obstacle.details);
	clear_obstacle(&obstacle);
	return false;
}

/* Frees `written`. Returns NULL, or why there is no scenario in `set`; the caller frees that. */
static char *parse_survey(const struct client_probe *probe, struct client_scenarios written, struct scenario_set *set)
{
	char error[ERROR_BYTES], *reason = NULL;

	if (written.problem)
		reason = text_format("a scenario cannot describe %s of %s", written.problem, probe->conf);
	else if (scenario_parse(written.list->text, strlen(written.list->text), probe->survey_path, set, error,
				sizeof error))
		reason = text_copy(message_without_position(error, probe->survey_path));
	else
		referenced_files_add(set->scenarios);
	client_scenarios_free(&written);
	return reason;
}

static struct probe_obstacle survey_moment(struct client_probe *probe, enum survey_moment moment,
					   const struct run_options *options)
{
	struct scenario_set set;
	struct probe_obstacle obstacle = {
		parse_survey(probe, client_scenarios_survey(&probe->client, &probe->survey, moment), &set), NULL};

	if (obstacle.reason)
		return obstacle;
	probe->client.has_interception = live_will_intercept(set.scenarios, options->program_settings);
	if (moment == MOMENT_START)
		obstacle = client_survey_run(set.scenarios, options, probe->is_verbose, &probe->survey);
	else
		client_survey_moment(set.scenarios, options, moment, &probe->survey);
	scenario_free(&set);
	return obstacle;
}

/* Most programs need no run for this, and most others the short one. */
static char *survey_cache(struct client_probe *probe, enum repeated_event event, const struct run_options *options)
{
	static const uint32_t rounds[] = {CACHE_ROUNDS_FEW, CACHE_ROUNDS_MANY};
	bool is_decided = !probe->survey.processes.opens_files_at[event] || probe->survey.has_runaway ||
			  probe->survey.polls_with_tools;

	for (size_t i = 0; i < countof(rounds) && !is_decided; i++) {
		struct scenario_set set;
		char *reason = parse_survey(
			probe, client_scenarios_repeat(&probe->client, &probe->survey, event, rounds[i]), &set);

		if (reason)
			return reason;
		is_decided = process_survey_fill_cache(set.scenarios, options, &probe->survey.processes);
		scenario_free(&set);
	}
	return NULL;
}

/* It replaces the previous one; "" clears the line. */
static void show_activity(const struct client_probe *probe, const char *activity)
{
	if (probed_client_has_commands(&probe->client) && takes_escapes(fileno(stderr)))
		fprintf(stderr, "\r\033[K%s", activity);
}

/* Prepares the survey for the phase. False: the probe does not need that. */
static bool begin_phase(struct client_probe *probe, enum cluster_size size, enum cluster_phase phase)
{
	const struct probed_client *client = &probe->client;
	struct cluster_survey *survey = &probe->survey.cluster;

	if (phase == CLUSTER_SERVES)
		return probed_client_has_commands(client);
	if (phase == CLUSTER_VARIES_WORDS)
		return size == CLUSTER_AS_GIVEN && survey->casts->lacks_words && !survey->casts->has_newest_words;
	if (client->is_durable && survey->casts->lacks_words)
		survey->obstacle = text_format(
			"--durable would check nothing: even without a fault, the states %s (has_requests: false). "
			"--state must print the word of every request",
			survey->casts->has_newest_words ? "drop their oldest words" : "show no word");
	if (phase != CLUSTER_REBOOTS || survey->obstacle)
		return !survey->obstacle;
	if (size != CLUSTER_AS_GIVEN || !client->has_disks || !client->state || survey->casts->lacks_words)
		return false;
	show_activity(probe, "trying a reboot of all nodes");
	survey->keeps = client->is_durable ? KEEPS_ACKNOWLEDGED : KEEPS_CHECKED;
	return true;
}

static void survey_cluster(struct client_probe *probe, enum cluster_size size, const struct run_options *options)
{
	struct cluster_survey *survey = &probe->survey.cluster;

	show_activity(probe, size == CLUSTER_AS_GIVEN ? "trying the commands without faults"
						      : "trying the commands on five nodes");
	for (enum cluster_phase phase = 0; phase < CLUSTER_PHASE_COUNT && !survey->obstacle && !survey->is_broken;) {
		struct scenario_set set;

		if (!begin_phase(probe, size, phase)) {
			phase++;
			continue;
		}
		survey->obstacle = parse_survey(
			probe, cluster_scenarios_survey(&probe->client, &probe->survey, size, phase), &set);
		if (survey->obstacle)
			return;
		phase += cluster_survey_run(set.scenarios, options, size, phase, survey);
		scenario_free(&set);
	}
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

/* That of its executable or script. A command line of a shell has none, so the process that has connected stands in. */
static const char *command_word(const struct client_probe *probe)
{
	static const char starters[] =
		"@(?(ba|da|z)sh|python*([0-9.])|perl|ruby|env|stdbuf|nice|nohup|setsid|timeout|[0-9]*)";

	if (probe->is_declared)
		return probe->client.program.name;
	for (char **word = probe->arguments; *word && fnmatch("-*([a-z])[ce]", *word, FNM_EXTMATCH) != 0; word++)
		if (**word != '-' && !strchr(*word, '=') && fnmatch(starters, basename(*word), FNM_EXTMATCH) != 0)
			return *word;
	return *probe->survey.name ? probe->survey.name : probe->arguments[0];
}

static void name_program(struct client_probe *probe, const char *executable)
{
	char *end = stpcpy(probe->name, isalpha((unsigned char)*executable) ? "" : "app");

	if (probe->is_declared)
		return;
	for (const char *at = executable; *at && at < executable + PROBED_NAME_BYTES; at++)
		*end++ = isalnum((unsigned char)*at) || strchr("_.", *at) ? *at : '-';
	*end = '\0';
	for (uint32_t number = 2; has_program_named(probe->client.cluster, probe->name); number++)
		(void)snprintf(end, sizeof probe->name - (size_t)(end - probe->name), "-%u", number);
	probe->client.program.name = probe->name;
}

/* Keeps the survey of the first node, unless the program takes its role on the last. */
static void try_last_node(struct client_probe *probe, const struct run_options *options,
			  struct probe_obstacle *obstacle)
{
	struct client_survey *first = memcpy(allocate(1, sizeof *first), &probe->survey, sizeof *first);
	struct probe_obstacle on_last;

	probe->client.leads_on_last = true;
	on_last = survey_moment(probe, MOMENT_START, options);
	probe->client.leads_on_last = !on_last.reason;
	if (on_last.reason)
		probe->survey = *first;
	clear_obstacle(on_last.reason ? &on_last : obstacle);
	free(first);
}

static struct probe_obstacle survey_start(struct client_probe *probe, const struct run_options *options)
{
	struct probe_obstacle obstacle;

	show_activity(probe, "observing one instance");
	name_program(probe, "");
	obstacle = survey_moment(probe, MOMENT_START, options);
	if (probe->survey.is_unconnected && probed_client_has_commands(&probe->client)) {
		clear_obstacle(&obstacle);
		probe->client.awaits_request = true;
		obstacle = survey_moment(probe, MOMENT_START, options);
	}
	if (!obstacle.reason && probe->survey.is_tool) {
		probe->client.is_repeated = true;
		portable_command_repeat(&probe->client.program);
		obstacle = survey_moment(probe, MOMENT_START, options);
	}
	if (probe->survey.lacks_role && !probed_cluster_has_programs(probe->client.cluster))
		try_last_node(probe, options, &obstacle);
	name_program(probe, basename(command_word(probe)));
	return obstacle;
}

/* All scenarios that --only names are left out for a daemon that keeps nothing. The reboot then stands for them. */
static bool reboot_replaces_selection(const struct client_probe *probe)
{
	return !probe->survey.cluster.keeps && probe_selects_only_outages(probe->selection.only);
}

static struct probe_obstacle survey_rest(struct client_probe *probe, const struct run_options *options)
{
	/* A tool knows no other moment than its start. */
	const enum survey_moment end = probe->client.is_repeated ? MOMENT_LEAVE
				       : probe->client.active    ? MOMENT_COUNT
								 : MOMENT_REGAIN;
	const struct client_survey *survey = &probe->survey;
	struct probe_obstacle obstacle = {0};

	for (enum survey_moment moment = MOMENT_START + 1; moment < end && !obstacle.reason && !survey->has_runaway;
	     moment++)
		obstacle = survey_moment(probe, moment, options);
	for (enum repeated_event event = 0; event < REPEATED_EVENT_COUNT && !obstacle.reason; event++)
		obstacle.reason = survey_cache(probe, event, options);
	if (obstacle.reason || survey->has_runaway || !probed_client_wants_cluster(&probe->client, survey))
		return obstacle;
	if (!probe->directory && !survey->lacks_role && !probe_selects_cluster(&probe->client, probe->selection.only))
		return obstacle;
	probe->client.has_isolation = options->programs->are_isolated();
	probe->client.has_disks =
		probe->client.request && probe->client.has_interception && probe->client.has_isolation;
	if (probe->client.is_durable && !probe->client.has_disks)
		return (struct probe_obstacle){text_copy("--durable would check nothing: " NO_DISKS_TEXT), NULL};
	survey_cluster(probe, CLUSTER_AS_GIVEN, options);
	probe->survey.cluster.needs_reboot |= reboot_replaces_selection(probe);
	if (probe->client.has_default_cluster)
		survey_cluster(probe, CLUSTER_OF_FIVE, options);
	if (survey->cluster.obstacle && probed_client_has_commands(&probe->client))
		obstacle.reason = text_copy(survey->cluster.obstacle);
	return obstacle;
}

static bool run_surveys(struct client_probe *probe, const struct run_options *options, struct collection *collection)
{
	const struct client_survey *survey = &probe->survey;
	struct probe_obstacle first = survey_start(probe, options), later = {0};

	if (!survey->is_broken &&
	    (!first.reason || (survey->lacks_role && probed_client_wants_cluster(&probe->client, survey))))
		later = survey_rest(probe, options);
	show_activity(probe, "");
	if (options->stop &&
	    atomic_load(options->stop)) { /* A run that was cut short says nothing about the program. */
		clear_obstacle(&first);
		clear_obstacle(&later);
		first.reason = text_copy("votesim was interrupted during the survey, so it has written no scenario");
	} else if (later.reason || survey->cluster.has_holder || survey->cluster.disagrees ||
		   survey->cluster.is_broken || survey->cluster.obstacle) {
		clear_obstacle(&first);
		first = later;
	} else if (survey->lacks_role && !survey->cluster.has_run) {
		char *alone = first.reason;

		first.reason = text_format(
			"%s. If it waits for its peers, or one of them holds the role, pass --holders one or all",
			alone);
		free(alone);
	}
	return !first.reason || refuse(probe, collection, first);
}

/* ---- from texts to runs ---- */

static void put_repeated_option(FILE *to, const char *option, const char *const *values)
{
	for (; values && *values; values++) {
		fputs(option, to);
		put_shell_word(to, *values);
	}
}

/* Without the options for reports, which it would overwrite. The caller frees it. */
static char *reproducing_command(const struct client_probe *probe, const struct run_options *options, size_t *only_at)
{
	const char *const given[][2] = {{" --holders ", holders_name(probe->given.holders)},
					{" --agree ", probe->given.agree},
					{" --agree-until ", probe->given.agree_until},
					{" --grace ", probe->grace},
					{" --setup ", probe->given.setup},
					{" --request ", probe->given.request},
					{" --state ", probe->given.state}};
	struct text_stream text;
	FILE *to = text_open(&text);

	put_votesim(to, options->strict ? "probe -v --strict" : "probe -v");
	if (probe->given.program.checks_exits)
		fputs(" --check-exits", to);
	if (probe->given.is_durable)
		fputs(" --durable", to);
	known_ids_print(options->known, to);
	put_repeated_option(to, " --log ", probe->given.program.logs);
	put_repeated_option(to, " --active ", probe->given.active);
	put_repeated_option(to, " --inactive ", probe->given.inactive);
	for (size_t i = 0; i < countof(given); i++)
		if (given[i][1]) {
			fputs(given[i][0], to);
			put_shell_word(to, given[i][1]);
		}
	*only_at = (size_t)ftell(to);
	if (probe->conf) {
		fputc(' ', to);
		put_shell_word(to, probe->conf);
	}
	fputs(probe->is_declared ? "" : " --", to);
	for (char **argument = probe->arguments; *argument && !probe->is_declared; argument++) {
		fputc(' ', to);
		put_shell_word(to, *argument);
	}
	return text_close(&text);
}

static void format_text(const struct client_probe *probe, struct client_scenario *written)
{
	char *text = fmt_layout(written->text);

	if (!text) /* the parser reports why */
		return;
	free(written->text);
	written->text = probe->directory ? text_format(PROBE_FILE_HEADER "%s", written->name, text) : text_copy(text);
	free(text);
}

const char *client_probe_broken_scenario(const struct client_probe *probe)
{
	if (probe->survey.is_broken && probe->scenarios.count)
		return probe->scenarios.list->name;
	return probe->survey.cluster.is_broken && probe_selects_cluster(&probe->client, probe->selection.only)
		       ? PROBE_CLUSTER_START
		       : NULL;
}

/* A failure without any fault would pass for a milder one that is accepted in the selected scenarios. */
static bool is_selected(const struct client_probe *probe, const struct client_scenario *scenario)
{
	const char *name = scenario->name, *broken = client_probe_broken_scenario(probe);

	if (!broken && probe->survey.cluster.casts->fails_without_fault &&
	    probe_selects_cluster(&probe->client, probe->selection.only))
		broken = PROBE_CLUSTER_START;
	if (scenario->flags & IS_REBOOT && reboot_replaces_selection(probe))
		return true;
	return probe_selects(probe->selection.only, name) || (broken && strcmp(name, broken) == 0);
}

/* One that --only leaves out is only checked, because -o writes it. */
static bool add_run(const struct client_probe *probe, const struct run_options *options,
		    struct client_scenario *written, struct collection *collection)
{
	struct scenario_set *set = &collection->sets[collection->set_count];
	char *path = probe_file_path(probe->directory, written->name), error[ERROR_BYTES];
	size_t only_at = 0;

	format_text(probe, written);
	if (scenario_parse(written->text, strlen(written->text), path, set, error, sizeof error)) {
		free(path); /* the cluster does not allow one of its steps */
		return refuse(probe, collection, (struct probe_obstacle){text_copy(error), NULL});
	}
	if (!written->is_selected) {
		scenario_free(set);
		free(path);
		return true;
	}
	written->command = probe->directory ? NULL : reproducing_command(probe, options, &only_at);
	written->generated = (struct generated_scenario){written->text, written->command, only_at};
	set->scenarios->generated = &written->generated;
	if (probe->selection.outcome)
		outcome_select(set->scenarios, probe->selection.outcome, &collection->outcomes);
	collection->set_count++;
	collection->files[collection->file_count++] = path;
	collection->runs[collection->run_count++] = set->scenarios;
	return true;
}

static bool add_runs(struct client_probe *probe, const struct run_options *options, struct collection *collection)
{
	struct client_scenarios *written = &probe->scenarios;

	probe->client.declared = &probe->declared;
	*written = client_scenarios_write(&probe->client, &probe->survey);
	collection->sets = allocate(written->count, sizeof *collection->sets);
	collection->files = allocate(written->count, sizeof *collection->files);
	collection->runs = allocate(written->count, sizeof(const struct scenario *));
	for (struct client_scenario *each = written->list; each < written->list + written->count; each++) {
		each->is_selected = is_selected(probe, each);
		if ((probe->directory || each->is_selected) && !add_run(probe, options, each, collection))
			return false;
	}
	if (!collection->run_count && probe->survey.cluster.obstacle &&
	    probe_selects_cluster(&probe->client, probe->selection.only))
		return refuse(probe, collection,
			      (struct probe_obstacle){text_format("it cannot run as several instances: %s",
								  probe->survey.cluster.obstacle),
						      NULL});
	return true;
}

bool client_probe_collect(struct client_probe *probe, const struct run_options *options,
			  struct collection *collection)
{
	probe->options = options;
	if (probe->selection.only)
		probe->selection.only =
			outcome_split(probe->selection.only, &collection->outcomes, &probe->selection.outcome);
	probe->survey_path = probe_file_path(probe->directory, PROBE_PREFIX "survey");
	return run_surveys(probe, options, collection) && add_runs(probe, options, collection);
}

/* ---- results ---- */

/* With requests, a real daemon's runs take minutes. The id of a finding depends on all of them, but its rule does not. */
void client_probe_announce(struct client_probe *probe, const struct run_result *result,
			   const struct verdicts *verdicts)
{
	const char *before = verdicts->progress_runs ? "\n" : "";

	for (uint32_t i = 0; i < result->verdict_count && probed_client_has_commands(&probe->client); i++) {
		const struct verdict *verdict = &result->verdicts[i];
		const size_t rule = strcspn(verdict->id, ":"), length = strcspn(verdict->came, "\n");
		const uint32_t known = probe->announced.count;
		char *line;

		if (!rule || !verdict_fails(verdict) || verdict->cause_plus_one ||
		    texts_number(&probe->announced, verdict->id, rule) < known)
			continue;
		line = text_format("found %.*s in %s: %.*s", (int)rule, verdict->id, result->scenario->name,
				   (int)length - (length && strchr(":;", verdict->came[length - 1])), verdict->came);
		fputs(before, verdicts->out);
		put_printable(verdicts->out, line);
		fputc('\n', verdicts->out);
		(void)fflush(verdicts->out);
		free(line);
		before = "";
	}
}

/* The advice to step down would mislead if the program does, and --inactive has a typo. */
static void explain_unprinted_texts(const struct client_probe *probe, struct run_result *result)
{
	const char *const *inactive = probe->client.inactive;
	uint32_t i = 0;

	while (inactive && inactive[i] && i < PROBE_TEXTS_MAX && probe->evidence.printed_inactive >> i & 1)
		i++;
	for (struct verdict *each = result->verdicts;
	     inactive && inactive[i] && each && each < result->verdicts + result->verdict_count; each++) {
		const char *text = line_text_regex(inactive[i]) ? line_text_regex(inactive[i]) : inactive[i];
		char *why;

		if (each->expectation != EXPECTED_NEEDS_QUORUM && each->rule != RULE_TWO_HOLDERS)
			continue;
		why = text_format("no run printed \"%.*s\": compare %s with the output. Otherwise: %s",
				  (int)utf8_cut(text, strlen(text), 32), text,
				  probe->given.inactive ? "--inactive" : "'until'", each->why);
		(void)snprintf(each->why, sizeof each->why, "%.*s",
			       (int)utf8_cut(why, strlen(why), sizeof each->why - 1), why);
		memset(each->why_ids, 0, sizeof each->why_ids);
		free(why);
	}
}

static void note_run(struct client_probe *probe, const struct run_result *result)
{
	struct client_scenario *scenario = probe->scenarios.list;

	while (&scenario->generated != result->scenario->generated)
		scenario++;
	ALWAYS(scenario < probe->scenarios.list + probe->scenarios.count);
	scenario->has_run = true;
	probe_evidence_add(&probe->evidence, result, scenario->flags);
}

void client_probe_merge_results(struct client_probe *probe, struct results *results, bool is_interrupted)
{
	bool has_failed = is_interrupted;

	for (uint32_t i = 0; i < results->count; i++) {
		note_run(probe, &results->runs[i]);
		has_failed |= results->runs[i].failures || results->runs[i].not_executed;
	}
	probe->evidence.is_interrupted |= is_interrupted && results->unrun_count;
	for (uint32_t i = 0; i < results->count; i++)
		explain_unprinted_texts(probe, &results->runs[i]);
	probe_findings_merge(&probe->findings, results);
	probe_account_fill(&results->account, probe, &probe->evidence);
	probe_selection_excuse(&results->account, probe, has_failed);
	if (probe->is_declared)
		account_use_key_words(&results->account, &probe->declared.memory);
}

void client_probe_print(struct client_probe *probe, const struct check_account *account, struct verdicts *verdicts)
{
	struct text_stream limits;
	char *shown;

	probe_findings_print(&probe->findings, verdicts, command_word(probe), probe->evidence.is_interrupted);
	if (verdicts->verbose)
		probe_evidence_print_statistics(verdicts->out, &probe->evidence, &probe->client, account);
	probe_evidence_print_limits(text_open(&limits), &probe->evidence, &probe->client, &probe->survey, account);
	shown = probe->is_declared ? with_key_words(text_close(&limits)) : text_copy(text_close(&limits));
	(void)fputs(shown, verdicts->out);
	free(shown);
	free(limits.text);
}

void client_probe_free(struct client_probe *probe)
{
	free(probe->client.conf_path);
	free(probe->survey_path);
	free(probe->survey.cluster.obstacle);
	free(probe->findings.list);
	texts_free(&probe->announced);
	declared_claims_free(&probe->declared);
	client_scenarios_free(&probe->scenarios);
	portable_command_free(&probe->client.program);
}
