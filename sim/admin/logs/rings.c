/*
 * The line of a ring says who came and who left, not who is in it. Its members stand before it ("Sync members", since
 * corosync 3.1.0) or after it, once it is synced; where neither is there, they follow from the rings around it.
 */
#include "sim/admin/logs/rings.h"

#include <stdlib.h>
#include <string.h>

#define FIRST_RING_SEQ_MAX 5u
#define LONG_CONSENSUS_MS 120000
#define SAME_RING_MS 1000
#define SAME_START_MS 10000
#define NEARBY_FACTS 16u

/* A list that was too long for one line goes on in the next. */
static void join_lists(struct log_record *record, struct log_source *source)
{
	struct fact *part = NULL;

	for (uint32_t i = 0; i < source->count; i++) {
		struct fact *fact = &source->facts[i];

		if (fact->kind != FACT_MEMBERS) {
			part = NULL;
			continue;
		}
		for (uint32_t j = 0; part && part->number == fact->number && j < part->list.count; j++)
			ids_add(record, &fact->list, part->list.list[j]);
		if (part)
			part->kind = FACT_NONE;
		part = fact->list.count < fact->number ? fact : NULL;
	}
}

static struct ids changed(struct log_record *record, const struct ids *from, const struct ids *less,
			  const struct ids *more)
{
	struct ids list = ids_without(record, from, less);

	for (uint32_t i = 0; i < more->count; i++)
		ids_add(record, &list, more->list[i]);
	return list;
}

/* Several lines show each start, before its first ring. */
static void join_starts(struct log_source *source)
{
	const struct fact *start = NULL;

	for (struct fact *fact = source->facts; fact < source->facts + source->count; fact++)
		if (fact->kind == FACT_BOOT && start && fact->ms - start->ms <= SAME_START_MS)
			fact->kind = FACT_NONE;
		else if (fact->kind == FACT_BOOT || fact->kind == FACT_RING || fact->kind == FACT_ENDED)
			start = fact->kind == FACT_BOOT ? fact : NULL;
}

static bool is_beside_ring(const struct log_source *source, uint32_t at)
{
	for (uint32_t i = at > NEARBY_FACTS ? at - NEARBY_FACTS : 0; i < source->count && i <= at + NEARBY_FACTS; i++)
		if (source->facts[i].kind == FACT_RING && source->facts[i].seq &&
		    llabs(source->facts[i].ms - source->facts[at].ms) <= SAME_RING_MS)
			return true;
	return false;
}

/* "Sync joined" and "Sync left" follow "Sync members". */
static void gather_sync(struct log_source *source, uint32_t at)
{
	struct fact *ring = &source->facts[at];

	for (struct fact *next = ring + 1; next < source->facts + source->count && next->kind == FACT_SYNC_MEMBERS &&
					   !next->list.count && next->ms - ring->ms <= SAME_RING_MS;
	     next++) {
		ring->joined = next->joined.count ? next->joined : ring->joined;
		ring->left = next->left.count ? next->left : ring->left;
		next->kind = FACT_NONE;
	}
}

/* An excerpt may lack a ring's own line, and still show in those of QUORUM that the members changed. */
static void infer_missing_rings(struct log_record *record, struct log_source *source)
{
	const struct ids *known = NULL; /* since the last ring */

	for (uint32_t i = 0; i < source->count; i++) {
		struct fact *fact = &source->facts[i];
		bool is_whole = fact->kind == FACT_MEMBERS && fact->list.count == fact->number;

		if (fact->kind == FACT_SYNC_MEMBERS && !is_beside_ring(source, i)) {
			gather_sync(source, i);
			fact->kind = fact->joined.count || fact->left.count ? FACT_RING : fact->kind;
		} else if (is_whole && known && !is_beside_ring(source, i)) {
			fact->left = ids_without(record, known, &fact->list);
			fact->joined = ids_without(record, &fact->list, known);
			fact->kind = fact->joined.count || fact->left.count ? FACT_RING : fact->kind;
		}
		if (is_whole || fact->kind == FACT_RING || fact->kind == FACT_BOOT)
			known = is_whole ? &fact->list : NULL;
	}
}

