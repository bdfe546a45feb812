/* Adding up, and shares in integers: the same on every machine. */
#include "sim/report/coverage/total.h"

#include <string.h>

#include "sim/report/coverage/cells_watch.h"
#include "sim/report/coverage/minimum.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/report/words/verdicts.h"

const char *const coverage_measures[COVERAGE_MEASURES] = {
	[COVERAGE_TRACKING] = "tracking",
	[COVERAGE_RULES] = "rules",
	[COVERAGE_ERRORS] = "errors",
	[COVERAGE_CONFIGURATION] = "configuration",
	[COVERAGE_HISTORY] = "history",
	[COVERAGE_PAIRS] = "pairs",
	[COVERAGE_LIBQUORUM] = "libquorum",
	[COVERAGE_SERVED] = "devices",
	[COVERAGE_FAILURES] = "failures",
	[COVERAGE_BEHAVIOURS] = "flags",
	[COVERAGE_OF_CURRENT] = "CURRENT",
	[COVERAGE_OF_CHANGES] = "CHANGES",
	[COVERAGE_OF_CHANGES_ONLY] = "CHANGES_ONLY",
	[COVERAGE_PROGRAM] = "program",
	[COVERAGE_LINES] = "lines",
	[COVERAGE_BRANCHES] = "branches",
	[COVERAGE_FUNCTIONS] = "functions",
};

void coverage_total_init(struct coverage_total *total, const struct coverage_minimum *minimum)
{
	static const struct coverage_minimum none;

	coverage_prepare();
	*total = (struct coverage_total){.cells = allocate(coverage_cell_count(), sizeof *total->cells),
					 .minimum = minimum ? minimum : &none};
}

static void free_source(struct coverage_source *source)
{
	free(source->path);
	free(source->name);
	free(source->first_run);
	free(source->file);
}

void coverage_total_free(struct coverage_total *total)
{
	for (uint32_t i = 0; i < total->source_count; i++)
		free_source(&total->sources[i]);
	texts_free(&total->source_keys);
	texts_free(&total->run_titles);
	for (uint32_t i = 0; total->cells && i < coverage_cell_count(); i++)
		free(total->cells[i].sources);
	free(total->cells);
	free(total->sources);
	program_coverage_free(&total->programs);
	*total = (struct coverage_total){0};
}

void coverage_total_credit(struct coverage_total *total, uint32_t cell, struct coverage_credit credit)
{
	struct coverage_filled *filled = &total->cells[cell];
	uint32_t at = filled->source_count;

	ALWAYS(credit.source < total->source_count);
	while (at && filled->sources[at - 1].source > credit.source)
		at--;
	if (at && filled->sources[at - 1].source == credit.source)
		return;
	filled->sources = doubled(filled->sources, filled->source_count, sizeof *filled->sources);
	memmove(&filled->sources[at + 1], &filled->sources[at], (filled->source_count++ - at) * sizeof credit);
	filled->sources[at] = credit;
}

static void add_cell(struct coverage_total *total, struct coverage_credit source, uint32_t cell, uint64_t count)
{
	if (!count)
		return;
	total->cells[cell].count += count;
	coverage_total_credit(total, cell, source);
}

uint32_t coverage_total_add_source(struct coverage_total *total, struct coverage_source source)
{
	char *key = text_format("%s:%u:%s", source.path, source.line, source.name);
	const uint32_t number = texts_number(&total->source_keys, key, strlen(key));

	free(key);
	if (number < total->source_count) {
		free_source(&source);
		return number;
	}
	total->sources = doubled(total->sources, total->source_count, sizeof *total->sources);
	total->sources[total->source_count] = source;
	return total->source_count++;
}

/* The file of a generated scenario appears at the end. */
static char *file_of_scenario(const struct scenario *scenario)
{
	if (scenario->generated)
		return scenario->generated->command ? NULL : text_copy(scenario->path);
	return realpath(scenario->path, NULL);
}

static struct coverage_credit add_source(struct coverage_total *total, const struct scenario *scenario)
{
	const struct coverage_source *last = total->source_count ? &total->sources[total->source_count - 1] : NULL;
	struct coverage_credit credit = {total->source_count - 1, NO_RUN_TITLE};
	char title[512];

