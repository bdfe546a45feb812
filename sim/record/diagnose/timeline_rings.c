/* The members of rings that no line lists, from what two logs say about them. */
#include <string.h>

#include "sim/record/diagnose/timeline_steps.h"

#define RINGS_MAX 256u

static bool has_lost_one(const struct fact *fact)
{
	return fact->left.count == 1;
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

static bool have_lost_each_other(const struct fact *one, const struct fact *other)
{
	if (!one->seq || one->seq != other->seq || have_same_ring_id(one, other))
		return false;
	return one->other == 2 ? one->left.list[0] != other->left.list[0]
			       : one->left.list[0] == other->nodeid && other->left.list[0] == one->nodeid;
}

/* Two rings that have each lost only the other's representative have one member each, even if no line lists them. */
void timeline_complete_split_rings(struct log_record *record)
{
	struct fact *rings[RINGS_MAX];
	const uint32_t count = collect_rings(record, has_lost_one, rings);

	for (uint32_t i = 0; i < count; i++)
		for (uint32_t k = 0; k < count; k++)
			if (!rings[i]->list.count && have_lost_each_other(rings[i], rings[k]))
				rings[i]->list = rings[k]->left;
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
