/*
 * `always` and `within`. The world lets the checker sample the cluster between any two events (struct observer).
 *
 * Several `always` can be active at once, each with its own watch: the top-level one, the step's, and one for each
 * enclosing repeat.
 */
#include <string.h>

#include "sim/base/amount.h"
#include "sim/judge/blamed_step.h"
#include "sim/judge/check_steps.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/run_properties.h"
#include "sim/judge/why_late.h"
#include "sim/scenario/expect_keys.h"

#define RESERVED_REPEAT_WATCHES 4u

enum { WATCH_RUN, WATCH_STEP, WATCH_REPEAT /* the outermost */ };
enum watch_phase : uint32_t { WATCH_IDLE, WATCH_HOLDS, WATCH_VIOLATED, WATCH_RECOVERED };
enum timed_mode { UNDER_ALWAYS, NEVER_TRUE_WITHIN, FALSE_AGAIN_WITHIN };

struct always_watch {
	struct verdict verdict; /* of the first violation, as it was at its first moment */
	uint64_t recovered_ns;
	uint32_t owner; /* the step that has this `always` */
	uint32_t after; /* the first step that it does not cover */
	enum watch_phase phase;
	uint32_t condition; /* index of the condition that was violated first */
	uint32_t repeats;   /* number of later violations of that condition */
	uint32_t is_false;  /* that condition is false now */
};

struct timed {
	uint64_t within_from_ns; /* start of the `within` period */
	uint64_t true_ns;        /* when its conditions last became true; NEVER_NS: they are false */
	uint32_t within_after;   /* 1 + the step that has the `within`; 0: none is active */
	uint32_t was_true;       /* its conditions were true at some time */
	struct unmet_item unmet; /* the last that was not true */
	uint32_t watch_count;
	uint32_t is_past_first_step;
	struct always_watch watches[];
};

static uint32_t depth_of(const struct round *round)
{
	uint32_t depth = 0;

	for (; round; round = round->of->outer)
		depth++;
	return depth;
}

static uint32_t count_watches(const struct scenario *scenario)
{
	uint32_t count = WATCH_REPEAT + (scenario->has_reserve ? RESERVED_REPEAT_WATCHES : 0);

	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if (step->closes && step->expect.always && WATCH_REPEAT + depth_of(step->round) >= count)
			count = WATCH_REPEAT + depth_of(step->round) + 1;
	}
	return count;
}

size_t timed_size(const struct scenario *scenario)
{
	return sizeof(struct timed) + count_watches(scenario) * sizeof(struct always_watch);
}

static struct timed *timed_of(const struct judge *judge)
{
	return (struct timed *)(void *)((char *)judge->check + judge->check->timed_at);
}

void timed_visit_steps(const struct judge *judge, struct step_visitor visitor)
{
	struct timed *timed = timed_of(judge);

	visit_optional_step(visitor, &timed->within_after);
	for (uint32_t i = 0; i < timed->watch_count; i++) {
		visit_step(visitor, &timed->watches[i].verdict.step);
		visit_step(visitor, &timed->watches[i].owner);
		visit_step(visitor, &timed->watches[i].after);
	}
}

static const struct expectation *watched(const struct judge *judge, uint32_t number)
{
	const struct step *owner = &judge->scenario->steps[timed_of(judge)->watches[number].owner];

	return number == WATCH_RUN ? owner->always_after : owner->expect.always;
}

/* "12.345 s" */
static void append_time(char text[512], uint64_t ns)
{
	say(text, "%llu.%03u s", (unsigned long long)(ns / (1000 * SCENARIO_MS)),
	    (uint32_t)(ns / SCENARIO_MS % 1000));
}

/* ---- active watches ---- */

static void open_watch(struct always_watch *watch, uint32_t owner, uint32_t after, bool has_always)
{
	memset(watch, 0, sizeof *watch);
	watch->owner = owner;
	watch->after = after;
	watch->phase = has_always ? WATCH_HOLDS : WATCH_IDLE;
}

static bool has_own_always(const struct step *step)
{
	return step->expect.always && !step->closes;
}

static void watch_step(const struct judge *judge, uint32_t step)
{
	const struct step *steps = judge->scenario->steps;
	struct always_watch *watch = &timed_of(judge)->watches[WATCH_STEP];

	if (step < watch->after)
		return;
	while (!has_own_always(&steps[step]) && is_bare_expect(judge->scenario, step + 1))
		step++;
	open_watch(watch, step, step + 1, has_own_always(&steps[step]));
}

