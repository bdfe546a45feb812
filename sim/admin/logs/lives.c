/*
 * When nodes were up. A node with a log says when it starts and when it stops; that it crashed shows in what it does not
 * say any more. Of a node without a log only the rings of the others tell.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/admin/logs/repeated_rings.h"
#include "sim/admin/logs/log_nodes.h"

enum {
	CRASH_BEFORE_BOOT_MS = 1000, /* where nothing tells when */
	STOP_TAKES_MS = 100,
	NOTICED_MS = 250,         /* from a start or a healed network to the ring */
	ALONE_MS = 1000,          /* a starting node that is alone for longer has found nobody */
	SEEN_ELSEWHERE_MS = 1000, /* the halves of a split form their rings within this time */
	PAUSE_MS = 500            /* a shorter one is none */
};

/* ---- what a ring came of ---- */

static const struct fact *ring_before(const struct member *member, const struct fact *fact)
{
	while (fact > member->facts)
		if ((--fact)->kind == FACT_RING)
			return fact;
	return NULL;
}

int64_t ring_cause_ms(const struct members *members, const struct member *member, const struct fact *ring)
{
	const struct fact *before = ring_before(member, ring);
	int64_t least = before ? before->ms + 1 : LOGS_BEGIN_MS, cause = ring->ms - NOTICED_MS;
	bool told = false;

	for (const struct fact *fact = before ? before : member->facts; fact < ring && !told; fact++) {
		told = fact->kind == FACT_SILENCE || fact->kind == FACT_TOKEN;
		if (told)
			cause = fact->ms - fact->number;
		told = told || fact->kind == FACT_LOST;
		if (fact->kind == FACT_LOST)
			cause = fact->ms - (int64_t)members->token_ms;
	}
	if (!told && ring->failed.count)
		cause = ring->ms - (int64_t)members->token_ms - members->consensus_ms;
	if (!told && cause < least)
		cause = ring->ms - NOTICED_MS; /* it cannot have taken that long */
	return cause > least ? cause : least;
}

/* ---- lives ---- */

static struct life *begin_life(struct members *members, struct member *member, int64_t from, const struct fact *fact,
			       const char *guess)
{
	member->lives =
		take_doubled(&members->record->reading, member->lives, member->life_count, sizeof *member->lives);
	member->lives[member->life_count] =
		(struct life){.from = from, .to = INT64_MAX, .began = fact, .began_guess = guess};
	return &member->lives[member->life_count++];
}

static struct life *open_life(struct member *member)
{
	struct life *life = member->life_count ? &member->lives[member->life_count - 1] : NULL;

	return life && life->end == LIFE_GOES_ON ? life : NULL;
}

static void end_life(struct life *life, enum life_end how, int64_t ms, const struct fact *fact, const char *guess)
{
	life->end = how;
	life->to = ms > life->from ? ms : life->from + 1;
	life->ended = fact;
	life->ended_guess = guess;
}

/* The first ring, after one moment and not after another, which another node says this one left; whose it is. */
static const struct fact *missed_in(const struct members *members, uint32_t nodeid, int64_t after, int64_t until,
				    const struct member **by)
{
	const struct fact *first = NULL;

	for (uint32_t i = 0; i < members->count; i++) {
		const struct member *other = &members->list[i];

		for (uint32_t j = 0; other->nodeid != nodeid && j < other->count; j++) {
			const struct fact *fact = &other->facts[j];

			if (fact->kind != FACT_RING || fact->ms <= after || fact->ms > until ||
			    !ids_have(&fact->left, nodeid) || (first && first->ms <= fact->ms))
				continue;
			first = fact;
			*by = other;
			break;
		}
	}
	return first;
}

/* It was up and has started again. What nobody saw is left to unseen_ends(). */
static void crashed_before(struct members *members, struct member *member, struct life *life, const struct fact *last,
			   const struct fact *boot)
{
	const struct member *by = NULL;
	const struct fact *ring = missed_in(members, member->nodeid, last->ms, boot->ms, &by);

	if (ring)
		end_life(life, LIFE_CRASHED, ring_cause_ms(members, by, ring), ring, NULL);
	else
		end_life(life, LIFE_CRASHED, last->ms + 1, boot, "");
}

