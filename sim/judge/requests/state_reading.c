#include "sim/judge/requests/state_reading.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/world/sender_event.h"

/* Adds to `counts`, by command. Returns how many words the line has. */
static uint32_t count_words(const char *line, uint32_t *counts)
{
	uint32_t found = 0;

	while ((line = strstr(line, WORD_PREFIX))) {
		uint32_t number = 0, digits = 0;

		for (line += strlen(WORD_PREFIX); digits < WORD_DIGITS && *line >= '0' && *line <= '9'; digits++)
			number = 10 * number + (uint32_t)(*line++ - '0');
		if (digits < WORD_DIGITS || number >= SENDER_COMMANDS_MAX)
			continue;
		counts[number]++;
		found++;
	}
	return found;
}

static void note_words(struct state_reading *reading, const uint32_t *counts, uint64_t instances)
{
	for (uint32_t i = 0; i < SENDER_COMMANDS_MAX; i++) {
		struct word_copies *copies = &reading->copies[i];

		if (!counts[i])
			continue;
		reading->holders[i] |= instances;
		if (!copies->fewest || counts[i] < copies->fewest)
			copies->fewest = counts[i];
		if (counts[i] > copies->most) {
			copies->most = counts[i];
			copies->instances = instances;
		}
	}
}

static int by_line(const void *one, const void *other)
{
	return strcmp(*(const char *const *)one, *(const char *const *)other);
}

static void add_state(struct state_reading *reading, char *text, uint64_t instances, bool only_words)
{
	struct sorted_state *state = &reading->states[reading->count++];
	uint32_t *counts = allocate(SENDER_COMMANDS_MAX, sizeof *counts);
	char *rest;

	state->instances = instances;
	reading->readers |= instances;
	for (const char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
		const uint32_t words = count_words(line, counts);

		state->items += words ? words : 1;
		if (reading->count == 1)
			reading->digest += XXH3_64bits(line, strlen(line));
		if (words || !only_words) {
			state->lines = doubled(state->lines, state->count, sizeof *state->lines);
			state->lines[state->count++] = line;
		}
	}
	note_words(reading, counts, instances);
	free(counts);
	if (state->count)
		qsort(state->lines, state->count, sizeof *state->lines, by_line);
}

void state_reading_parse(struct state_reading *reading, const char *data, size_t size, uint64_t instances,
			 bool only_words)
{
	*reading = (struct state_reading){.holders = allocate(SENDER_COMMANDS_MAX, sizeof *reading->holders),
					  .copies = allocate(SENDER_COMMANDS_MAX, sizeof *reading->copies),
					  .text = memcpy(allocate(1, size + 1), data, size)};
	for (char *at = reading->text, *next; at < reading->text + size; at = next) {
		const uint64_t own = strtoull(at, &at, 16) & instances & ~reading->readers;

		next = at + strlen(at) + 1;
		if (own)
			add_state(reading, at, own, only_words);
	}
}

void state_reading_free(struct state_reading *reading)
{
	for (uint32_t i = 0; i < reading->count; i++)
		free(reading->states[i].lines);
	free(reading->holders);
	free(reading->copies);
	free(reading->text);
}

uint32_t state_extra_lines(const struct sorted_state *state, const struct sorted_state *other, const char **lines,
			   uint32_t max)
{
	uint32_t count = 0;

	for (uint32_t i = 0, k = 0; i < state->count;) {
		const int order = k < other->count ? strcmp(state->lines[i], other->lines[k]) : -1;

		if (order < 0 && count++ < max)
			lines[count - 1] = state->lines[i];
		i += order <= 0;
		k += order >= 0;
	}
	return count;
}
