/*
 * What a command line asks for, what it got wrong, and what was meant.
 */
#include "sim/command/options.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/commands.h"
#include "sim/command/cores.h"
#include "sim/command/overwrite.h"
#include "sim/base/ensure.h"
#include "sim/base/amount.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/conf/conf.h"
#include "sim/judge/known_ids.h"
#include "sim/base/nearest_word.h"
#include "sim/programs/live_run.h"
#include "sim/stage/findings/finding_ids.h"

/* ---- which option is meant ---- */

#define OPTIONS_MAX 64u /* of one command */
#define BY_NAME 256     /* getopt has letters below */

static const char *const aliases[OPTION_COUNT] = {
#define ALIAS(id, name) [OPTION_##id] = name,
#include "sim/command/option_table.h"
};

/* No title. */
static bool has_option(enum command command, enum option_id option)
{
	return option_table[option].name && command_has(command, option);
}

static uint32_t names_of(enum command command, const char *names[OPTIONS_MAX])
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < OPTION_COUNT; i++) {
		if (!has_option(command, i))
			continue;
		ALWAYS(count < OPTIONS_MAX);
		names[count++] = option_table[i].name;
	}
	return count;
}

/* ---- what is wrong ---- */

static int unknown_name(enum command command, const char *given)
{
	const char *names[OPTIONS_MAX], *longer[OPTIONS_MAX], *near;
	uint32_t count = names_of(command, names), longer_count = 0;
	char word[64], *list;

	(void)snprintf(word, sizeof word, "%.*s", (int)strcspn(given + 2, "="), given + 2);
	for (uint32_t i = 0; i < count; i++)
		if (strncmp(names[i], word, strlen(word)) == 0)
			longer[longer_count++] = names[i];
	if (longer_count > 1) {
		list = joined_words(longer, longer_count, ", --", ", --");
		usage_error("option '--%s' is ambiguous: it could be --%s", word, list);
		free(list);
		return EXIT_USAGE;
	}
	near = nearest_word(word, names, count);
	if (near)
		return usage_error("unknown option '--%s': did you mean '--%s'?", word, near);
	return usage_error("unknown option '--%s'", word);
}

int bad_value(const struct option_given *given, const char *wants)
{
	if (given->letter)
		return usage_error("-%c expects %s, not '%s'", given->letter, wants, given->text);
	return usage_error("--%s expects %s, not '%s'", option_table[given->option].name, wants, given->text);
}

int wants_one_of(const char *option, const char *const *words, uint32_t count, const char *value)
{
	char *list = joined_words(words, count, ", ", ", ");

	usage_error("--%s expects one of %s, not '%s'", option, list, value);
	free(list);
	return EXIT_USAGE;
}

int take_known_finding(const struct option_given *given, struct known_ids *known)
{
	const bool is_whole_kind =
		finding_id_is_whole_kind(given->text) && check_rule_find(given->text) == check_rule_count;

	if (!strchr(given->text, ':') && !is_whole_kind)
		return take_known(given, known);
	if (!is_whole_kind && !finding_id_is_valid(given->text))
		return usage_error("--known: no finding can have the id '%s': copy it from the line 'accept'",
				   given->text);
	if (known->finding_count == KNOWN_FINDINGS_MAX)
		return usage_error("--known: at most %u findings can be named: accept a whole rule",
				   KNOWN_FINDINGS_MAX);
	known->findings[known->finding_count++] = given->text;
	return 0;
}

int take_known(const struct option_given *given, struct known_ids *known)
{
	const char *nearest;

	/* The checker itself assigns these. */
	if (is_loss_id(given->text) || (warning_find(given->text) && check_rule_find(given->text) == check_rule_count))
		return take_known_finding(given, known);
	if (finding_id_is_valid(given->text))
		return usage_error("--known %s names a finding of probe: a search accepts only a whole rule",
				   given->text);
	if (known_ids_add(known, given->text, &nearest))
		return 0;
	if (nearest)
		return usage_error("--known: no rule or known defect has the id '%s': did you mean '%s'?",
				   given->text, nearest);
	return usage_error("--known: no rule or known defect has the id '%s': votesim rules lists them", given->text);
}

int take_corosync(const struct option_given *given, uint32_t *versions)
{
	*versions = corosync_by_name(given->text);
	return *versions ? 0 : bad_value(given, COROSYNC_NAMES);
}

void option_without_code(const struct option_given *given)
{
	ensure_failed("sim/command/option_table.h", 0, option_table[given->option].name);
}

/* ---- values ---- */

