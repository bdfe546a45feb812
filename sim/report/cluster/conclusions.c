#include "sim/judge/rules.h"
#include "sim/report/cluster/page.h"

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

static enum device_role role_of(const struct page *page)
{
	if (page->served)
		return page->settings.total_votes < page->settings.quorum ? ROLE_REQUIRED : ROLE_VOTES;
	return page->settings.device_votes ? ROLE_BROKEN : ROLE_ABSENT;
}

static void note_violation(struct conclusions *found, uint32_t rule, uint32_t hazard, bool is_defect, uint32_t steps)
{
	if (rule != RULE_I1)
		return;
	if (!found->split_steps || steps < found->split_steps)
		found->split_steps = steps;
	found->split_by_defect |= is_defect;
	found->split_hazards |= is_defect ? 0 : 1u << hazard;
}

static void note_sequences(struct conclusions *found, const struct ways *ways)
{
	for (uint32_t i = 0; i < ways->count; i++)
		note_violation(found, ways->ways[i].rule, ways->ways[i].hazard, ways->ways[i].defect,
			       ways->ways[i].step_count);
}

struct conclusions conclude(const struct page *page)
{
	const uint32_t n = page->scenario->node_count;
	const struct ways *ways = &page->answer.ways;
	struct conclusions found = {
		.tolerance = tolerance_of(&page->answer.survive, n),
		.unserved = tolerance_of(page->served ? &page->unserved.survive : &page->answer.survive, n),
		.device = role_of(page),
	};

	found.waits_at_boot = page->settings.flags & VQ_INFO_WAIT_FOR_ALL && found.tolerance.spare &&
			      found.tolerance.boot_any + found.tolerance.spare > n;
	note_sequences(&found, ways);
	note_sequences(&found, &page->unserved.ways);
	for (uint32_t i = 0; i < page->orders.count; i++) {
		const struct explore_finding *finding = &page->orders.all.findings[page->orders.found[i]];

		note_violation(&found, finding->verdict.rule, finding->verdict.hazard,
			       finding->verdict.kind == VERDICT_BREACH, finding->step_count);
	}
	found.open_hazards = page->settings.hazards & ~found.split_hazards;
	/* These need no event that the search lacks. */
	if (ways->all_events && (ways->exploration.exhausted || ways->exploration.depth_done == EXPLORE_DEPTH_MAX))
		found.open_hazards &= ~(1u << HAZARD_LAST_MAN | 1u << HAZARD_EXPECTED_VOTES);
	return found;
}
