#include "sim/command/backend/program_options.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/base/ensure.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/base/program_lookup.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node/users.h"
#include "sim/base/printable.h"
#include "sim/stage/recorded_run.h"

static int parse_speed(struct live_settings *live, const char *text)
{
	char *end;
	double speed = strtod(text, &end);

	if (end == text || *end || !(speed >= 0.1 && speed <= 1000))
		return usage_error("--speed expects a number from 0.1 to 1000, not '%s'", text);
	live->has_time = true;
	live->time = TIME_MODE_PACED;
	live->speed = (uint32_t)(speed * 1000 + 0.5);
	return 0;
}

static int parse_time_mode(struct live_settings *live, const char *text)
{
	if (strcmp(text, "still") != 0 && strcmp(text, "running") != 0)
		return usage_error("--time expects still or running, not '%s'; for real time, use --speed 1", text);
	live->has_time = true;
	live->time = strcmp(text, "still") == 0 ? TIME_MODE_STILL : TIME_MODE_RUNNING;
	return 0;
}

int parse_pacemaker_option(const char *directory)
{
	char why[256];

	if (pacemaker_set_root(directory, why, sizeof why))
		return 0;
	return usage_error("--pacemaker %s: %s", directory, why);
}

int parse_share_option(const char *directory)
{
	const char *why = shared_directories_add(directory);

	return why ? usage_error("--share %s: %s", directory, why) : 0;
}

int parse_program_option(struct program_options *options, const struct option_given *given)
{
	switch (given->option) {
	case OPTION_REAL:
		options->corosync = real_corosync_find(given->text);
		return options->corosync ? 0 : EXIT_USAGE;
	case OPTION_PROGRAMS:
	case OPTION_AROUND_PROGRAMS:
		options->live.programs_allowed = true;
		return 0;
	case OPTION_PREEMPT:
		options->preempts = true;
		return 0;
	case OPTION_RECORDING:
		options->record = given->text;
		return 0;
	case OPTION_KEEP:
		options->keep.directory = given->text;
		options->live.keep = &options->keep;
		return 0;
	case OPTION_CODE_COVERAGE:
		options->coverage.directory = given->text;
		return 0;
	case OPTION_COVERAGE_EXCLUDE:
		return code_coverage_add_exclusion(given->text);
	case OPTION_SHARE:
		return parse_share_option(given->text);
	case OPTION_PACEMAKER:
		return parse_pacemaker_option(given->text);
	case OPTION_TIME:
		return parse_time_mode(&options->live, given->text);
	case OPTION_SPEED:
		return parse_speed(&options->live, given->text);
	default:
		option_without_code(given);
	}
}

static struct position first_program_position(const struct scenario *scenario)
{
	return scenario->program_count ? scenario->programs[0].at : scenario->pacemaker->at;
}

static bool is_on_command_line(const struct scenario *scenario, char *const *paths, int path_count)
{
	for (int i = 0; i < path_count; i++)
		if (strcmp(scenario->path, paths[i]) == 0)
			return true;
	return false;
}

static void print_refusal(const struct scenario *scenario)
{
	const char *left_out = live_programs_left_out();
	const struct position at = scenario_own_position(scenario, first_program_position(scenario));

	print_escaped_line(stderr, "%s:%u:%u: this scenario starts programs%s%s", scenario->path, at.line, at.column,
			   left_out ? ", but " : " on your machine: ",
			   left_out ? left_out : "review it, then pass --programs to allow them");
}

/* The caller has printed the location. */
static int print_unknown_user(const char *name)
{
	char *suggestion = node_user_suggestion(name);

	if (suggestion)
		print_escaped_line(stderr, "this host has no user '%s': did you mean '%s'?", name, suggestion);
	else
		print_escaped_line(stderr, "this host has no user '%s': `getent passwd` lists its users", name);
	free(suggestion);
	return EXIT_USAGE;
}

int check_user(const char *name)
{
	if (!name || node_user_exists(name))
		return 0;
	fputs("votesim: --user: ", stderr);
	return print_unknown_user(name);
}

static bool is_installed(const struct required_package *package)
{
	char path[PATH_MAX];
	glob_t found;
	bool exists;

	if (*package->file != '/')
		return program_lookup(package->file, X_OK, path);
	exists = glob(package->file, GLOB_NOSORT, NULL, &found) == 0;
	globfree(&found);
	return exists;
}

/* Names all missing packages in one message. */
static bool has_packages(const struct scenario *scenario)
{
	uint32_t missing = 0;

	for (uint32_t i = 0; i < scenario->package_count; i++) {
		const struct required_package *package = &scenario->packages[i];

		if (is_installed(package))
			continue;
		if (!missing++) {
			put_printable(stderr, scenario_path_at(scenario, package->at));
			fprintf(stderr, ":%u:%u: requires: this host has no '", package->at.line,
				position_column(package->at));
			put_printable(stderr, package->file);
			fputs("': install the missing packages: apt-get install", stderr);
		}
		fputc(' ', stderr);
		put_printable(stderr, package->name);
	}
	if (missing)
		fputc('\n', stderr);
	return !missing;
}

int check_users(const struct scenario *const *runs, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		if (!has_packages(runs[i])) /* first, because packages bring their users */
			return EXIT_USAGE;
		for (uint32_t k = 0; k < runs[i]->program_count; k++) {
			const struct scenario_program *program = &runs[i]->programs[k];

			if (!program->user || node_user_exists(program->user))
				continue;
			put_printable(stderr, scenario_path_at(runs[i], program->at));
			fprintf(stderr, ":%u:%u: user: ", program->at.line, position_column(program->at));
			return print_unknown_user(program->user);
		}
	}
	return 0;
}

