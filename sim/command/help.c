/*
 * The text of --help: one screen of commands, or the options of one command. Both come from option_table.h.
 */
#include "sim/command/help.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/text_wrap.h"
#include "sim/command/key_help.h"
#include "sim/command/options.h"

#define WORDS_AT 29u /* the column */
#define COLUMNS 80u

static const char begin[] = "A deterministic cluster simulator and test harness for corosync's votequorum.\n"
			    "Usage: votesim COMMAND [OPTION...], votesim COMMAND --help, votesim help COMMAND\n";
static const char end_of_command[] =
	"\nExit status: 0 passed, 1 failed, 2 bad input or not checked, 3 internal error.\n"
	"See votesim(1).\n";

static const char *const headings[COMMAND_COUNT] = {
#define GROUP(id, heading) [COMMAND_##id] = heading,
#include "sim/command/option_table.h"
};

/* Behind what stands in the line already, up to `column`, and below it. */
static void put_words(const char *words, size_t column)
{
	if (column + 1 > WORDS_AT) {
		putchar('\n');
		column = 0;
	}
	printf("%*s", (int)(WORDS_AT - column), "");
	print_wrapped(stdout, words, WORDS_AT, WORDS_AT, COLUMNS);
}

/* "-j N, --jobs N", behind others in the line; the column after that. */
static size_t put_names(const struct option_row *row, size_t column)
{
	const char *value = row->value.name ? row->value.name : "";
	char names[96], letter[32] = "";
	size_t length;

	if (row->letter)
		(void)snprintf(letter, sizeof letter, "-%c%s%s, ", row->letter, *value ? " " : "", value);
	(void)snprintf(names, sizeof names,
		       row->value.may_lack ? "%s--%s[=%s]"
		       : *value            ? "%s--%s %s"
					   : "%s--%s",
		       letter, row->name, value);
	length = strlen(names);
	if (column > 0 && column + 3 + length > COLUMNS) {
		fputs(",\n", stdout);
		column = 0;
	}
	return column + (size_t)printf("%s%s", column ? ", " : "      ", names);
}

static void print_command_help(enum command command)
{
	const struct command_row *usage = &command_table[command];
	size_t column = 0;

	put_words(usage->says, (size_t)printf("  votesim %s %s", usage->name, usage->takes));
	for (uint32_t i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = &option_table[i];

		if (!command_has(command, i) || !option_is_listed(i))
			continue;
		if (!row->name) {
			printf("\n  %s\n", row->says);
			continue;
		}
		column = put_names(row, column);
		if (!row->says)
			continue;
		put_words(row->says, column);
		column = 0;
	}
}

static bool is_help(const char *word)
{
	return strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0;
}

bool wants_help(int argc, char **argv)
{
	for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++)
		if (is_help(argv[i]))
			return true;
	return strcmp(argv[1], "help") == 0;
}

int tell_help(const char *name, bool may_be_key)
{
	for (uint32_t i = 0; i < COMMAND_COUNT; i++) {
		if (strcmp(command_table[i].name, name) != 0)
			continue;
		print_command_help(i);
		fputs(end_of_command, stdout);
		return 0;
	}
	if (may_be_key && !is_help(name))
		return key_help_print(name);
	fputs(begin, stdout);
	for (uint32_t i = 0; i < COMMAND_COUNT; i++) {
		if (headings[i])
			puts(headings[i]);
		if (command_table[i].summary)
			printf("  %-10s%s\n", command_table[i].name, command_table[i].summary);
	}
	return 0;
}
