/*
 * The reading of options, by the table in option_table.h, so that all commands tell in the same words what is wrong.
 */
#ifndef SIM_COMMAND_OPTIONS_H
#define SIM_COMMAND_OPTIONS_H

#include <getopt.h> /* optind */
#include <stdbool.h>
#include <stdint.h>

enum command {
#define COMMAND(id, ...) COMMAND_##id,
#include "sim/command/option_table.h"
	COMMAND_COUNT
};

enum option_id {
	OPTION_NONE,
#define OPTION(id, ...) OPTION_##id,
#define TITLE(id, ...) TITLE_##id,
#include "sim/command/option_table.h"
	OPTION_COUNT
};

struct command_row {
	const char *name;
	const char *takes;   /* behind its name */
	const char *summary; /* one line; NULL: votesim --help does not list the command */
	const char *says;    /* NULL: it is another way to use the command of this name */
};

#define THREADS_VALUE "N|auto"

struct option_value {
	const char *name; /* as help calls it; NULL: the option has none */
	bool may_lack;
	const char *number_of; /* what is counted; "": it says nothing of that; NULL: the value is no number */
	uint64_t low, high;
	bool one_of; /* the words between the bars of its name */
};

struct option_row {
	const char *name; /* NULL: it is a title */
	char letter;      /* 0: it has none */
	struct option_value value;
	uint32_t commands; /* bits, 1 << COMMAND_RUN */
	const char *says;  /* NULL: the same as the next one */
};

extern const struct command_row command_table[COMMAND_COUNT];
extern const struct option_row option_table[OPTION_COUNT];
bool option_is_listed(enum option_id option);
bool option_is_of(enum option_id option, enum command command);
/* The same for a command with all ways to use it. */
bool command_has(enum command command, enum option_id option);

struct option_given { /* an option on the command line */
	enum option_id option;
	const char *text; /* NULL: it has no value */
	uint64_t number;  /* the value, or of one of several words which one */
	char letter;      /* 0: the option was given by its name */
};

/* 0, or EXIT_USAGE, told. */
typedef int take_option(void *ctx, const struct option_given *given);
/* Hands over each option of the command in turn; optind is the first of the other arguments then. */
int take_options(enum command command, int argc, char **argv, take_option *use, void *ctx);
/* Tell of a value that cannot be, "--NAME expects WANTS, not 'VALUE'"; EXIT_USAGE. */
int bad_value(const struct option_given *given, const char *wants);
/* The same, "--NAME expects one of WORDS, not 'VALUE'". */
int wants_one_of(const char *option, const char *const *words, uint32_t count, const char *value);
/* The value of --corosync. 0, or EXIT_USAGE, told. */
int take_corosync(const struct option_given *given, uint32_t *versions);
/* The value of --known. 0, or EXIT_USAGE after a message. */
struct known_ids;
int take_known(const struct option_given *given, struct known_ids *known);
/* Also RULE:PLACE. */
int take_known_finding(const struct option_given *given, struct known_ids *known);
/* The table gives a command an option that it does not take. */
_Noreturn void option_without_code(const struct option_given *given);

#endif
