/* What a ring's own line does not show: members that two logs together name, and changes that were only transient. */
#include <string.h>

#include "sim/admin/diagnose/timeline_steps.h"

#define RINGS_MAX 256u
#define BURST_MS (10 * SECOND_MS)

static bool has_lost_members(const struct fact *fact)
{
	return fact->left.count != 0;
}

static bool has_gained_members(const struct fact *fact)
{
	return fact->seq && fact->joined.count;
}

static uint32_t collect_rings(struct log_record *record, bool (*is_wanted)(const struct fact *),
			      struct fact *rings[RINGS_MAX])
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count && count < RINGS_MAX; k++)
			if (is_wanted(&record->sources[i].facts[k]))
				rings[count++] = &record->sources[i].facts[k];
	return count;
}

/* The text up to the ring's id, which with corosync 2 has an address that no other field keeps. Loopback is no id. */
static bool have_same_ring_id(const struct fact *one, const struct fact *other)
{
	return one->seq == other->seq && !strstr(one->words, "(127.") &&
	       strncmp(one->words, other->words, strcspn(one->words, ")") + 1) == 0;
}

/* Each has lost a single node, which is the one that logged the other. */
static bool have_lost_each_other(const struct fact *one, const struct fact *other)
{
	if (!one->seq || one->seq != other->seq || one->left.count != 1 || other->left.count != 1 ||
	    have_same_ring_id(one, other))
		return false;
	return one->other == 2 ? one->left.list[0] != other->left.list[0]
			       : one->left.list[0] == other->nodeid && other->left.list[0] == one->nodeid;
}

/* The members of `one`, if `other` is another part of the same split and lists its own. */
static struct ids other_part_of_split(struct log_record *record, const struct fact *one, const struct fact *other)
{
	if (!one->seq || one->seq != other->seq || one->joined.count || other->joined.count || !other->list.count ||
	    have_same_ring_id(one, other) || ids_without(record, &other->list, &one->left).count)
		return (struct ids){0};
	return ids_without(record, &other->left, &one->left);
}

/* The parts of a split had the same members before it, so one that lists its members shows those of the others. */
void timeline_complete_split_rings(struct log_record *record)
{
	struct fact *rings[RINGS_MAX];
	const uint32_t count = collect_rings(record, has_lost_members, rings);

	for (uint32_t i = 0; i < count; i++)
		for (uint32_t k = 0; k < count && !rings[i]->list.count; k++)
			rings[i]->list = have_lost_each_other(rings[i], rings[k])
						 ? rings[k]->left
						 : other_part_of_split(record, rings[i], rings[k]);
}

/* Each side of a merge logs the other side as joined, so together they name all members. */
void timeline_complete_merged_rings(struct log_record *record)
{
	struct fact *rings[RINGS_MAX];
	const uint32_t count = collect_rings(record, has_gained_members, rings);

	for (uint32_t i = 0; i < count; i++)
		for (uint32_t k = 0; k < count && !rings[i]->list.count; k++) {
			struct ids all;

			if (!have_same_ring_id(rings[i], rings[k]) ||
			    ids_have(&rings[i]->joined, rings[k]->joined.list[0]))
				continue;
			all = ids_without(record, &rings[i]->joined, &rings[k]->joined);
			for (uint32_t n = 0; n < rings[k]->joined.count; n++)
				ids_add(record, &all, rings[k]->joined.list[n]);
			rings[i]->list = all;
		}
}

static bool has_any(const struct ids *ids, const struct ids *wanted)
{
	for (uint32_t i = 0; i < wanted->count; i++)
		if (ids_have(ids, wanted->list[i]))
			return true;
	return false;
}

/*
 * While a ring forms without a failed node, healthy ones can end up in different intermediate rings. They then log each
 * other as both left and joined. If only the links to the failed node went down, they did not lose each other.
 */
void timeline_drop_transient_changes(struct log_record *record, struct log_source *source)
{
	struct ids down = {0}; /* the peers whose links went down in the last burst since the last ring */
	int64_t down_ms = 0;
	bool was_paused = false;

	for (struct fact *fact = source->facts; fact < source->facts + source->count; fact++) {
		if (fact->kind == FACT_LINK_DOWN && fact->nodeid) {
			down = fact->ms - down_ms > BURST_MS ? (struct ids){0} : down;
			down_ms = fact->ms;
			ids_add(record, &down, fact->nodeid);
		}
		was_paused |= fact->kind == FACT_NOT_SCHEDULED || fact->kind == FACT_PROCESS_PAUSE;
		if (fact->kind != FACT_RING)
			continue;
		if (fact->left.count > 1 && fact->joined.count && !was_paused) {
			const struct ids gone = ids_without(record, &fact->left, &fact->joined);
			const struct ids transient = ids_without(record, &fact->left, &gone);

			if (has_any(&down, &gone) && !has_any(&down, &transient)) {
				fact->left = gone;
				fact->joined = ids_without(record, &fact->joined, &transient);
				fact->failed = ids_without(record, &fact->failed, &transient);
			}
		}
		down = (struct ids){0};
		was_paused = false;
	}
}
