#include "sim/report/terminal/repeated_lines.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"

static void print_repeat(const struct repeated_lines *repeats, const struct line_repeat *repeat)
{
	const uint64_t first_us = repeat->first_ns / 1000;
	size_t size;
	const char *line = texts_get(&repeats->seen, repeat->line, &size);
	char *counted = repeat->count == 1 ? NULL
					   : text_format("%s (%" PRIu64 " times since %" PRIu64 ".%06" PRIu64 " s)",
							 line, repeat->count, first_us / 1000000, first_us % 1000000);

	repeats->print(repeats->ctx, repeat->last_ns, counted ? counted : line);
	free(counted);
}

static void print_held(struct repeated_lines *repeats)
{
	const bool folds = repeats->held > REPEATS_UNFOLDED;

	for (uint32_t i = 0; i < (folds ? repeats->distinct : repeats->held); i++)
		print_repeat(repeats, folds ? &repeats->folded[i] : &repeats->unfolded[i]);
	repeats->held = repeats->distinct = 0;
}

static void hold_repeat(struct repeated_lines *repeats, struct line_repeat repeat)
{
	if (repeats->held < REPEATS_UNFOLDED)
		repeats->unfolded[repeats->held] = repeat;
	repeats->held++;
	for (uint32_t i = 0; i < repeats->distinct; i++) {
		struct line_repeat *earlier = &repeats->folded[i];

		if (earlier->line != repeat.line)
			continue;
		repeat.first_ns = earlier->first_ns;
		repeat.count += earlier->count;
		memmove(earlier, earlier + 1, (--repeats->distinct - i) * sizeof *earlier);
		break;
	}
	repeats->folded[repeats->distinct++] = repeat;
}

void repeats_add(struct repeated_lines *repeats, uint64_t time_ns, const char *text)
{
	const uint32_t known = repeats->seen.count, line = texts_number(&repeats->seen, text, strlen(text) + 1);

	if (line == known || repeats->distinct == REPEATS_DISTINCT_MAX)
		print_held(repeats);
	if (line == known)
		repeats->print(repeats->ctx, time_ns, text);
	else
		hold_repeat(repeats, (struct line_repeat){time_ns, time_ns, 1, line});
}

void repeats_end(struct repeated_lines *repeats)
{
	print_held(repeats);
	texts_free(&repeats->seen);
	repeats->seen = (struct texts){0};
}