	run_title(scenario, title, sizeof title);
	if (!last || strcmp(last->path, scenario->path) != 0 || last->line != scenario->at.line)
		credit.source = coverage_total_add_source(
			total, (struct coverage_source){text_copy(scenario->path), text_copy(scenario->name),
							text_copy(title), file_of_scenario(scenario), scenario->at.line});
	if (strcmp(total->sources[credit.source].first_run, title) != 0)
		credit.run = texts_number(&total->run_titles, title, strlen(title) + 1);
	return credit;
}

/* "history-28-29-master-wins" is of rows 28 and 29. */
static void add_rows(struct coverage_total *total, struct coverage_credit source, const char *text)
{
	static const char prefix[] = "history-";
	uint32_t first = coverage_table(COVERAGE_HISTORY)->first;

	if (strncmp(text, prefix, strlen(prefix)) != 0)
		return;
	for (text += strlen(prefix); *text >= '0' && *text <= '9';) {
		char *end;
		unsigned long row = strtoul(text, &end, 10);

		if (row >= 1 && row <= COVERAGE_HISTORY_ROWS && (*end == '-' || *end == '\0'))
			add_cell(total, source, first + (uint32_t)row - 1, 1);
		if (*end != '-')
			return;
		text = end + 1;
	}
}

static bool violates_a_rule(const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (result->verdicts[i].kind == VERDICT_BREACH)
			return true;
	return false;
}

void coverage_total_add(struct coverage_total *total, const struct run_result *result)
{
	const uint32_t *cells = run_left(result, &coverage_watcher);
	/* After a violation the reference model no longer checks that node. */
	bool is_checked = !violates_a_rule(result);
	const struct coverage_credit source = add_source(total, result->scenario);

	program_coverage_add(&total->programs, result->scenario, coverage_program_cells(cells));
	for (uint32_t i = 0; i < coverage_cell_count(); i++)
		if (cells[i] && (is_checked || coverage_kind_of(i) != COVERAGE_BEHAVIOURS))
			add_cell(total, source, i, cells[i]);
	total->has_next |= result->scenario->version == VQ_VERSION_NEXT;
	for (uint32_t i = 0; is_checked && i < NEXT_BEHAVIOUR_COUNT; i++)
		total->next_counts[i] += cells[coverage_cell_count() + i];
	for (uint32_t i = 0; result->exercised && i < coverage_table(COVERAGE_RULES)->count; i++)
		add_cell(total, source, coverage_table(COVERAGE_RULES)->first + i, result->exercised[i]);
	if (!result->failures) { /* one that fails shows nothing of its row */
		add_rows(total, source, result->scenario->name);
		for (uint32_t i = 0; i < result->scenario->tag_count; i++)
			add_rows(total, source, result->scenario->tags[i]);
	}
	total->runs++;
}

/* ---- shares ---- */

bool coverage_needs_other_version(const struct coverage_total *total, uint32_t cell)
{
	return !total->has_next && !total->cells[cell].count && coverage_kind_of(cell) == COVERAGE_RULES &&
	       check_rule_version(cell - coverage_table(COVERAGE_RULES)->first) == VQ_VERSION_NEXT;
}

bool coverage_is_impossible(const struct coverage_total *total, uint32_t cell)
{
	return coverage_never(cell) || coverage_needs_other_version(total, cell);
}

static struct coverage_share share_of_table(const struct coverage_total *total, enum coverage_kind kind)
{
	const struct coverage_table *table = coverage_table(kind);
	struct coverage_share share = {.all = table->count};

	for (uint32_t i = table->first; i < table->first + table->count; i++) {
		if (total->cells[i].count)
			share.filled++;
		else if (coverage_is_impossible(total, i))
			share.never++;
	}
	return share;
}

/* A pair is two words of two axes: filled where any cell with both is. */
static struct coverage_share share_of_pairs(const struct coverage_total *total)
{
	const struct coverage_table *table = coverage_table(COVERAGE_TRACKING);
	enum { FILLED = 1, CAN = 2, WORDS_MAX = 64 };
	enum { AXES = 4, LAST = AXES - 1 };
	unsigned char(*seen)[AXES][WORDS_MAX][WORDS_MAX] = allocate(AXES, sizeof *seen);
	const uint32_t row_length = table->axes[LAST]->count;
	struct coverage_share share = {0};
	uint32_t place[COVERAGE_AXES_MAX];

