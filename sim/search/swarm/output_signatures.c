#include "sim/search/swarm/output_signatures.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"

#define KIND_BYTES 60u /* what follows is mostly data */

uint32_t line_signature(const char *line, size_t size)
{
	char kind[KIND_BYTES];
	size_t length = 0;
	bool is_in_path = false;

	for (size_t i = 0; i < size && length < sizeof kind; i++) {
		is_in_path = line[i] == '/' || (is_in_path && line[i] != ' ');
		if (!is_in_path && !strchr("0123456789abcdef .,:", line[i]))
			kind[length++] = line[i];
	}
	return (uint32_t)(XXH3_64bits(kind, length) % SIGNATURE_COUNT);
}

void output_signatures_add(const struct inputs *inputs, struct event_steps events, struct discoveries *discoveries)
{
	bool *is_seen = allocate(SIGNATURE_COUNT, sizeof *is_seen);
	uint32_t done = 0;

	for (uint32_t i = 0; i < inputs->count; i++) {
		const struct input_entry *entry = &inputs->entries[i];
		uint32_t signature;

		if (entry->incoming.kind != IN_LOG && entry->incoming.kind != IN_LINE)
			continue;
		while (done < events.count && events.steps_after[done] < entry->steps_begun)
			done++;
		signature = line_signature(entry->incoming.data, entry->incoming.size);
		if (!is_seen[signature])
			discoveries_add(discoveries, (struct discovery){signature, done, 0});
		is_seen[signature] = true;
	}
	free(is_seen);
}
