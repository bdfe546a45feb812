/*
 * Numbers up to 12 are what manual pages warn of in so many words. Those above are settings
 * that ask for what came: the manual says what they do, and corosync does that.
 */
#include "sim/judge/hazards.h"

#include "sim/judge/model/twin_comparison.h"

/* ---- votes as configured ---- */

struct configured {
	uint32_t count;
	uint64_t nodes, expected, device; /* votes */
	uint32_t least, most;             /* of one node */
};

static void count_node(const struct judge *judge, uint32_t number, struct configured *all)
{
	const struct scenario_node *node = &judge->scenario->nodes[number];
	const struct twin *twin = twins_look(judge, number);
	struct seen_file file = judge_node(judge, number)->file;

	if (!judge_node(judge, number)->boot) {
		if (!node->config)
			return;
		file = judge_file(node->config, node->nodeid);
	} else {
		all->device = twin->device_votes > all->device ? twin->device_votes : all->device;
		all->device = file.device_votes > all->device ? file.device_votes : all->device;
	}
	all->count++;
	all->nodes += file.votes;
	all->expected = file.expected_votes > all->expected ? file.expected_votes : all->expected;
	all->least = file.votes < all->least ? file.votes : all->least;
	all->most = file.votes > all->most ? file.votes : all->most;
}

static struct configured configured(const struct judge *judge)
{
	struct configured all = {.least = UINT32_MAX};

	for (uint32_t i = 0; i < judge->check->node_count; i++)
		count_node(judge, i, &all);
	return all;
}

uint64_t votes_configured(const struct judge *judge)
{
	struct configured all = configured(judge);

	return all.nodes + all.device > all.expected ? all.nodes + all.device : all.expected;
}

/* ---- what explains a breach ---- */

static bool same_file(const struct judge *judge, uint32_t a, uint32_t b)
{
	return judge_node(judge, a)->file.digest == judge_node(judge, b)->file.digest;
}

/* Has last man standing lowered expected votes here, or at one from whom this node has them? */
static bool was_lowered(const struct judge *judge, uint32_t number)
{
	const struct twin *twin = twins_look(judge, number);

	return twin->lowered ||
	       (twin->last_man && twin_own(twin)->expected_votes < judge_node(judge, number)->file.expected_votes);
}

/* Each setting by which a node may be quorate with half of the nodes' votes, or fewer. */
static uint32_t what_grants(const struct judge *judge, uint32_t number, const struct configured *all)
{
	const struct twin *twin = twins_look(judge, number);
	uint32_t votes = twin_total_votes(twin);

	if (!twin->quorate || votes > all->nodes / 2)
		return 0;
	if (twin->two_node && (twin->ring_size <= 2 || !judge_stands(judge, number)) && all->count > 2)
		return HAZARD_TWO_NODE_OF_MORE;
	if (judge_node(judge, number)->file.expected_votes < all->nodes && twin_highest_expected(twin) < all->nodes &&
	    !was_lowered(judge, number))
		return HAZARD_EXPECTED_VOTES;
	if (twin->tie != TWIN_TIE_NONE && votes < twin->quorum && all->least < all->most)
		return HAZARD_UNEVEN_TIE;
	return 0;
}

/* Does a setting ask for it that one of these nodes is quorate? */
static uint32_t asked_for(const struct judge *judge, uint32_t a, uint32_t b)
{
	struct configured all = configured(judge);
	uint32_t number = what_grants(judge, a, &all);

	return number ? number : what_grants(judge, b, &all);
}

/* With master_wins, the device of one member is enough. */
static bool has_device_vote(const struct judge *judge, uint32_t number)
{
	const struct twin *twin = twins_look(judge, number);

	for (uint32_t i = 0; i < judge->check->node_count && twin->device_may_win; i++)
		if (judge_same_ring(judge, i, number) && twin_own(twins_look(judge, i))->flags & TWIN_DEVICE_CASTS)
			return true;
	return twin_own(twin)->flags & TWIN_DEVICE_CASTS;
}

