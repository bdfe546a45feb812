/* The edges of instrumented programs that a run has reached, each with a coarse class of its hit count. */
#ifndef SIM_STAGE_CODE_EDGES_H
#define SIM_STAGE_CODE_EDGES_H

#include "sim/base/ensure.h"

struct code_edges {
	uint64_t *features; /* owned; each combines an edge and its class */
	uint32_t count;
};

/* The classes are those of AFL: 1, 2, 3, 4 to 7, 8 to 15, 16 to 31, 32 to 127, and more. */
static inline void code_edges_add(struct code_edges *edges, uint64_t edge, uint64_t hits)
{
	static const uint8_t class_ends[] = {1, 2, 3, 7, 15, 31, 127};
	uint64_t hit_class = 0;

	while (hit_class < sizeof class_ends && hits > class_ends[hit_class])
		hit_class++;
	edges->features = doubled(edges->features, edges->count, sizeof *edges->features);
	edges->features[edges->count++] = edge << 3 | hit_class;
}

#endif