struct unseen {
	struct life *life;
	int64_t after, before; /* its last word, and its next start */
};

static int by_start(const void *a, const void *b)
{
	const struct unseen *x = a, *y = b;

	return x->before < y->before ? -1 : x->before > y->before;
}

/* Nodes that nobody saw leave, and that can have gone at one moment, have: the power failed. */
static void unseen_ends(struct members *members)
{
	struct unseen *list;
	uint32_t count = 0, room = 0;

	for (uint32_t i = 0; i < members->count; i++)
		room += members->list[i].life_count;
	list = take(&members->record->reading, room, sizeof *list);
	for (uint32_t i = 0; i < members->count; i++)
		for (uint32_t j = 0; j < members->list[i].life_count; j++) {
			struct life *life = &members->list[i].lives[j];

			if (life->ended_guess && !*life->ended_guess)
				list[count++] = (struct unseen){life, life->to - 1, life->ended->ms};
		}
	if (count)
		qsort(list, count, sizeof *list, by_start);
	for (uint32_t first = 0, last; first < count; first = last) {
		int64_t after = list[first].after, before = list[first].before, ms = before - CRASH_BEFORE_BOOT_MS;

		for (last = first + 1; last < count && list[last].after < before; last++)
			after = list[last].after > after ? list[last].after : after;
		for (uint32_t i = first; i < last; i++)
			end_life(list[i].life, LIFE_CRASHED, ms > after ? ms : after + 1, list[i].life->ended,
				 last - first > 1 ? "power loss, because no node stopped or saw another leave; the "
						    "logs do not show when"
				 : list[i].life->ended->kind == FACT_BOOT
					 ? "the node restarts without having stopped, so it crashed; the logs do not "
					   "show when"
					 : "the node's log ends here, and the others continued without it");
	}
}

/* The first ring after its last word that a node of its own last ring is in without it. */
static const struct fact *went_on_without(const struct members *members, const struct member *member,
					  const struct fact *last)
{
	const struct fact *together = last->kind == FACT_RING ? last : ring_before(member, last), *first = NULL;

	for (uint32_t i = 0; together && i < members->count; i++) {
		const struct member *other = &members->list[i];

		for (uint32_t j = 0; ids_have(&together->list, other->nodeid) && j < other->count; j++) {
			const struct fact *fact = &other->facts[j];

			if (fact->kind == FACT_RING && fact->ms > last->ms && fact->list.count &&
			    !ids_have(&fact->list, member->nodeid) && (!first || fact->ms < first->ms))
				first = fact;
		}
	}
	return first;
}

static void last_words(struct members *members, struct member *member)
{
	const struct fact *last = &member->facts[member->count - 1];
	struct life *life = open_life(member);
	const struct member *by = NULL;
	const struct fact *ring = life ? missed_in(members, member->nodeid, last->ms, INT64_MAX, &by) : NULL;
	const struct fact *without = life && !ring ? went_on_without(members, member, last) : NULL;

	if (ring && ids_have(&ring->failed, member->nodeid))
		end_life(life, LIFE_CRASHED, ring_cause_ms(members, by, ring), ring,
			 "the node's log ends here; if the log is incomplete, this may have been a partition");
	else if (ring)
		end_life(life, LIFE_STOPPED, ring->ms - NOTICED_MS, ring,
			 "the node's log ends earlier, but the others saw a clean stop");
	else if (without)
		end_life(life, LIFE_CRASHED, last->ms + 1, without, "");
}

