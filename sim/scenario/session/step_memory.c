#include "sim/scenario/session/step_memory.h"

#include "sim/base/ensure.h"

void step_memory_add(struct step_memory *memory, struct step_arena arena)
{
	memory->arenas = grown_memory(memory->arenas, memory->count, &memory->capacity, sizeof arena);
	memory->arenas[memory->count++] = arena;
}

/* False: none of its steps is kept. */
static bool move_arena(struct step_arena *arena, const struct step_move *moves)
{
	ALWAYS(arena->first < arena->end);
	while (arena->first < arena->end && !moves[arena->first].is_kept)
		arena->first++;
	while (arena->first < arena->end && !moves[arena->end - 1].is_kept)
		arena->end--;
	if (arena->first == arena->end)
		return false;
	arena->first = moves[arena->first].to;
	arena->end = moves[arena->end - 1].to + 1;
	return true;
}

void step_memory_move(struct step_memory *memory, const struct step_move *moves)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < memory->count; i++) {
		struct step_arena arena = memory->arenas[i];

		if (arena.first == arena.end || move_arena(&arena, moves))
			memory->arenas[count++] = arena;
		else
			arena_free(arena.blocks);
	}
	memory->count = count;
}

void step_memory_free(struct step_memory *memory)
{
	while (memory->count)
		arena_free(memory->arenas[--memory->count].blocks);
	free(memory->arenas);
}
