/* What only some orders of messages and rings show. */
#include "sim/report/cluster/printer.h"

#include <stdlib.h>

#include "sim/judge/rules.h"
#include "sim/base/ensure.h"
#include "sim/search/explore/breach_story.h"
#include "sim/report/cluster/page_words.h"

static void print_order_steps(const struct printer *printer, const struct step *const *steps, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		char *text;
		size_t size;
		FILE *file = open_memstream(&text, &size);

		ALWAYS_GETS(file != NULL);
		tell_event(printer->page->scenario, steps[i], NAMES_INSTEAD, file);
		fclose(file);
		paper_put(&printer->paper, INK_PLAIN, 10, "       %u. %s", i + 1, text);
		free(text);
	}
}

static void print_order_finding(const struct printer *printer, uint32_t number)
{
	const struct orders *orders = &printer->page->orders;
	const struct explore_finding *finding = &orders->all.findings[orders->found[number]];
	const struct step *steps[EXPLORE_DEPTH_MAX];
	const char *says = check_rules[finding->verdict.rule].says;
	char *came;

	for (uint32_t i = 0; i < finding->step_count; i++)
		steps[i] = &finding->steps[i];
	if (finding->verdict.hazard)
		paper_put(&printer->paper, INK_YELLOW, 5, " %2u. hazard H%u in some orders; the rule: %s", number + 1,
			  finding->verdict.hazard, says);
	else
		paper_put(&printer->paper, INK_RED, 5, " %2u. DEFECT of corosync in some orders; the rule: %s",
			  number + 1, says);
	print_order_steps(printer, steps, finding->step_count);
	came = words_verdict(printer->page->scenario, &finding->verdict);
	paper_put(&printer->paper, INK_PLAIN, 7, "     then: %s", came);
	free(came);
	if (orders->files)
		printer_command(printer, orders->files[number]);
}

static void print_order_loss(const struct printer *printer)
{
	const struct orders *orders = &printer->page->orders;
	const struct step *steps[ORDERS_STEPS_MAX];

	for (uint32_t i = 0; i < orders->loss_steps; i++)
		steps[i] = &orders->all.events.steps[orders->loss[i]];
	paper_put(&printer->paper, INK_YELLOW, 2,
		  "  In some orders quorum is lost although some part keeps it in the usual order, for example:");
	print_order_steps(printer, steps, orders->loss_steps);
}

void page_put_orders(const struct printer *printer)
{
	const struct orders *orders = &printer->page->orders;
	const struct explore_interleavings *done = &orders->all.interleavings;

	printer_heading(printer, "What else can happen when messages and rings come in another order");
	if (orders->loss_steps)
		print_order_loss(printer);
	for (uint32_t i = 0; i < orders->count; i++)
		print_order_finding(printer, i);
	if (!orders->count && !orders->loss_steps)
		paper_put(&printer->paper, INK_GREEN, 2, "  Nothing more than in the usual order.");
	paper_put(&printer->paper, INK_PLAIN, 2,
		  "  Tried: sequences of up to %u events from all nodes up%s, each in %s (%s%llu ways, covered by "
		  "%llu runs).",
		  orders->all.depth_done, orders->all.stopped ? " and part of the longer ones" : "",
		  done->cut ? "many of the orders that can come" : "every order that can come",
		  done->cut || done->ways == UINT64_MAX ? "at least " : "", (unsigned long long)done->ways,
		  (unsigned long long)done->runs);
	if (done->cut)
		paper_put(&printer->paper, INK_PLAIN, 2,
			  "  %llu events have more orders than %u runs can cover; of these, all orders with up to %u "
			  "differences from the usual one were tried. To try more: --%s.",
			  (unsigned long long)done->cut, orders->runs_max, done->complete,
			  done->full ? "memory" : "interleavings=RUNS");
}