static void live_by_log(struct members *members, struct member *member)
{
	struct life *life = NULL;

	for (uint32_t i = 0; i < member->count; i++) {
		const struct fact *fact = &member->facts[i];

		if (fact->kind == FACT_BOOT) {
			struct life *before = member->life_count ? &member->lives[member->life_count - 1] : NULL;

			if (life)
				crashed_before(members, member, life, fact - 1, fact);
			else if (before && fact->ms - before->to < STOP_TAKES_MS) /* whole seconds */
				before->to = fact->ms - STOP_TAKES_MS;
			life = begin_life(members, member, fact->ms, fact, NULL);
		} else if (!life && !member->life_count)
			life = begin_life(members, member, LOGS_BEGIN_MS, fact, NULL);
		if (life && (fact->kind == FACT_STOPPING || fact->kind == FACT_STOPPED)) {
			end_life(life, LIFE_STOPPED, fact->ms, fact, NULL);
			life = NULL;
		} else if (life && fact->kind == FACT_ENDED) {
			end_life(life, LIFE_CRASHED, fact->ms, fact, NULL);
			life = NULL;
		}
	}
	last_words(members, member);
}

/* ---- nodes without a log ---- */

/* Does a log have a ring with that node from about then on? */
static bool seen_elsewhere(const struct members *members, uint32_t nodeid, const struct fact *ring)
{
	for (uint32_t i = 0; i < members->count; i++) {
		const struct member *other = &members->list[i];
		const struct fact *last = NULL;

		for (uint32_t j = 0; j < other->count && other->facts[j].ms <= ring->ms + SEEN_ELSEWHERE_MS; j++) {
			const struct fact *fact = &other->facts[j];

			if (fact->kind == FACT_STOPPED || fact->kind == FACT_BOOT)
				last = NULL;
			else if (fact->kind == FACT_RING &&
				 (fact->ms < ring->ms || !ids_have(&fact->list, ring->list.list[0])))
				last = fact; /* not one for which it has come back already */
		}
		if (last && last->ms + SEEN_ELSEWHERE_MS >= ring->ms && ids_have(&last->list, nodeid))
			return true;
	}
	return false;
}

/* The next ring of that log to which the node comes. */
static const struct fact *comes_back(const struct member *by, uint32_t nodeid, const struct fact *ring)
{
	for (const struct fact *fact = ring + 1; fact < by->facts + by->count; fact++)
		if (fact->kind == FACT_RING && ids_have(&fact->list, nodeid))
			return fact;
	return NULL;
}

/* Is that it is not heard, or does not hear, why the ring comes again and again? */
static bool is_unheard(const struct member *member, const struct member *by, const struct fact *ring)
{
	return ring->list.count && (ring->list.count == 1 || member->nodeid < ring->list.list[0]) &&
	       ring_is_restless(by, ring);
}

/* A node that no log is of has left. Ring sequences grow by 4; by one more where a node has started anew. */
static void leaves(struct members *members, struct member *member, const struct member *by, const struct fact *ring)
{
	struct life *life = open_life(member);
	const struct fact *back;

	if (!life || !ring->list.count || seen_elsewhere(members, member->nodeid, ring) ||
	    is_unheard(member, by, ring))
		return;
	if (!ids_have(&ring->failed, member->nodeid)) {
		end_life(life, LIFE_STOPPED, ring->ms - NOTICED_MS, ring, NULL);
		return;
	}
	back = comes_back(by, member->nodeid, ring);
	if (back ? back->seq % 4 == ring->seq % 4 : ring->line && ring->list.count == 1 && ring->failed.count > 1)
		return; /* it has not restarted; or this node was cut off, rather than all others crashing at once */
	end_life(life, LIFE_CRASHED, ring_cause_ms(members, by, ring), ring,
		 !ring->line ? "a tracker does not learn the reason: this may also be a clean stop or a partition"
		 : back ? "no log shows a crash, but the ring sequence number shows a restart when the node returns"
			: "no log shows a crash; if the network failed instead, write a partition");
}

static void comes(struct members *members, struct member *member, const struct member *by, const struct fact *ring)
{
	const struct fact *boot = NULL, *alone = NULL;

	for (const struct fact *fact = ring; fact > by->facts && !boot && fact[-1].kind != FACT_STOPPED; fact--) {
		boot = fact[-1].kind == FACT_BOOT ? &fact[-1] : NULL;
		alone = fact[-1].kind == FACT_RING ? &fact[-1] : alone;
	}
	if (member->life_count)
		begin_life(members, member, ring->ms - NOTICED_MS, ring, NULL);
	else if (!ids_have(&ring->joined, member->nodeid) || (!boot && !alone))
		begin_life(members, member, LOGS_BEGIN_MS, ring, NULL);
	else if (boot && ring->ms - boot->ms <= ALONE_MS)
		begin_life(members, member, LOGS_BEGIN_MS, ring,
			   "no log shows this start; the nodes joined immediately, so they were probably already up");
	else
		begin_life(members, member, ring->ms - NOTICED_MS, ring,
			   "no log shows this start; the node may have been up before, but cut off");
}

