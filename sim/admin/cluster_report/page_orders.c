/* What only some orders of messages and rings show. */
#include "sim/admin/cluster_report/printer.h"

#include "sim/judge/rules.h"
#include "sim/base/ensure.h"
#include "sim/search/explore/breach_story.h"
#include "sim/admin/cluster_report/page_words.h"

static void print_order_finding(const struct printer *printer, uint32_t number)
{
	const struct orders *orders = &printer->page->orders;
	const struct explore_finding *finding = &orders->all.findings[orders->found[number]];
	struct doc_node *item;
	const char *says = check_rules[finding->verdict.rule].says;

	if (finding->verdict.hazard)
		item = doc_numbered(printer->doc->last, DOC_WARNING, number + 1,
				    "hazard H%u in some interleavings; rule: %s", finding->verdict.hazard, says);
	else
		item = doc_numbered(printer->doc->last, DOC_BAD, number + 1,
				    "DEFECT in corosync in some interleavings; rule: %s", says);
	for (uint32_t i = 0; i < finding->step_count; i++)
		printer_event(printer, item, finding->steps, i);
	doc_item(item, DOC_PLAIN, "", "Result: %s", words_verdict(printer->page, &finding->verdict));
	if (orders->files)
		printer_command(printer->page, item, orders->files[number]);
}

static void print_order_loss(const struct printer *printer)
{
	const struct orders *orders = &printer->page->orders;
	struct doc_node *item =
		doc_item(printer->doc->last, DOC_WARNING, "",
			 "Some interleavings lose quorum where a partition keeps it in the default order. Example:");

	for (uint32_t i = 0; i < orders->loss_steps; i++)
		printer_event(printer, item, &orders->all.events.steps[orders->loss[i]], i);
}

void page_put_orders(const struct printer *printer)
{
	const struct orders *orders = &printer->page->orders;
	const struct explore_interleavings *done = &orders->all.interleavings;

	doc_section(printer->doc, NULL, "Other interleavings of messages and membership changes");
	if (orders->loss_steps)
		print_order_loss(printer);
	for (uint32_t i = 0; i < orders->count; i++)
		print_order_finding(printer, i);
	if (!orders->count && !orders->loss_steps)
		doc_paragraph(printer->doc->last, DOC_GOOD, "No findings beyond those of the default order.");
	doc_paragraph(printer->doc->last, DOC_PLAIN,
		      "Tested: sequences of up to %u events, starting with all nodes up%s, each in %s (%s%llu "
		      "interleavings, covered by %llu runs).",
		      orders->all.depth_done, orders->all.stopped ? ", and some longer ones" : "",
		      done->cut ? "many of the possible orders" : "every possible order",
		      done->cut || done->ways == UINT64_MAX ? "at least " : "", (unsigned long long)done->ways,
		      (unsigned long long)done->runs);
	if (done->cut)
		doc_paragraph(printer->doc->last, DOC_PLAIN,
			      "%llu events have more interleavings than %u runs can cover; for these, all with up to "
			      "%u deviations from the default order were tested. To test more, use --%s.",
			      (unsigned long long)done->cut, orders->runs_max, done->complete,
			      done->full ? "memory" : "interleavings=RUNS");
}
