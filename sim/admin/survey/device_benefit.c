#include "sim/admin/survey/device_benefit.h"

#include "sim/search/explore/probe.h"
#include "sim/admin/survey/page_device.h"

static void survey_without_device(const struct scenario *scenario, struct survive *survive)
{
	struct probe *probe = probe_create(scenario, survive_steps_max(scenario->node_count));
	struct classes classes;

	classes_make(&classes, scenario, probe);
	survive_ask(survive, scenario, &classes, probe, SERVER_ON_NO_NODE);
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

enum device_benefit device_benefit(const struct scenario *scenario, const struct survive *served,
				   const struct survive *unserved)
{
	struct cluster_variant variant;
	struct survive survive;
	enum device_benefit benefit = BENEFIT_SOME;

	if (!variant_open(&variant, scenario))
		return BENEFIT_SOME;
	survey_without_device(variant_without_device(&variant), &survive);
	if (!survives_more(served, &survive))
		benefit = survives_more(&survive, unserved) ? BENEFIT_NEGATIVE : BENEFIT_NONE;
	survive_free(&survive);
	variant_close(&variant);
	return benefit;
}