int apply_preempt_option(const struct program_options *options, struct scenario *scenario)
{
	if (!options->preempts)
		return 0;
	if (options->live.has_time && options->live.time == TIME_MODE_RUNNING)
		return usage_error(
			"--preempt cannot be combined with --time running, where the host schedules threads");
	scenario->preemption = PREEMPT_BY_OPTION;
	return 0;
}

static int preempt_all(const struct program_options *options, struct collection *collection)
{
	bool has_programs = options->corosync != NULL;

	for (uint32_t i = 0; i < collection->run_count; i++)
		has_programs |= scenario_has_programs(collection->runs[i]);
	if (!has_programs)
		return usage_error(
			"--preempt requires a run with real programs, or --real: other runs have no threads");
	for (uint32_t i = 0; i < collection->set_count; i++)
		for (uint32_t k = 0; k < collection->sets[i].count; k++)
			if (apply_preempt_option(options, &collection->sets[i].scenarios[k]) != 0)
				return EXIT_USAGE;
	return 0;
}

const char programs_skip_reason[] = "it starts real programs, which requires --programs";

int skip_programs(const struct program_options *options, struct collection *collection, char *const *paths,
		  int path_count)
{
	uint32_t kept = 0, total = collection->run_count;

	if (options->preempts && preempt_all(options, collection) != 0)
		return EXIT_USAGE;
	if (options->live.programs_allowed)
		return check_users(collection->runs, total);
	for (uint32_t i = 0; i < total; i++) {
		const struct scenario *scenario = collection->runs[i];

		if (!scenario_has_programs(scenario)) {
			collection->runs[kept++] = scenario;
		} else if (is_on_command_line(scenario, paths, path_count)) {
			print_refusal(scenario);
			return EXIT_USAGE;
		} else {
			collection_skip(collection, scenario, programs_skip_reason);
		}
	}
	collection->run_count = kept;
	if (kept < total && !collection->skips_are_known)
		fprintf(stderr,
			"votesim: skipped %u run%s with real programs: %s; or leave them out with --skip-tag\n",
			total - kept, total - kept == 1 ? "" : "s",
			live_programs_left_out() ? live_programs_left_out() : "pass --programs to allow them");
	return 0;
}

int refuse_programs(const struct program_options *options, struct collection *collection, char *const *paths,
		    int path_count)
{
	const uint32_t total = collection->run_count;
	const int status = skip_programs(options, collection, paths, path_count);

	return collection->run_count < total ? EXIT_USAGE : status;
}

void enable_programs(const struct program_options *options, struct run_options *run)
{
	run->programs = &live_programs;
	run->program_settings = &options->live;
	run->keeps_all_inputs = options->record != NULL;
}

int read_recording(const char *path, struct recorded_run *run, struct run_options *options)
{
	char message[2048];

	if (recorded_run_read(path, run, message, sizeof message) != 0) {
		put_printable(stderr, message);
		fputc('\n', stderr);
		return EXIT_USAGE;
	}
	options->has_seed = run->has_seed;
	options->seed = run->seed;
	options->inputs = &run->inputs;
	return 0;
}

int open_recording(struct program_options *options, const struct scenario *const *runs, uint32_t count)
{
	if (!options->record)
		return 0;
	if (count != 1 || !scenario_has_programs(runs[0]))
		return usage_error("--record requires a single run with real programs: select one with --only \"name "
				   "[variant]\"");
	options->recording = output_open(options->record);
	return options->recording ? 0 : cannot_write(options->record);
}

int write_recording(struct program_options *options, const struct run_result *result, bool has_seed)
{
	const char *problem;

	if (!options->recording)
		return 0;
	problem = recorded_run_write(result, has_seed, options->recording);
	if (problem)
		fprintf(stderr, "votesim: the recording does not contain the whole scenario: %s\n", problem);
	return output_close(options->recording, options->record);
}

/* ---- --keep ---- */

/* Prints an error and returns true if the node's directory under --keep already exists. */
static bool report_if_exists(const struct live_keep *keep, const struct scenario *scenario, uint32_t node)
{
	char *path = live_keep_path(keep, scenario, node);
	const bool exists = access(path, F_OK) == 0;

	if (exists)
		print_escaped_line(stderr,
				   "votesim: --keep: %s already exists, and this run's files would be mixed with it: "
				   "use a new directory",
				   path);
	free(path);
	return exists;
}

int open_keep_directory(struct program_options *options, const struct scenario *const *runs, uint32_t count)
{
	uint32_t with_programs = 0;

	if (!options->keep.directory)
		return 0;
	for (uint32_t i = 0; i < count; i++)
		with_programs += scenario_has_programs(runs[i]);
	if (!with_programs)
		return usage_error("--keep requires a run with real programs: other runs write no files");
	options->keep.has_run_directories = count > 1;
	for (uint32_t i = 0; i < count; i++)
		for (uint32_t node = 0; scenario_has_programs(runs[i]) && node < runs[i]->node_count; node++)
			if (report_if_exists(&options->keep, runs[i], node))
				return EXIT_USAGE;
	return output_folder(options->keep.directory);
}

int check_kept_files(const struct program_options *options)
{
	if (!options->keep.has_failed)
		return 0;
	return input_error("votesim: --keep: some of the nodes' files could not be copied to %s: %s",
			   options->keep.directory, options->keep.why);
}