static bool is_inside(const struct step *step, const struct repeated *repeat)
{
	for (const struct round *round = step->round; round; round = round->of->outer)
		if (round->of == repeat)
			return true;
	return false;
}

/* A repeat's own `expect` is stored in a step that follows its last round. */
static void watch_repeats(const struct judge *judge, uint32_t step)
{
	const struct scenario *scenario = judge->scenario;
	struct timed *timed = timed_of(judge);

	for (const struct round *round = scenario->steps[step].round; round; round = round->of->outer) {
		uint32_t number = WATCH_REPEAT + depth_of(round) - 1, end = step;
		bool has_always;

		if (number >= timed->watch_count || step < timed->watches[number].after)
			continue;
		while (end < scenario->step_count && is_inside(&scenario->steps[end], round->of))
			end++;
		has_always = end < scenario->step_count && scenario->steps[end].closes == round->of &&
			     scenario->steps[end].expect.always;
		open_watch(&timed->watches[number], end, end + has_always, has_always);
	}
}

/* The `within` of a bare `expect` counts from the step before, unless the scenario lets time pass between them. */
static void start_within(const struct judge *judge, uint32_t step)
{
	const struct step *steps = judge->scenario->steps;
	struct timed *timed = timed_of(judge);

	if (step < timed->within_after)
		return;
	while (!steps[step].expect.within_at.line && is_bare_expect(judge->scenario, step + 1) &&
	       (steps[step + 1].extends_period ||
		(steps[step].verb != VERB_WAIT && !steps[step + 1].has_at && !steps[step + 1].has_after)))
		step++;
	timed->within_after = steps[step].expect.within_at.line ? step + 1 : 0;
	timed->within_from_ns = judge->seen->time_ns;
	timed->true_ns = NEVER_NS;
	timed->was_true = 0;
	timed->unmet = (struct unmet_item){.key = EXPECT_KEY_COUNT};
}

static void track_started_nodes(const struct judge *judge, const struct step *step)
{
	const bool comes_up = step->verb == VERB_START || step->verb == VERB_RESTART;

	for (uint32_t i = 0;
	     i < step->nodes.count && (comes_up || step->verb == VERB_STOP || step->verb == VERB_CRASH); i++)
		judge_node(judge, step->nodes.index[i])->is_started = comes_up;
}

void timed_begin(const struct judge *judge)
{
	const uint32_t step = judge->check->step;

	if (!judge_step(judge, step))
		return;
	if (!timed_of(judge)->watch_count)
		timed_of(judge)->watch_count = count_watches(judge->scenario);
	track_started_nodes(judge, &judge->scenario->steps[step]);
	watch_step(judge, step);
	watch_repeats(judge, step);
	start_within(judge, step);
}

/* ---- sampling ---- */

static void keep_verdict(void *ctx, const struct verdict *verdict)
{
	*(struct verdict *)ctx = *verdict;
}

static void find_violation(const struct judge *judge, struct always_watch *watch, const struct expectation *always)
{
	struct judge keeper = *judge;

	for (uint32_t i = 0, count = condition_count(always); i < count; i++) {
		if (condition_truth(judge, always, i) != IS_FALSE)
			continue;
		keeper.report = keep_verdict;
		keeper.ctx = &watch->verdict;
		condition_report(&keeper, always, i);
		watch->phase = WATCH_VIOLATED;
		watch->condition = i;
		watch->is_false = 1;
		return;
	}
}

static void sample_watch(const struct judge *judge, uint32_t number)
{
	struct always_watch *watch = &timed_of(judge)->watches[number];
	enum truth truth;

	if (watch->phase == WATCH_IDLE)
		return;
	if (watch->phase == WATCH_HOLDS) {
		find_violation(judge, watch, watched(judge, number));
		return;
	}
	truth = condition_truth(judge, watched(judge, number), watch->condition);
	if (truth == IS_UNKNOWN)
		return;
	watch->repeats += truth == IS_FALSE && !watch->is_false;
	watch->is_false = truth == IS_FALSE;
	if (truth == IS_TRUE && watch->phase == WATCH_VIOLATED) {
		watch->phase = WATCH_RECOVERED;
		watch->recovered_ns = judge->seen->time_ns;
	}
}

