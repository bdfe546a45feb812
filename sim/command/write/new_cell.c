/*
 * From words of the coverage tables' axes to the cell that they name.
 */
#include "sim/command/write/new_cell.h"
#include "sim/base/amount.h"

#include <stdio.h>
#include <string.h>

#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/report/coverage/cells.h"
#include "sim/base/ensure.h"
#include "sim/scenario/vocabulary.h"

int new_flags(const char *text, uint32_t *flags)
{
	char copy[256];

	*flags = 0;
	snprintf(copy, sizeof copy, "%s", text);
	for (char *flag = strtok(copy, ","); flag; flag = strtok(NULL, ",")) {
		uint32_t value;

		if (!name_value(&names_track_flags, flag, &value))
			return usage_error("--flags expects a comma-separated list of CURRENT, CHANGES or "
					   "CHANGES_ONLY, not '%s'",
					   flag);
		*flags |= value;
	}
	return *flags ? 0 : usage_error("--flags expects a comma-separated list of CURRENT, CHANGES or CHANGES_ONLY");
}

/* The man pages write CS_ERR_ACCESS, CS_DISPATCH_ALL and votequorum_trackstart. */
static int find_word(const struct coverage_axis *axis, const char *text)
{
	static const char *const prefixes[] = {"", "CS_", "CS_ERR_", "CS_DISPATCH_", "votequorum_"};
	int word = -1;

	for (size_t i = 0; word < 0 && i < sizeof prefixes / sizeof *prefixes; i++)
		if (strncmp(text, prefixes[i], strlen(prefixes[i])) == 0)
			word = coverage_word(axis, text + strlen(prefixes[i]));
	return word;
}

static int take_word(const char *option, const struct coverage_axis *axis, const char *text, uint32_t *place)
{
	const char **names;
	int word;

	if (!text)
		return usage_error("--%s is missing", option);
	word = find_word(axis, text);
	if (word >= 0) {
		*place = (uint32_t)word;
		return 0;
	}
	names = allocate(axis->count, sizeof *names);
	for (uint32_t i = 0; i < axis->count; i++)
		names[i] = axis->words[i].name;
	wants_one_of(option, names, axis->count, text);
	free(names);
	return EXIT_USAGE;
}

/* Names with commas, or a number of 32 bits. */
static int take_flags(const char *text, uint32_t *place)
{
	uint64_t number;
	uint32_t flags;
	int status = 0;

	if (parse_number(text, 0, UINT32_MAX, &number))
		flags = (uint32_t)number;
	else
		status = new_flags(text, &flags);
	*place = coverage_flags_of(flags);
	return status;
}

/* ---- which table, and where in it ---- */

struct asked_table { /* the axes of one, in its order */
	enum coverage_kind kind;
	enum option_id asks; /* who gives this word means this table */
	struct {
		enum option_id word; /* OPTION_NONE: there are no more */
		const char *usual;   /* NULL: it must be given */
	} axes[COVERAGE_AXES_MAX];
};

static const struct asked_table tables[] = {
	{COVERAGE_BEHAVIOURS, OPTION_BEHAVIOUR, {{OPTION_BEHAVIOUR, NULL}}},
	{COVERAGE_RULES, OPTION_CELL_RULE, {{OPTION_CELL_RULE, NULL}}},
	{COVERAGE_HISTORY, OPTION_ROW, {{OPTION_ROW, NULL}}},
	{COVERAGE_LIBQUORUM, OPTION_NOTIFICATION, {{OPTION_NOTIFICATION, NULL}, {OPTION_MODEL, "1"}}},
	{COVERAGE_SERVED, OPTION_DEVICE, {{OPTION_DEVICE, NULL}, {OPTION_ALGORITHM, "ffsplit"}}},
	{COVERAGE_ERRORS, OPTION_CALL, {{OPTION_CALL, NULL}, {OPTION_ERROR, NULL}}},
	{COVERAGE_CONFIGURATION, OPTION_CELL_CHECK, {{OPTION_CELL_CHECK, NULL}, {OPTION_STAGE, "start"}}},
	{COVERAGE_TRACKING,
	 OPTION_EVENT,
	 {{OPTION_FLAGS, "CHANGES"}, {OPTION_EVENT, NULL}, {OPTION_FEATURE, "none"}, {OPTION_DISPATCH, "ALL"}}},
};

const struct coverage_axis *new_cell_axis(enum option_id option)
{
	coverage_prepare();
	for (size_t i = 0; i < sizeof tables / sizeof *tables; i++)
		for (uint32_t axis = 0; axis < COVERAGE_AXES_MAX && tables[i].axes[axis].word; axis++)
			if (tables[i].axes[axis].word == option)
				return coverage_table(tables[i].kind)->axes[axis];
	return NULL;
}

/* NULL: none is asked for; or several are, told. */
static const struct asked_table *asked_table(const char *const words[OPTION_COUNT], int *status)
{
	const struct asked_table *asked = NULL;

	for (size_t i = 0; i < sizeof tables / sizeof *tables; i++) {
		if (!words[tables[i].asks])
			continue;
		if (asked) {
			*status = usage_error("use only one of --behaviour, --event, --call, --check, --rule, --row, "
					      "--notification and --device");
			return NULL;
		}
		asked = &tables[i];
	}
	if (!asked && (words[OPTION_DISPATCH] || words[OPTION_ERROR] || words[OPTION_STAGE] || words[OPTION_MODEL] ||
		       words[OPTION_ALGORITHM]))
		*status =
			usage_error("--dispatch is for --event, --error for --call, --stage for --check, --model for "
				    "--notification, --algorithm for --device");
	return asked;
}

int new_cell(const char *const words[OPTION_COUNT], struct sketch *sketch)
{
	uint32_t place[COVERAGE_AXES_MAX] = {0};
	int status = 0;
	const struct asked_table *table = asked_table(words, &status);

	if (!table)
		return status;
	if (sketch->nodes || sketch->fault_count || sketch->no_client)
		return usage_error("--nodes, --fault and --no-client do not work with --event, --call, --check, "
				   "--rule, --row, --notification, --device and --behaviour");
	if (table->kind == COVERAGE_BEHAVIOURS && (words[OPTION_FLAGS] || words[OPTION_FEATURE]))
		return usage_error("--behaviour chooses the flags and the cluster: leave out --flags and --feature");
	if (table->kind == COVERAGE_HISTORY && sketch->name)
		return usage_error("--row chooses the name, by which coverage recognizes the row: leave out --name");
	coverage_prepare();
	for (uint32_t i = 0; i < COVERAGE_AXES_MAX && table->axes[i].word && status == 0; i++) {
		const char *word = words[table->axes[i].word];

		word = word ? word : table->axes[i].usual;
		status = table->axes[i].word == OPTION_FLAGS
				 ? take_flags(word, &place[i])
				 : take_word(option_table[table->axes[i].word].name,
					     coverage_table(table->kind)->axes[i], word, &place[i]);
	}
	if (status)
		return status;
	sketch->has_hole = true;
	sketch->hole = coverage_cell(table->kind, place);
	return 0;
}
