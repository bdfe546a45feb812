/* Tables: failures that it survives, splits and who goes on. */
#include "sim/admin/cluster_report/printer.h"

#include "sim/admin/cluster_report/page_words.h"

#define FAILURE_COLUMNS 41u
#define COUNT_COLUMNS 12u
#define BEST_COLUMNS 10u
#define SPLIT_ROWS_MAX 12u /* more are told as ranges */

/* ---- what it survives ---- */

static struct doc_node *table_of(const struct printer *printer)
{
	return doc_table(printer->doc->last, FAILURE_COLUMNS, COUNT_COLUMNS, BEST_COLUMNS);
}

static void print_failure(const struct printer *printer, const char *label, const struct survive_row *row)
{
	const struct scenario *scenario = printer->page->scenario;
	const char *always = words_survived(printer->page, row->always, scenario->node_count), *best, *lost;

	best = row->best == row->always ? "same" : page_format(printer->page, "%u", row->best);
	lost = row->lost_count ? words_names(printer->page, row->lost, row->lost_count) : "-";
	doc_row(table_of(printer), DOC_PLAIN, label, always, best, lost, NULL);
}

/* With and without a minute between, on one line where it is the same. */
static void print_in_turn(const struct printer *printer, const char *what, const struct survive_row *quick,
			  const struct survive_row *with_time)
{
	const bool is_same = quick->always == with_time->always && quick->best == with_time->best;

	if (quick->asked)
		print_failure(printer,
			      page_format(printer->page, "nodes %s %s", what,
					  is_same ? "one after another" : "in quick succession"),
			      quick);
	if (quick->asked && !is_same)
		print_failure(printer, page_format(printer->page, "nodes %s a minute apart", what), with_time);
}

static void print_rolling(const struct printer *printer, const struct survive *survive)
{
	const char *says = survive->rolling_lost == UINT32_MAX
				   ? "stays quorate"
				   : page_format(printer->page, "LOSES QUORUM when %s is stopped",
						 words_nodes(printer->page, &survive->rolling_lost, 1));

	doc_row(table_of(printer), DOC_PLAIN, "rolling restart, one node at a time", says, NULL);
}

static const char *return_of(const struct page *page, const struct survive_row *row, uint32_t n)
{
	if (row->best > n)
		return "NO QUORUM even with all nodes up";
	if (row->best == n)
		return n == 2 ? "both nodes" : page_format(page, "all %u nodes", n);
	if (row->best == row->always)
		return page_format(page, "any %u of the nodes", row->best);
	if (row->always == n)
		return page_format(page, "%u or more nodes, depending on which", row->best);
	return page_format(page, "any %u of the nodes; %u in the best case", row->always, row->best);
}

static void print_return(const struct printer *printer, const struct survive *survive)
{
	const char *says =
		return_of(printer->page, &survive->rows[SURVIVE_RETURN], printer->page->scenario->node_count);

	doc_row(table_of(printer), DOC_PLAIN, "needed for quorum after a power outage", says, NULL);
}

/* which: "", or of what quorum device. */
void page_put_survives(const struct printer *printer, const struct survive *survive, const char *which)
{
	const struct survive_row *rows = survive->rows;

	doc_section(printer->doc, NULL, "Failure tolerance%s", which);
	if (printer->page->scenario->node_count == 1) {
		doc_paragraph(printer->doc->last, DOC_PLAIN, "None: the cluster has only one node.");
		return;
	}
	doc_row(table_of(printer), DOC_HEADER, "starting with all nodes up", "tolerated", "best case", "lost without",
		NULL);
	print_failure(printer, "nodes crash at once", &rows[SURVIVE_CRASH_AT_ONCE]);
	if (survive_needs_time(survive))
		print_failure(printer, "nodes crash a minute apart", &rows[SURVIVE_CRASH_WITH_TIME]);
	else
		print_in_turn(printer, "crash", &rows[SURVIVE_CRASH_IN_TURN], &rows[SURVIVE_CRASH_WITH_TIME]);
	print_in_turn(printer, "are stopped", &rows[SURVIVE_STOP_IN_TURN], &rows[SURVIVE_STOP_WITH_TIME]);
	print_rolling(printer, survive);
	print_return(printer, survive);
}

/* ---- splits ---- */

static void print_split_range(const struct printer *printer, const struct survive_split *first,
			      const struct survive_split *last)
{
	const char *from = words_parts(printer->page, first), *to = words_parts(printer->page, last);

	doc_row(table_of(printer), DOC_PLAIN,
		first == last ? from : page_format(printer->page, "%s  to  %s", from, to),
		first == last ? words_who(printer->page, first) : words_who_of_range(first), NULL);
}

void page_put_splits(const struct printer *printer, const struct survive *survive, const char *which)
{
	bool ranges = survive->split_count > SPLIT_ROWS_MAX;

	if (!survive->split_count)
		return;
	doc_section(printer->doc, NULL, "Quorate partition after a network split%s", which);
	doc_paragraph(printer->doc->last, DOC_PLAIN, "Sizes are in %s, starting with all nodes up.%s",
		      words_one_vote_each(printer->page) ? "nodes" : "votes",
		      printer->page->served && survive == &printer->page->answer.survive &&
				      !words_qnetd_is_on_node(printer->page)
			      ? " Every partition reaches qnetd."
			      : "");
	for (uint32_t i = 0; i < survive->split_count;) {
		uint32_t last = i;

		while (ranges && last + 1 < survive->split_count &&
		       words_same_kind(&survive->splits[i], &survive->splits[last + 1]))
			last++;
		print_split_range(printer, &survive->splits[i], &survive->splits[last]);
		i = last + 1;
	}
}
