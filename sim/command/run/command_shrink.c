/*
 * votesim shrink: what is the least that still shows this?
 */
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/commands.h"
#include "sim/stage/file_content.h"
#include "sim/command/findings/finding_files.h"
#include "sim/command/interrupt.h"
#include "sim/command/options.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/judge/known_ids.h"
#include "sim/command/output.h"
#include "sim/command/overwrite.h"
#include "sim/command/backend/program_options.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/command/findings/absolute_scenario.h"
#include "sim/command/findings/search_messages.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/search/findings/told_story.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/shrink/shrink_simulated.h"
#include "sim/search/shrink/shrink_real.h"
#include "sim/stage/collect.h"
#include "sim/stage/run.h"

#define SHRINK_TESTS 100000u

struct shrink_command {
	struct run_options options; /* only the seed */
	const char *only, *output;
	const char *rule; /* NULL: any */
	struct search_finding target;
	bool has_target, force;
	struct program_options programs;
};

static int check_rule(const char *id)
{
	const char *near = known_ids_nearest(id, true);

	if (check_rule_find(id) < check_rule_count)
		return 0;
	return usage_error("no rule has the id '%s'%s%s%s", id, near ? ": did you mean '" : "", near ? near : "",
			   near ? "'?" : "");
}

static int take_shrink_option(void *ctx, const struct option_given *given)
{
	struct shrink_command *command = ctx;

	switch (given->option) {
	case OPTION_SEED:
		return take_seed(given->text, &command->options);
	case OPTION_SHRINK_REAL:
		command->programs.corosync = real_corosync_find(given->text);
		return command->programs.corosync ? 0 : EXIT_USAGE;
	case OPTION_ONLY:
		command->only = given->text;
		return 0;
	case OPTION_SHRINK_RULE:
		command->rule = given->text;
		return check_rule(given->text);
	case OPTION_OUTPUT:
		command->output = given->text;
		return 0;
	case OPTION_FORCE:
		command->force = true;
		return 0;
	default:
		return parse_program_option(&command->programs, given);
	}
}

static int parse_shrink(struct shrink_command *command, int argc, char **argv)
{
	int status = take_options(COMMAND_SHRINK, argc, argv, take_shrink_option, command);

	if (status == 0 && optind + 1 != argc)
		return usage_error("shrink expects one scenario file");
	return status;
}

/* The first failure; else the first hazard. */
static void take_target(void *ctx, const struct search_finding *found)
{
	struct shrink_command *command = ctx;
	bool fails = found->kind != FINDING_HAZARD, has_failure = command->target.kind != FINDING_HAZARD;

	if (command->rule &&
	    (found->rule >= check_rule_count || strcmp(check_rules[found->rule].id, command->rule) != 0))
		return;
	if (command->has_target && (has_failure || !fails))
		return;
	command->target = *found;
	command->has_target = true;
}

/* "# rule      I1" among the comments before the scenario, as searches write it: what the file is there to show. */
static const char *rule_of_comments(const struct scenario *scenario)
{
	FILE *file = strcmp(scenario->path, "-") == 0 ? NULL : fopen(scenario->path, "r");
	const char *rule = NULL;
	char line[4096], id[64];
	uint32_t known;

	for (uint32_t i = 1; file && i < scenario->at.line && fgets(line, sizeof line, file); i++) {
		if (line[0] != '#')
			rule = NULL;
		if (sscanf(line, "# rule %63s", id) != 1)
			continue;
		known = check_rule_find(id);
		if (known < check_rule_count)
			rule = check_rules[known].id;
	}
	if (file)
		(void)fclose(file);
	return rule;
}

static void look_for_target(struct shrink_command *command, const struct scenario *scenario, struct choice choice,
			    uint64_t seed)
{
	bool given = command->rule != NULL;

	if (!given)
		command->rule = rule_of_comments(scenario);
	find(scenario, choice, seed, take_target, command, NULL);
	if (!command->has_target && !given && command->rule) { /* the file was changed since */
		command->rule = NULL;
		find(scenario, choice, seed, take_target, command, NULL);
	}
}

static void put_shrunk(const void *ctx, FILE *to)
{
	const struct shrunk *shrunk = ctx;

	story_write(&shrunk->set.scenarios[0], &shrunk->found, to);
}

/* It replaces an earlier shrink of the same finding, but no other scenario: `shrink -o *.yaml` is a slip. */
static int write_file(const struct shrink_command *command, const char *text)
{
	const char *path = command->output, *refusal;

	if (output_parent(path) != 0)
		return cannot_write(path);
	refusal = overwrite_refusal(path);
	if (refusal)
		return usage_error("--output %s", refusal);
	if (!command->force && file_content_of(path) == CONTENT_SCENARIO && finding_file_would_lose(path, text))
		return usage_error("--output would overwrite %s, which has another finding, was edited, or was not "
				   "written by shrink: name another file, or add --force",
				   path);
	return finding_file_write(path, text);
}

/* What cannot be written to its file is not lost. */
static int write_scenario(const struct shrink_command *command, void (*print)(const void *ctx, FILE *to),
			  const void *ctx)
{
	const bool has_file = command->output && strcmp(command->output, "-") != 0;
	char *text = print_to_string(print, ctx);
	const int status = has_file ? write_file(command, text) : 0;

	if (!has_file || status)
		fputs(text, stdout);
	free(text);
	return status;
}

/* About the scenario, on standard error. */
static void complain(const struct scenario *scenario, const char *text)
{
	print_escaped_line(stderr, "votesim: %s: %s: %s", scenario->path, scenario->name, text);
}

