/*
 * The whole cluster at rest: every node against its twin, and all of them against
 * each other.
 */
#include "sim/judge/hazards.h"
#include "sim/judge/model/twin_comparison.h"

#include <string.h>

/* Runs and is, or was, on a ring, whose sync is over: its clients act on what it thinks, which is what its twin does. */
static bool thinks_aloud(const struct judge *judge, uint32_t number)
{
	const struct seen_node *node = judge_node(judge, number);

	return node->up && !node->paused && node->rings && !node->in_sync && twins_agree(judge, number);
}

bool judge_stands(const struct judge *judge, uint32_t number)
{
	return thinks_aloud(judge, number) && !judge_is_out(judge, number);
}

static bool is_quorate(const struct judge *judge, uint32_t number)
{
	return twins_look(judge, number)->quorate;
}

/* Has a member of its ring done what the full queue kept from the others? */
static bool is_stale(const struct judge *judge, uint32_t number)
{
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (judge_same_ring(judge, i, number) && twins_look(judge, i)->unsent)
			return true;
	return false;
}

/* ---- components against each other ---- */

static bool split_is_wanted(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->check->step);

	for (uint32_t next = judge->check->step + 1;
	     step && !step->expect.has_split_brain && is_bare_expect(judge->scenario, next); next++)
		step++;
	return step && step->expect.has_split_brain && step->expect.split_brain;
}

/* Quorate only because the quorum is cut to 8 bits where it is stored. */
static bool quorum_wraps(const struct judge *judge, uint32_t number)
{
	const struct twin *twin = twins_look(judge, number);
	uint32_t votes = twin_total_votes(twin), highest = twin_highest_expected(twin);
	uint32_t full = (highest + 2) / 2 > (votes + 2) / 2 ? (highest + 2) / 2 : (votes + 2) / 2;

	return quirk_on(judge, VQ_QUIRK_QUORUM_8_BIT) && full > UINT8_MAX && full > votes;
}

/* False: it was waived. */
static bool two_quorate(const struct judge *judge, uint32_t a, uint32_t b)
{
	uint32_t number = hazard_of_split(judge, a, b);
	struct verdict verdict;

	if (split_is_wanted(judge))
		judge->check->split_wanted = 1;
	if (!judge_breach(judge, &verdict, RULE_I1, NOBODY, NOBODY))
		return true;
	verdict.check = CHECK_TWO_QUORATE;
	verdict.pair[0] = a;
	verdict.pair[1] = b;
	say(verdict.expected, "at most one quorate component");
	say(verdict.came, "node " NODE_ID ", with members ", judge_id(judge, a));
	say_set(verdict.came, judge, judge_ring(judge, a));
	say(verdict.came, ", and node " NODE_ID ", with members ", judge_id(judge, b));
	say_set(verdict.came, judge, judge_ring(judge, b));
	say(verdict.came, ", are both quorate");
	if (!number && (quorum_wraps(judge, a) || quorum_wraps(judge, b))) {
		verdict.kind = VERDICT_HAZARD; /* of no number: a quirk that can be switched off */
		verdict.variant = 1;
		say(verdict.came, " (quirk quorum-8-bit)");
	} else if (!number && judge->check->split_wanted) {
		verdict.kind = VERDICT_HAZARD; /* of no number: the scenario itself says that it is so */
		say(verdict.came, " (as the scenario expects)");
	}
	return hazard_tell(judge, &verdict, number);
}

static void at_most_one(const struct judge *judge)
{
	uint32_t i, first = NOBODY;

	judge_exercise(judge, RULE_I1);
	for (i = 0; i < judge->check->node_count; i++) {
		if (!thinks_aloud(judge, i) || !is_quorate(judge, i))
			continue;
		if (first == NOBODY)
			first = i;
		else if (!judge_same_ring(judge, first, i) && two_quorate(judge, first, i))
			return;
	}
	judge->check->split_wanted = 0;
}

/* ---- within a component ---- */

/* Does the step under way itself expect this of a node? */
static bool quorate_is_wanted(const struct judge *judge, uint32_t node, bool quorate)
{
	const struct step *step = judge_step(judge, judge->check->step);
	uint32_t i;

	for (i = 0; step && i < step->expect.quorate_count; i++)
		if (step->expect.quorate[i].node == node && step->expect.quorate[i].quorate == quorate)
			return true;
	return false;
}

static void disagree(const struct judge *judge, uint32_t a, uint32_t b)
{
	bool one = is_quorate(judge, a), other = is_quorate(judge, b);
	bool wanted = quorate_is_wanted(judge, a, one) && quorate_is_wanted(judge, b, other);
	uint32_t number = hazard_of_disagreement(judge, a, b);
	struct verdict verdict;

	if (!judge_breach(judge, &verdict, RULE_I2, b, NOBODY))
		return;
	verdict.pair[0] = a;
	verdict.pair[1] = b;
	say(verdict.expected, "nodes " NODE_ID " and " NODE_ID ", members of one ring, agree on quorate",
	    judge_id(judge, a), judge_id(judge, b));
	say(verdict.came, "node " NODE_ID " is %squorate, node " NODE_ID " is %squorate", judge_id(judge, a),
	    one ? "" : "not ", judge_id(judge, b), other ? "" : "not ");
	if (wanted) {
		verdict.kind = VERDICT_HAZARD; /* of no number: the scenario itself says that it is so */
		say(verdict.came, " (as the scenario expects)");
	}
	hazard_tell(judge, &verdict, number);
}

