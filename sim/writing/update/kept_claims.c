#include "sim/writing/update/kept_claims.h"

#include "sim/base/ensure.h"
#include "sim/scenario/expect_keys.h"

#define LATE_LINE_WAIT_NS (60000 * SCENARIO_MS)

/* ---- late lines ---- */

static bool misses_line(const struct verdict *verdict, uint32_t step)
{
	return verdict->kind == VERDICT_EXPECTATION && verdict->expectation == EXPECTED_OUTPUT &&
	       verdict->step == step;
}

static bool misses_same_line(const struct run_result *result, const struct verdict *missed)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (misses_line(&result->verdicts[i], missed->step) &&
		    memcmp(result->verdicts[i].awaited, missed->awaited, sizeof missed->awaited) == 0)
			return true;
	return false;
}

static void mark_late(struct observed *observed, uint32_t step, const char *program)
{
	for (const struct fact_use *use = observed->uses; use < observed->uses + observed->use_count; use++)
		if (use->step == step && use->key == EXPECT_OUTPUT && use->fact->written->key &&
		    strcmp(use->fact->written->key, program) == 0)
			use->fact->seen->unknown =
				"a line comes only after the step has ended: wait for it with 'within'";
}

/* NULL: the verdict is about something else, or about a command, which has ended. */
static const char *program_with_missing_line(const struct scenario *scenario, const struct verdict *verdict,
					     uint32_t step)
{
	return misses_line(verdict, step) ? scenario->programs[verdict->awaited[0]].name : NULL;
}

static void retry_with_patience(struct observed *observed, const struct run_result *result, uint32_t step,
				const struct run_options *options)
{
	struct scenario patient = *result->scenario;
	struct step *steps = memcpy(allocate(patient.step_count, sizeof *steps), patient.steps,
				    patient.step_count * sizeof *steps);
	struct run_result retried;
	struct run *run;

	steps[step].expect.within_at = steps[step].expect.at;
	steps[step].expect.within_ns += steps[step].wait_ns + steps[step].for_ns + LATE_LINE_WAIT_NS;
	patient.steps = steps;
	for (run = run_begin(&patient, options, &retried); run_advance(run);)
		;
	run_end(run);
	for (uint32_t i = 0; i < result->verdict_count && !retried.stuck; i++) {
		const char *program = program_with_missing_line(&patient, &result->verdicts[i], step);

		if (program && !misses_same_line(&retried, &result->verdicts[i]))
			mark_late(observed, step, program);
	}
	run_result_free(&retried);
	free(steps);
}

void keep_late_lines(struct observed *observed, const struct run_result *result, const struct run_options *options)
{
	uint32_t retried_step = UINT32_MAX;

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const uint32_t step = result->verdicts[i].step;

		if (step == retried_step || !program_with_missing_line(result->scenario, &result->verdicts[i], step))
			continue;
		retried_step = step;
		retry_with_patience(observed, result, step, options);
	}
}

/* ---- callbacks that differ between runs ---- */

/* The next expectation about the same client in the same run; NULL: there is none. */
static const struct fact_use *next_use_of_client(const struct observed *observed, const struct fact_use *use)
{
	for (const struct fact_use *next = use + 1;
	     next < observed->uses + observed->use_count && next->step >= next[-1].step; next++)
		if (expect_key_is(next->key, ABOUT_CLIENT) &&
		    strcmp(next->fact->written->key, use->fact->written->key) == 0)
			return next;
	return NULL;
}

/* A `wait` or a bare `expect` may get the callbacks of the step before it. */
static bool may_form_extra_ring(const struct scenario *scenario, uint32_t index)
{
	const struct step *step = &scenario->steps[index];

	while (step > scenario->steps && (step->verb == VERB_NONE || step->verb == VERB_WAIT))
		step--;
	return step->verb == VERB_START || step->verb == VERB_RESTART || step->verb == VERB_HEAL ||
	       step->verb == VERB_RESUME || step->for_ns || (step->verb == VERB_LINK && step->link_up) ||
	       (step->verb == VERB_STOP && step->nodes.count > 1);
}

void distrust_callbacks_of_joins(struct observed *observed, const struct scenario *scenario)
{
	for (uint32_t i = 0; i < observed->use_count; i++) {
		const struct fact_use *use = &observed->uses[i];
		struct value_tree *seen = use->fact->seen, *some = use->fact->some;

		if (!some || !seen->count || seen->unknown || !may_form_extra_ring(scenario, use->step))
			continue;
		seen->unknown = observed_order;
		if (some->count) { /* the earlier ones may be of a ring that another seed skips */
			some->items += some->count - 1;
			some->count = 1;
		}
	}
}

static bool is_list_removed(const struct subject_fact *fact)
{
	return fact->seen->unknown && (fact->may_be_empty || fact_loses_claim(fact));
}

void cover_unknown_callbacks(struct observed *observed, const struct scenario *scenario)
{
	for (uint32_t i = 0; i < observed->use_count; i++) {
		struct subject_fact *fact = observed->uses[i].fact;
		const struct fact_use *next = fact->last ? next_use_of_client(observed, &observed->uses[i]) : NULL;

		if (!next || next->key != EXPECT_CALLBACKS)
			continue;
		if (!is_list_removed(fact)) {
			next->fact->follows_list = true;
		} else if (value_is_shown(fact->last) || value_is_shown(fact->some)) {
			fact->needs_last |= !is_list_removed(next->fact);
		} else if (next->fact->is_pinned && !next->fact->may_be_empty) {
			continue; /* that list stays in any case, so it is corrected as usual */
		} else if (fact->follows_list || scenario->steps[next->step].verb == VERB_WAIT) {
			next->fact->follows_list = next->fact->needs_last = true;
			next->fact->is_wrong |= fact_yields_to(next->fact, observed_sequel);
			next->fact->seen->unknown = observed_sequel;
		}
	}
}

static bool has_any_field(const struct value_tree *callbacks)
{
	for (uint32_t i = 0; i < callbacks->count; i++)
		if (value_is_shown(callbacks->items[i]))
			return true;
	return false;
}

/* `callbacks_last` fails without the step's callbacks only if it names other members than the step began with. */
struct value_tree *substitute_for_callbacks(const struct subject_fact *fact, enum expect_key key)
{
	const char *reason = fact->seen->unknown;
	const bool has_last = value_is_shown(fact->last);

	if (!reason ||
	    (!fact->needs_last && reason != observed_race && reason != observed_seeds && reason != observed_order))
		return NULL;
	if (key == EXPECT_CALLBACKS_LAST)
		return has_last && (has_any_field(fact->last) || (fact->needs_last && !value_is_shown(fact->some)))
			       ? fact->last
			       : NULL;
	if (has_last && !fact->keeps_members && value_is_shown(fact->last->items[0]))
		return NULL;
	return value_is_shown(fact->some) ? fact->some : NULL;
}
