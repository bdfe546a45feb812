#include "sim/report/words/seeded_warnings.h"

#include <ctype.h>
#include <inttypes.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_wrap.h"
#include "sim/base/xxhash.h"
#include "sim/judge/verdict_policy.h"

#define SEED_RANGES_MAX 40u
#define SEEDS_LABEL "  seeds     "
#define SEEDS_WIDTH 100u

/* A program can fail in several ways at one place. Only the text tells them apart, but its times vary. */
static uint64_t warning_identity(const struct verdict *verdict)
{
	uint64_t identity = verdict_identity(verdict, BY_PLACE);

	for (const char *at = verdict->came; verdict->programs[0] && *at; at++)
		if (isalpha((unsigned char)*at))
			identity = XXH3_64bits_withSeed(at, 1, identity);
	return identity;
}

void seeded_warnings_begin_run(struct seeded_warnings *warnings, const struct run_result *result)
{
	if (warnings->steps != result->scenario->steps)
		seeded_warnings_print(warnings);
	warnings->steps = result->scenario->steps;
	warnings->runs++;
}

/* Two warnings of one run are never the same one. */
struct seeded_warning *seeded_warnings_add(struct seeded_warnings *warnings, const struct run_result *result,
					   const struct verdict *verdict)
{
	const uint64_t identity = warning_identity(verdict);
	struct seeded_warning *warning;
	uint32_t i = 0;

	while (i < warnings->count &&
	       (warnings->list[i].identity != identity || warnings->list[i].last_run == warnings->runs))
		i++;
	if (i == warnings->count) {
		warnings->list = doubled(warnings->list, warnings->count, sizeof *warnings->list);
		warnings->list[warnings->count++] = (struct seeded_warning){.identity = identity};
	}
	warning = &warnings->list[i];
	warning->last_run = warnings->runs;
	warning->seeds = doubled(warning->seeds, warning->seed_count, sizeof *warning->seeds);
	warning->seeds[warning->seed_count++] = result->seed;
	return warning;
}

/* "1, 3..7 (6 of 20 runs)" */
static void print_warned_seeds(const struct seeded_warning *warning, uint32_t runs)
{
	struct text_stream text;
	FILE *to = text_open(&text);
	uint32_t next = 0;

	for (uint32_t ranges = 0; next < warning->seed_count && ranges < SEED_RANGES_MAX; ranges++) {
		const uint32_t first = next++;

		while (next < warning->seed_count && warning->seeds[next] == warning->seeds[next - 1] + 1)
			next++;
		fprintf(to, "%s%" PRIu64, ranges ? ", " : "", warning->seeds[first]);
		if (next - first > 1)
			fprintf(to, "..%" PRIu64, warning->seeds[next - 1]);
	}
	if (next < warning->seed_count)
		fprintf(to, " and %u more", warning->seed_count - next);
	fprintf(to, " (%u of %u runs)", warning->seed_count, runs);
	fputs(SEEDS_LABEL, warning->to);
	print_wrapped(warning->to, text_close(&text), strlen(SEEDS_LABEL), strlen(SEEDS_LABEL), SEEDS_WIDTH);
	free(text.text);
}

void seeded_warnings_print(struct seeded_warnings *warnings)
{
	for (uint32_t i = 0; i < warnings->count; i++) {
		struct seeded_warning *warning = &warnings->list[i];

		fputs(warning->text, warning->to);
		if (warnings->runs > 1)
			print_warned_seeds(warning, warnings->runs);
		(void)fflush(warning->to);
		free(warning->text);
		free(warning->seeds);
	}
	free(warnings->list);
	*warnings = (struct seeded_warnings){0};
}
