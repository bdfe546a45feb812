#include "sim/judge/rules.h"
#include "sim/admin/cluster_report/page.h"

static struct tolerance tolerance_of(const struct survive *survive, uint32_t n)
{
	const uint32_t spare = survive_count(survive);
	const enum tolerance_class class = n == 1                      ? TOLERANCE_SINGLE_NODE
					   : spare + 1 == n            ? TOLERANCE_ALL_BUT_ONE
					   : spare                     ? TOLERANCE_SOME
					   : survive->fatal_count == n ? TOLERANCE_NONE
					   : survive->fatal_count      ? TOLERANCE_UNEVEN
								       : TOLERANCE_UNCERTAIN;

	return (struct tolerance){class, spare, survive->rows[SURVIVE_CRASH_AT_ONCE].best,
				  survive->rows[SURVIVE_RETURN].always, survive->rows[SURVIVE_RETURN].best};
}

struct conclusions conclude(const struct page *page)
{
	const uint32_t n = page->scenario->node_count;
	const struct ways *ways = &page->answer.ways;
	struct conclusions found = {
		.tolerance = tolerance_of(&page->answer.survive, n),
		.unserved = tolerance_of(page->served ? &page->unserved.survive : &page->answer.survive, n),
		.needs_device = page->served && page->settings.total_votes < page->settings.quorum,
	};

	for (struct page_violation one = {0}; page_next_violation(page, &one);) {
		if (one.verdict->rule != RULE_I1)
			continue;
		if (!found.split_steps || one.step_count < found.split_steps)
			found.split_steps = one.step_count;
		found.split_by_defect |= one.verdict->kind == VERDICT_BREACH;
		found.split_hazards |= one.verdict->kind == VERDICT_BREACH ? 0 : 1u << one.verdict->hazard;
	}
	found.open_hazards = page->settings.hazards & ~found.split_hazards;
	/* These need no event that the search lacks. */
	if (ways->all_events && (ways->exploration.exhausted || ways->exploration.depth_done == EXPLORE_DEPTH_MAX))
		found.open_hazards &= ~(1u << HAZARD_LAST_MAN | 1u << HAZARD_EXPECTED_VOTES);
	return found;
}
