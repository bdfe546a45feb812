#include "sim/report/words/shared_causes.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/xxhash.h"
#include "sim/judge/rules.h"
#include "sim/report/words/failure_details.h"
#include "sim/report/words/repeated_failures.h"
#include "sim/report/words/verdicts.h"

static uint64_t add_text(uint64_t identity, const char *text)
{
	return XXH3_64bits_withSeed(text, strlen(text), identity);
}

/* Which instance of a program fails first is chance, so the number in "app@3" does not count. */
static uint64_t add_message(uint64_t identity, const char *text)
{
	while (*text) {
		const size_t length = strcspn(text, "@");

		identity = XXH3_64bits_withSeed(text, length, identity);
		text += length;
		if (*text)
			text += 1 + strspn(text + 1, "0123456789");
	}
	return identity;
}

/* These are defects of a program, whichever scenario shows them. */
static bool is_end_of_program(const struct verdict *verdict)
{
	return verdict->expectation == EXPECTED_PROGRAM_START || verdict->rule == RULE_CLIENT_CRASH ||
	       verdict->warning == WARNING_PROGRAM_FAILED || verdict->warning == WARNING_PROGRAM_KILLED;
}

static uint64_t cause_identity(const struct run_result *result, const struct verdict *verdict)
{
	const uint32_t kind[] = {verdict->rule, verdict->warning, verdict->expectation};
	uint64_t identity = XXH3_64bits(kind, sizeof kind);
	char *stack = verdict->programs[0] ? failure_stack(result, verdict) : NULL;

	/* The last line before a crash varies, but its stack does not. */
	identity =
		stack ? add_text(identity, stack) : add_message(add_message(identity, verdict->came), verdict->why);
	free(stack);
	if (is_end_of_program(verdict))
		return identity;
	return add_text(XXH3_64bits_withSeed(&verdict->at, sizeof verdict->at, identity),
			scenario_path_at(result->scenario, verdict->at));
}

struct shared_cause *shared_causes_find(struct shared_causes *causes, uint32_t run, const struct run_result *result,
					const struct verdict *verdict)
{
	uint64_t identity;

	/* A verdict with an id is one of probe, which merges its findings by itself. */
	if (!verdict_fails(verdict) || *verdict->id || !(verdict_was_warning(verdict) || is_end_of_program(verdict)))
		return NULL;
	identity = cause_identity(result, verdict);
	for (uint32_t i = 0; i < causes->count; i++)
		if (causes->list[i].identity == identity)
			return &causes->list[i];
	if (causes->count == SHARED_CAUSES_MAX)
		return NULL;
	causes->list[causes->count] = (struct shared_cause){identity, result->scenario, run, run, 0};
	return &causes->list[causes->count++];
}

bool shared_cause_repeats(struct shared_cause *cause, uint32_t run)
{
	if (!cause || cause->first_run == run)
		return false;
	cause->more_runs += cause->last_run != run;
	cause->last_run = run;
	return true;
}

bool shared_causes_explain(struct shared_causes *causes, uint32_t run, const struct run_result *result)
{
	bool is_explained = result->failures && !result->stuck;

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];

		if (verdict_fails(verdict) && !failure_is_repeat(result, result->verdicts, verdict) &&
		    !shared_cause_repeats(shared_causes_find(causes, run, result, verdict), run))
			is_explained = false;
	}
	return is_explained;
}

void shared_causes_print(const struct shared_causes *causes, FILE *to)
{
	for (const struct shared_cause *cause = causes->list; cause < causes->list + causes->count; cause++) {
		if (!cause->more_runs)
			continue;
		(void)fprintf(to, "FAILED %u more run%s, in the same way as ", cause->more_runs,
			      cause->more_runs == 1 ? "" : "s");
		put_run_title(to, cause->scenario);
		(void)fputc('\n', to);
	}
	(void)fflush(to);
}
