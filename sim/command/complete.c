/*
 * Completion in shells: commands, options and words as option_table.h has them, or where such words have a table of their own.
 */
#include "sim/command/complete.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/command/new_cell.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/report/coverage/cells.h"
#include "sim/report/coverage/total.h"
#include "sim/judge/check.h"
#include "sim/writing/lint/lint.h"
#include "sim/conf/conf.h"
#include "sim/scenario/vocabulary.h"
#include "sim/writing/new/sketch.h"
#include "sim/stage/collect.h"

static void put_commands(void)
{
	for (uint32_t i = 0; i < COMMAND_COUNT; i++)
		if (command_table[i].says)
			puts(command_table[i].name);
	puts("--version\n--help");
}

static void put_options(enum command command)
{
	for (uint32_t i = 0; i < OPTION_COUNT; i++) {
		if (!option_table[i].name || !command_has(command, i))
			continue;
		if (option_table[i].letter)
			printf("-%c\n", option_table[i].letter);
		printf("--%s\n", option_table[i].name);
	}
}

/* "3.1.7, 3.1.9 or next", or "page|list|json" where these are words and no names of values, as N and FILE are. */
static void put_listed(const char *list)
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

static void put_sketched(const struct sketch_word *words)
{
	for (; words->name; words++)
		puts(words->name);
}

static void put_axis(enum option_id option)
{
	const struct coverage_axis *axis = new_cell_axis(option);

	for (uint32_t i = 0; axis && i < axis->count; i++)
		puts(axis->words[i].name);
}

/* Of the files that are named already; what is wrong with them is not for now. */
static void put_scenarios(char **words, int count)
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
		for (uint32_t run = 0; run < collection.run_count; run++)
			if (run == 0 || strcmp(collection.runs[run]->name, collection.runs[run - 1]->name) != 0)
				puts(collection.runs[run]->name);
		collection_free(&collection);
	}
}

static bool is_among(char **words, int count, const char *word)
{
	for (int i = 0; i < count; i++)
		if (strcmp(words[i], word) == 0)
			return true;
	return false;
}

/* What the last of the words takes. */
static void put_values(enum option_id option, char **words, int count)
{
	switch (option) {
	case OPTION_ONLY:
		put_scenarios(words, count - 1);
		break;
	case OPTION_COROSYNC:
	case OPTION_CHECK_COROSYNC:
		put_listed(COROSYNC_NAMES);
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
		put_sketched(sketch_faults);
		break;
	case OPTION_FLAGS:
		for (uint32_t i = 0; i < names_track_flags.count; i++)
			puts(names_track_flags.list[i].name);
		break;
	case OPTION_FEATURE:
		if (!is_among(words, count, "--event")) {
			put_sketched(sketch_features);
			break;
		}
		put_axis(option);
		break;
	default:
		if (new_cell_axis(option))
			put_axis(option);
		else if (option_table[option].value.name)
			put_listed(option_table[option].value.name);
	}
}

void complete(char **words, int count)
{
	uint32_t command = 0;
	const char *last = count > 0 ? words[count - 1] : "";

	if (count == 0) {
		put_commands();
		return;
	}
	while (command < COMMAND_COUNT && strcmp(command_table[command].name, words[0]) != 0)
		command++;
	if (command == COMMAND_COUNT)
		return;
	if (last[0] != '-') {
		put_options(command);
		return;
	}
	for (uint32_t i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = &option_table[i];
		bool is_it = last[1] == '-' ? row->name && strcmp(last + 2, row->name) == 0
					    : row->letter && last[1] == row->letter && !last[2];

		if (is_it && command_has(command, i))
			put_values(i, words, count);
	}
}
