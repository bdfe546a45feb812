/* The memory of an open scenario's steps: one arena for each append, which is freed with the last of its steps. */
#ifndef SIM_SCENARIO_STEP_MEMORY_H
#define SIM_SCENARIO_STEP_MEMORY_H

#include <stdint.h>

#include "sim/base/arena.h"

struct step_arena {
	struct arena_block *blocks;
	uint32_t first, end; /* the steps that point into it; none: it stays, because the parser does */
};

struct step_memory { /* zeroed: empty */
	struct step_arena *arenas;
	uint32_t count, capacity;
};

/* What becomes of one step when a long session forgets its past. */
struct step_move {
	uint32_t to; /* its new index, or that of the gap which stands for it */
	bool is_kept;
};

void step_memory_add(struct step_memory *memory, struct step_arena arena);
/* `moves` has an entry for each step. */
void step_memory_move(struct step_memory *memory, const struct step_move *moves);
void step_memory_free(struct step_memory *memory);

#endif
