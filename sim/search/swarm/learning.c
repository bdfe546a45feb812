/*
 * A generation has an eighth to a quarter as many runs as all earlier ones, so that the machines of a campaign rarely
 * have to wait for its last run.
 */
#include "sim/search/swarm/learning.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text_set.h"
#include "sim/world/rng.h"

#define RANDOM_DIVISOR 4u /* a quarter of each generation is purely random */

/* ---- discoveries ---- */

void discoveries_add(struct discoveries *discoveries, struct discovery discovery)
{
	discoveries->list = grown_memory(discoveries->list, discoveries->count, &discoveries->capacity,
					 sizeof *discoveries->list);
	discoveries->list[discoveries->count++] = discovery;
}

static int by_run(const void *x, const void *y)
{
	const struct discovery *a = x, *b = y;

	if (a->run != b->run)
		return a->run < b->run ? -1 : 1;
	return (a->signature > b->signature) - (a->signature < b->signature);
}

void discoveries_merge(struct discoveries *discoveries, const struct discoveries *more)
{
	uint8_t *known = memset(allocate(SIGNATURE_COUNT, 1), SIGNATURE_UNSEEN, SIGNATURE_COUNT);
	uint32_t count = 0;

	for (uint32_t i = 0; i < more->count; i++)
		discoveries_add(discoveries, more->list[i]);
	if (discoveries->count)
		qsort(discoveries->list, discoveries->count, sizeof *discoveries->list, by_run);
	for (uint32_t i = 0; i < discoveries->count; i++) {
		const struct discovery discovery = discoveries->list[i];

		if (discovery.events >= known[discovery.signature])
			continue;
		known[discovery.signature] = (uint8_t)discovery.events;
		discoveries->list[count++] = discovery;
	}
	discoveries->count = count;
	free(known);
}

/* ---- generations ---- */

static const uint32_t first_size[] = {[LEARNING_SIMULATED] = 128, [LEARNING_DAEMONS] = 16};

static struct generation generation_at(enum learning_kind kind, uint64_t first)
{
	uint64_t size = first_size[kind];

	while (size <= first / 8)
		size *= 2;
	return (struct generation){first, first + size, first ? first + size / RANDOM_DIVISOR : first + size};
}

struct generation generation_of(enum learning_kind kind, uint64_t run)
{
	struct generation generation = generation_at(kind, 0);

	while (generation.end <= run)
		generation = generation_at(kind, generation.end);
	return generation;
}

struct run_name learning_run_name(const struct learning *learning, uint64_t run)
{
	uint64_t random = rng_stream(learning->seed, 65) ^ run * 0xda942042e4dd58b5u;
	const struct branch *branch;
	struct run_name name;

	if (run < learning->next.random_end || !learning->count)
		return run_name_random(run);
	branch = &learning->branches[learning->choices[rng_below(&random, learning->choice_count)]];
	return run_name_branch(&branch->run, branch->events, run, &name) ? name : run_name_random(run);
}

/* A branch point replaces an earlier one that took more events to reach the same signature. */
static void add_branch(struct learning *learning, const struct branch *branch, bool is_known)
{
	for (uint32_t i = 0; is_known && i < learning->count; i++)
		if (learning->branches[i].signature == branch->signature) {
			learning->branches[i] = *branch;
			return;
		}
	learning->branches =
		grown_memory(learning->branches, learning->count, &learning->capacity, sizeof *learning->branches);
	learning->branches[learning->count++] = *branch;
}

/* One step of a real program can reach thousands of new edges, which would outweigh a later step with one rare edge. */
static void list_choices(struct learning *learning)
{
	struct texts points = {0};

	learning->choices = reallocate(learning->choices, learning->count, sizeof *learning->choices);
	learning->choice_count = 0;
	for (uint32_t i = 0; i < learning->count; i++) {
		const uint64_t point[] = {run_number(&learning->branches[i].run), learning->branches[i].events};

		if (learning->kind == LEARNING_SIMULATED ||
		    texts_number(&points, (const char *)point, sizeof point) == learning->choice_count)
			learning->choices[learning->choice_count++] = i;
	}
	texts_free(&points);
}

void learning_advance(struct learning *learning, const struct discoveries *discoveries)
{
	struct run_name *runs = allocate(discoveries->count, sizeof *runs);

	for (uint32_t i = 0; i < discoveries->count; i++)
		if (discoveries->list[i].run >= learning->next.first && discoveries->list[i].run < learning->next.end)
			runs[i] = learning_run_name(learning, discoveries->list[i].run);
	for (uint32_t i = 0; i < discoveries->count; i++) {
		const struct discovery *discovery = &discoveries->list[i];

		if (!runs[i].count)
			continue;
		add_branch(learning, &(struct branch){discovery->signature, discovery->events, runs[i]},
			   learning->known[discovery->signature] != SIGNATURE_UNSEEN);
		learning->known[discovery->signature] = (uint8_t)discovery->events;
	}
	list_choices(learning);
	learning->next = generation_at(learning->kind, learning->next.end);
	free(runs);
}

void learning_init(struct learning *learning, enum learning_kind kind, uint64_t seed,
		   const struct discoveries *discoveries, uint64_t run)
{
	memset(learning, 0, sizeof *learning);
	memset(learning->known, SIGNATURE_UNSEEN, sizeof learning->known);
	learning->kind = kind;
	learning->seed = seed;
	learning->next = generation_at(kind, 0);
	while (learning->next.end <= run)
		learning_advance(learning, discoveries);
}

void learning_free(struct learning *learning)
{
	free(learning->branches);
	free(learning->choices);
	memset(learning, 0, sizeof *learning);
}
