/* What a node knows of each node, in the order in which it lists them, and the sums over members. */
#include <string.h>

#include "sim/judge/model/twin.h"

/* ---- memory ---- */

#define LINE 64u /* bytes that are fetched together */

/* An odd number of lines: rows that are a power of two apart would have to share few places in a cache. */
static uint32_t row_size(const struct scenario *scenario)
{
	uint32_t size = scenario->node_count * (uint32_t)sizeof(struct twin_record);

	return ((size + LINE - 1) / LINE | 1) * LINE;
}

/* Of the nodes that it knows, and the tie breaker's ranks behind it. */
static size_t list_size(const struct scenario *scenario)
{
	return (2 * scenario->node_count * sizeof(uint16_t) + 7) & ~(size_t)7;
}

static size_t ids_size(const struct scenario *scenario)
{
	return (scenario->node_count * sizeof(uint32_t) + 7) & ~(size_t)7;
}

static size_t extras_size(const struct scenario *scenario)
{
	const size_t size = scenario->node_count * sizeof(struct twin_extra);

	return scenario->version == VQ_VERSION_NEXT ? (size + 7) & ~(size_t)7 : 0;
}

size_t twin_bytes(const struct scenario *scenario)
{
	return scenario->node_count *
		       (sizeof(struct twin) + row_size(scenario) + list_size(scenario) + extras_size(scenario)) +
	       ids_size(scenario) + scenario->client_count * sizeof(struct twin_tracker);
}

void twin_init(struct twin *twins, const struct scenario *scenario)
{
	uint32_t row = row_size(scenario);
	size_t ids = scenario->node_count * sizeof(struct twin), records = ids + ids_size(scenario);
	size_t lists = records + scenario->node_count * row;
	size_t extras = lists + scenario->node_count * list_size(scenario);
	size_t trackers = extras + scenario->node_count * extras_size(scenario);

	for (uint32_t i = 0; i < scenario->node_count; i++) {
		struct twin *twin = twins + i;
		size_t before = i * sizeof *twin;

		twin->records_at = (uint32_t)(records + i * sizeof(struct twin_record) - before);
		twin->row = row;
		twin->own_at = twin->records_at + i * row;
		twin->record_count = scenario->node_count;
		twin->ids_at = (uint32_t)(ids - before);
		twin->self = i;
		twin->nodeid = scenario->nodes[i].nodeid;
		twin->list_at = (uint32_t)(lists + i * list_size(scenario) - before);
		twin->trackers_at = (uint32_t)(trackers - before);
		twin->quirks_off = scenario->quirks_off;
		twin->extras_at = extras_size(scenario) ? (uint32_t)(extras + i * extras_size(scenario) - before) : 0;
		for (uint32_t k = 0; k < scenario->client_count; k++)
			trackers += (scenario->clients[k].node == i) * sizeof(struct twin_tracker);
		((uint32_t *)(void *)((char *)twins + ids))[i] = twin->nodeid;
	}
}

uint32_t twin_search(const struct twin *twin, uint32_t nodeid)
{
	const uint32_t *ids = twin_ids(twin);
	uint32_t low = 0, high = twin->record_count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (ids[middle] == nodeid)
			return middle;
		if (ids[middle] < nodeid)
			low = middle + 1;
		else
			high = middle;
	}
	return TWIN_NOBODY;
}

/* ---- records ---- */

static bool wins(const struct twin_record *record)
{
	return (record->flags & TWIN_DEVICE_WINS) && (record->flags & TWIN_DEVICE_CASTS);
}

static void uncount(struct twin_tally *tally, const struct twin_record *record)
{
	tally->count--;
	tally->votes -= record->votes;
	tally->registered -= (record->flags & TWIN_DEVICE_REGISTERED) != 0;
	tally->winning -= wins(record);
	tally->with_highest -= record->expected_votes == tally->highest;
}

