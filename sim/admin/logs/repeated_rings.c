/*
 * Totem's token goes round the members ascending. When a node is not heard by the next one no ring of both lasts. Who is
 * not heard forms rings alone, again and again; when it is the lowest, the others do. Those who do not are told nothing,
 * unless nobody hears the one: then they have a ring of their own, once.
 */
#include "sim/admin/logs/repeated_rings.h"

#include <string.h>

enum {
	APART_MS = 500,   /* the second ring that often follows a merge at once is none of these */
	AGAIN_LEAST = 2,  /* more than one is no accident */
	PERIODS_MOST = 4, /* without a ring: then it has come to rest */
	LINKS_MOST = 8    /* steps that one cut may take */
};

/* Nobody came, nobody left. */
static bool is_again(const struct fact *a, const struct fact *b)
{
	return !b->joined.count && !b->left.count && ids_equal(&a->list, &b->list);
}

/* The next ring of the same life. */
static const struct fact *next_ring(const struct member *member, const struct fact *ring)
{
	for (const struct fact *fact = ring + 1; fact < member->facts + member->count; fact++) {
		if (fact->kind == FACT_RING)
			return fact;
		if (fact->kind == FACT_BOOT || fact->kind == FACT_STOPPING || fact->kind == FACT_STOPPED)
			return NULL;
	}
	return NULL;
}

/* How often the ring was formed anew before something changed; last (may be NULL): the last time, unless never. */
static uint32_t ring_repeats(const struct member *member, const struct fact *ring, const struct fact **last)
{
	uint32_t count = 0;

	for (const struct fact *next; (next = next_ring(member, ring)) && is_again(ring, next); ring = next) {
		if (next->ms - ring->ms < APART_MS)
			continue;
		count++;
		if (last)
			*last = next;
	}
	return count;
}

bool ring_is_restless(const struct member *member, const struct fact *ring)
{
	const struct fact *last = ring, *next;
	uint32_t count = ring_repeats(member, ring, &last);
	int64_t until;

	if (count < AGAIN_LEAST)
		return false;
	next = next_ring(member, last);
	until = next ? next->ms : member->facts[member->count - 1].ms;
	return until - last->ms <= PERIODS_MOST * (last->ms - ring->ms) / count;
}

/* Only then was anybody told of it. */
static bool is_synced(const struct member *member, const struct fact *ring)
{
	for (const struct fact *fact = ring + 1; fact < member->facts + member->count; fact++)
		if (fact->kind == FACT_SYNCED || fact->kind == FACT_RING || fact->kind == FACT_BOOT)
			return fact->kind == FACT_SYNCED;
	return false;
}

/* The first fact that is not before that moment; facts are in the order of time. */
static uint32_t first_from(const struct member *member, int64_t ms)
{
	uint32_t low = 0, high = member->count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (member->facts[middle].ms < ms)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* ---- what a step was followed by ---- */

/* The first ring of the step that is formed anew before the next one. */
static void note_repeats(struct told_step *step, struct members *members, const struct member *member, int64_t until)
{
	for (uint32_t i = first_from(member, step->ms); i < member->count && member->facts[i].ms < until; i++) {
		const struct fact *ring = &member->facts[i], *last = NULL;
		uint32_t count = 0;

		if (ring->kind == FACT_RING && ring->list.count)
			count = ring_repeats(member, ring, &last);
		if (!count)
			continue;
		if (is_synced(member, ring))
			ids_add(members->record, &step->again_by, member->nodeid);
		step->restless = step->restless || ring_is_restless(member, ring);
		if (count > step->again_count) {
			step->again_count = count;
			step->again_last = last;
		}
		return;
	}
}

/* ---- who is not heard ---- */

/* The one node that the step cuts off from all others that are up; of two, the one that forms rings again. */
static const struct member *cut_off(const struct told_step *step, const struct members *members, const bool *up)
{
	const struct member *alone = NULL;
	uint32_t parts = 0;

	for (uint32_t i = 0; i < members->count; i++) {
		uint32_t mates = 0;
		bool first = up[i];

		for (uint32_t j = 0; up[i] && j < members->count; j++) {
			bool together = up[j] && step->network[i] == step->network[j];

			mates += together;
			first = first && !(together && j < i);
		}
		parts += first;
		if (mates == 1 && (!alone || ids_have(&step->again_by, members->list[i].nodeid)))
			alone = &members->list[i];
	}
	return parts == 2 ? alone : NULL;
}

/* The others that are up, ascending from the one to which the node hands the token. */
static struct ids others_of(const struct members *members, const struct member *node, const bool *up)
{
	struct ids others = {0, take(&members->record->reading, members->count, sizeof *others.list)};
	uint32_t at = (uint32_t)(node - members->list);

	for (uint32_t i = 1; i < members->count; i++)
		if (up[(at + i) % members->count])
			others.list[others.count++] = members->list[(at + i) % members->count].nodeid;
	return others;
}

/* Do the others form a ring without the node? True where no log could tell. */
static bool others_go_on(const struct told_step *step, const struct members *members, const struct ids *others,
			 const struct member *node, int64_t until)
{
	bool told = false;

	for (uint32_t i = 0; i < others->count; i++) {
		const struct member *member = members_find(members, others->list[i]);

		told = told || member->has_log;
		for (uint32_t j = first_from(member, step->ms); j < member->count && member->facts[j].ms < until; j++)
			if (member->facts[j].kind == FACT_RING && !ids_have(&member->facts[j].list, node->nodeid) &&
			    is_synced(member, &member->facts[j]))
				return true;
	}
	return !told;
}

static void explain(struct told_step *step, struct members *members, const bool *up, int64_t until)
{
	const struct member *node = cut_off(step, members, up);
	struct ids others;
	bool alone;

	if (!node)
		return;
	others = others_of(members, node, up);
	alone = ids_have(&step->again_by, node->nodeid);
	if (alone ? step->again_by.count > 1 : others.list[others.count - 1] < node->nodeid)
		return;
	if (!alone || !others_go_on(step, members, &others, node, until))
		others.count = 1;
	if (others.count > LINKS_MOST)
		return;
	step->verb = VERB_LINK;
	step->unheard = node->nodeid;
	step->unheard_by = others;
	step->guess = "rings form repeatedly when a path is cut in one direction; their members show which path";
}

void again_note(struct told_step *step, struct members *members, const bool *up, int64_t until, bool mended)
{
	for (uint32_t i = 0; i < members->count; i++)
		note_repeats(step, members, &members->list[i], until);
	if (step->verb == VERB_PARTITION && mended && step->restless)
		explain(step, members, up, until);
}
