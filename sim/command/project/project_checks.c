/* What a job takes from the project file, and the errors that it can find before anything runs. */
#include <errno.h>
#include <fnmatch.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/program_lookup.h"
#include "sim/command/commands.h"
#include "sim/command/project/project_job.h"
#include "sim/counters/counter_layout.h"
#include "sim/counters/program_modules.h"
#include "sim/judge/known_ids.h"
#include "sim/stage/findings/finding_ids.h"
#include "sim/stage/referenced_files.h"

/* ---- the key `test` ---- */

static void apply_known(struct project_job *job, struct placed_text id, struct collection *errors)
{
	const struct option_given given = {.option = OPTION_KNOWN, .text = id.text};
	const char *nearest = NULL;

	if (!(strchr(id.text, ':') ? finding_id_is_valid(id.text)
				   : finding_id_is_whole_kind(id.text) ||
					     known_ids_add(&(struct known_ids){0}, id.text, &nearest)))
		collection_error_at(errors, PROJECT_FILE, id.at, "known: nothing has the id '%s': %s%s%s", id.text,
				    nearest ? "did you mean '"
					    : "copy it from the line 'accept', or from 'votesim rules'",
				    nearest ? nearest : "", nearest ? "'?" : "");
	else if (run_command_option(&job->parts[PART_PROBE].command, &given) != 0 ||
		 run_command_option(&job->parts[PART_SCENARIOS].command, &given) != 0)
		collection_error_at(errors, PROJECT_FILE, id.at, "known: too many ids: list findings in a baseline");
}

/* A threshold among the inputs of the CI action wins. */
static void apply_thresholds(struct project_job *job, struct placed_texts thresholds, struct collection *errors)
{
	struct coverage_minimum *minimum = &job->outputs.coverage.minimum;
	const struct coverage_minimum given = *minimum;
	char message[1024];

	for (uint32_t i = 0; i < thresholds.count; i++)
		if (!job_outputs_add_minimum(&job->outputs, thresholds.list[i].text, message, sizeof message))
			collection_error_at(errors, PROJECT_FILE, thresholds.list[i].at, "coverage_min: %s", message);
	for (uint32_t i = 0; i < COVERAGE_MEASURES; i++)
		if (given.asked[i])
			minimum->permille[i] = given.permille[i];
}

static void apply_scenarios(struct project_job *job, struct placed_texts paths, struct collection *errors)
{
	struct job_part *part = &job->parts[PART_SCENARIOS];

	part->operands = (char **)arena_take(&job->memory, paths.count, sizeof *part->operands);
	for (uint32_t i = 0; i < paths.count; i++) {
		part->operands[part->operand_count++] = project_job_text(job, "%s", paths.list[i].text);
		if (access(paths.list[i].text, F_OK) != 0)
			collection_error_at(errors, PROJECT_FILE, paths.list[i].at,
					    "scenarios: %s: %s: write a path relative to this file",
					    paths.list[i].text, strerror(errno));
	}
	part->is_wanted = paths.count > 0;
}

static void apply_probe(struct project_job *job, const struct project_settings *settings, struct collection *errors)
{
	struct job_part *part = &job->parts[PART_PROBE];

	part->is_wanted = true;
	part->operands = (char **)arena_take(&job->memory, 1, sizeof *part->operands);
	part->operands[0] = project_job_text(job, PROJECT_FILE);
	part->operand_count = 1;
	part->command.baseline.path = settings->baseline.text;
	part->command.baseline.updates = job->updates && settings->baseline.text;
	if (settings->baseline.text && !job->updates && access(settings->baseline.text, F_OK) != 0)
		collection_error_at(errors, PROJECT_FILE, settings->baseline.at,
				    "baseline: %s: %s: write it with 'votesim test --update'",
				    settings->baseline.text, strerror(errno));
}

static void apply_settings(struct project_job *job, const struct project_settings *settings,
			   struct collection *errors)
{
	const bool has_paths = job->parts[PART_SCENARIOS].is_wanted;

	job->parts[PART_PROBE].command.known.is_of_project = true;
	job->parts[PART_PROBE].command.options.known = &job->parts[PART_PROBE].command.known;
	for (uint32_t i = 0; i < settings->known.count; i++)
		apply_known(job, settings->known.list[i], errors);
	for (uint32_t i = 0; i < settings->coverage_exclude.count; i++)
		(void)code_coverage_add_exclusion(settings->coverage_exclude.list[i].text);
	apply_thresholds(job, settings->coverage_min, errors);
	if (!has_paths && !job->has_only_probe)
		apply_scenarios(job, settings->scenarios, errors);
	if (settings->probe.text && !settings->has_programs)
		collection_error_at(errors, PROJECT_FILE, settings->probe.at,
				    "probe: there is no program '%s': add it under 'programs'", settings->probe.text);
	if (settings->has_programs && !settings->is_probe_off && !job->parts[PART_PROBE].is_wanted &&
	    (!has_paths || job->has_inputs))
		apply_probe(job, settings, errors);
	if (!job->parts[PART_PROBE].is_wanted && !job->parts[PART_SCENARIOS].is_wanted)
		collection_error_at(
			errors, PROJECT_FILE, (struct position){1, 1},
			"there is nothing to test: add 'test: {scenarios: [tests]}', or a program to probe");
}