static int read_number(struct option_given *given)
{
	const struct option_value *value = &option_table[given->option].value;
	const bool is_threads = strcmp(value->name, THREADS_VALUE) == 0;
	char wants[96];

	if (is_threads && strcmp(given->text, "auto") == 0) {
		given->number = usable_cores();
		return 0;
	}
	if (parse_number(given->text, value->low, value->high, &given->number))
		return 0;
	(void)snprintf(wants, sizeof wants, "a number%s, %llu to %llu%s", value->number_of,
		       (unsigned long long)value->low, (unsigned long long)value->high,
		       is_threads ? ", or auto" : "");
	return bad_value(given, wants);
}

/* "page|list|json" as "page, list or json" when the value is none of these. */
static int read_word(struct option_given *given)
{
	char *text = text_copy(option_table[given->option].value.name), *rest = text, *wants;
	const char *words[16];
	uint32_t count = 0, is;

	while (rest) {
		ALWAYS(count < sizeof words / sizeof *words);
		words[count++] = strsep(&rest, "|");
	}
	for (is = 0; is < count && strcmp(words[is], given->text) != 0; is++)
		;
	given->number = is;
	if (is == count) {
		wants = joined_words(words, count, ", ", " or ");
		bad_value(given, wants);
		free(wants);
	}
	free(text);
	return is < count ? 0 : EXIT_USAGE;
}

static bool takes_path(const struct option_value *value)
{
	return strstr(value->name, "FILE") || strcmp(value->name, "DIR") == 0;
}

/* The word is --NAME or --NAME=VALUE. */
static bool abbreviates(const char *word, const char *name)
{
	return strncmp(name, word + 2, strcspn(word + 2, "=")) == 0;
}

static bool is_option_name(enum command command, const char *word)
{
	if (word[0] != '-' || !word[1])
		return false;
	for (uint32_t i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = &option_table[i];

		if (has_option(command, i) &&
		    (word[1] == '-' ? abbreviates(word, row->name) || (aliases[i] && abbreviates(word, aliases[i]))
				    : word[1] == row->letter && !word[2]))
			return true;
	}
	return false;
}

/* `--junit $UNSET --strict` must not write a file of that name, and run without --strict. */
static int check_not_option(enum command command, const struct option_given *given, bool is_own_word)
{
	const struct option_row *row = &option_table[given->option];
	const char *text = given->text;

	if (takes_path(&row->value) && text[0] == '-' && text[1])
		return usage_error(
			"--%s requires a value, and '%s' looks like an option; for a path of that name, write "
			"./%s",
			row->name, text, text);
	if (is_own_word && is_option_name(command, text))
		return usage_error(
			"--%s requires a value, and '%s' is an option; for a value of that name, write --%s=%s",
			row->name, text, row->name, text);
	return 0;
}

static int take_value(struct option_given *given, take_option *use, void *ctx)
{
	const struct option_value *value = &option_table[given->option].value;
	int status = 0;

	if (given->text && value->number_of)
		status = read_number(given);
	else if (given->text && value->one_of)
		status = read_word(given);
	overwrite_note_option(given->option, given->text);
	return status ? status : use(ctx, given);
}

/* ---- reading ---- */

static struct option long_option(enum option_id option, const char *name)
{
	const struct option_value *value = &option_table[option].value;
	const int argument = !value->name ? no_argument : value->may_lack ? optional_argument : required_argument;

	return (struct option){name, argument, NULL, BY_NAME + (int)option};
}

static void list_for_getopt(enum command command, struct option list[OPTIONS_MAX + 1], char letters[3 * OPTIONS_MAX])
{
	const struct option *end = list + OPTIONS_MAX;

	strcpy(letters, ":");
	for (uint32_t i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = &option_table[i];

		if (!has_option(command, i))
			continue;
		ALWAYS(list < end);
		*list++ = long_option(i, row->name);
		if (aliases[i]) {
			ALWAYS(list < end);
			*list++ = long_option(i, aliases[i]);
		}
		if (row->letter)
			(void)sprintf(letters + strlen(letters), "%c%s", row->letter, row->value.name ? ":" : "");
	}
}

static enum option_id option_of_letter(enum command command, int letter)
{
	uint32_t option = 0;

	while (!has_option(command, option) || option_table[option].letter != letter)
		ALWAYS(++option < OPTION_COUNT);
	return option;
}

