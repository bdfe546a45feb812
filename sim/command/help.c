/*
 * What --help says: a part for each command, made of option_table.h.
 */
#include "sim/command/help.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/text_wrap.h"
#include "sim/command/options.h"

#define WORDS_AT 29u /* the column */
#define COLUMNS 80u

static const char begin[] = "votesim: see what a corosync cluster does when nodes fail or the network splits\n"
			    "\n"
			    "Start with 'votesim explore corosync.conf' or 'votesim new corosync.conf'.\n"
			    "'votesim COMMAND --help' shows one command only.\n"
			    "\n";
static const char end[] = "  votesim --version, --help\n"
			  "\n"
			  "Exit status: 0 all passed, 1 an expectation or a rule failed, 2 bad usage or bad\n"
			  "input, 3 an internal error. See votesim(1), and votesim-scenario(5) for the\n"
			  "scenario language.\n";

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

/* The options of `run` are told there; in the help of one command all are. */
static void tell_options(enum command command, bool all)
{
	size_t column = 0;

	for (uint32_t i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = &option_table[i];

		if (!command_has(command, i) || (!all && command != COMMAND_RUN && option_is_of(i, COMMAND_RUN)))
			continue;
		if (row->name)
			column = put_names(row, column);
		if (!row->says)
			continue;
		put_words(row->says, column);
		column = 0;
	}
	for (uint32_t i = 0; i < OPTION_COUNT && !all && command != COMMAND_RUN; i++)
		if (option_table[i].name && command_has(command, i) && option_is_of(i, COMMAND_RUN))
			column = put_names(&option_table[i], column);
	if (column)
		put_words("as for run", column);
}

static void tell_command(enum command command, bool all)
{
	const struct command_row *row = &command_table[command];

	put_words(row->says, (size_t)printf("  votesim %s %s", row->name, row->takes));
	tell_options(command, all);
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

void tell_help(const char *name)
{
	for (uint32_t i = 0; i < COMMAND_COUNT; i++) {
		if (strcmp(command_table[i].name, name) != 0)
			continue;
		tell_command(i, true);
		puts("\nSee votesim(1).");
		return;
	}
	fputs(begin, stdout);
	for (uint32_t i = 0; i < COMMAND_COUNT; i++)
		if (command_table[i].says)
			tell_command(i, false);
	fputs(end, stdout);
}
