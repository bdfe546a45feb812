#include "sim/command/project/project_job.h"

#include <fnmatch.h>
#include <glob.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/command/commands.h"
#include "sim/command/cores.h"
#include "sim/command/interrupt.h"
#include "sim/command/overwrite.h"
#include "sim/command/run/run_update.h"
#include "sim/report/code/source_manifest.h"

void project_job_init(struct project_job *job)
{
	*job = (struct project_job){.directory = RESULTS_DIRECTORY};
	probe_command_init(&job->probe);
	run_command_init(&job->parts[PART_PROBE].command, &job->probe.source, &job->outputs);
	run_command_init(&job->parts[PART_SCENARIOS].command, NULL, &job->outputs);
	job->parts[PART_SCENARIOS].command.jobs = usable_cores();
	job->parts[PART_REAL_CORE].is_wanted = true;
}

char *project_job_text(struct project_job *job, const char *format, ...)
{
	va_list arguments;
	char *text, *kept;

	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&text, format, arguments) >= 0);
	va_end(arguments);
	kept = arena_text(&job->memory, text);
	free(text);
	return kept;
}

void project_job_use_directory(struct project_job *job, const char *directory)
{
	const struct option_given outputs[] = {
		{.option = OPTION_JUNIT, .text = project_job_text(job, "%s/junit.xml", directory)},
		{.option = OPTION_REPORT, .text = directory},
		{.option = OPTION_COVERAGE, .text = project_job_text(job, "%s/coverage", directory)}};

	for (size_t i = 0; i < countof(outputs); i++)
		ALWAYS_GETS(job_outputs_option(&job->outputs, &outputs[i]) == 0);
}

/* ---- before anything runs ---- */

static bool names_scenario(const struct collection *collection, const char *pattern)
{
	for (uint32_t i = 0; i < collection->run_count; i++)
		if (fnmatch(pattern, collection->runs[i]->name, 0) == 0)
			return true;
	return false;
}

/* The names of probe's scenarios have a prefix. Each part runs only if a pattern of --only is left for it. */
static int divide_selection(struct project_job *job)
{
	struct job_part *probe = &job->parts[PART_PROBE], *scenarios = &job->parts[PART_SCENARIOS];
	struct selection *selection = &scenarios->command.selection;
	const char **only = &job->probe.probe.selection.only;
	uint32_t kept = 0;

	if (!selection->name_count || job->probe.probe.arguments)
		return 0;
	for (uint32_t i = 0; i < selection->name_count; i++) {
		const char *pattern = selection->names[i];
		const bool is_of_probe =
			probe->is_wanted && strncmp(pattern, PROBE_PREFIX, strlen(PROBE_PREFIX)) == 0;

		if (is_of_probe && *only)
			return usage_error("--only takes one pattern for probe's scenarios: use * and ?");
		if (is_of_probe)
			*only = pattern;
		if (!is_of_probe || names_scenario(&scenarios->collection, pattern))
			selection->names[kept++] = pattern;
	}
	if (kept && !scenarios->is_wanted)
		return usage_error(
			"--only: the project has no scenario '%s': those of probe begin with '" PROBE_PREFIX "'",
			selection->names[0]);
	selection->name_count = kept;
	probe->is_wanted = *only != NULL;
	scenarios->is_wanted = kept > 0;
	return 0;
}

static int select_scenarios(struct project_job *job, bool updates)
{
	struct job_part *part = &job->parts[PART_SCENARIOS];

	part->command.update = job->updates;
	part->command.shard.may_be_empty = job->parts[PART_PROBE].is_wanted;
	return part->is_wanted ? run_command_select(&part->command, part->operands, part->operand_count, updates,
						    &part->collection)
			       : 0;
}

/* The updated files are read like any others. */
static int update_scenarios(struct project_job *job)
{
	struct job_part *part = &job->parts[PART_SCENARIOS];
	int status, selected;

	part->command.options.stop = interrupt_stops();
	status = update_files(&part->collection, &part->command.options, !job->names_scenarios, stdout);
	collection_free(&part->collection);
	collect_all(&part->collection, part->operands, part->operand_count, job->names_scenarios);
	selected = select_scenarios(job, false);
	return status ? status : selected;
}

