#include "sim/admin/survey/event_orders.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/findings/search_finding.h"
#include "sim/admin/survey/ways.h"

struct order_watch {
	struct orders *orders;
	uint64_t from; /* the event that is told now, and whether somebody is quorate as it goes usually */
	uint32_t event;
	bool usually;
	const struct explore_options *options; /* as they came */
};

/* Of an event the usual way is told first. */
static void take_visit(void *ctx, const struct explore_visit *visit)
{
	struct order_watch *watch = ctx;
	const bool is_quorate = any_quorate(visit->nodes, visit->node_count);
	bool first = watch->from != visit->from || watch->event != visit->event;

	if (first) {
		watch->from = visit->from;
		watch->event = visit->event;
		watch->usually = visit->to != EXPLORE_NO_STATE && is_quorate;
	}
	if (first || !watch->usually || visit->to == EXPLORE_NO_STATE || is_quorate || watch->orders->losses++)
		return;
	watch->orders->loss_steps = visit->depth + 1;
	explore_visit_events(visit, watch->orders->loss);
}

static bool is_usual(const struct exploration *usual, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < usual->finding_count; i++)
		if (verdicts_match(&usual->findings[i].verdict, verdict, SAME_VIOLATION))
			return true;
	return false;
}

static uint32_t steps_for(uint32_t node_count)
{
	return node_count <= 2 ? 3 : 2;
}

static void pass_progress(void *ctx, const struct explore_progress *progress)
{
	const struct order_watch *watch = ctx;

	watch->options->progress(watch->options->ctx, progress);
}

void orders_find(struct orders *orders, const struct scenario *scenario, const struct explore_options *options)
{
	struct order_watch watch = {.orders = orders, .from = EXPLORE_NO_STATE, .options = options};
	struct explore_options own = *options, usual_options;
	struct exploration usual;

	memset(orders, 0, sizeof *orders);
	orders->asked = true;
	orders->runs_max = options->interleavings;
	own.depth = options->depth ? options->depth : steps_for(scenario->node_count);
	own.depth = own.depth < ORDERS_STEPS_MAX ? own.depth : ORDERS_STEPS_MAX;
	own.events = NULL;
	own.progress = NULL;
	usual_options = own;
	usual_options.interleavings = 0;
	usual_options.visit = NULL;
	usual_options.stop = NULL; /* it is short, and what it does not show would be told as new */
	own.visit = take_visit;
	own.progress = options->progress ? pass_progress : NULL;
	own.ctx = &watch;
	explore(scenario, &own, &orders->all);
	explore(scenario, &usual_options, &usual);
	orders->found = allocate(orders->all.finding_count + 1, sizeof *orders->found);
	for (uint32_t i = 0; i < orders->all.finding_count; i++)
		if (!is_usual(&usual, &orders->all.findings[i].verdict))
			orders->found[orders->count++] = i;
	exploration_free(&usual);
}

void orders_free(struct orders *orders)
{
	for (uint32_t i = 0; orders->files && i < orders->count; i++)
		free(orders->files[i]);
	free(orders->files);
	free(orders->found);
	exploration_free(&orders->all);
	memset(orders, 0, sizeof *orders);
}