/* found: by getopt_long(). */
static int find_option(enum command command, char **argv, int found, struct option_given *given)
{
	const char *word = argv[optind - 1];
	bool is_long = strncmp(word, "--", 2) == 0;

	if (found == ':')
		return usage_error("option '%s' requires a value", word);
	if (found == '?' && is_long && optopt == 0)
		return unknown_name(command, word);
	if (found == '?' && is_long)
		return usage_error("option '%.*s' takes no value", (int)strcspn(word, "="), word);
	if (found == '?')
		return usage_error("unknown option '-%c'", isprint(optopt) ? optopt : '?');
	given->text = optarg;
	given->letter = found < BY_NAME ? (char)found : 0;
	given->option = found < BY_NAME ? option_of_letter(command, found) : (enum option_id)(found - BY_NAME);
	return 0;
}

/* ---- what a build without virtual nodes refuses ---- */

static int check_built(const char *dashes, const char *name)
{
	static const char *const need_nodes[] = {"exec", "probe", "real", "programs", "cib"};

	for (size_t i = 0; live_programs_left_out() && i < sizeof need_nodes / sizeof *need_nodes; i++) {
		if (strcmp(name, need_nodes[i]) != 0)
			continue;
		fprintf(stderr, "votesim: %s%s: %s\n", dashes, name, live_programs_left_out());
		return EXIT_USAGE;
	}
	return 0;
}

/* Each of these adds to what it was given before, or refuses a second value. */
static bool is_repeatable(enum command command, enum option_id option)
{
	static const enum option_id options[] = {
		OPTION_SKIP_TAG,     OPTION_TAG,   OPTION_ACTIVE, OPTION_INACTIVE, OPTION_RUN_SEEDS,
		OPTION_COVERAGE_MIN, OPTION_SHARE, OPTION_KNOWN,  OPTION_IGNORE,   OPTION_FAULT,
		OPTION_CONF,         OPTION_TRY,   OPTION_LOAD,   OPTION_COMMANDS, OPTION_COVERAGE_EXCLUDE,
		OPTION_PROBE_LOG};

	for (size_t i = 0; i < sizeof options / sizeof *options; i++)
		if (options[i] == option)
			return true;
	return option == OPTION_ONLY && (command == COMMAND_TEST || command == COMMAND_RUN || command == COMMAND_EXEC);
}

/* values: by option, the last one that was given; "" for an optional one that was left out. */
static void warn_if_replaced(enum command command, const struct option_given *given, const char *values[OPTION_COUNT])
{
	const char *earlier = values[given->option], *value = given->text ? given->text : "";

	values[given->option] = value;
	if (!earlier || strcmp(earlier, value) == 0 || is_repeatable(command, given->option))
		return;
	print_escaped_line(stderr, "votesim: warning: --%s was given twice: '%s' replaces '%s'",
			   option_table[given->option].name, value, earlier);
}

int take_options(enum command command, int argc, char **argv, take_option *use, void *ctx)
{
	struct option list[OPTIONS_MAX + 1] = {{0}};
	const char *values[OPTION_COUNT] = {0};
	char letters[3 * OPTIONS_MAX];
	int found, status = check_built("", command_table[command].name);
	bool has_daemons = false, is_time_running = false;

	list_for_getopt(command, list, letters);
	opterr = 0;
	while (status == 0 && (found = getopt_long(argc, argv, letters, list, NULL)) != -1) {
		struct option_given given = {0};

		status = find_option(command, argv, found, &given);
		if (status == 0)
			status = check_built("--", option_table[given.option].name);
		if (status == 0 && given.text)
			status = check_not_option(command, &given, given.text == argv[optind - 1]);
		if (status == 0 && given.option == OPTION_REAL_CORE) /* it holds for the whole process */
			status = real_core_option_parse(given.text);
		else if (status == 0)
			status = take_value(&given, use, ctx);
		if (status == 0)
			warn_if_replaced(command, &given, values);
		has_daemons = has_daemons || (status == 0 && strcmp(option_table[given.option].name, "real") == 0);
		if (status == 0 && (given.option == OPTION_TIME || given.option == OPTION_SPEED))
			is_time_running = given.text && strcmp(given.text, "running") == 0;
	}
	if (status == 0 && values[OPTION_COVERAGE_EXCLUDE] && command != COMMAND_COVERAGE &&
	    !values[OPTION_COVERAGE] && !values[OPTION_CODE_COVERAGE] && !values[OPTION_COVERAGE_MIN])
		return usage_error("--coverage-exclude requires --coverage DIR");
	if (status == 0 && has_daemons && is_time_running)
		return usage_error("--real does not work with --time running: use --time still or --speed");
	if (status == 0 && has_daemons)
		status = real_core_option_exclude();
	return status ? status : overwrite_check_options(argv + optind, argc - optind);
}