static enum truth within_truth(const struct judge *judge, uint32_t step)
{
	const struct expectation *expect = &judge->scenario->steps[step].expect;
	struct unmet_item *unmet = &timed_of(judge)->unmet;
	enum truth all = expect_events_hold(judge, step, unmet) ? IS_TRUE : IS_FALSE;

	for (uint32_t i = 0, count = condition_count(expect); i < count && all != IS_FALSE; i++) {
		enum truth truth = condition_truth(judge, expect, i);

		if (truth == IS_FALSE ||
		    (truth == IS_UNKNOWN && all == IS_TRUE && timed_of(judge)->true_ns == NEVER_NS))
			*unmet = condition_item(expect, i);
		all = truth == IS_TRUE ? all : truth;
	}
	return all;
}

bool timed_sample(const struct judge *judge)
{
	struct timed *timed = timed_of(judge);
	struct judge sampler = *judge;
	enum truth truth;

	sampler.is_sampling = true;
	for (uint32_t i = 0; i < timed->watch_count; i++)
		sample_watch(&sampler, i);
	if (timed->is_past_first_step)
		sometimes_sample(&sampler);
	if (!timed->within_after)
		return false;
	truth = within_truth(&sampler, timed->within_after - 1);
	if (truth == IS_FALSE)
		timed->true_ns = NEVER_NS;
	else if (truth == IS_TRUE && timed->true_ns == NEVER_NS)
		timed->true_ns = judge->seen->time_ns;
	timed->was_true |= truth == IS_TRUE;
	return timed->true_ns == NEVER_NS;
}

/* ---- failures ---- */

/* Prepends to a text, and shifts the marks of its node ids in `ids` to match. */
static void prepend(char text[512], uint8_t ids[512 / 8], const char *prefix)
{
	uint8_t moved[512 / 8] = {0};
	char joined[512] = "";

	say_text(joined, prefix);
	if (!verdict_text_append(joined, moved, sizeof joined, text, ids))
		say_text(joined, "..."); /* replaces the end of a full text */
	memcpy(text, joined, sizeof joined);
	memcpy(ids, moved, sizeof moved);
}

static void report_violation(const struct judge *judge, struct always_watch *watch, const char *scope)
{
	struct verdict *verdict = &watch->verdict;
	const bool lasts = watch->phase == WATCH_VIOLATED;
	char when[512] = "this was violated from ";

	append_time(when, verdict->time_ns);
	say(when, " on, for ");
	append_time(when, (lasts ? judge->seen->time_ns : watch->recovered_ns) - verdict->time_ns);
	if (lasts)
		say(when, ", until the %s ended", scope);
	if (watch->repeats)
		say(when, ", and %u more time%s later", watch->repeats, watch->repeats == 1 ? "" : "s");
	say(when, ": ");
	verdict_add_mode(verdict, UNDER_ALWAYS);
	prepend(verdict->came, verdict->came_ids, when);
	prepend(verdict->expected, verdict->expected_ids, "always: ");
	if (judge->report)
		judge->report(judge->ctx, verdict);
	watch->phase = WATCH_IDLE;
}

static void end_watches(const struct judge *judge, bool is_cut_short)
{
	struct timed *timed = timed_of(judge);

	for (uint32_t i = 0; i < timed->watch_count; i++) {
		struct always_watch *watch = &timed->watches[i];

		if (!is_cut_short && judge->check->step + 1 != watch->after)
			continue;
		if (watch->phase >= WATCH_VIOLATED)
			report_violation(judge, watch,
					 i == WATCH_RUN || is_cut_short ? "run"
					 : i == WATCH_STEP              ? "step"
									: "repeat");
		watch->phase = WATCH_IDLE;
	}
}

void always_end(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;
	const struct step *next = judge_step(judge, judge->check->step + 1);
	const bool ends_first_step = !timed_of(judge)->is_past_first_step && !(next && next->is_in_group);

	if (ends_first_step && scenario->steps[0].always_after) {
		open_watch(&timed_of(judge)->watches[WATCH_RUN], 0,
			   scenario->is_open ? UINT32_MAX : scenario->step_count, true);
		judge->check->expectations += condition_count(scenario->steps[0].always_after);
	}
	timed_of(judge)->is_past_first_step |= ends_first_step;
	(void)timed_sample(judge);
	end_watches(judge, false);
}

void always_run_end(const struct judge *judge)
{
	end_watches(judge, true);
}

struct missed_within {
	const struct judge *judge;
	const char *limit; /* "within 10s: " */
	uint64_t limit_ns;
	uint32_t count;
};