/* Where each node counts a device of its own, each has an answer of its own. */
static bool counts_alike(const struct twin *one, const struct twin *other)
{
	return !((twin_own(one)->flags ^ twin_own(other)->flags) & TWIN_DEVICE_CASTS) &&
	       one->device_may_win == other->device_may_win;
}

static void agree(const struct judge *judge, uint32_t number)
{
	uint32_t lowest = judge_index(judge, judge_node(judge, number)->ring.nodeid);

	if (lowest == NOBODY || lowest == number || !judge_stands(judge, lowest) ||
	    !judge_same_ring(judge, lowest, number))
		return;
	judge_exercise(judge, RULE_I2);
	if (is_quorate(judge, lowest) != is_quorate(judge, number) &&
	    counts_alike(twins_look(judge, lowest), twins_look(judge, number)) && !is_stale(judge, number))
		disagree(judge, lowest, number);
}

/* ---- tie breakers, majorities ---- */

static void tie_is_safe(const struct judge *judge, uint32_t number)
{
	const struct twin *twin = twins_look(judge, number);
	uint64_t outside = 0;
	uint32_t quorum = UINT32_MAX;
	bool awake = !twin->wait_for_all;
	struct verdict verdict;
	uint32_t i;

	if (twin->tie == TWIN_TIE_NONE || !twin->quorate || twin_total_votes(twin) >= twin->quorum)
		return;
	judge_exercise(judge, RULE_I3);
	for (i = 0; i < judge->check->node_count; i++)
		if (judge_stands(judge, i) && !judge_same_ring(judge, i, number)) {
			outside += twin_own(twins_look(judge, i))->votes;
			awake = awake || is_quorate(judge, i);
			if (twins_look(judge, i)->quorum < quorum)
				quorum = twins_look(judge, i)->quorum;
		}
	if (!awake || outside < quorum || !judge_breach(judge, &verdict, RULE_I3, number, NOBODY))
		return;
	say(verdict.expected, "no tie to break: %llu vote%s outside, and quorum there is %u",
	    (unsigned long long)outside, outside == 1 ? " is" : "s are", quorum);
	say(verdict.came, "quorate with %u vote%s", twin_total_votes(twin), twin_total_votes(twin) == 1 ? "" : "s");
	hazard_tell(judge, &verdict, hazard_of_tie(judge, number));
}

/* all: the votes configured; 0: nobody has asked yet. */
static void majority_is_quorate(const struct judge *judge, uint32_t number, uint64_t *all)
{
	const struct twin *twin = twins_look(judge, number);
	uint32_t votes = twin->tally.votes;
	struct verdict verdict;

	if (twin->wait_for_all || twin->downscale || judge->check->administered)
		return;
	judge_exercise(judge, RULE_I7);
	if (twin->quorate)
		return;
	*all = *all ? *all : votes_configured(judge);
	if (votes < *all / 2 + 1 || *all > UINT32_MAX || is_stale(judge, number) ||
	    !judge_breach(judge, &verdict, RULE_I7, number, NOBODY))
		return;
	say(verdict.expected, "quorate: %u of %llu votes are here, and nothing may withhold it", votes,
	    (unsigned long long)*all);
	say(verdict.came, "not quorate, quorum %u", twin->quorum);
	hazard_tell(judge, &verdict, hazard_of_withheld(judge, number));
}

void invariants_aborted(const struct judge *judge)
{
	uint32_t number = judge->seen->node;
	const char *why = judge->seen->text;
	struct verdict verdict;

	judge_exercise(judge, RULE_NO_ABORT);
	if (!judge_breach(judge, &verdict, RULE_NO_ABORT, number, NOBODY))
		return;
	say(verdict.expected, "a daemon that runs until it is stopped");
	if (why && (strncmp(why, "it hangs", 8) == 0 || strncmp(why, "votesim", 7) == 0))
		say_text(verdict.came, why);
	else
		say(verdict.came, "it aborted%s%s", why ? ": " : "", why ? why : "");
	for (const char *at = why; at && *at; at++) /* each assertion is a defect of its own */
		if (*at < '0' || *at > '9')
			verdict.variant = 31 * verdict.variant + (unsigned char)*at;
	judge_tell(judge, &verdict);
}

void invariants_settled(const struct judge *judge)
{
	struct check *check = judge->check;
	uint64_t all = 0;
	uint32_t i;

	if (!judge->view || !judge->view->getinfo ||
	    (check->rested == check->activity && check->rested_ns == judge->seen->time_ns))
		return;
	for (i = 0; i < check->node_count && (!check->sees_messages || check->has_real_core); i++)
		if (!check->sees_messages || twins_follow(judge, i))
			real_model_refresh(judge, i);
	for (i = 0; i < check->node_count; i++)
		if (judge_stands(judge, i)) {
			if (check->sees_messages)
				twins_ask(judge, i, (i + judge->seen->step) % check->node_count);
			agree(judge, i);
			tie_is_safe(judge, i);
			majority_is_quorate(judge, i, &all);
		}
	at_most_one(judge);
	check->rested = check->activity;
	check->rested_ns = judge->seen->time_ns;
}
