/*
 * Shell completion. Commands, options and most values come from option_table.h; other values have their own tables.
 */
#include "sim/command/complete.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/command/write/new_cell.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/command/write/rule_catalogue.h"
#include "sim/report/coverage/cells.h"
#include "sim/report/coverage/total.h"
#include "sim/judge/check.h"
#include "sim/writing/lint/lint.h"
#include "sim/conf/conf.h"
#include "sim/scenario/vocabulary.h"
#include "sim/writing/new/sketch.h"
#include "sim/stage/collect.h"

static void print_commands(void)
{
	for (uint32_t i = 0; i < COMMAND_COUNT; i++)
		if (command_table[i].summary)
			puts(command_table[i].name);
	puts("--version\n--help");
}

static void print_options(enum command command)
{
	for (uint32_t i = 0; i < OPTION_COUNT; i++) {
		if (!option_table[i].name || !command_has(command, i) || !option_is_listed(i))
			continue;
		if (option_table[i].letter)
			printf("-%c\n", option_table[i].letter);
		printf("--%s\n", option_table[i].name);
	}
}

/* Splits "3.1.7, 3.1.9 or next" or "page|list|json". Prints nothing for placeholders such as N and FILE. */
static void print_choices(const char *list)
{
	if (strpbrk(list, "ABCDEFGHIJKLMNOPQRSTUVWXYZ=") || !strpbrk(list, "|,"))
		return;
	while (*list) {
		size_t length = strcspn(list, "|, ");

		if (length > 0 && (length != 2 || memcmp(list, "or", 2) != 0))
			printf("%.*s\n", (int)length, list);
		list += length + strspn(list + length, "|, ");
	}
}

static void print_sketch_words(const struct sketch_word *words)
{
	for (; words->name; words++)
		puts(words->name);
}

static void print_axis_values(enum option_id option)
{
	const struct coverage_axis *axis = new_cell_axis(option);

	for (uint32_t i = 0; axis && i < axis->count; i++)
		puts(axis->words[i].name);
}

static void print_rule_ids(void)
{
	struct rule_catalogue catalogue;

	rule_catalogue_init(&catalogue);
	for (uint32_t i = 0; i < catalogue.count; i++)
		puts(catalogue.entries[i].id);
}

/* The names or tags of the scenarios in the files already on the command line. Errors in those files are suppressed. */
static void print_selectors(char **words, int count, bool tags)
{
	struct collection collection;
	struct stat file;

	output_unguard_terminal();
	if (!freopen("/dev/null", "w", stderr))
		return;
	for (int i = 0; i < count; i++) {
		if (stat(words[i], &file) != 0)
			continue;
		collect(&collection, &words[i], 1, NULL);
		for (uint32_t run = 0; run < collection.run_count; run++) {
			const struct scenario *scenario = collection.runs[run];

			if (run > 0 && strcmp(scenario->name, collection.runs[run - 1]->name) == 0)
				continue;
			if (!tags)
				puts(scenario->name);
			for (uint32_t k = 0; tags && k < scenario->tag_count; k++)
				puts(scenario->tags[k]);
		}
		collection_free(&collection);
	}
}

static bool contains_word(char **words, int count, const char *word)
{
	for (int i = 0; i < count; i++)
		if (strcmp(words[i], word) == 0)
			return true;
	return false;
}

/* The values of the option that is the last word. */
static void print_option_values(enum option_id option, char **words, int count)
{
	switch (option) {
	case OPTION_ONLY:
	case OPTION_TAG:
		print_selectors(words, count - 1, option == OPTION_TAG);
		break;
	case OPTION_JOBS:
	case OPTION_SEARCH_JOBS:
	case OPTION_CAMPAIGN_JOBS:
		puts("auto");
		break;
	case OPTION_COROSYNC:
	case OPTION_CHECK_COROSYNC:
		print_choices(COROSYNC_NAMES);
		break;
	case OPTION_COVERAGE_MIN:
		for (uint32_t i = 0; i < COVERAGE_MEASURES; i++)
			printf("%s=\n", coverage_measures[i]);
		break;
	case OPTION_IGNORE:
		for (uint32_t i = 0; i < LINT_CHECK_COUNT; i++)
			puts(lint_id((enum lint_check)i));
		break;
	case OPTION_SHRINK_RULE:
		for (uint32_t i = 0; i < check_rule_count; i++)
			puts(check_rules[i].id);
		break;
	case OPTION_FAULT:
		print_sketch_words(sketch_faults);
		break;
	case OPTION_FLAGS:
		for (uint32_t i = 0; i < names_track_flags.count; i++)
			puts(names_track_flags.list[i].name);
		break;
	case OPTION_FEATURE:
		if (!contains_word(words, count, "--event")) {
			print_sketch_words(sketch_features);
			break;
		}
		print_axis_values(option);
		break;
	default:
		if (new_cell_axis(option))
			print_axis_values(option);
		else if (option_table[option].value.name)
			print_choices(option_table[option].value.name);
	}
}

void complete(char **words, int count)
{
	uint32_t command = 0;
	const char *last = count > 0 ? words[count - 1] : "";

	if (count == 0) {
		print_commands();
		return;
	}
	while (command < COMMAND_COUNT && strcmp(command_table[command].name, words[0]) != 0)
		command++;
	if (command == COMMAND_COUNT)
		return;
	if (last[0] != '-') {
		print_options(command);
		if (command == COMMAND_RULES)
			print_rule_ids();
		return;
	}
	for (uint32_t i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = &option_table[i];
		bool matches = last[1] == '-' ? row->name && strcmp(last + 2, row->name) == 0
					      : row->letter && last[1] == row->letter && !last[2];

		if (matches && command_has(command, i))
			print_option_values(i, words, count);
	}
}
