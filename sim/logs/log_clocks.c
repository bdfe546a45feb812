/*
 * Clocks differ, and they jump: a machine boots with a clock that is an hour off, and is corrected a minute later. A ring
 * that two logs have came at one time, so the differences between them say by how much, and since when.
 */
#include "sim/logs/log_clocks.h"

#include <stdlib.h>

#define YEAR_MS (366 * 86400000ll)
#define SLIGHT_MS 300 /* a smaller difference is not corrected */
#define JUMP_MS 5000  /* differences further apart are not those of one clock */

struct shared_ring { /* a ring that another log has, too */
	uint32_t at; /* fact */
	int64_t behind_ms;
};

struct rings {
	uint32_t count;
	const struct fact **list; /* by sequence and node */
};

struct aligner {
	struct members *members;
	struct rings *rings;        /* by member */
	struct shared_ring *shared; /* room for those of any two */
	bool *done;
};

void clock_one_year(struct log_record *record)
{
	bool late = false;

	for (uint32_t i = 0; i < record->count; i++)
		late = late || (record->sources[i].count && record->sources[i].facts[0].ms > YEAR_MS * 3 / 4);
	for (uint32_t i = 0; late && !record->has_year && i < record->count; i++) {
		struct log_source *source = &record->sources[i];
		bool early = source->count && source->facts[0].ms < YEAR_MS / 4;

		for (uint32_t j = 0; early && j < source->count; j++)
			source->facts[j].ms += YEAR_MS;
	}
}

static int by_ring(const void *a, const void *b)
{
	const struct fact *x = *(const struct fact *const *)a, *y = *(const struct fact *const *)b;

	if (x->seq != y->seq)
		return x->seq < y->seq ? -1 : 1;
	return x->nodeid < y->nodeid ? -1 : x->nodeid > y->nodeid;
}

static struct rings sorted_rings(struct reading *reading, const struct member *member)
{
	struct rings rings = {0, take(reading, member->count + 1u, sizeof *rings.list)};

	for (uint32_t i = 0; i < member->count; i++)
		if (member->facts[i].kind == FACT_RING)
			rings.list[rings.count++] = &member->facts[i];
	if (rings.count)
		qsort(rings.list, rings.count, sizeof *rings.list, by_ring);
	return rings;
}

static int by_place(const void *a, const void *b)
{
	const struct shared_ring *x = a, *y = b;

	return x->at < y->at ? -1 : x->at > y->at;
}

/* In the order of the member's log. */
static uint32_t find_shared(const struct aligner *aligner, uint32_t reference, uint32_t member,
			    struct shared_ring *shared)
{
	const struct rings *other = &aligner->rings[reference], *its = &aligner->rings[member];
	uint32_t count = 0;

	for (uint32_t i = 0, j = 0; i < its->count && j < other->count;) {
		int order = by_ring(&its->list[i], &other->list[j]);

		if (order == 0)
			shared[count++] =
				(struct shared_ring){(uint32_t)(its->list[i] - aligner->members->list[member].facts),
						     other->list[j]->ms - its->list[i]->ms};
		i += order <= 0;
		j += order >= 0;
	}
	if (count)
		qsort(shared, count, sizeof *shared, by_place);
	return count;
}

static int ascending(const void *a, const void *b)
{
	const struct shared_ring *x = a, *y = b;

	return x->behind_ms < y->behind_ms ? -1 : x->behind_ms > y->behind_ms;
}

/* Where a clock can have jumped between two rings: at a start, else once the first is done with. */
static uint32_t jump_between(const struct member *member, uint32_t first, uint32_t second)
{
	uint32_t at = first + 1;

	for (uint32_t i = second; i > first; i--)
		if (member->facts[i].kind == FACT_BOOT)
			return i;
	while (at < second && member->facts[at].ms - member->facts[first].ms < SLIGHT_MS)
		at++;
	return at;
}

