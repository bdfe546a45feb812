#include "sim/stage/inputs.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/memory.h"

void inputs_add(struct inputs *inputs, uint64_t query, uint32_t steps_begun, const struct incoming *incoming)
{
	struct input_entry *entry;
	void *data = NULL;

	inputs->entries = grown_memory(inputs->entries, inputs->count, &inputs->capacity, sizeof *inputs->entries);
	ALWAYS(inputs->count == 0 || inputs->entries[inputs->count - 1].query < query);
	entry = &inputs->entries[inputs->count++];
	*entry = (struct input_entry){query, steps_begun, *incoming};
	if (incoming->size) {
		data = allocate(incoming->size, 1);
		memcpy(data, incoming->data, incoming->size);
	}
	entry->incoming.data = data;
}

void inputs_drop_last(struct inputs *inputs)
{
	free((void *)(uintptr_t)inputs->entries[--inputs->count].incoming.data);
}

const struct incoming *inputs_find(const struct inputs *inputs, uint64_t query)
{
	uint32_t low = 0, high = inputs->count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (inputs->entries[middle].query < query)
			low = middle + 1;
		else
			high = middle;
	}
	if (low == inputs->count || inputs->entries[low].query != query)
		return NULL;
	return &inputs->entries[low].incoming;
}

void inputs_free(struct inputs *inputs)
{
	for (uint32_t i = 0; i < inputs->count; i++)
		free((void *)(uintptr_t)inputs->entries[i].incoming.data);
	free(inputs->entries);
	memset(inputs, 0, sizeof *inputs);
}

static bool next_input(void *ctx, uint64_t query, uint64_t, struct incoming *incoming)
{
	const struct incoming *found = inputs_find(ctx, query);

	if (found)
		*incoming = *found;
	return found != NULL;
}

static bool no_input(void *, uint64_t, uint64_t, struct incoming *)
{
	return false;
}

struct outside inputs_outside(const struct inputs *inputs)
{
	if (inputs->anchored.entries)
		return (struct outside){.next = no_input, .anchored = &inputs->anchored};
	return (struct outside){.ctx = (void *)(uintptr_t)inputs, .next = next_input};
}
