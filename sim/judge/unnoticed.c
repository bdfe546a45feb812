/*
 * Network faults that cause no membership change: cuts shorter than the token timeout, and cuts of links that the
 * ring does not need. They are reported once, in a remark at the end of the run.
 */
#include <string.h>

#include "sim/judge/judge.h"

/* ---- did the step change connectivity? ---- */

static uint64_t connectivity_digest(const struct judge *judge)
{
	const struct world_view *view = judge->view;
	uint64_t digest = 0;

	for (uint32_t i = 0; view && i < judge->check->node_count; i++)
		for (uint32_t k = 0; k < i; k++)
			digest = digest_add(digest, view->reaches(view->world, i, k));
	return digest;
}

/* Does this one-way `link` step leave the link as earlier steps set it? */
static bool link_is_unchanged(const struct judge *judge, const struct step *step)
{
	for (uint32_t i = judge->check->step; i-- > 0;) {
		const struct step *before = &judge->scenario->steps[i];

		if (before->verb == VERB_HEAL)
			break;
		if (before->verb == VERB_LINK && before->link_has_up &&
		    link_has_way(before, step->link_from, step->link_to))
			return before->link_up == step->link_up;
	}
	return step->link_up;
}

static bool changes_paths(const struct judge *judge, const struct step *step, uint64_t now)
{
	bool one_way = step->verb == VERB_LINK && !step->group_count;

	return one_way ? !link_is_unchanged(judge, step) : now != judge->check->paths;
}

/* ---- entry points ---- */

void unnoticed_begin(const struct judge *judge)
{
	judge->check->paths = connectivity_digest(judge);
}

bool unnoticed_add(const struct judge *judge)
{
	struct check *check = judge->check;
	struct quiet_faults *faults = &check->untold;
	uint64_t now = connectivity_digest(judge), for_ns = judge->scenario->steps[check->step].for_ns;

	if (!for_ns && !changes_paths(judge, &judge->scenario->steps[check->step], now))
		return false;
	if (!faults->first)
		*faults = (struct quiet_faults){.paths = check->paths,
						.began_ns = check->began_ns,
						.cut_ns = NEVER_NS,
						.first = 1 + check->step};
	faults->last = 1 + check->step;
	if (for_ns) {
		faults->longest_ns = for_ns > faults->longest_ns ? for_ns : faults->longest_ns;
		faults->cuts++;
	} else if (faults->cut_ns == NEVER_NS) {
		faults->cut_ns = check->began_ns;
	} else if (now == faults->paths) {
		if (check->began_ns - faults->cut_ns > faults->longest_ns)
			faults->longest_ns = check->began_ns - faults->cut_ns;
		faults->cut_ns = NEVER_NS;
		faults->cuts++;
	}
	return true;
}

void unnoticed_settled(const struct judge *judge)
{
	struct quiet_faults *all = &judge->check->unnoticed, *more = &judge->check->untold;

	if (!more->first)
		return;
	if (!all->first) {
		all->first = more->first;
		all->began_ns = more->began_ns;
	}
	all->last = more->last;
	all->cuts += more->cuts;
	all->stays |= more->cut_ns != NEVER_NS;
	if (more->longest_ns > all->longest_ns)
		all->longest_ns = more->longest_ns;
	memset(more, 0, sizeof *more);
}

/* ---- the remark ---- */

/* The smallest token timeout of any node, in the configuration in effect at this step. */
static uint64_t token_ms(const struct judge *judge, uint32_t step)
{
	const struct scenario *scenario = judge->scenario;
	uint64_t least = UINT64_MAX;
	uint32_t reload = step;

	while (reload > 0 && (scenario->steps[reload - 1].verb != VERB_RELOAD || scenario->steps[reload - 1].refused))
		reload--;
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		const struct corosync_conf conf = scenario_conf(scenario, i, reload);
		uint64_t own = conf.config ? totem_times(conf.totem, conf.config->node_count).token_ms : UINT64_MAX;

		least = own < least ? own : least;
	}
	return least;
}

void unnoticed_run_end(const struct judge *judge)
{
	const struct quiet_faults *faults = &judge->check->unnoticed;
	uint64_t token;
	char came[512] = "", first[STEP_NUMBER_MAX], last[STEP_NUMBER_MAX];

	unnoticed_settled(judge);
	if (!faults->first)
		return;
	token = token_ms(judge, faults->first - 1);
	say(came, judge->check->sees_ring_attempts ? "no node noticed " : "no ring has formed since ");
	if (faults->last > faults->first)
		say(came, "steps %s to %s: ", step_number(judge->scenario, faults->first - 1, first),
		    step_number(judge->scenario, faults->last - 1, last));
	else
		say(came, "step %s: ", step_number(judge->scenario, faults->first - 1, first));
	if (!judge->check->sees_ring_attempts && faults->stays) {
		say(came,
		    "either the old ring works without these links, or its nodes keep failing to form a new one");
	} else if (faults->stays || faults->longest_ns > token * SCENARIO_MS) {
		say(came, "the ring works without these links");
	} else {
		say(came, faults->cuts > 1 ? "the longest cut lasted " : "the cut lasted ");
		say_seconds(came, faults->longest_ns / SCENARIO_MS);
		say(came, ", and a ring waits ");
		say_seconds(came, token);
		say(came, " for its token (totem.token)");
	}
	judge_note_of(judge, VERDICT_REMARK, faults->first - 1, faults->began_ns, "", came);
}
