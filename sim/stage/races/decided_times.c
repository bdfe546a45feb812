#include "sim/stage/races/decided_times.h"

#include <stdcountof.h>
#include <stddef.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/stage/races/race_trials.h"

#define STRIDE_NS (100 * SCENARIO_MS)
#define STRIDES_PER_DISTANCE 20U /* Far from the written time, the stride grows with the distance. */
#define DISTANCE_MAX_NS (120000 * SCENARIO_MS)
#define SEARCH_WORK_MAX (TRIAL_WORK_MAX / 2)

struct duration_key {
	const char *name;
	size_t offset; /* in struct step */
};

enum decision { UNDECIDED, DECIDED, DECIDED_FAILURE };

struct time_search {
	struct rerun_setup setup;
	struct scenario scenario;
	struct step *steps; /* of that copy; owned */
	struct undecided_claim claim;
	uint32_t timed, first; /* the step with the key; the first step whose races count */
	struct duration_key key;
	uint64_t *work;
};

static uint64_t *duration_of(struct step *step, struct duration_key key)
{
	return (uint64_t *)(void *)((char *)step + key.offset);
}

/* All rounds of a `repeat` share the line. */
static void set_duration(struct time_search *search, uint64_t duration_ns)
{
	const struct position at = search->steps[search->timed].at;

	for (struct step *step = search->steps; step < search->steps + search->scenario.step_count; step++)
		if (step->at.line == at.line && step->at.column == at.column &&
		    step->verb == search->steps[search->timed].verb)
			*duration_of(step, search->key) = duration_ns;
}

static bool has_open_race(const struct time_search *search, const struct race_trials *trials,
			  const struct race_log *log)
{
	for (uint32_t step = search->first; step <= search->claim.step && step < log->step_count; step++)
		if (log->steps[step].during & ~DOUBTS_WITH_CHOICE)
			return true;
	for (uint32_t i = 1; search->claim.needs_one_course && i < trials->outcome_count; i++) {
		const struct race_outcome *outcome = &trials->outcomes[i];

		if (outcome->answer_count == 1 && outcome->step >= search->first &&
		    outcome->step <= search->claim.step &&
		    outcome->course.events != trials->outcomes[0].course.events)
			return true;
	}
	return trials->untried_step <= search->claim.step;
}

static enum decision decide(struct time_search *search, uint64_t duration_ns)
{
	struct race_log log = {0};
	struct race_trials *trials;
	enum decision decision;

	set_duration(search, duration_ns);
	trials = race_trials_run(&search->setup, &log, (struct program_runner){0});
	decision = has_open_race(search, trials, &log) ? UNDECIDED : DECIDED;
	for (uint32_t i = 0; i < trials->failure_count && decision != UNDECIDED; i++) {
		const struct trial_failure *failure = &trials->failures[i];

		if (failure->verdict.step < search->first || failure->verdict.step > search->claim.step)
			continue;
		if (failure->count < trials->complete_count)
			decision = UNDECIDED;
		else if (!search->claim.needs_one_course && failure->verdict.step == search->claim.step &&
			 !verdict_is_violation(&failure->verdict))
			decision = DECIDED_FAILURE;
	}
	*search->work += trials->work;
	race_trials_free(trials);
	free(log.steps);
	return decision;
}

/* Prints the nearest decided time on one side of the written one. False: there is none. */
static bool print_nearest(struct time_search *search, uint64_t written_ns, bool is_later, const char *before,
			  FILE *to)
{
	const uint64_t from_ns = (written_ns + (is_later ? 0 : STRIDE_NS - 1)) / STRIDE_NS * STRIDE_NS;

	for (uint64_t distance_ns = STRIDE_NS; distance_ns <= DISTANCE_MAX_NS && (is_later || distance_ns < from_ns);
	     distance_ns += STRIDE_NS * (1 + distance_ns / STRIDE_NS / STRIDES_PER_DISTANCE / 2)) {
		const uint64_t duration_ns = is_later ? from_ns + distance_ns : from_ns - distance_ns;
		char duration[DURATION_TEXT];
		enum decision decision;

		if (*search->work >= SEARCH_WORK_MAX || (search->setup.stop && atomic_load(search->setup.stop)))
			return false;
		decision = decide(search, duration_ns);
		if (decision == UNDECIDED)
			continue;
		duration_text(duration_ns, duration);
		(void)fprintf(to, "%s'%s: %s'%s", before, search->key.name, duration,
			      decision == DECIDED_FAILURE ? " (with which this fails)" : "");
		return true;
	}
	return false;
}

static char *search_key(struct time_search *search)
{
	const uint64_t written_ns = *duration_of(&search->steps[search->timed], search->key);
	struct text_stream stream;
	FILE *to = text_open(&stream);
	const bool has_earlier = print_nearest(search, written_ns, false, "", to);
	const bool has_later = print_nearest(search, written_ns, true, has_earlier ? " and " : "", to);
	char *times = text_close(&stream), *text = NULL;

	set_duration(search, written_ns);
	if (has_earlier || has_later)
		text = text_format("the nearest decided time%s in line %u %s %s", has_earlier && has_later ? "s" : "",
				   search->steps[search->timed].at.line, has_earlier && has_later ? "are" : "is",
				   times);
	free(times);
	return text;
}

/* The duration within the step, or the one before it. The name is NULL if the step has no such key. */
static struct duration_key key_of(const struct step *step, bool is_within)
{
	if (is_within && step->for_ns)
		return (struct duration_key){"for", offsetof(struct step, for_ns)};
	if (is_within && step->has_down)
		return (struct duration_key){"down", offsetof(struct step, down_ns)};
	if (!is_within && step->has_at)
		return (struct duration_key){"at", offsetof(struct step, at_ns)};
	if (!is_within && step->has_after)
		return (struct duration_key){"after", offsetof(struct step, after_ns)};
	return (struct duration_key){0};
}

char *decided_times_text(const struct rerun_setup *setup, struct undecided_claim claim, uint64_t *work)
{
	/* A race belongs to the step that it falls into. The next step can end that one, and the previous one can overlap it. */
	static const struct {
		int distance;
		bool is_within;
	} candidates[] = {{0, true}, {0, false}, {1, false}, {-1, true}, {-1, false}};
	struct time_search search = {*setup, *setup->scenario, .claim = claim, .work = work};
	const uint32_t count = search.scenario.step_count;
	char *text = NULL;

	search.steps =
		memcpy(allocate(count, sizeof *search.steps), search.scenario.steps, count * sizeof *search.steps);
	search.scenario.steps = search.steps;
	search.setup.scenario = search.setup.policy.scenario = &search.scenario;
	for (size_t i = 0; i < countof(candidates) && !text; i++) {
		search.timed = claim.race_step + (uint32_t)candidates[i].distance;
		if (search.timed >= count)
			continue;
		search.key = key_of(&search.steps[search.timed], candidates[i].is_within);
		search.first = search.timed < claim.race_step ? search.timed : claim.race_step;
		search.first -= search.first && !search.steps[search.first].settle;
		if (search.key.name)
			text = search_key(&search);
	}
	free(search.steps);
	return text;
}
