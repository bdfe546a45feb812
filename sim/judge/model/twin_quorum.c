/* Who is quorate: expected votes, quorum, and what decides. */
#include "sim/judge/model/twin.h"
#include "sim/judge/rules.h"

uint32_t twin_total_votes(const struct twin *twin)
{
	return twin->tally.votes + (twin_own(twin)->flags & TWIN_DEVICE_CASTS ? twin->device_votes : 0);
}

static inline uint32_t quorum_of(const struct twin *twin, bool decrease, uint32_t highest, uint32_t votes)
{
	bool casts = twin_own(twin)->flags & TWIN_DEVICE_CASTS;
	uint32_t quorum = (highest + 2) / 2;

	if (quorum < (votes + 2) / 2)
		quorum = (votes + 2) / 2;
	if (twin->two_node && twin->tally.count + casts <= 2)
		return 1;
	return !decrease && quorum < twin->quorum ? twin->quorum : quorum;
}

uint32_t twin_quorum_of(const struct twin *twin, uint32_t members, uint32_t *sum)
{
	*sum = twin_total_votes(twin);
	return quorum_of(twin, true, members ? members : twin_highest_expected(twin), *sum);
}

/* Tie breakers go by who was here when the votes last sufficed. */
static void remember_ends(struct twin *twin)
{
	const uint32_t *ids = twin_ids(twin);

	if (twin->tie_at_start == TWIN_TIE_NONE)
		return;
	twin->has_ends = 1;
	twin->lowest = twin->highest = twin->nodeid;
	for (uint32_t i = 0; i < twin->record_count; i++) {
		if (twin_record(twin, i)->state != VQ_STATE_MEMBER)
			continue;
		if (twin_is_below(twin, ids[i], twin->lowest))
			twin->lowest = ids[i];
		if (twin_is_below(twin, twin->highest, ids[i]))
			twin->highest = ids[i];
	}
}

/* Is the remembered node here? While there is none the daemon has -1, and so node 4294967295. */
bool twin_is_member(const struct twin *twin, uint32_t nodeid)
{
	const struct twin_record *record = twin_find(twin, nodeid);

	if (!twin->has_ends && !twin_quirk(twin, VQ_QUIRK_SIGNED_IDS))
		return false;
	return record && record->state == VQ_STATE_MEMBER;
}

/* The first of the list that is here holds, unless one before it was on the ring before. */
static bool list_holds(const struct twin *twin)
{
	const uint16_t *ranks = twin_tie_ranks(twin);
	uint32_t here = UINT32_MAX, before = UINT32_MAX;

	for (uint32_t i = 0; i < twin->record_count; i++) {
		const struct twin_record *record = twin_record(twin, i);

		if (!ranks[i])
			continue;
		if (record->in_ring && ranks[i] < here)
			here = ranks[i];
		if (record->in_ring_before && ranks[i] < before)
			before = ranks[i];
	}
	return here != UINT32_MAX && here <= before;
}

bool twin_tie_breaker_holds(const struct twin *twin)
{
	switch ((enum twin_tie)twin->tie) {
	case TWIN_TIE_LOWEST:
		return twin_is_member(twin, twin->lowest);
	case TWIN_TIE_HIGHEST:
		return twin_is_member(twin, twin->highest);
	case TWIN_TIE_LIST:
		return list_holds(twin);
	case TWIN_TIE_NONE:
		break;
	}
	return false;
}

static bool is_tie(const struct twin *twin, uint32_t sum)
{
	return twin->tie != TWIN_TIE_NONE && sum == twin_own(twin)->expected_votes / 2 &&
	       (int32_t)(twin->ring_size_before - twin->ring_size) < (int32_t)twin->quorum;
}

static enum rule_number decides_by_votes(const struct twin *twin, uint32_t sum)
{
	bool casts = twin_own(twin)->flags & TWIN_DEVICE_CASTS;

	if (twin->two_node && twin->tally.count + casts <= 2)
		return RULE_TWO_NODE;
	if (casts && twin->quorum <= sum && twin->quorum > sum - twin->device_votes)
		return RULE_DEVICE_VOTES;
	return twin->lowered ? RULE_LAST_MAN : RULE_MAJORITY;
}

