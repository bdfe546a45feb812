/*
 * votesim lint.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/write/annotations.h"
#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/base/ensure.h"
#include "sim/writing/lint/lint.h"
#include "sim/base/json_text.h"
#include "sim/base/printable.h"
#include "sim/base/nearest_word.h"
#include "sim/stage/batch.h"
#include "sim/stage/collect.h"

struct lint_command {
	bool json;
	struct annotations annotations;
	bool ignored[LINT_CHECK_COUNT];
	uint32_t jobs;
	const struct collection *collection;
	uint32_t next;    /* run whose result comes next */
	struct lint lint; /* of the document under way */
	uint32_t warnings;
};

static int take_ignore(struct lint_command *command, const char *id)
{
	const char *ids[LINT_CHECK_COUNT];
	char *list;

	for (uint32_t i = 0; i < LINT_CHECK_COUNT; i++) {
		ids[i] = lint_id((enum lint_check)i);
		if (strcmp(ids[i], id) == 0) {
			command->ignored[i] = true;
			return 0;
		}
	}
	list = joined_words(ids, LINT_CHECK_COUNT, ", ", ", ");
	fprintf(stderr, "votesim: valid warning ids are %s\n", list);
	free(list);
	return usage_error("--ignore expects a warning id, not '%s'", id);
}

static int take_lint_option(void *ctx, const struct option_given *given)
{
	struct lint_command *command = ctx;

	switch (given->option) {
	case OPTION_LINT_JSON:
		command->json = true;
		return 0;
	case OPTION_LINT_GITHUB:
	case OPTION_LINT_GITLAB:
		return annotations_option(&command->annotations, given);
	case OPTION_IGNORE:
		return take_ignore(command, given->text);
	case OPTION_JOBS:
		command->jobs = (uint32_t)given->number;
		return 0;
	default:
		option_without_code(given);
	}
}

static int parse_lint(struct lint_command *command, int argc, char **argv)
{
	int status = take_options(COMMAND_LINT, argc, argv, take_lint_option, command);

	if (status == 0 && optind == argc)
		return usage_error("lint requires scenario files or directories");
	return status ? status : annotations_open(&command->annotations, command->json);
}

/* ---- telling ---- */

static void print_json(const struct scenario *scenario, const struct lint_warning *warning)
{
	struct json json = {.to = stdout};

	json_open(&json, NULL, '{');
	json_text(&json, "file", scenario_path_at(scenario, warning->at));
	json_number(&json, "line", warning->at.line);
	json_number(&json, "column", position_column(warning->at));
	json_text(&json, "id", lint_id(warning->check));
	json_text(&json, "scenario", scenario->name);
	json_text(&json, "what", warning->what);
	json_text(&json, "instead", warning->instead);
	json_close(&json, '}');
	putchar('\n');
}

/* Later lines are indented, so that each warning begins one line. */
static void print_indented(FILE *to, const char *text)
{
	char *shown = printable_lines_copy(text);

	for (const char *at = shown; *at; at++)
		fprintf(to, *at == '\n' ? "%c    " : "%c", *at);
	free(shown);
}

static void print_line(FILE *to, const struct scenario *scenario, const struct lint_warning *warning)
{
	put_printable_first(to, scenario_path_at(scenario, warning->at));
	fprintf(to, ":%u:%u: warning: ", warning->at.line, position_column(warning->at));
	print_indented(to, warning->what);
	fputs(strchr(warning->what, '\n') ? "\n    " : "; ", to);
	print_indented(to, warning->instead);
	fprintf(to, " [%s]\n", lint_id(warning->check));
}

/* A scenario that means it has the warning's id among its tags. */
static bool is_meant(const struct scenario *scenario, enum lint_check check)
{
	for (uint32_t i = 0; i < scenario->tag_count; i++)
		if (strcmp(scenario->tags[i], lint_id(check)) == 0)
			return true;
	return false;
}

