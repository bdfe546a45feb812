/* A generation has an eighth to a quarter of all runs before it, so that many machines seldom wait for the last of its runs. */
#include "sim/search/swarm/learning.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/rng.h"

#define BLIND_PART 4u /* one in so many */

/* ---- sightings ---- */

void sightings_add(struct sightings *sightings, struct sighting sighting)
{
	sightings->list = grown_memory(sightings->list, sightings->count, &sightings->room, sizeof *sightings->list);
	sightings->list[sightings->count++] = sighting;
}

static int by_run(const void *x, const void *y)
{
	const struct sighting *a = x, *b = y;

	if (a->run != b->run)
		return a->run < b->run ? -1 : 1;
	return (a->sight > b->sight) - (a->sight < b->sight);
}

void sightings_join(struct sightings *sightings, const struct sightings *more)
{
	uint8_t *known = memset(allocate(SEEN_SIGHTS, 1), SEEN_NEVER, SEEN_SIGHTS);
	uint32_t kept = 0;

	for (uint32_t i = 0; i < more->count; i++)
		sightings_add(sightings, more->list[i]);
	if (sightings->count)
		qsort(sightings->list, sightings->count, sizeof *sightings->list, by_run);
	for (uint32_t i = 0; i < sightings->count; i++) {
		const struct sighting sighting = sightings->list[i];

		if (sighting.events >= known[sighting.sight])
			continue;
		known[sighting.sight] = (uint8_t)sighting.events;
		sightings->list[kept++] = sighting;
	}
	sightings->count = kept;
	free(known);
}

/* ---- generations ---- */

static const uint32_t smallest[] = {[LEARNS_CLUSTERS] = 128, [LEARNS_DAEMONS] = 16};

static struct generation generation_at(enum learned_kind kind, uint64_t first)
{
	uint64_t size = smallest[kind];

	while (size <= first / 8)
		size *= 2;
	return (struct generation){first, first + size, first ? first + size / BLIND_PART : first + size};
}

struct generation generation_of(enum learned_kind kind, uint64_t run)
{
	struct generation generation = generation_at(kind, 0);

	while (generation.end <= run)
		generation = generation_at(kind, generation.end);
	return generation;
}

struct run_name learned_run(const struct learned *learned, uint64_t run)
{
	uint64_t random = rng_stream(learned->seed, 65) ^ run * 0xda942042e4dd58b5u;
	const struct branch *branch;
	struct run_name name;

	if (run < learned->next.blind_end || !learned->count)
		return run_blind(run);
	branch = &learned->branches[rng_below(&random, learned->count)];
	return run_branch(&branch->run, branch->events, run, &name) ? name : run_blind(run);
}

/* In place of a longer way to the same. */
static void add_branch(struct learned *learned, const struct branch *branch, bool is_known)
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

void learned_go_on(struct learned *learned, const struct sightings *sightings)
{
	struct run_name *runs = allocate(sightings->count, sizeof *runs);

	for (uint32_t i = 0; i < sightings->count; i++)
		if (sightings->list[i].run >= learned->next.first && sightings->list[i].run < learned->next.end)
			runs[i] = learned_run(learned, sightings->list[i].run);
	for (uint32_t i = 0; i < sightings->count; i++) {
		const struct sighting *sighting = &sightings->list[i];

		if (!runs[i].count)
			continue;
		add_branch(learned, &(struct branch){sighting->sight, sighting->events, runs[i]},
			   learned->known[sighting->sight] != SEEN_NEVER);
		learned->known[sighting->sight] = (uint8_t)sighting->events;
	}
	learned->next = generation_at(learned->kind, learned->next.end);
	free(runs);
}

void learned_begin(struct learned *learned, enum learned_kind kind, uint64_t seed, const struct sightings *sightings,
		   uint64_t run)
{
	memset(learned, 0, sizeof *learned);
	memset(learned->known, SEEN_NEVER, sizeof learned->known);
	learned->kind = kind;
	learned->seed = seed;
	learned->next = generation_at(kind, 0);
	while (learned->next.end <= run)
		learned_go_on(learned, sightings);
}

void learned_free(struct learned *learned)
{
	free(learned->branches);
	memset(learned, 0, sizeof *learned);
}
