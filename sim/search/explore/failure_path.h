/*
 * A sequence of failures that can be changed, run and told in words: for each step a
 * verb, and a mark for each node (crash, stop, start: 1 when it is one of them;
 * partition: the number of its part).
 */
#ifndef SIM_SEARCH_EXPLORE_FAILURE_PATH_H
#define SIM_SEARCH_EXPLORE_FAILURE_PATH_H

#include <stdio.h>

#include "sim/search/explore/classes.h"

struct failure_path {
	uint32_t node_count, room; /* steps it has room for */
	uint32_t count;
	enum verb *verbs;
	uint32_t *marks; /* step * node_count + node */
};

void path_make(struct failure_path *path, uint32_t node_count, uint32_t room);
void path_free(struct failure_path *path);
void path_copy(struct failure_path *to, const struct failure_path *from); /* room must suffice */
void path_append(struct failure_path *path, const struct step *step);
void path_drop(struct failure_path *path, uint32_t step);
static inline uint32_t *path_marks(const struct failure_path *path, uint32_t step)
{
	return path->marks + (size_t)step * path->node_count;
}

struct step *path_steps(const struct failure_path *path, struct arena *arena);

/* What one step is in general words, as "2 nodes crash at once": which of several like
 * nodes they are is not told. before: the nodes as they are before it. */
void path_general(FILE *to, const struct scenario *scenario, const struct classes *classes, enum verb verb,
		  const uint32_t *marks, const struct explore_node *before);
/* Of a sequence of numbers one, by each after the other; 0 at first. */
static inline uint64_t path_mix(uint64_t hash, uint64_t value)
{
	hash = (hash ^ value) * 0xff51afd7ed558ccdull;
	return hash ^ hash >> 31;
}
/* A number that two steps share when they do the same to like nodes in like places. */
uint64_t path_signature(const struct classes *classes, enum verb verb, const uint32_t *marks,
			const struct explore_node *before);

#endif