/* What earlier steps of a CI job have measured, such as unit tests. The results of another job are left out. */
static void find_coverage_inputs(struct project_job *job)
{
	static const char *const patterns[] = {"*.info", "*/coverage"};
	struct coverage_files *files = &job->outputs.coverage;
	glob_t found = {0};

	if (strpbrk(job->directory, "*?[\\"))
		return;
	for (size_t i = 0; i < countof(patterns); i++)
		(void)glob(project_job_text(job, "%s/%s", job->directory, patterns[i]), i ? GLOB_APPEND : 0, NULL,
			   &found);
	files->inputs = (char **)arena_take(&job->memory, found.gl_pathc, sizeof *files->inputs);
	for (size_t i = 0; i < found.gl_pathc; i++)
		if (access(project_job_text(job, "%s/../index.html", found.gl_pathv[i]), F_OK) != 0)
			files->inputs[files->input_count++] = project_job_text(job, "%s", found.gl_pathv[i]);
	globfree(&found);
}

/* Errors are in the collection of the scenarios. */
static int read_inputs(struct project_job *job)
{
	struct job_part *part = &job->parts[PART_SCENARIOS];
	const struct run_command *probe = &job->parts[PART_PROBE].command;
	int status;

	job->is_partial |=
		part->command.selection.name_count || part->command.shard.count > 1 || probe->shard.count > 1;
	project_apply(job, &part->collection);
	if (part->collection.mistakes)
		return EXIT_USAGE;
	if (job->updates && (status = update_check_paths(part->operands, part->operand_count)) != 0)
		return status;
	if (part->is_wanted)
		collect_all(&part->collection, part->operands, part->operand_count, job->updates);
	if (part->collection.mistakes)
		return EXIT_USAGE;
	if ((status = divide_selection(job)) != 0 || (status = select_scenarios(job, job->updates)) != 0)
		return status;
	find_coverage_inputs(job);
	project_check_programs(job, &part->collection);
	if (part->collection.mistakes)
		return EXIT_USAGE;
	return job->project.count ? check_users(&(const struct scenario *){job->project.scenarios}, 1) : 0;
}

/* Even a job that is killed must not leave the results of an earlier one, which may have passed. */
static void remove_earlier_results(struct project_job *job)
{
	static const char *const names[] = {"junit.xml",
					    "index.html",
					    "coverage/coverage.html",
					    "coverage/coverage.json",
					    "coverage/cobertura.xml",
					    "coverage/lcov.info",
					    ("coverage/" SOURCE_MANIFEST),
					    ("coverage/" CODE_COVERAGE_PAGE)};

	for (size_t i = 0; i < countof(names); i++) {
		const char *path = project_job_text(job, "%s/%s", job->directory, names[i]);

		if (!overwrite_refusal(path))
			(void)unlink(path);
	}
}

/* ---- the parts ---- */

static bool has_runs(const struct job_part *part)
{
	return part->is_wanted && (part->collection.run_count || part->collection.skipped_count);
}

/* The last line is the summary. */
static void keep_printed_text(struct job_part *part, char *text)
{
	char *last = text + strlen(text);

	last -= last > text;
	while (last > text && last[-1] != '\n')
		last--;
	part->summary = text_copy(last);
	*last = '\0';
	part->notes = text;
}

static int run_part(struct project_job *job, struct job_part *part)
{
	struct run_command *command = &part->command;
	struct results *results = &job->outputs.results;
	struct text_stream printed;
	FILE *kept = text_open(&printed);
	int status;

	command->quiet = !job->is_verbose;
	run_command_begin(command);
	for (const struct job_part *earlier = job->parts; earlier < part; earlier++)
		command->verdicts.limits_told |= earlier->command.verdicts.limits_told;
	if (!job->is_verbose)
		command->verdicts.out = kept;
	job->outputs.failure = NULL;
	part->first_result = results->count;
	part->has_run = run_command_execute(command, &part->collection, &status);
	part->end_result = results->count;
	if (part->has_run) {
		run_command_print_findings(command);
		command->verdicts.out = kept;
		command->verdicts.known = NULL; /* an id may match in another part */
		verdicts_end(&command->verdicts);
	}
	keep_printed_text(part, text_close(&printed));
	return status;
}

static bool is_interrupted(void)
{
	return atomic_load(interrupt_stops()) != 0;
}

/* probe has its own entries for the same claims. */
static void add_claims_of_scenarios(struct results *results, const struct job_part *part)
{
	struct check_account own = {0};

	check_account_add_runs(&own, results->runs + part->first_result, part->end_result - part->first_result);
	for (uint32_t i = 0; i < own.count; i++)
		if (!check_account_find(&results->account, own.entries[i].id))
			check_account_add(&results->account, own.entries[i]);
	check_account_free(&own);
}

static int worse(int one, int other)
{
	return one > other ? one : other;
}

