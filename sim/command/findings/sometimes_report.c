#include "sim/command/findings/sometimes_report.h"

#include <inttypes.h>

#include "sim/command/commands.h"

void sometimes_print(FILE *to, const struct sometimes *sometimes, const struct sometimes_tally *tally, uint64_t runs)
{
	for (uint32_t i = 0; sometimes && i < sometimes->count; i++)
		print_escaped_line(to, "sometimes: %s: %s in %" PRIu64 " of %" PRIu64 " run%s",
				   sometimes->conditions[i].description,
				   tally->runs[i] ? "true" : "NEVER REACHED, true", tally->runs[i], runs,
				   runs == 1 ? "" : "s");
}

void sometimes_write_json(struct json *json, const struct sometimes *sometimes, const struct sometimes_tally *tally)
{
	if (!sometimes)
		return;
	json_open(json, "sometimes", '[');
	for (uint32_t i = 0; i < sometimes->count; i++) {
		json_open(json, NULL, '{');
		json_text(json, "condition", sometimes->conditions[i].description);
		json_number(json, "line", sometimes->conditions[i].at.line);
		json_number(json, "runs", tally->runs[i]);
		json_close(json, '}');
	}
	json_close(json, ']');
}

bool sometimes_any_unreached(const struct sometimes *sometimes, const struct sometimes_tally *tally)
{
	for (uint32_t i = 0; sometimes && i < sometimes->count; i++)
		if (!tally->runs[i])
			return true;
	return false;
}

/* NULL also if there is no such run. */
static const struct sometimes *sometimes_of(const struct collection *collection, uint32_t run)
{
	return run < collection->run_count ? scenario_sometimes(collection->runs[run]) : NULL;
}

static void take_next_run(struct seed_tally *tally)
{
	const struct sometimes *sometimes = sometimes_of(tally->collection, tally->next);

	if (sometimes && sometimes != sometimes_of(tally->collection, tally->next - 1))
		*tally = (struct seed_tally){.collection = tally->collection, .next = tally->next};
	tally->next++;
	tally->complete = sometimes != sometimes_of(tally->collection, tally->next) ? sometimes : NULL;
}

void seed_tally_add(struct seed_tally *tally, struct run_result *result)
{
	take_next_run(tally);
	tally->runs++;
	sometimes_tally_add(&tally->counts, result->sometimes);
	if (tally->complete && !tally->has_skipped)
		sometimes_fail_unreached(&tally->counts, tally->runs, result);
}

void seed_tally_skip(struct seed_tally *tally)
{
	take_next_run(tally);
	tally->has_skipped = true;
}

void seed_tally_print(const struct seed_tally *tally, FILE *to)
{
	if (tally->runs > 1)
		sometimes_print(to, tally->complete, &tally->counts, tally->runs);
}
