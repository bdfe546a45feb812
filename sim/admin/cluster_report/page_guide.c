/* Two sections that administrators look for first: the failover time, and the guide to the cluster's software. */
#include "sim/admin/cluster_report/printer.h"

#include "sim/base/text.h"
#include "sim/admin/cluster_report/failover.h"

#define TOPIC_COLUMNS 20u
#define FAULT_COLUMNS 41u
#define SERVED_COLUMNS 18u
#define SCALE_MIN_NS (10000 * SCENARIO_MS)

/* The time that a full bar stands for. */
static uint64_t scale_ns(const struct page *page)
{
	uint64_t max = failover_watchdog_ns(page);

	max = max ? max + max / 10 : SCALE_MIN_NS;
	for (enum fault fault = 0; fault < FAULT_SERVER_ENDS; fault++) {
		uint64_t served = page->faults.served[fault].until_any.most_ns,
			 alone = page->faults.alone[fault].until_any.most_ns;

		max = served > max ? served : max;
		max = alone > max ? alone : max;
	}
	return max;
}

/* A cell with the time and, in HTML, a bar. `alone`: while qnetd is down. */
static void add_time(const struct page *page, struct doc_node *row, enum fault fault, bool alone)
{
	const struct fault_told *times = &(alone ? page->faults.alone : page->faults.served)[fault];
	const char *text = failover_time(page, fault, alone);
	struct doc_node *cell = doc_cell(row, DOC_PLAIN, text);

	doc_markup(cell, "<span class=\"time\" aria-hidden=\"true\">");
	if (!times->until_any.count)
		doc_markup(cell, "<i class=\"ever\"></i>");
	else
		doc_markup(cell, "<i style=\"width:%u%%\"></i>",
			   (uint32_t)(100 * times->until_any.most_ns / scale_ns(page)));
	if (failover_watchdog_ns(page))
		doc_markup(cell, "<i class=\"limit\" style=\"left:%u%%\"></i>",
			   (uint32_t)(100 * failover_watchdog_ns(page) / scale_ns(page)));
	doc_markup(cell, "</span>");
}

static void add_fault(const struct page *page, struct doc_node *table, enum fault fault, const char *label)
{
	struct doc_node *row = doc_row(table, DOC_PLAIN, label, NULL);

	add_time(page, row, fault, false);
	if (page->served)
		add_time(page, row, fault, true);
}

void page_add_failover(const struct printer *printer)
{
	const struct page *page = printer->page;
	uint32_t first = faults_first_part(page->scenario->node_count);
	struct doc_node *section, *table;
	const char *split, *explanation;

	if (!page->faults.served[FAULT_POWER_LOSS].asked)
		return;
	split = faults_split_needs_names(page) ? faults_label(page, FAULT_SPLIT)
					       : page_format(printer->page, "the network splits %u | %u",
							     page->scenario->node_count - first, first);
	explanation = failover_explanation(page);
	section = doc_section(printer->doc, NULL, "Failover time");
	doc_paragraph(section, DOC_PLAIN,
		      "Time until a quorate membership has formed, without fencing and restarts:");
	table = doc_table(section, FAULT_COLUMNS, SERVED_COLUMNS, 0);
	if (page->served)
		doc_row(table, DOC_HEADER, "", "qnetd up", "qnetd down", NULL);
	add_fault(page, table, FAULT_POWER_LOSS, "a node crashes");
	add_fault(page, table, FAULT_CUT_OFF, "a node is isolated");
	add_fault(page, table, FAULT_SPLIT, split);
	add_fault(page, table, FAULT_STOP, "a node is stopped cleanly");
	if (failover_watchdog_ns(page))
		doc_markup(section,
			   "<p class=\"legend\">The red mark is at 50 s, after which the watchdog can reset nodes "
			   "with HA guests.</p>");
	if (page->faults.served[FAULT_POWER_LOSS].who != WHO_NOBODY)
		doc_paragraph(section, DOC_PLAIN, "%s", explanation);
}

void page_add_guide(const struct printer *printer)
{
	const struct guide *guide = &printer->page->guide;
	struct doc_node *section =
		doc_section(printer->doc, "guide", "%s",
			    printer->page->software == SOFTWARE_PROXMOX ? "On Proxmox VE" : "With Pacemaker");

	for (uint32_t i = 0; i < guide->count; i++) {
		const struct guide_row *row = &guide->rows[i];
		struct doc_node *cell =
			doc_row(doc_table(section, TOPIC_COLUMNS, 0, 0), DOC_PLAIN, row->about, row->text, NULL)
				->last;

		for (uint32_t j = 0; j < GUIDE_LIST_MAX && row->queries[j]; j++)
			doc_command(cell, 4, row->queries[j]);
	}
}