/* From the lines before the ring, or the one that is told when its sync is done. */
static void take_told(struct log_record *record, struct log_source *source)
{
	struct ids members = {0};
	struct fact *ring = NULL;

	for (uint32_t i = 0; i < source->count; i++) {
		struct fact *fact = &source->facts[i];

		if (fact->kind == FACT_BOOT || fact->kind == FACT_TRUNCATED_RING) {
			members = (struct ids){0};
			ring = NULL;
		} else if (fact->kind == FACT_SYNC_MEMBERS) {
			for (uint32_t j = 0; j < fact->list.count; j++)
				ids_add(record, &members, fact->list.list[j]);
		} else if (fact->kind == FACT_FAILED && ring) {
			ring->failed = fact->list;
		} else if (fact->kind == FACT_MEMBERS && ring && !ring->list.count) {
			ring->list = fact->list;
		} else if (fact->kind == FACT_RING && ring && fact->seq == ring->seq &&
			   fact->nodeid == ring->nodeid && fact->ms - ring->ms <= SAME_RING_MS && fact->seq) {
			fact->kind = FACT_NONE; /* under systemd, syslog may get each line from stderr too */
			members = (struct ids){0};
		} else if (fact->kind == FACT_RING) {
			ring = fact;
			ring->list = ring->list.count ? ring->list : members;
			members = (struct ids){0};
		}
	}
}

/* Members that contradict the ring's own line show that a filtered log lacks rings. */
static void infer_members(struct fact *ring, struct ids members)
{
	for (uint32_t i = 0; i < ring->left.count; i++)
		if (ids_have(&members, ring->left.list[i]) && !ids_have(&ring->joined, ring->left.list[i]))
			return;
	for (uint32_t i = 0; i < ring->joined.count; i++)
		if (!ids_have(&members, ring->joined.list[i]))
			return;
	if (!ring->nodeid || ids_have(&members, ring->nodeid))
		ring->list = members;
}

/* So lines are missing before this ring, such as those of a start. */
static bool rejoins_without_leaving(const struct fact *ring, const struct ids *before)
{
	for (uint32_t i = 0; i < ring->joined.count; i++)
		if (ids_have(before, ring->joined.list[i]) && !ids_have(&ring->left, ring->joined.list[i]))
			return true;
	return false;
}

/* corosync 2: another log's last ring before this one has the same representative, and has lost a different node. */
static bool is_ring_of_other_log(const struct log_record *record, const struct log_source *source,
				 const struct fact *ring)
{
	for (const struct log_source *other = record->sources; other < record->sources + record->count; other++) {
		const struct fact *last = NULL;

		for (uint32_t i = 0; other != source && i < other->count && other->facts[i].ms < ring->ms; i++)
			last = other->facts[i].kind == FACT_RING ? &other->facts[i] : last;
		if (last && last->seq < ring->seq && last->left.count && strcmp(other->host, source->host) != 0 &&
		    !ids_have(&last->left, ring->joined.list[0]) &&
		    strncmp(last->words, ring->words, strcspn(ring->words, ":") + 1) == 0)
			return true;
	}
	return false;
}

/* Then it is not the first ring after a start, which corosync 3 forms alone. */
static bool has_met_others(const struct log_record *record, const struct log_source *source, const struct fact *ring,
			   bool is_first)
{
	if (is_first && ring->other == 2 && ring->joined.count == 1 && is_ring_of_other_log(record, source, ring))
		return true;
	return (ring->nodeid && ring->joined.count > 1) ||
	       (ring + 1 < source->facts + source->count && ring[1].kind == FACT_OLD_CONFIG);
}

/* What changed since the ring before; a node that boots was in none. */
static void follow_forward(struct log_record *record, struct log_source *source)
{
	static const struct ids nobody;
	const struct ids *known = NULL;
	uint32_t rings = 0;

	for (uint32_t i = 0; i < source->count; i++) {
		struct fact *fact = &source->facts[i];

		if (fact->kind == FACT_BOOT || fact->kind == FACT_TRUNCATED_RING)
			known = fact->kind == FACT_BOOT ? &nobody : NULL;
		if (fact->kind == FACT_MEMBERS && fact->list.count)
			known = &fact->list;
		if (fact->kind != FACT_RING)
			continue;
		if (record->is_lenient && known == &nobody && has_met_others(record, source, fact, !rings))
			known = NULL;
		rings++;
		if (!fact->list.count && known && !rejoins_without_leaving(fact, known))
			infer_members(fact, changed(record, known, &fact->left, &fact->joined));
		known = fact->list.count ? &fact->list : NULL;
	}
}