/* An excluded callback has a time of its own, and a program that has exited is best shown at its exit. */
static bool has_missed_deadline(const struct judge *judge, const struct verdict *verdict)
{
	return !timed_of(judge)->was_true && verdict->time_ns == judge->seen->time_ns &&
	       (verdict->expectation != EXPECTED_EXIT || verdict->awaited[1]);
}

static void say_how_long(const struct judge *judge, struct verdict *verdict)
{
	const bool is_output = verdict->expectation == EXPECTED_OUTPUT;
	const bool has_no_line = is_output && strcmp(verdict->came, "no line") == 0;
	char prefix[512] = "";

	say_text(prefix, has_no_line ? "no line in " : is_output ? "no such line in " : "still not true after ");
	say_seconds(prefix, (judge->seen->time_ns - timed_of(judge)->within_from_ns) / SCENARIO_MS);
	if (has_no_line)
		*verdict->came = '\0';
	else
		say_text(prefix, is_output ? "; " : ": ");
	prepend(verdict->came, verdict->came_ids, prefix);
}

static void blame_next_step(const struct judge *judge, struct verdict *verdict)
{
	const uint32_t number = judge->check->step + 1;
	const struct step *next = judge_step(judge, number);

	if (!next || next->settle)
		return;
	*verdict->why = '\0';
	memset(verdict->why_ids, 0, sizeof verdict->why_ids);
	why_append_step(judge, verdict->why, number, NOBODY);
	why_append(verdict->why, " has ended the wait before the deadline, because of its '%s'",
		   next->has_after ? "after"
		   : next->has_at  ? "at"
		   : next->during  ? "during"
				   : "settle: false");
}

static void report_never_true(void *ctx, const struct verdict *given)
{
	struct missed_within *missed = ctx;
	const struct judge *judge = missed->judge;
	const uint64_t deadline_ns = timed_of(judge)->within_from_ns + missed->limit_ns;
	struct verdict verdict = *given;

	verdict_add_mode(&verdict, timed_of(judge)->was_true ? FALSE_AGAIN_WITHIN : NEVER_TRUE_WITHIN);
	verdict_add_value(&verdict, missed->limit_ns);
	if (has_missed_deadline(judge, &verdict) && deadline_ns < verdict.time_ns)
		verdict.violated_ns = deadline_ns;
	if (has_missed_deadline(judge, &verdict) && deadline_ns > verdict.time_ns && why_is_tentative(verdict.why))
		blame_next_step(judge, &verdict);
	if (timed_of(judge)->was_true)
		prepend(verdict.came, verdict.came_ids, "this became true, but did not stay true: ");
	else
		say_how_long(judge, &verdict);
	prepend(verdict.expected, verdict.expected_ids, missed->limit);
	missed->count++;
	if (judge->report)
		judge->report(judge->ctx, &verdict);
}

static void report_late(const struct judge *judge, const struct step *step, const char *limit, uint64_t took_ns)
{
	const struct timed *timed = timed_of(judge);
	struct verdict verdict;

	unmet_item_describe(judge, &step->expect, timed->unmet, &verdict);
	prepend(verdict.expected, verdict.expected_ids, limit);
	verdict_add_value(&verdict, step->expect.within_ns);
	verdict.violated_ns = timed->within_from_ns + step->expect.within_ns;
	say(verdict.came, "it took ");
	append_time(verdict.came, took_ns);
	if (timed->unmet.key != EXPECT_KEY_COUNT) {
		say(verdict.came, ", so '%s' missed the deadline at ", expect_key_name(timed->unmet.key));
		append_time(verdict.came, verdict.violated_ns);
	}
	judge_tell(judge, &verdict);
}

void within_end(const struct judge *judge, const struct step *step)
{
	const struct timed *timed = timed_of(judge);
	const uint64_t took_ns =
		(timed->true_ns == NEVER_NS ? judge->seen->time_ns : timed->true_ns) - timed->within_from_ns;
	char duration[DURATION_TEXT], limit[512] = "";
	struct missed_within missed = {judge, limit, step->expect.within_ns, 0};
	struct judge wrapped = *judge;

	duration_text(step->expect.within_ns, duration);
	say(limit, "within %s: ", duration);
	wrapped.report = report_never_true;
	wrapped.ctx = &missed;
	expect_report(&wrapped, step);
	if (!missed.count && took_ns > step->expect.within_ns && !programs_failed_to_execute(judge))
		report_late(judge, step, limit, took_ns);
}
