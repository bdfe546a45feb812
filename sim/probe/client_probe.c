#include "sim/probe/client_probe.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/judge/known_ids.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/probe/file_watch.h"
#include "sim/probe/portable_command.h"
#include "sim/probe/probe_files.h"
#include "sim/scenario/program_clients.h"
#include "sim/stage/referenced_files.h"
#include "sim/writing/fmt/fmt.h"

#define ERROR_BYTES 2048u

/* ---- surveys ---- */

/* Frees the obstacle's texts, and returns false. */
static bool refuse(const struct client_probe *probe, struct collection *collection, struct probe_obstacle obstacle)
{
	collection_error(collection, probe->arguments[0], "votesim: cannot probe %s: %s", probe->arguments[0],
			 obstacle.reason);
	if (obstacle.details)
		collection_error_details(collection, obstacle.details);
	free(obstacle.reason);
	free(obstacle.details);
	return false;
}

static bool run_survey(struct client_probe *probe, enum survey_moment moment, const struct run_options *options,
		       struct collection *collection)
{
	struct client_scenarios written = client_scenarios_survey(&probe->client, &probe->survey, moment);
	char error[ERROR_BYTES], *path = probe_file_path(probe->directory, written.list->name);
	struct probe_obstacle obstacle = {0};
	struct scenario_set set;

	if (written.problem) {
		obstacle.reason = text_format("a scenario cannot describe %s of %s", written.problem, probe->conf);
	} else if (scenario_parse(written.list->text, strlen(written.list->text), path, &set, error, sizeof error)) {
		obstacle.reason = text_copy(message_without_position(error, path));
	} else {
		referenced_files_add(set.scenarios);
		if (moment == MOMENT_START)
			obstacle = client_survey_run(set.scenarios, options, probe->is_verbose, &probe->survey);
		else
			client_survey_moment(set.scenarios, options, moment, &probe->survey);
		scenario_free(&set);
	}
	free(path);
	client_scenarios_free(&written);
	return !obstacle.reason || refuse(probe, collection, obstacle);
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

static void name_program(struct client_probe *probe, const char *executable)
{
	char *end = stpcpy(probe->name, isalpha((unsigned char)*executable) ? "" : "app");

	for (const char *at = executable; *at; at++)
		*end++ = isalnum((unsigned char)*at) || strchr("_.", *at) ? *at : '-';
	*end = '\0';
	for (uint32_t number = 2; has_program_named(probe->client.cluster, probe->name); number++)
		(void)snprintf(end, sizeof probe->name - (size_t)(end - probe->name), "-%u", number);
	probe->client.program.name = probe->name;
}

static struct file_watch *watch_shared_directories(const struct client_probe *probe)
{
	const struct scenario *cluster = probe->client.cluster;
	const char *base = probe->directory ? probe->directory : ".";
	struct file_watch *watch = file_watch_open();

	file_watch_add(watch, ".");
	if (probe->directory)
		file_watch_add(watch, probe->directory);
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

static bool run_surveys(struct client_probe *probe, const struct run_options *options, struct collection *collection)
{
	const struct client_survey *survey = &probe->survey;
	struct file_watch *watch = watch_shared_directories(probe);
	bool is_possible;

	name_program(probe, "");
	is_possible = run_survey(probe, MOMENT_START, options, collection);
	if (is_possible && survey->is_tool) {
		probe->client.is_repeated = true;
		portable_command_repeat(&probe->client.program);
		is_possible = run_survey(probe, MOMENT_START, options, collection);
	}
	name_program(probe, survey->name);
	/* A tool knows no other moment than its start. */
	for (enum survey_moment moment = MOMENT_START + 1;
	     moment < (probe->client.is_repeated ? MOMENT_LEAVE : MOMENT_COUNT); moment++)
		if (is_possible && !survey->is_broken && !survey->has_runaway)
			is_possible = run_survey(probe, moment, options, collection);
	probe->uses_shared_files = file_watch_close(watch);
	return is_possible;
}

/* ---- from texts to runs ---- */

/* Without the options for reports, which it would overwrite. The caller frees it. */
static char *reproducing_command(const struct client_probe *probe, const struct run_options *options,
				 const char *name)
{
	const char *const given[][2] = {{" --active ", probe->client.active},
					{" --inactive ", probe->client.inactive},
					{" --grace ", probe->grace},
					{" --only ", name},
					{" ", probe->conf}};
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
	for (char **argument = probe->arguments; *argument; argument++) {
		fputc(' ', to);
		put_shell_word(to, *argument);
	}
	return text_close(&text);
}

static bool format_text(const struct client_probe *probe, struct client_scenario *written,
			struct collection *collection)
{
	char *path = probe_file_path(probe->directory, written->name), error[ERROR_BYTES], *text;
	size_t size;
	const bool is_valid =
		fmt_text(written->text, strlen(written->text), path, &text, &size, error, sizeof error) == FMT_DONE;

