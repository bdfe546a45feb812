/*
 * Clocks differ, and they jump: a machine boots with a clock that is an hour off, and is corrected a minute later. A ring
 * that two logs have came at one time, so the differences between them say by how much, and since when.
 */
#include "sim/admin/logs/log_clocks.h"

#include <stdlib.h>

#define YEAR_MS (366 * 86400000ll)
#define JUMP_MS 5000     /* differences further apart are not those of one clock */
#define PAUSE_MS 120000  /* after a pause, a node forms its side of a split late */
#define SAME_SEQ_MAX 16u /* rings with one sequence number that are compared */

struct timed_ring {
	const struct fact *fact;
	uint32_t at; /* among the facts */
	int64_t ms;  /* corrected, once its log is aligned */
	bool follows_pause;
};

struct ring_list {
	uint32_t count;
	struct timed_ring *list; /* by sequence number */
};

struct shared_ring {
	uint32_t at;
	int64_t behind_ms;
	bool is_split; /* the other log has only the other side of a split, which shows the time roughly */
};

struct aligner {
	struct reading *reading;
	struct clock_limits limits;
	struct log_clock *clocks;
	uint32_t count;
	struct ring_list *rings;    /* by clock */
	struct shared_ring *shared; /* of the two that were compared last, in the order written */
	uint32_t shared_count;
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

static int by_seq(const void *a, const void *b)
{
	const struct timed_ring *x = a, *y = b;

	return x->fact->seq != y->fact->seq ? (x->fact->seq < y->fact->seq ? -1 : 1)
					    : (x->at > y->at) - (x->at < y->at);
}

static struct ring_list sorted_rings(struct reading *reading, const struct log_clock *clock)
{
	struct ring_list rings = {0, take(reading, clock->count + 1u, sizeof *rings.list)};
	const struct fact *pause = NULL;