static void shift(const struct members *members, struct member *member, uint32_t from, uint32_t to, int64_t behind)
{
	/* Where times are whole seconds a second is no difference. */
	if ((behind > -SLIGHT_MS && behind < SLIGHT_MS) ||
	    (members->blur_ms && behind >= -members->blur_ms && behind <= members->blur_ms))
		return;
	member->clock_ms = behind;
	for (uint32_t i = from; i < to; i++)
		member->facts[i].ms += behind;
}

/* The median of each stretch in which the clock went evenly. */
static void align(const struct members *members, struct member *member, struct shared_ring *shared, uint32_t count)
{
	uint32_t from = 0;

	for (uint32_t first = 0, last; first < count; first = last) {
		const int64_t behind = shared[first].behind_ms;
		uint32_t to = member->count;

		for (last = first + 1; last < count && llabs(shared[last].behind_ms - behind) < JUMP_MS; last++)
			;
		if (last < count)
			to = jump_between(member, shared[last - 1].at, shared[last].at);
		member->clock_jumps += first > 0;
		qsort(shared + first, last - first, sizeof *shared, ascending);
		shift(members, member, from, to, shared[first + (last - first) / 2].behind_ms);
		from = to;
	}
	for (uint32_t i = 1; i < member->count; i++)
		if (member->facts[i].ms < member->facts[i - 1].ms)
			member->facts[i].ms = member->facts[i - 1].ms;
}

static uint32_t longest(const struct members *members)
{
	uint32_t longest = 0;

	for (uint32_t i = 0; i < members->count; i++)
		if (members->list[i].count > members->list[longest].count)
			longest = i;
	return longest;
}

static bool jumps(const struct aligner *aligner, uint32_t reference, uint32_t member)
{
	uint32_t count = find_shared(aligner, reference, member, aligner->shared);

	for (uint32_t i = 1; i < count; i++)
		if (llabs(aligner->shared[i].behind_ms - aligner->shared[0].behind_ms) >= JUMP_MS)
			return true;
	return false;
}

/* The longest log; when most others jump against it, it is its own clock that does, and one of them is taken. */
static uint32_t reference_of(const struct aligner *aligner)
{
	const uint32_t first = longest(aligner->members);
	uint32_t others = 0, jumping = 0, another = first;

	for (uint32_t i = 0; i < aligner->members->count; i++) {
		if (i == first || !aligner->rings[i].count)
			continue;
		others++;
		if (jumps(aligner, first, i)) {
			jumping++;
			another = i;
		}
	}
	return 2 * jumping > others ? another : first;
}

/* The one of those that are done which has most rings in common with the member; itself: none has any. */
static uint32_t nearest(const struct aligner *aligner, uint32_t member)
{
	uint32_t best = member, most = 0;

	for (uint32_t i = 0; i < aligner->members->count; i++) {
		uint32_t common = aligner->done[i] ? find_shared(aligner, i, member, aligner->shared) : 0;

		if (common > most) {
			most = common;
			best = i;
		}
	}
	return best;
}

void clock_align(struct members *members)
{
	struct reading *reading = &members->record->reading;
	struct aligner aligner = {.members = members};

	aligner.rings = take(reading, members->count, sizeof *aligner.rings);
	aligner.done = take(reading, members->count, sizeof *aligner.done);
	aligner.shared = take(reading, members->list[longest(members)].count + 1u, sizeof *aligner.shared);
	for (uint32_t i = 0; i < members->count; i++)
		aligner.rings[i] = sorted_rings(reading, &members->list[i]);
	aligner.done[reference_of(&aligner)] = true;
	for (bool more = true; more;) {
		more = false;
		for (uint32_t i = 0; i < members->count; i++) {
			uint32_t reference = aligner.done[i] ? i : nearest(&aligner, i);

			if (reference == i)
				continue;
			align(members, &members->list[i], aligner.shared,
			      find_shared(&aligner, reference, i, aligner.shared));
			aligner.done[i] = more = true;
		}
	}
}