/* What had not changed yet when the next ring came. */
static void follow_backward(struct log_record *record, struct log_source *source)
{
	const struct fact *next = NULL;

	for (uint32_t i = source->count; i-- > 0;) {
		struct fact *fact = &source->facts[i];

		if (fact->kind == FACT_BOOT || fact->kind == FACT_TRUNCATED_RING)
			next = NULL;
		if (fact->kind != FACT_RING)
			continue;
		if (!fact->list.count && next)
			infer_members(fact, changed(record, &next->list, &next->joined, &next->left));
		next = fact->list.count ? fact : NULL;
	}
}

/* An excerpt may lack the ring that the lost token led to. That takes up to two consensus timeouts. */
static bool follows_loss(const struct fact *lost, const struct fact *ring)
{
	return ring->ms - lost->ms <= (lost->number ? 3 * (int64_t)lost->number : LONG_CONSENSUS_MS);
}

/* A node that stops says so, and the token is not lost. Logs that people have filtered may lack the line that names who went
 * without a word. */
static void take_lost(const struct log_record *record, struct log_source *source)
{
	const struct fact *lost = NULL;

	for (uint32_t i = 0; i < source->count; i++)
		if (source->facts[i].kind == FACT_FAILED)
			return;
	for (uint32_t i = 0; i < source->count; i++) {
		struct fact *fact = &source->facts[i];

		if (fact->kind == FACT_RING && lost && (!record->is_lenient || follows_loss(lost, fact)))
			fact->failed = fact->left;
		if (fact->kind == FACT_LOST || fact->kind == FACT_TOKEN)
			lost = fact;
		else if (fact->kind == FACT_RING || fact->kind == FACT_BOOT)
			lost = NULL;
	}
}

/* corosync 2 logs the address of a ring's representative, which is its lowest member. */
static void name_representatives(struct log_source *source)
{
	for (uint32_t i = 0; i < source->count; i++)
		if (source->facts[i].kind == FACT_RING && !source->facts[i].nodeid && source->facts[i].list.count)
			source->facts[i].nodeid = source->facts[i].list.list[0];
}

struct first_ring { /* of one run of the daemon */
	const struct fact *ring;
	bool is_quorate, stays_alone;
	uint32_t end; /* the next start, or the end of the log */
};

static struct first_ring first_ring_from(const struct log_source *source, uint32_t boot)
{
	struct first_ring first = {.stays_alone = true};

	for (first.end = boot + 1; first.end < source->count && source->facts[first.end].kind != FACT_BOOT;
	     first.end++) {
		const struct fact *fact = &source->facts[first.end];

		first.ring = !first.ring && fact->kind == FACT_RING ? fact : first.ring;
		first.stays_alone &= fact->kind != FACT_RING || fact->list.count == 1;
		first.is_quorate |= first.stays_alone && fact->kind == FACT_QUORATE && fact->number;
	}
	return first;
}

/*
 * A package starts corosync as a cluster of one, before anybody has configured it. A configured node can be quorate
 * alone too, and diagnose must not lose what it did then; but its first ring is not the first that it ever formed.
 */
static void drop_default_configuration(const struct log_record *record, struct log_source *source)
{
	uint32_t boot = 0;
	bool is_new = !record->is_lenient;

	while (boot < source->count && source->facts[boot].kind != FACT_BOOT && source->facts[boot].kind != FACT_RING)
		boot++;
	for (struct first_ring run = {.end = boot};
	     run.end < source->count && source->facts[run.end].kind == FACT_BOOT;) {
		struct first_ring next;

		run = first_ring_from(source, run.end);
		if (!run.ring || !run.stays_alone || !run.is_quorate || run.end == source->count)
			return;
		is_new |= run.ring->seq <= FIRST_RING_SEQ_MAX;
		next = first_ring_from(source, run.end);
		if (next.ring && (next.ring->nodeid != run.ring->nodeid || (is_new && !next.is_quorate))) {
			source->facts += run.end;
			source->count -= run.end;
			return;
		}
	}
}

void rings_finish(struct log_record *record, struct log_source *source)
{
	join_lists(record, source);
	if (record->is_lenient) {
		join_starts(source);
		infer_missing_rings(record, source);
	}
	take_told(record, source);
	take_lost(record, source);
	follow_forward(record, source);
	follow_backward(record, source);
	name_representatives(source);
	drop_default_configuration(record, source);
}
