/* What the owners of a cluster ask first: how long a failure stops them, and what it means for what they run. */
#include "sim/report/cluster/printer.h"

#include <stdlib.h>

#include "sim/report/cluster/page_words.h"
#include "sim/report/cluster/failover.h"

#define ABOUT_COLUMNS 22u
#define FAULT_COLUMNS 43u
#define SERVED_COLUMNS 18u

/* ---- seconds ---- */

/* alone: of a cluster whose quorum device has lost its server; NULL: there is none. */
static void print_columns(const struct printer *printer, const char *label, const char *pause, const char *alone)
{
	char *left = words_format("  %-*s%-*s", (int)FAULT_COLUMNS - 2, label, (int)SERVED_COLUMNS - 1, pause);

	if (alone)
		paper_row(&printer->paper, left, FAULT_COLUMNS + SERVED_COLUMNS, alone);
	else
		paper_put(&printer->paper, INK_PLAIN, FAULT_COLUMNS, "  %-*s%s", (int)FAULT_COLUMNS - 2, label,
			  pause);
	free(left);
}

static void print_pause(const struct printer *printer, enum fault fault, const char *label)
{
	const struct page *page = printer->page;
	char *served = pauses_says(page, fault, false), *alone = page->served ? pauses_says(page, fault, true) : NULL;

	print_columns(printer, label, served, alone);
	free(served);
	free(alone);
}

void page_put_pauses(const struct printer *printer)
{
	const struct page *page = printer->page;
	uint32_t first = faults_first_part(page->scenario->node_count);
	char *split, *why;

	if (!page->faults.served[FAULT_POWER_LOSS].asked)
		return;
	split = words_format("the network splits %u | %u", page->scenario->node_count - first, first);
	why = pauses_why(page);
	printer_heading(printer, "How long nobody goes on");
	if (page->served)
		print_columns(printer, "", "with the device", "its server gone");
	print_pause(printer, FAULT_POWER_LOSS, "a node crashes");
	print_pause(printer, FAULT_CUT_OFF, "a node is cut off from the others");
	print_pause(printer, FAULT_SPLIT, split);
	print_pause(printer, FAULT_STOP, "a node is stopped cleanly");
	if (page->faults.served[FAULT_POWER_LOSS].who != WHO_NOBODY)
		paper_put(&printer->paper, INK_PLAIN, 2, "  %s", why);
	free(split);
	free(why);
}

/* ---- the guide ---- */

/* Each on one line, to be copied; all further left where one would not fit. */
static void print_commands(const struct printer *printer, const struct guide_row *row)
{
	uint32_t left = ABOUT_COLUMNS + 4;

	for (uint32_t i = 0; i < row->command_count; i++)
		if (left + paper_width(row->commands[i]) > PAPER_COLUMNS)
			left = 4;
	for (uint32_t i = 0; i < row->command_count; i++)
		paper_command(&printer->paper, left, row->commands[i]);
}

void page_put_guide(const struct printer *printer)
{
	const struct page *page = printer->page;
	const struct guide *guide = &page->guide;

	if (!guide->count)
		return;
	printer_heading(printer, page->software == SOFTWARE_PROXMOX ? "On Proxmox VE" : "With Pacemaker");
	for (uint32_t i = 0; i < guide->count; i++) {
		const struct guide_row *row = &guide->rows[i];
		char *label = words_format("  %s", row->about);

		paper_row(&printer->paper, label, ABOUT_COLUMNS, row->says);
		print_commands(printer, row);
		free(label);
	}
}