	/* The cells of a row differ only in the last axis. */
	for (uint32_t row = table->first; row < table->first + table->count; row += row_length) {
		unsigned char in_row = 0;

		coverage_place(row, place);
		for (uint32_t i = 0; i < row_length; i++) {
			unsigned char is = total->cells[row + i].count ? FILLED | CAN : coverage_never(row + i) ? 0 : CAN;

			in_row |= is;
			for (uint32_t a = 0; a < LAST; a++)
				seen[a][LAST][place[a]][i] |= is;
		}
		for (uint32_t a = 0; a < LAST; a++)
			for (uint32_t b = a + 1; b < LAST; b++)
				seen[a][b][place[a]][place[b]] |= in_row;
	}
	for (uint32_t a = 0; a < AXES; a++)
		for (uint32_t b = a + 1; b < AXES; b++)
			for (uint32_t i = 0; i < table->axes[a]->count; i++)
				for (uint32_t k = 0; k < table->axes[b]->count; k++) {
					share.all++;
					share.filled += (seen[a][b][i][k] & FILLED) != 0;
					share.never += !(seen[a][b][i][k] & CAN);
				}
	free(seen);
	return share;
}

static struct coverage_share share_of_flag(const struct coverage_total *total, uint32_t flag)
{
	const struct coverage_filled *cells = &total->cells[coverage_table(COVERAGE_BEHAVIOURS)->first];
	struct coverage_share share = {0};

	if (total->programs.count)
		return program_coverage_of_flag(&total->programs, flag);
	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT; i++)
		if (flag_behaviours[i].flags == flag) {
			share.all++;
			share.filled += cells[i].count != 0;
		}
	return share;
}

static struct coverage_share share_of_code(const struct coverage_total *total, uint32_t measure)
{
	const struct code_tally tally = total->code ? source_coverage_tally(total->code) : (struct code_tally){0};

	if (measure == COVERAGE_LINES)
		return (struct coverage_share){.filled = (uint32_t)tally.lines_hit, .all = (uint32_t)tally.lines};
	if (measure == COVERAGE_BRANCHES)
		return (struct coverage_share){.filled = (uint32_t)tally.branches_hit,
					       .all = (uint32_t)tally.branches};
	return (struct coverage_share){.filled = (uint32_t)tally.functions_hit, .all = (uint32_t)tally.functions};
}

struct coverage_share coverage_share(const struct coverage_total *total, uint32_t measure)
{
	switch (measure) {
	case COVERAGE_PROGRAM:
		return total->programs.count ? program_coverage_share(&least_covered_program(&total->programs)->cells)
					     : (struct coverage_share){0};
	case COVERAGE_LINES:
	case COVERAGE_BRANCHES:
	case COVERAGE_FUNCTIONS:
		return share_of_code(total, measure);
	case COVERAGE_PAIRS:
		return share_of_pairs(total);
	case COVERAGE_OF_CURRENT:
		return share_of_flag(total, VQ_TRACK_CURRENT);
	case COVERAGE_OF_CHANGES:
		return share_of_flag(total, VQ_TRACK_CHANGES);
	case COVERAGE_OF_CHANGES_ONLY:
		return share_of_flag(total, VQ_TRACK_CHANGES_ONLY);
	default:
		return share_of_table(total, (enum coverage_kind)measure);
	}
}

uint32_t coverage_permille(struct coverage_share share)
{
	uint32_t can = share.all - share.never;

	return can ? (uint32_t)(1000ull * share.filled / can) : 1000;
}

bool coverage_flags_apply(const struct coverage_total *total)
{
	return coverage_share(total, COVERAGE_BEHAVIOURS).filled || coverage_share(total, COVERAGE_TRACKING).filled ||
	       !coverage_share(total, COVERAGE_LIBQUORUM).filled;
}

bool coverage_is_of_program(const struct coverage_total *total)
{
	const bool has_code = total->has_counters || (total->code && source_coverage_all_files(total->code));

	return total->programs.count || (has_code && (total->programs.has_candidates || !total->runs));
}