static bool is_accepted(const struct lint_command *command, const struct scenario *scenario, enum lint_check check)
{
	return command->ignored[check] || is_meant(scenario, check);
}

/* A missing description is no reason to open a file, so it is mentioned only beside another warning. */
static bool needs_edit(const struct lint_command *command, const struct scenario *scenario)
{
	for (uint32_t i = 0; i < command->lint.count; i++) {
		const enum lint_check check = command->lint.warnings[i].check;

		if (check != LINT_NO_DESCRIPTION && !is_accepted(command, scenario, check))
			return true;
	}
	return false;
}

static void print_lint(struct lint_command *command, const struct scenario *scenario)
{
	if (!needs_edit(command, scenario))
		return;
	for (uint32_t i = 0; i < command->lint.count; i++) {
		const struct lint_warning *warning = &command->lint.warnings[i];

		if (is_accepted(command, scenario, warning->check))
			continue;
		command->warnings++;
		diagnostics_add(&command->annotations.diagnostics, false, lint_id(warning->check),
				scenario_path_at(scenario, warning->at), warning->at, warning->what, warning->instead);
		if (command->json)
			print_json(scenario, warning);
		else
			print_line(command->annotations.messages, scenario, warning);
	}
}

/* ---- one document after the other ---- */

static bool same_document(const struct scenario *a, const struct scenario *b)
{
	return strcmp(a->path, b->path) == 0 && a->at.line == b->at.line && a->at.column == b->at.column;
}

/* The first document before this run that bears its name; NULL: there is none. */
static const struct scenario *namesake(const struct collection *collection, uint32_t run)
{
	const struct scenario *scenario = collection->runs[run];

	for (uint32_t i = 0; i < run; i++)
		if (strcmp(collection->runs[i]->name, scenario->name) == 0)
			return same_document(collection->runs[i], scenario) ? NULL : collection->runs[i];
	return NULL;
}

static void add_name(struct lint *lint, const struct collection *collection, uint32_t run)
{
	const struct scenario *first = namesake(collection, run);

	if (first)
		lint_add(lint, LINT_NAME_TWICE, collection->runs[run]->at,
			 "give it a unique name: --only matches both", "%s is also the name of %s:%u", first->name,
			 first->path, first->at.line);
}

/* Runs of one document come one after the other: its warnings are those of all of them. */
static void lint_run_done(void *ctx, struct run_result *result)
{
	struct lint_command *command = ctx;
	const struct collection *all = command->collection;
	uint32_t run = command->next++;
	const struct scenario *scenario = all->runs[run];
	struct lint lint = {0};

	add_name(&lint, all, run);
	lint_scenario(&lint, scenario, result);
	if (run > 0 && same_document(all->runs[run - 1], scenario)) {
		lint_keep_common(&command->lint, &lint);
		lint_free(&lint);
	} else {
		command->lint = lint;
	}
	if (command->next < all->run_count && same_document(all->runs[command->next], scenario))
		return;
	print_lint(command, scenario);
	lint_free(&command->lint);
}

int command_lint(int argc, char **argv)
{
	struct lint_command command = {.jobs = 1, .annotations = {.argc = argc, .argv = argv}};
	struct collection collection;
	int status = parse_lint(&command, argc, argv);

	if (status)
		return status;
	collect_with_bases(&collection, argv + optind, argc - optind);
	if (collection.mistakes) {
		diagnostics_add_errors(&command.annotations.diagnostics, &collection);
		status = EXIT_USAGE; /* nothing is told when one file is wrong */
	} else {
		const struct batch batch = {
			.scenarios = collection.runs,
			.count = collection.run_count,
			.jobs = command.jobs,
			.options = {.tries_choices = true, .keeps_warnings = true},
			.done = lint_run_done,
			.ctx = &command,
		};

		command.collection = &collection;
		batch_run(&batch);
		status = command.warnings ? EXIT_FAILED : EXIT_HELD;
	}
	collection_free(&collection);
	return annotations_close(&command.annotations, status);
}
