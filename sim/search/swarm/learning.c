/* A generation has an eighth to a quarter of all runs before it, so that many machines seldom wait for the last of its runs. */
#include "sim/search/swarm/learning.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/rng.h"

#define BLIND_PART 4u /* one in so many */

/* ---- sightings ---- */

void discoveries_add(struct discoveries *sightings, struct discovery sighting)
{
	sightings->list = grown_memory(sightings->list, sightings->count, &sightings->room, sizeof *sightings->list);
	sightings->list[sightings->count++] = sighting;
}

static int by_run(const void *x, const void *y)
{
	const struct discovery *a = x, *b = y;

	if (a->run != b->run)
		return a->run < b->run ? -1 : 1;
	return (a->sight > b->sight) - (a->sight < b->sight);
}

void discoveries_merge(struct discoveries *sightings, const struct discoveries *more)
{
	uint8_t *known = memset(allocate(SIGNATURE_COUNT, 1), SIGNATURE_UNSEEN, SIGNATURE_COUNT);
	uint32_t kept = 0;

	for (uint32_t i = 0; i < more->count; i++)
		discoveries_add(sightings, more->list[i]);
	if (sightings->count)
		qsort(sightings->list, sightings->count, sizeof *sightings->list, by_run);
	for (uint32_t i = 0; i < sightings->count; i++) {
		const struct discovery sighting = sightings->list[i];

		if (sighting.events >= known[sighting.sight])
			continue;
		known[sighting.sight] = (uint8_t)sighting.events;
		sightings->list[kept++] = sighting;
	}
	sightings->count = kept;
	free(known);
}

/* ---- generations ---- */

static const uint32_t smallest[] = {[LEARNING_SIMULATED] = 128, [LEARNING_DAEMONS] = 16};

static struct generation generation_at(enum learning_kind kind, uint64_t first)
{
	uint64_t size = smallest[kind];

	while (size <= first / 8)
		size *= 2;
	return (struct generation){first, first + size, first ? first + size / BLIND_PART : first + size};
}

struct generation generation_of(enum learning_kind kind, uint64_t run)
{
	struct generation generation = generation_at(kind, 0);

	while (generation.end <= run)
		generation = generation_at(kind, generation.end);
	return generation;
}

struct run_name learning_run_name(const struct learning *learned, uint64_t run)
{
	uint64_t random = rng_stream(learned->seed, 65) ^ run * 0xda942042e4dd58b5u;
	const struct branch *branch;
	struct run_name name;

	if (run < learned->next.blind_end || !learned->count)
		return run_name_random(run);
	branch = &learned->branches[rng_below(&random, learned->count)];
	return run_name_branch(&branch->run, branch->events, run, &name) ? name : run_name_random(run);
}

/* In place of a longer way to the same. */
static void add_branch(struct learning *learned, const struct branch *branch, bool is_known)
{
	for (uint32_t i = 0; is_known && i < learned->count; i++)
		if (learned->branches[i].sight == branch->sight) {
			learned->branches[i] = *branch;
			return;
		}
	learned->branches =
		grown_memory(learned->branches, learned->count, &learned->room, sizeof *learned->branches);
	learned->branches[learned->count++] = *branch;
}

void learning_advance(struct learning *learned, const struct discoveries *sightings)
{
	struct run_name *runs = allocate(sightings->count, sizeof *runs);

	for (uint32_t i = 0; i < sightings->count; i++)
		if (sightings->list[i].run >= learned->next.first && sightings->list[i].run < learned->next.end)
			runs[i] = learning_run_name(learned, sightings->list[i].run);
	for (uint32_t i = 0; i < sightings->count; i++) {
		const struct discovery *sighting = &sightings->list[i];

		if (!runs[i].count)
			continue;
		add_branch(learned, &(struct branch){sighting->sight, sighting->events, runs[i]},
			   learned->known[sighting->sight] != SIGNATURE_UNSEEN);
		learned->known[sighting->sight] = (uint8_t)sighting->events;
	}
	learned->next = generation_at(learned->kind, learned->next.end);
	free(runs);
}

void learning_init(struct learning *learned, enum learning_kind kind, uint64_t seed,
		   const struct discoveries *sightings, uint64_t run)
{
	memset(learned, 0, sizeof *learned);
	memset(learned->known, SIGNATURE_UNSEEN, sizeof learned->known);
	learned->kind = kind;
	learned->seed = seed;
	learned->next = generation_at(kind, 0);
	while (learned->next.end <= run)
		learning_advance(learned, sightings);
}

void learning_free(struct learning *learned)
{
	free(learned->branches);
	memset(learned, 0, sizeof *learned);
}
