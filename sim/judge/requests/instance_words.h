/* Parts of the texts of violations. A set of instances is a bit mask. */
#ifndef SIM_JUDGE_REQUESTS_INSTANCE_WORDS_H
#define SIM_JUDGE_REQUESTS_INSTANCE_WORDS_H

#include <string.h>

#include "sim/base/printable.h"
#include "sim/judge/judge.h"
#include "sim/judge/requests/request_history.h"
#include "sim/scenario/request_keys.h"

#define NAMES_SHOWN 5u

static inline uint32_t first_program(const struct judge *judge, uint64_t instances)
{
	return sender_instances(judge->scenario).first + (uint32_t)__builtin_ctzll(instances);
}

static inline void append_instances(char text[512], const struct judge *judge, uint64_t instances)
{
	for (uint32_t shown = 0; instances && shown < NAMES_SHOWN; shown++, instances &= instances - 1)
		say(text, "%s%s", shown ? ", " : "", judge->scenario->programs[first_program(judge, instances)].name);
	if (instances)
		say(text, " and %d more", __builtin_popcountll(instances));
}

static inline void append_time(char text[512], const char *before, uint64_t time_ns)
{
	say_text(text, before);
	say_seconds(text, time_ns / SCENARIO_MS);
}

static inline void copy_cut(char *to, size_t size, const char *text)
{
	const size_t length = strlen(text),
		     kept = length < size ? length : utf8_cut(text, length, size - sizeof "...");

	(void)snprintf(to, size, "%.*s%s", (int)kept, text, text[kept] ? "..." : "");
}

#endif