	for (uint32_t i = 0; i < clock->count; i++) {
		const struct fact *fact = clock->facts[i];

		pause = fact->kind == FACT_NOT_SCHEDULED || fact->kind == FACT_PROCESS_PAUSE ? fact : pause;
		if (fact->kind == FACT_RING && fact->seq)
			rings.list[rings.count++] =
				(struct timed_ring){fact, i, fact->ms, pause && fact->ms - pause->ms <= PAUSE_MS};
	}
	qsort(rings.list, rings.count, sizeof *rings.list, by_seq);
	return rings;
}

/* The same ring, or the other side of its split. Ids can recur, so the nearest counts. NULL: there is none. */
static const struct timed_ring *counterpart(const struct ring_list *rings, const struct timed_ring *ring)
{
	const struct timed_ring *nearest = NULL;
	uint32_t low = 0;

	for (uint32_t high = rings->count; low < high;)
		if (rings->list[(low + high) / 2].fact->seq < ring->fact->seq)
			low = (low + high) / 2 + 1;
		else
			high = (low + high) / 2;
	for (uint32_t i = low; i < rings->count && i < low + SAME_SEQ_MAX; i++) {
		const struct timed_ring *other = &rings->list[i];
		const struct fact *a = ring->fact, *b = other->fact;
		const bool is_split = ids_have(&a->left, b->nodeid) && ids_have(&b->left, a->nodeid) &&
				      !(other->ms > ring->ms ? other : ring)->follows_pause;

		if (a->seq == b->seq && (a->nodeid == b->nodeid || is_split) &&
		    (!nearest || llabs(other->ms - ring->ms) < llabs(nearest->ms - ring->ms)))
			nearest = other;
	}
	return nearest;
}

static int by_place(const void *a, const void *b)
{
	const struct shared_ring *x = a, *y = b;

	return x->at < y->at ? -1 : x->at > y->at;
}

/* Returns how many of them are the same ring. */
static uint32_t find_shared(struct aligner *aligner, uint32_t reference, uint32_t clock)
{
	const struct ring_list *own = &aligner->rings[clock];
	uint32_t same = 0;

	aligner->shared_count = 0;
	for (const struct timed_ring *ring = own->list; ring < own->list + own->count; ring++) {
		const struct timed_ring *other = counterpart(&aligner->rings[reference], ring);
		const struct timed_ring *back = other ? counterpart(own, other) : NULL;

		if (!back || llabs(back->ms - ring->ms) >= JUMP_MS ||
		    llabs(other->ms - ring->ms) > aligner->limits.reach_ms)
			continue;
		aligner->shared[aligner->shared_count++] = (struct shared_ring){
			ring->at, other->ms - ring->ms, other->fact->nodeid != ring->fact->nodeid};
		same += other->fact->nodeid == ring->fact->nodeid;
	}
	qsort(aligner->shared, aligner->shared_count, sizeof *aligner->shared, by_place);
	return same;
}

/* A split takes the difference of the same ring before or after it, whichever fits better, and so places a step. */
static void settle_splits(struct aligner *aligner)
{
	struct shared_ring *const end = aligner->shared + aligner->shared_count, *before = NULL,
				  *after = aligner->shared;
	const int64_t last_ms = llabs(end[-1].behind_ms) > aligner->limits.split_ms ? end[-1].behind_ms : 0;

	for (struct shared_ring *one = aligner->shared; one < end; one++) {
		while (after < end && (after < one || after->is_split))
			after++;
		if (after < end && (!before || llabs(after->behind_ms - one->behind_ms) <=
						       llabs(before->behind_ms - one->behind_ms)))
			before = after;
		one->behind_ms = before ? before->behind_ms : last_ms;
	}
}

/* The first of the shared rings after `first` that shows a step, or their count. */
static uint32_t next_step(const struct aligner *aligner, uint32_t first)
{
	uint32_t next = first;

	while (next < aligner->shared_count &&
	       llabs(aligner->shared[next].behind_ms - aligner->shared[first].behind_ms) < aligner->limits.delay_ms)
		next++;
	return next;
}

static int64_t gap_before(const struct log_clock *clock, uint32_t at)
{
	return clock->facts[at]->ms - clock->facts[at - 1]->ms;
}

/* Where a clock was stepped between two rings: where its time runs backwards, at a start, or in the longest silence. */
static uint32_t step_between(const struct log_clock *clock, uint32_t first, uint32_t second)
{
	uint32_t boot = 0, longest = second;

	for (uint32_t at = second; at > first; at--) {
		if (gap_before(clock, at) <= -JUMP_MS)
			return at;
		if (clock->facts[at]->kind == FACT_MACHINE_BOOT ||
		    (clock->facts[at]->kind == FACT_BOOT && (!boot || boot == at + 1)))
			boot = at;
		longest = gap_before(clock, at) >= gap_before(clock, longest) ? at : longest;
	}
	return boot ? boot : longest;
}

static int by_difference(const void *a, const void *b)
{
	const int64_t x = llabs(((const struct shared_ring *)a)->behind_ms),
		      y = llabs(((const struct shared_ring *)b)->behind_ms);

	return x != y ? (x > y) - (x < y) : by_place(a, b);
}

/* The median of each stretch in which the clock went evenly. */
static void align(struct aligner *aligner, uint32_t index)
{
	struct log_clock *clock = &aligner->clocks[index];
	struct shared_ring *shared = aligner->shared;
	const struct ring_list *rings = &aligner->rings[index];

	settle_splits(aligner);
	clock->stretches = take(aligner->reading, aligner->shared_count, sizeof *clock->stretches);
	for (uint32_t first = 0, from = 0, next; first < aligner->shared_count; first = next) {
		struct clock_stretch *stretch = &clock->stretches[clock->stretch_count++];

		next = next_step(aligner, first);
		stretch->from = from;
		from = next < aligner->shared_count ? step_between(clock, shared[next - 1].at, shared[next].at) : 0;
		qsort(shared + first, next - first, sizeof *shared, by_difference);
		if (llabs(shared[(first + next - 1) / 2].behind_ms) > aligner->limits.slight_ms)
			stretch->shift_ms = shared[(first + next - 1) / 2].behind_ms;
	}
	for (struct timed_ring *ring = rings->list; ring < rings->list + rings->count; ring++)
		ring->ms += clock_shift_ms(clock, ring->fact);
}

static bool runs_backwards(const struct log_clock *clock)
{
	for (uint32_t at = 1; at < clock->count; at++)
		if (gap_before(clock, at) <= -JUMP_MS)
			return true;
	return false;
}

/* When most others jump against a log, it is its own clock that does, and one of them is taken. */
static uint32_t reference_of(struct aligner *aligner, uint32_t first)
{
	uint32_t others = 0, jumping = 0, another = first;

	for (uint32_t i = 0; i < aligner->count; i++) {
		if (i == first || !find_shared(aligner, first, i))
			continue;
		others++;
		settle_splits(aligner);
		if (next_step(aligner, 0) < aligner->shared_count && !runs_backwards(&aligner->clocks[i])) {
			jumping++;
			another = i;
		}
	}
	return 2 * jumping > others ? another : first;
}

/* With the aligned log that has most rings in common with it. False: none has any. */
static bool align_with_nearest(struct aligner *aligner, uint32_t index, bool uses_splits)
{
	uint32_t best = index, most = 0;

	for (uint32_t i = 0; i < aligner->count; i++) {
		uint32_t common = aligner->clocks[i].stretches ? find_shared(aligner, i, index) : 0;

		common = uses_splits && aligner->clocks[i].stretches ? aligner->shared_count : common;
		best = common > most ? i : best;
		most = common > most ? common : most;
	}
	if (!most)
		return false;
	(void)find_shared(aligner, best, index);
	align(aligner, index);
	aligner->clocks[best].stretch_count += !aligner->clocks[best].stretch_count;
	return true;
}

void clock_align(struct reading *reading, struct log_clock *clocks, uint32_t count, uint32_t first,
		 struct clock_limits limits)
{
	struct aligner aligner = {reading, limits, clocks, count, take(reading, count, sizeof *aligner.rings),
				  NULL,    0};
	size_t rings = 1;

	aligner.limits.delay_ms = limits.delay_ms > JUMP_MS ? limits.delay_ms : JUMP_MS;
	for (uint32_t i = 0; i < count; i++) {
		aligner.rings[i] = sorted_rings(reading, &clocks[i]);
		rings += aligner.rings[i].count;
	}
	aligner.shared = take(reading, rings, sizeof *aligner.shared);
	clocks[reference_of(&aligner, first)].stretches = take(reading, 1, sizeof *clocks->stretches);
	/* A split counts only after a round in which no common ring has aligned anything. */
	for (uint32_t idle = 0; idle++ < 2;)
		for (uint32_t i = 0; i < count; i++)
			if (aligner.rings[i].count && !clocks[i].stretches &&
			    align_with_nearest(&aligner, i, idle == 2))
				idle = 0;
}

int64_t clock_shift_ms(const struct log_clock *clock, const struct fact *line)
{
	for (uint32_t i = clock->stretch_count; i-- > 1;) {
		const struct fact *after = clock->facts[clock->stretches[i].from];
		const struct fact *before = clock->facts[clock->stretches[i].from - 1];

		/* Times recur after a step back. */
		if (line->path == after->path && before->path == after->path && before->line != after->line
			    ? (before->line < after->line ? line->line >= after->line : line->line <= after->line)
			    : line->ms - before->ms > after->ms - line->ms)
			return clock->stretches[i].shift_ms;
	}
	return clock->stretch_count ? clock->stretches[0].shift_ms : 0;
}
