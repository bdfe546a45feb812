/*
 * A choice gives each node the place of another of its class: what befalls that one in
 * the way befalls this one. Nodes that the way treats alike share a place.
 */
#include "sim/admin/survey/alike_nodes.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/rng.h"

struct alike_chooser {
	struct choices *choices;
	const struct classes *classes;
	const struct failure_path *path;
	uint32_t n;
	uint32_t *usual; /* places as the way has them */
	uint32_t count;  /* of those below */
	uint32_t *place; /* choice * n + node */
	uint64_t *hash;  /* by choice: the same when nothing but the numbers of parts differs */
	bool *same;      /* by choice */
	struct failure_path trial;
};

static bool treated_alike(const struct failure_path *path, uint32_t a, uint32_t b)
{
	for (uint32_t step = 0; step < path->count; step++)
		if (path_marks(path, step)[a] != path_marks(path, step)[b])
			return false;
	return true;
}

static void find_places(struct alike_chooser *chooser)
{
	for (uint32_t node = 0; node < chooser->n; node++) {
		uint32_t first = 0;

		while (!treated_alike(chooser->path, first, node))
			first++;
		chooser->usual[node] = first;
	}
}

/* ---- one after another ---- */

/* The node of the same class that is next, or the one before; UINT32_MAX: there is none. */
static uint32_t node_beside(const struct alike_chooser *chooser, uint32_t node, int step)
{
	for (uint32_t other = node + (uint32_t)step; other < chooser->n; other += (uint32_t)step)
		if (chooser->classes->of_node[other] == chooser->classes->of_node[node])
			return other;
	return UINT32_MAX;
}

static void swap(uint32_t *a, uint32_t *b)
{
	uint32_t was = *a;

	*a = *b;
	*b = was;
}

/* The next order of the places in the class of which `last` is the last node; after the last order the first
 * one comes, and false. */
static bool next_in_class(const struct alike_chooser *chooser, uint32_t *place, uint32_t last)
{
	uint32_t at = node_beside(chooser, last, -1), after = last, larger = last;

	while (at != UINT32_MAX && place[at] >= place[after]) {
		after = at;
		at = node_beside(chooser, at, -1);
	}
	if (at != UINT32_MAX) {
		while (place[larger] <= place[at])
			larger = node_beside(chooser, larger, -1);
		swap(&place[at], &place[larger]);
	}
	for (uint32_t end = last; after < end;) {
		swap(&place[after], &place[end]);
		after = node_beside(chooser, after, 1);
		end = node_beside(chooser, end, -1);
	}
	return at != UINT32_MAX;
}

static bool next_choice(const struct alike_chooser *chooser, uint32_t *place)
{
	for (uint32_t node = 0; node < chooser->n; node++)
		if (node_beside(chooser, node, 1) == UINT32_MAX && next_in_class(chooser, place, node))
			return true;
	return false;
}

/* More than `most`, or how many; from any choice all others come before it comes again. */
static uint32_t count_choices(const struct alike_chooser *chooser, uint32_t most)
{
	uint32_t *place = allocate(chooser->n, sizeof *place), count = 0;

	memcpy(place, chooser->usual, chooser->n * sizeof *place);
	do {
		(void)next_choice(chooser, place);
		count++;
	} while (count <= most && memcmp(place, chooser->usual, chooser->n * sizeof *place) != 0);
	free(place);
	return count;
}

/* ---- trying them ---- */

/* Parts are numbered as their first nodes come. */
static uint64_t hash_of(const struct failure_path *path)
{
	uint64_t hash = 0;

	for (uint32_t step = 0; step < path->count; step++) {
		const uint32_t *marks = path_marks(path, step);

		for (uint32_t node = 0; node < path->node_count; node++) {
			uint32_t first = 0;

			while (marks[first] != marks[node])
				first++;
			hash = path_mix(hash, path->verbs[step] == VERB_PARTITION ? first : marks[node]);
		}
	}
	return hash;
}

static void try_choice(struct alike_chooser *chooser, const uint32_t *place, choice_test *test, void *ctx)
{
	uint32_t number = chooser->count++, like = 0;

	memcpy(&chooser->place[(size_t)number * chooser->n], place, chooser->n * sizeof *place);
	path_copy(&chooser->trial, chooser->path);
	for (uint32_t step = 0; step < chooser->path->count; step++)
		for (uint32_t node = 0; node < chooser->n; node++)
			path_marks(&chooser->trial, step)[node] = path_marks(chooser->path, step)[place[node]];
	chooser->hash[number] = hash_of(&chooser->trial);
	while (chooser->hash[like] != chooser->hash[number])
		like++;
	chooser->same[number] = like < number ? chooser->same[like] : test(ctx, &chooser->trial);
	if (like < number)
		return;
	chooser->choices->tried++;
	chooser->choices->same += chooser->same[number];
}