static void count_in(struct twin_tally *tally, const struct twin_record *record)
{
	tally->count++;
	tally->votes += record->votes;
	tally->registered += (record->flags & TWIN_DEVICE_REGISTERED) != 0;
	tally->winning += wins(record);
	if (record->expected_votes < tally->highest)
		return;
	tally->with_highest = record->expected_votes == tally->highest ? tally->with_highest + 1 : 1;
	tally->highest = record->expected_votes;
}

void twin_change(struct twin *twin, struct twin_record *record, uint32_t votes, uint32_t expected_votes,
		 uint8_t state, uint8_t flags)
{
	if (record->state == state && record->votes == votes && record->expected_votes == expected_votes &&
	    !((record->flags ^ flags) & TWIN_DEVICE)) {
		record->flags = flags; /* which count for nothing */
		return;
	}
	twin->calculated = 0;
	if (record->state == VQ_STATE_MEMBER)
		uncount(&twin->tally, record);
	record->votes = votes;
	record->expected_votes = expected_votes;
	record->state = state;
	record->flags = flags;
	if (state == VQ_STATE_MEMBER)
		count_in(&twin->tally, record);
}

static uint32_t highest_of_members(const struct twin *twin)
{
	uint32_t highest = 0;

	for (uint32_t i = 0; i < twin->record_count; i++) {
		const struct twin_record *record = twin_record(twin, i);

		if (record->state == VQ_STATE_MEMBER && record->expected_votes > highest)
			highest = record->expected_votes;
	}
	return highest;
}

uint32_t twin_highest_expected(const struct twin *twin)
{
	return twin->tally.with_highest ? twin->tally.highest : highest_of_members(twin);
}

void twin_look_for_highest(struct twin *twin)
{
	struct twin_tally *tally = &twin->tally;

	tally->highest = highest_of_members(twin);
	for (uint32_t i = 0; i < twin->record_count; i++)
		tally->with_highest += twin_record(twin, i)->state == VQ_STATE_MEMBER &&
				       twin_record(twin, i)->expected_votes == tally->highest;
}

void twin_expect(struct twin *twin, uint32_t expected_votes)
{
	for (uint32_t i = 0; i < twin->record_count; i++) {
		struct twin_record *record = twin_record(twin, i);

		if (record->state == VQ_STATE_MEMBER)
			record->expected_votes = expected_votes;
	}
	twin->tally.highest = expected_votes;
	twin->tally.with_highest = twin->tally.count;
	twin->calculated = 0;
}

bool twin_is_below(const struct twin *twin, uint32_t a, uint32_t b)
{
	return twin_quirk(twin, VQ_QUIRK_SIGNED_IDS) ? (int32_t)a < (int32_t)b : a < b;
}

/* It goes before the first with a larger id, else before the last one. Most come in the order of their ids, so the search
 * begins where the last one went. */
void twin_enlist(struct twin *twin, uint32_t index)
{
	bool by_id = !twin_quirk(twin, VQ_QUIRK_RECORD_ORDER);
	uint32_t last = twin->known ? twin->known - 1 : 0, at = twin->last_enlisted;
	const uint32_t *ids = twin_ids(twin);
	uint16_t *list = twin_list(twin);

	at = at < last && twin_is_below(twin, ids[list[at]], ids[index]) ? at + 1 : 0;
	while (at < (by_id ? twin->known : last) && twin_is_below(twin, ids[list[at]], ids[index]))
		at++;
	memmove(list + at + 1, list + at, (twin->known - at) * sizeof *list);
	list[at] = (uint16_t)index;
	twin->last_enlisted = at;
	twin->known++;
}

void twin_change_own_flags(struct twin *twin, uint8_t flags)
{
	struct twin_record *own = twin_own(twin);

	twin_change(twin, own, own->votes, own->expected_votes, own->state, flags);
}

uint32_t twin_put_votes(struct twin *twin, struct twin_record *record, uint32_t votes)
{
	uint32_t before = record ? record->votes : twin->device_votes;

	if (record)
		twin_change(twin, record, votes, record->expected_votes, record->state, record->flags);
	else
		twin->device_votes = votes;
	return before;
}