/* Each node takes the device's votes from the others' messages, so the file of a third one matters too. */
static bool files_differ(const struct judge *judge, uint32_t a, uint32_t b)
{
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (judge_node(judge, i)->boot && judge_node(judge, i)->file.has_device &&
		    judge_node(judge, i)->file.device_votes != judge_node(judge, a)->file.device_votes)
			return true;
	return !same_file(judge, a, b);
}

uint32_t hazard_of_split(const struct judge *judge, uint32_t a, uint32_t b)
{
	const struct twin *one = twins_look(judge, a), *other = twins_look(judge, b);
	bool last_man = one->last_man || other->last_man || one->lowered || other->lowered;

	if (one->two_node && other->two_node && judge->scenario->node_count == 2)
		return HAZARD_TWO_NODE;
	if (files_differ(judge, a, b))
		return HAZARD_FILES_DIFFER;
	if (one->downscale && judge->check->left_cleanly)
		return HAZARD_DOWNSCALE;
	if (judge->check->lowered || judge->check->cancelled || judge->check->has_set_votes)
		return HAZARD_ADMINISTRATOR;
	if (last_man && !one->wait_for_all && (was_lowered(judge, a) || was_lowered(judge, b)))
		return HAZARD_LAST_MAN;
	if (has_device_vote(judge, a) && has_device_vote(judge, b))
		return HAZARD_DEVICE;
	return asked_for(judge, a, b);
}

/* Members of one ring, one of which has started while others had quorum, or expected more, by the device. */
static uint32_t device_divides(const struct judge *judge, uint32_t a, uint32_t b)
{
	const struct twin *one = twins_look(judge, a), *other = twins_look(judge, b);
	uint32_t expected = twin_highest_expected(one), others = twin_highest_expected(other);
	uint32_t more = expected > others ? expected - others : others - expected;
	struct seen_file file = judge_node(judge, a)->file;

	if (!file.has_device || judge->check->administered)
		return 0;
	if (one->waits_for_all != other->waits_for_all &&
	    twin_own(one->quorate ? one : other)->flags & TWIN_DEVICE_CASTS)
		return HAZARD_WAITS_ALONE;
	/* quorum does not fall with expected votes */
	return one->quorum != other->quorum && more <= file.device_votes ? HAZARD_DEVICE_UNSEEN : 0;
}

uint32_t hazard_of_disagreement(const struct judge *judge, uint32_t a, uint32_t b)
{
	const struct twin *one = twins_look(judge, a);
	uint32_t number = device_divides(judge, a, b);

	if (files_differ(judge, a, b))
		return HAZARD_FILES_DIFFER;
	if (one->downscale && judge->check->left_cleanly)
		return HAZARD_DOWNSCALE;
	if (one->two_node && one->wait_for_all_follows && judge->check->node_count > 2)
		return HAZARD_TWO_NODE_OF_MORE; /* it has brought wait_for_all, for which some wait and others not */
	if (number)
		return number;
	return asked_for(judge, a, b);
}

uint32_t hazard_of_tie(const struct judge *judge, uint32_t number)
{
	return judge->check->has_set_votes ? HAZARD_ADMINISTRATOR : asked_for(judge, number, number);
}

static bool configured_alike(const struct judge *judge, uint32_t number)
{
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (judge_node(judge, i)->up && !same_file(judge, i, number))
			return false;
	return true;
}

uint32_t hazard_of_withheld(const struct judge *judge, uint32_t number)
{
	if (!configured_alike(judge, number))
		return HAZARD_FILES_DIFFER;
	return twins_look(judge, number)->tracking ? HAZARD_STORED : 0;
}

/* ---- in words ---- */

bool hazard_tell(const struct judge *judge, struct verdict *verdict, uint32_t number)
{
	if (number) {
		verdict->kind = VERDICT_HAZARD;
		verdict->hazard = number;
		say(verdict->came, " (hazard H%u: %s)", number, check_hazards[number].says);
	}
	return judge_tell(judge, verdict);
}