void project_apply(struct project_job *job, struct collection *errors)
{
	struct scenario_errors found;

	if (access(PROJECT_FILE, F_OK) != 0)
		return;
	if (scenario_read_request(&(struct read_request){PROJECT_FILE, .nameless = NAMELESS_IS_PROJECT},
				  &job->project, &found) != 0)
		collection_add_errors(errors, PROJECT_FILE, &found);
	else
		apply_settings(job, job->project.project, errors);
}

/* ---- programs ---- */

struct program_survey {
	struct collection *errors;
	struct texts seen, modules;
	bool has_program, has_script;
};

static bool is_shell_script(const char *path)
{
	char start[128] = "";

	(void)read_file_once(path, start, sizeof start);
	start[strcspn(start, "\n")] = '\0';
	return strncmp(start, "#!", 2) == 0 && strstr(start, "sh");
}

/* Any word of a command may name the program, as after `env` or in a line for the shell. */
static void add_words(struct program_survey *survey, const char *directory, const char *argument)
{
	char *words = text_copy(argument);

	for (char *rest = words, *word; (word = strsep(&rest, SHELL_SEPARATORS));) {
		char *path = text_format("%s/%s", *word == '/' ? "" : directory, word);

		if (*word)
			program_modules_add(&survey->modules, directory, word);
		survey->has_script |= *word && (fnmatch("*.sh", word, 0) == 0 || is_shell_script(path));
		free(path);
	}
	free(words);
}

/* A scenario's own program may be made by an earlier step, unless it starts at boot. */
static void check_program(struct program_survey *survey, const struct scenario *scenario,
			  const struct scenario_program *program, bool needs_modules)
{
	const char *command = program->arguments[0];
	char *directory = beside_scenario(scenario, program->directory ? program->directory : ".");
	char *path = text_format("%s/%s", directory, command);
	const bool must_exist =
		program->name && (program->boots || position_file(program->at) || is_project_path(scenario->path));

	survey->has_program = true;
	if (must_exist && *command != '/' && strchr(command, '/') && access(path, X_OK) != 0 &&
	    !survey->errors->mistakes)
		collection_error_at(survey->errors, scenario_path_at(scenario, program->at), program->at, "%s: %s",
				    command,
				    errno == ENOENT ? "the program is not built: build it, or correct 'run', whose "
						      "path is relative to its file"
						    : "the program is not executable: run chmod +x on it");
	for (const char *const *argument = program->arguments; *argument && needs_modules; argument++) {
		char *key = text_format("%s/%s", directory, *argument);
		const uint32_t known = survey->seen.count;

		if (texts_number(&survey->seen, key, strlen(key)) == known)
			add_words(survey, directory, *argument);
		free(key);
	}
	free(path);
	free(directory);
}

static bool is_of_code(const char *threshold)
{
	for (uint32_t i = COVERAGE_LINES; i <= COVERAGE_FUNCTIONS; i++)
		if (strncmp(threshold, coverage_measures[i], strlen(coverage_measures[i])) == 0)
			return true;
	return false;
}

static bool has_instrumented_module(const struct texts *modules)
{
	for (uint32_t i = 0; i < modules->count; i++) {
		struct counter_layout layout;
		size_t size;

		if (counter_layout_open(&layout, texts_get(modules, i, &size))) {
			counter_layout_close(&layout);
			return true;
		}
	}
	return false;
}

/* What a shell script starts is known only afterwards. */
static void check_threshold(const struct program_survey *survey, struct placed_text threshold)
{
	const int size = (int)strcspn(threshold.text, "=");

	if (!survey->has_program && (is_of_code(threshold.text) || strncmp(threshold.text, "program=", 8) == 0))
		collection_error_at(survey->errors, PROJECT_FILE, threshold.at,
				    "coverage_min: %.*s cannot be measured, because no program runs: add one under "
				    "'programs', or set a threshold for flags",
				    size, threshold.text);
	else if (is_of_code(threshold.text) && !survey->has_script && !has_instrumented_module(&survey->modules))
		collection_error_at(
			survey->errors, PROJECT_FILE, threshold.at,
			"coverage_min: %.*s cannot be measured, because no program is instrumented: build "
			"it with --coverage, or remove the threshold",
			size, threshold.text);
}

void project_check_programs(struct project_job *job, struct collection *errors)
{
	const struct project_settings *settings = job->project.project;
	const struct job_part *part = &job->parts[PART_SCENARIOS];
	const bool checks_thresholds = settings && settings->coverage_min.count && !job->is_partial &&
				       !job->has_inputs && !job->outputs.coverage.input_count;
	struct program_survey survey = {.errors = errors};

	for (uint32_t i = 0;
	     job->parts[PART_PROBE].is_wanted && job->project.count && i < job->project.scenarios->program_count; i++)
		check_program(&survey, job->project.scenarios, &job->project.scenarios->programs[i],
			      checks_thresholds);
	for (uint32_t i = 0; settings && part->is_wanted && i < part->collection.run_count; i++)
		for (uint32_t k = 0; k < part->collection.runs[i]->program_count; k++)
			check_program(&survey, part->collection.runs[i], &part->collection.runs[i]->programs[k],
				      checks_thresholds);
	for (uint32_t i = 0; checks_thresholds && !errors->mistakes && i < settings->coverage_min.count; i++)
		check_threshold(&survey, settings->coverage_min.list[i]);
	texts_free(&survey.seen);
	texts_free(&survey.modules);
}