struct seen_ring {
	const struct member *by;
	const struct fact *fact;
};

static int compare_rings(const struct seen_ring *a, const struct seen_ring *b)
{
	if (a->fact->ms != b->fact->ms)
		return a->fact->ms < b->fact->ms ? -1 : 1;
	return a->fact->seq < b->fact->seq ? -1 : a->fact->seq > b->fact->seq;
}

/* All logs' rings in the order of time. */
static struct seen_ring *rings_of_all(struct members *members, uint32_t *count)
{
	uint32_t *next = take(&members->record->reading, members->count, sizeof *next), room = 0;
	struct seen_ring *rings;

	for (uint32_t i = 0; i < members->count; i++)
		room += members->list[i].count;
	rings = take(&members->record->reading, room ? room : 1, sizeof *rings);
	for (*count = 0;;) {
		struct seen_ring first = {NULL, NULL};
		uint32_t from = 0;

		for (uint32_t i = 0; i < members->count; i++) {
			const struct member *member = &members->list[i];

			while (next[i] < member->count && member->facts[next[i]].kind != FACT_RING)
				next[i]++;
			if (next[i] < member->count) {
				struct seen_ring ring = {member, &member->facts[next[i]]};

				if (!first.fact || compare_rings(&ring, &first) < 0) {
					first = ring;
					from = i;
				}
			}
		}
		if (!first.fact)
			return rings;
		rings[(*count)++] = first;
		next[from]++;
	}
}

static void live_by_others(struct members *members)
{
	uint32_t count;
	const struct seen_ring *rings = rings_of_all(members, &count);

	for (uint32_t i = 0; i < count; i++) {
		const struct fact *ring = rings[i].fact;

		for (uint32_t j = 0; j < ring->list.count; j++) {
			struct member *member = members_find(members, ring->list.list[j]);

			if (!member->has_log && !open_life(member))
				comes(members, member, rings[i].by, ring);
		}
		for (uint32_t j = 0; j < ring->left.count; j++) {
			struct member *member = members_find(members, ring->left.list[j]);

			if (member->has_log)
				continue;
			if (!member->life_count)
				begin_life(members, member, LOGS_BEGIN_MS, ring, NULL);
			if (!ids_have(&ring->list, member->nodeid))
				leaves(members, member, rings[i].by, ring);
		}
	}
}

/* ---- pauses ---- */

/* Its next ring says that the others had gone on without it. */
static bool was_left_behind(const struct member *member, const struct fact *pause)
{
	for (const struct fact *fact = pause; fact < member->facts + member->count; fact++)
		if (fact->kind == FACT_RING)
			return fact->left.count && fact->joined.count;
	return false;
}

static void find_pauses(struct members *members, struct member *member)
{
	for (uint32_t i = 0; i < member->count; i++) {
		const struct fact *fact = &member->facts[i];
		const struct member *by;

		if (fact->kind != FACT_NOT_SCHEDULED || fact->number < PAUSE_MS ||
		    !(missed_in(members, member->nodeid, fact->ms - fact->number, fact->ms, &by) ||
		      was_left_behind(member, fact)))
			continue;
		member->pauses = take_doubled(&members->record->reading, member->pauses, member->pause_count,
					      sizeof *member->pauses);
		member->pauses[member->pause_count++] = (struct pause){fact->ms - fact->number, fact->ms, fact};
	}
}

void members_live(struct members *members)
{
	for (uint32_t i = 0; i < members->count; i++)
		if (members->list[i].has_log) {
			live_by_log(members, &members->list[i]);
			find_pauses(members, &members->list[i]);
		}
	unseen_ends(members);
	live_by_others(members);
}