static bool is_quorate(struct twin *twin, uint32_t sum)
{
	bool quorate = twin->quorum <= sum;

	twin->decided_by = decides_by_votes(twin, sum);
	if (quorate)
		remember_ends(twin);
	if (is_tie(twin, sum)) {
		twin->decided_by = quorate ? twin->decided_by : RULE_TIE_BREAKER;
		quorate |= twin_tie_breaker_holds(twin);
	}
	if (twin->device_may_win && !quorate && twin->tally.winning) {
		twin->decided_by = RULE_MASTER_WINS;
		quorate = true;
	}
	return quorate;
}

/* Its record has it, too, for the others; there an own message that is late may undo it. */
void twin_wait(struct twin *twin, bool waits)
{
	twin->calculated &= twin->waits_for_all == waits;
	twin->waits_for_all = waits;
	twin_set_flags(twin, TWIN_WAITS_FOR_ALL, waits ? TWIN_WAITS_FOR_ALL : 0);
}

/* Waiting for all: true while somebody is missing. */
static bool twin_waits_for_all(struct twin *twin, struct twin_acts *acts, uint32_t sum)
{
	if (!twin->wait_for_all || !twin->waits_for_all)
		return false;
	if (sum == twin_own(twin)->expected_votes) {
		twin_wait(twin, false);
		return false;
	}
	twin->decided_by = RULE_WAIT_FOR_ALL;
	if (twin->quorate && twin_quirk(twin, VQ_QUIRK_WFA_ASSERT)) {
		twin_does(acts, (struct twin_act){.kind = TWIN_ABORTS});
		twin->calculated = 0; /* it aborts each time */
	}
	return true;
}

static void decide_twin_quorum(struct twin *twin, struct twin_acts *acts, uint32_t sum)
{
	bool before = twin->quorate;

	if (twin_waits_for_all(twin, acts, sum))
		return;
	twin->quorate = is_quorate(twin, sum);
	twin_set_flags(twin, TWIN_QUORATE, twin->quorate ? TWIN_QUORATE : 0);
	if (twin->wait_for_all)
		twin_wait(twin, !twin->quorate);
	if (twin->quorate != before && !twin->in_sync)
		twin_tell_quorate(twin, acts);
}

void twin_set_expected(struct twin *twin, uint32_t expected_votes)
{
	struct twin_record *own = twin_own(twin);

	twin_change(twin, own, own->votes, expected_votes, own->state, own->flags);
}

static void track_expected_votes(struct twin *twin, struct twin_acts *acts)
{
	uint32_t expected_votes = twin_own(twin)->expected_votes;

	if (!twin->tracking || expected_votes <= twin->tracked)
		return;
	twin->tracked = expected_votes;
	if (twin_quirk(twin, VQ_QUIRK_TRACKING_NOT_STORED))
		twin_say(acts, VQ_NOTICE_BARRIER_NOT_STORED);
	else
		twin_does(acts, (struct twin_act){.kind = TWIN_STORES, .value = expected_votes});
}

void twin_calculate(struct twin *twin, struct twin_acts *acts, bool decrease, bool by_current)
{
	bool counts = twin_quirk(twin, VQ_QUIRK_DEVICE_COUNTS_UNCAST) || (twin_own(twin)->flags & TWIN_DEVICE_CASTS);
	uint32_t device_votes = counts ? twin->device_votes : 0;
	uint32_t total = twin->tally.votes + device_votes, sum, quorum;
	uint32_t members = by_current ? twin->tally.count + (device_votes != 0) : 0, wanted = members;

	twin->calculated = 1;
	if (total > twin_own(twin)->expected_votes) {
		twin_set_expected(twin, total);
		twin_tell(twin, acts, VQ_EXPECTED_VOTES, total);
	}
	track_expected_votes(twin, acts);
	if (!twin->tally.with_highest)
		twin_look_for_highest(twin);
	if (twin->downscale && decrease && members && wanted < twin->barrier)
		wanted = twin->barrier;
	sum = twin_total_votes(twin);
	quorum = quorum_of(twin, decrease, wanted ? wanted : twin->tally.highest, sum);
	twin->quorum = twin_quirk(twin, VQ_QUIRK_QUORUM_8_BIT) ? (uint8_t)quorum : quorum;
	if (members)
		twin_expect(twin, members);
	decide_twin_quorum(twin, acts, sum);
}