static void put_real(const void *ctx, FILE *to)
{
	const struct absolute_scenario *rooted = ctx;

	(void)scenario_write(&rooted->scenario, &(struct write_notes){.names_conf = true, .conf_path = rooted->conf},
			     to);
}

static int write_real(const struct shrink_command *command, const struct scenario *scenario)
{
	char *file = command->output && strcmp(command->output, "-") != 0 ? text_copy(command->output) : NULL;
	struct absolute_scenario rooted;
	int status;

	absolute_scenario_init(scenario, &rooted);
	if (file && output_parent(file) == 0)
		absolute_scenario_relate(&rooted, scenario, dirname(file));
	status = write_scenario(command, put_real, &rooted);
	absolute_scenario_free(&rooted);
	free(file);
	return status;
}

static int write_whole_run(const struct shrink_command *command, const struct scenario *scenario,
			   const struct shrunk_real *shrunk)
{
	fprintf(stderr, "shrunk to %u step%s from %u in %u runs%s\n", shrunk->scenario.step_count,
		shrunk->scenario.step_count == 1 ? "" : "s", scenario->step_count, shrunk->runs,
		atomic_load(command->options.stop) ? "; interrupted: a smaller one may exist" : "");
	return write_real(command, &shrunk->scenario);
}

static int shrink_by_whole_runs(struct shrink_command *command, const struct scenario *scenario)
{
	struct scenario seeded = *scenario;
	struct shrunk_real shrunk;
	int status;

	if (command->options.has_seed) { /* the result has to fail without --seed */
		seeded.has_seed = true;
		command->options.has_seed = false;
		seeded.seed = command->options.seed;
		scenario = &seeded;
	}
	enable_programs(&command->programs, &command->options);
	command->options.stop = interrupt_stops();
	if (shrink_real(scenario, &command->options, command->rule ? check_rule_find(command->rule) : UINT32_MAX,
			&shrunk)) {
		status = write_whole_run(command, scenario, &shrunk);
	} else if (atomic_load(command->options.stop)) {
		status = search_error(scenario, "interrupted before the scenario was shrunk");
	} else if (shrunk.error) {
		status = search_error(scenario, shrunk.error);
	} else if (!command->rule && shrunk.misses_sometimes) {
		status = search_error(scenario, "only 'sometimes' fails, which any shorter scenario would too: add "
						"steps that reach it, or run more seeds");
	} else {
		complain(scenario, command->rule ? "the run does not violate this rule: there is nothing to shrink"
						 : "the run passes: there is nothing to shrink");
		status = EXIT_FAILED;
	}
	shrunk_real_free(&shrunk);
	return status;
}

static int shrink_scenario(struct shrink_command *command, const struct scenario *scenario)
{
	const struct shrink_options options = {scenario->name, scenario->description, true, SHRINK_TESTS,
					       interrupt_stops()};
	struct choice_marks marks;
	struct choice choice = run_choice(scenario, &command->options, &marks);
	uint64_t seed = command->options.has_seed ? command->options.seed : scenario->seed;
	struct shrunk shrunk;
	int status;

	look_for_target(command, scenario, choice, seed);
	if (!command->has_target) /* it may still fail by a warning, or by `findings` */
		return shrink_by_whole_runs(command, scenario);
	if (!shrink_simulated(scenario, choice, seed, &command->target, &options, &shrunk)) {
		complain(scenario, atomic_load(options.stop) ? "interrupted before the scenario was shrunk"
							     : "the failing run cannot be written as a scenario");
		return EXIT_FAILED;
	}
	fprintf(stderr, "shrunk to %u node%s and %u step%s from %u nodes and %u steps in %llu runs%s\n",
		shrunk.set.scenarios[0].node_count, shrunk.set.scenarios[0].node_count == 1 ? "" : "s",
		shrunk.set.scenarios[0].step_count, shrunk.set.scenarios[0].step_count == 1 ? "" : "s",
		scenario->node_count, scenario->step_count, (unsigned long long)shrunk.tests,
		shrunk.minimal ? "" : "; a smaller one may exist");
	status = write_scenario(command, put_shrunk, &shrunk);
	shrunk_free(&shrunk);
	return status;
}

/* What real programs do, only they show. */
static int shrink_run(struct shrink_command *command, struct collection *collection, char *const *paths)
{
	int status = refuse_programs(&command->programs, collection, paths, 1);

	if (status == 0 && command->programs.corosync)
		status = real_corosync_use_for_all(collection, command->programs.corosync, paths, 1);
	if (status == 0)
		status = real_core_option_require(collection->runs[0]);
	if (status)
		return status;
	real_core_option_print(stderr);
	if (scenario_has_programs(collection->runs[0]))
		return shrink_by_whole_runs(command, collection->runs[0]);
	return shrink_scenario(command, collection->runs[0]);
}

int command_shrink(int argc, char **argv)
{
	struct shrink_command command = {.programs = PROGRAM_OPTIONS_NONE};
	struct collection collection;
	int status = parse_shrink(&command, argc, argv);

	if (status)
		return status;
	collect(&collection, argv + optind, 1, command.only);
	if (collection.mistakes)
		status = EXIT_USAGE;
	else if (collection.run_count != 1)
		status = usage_error("shrink expects one scenario, but %s has %u: choose one with --only NAME",
				     argv[optind], collection.run_count);
	else
		status = shrink_run(&command, &collection, argv + optind);
	collection_free(&collection);
	return status;
}
