#include "sim/world/program_sample.h"

#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/world/log_flags.h"

char *program_sample_text(const struct program_sample *sample)
{
	return text_format("%u %u %u %u %llu", sample->step, sample->descriptors, sample->caught_signals,
			   sample->has_timer, (unsigned long long)sample->calls);
}

bool program_sample_parse(const struct observation *seen, uint32_t program, struct program_sample *sample)
{
	char *at;

	if (seen->kind != OBSERVE_LOG || seen->number != LOG_SAMPLE || seen->context != program)
		return false;
	sample->step = (uint32_t)strtoul(seen->text, &at, 10);
	sample->descriptors = (uint32_t)strtoul(at, &at, 10);
	sample->caught_signals = (uint32_t)strtoul(at, &at, 10);
	sample->has_timer = (uint32_t)strtoul(at, &at, 10);
	sample->calls = strtoull(at, NULL, 10);
	return true;
}
