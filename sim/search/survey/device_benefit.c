#include "sim/search/survey/device_benefit.h"

#include "sim/search/explore/probe.h"

static void ask_without_device(const struct scenario *scenario, struct survive *survive)
{
	struct probe *probe = probe_create(scenario, survive_steps_max(scenario->node_count));
	struct classes classes;

	classes_make(&classes, scenario, probe);
	survive_ask(survive, scenario, &classes, probe);
	classes_free(&classes);
	probe_destroy(probe);
}

/* Does `a` survive a failure that `b` does not? */
static bool survives_more(const struct survive *a, const struct survive *b)
{
	for (uint32_t kind = 0; kind < SURVIVE_RETURN; kind++)
		if (a->rows[kind].asked && b->rows[kind].asked &&
		    (a->rows[kind].always > b->rows[kind].always || a->rows[kind].best > b->rows[kind].best))
			return true;
	if (a->rows[SURVIVE_RETURN].always < b->rows[SURVIVE_RETURN].always ||
	    a->rows[SURVIVE_RETURN].best < b->rows[SURVIVE_RETURN].best)
		return true;
	for (uint32_t i = 0; i < a->split_count && i < b->split_count; i++)
		if (a->splits[i].none < b->splits[i].none)
			return true;
	return false;
}

enum help device_helps(const struct page *page)
{
	struct scenario without;
	struct survive survive;
	enum help help = HELP_SOME;

	if (!device_take_out(page->scenario, &without))
		return HELP_SOME;
	ask_without_device(&without, &survive);
	if (!survives_more(&page->answer.survive, &survive))
		help = survives_more(&survive, &page->unserved.survive) ? HELP_HARMS : HELP_NONE;
	survive_free(&survive);
	device_put_back(&without);
	return help;
}
