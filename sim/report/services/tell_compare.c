/* What a cluster does now, beside what it would do with mends in place. */
#include <string.h>

#include "sim/report/services/services_report.h"
#include "sim/search/outage/outage_text.h"

static void put_short(const struct paper *paper, struct tell *tell, const char *title)
{
	uint32_t count;
	const struct tell_line *lines = tell_short(tell, &count);

	fputs("\n", paper->file);
	paper_put(paper, INK_BOLD, 0, "%s", title);
	for (uint32_t i = 0; i < count; i++)
		paper_put(paper, lines[i].bad ? INK_RED : INK_PLAIN, 2, "  %s", lines[i].words);
}

/* ---- the table: the rows of both ---- */

static const char *cell_of(struct tell *tell, const struct tell_failure *failure, const char *group_name)
{
	uint32_t row = 0, group = 0;

	while (group < tell->group_count && strcmp(tell->groups[group].name, group_name) != 0)
		group++;
	while (row < tell->failure_count && tell_place(&tell->failures[row]) != tell_place(failure))
		row++;
	if (row < tell->failure_count && group < tell->group_count)
		return tell_cell_words(tell, tell_cell(tell, row, group));
	return failure->then == TELL_NOT ? "-" : "goes on"; /* such rows are there only when something happens */
}

static uint32_t list_rows(const struct tell *now, const struct tell *mended, const struct tell_failure **rows)
{
	uint32_t count = 0, i = 0, j = 0;

	while (i < now->failure_count || j < mended->failure_count) {
		uint32_t one = i < now->failure_count ? tell_place(&now->failures[i]) : UINT32_MAX;
		uint32_t other = j < mended->failure_count ? tell_place(&mended->failures[j]) : UINT32_MAX;

		rows[count++] = one <= other ? &now->failures[i] : &mended->failures[j];
		i += one <= other;
		j += other <= one;
	}
	return count;
}

static void put_group(const struct paper *paper, struct tell *now, struct tell *mended, const char *group,
		      const struct tell_failure *const *rows, uint32_t row_count)
{
	const char **labels = tell_room(now, row_count, sizeof(*labels));
	const char **cells[2] = {tell_room(now, row_count, sizeof(**cells)),
				 tell_room(now, row_count, sizeof(**cells))};
	const struct tell_column columns[2] = {{"now", cells[0]}, {"with that", cells[1]}};
	uint32_t count = 0;
	bool same = true;

	for (uint32_t i = 0; i < row_count; i++) {
		cells[0][count] = cell_of(now, rows[i], group);
		cells[1][count] = cell_of(mended, rows[i], group);
		if (strcmp(cells[0][count], "-") == 0 && strcmp(cells[1][count], "-") == 0)
			continue;
		same = same && strcmp(cells[0][count], cells[1][count]) == 0;
		labels[count++] = tell_failure_words(now, rows[i]);
	}
	fputs("\n", paper->file);
	paper_put(paper, INK_BOLD, 0, "%s%s", group, same ? ": nothing changes" : "");
	if (!same)
		tell_put_table(paper, labels, count, columns, 2);
}

static void put_next(struct tell *mended, const struct paper *paper)
{
	if (mended->finding_count == 0)
		return;
	fputs("\n", paper->file);
	paper_put(paper, INK_BOLD, 0, "What is left to do with that in place");
	for (uint32_t i = 0; i < mended->finding_count; i++) {
		const struct tell_advice advice = tell_advice(mended, &mended->findings[i]);

		paper_put(paper, INK_PLAIN, 5, "  %u. When %s: %s", i + 1, tell_when(mended, &mended->findings[i]),
			  tell_finding_words(mended, &mended->findings[i]));
		paper_put(paper, INK_PLAIN, 5, "     What to do: %s", advice.words);
		if (advice.command != NULL)
			fprintf(paper->file, "      %s\n", advice.command);
	}
}

void tell_compare(struct tell *now, struct tell *mended, const char *mends, const struct paper *paper)
{
	const struct tell_failure **rows = tell_room(now, now->failure_count + mended->failure_count, sizeof(*rows));
	uint32_t count = list_rows(now, mended, rows);

	paper_put(paper, INK_BOLD, 0, "What would change for the services of %s",
		  tell_text(now, "%s", now->outcome->cib_path));
	put_short(paper, now, "Now");
	put_short(paper, mended, tell_text(now, "With %s", mends));
	for (uint32_t i = 0; i < now->group_count; i++)
		put_group(paper, now, mended, now->groups[i].name, rows, count);
	put_next(mended, paper);
}
