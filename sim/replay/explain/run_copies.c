/* The memory of a copy that is not kept is used for the next one. */
#include "sim/replay/explain/run_copies.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

struct copy {
	struct stage_copy stage;
	uint8_t progress[];
};

static size_t bytes_of(const struct run_copies *copies, const struct copy *copy)
{
	return sizeof *copy + copies->progress_size + stage_copy_bytes(copies->stage, &copy->stage);
}

static void free_copy(struct copy *copy)
{
	if (copy)
		stage_copy_free(&copy->stage);
	free(copy);
}

void copies_take(struct run_copies *copies)
{
	if (!copies->taken)
		copies->taken = allocate(1, sizeof *copies->taken + copies->progress_size);
	memcpy(copies->taken->progress, copies->progress, copies->progress_size);
	stage_save(copies->stage, &copies->taken->stage);
}

struct copy *copies_keep(struct run_copies *copies)
{
	struct copy *copy = copies->taken;

	copies->bytes += bytes_of(copies, copy);
	copies->taken = NULL;
	return copy;
}

void copies_drop(struct run_copies *copies, struct copy *copy)
{
	if (!copy)
		return;
	copies->bytes -= bytes_of(copies, copy);
	if (copies->taken)
		free_copy(copy);
	else
		copies->taken = copy;
}

void copies_return(struct run_copies *copies, const struct copy *copy)
{
	memcpy(copies->progress, copy->progress, copies->progress_size);
	stage_restore(copies->stage, &copy->stage);
}

void copies_close(struct run_copies *copies)
{
	free_copy(copies->taken);
	copies->taken = NULL;
}