static void shuffle(const struct alike_chooser *chooser, uint32_t *place, uint64_t *state)
{
	for (uint32_t node = 0; node < chooser->n; node++) {
		uint32_t before = 0, other = node;

		while ((other = node_beside(chooser, other, -1)) != UINT32_MAX)
			before++;
		other = node;
		for (uint64_t back = rng_below(state, before + 1); back > 0; back--)
			other = node_beside(chooser, other, -1);
		swap(&place[node], &place[other]);
	}
}

/* ---- which nodes matter ---- */

static bool has_places(const struct alike_chooser *chooser, uint32_t choice, const bool *nodes)
{
	for (uint32_t node = 0; node < chooser->n; node++)
		if (nodes[node] && chooser->place[(size_t)choice * chooser->n + node] != chooser->usual[node])
			return false;
	return true;
}

/* Of the choices in which these nodes are where the way has them: how many do not come to the same, of 1000. */
static uint32_t failures(const struct alike_chooser *chooser, const bool *nodes)
{
	uint32_t there = 0, failed = 0;

	for (uint32_t i = 0; i < chooser->count; i++)
		if (has_places(chooser, i, nodes)) {
			there++;
			failed += !chooser->same[i];
		}
	return failed ? 1 + failed * 999 / there : 0;
}

/* One more, that which helps most. */
static void add_node(struct alike_chooser *chooser)
{
	bool *matters = chooser->choices->matters;
	uint32_t best = UINT32_MAX, fewest = UINT32_MAX;

	for (uint32_t node = 0; node < chooser->n; node++) {
		uint32_t failed;

		if (matters[node])
			continue;
		matters[node] = true;
		failed = failures(chooser, matters);
		matters[node] = false;
		if (failed < fewest) {
			fewest = failed;
			best = node;
		}
	}
	ALWAYS(best != UINT32_MAX);
	matters[best] = true;
	chooser->choices->matter_count++;
}

/* Is there a choice that comes to the same, and is none of those, whatever the numbers of the parts? */
static bool has_others(const struct alike_chooser *chooser)
{
	for (uint32_t i = 0; i < chooser->count; i++) {
		bool among = !chooser->same[i];

		for (uint32_t k = 0; k < chooser->count && !among; k++)
			among = chooser->hash[k] == chooser->hash[i] &&
				has_places(chooser, k, chooser->choices->matters);
		if (!among)
			return true;
	}
	return false;
}

/* ---- all of it ---- */

static void try_all(struct alike_chooser *chooser, uint32_t count, choice_test *test, void *ctx)
{
	uint32_t *place = allocate(chooser->n, sizeof *place);

	memcpy(place, chooser->usual, chooser->n * sizeof *place);
	for (uint32_t i = 0; i < count; i++) {
		try_choice(chooser, place, test, ctx);
		(void)next_choice(chooser, place);
	}
	free(place);
	while (failures(chooser, chooser->choices->matters))
		add_node(chooser);
	chooser->choices->others = has_others(chooser);
}

static void try_some(struct alike_chooser *chooser, uint32_t count, choice_test *test, void *ctx)
{
	uint32_t *place = allocate(chooser->n, sizeof *place);
	uint64_t state = 1;

	memcpy(place, chooser->usual, chooser->n * sizeof *place);
	for (uint32_t i = 0; i < count; i++) {
		try_choice(chooser, place, test, ctx);
		shuffle(chooser, place, &state);
	}
	free(place);
}

void choices_try(struct choices *choices, const struct classes *classes, const struct failure_path *path,
		 uint32_t most, uint32_t samples, choice_test *test, void *ctx)
{
	struct alike_chooser chooser = {
		.choices = choices, .classes = classes, .path = path, .n = classes->node_count};
	uint32_t count;

	memset(choices, 0, sizeof *choices);
	choices->matters = allocate(chooser.n, sizeof *choices->matters);
	chooser.usual = allocate(chooser.n, sizeof *chooser.usual);
	find_places(&chooser);
	count = count_choices(&chooser, most);
	choices->all = count <= most;
	count = choices->all ? count : samples;
	chooser.place = allocate((size_t)count * chooser.n, sizeof *chooser.place);
	chooser.hash = allocate(count, sizeof *chooser.hash);
	chooser.same = allocate(count, sizeof *chooser.same);
	path_make(&chooser.trial, chooser.n, path->count);
	(choices->all ? try_all : try_some)(&chooser, count, test, ctx);
	path_free(&chooser.trial);
	free(chooser.usual);
	free(chooser.place);
	free(chooser.hash);
	free(chooser.same);
}

void choices_free(struct choices *choices)
{
	free(choices->matters);
	memset(choices, 0, sizeof *choices);
}