	free(path);
	if (!is_valid) /* the cluster does not allow one of its steps */
		return refuse(probe, collection, (struct probe_obstacle){text_copy(error), NULL});
	free(written->text);
	written->text = probe->directory ? text_format(PROBE_FILE_HEADER "%s", written->name, text) : text_copy(text);
	free(text);
	return true;
}

static void add_run(const struct client_probe *probe, const struct run_options *options,
		    struct client_scenario *written, struct collection *collection)
{
	struct scenario_set *set = &collection->sets[collection->set_count++];
	char *path = probe_file_path(probe->directory, written->name), error[ERROR_BYTES];

	collection->files[collection->file_count++] = path;
	written->command = probe->directory ? NULL : reproducing_command(probe, options, written->name);
	written->generated = (struct generated_scenario){written->text, written->command};
	ALWAYS_GETS(scenario_parse(written->text, strlen(written->text), path, set, error, sizeof error) == 0);
	set->scenarios->generated = &written->generated;
	collection->runs[collection->run_count++] = set->scenarios;
}

static bool add_runs(struct client_probe *probe, const struct run_options *options, struct collection *collection)
{
	struct client_scenarios *written = &probe->scenarios;

	*written = client_scenarios_write(&probe->client, &probe->survey);
	collection->sets = allocate(written->count, sizeof *collection->sets);
	collection->files = allocate(written->count, sizeof *collection->files);
	collection->runs = allocate(written->count, sizeof(const struct scenario *));
	for (struct client_scenario *each = written->list; each < written->list + written->count; each++) {
		const bool is_selected = !probe->only || fnmatch(probe->only, each->name, 0) == 0 ||
					 fnmatch(probe->only, each->name + strlen(PROBE_PREFIX), 0) == 0;

		if ((is_selected || probe->directory) && !format_text(probe, each, collection))
			return false;
		if (is_selected)
			add_run(probe, options, each, collection);
	}
	return true;
}

bool client_probe_collect(struct client_probe *probe, const struct run_options *options,
			  struct collection *collection)
{
	return run_surveys(probe, options, collection) && add_runs(probe, options, collection);
}

/* ---- results ---- */

void client_probe_merge_results(struct client_probe *probe, struct results *results)
{
	for (uint32_t i = 0; i < results->count; i++)
		probe_evidence_add(&probe->evidence, &results->runs[i]);
	probe_findings_merge(&probe->findings, results);
}

const char *client_probe_missing_evidence(const struct client_probe *probe)
{
	return probe->client.active && !probe->evidence.losses && !probe->only
		       ? "the role of --active was never tested"
		       : NULL;
}

void client_probe_print(struct client_probe *probe, struct verdicts *verdicts)
{
	const char *connected = probe->survey.name;
	const bool is_wrapped = strncmp(basename(probe->arguments[0]), connected, strlen(connected)) != 0;

	probe_findings_print(&probe->findings, verdicts, is_wrapped ? probe->name : probe->arguments[0]);
	probe_evidence_print(verdicts->out, &probe->evidence, &probe->client, &probe->survey, &probe->scenarios);
}

void client_probe_free(struct client_probe *probe)
{
	free(probe->client.conf_path);
	free(probe->findings.list);
	client_scenarios_free(&probe->scenarios);
	portable_command_free(&probe->client.program);
}