static bool stops_early(const struct project_job *job, int status)
{
	return is_interrupted() || (status && job->parts[PART_SCENARIOS].command.fail_fast);
}

static int run_parts(struct project_job *job)
{
	struct job_part *probe = &job->parts[PART_PROBE], *scenarios = &job->parts[PART_SCENARIOS];
	struct results *results = &job->outputs.results;
	int status = has_runs(probe) ? run_part(job, probe) : 0;

	if (!has_runs(scenarios))
		return status;
	if (stops_early(job, status)) {
		for (uint32_t i = 0; i < scenarios->collection.run_count; i++)
			results_skip(results, (struct skipped_run){
						      scenarios->collection.runs[i],
						      is_interrupted() ? "votesim was interrupted"
								       : "--fail-fast stopped at the first failure"});
		return status;
	}
	status = worse(status, run_part(job, scenarios));
	if (results->count > scenarios->first_result)
		add_claims_of_scenarios(results, scenarios);
	if (stops_early(job, status) || !job->parts[PART_REAL_CORE].is_wanted)
		return status;
	status = worse(status, real_core_part_prepare(job));
	if (has_runs(&job->parts[PART_REAL_CORE]))
		status = worse(status, run_part(job, &job->parts[PART_REAL_CORE]));
	real_core_part_end(job);
	return status;
}

/* ---- after the runs ---- */

static bool has_failure(const struct results *results, enum job_failure_kind kind)
{
	for (uint32_t i = 0; i < results->failure_count; i++)
		if (results->failures[i].kind == kind)
			return true;
	return false;
}

static int finish_job(struct project_job *job, int status)
{
	struct job_outputs *outputs = &job->outputs;
	const char *path = job->project.project     ? PROJECT_FILE
			   : outputs->results.count ? outputs->results.runs->scenario->path
						    : job->directory;

	if (is_interrupted() && !has_failure(&outputs->results, JOB_INTERRUPTED))
		job_outputs_fail(outputs,
				 (struct job_failure){JOB_INTERRUPTED, "all runs end", path,
						      text_copy("votesim was interrupted")},
				 NULL);
	if (stops_early(job, status)) /* Its figures would look like those of a whole job. */
		job_outputs_drop_coverage(outputs);
	if (job->is_partial)
		(void)job_outputs_drop_thresholds(outputs);
	else if (status == EXIT_HELD && !is_interrupted()) /* A failure is often why something was not checked. */
		due_claims_check(job);
	status = worse(status, job_outputs_check_coverage(outputs, path));
	status = worse(status, outputs->results.failure_count ? EXIT_FAILED : EXIT_HELD);
	status = worse(status, job_outputs_close(outputs));
	job_summary_print(job, status);
	return status;
}

static int survey_and_run(struct project_job *job)
{
	struct job_part *probe = &job->parts[PART_PROBE], *scenarios = &job->parts[PART_SCENARIOS];
	int status = job->updates && scenarios->is_wanted ? update_scenarios(job) : 0;

	probe->command.shard.may_be_empty = has_runs(scenarios);
	if (status == 0 && probe->is_wanted)
		status = run_command_generate(&probe->command, probe->operands, probe->operand_count,
					      &probe->collection);
	return status ? status : finish_job(job, run_parts(job));
}

int project_job_run(struct project_job *job)
{
	int status = read_inputs(job);

	job_reproduces_with(job);
	if (status == 0) {
		remove_earlier_results(job);
		status = job_outputs_open(&job->outputs);
	}
	if (status == 0)
		status = survey_and_run(job);
	for (const struct job_part *part = job->parts; part < job->parts + JOB_PART_COUNT; part++)
		if (part->collection.mistakes) {
			if (!job->outputs.is_open)
				remove_earlier_results(job);
			job_outputs_drop_coverage(&job->outputs);
			status = job_outputs_write_mistakes(&job->outputs, &part->collection);
		}
	job_reproduces_with(NULL);
	return status;
}

void project_job_free(struct project_job *job)
{
	job_outputs_free(&job->outputs);
	for (struct job_part *part = job->parts; part < job->parts + JOB_PART_COUNT; part++) {
		if (part != &job->parts[PART_REAL_CORE]) /* that is a shallow copy */
			run_command_free(&part->command);
		collection_free(&part->collection);
		free(part->notes);
		free(part->summary);
	}
	probe_command_free(&job->probe);
	scenario_free(&job->project);
	free(job->real_core_note);
	free(job->real_core_copies);
	free((void *)job->originals);
	arena_free(job->memory.blocks);
}
