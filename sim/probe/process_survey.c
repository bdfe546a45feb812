/*
 * A cache of descriptors looks like a leak until it is full, and most scenarios end before that. So if a program has more
 * descriptors after an event, the survey repeats that event until they have stopped growing. The scenarios then allow for
 * a cache of that size, and those that look for leaks have that many more rounds.
 */
#include "sim/probe/process_survey.h"

#include "sim/base/ensure.h"
#include "sim/judge/programs/descriptor_trend.h"
#include "sim/probe/client_survey.h"

#define IDLE_NS (60000 * SCENARIO_MS * IDLE_MINUTES)
#define IDLE_CALLS_MAX 500000u /* a few seconds of CPU time */
#define CACHE_MAX 32u          /* beyond that, it may have stopped only at the limit of its descriptors */

static bool is_long_wait(const struct scenario *scenario, uint32_t step)
{
	return scenario->steps[step].verb == VERB_WAIT &&
	       scenario->steps[step].wait_ns > scenario->programs[PROBED_PROGRAM].grace_ns;
}

/* The first quiet period includes the program's start, so the cost of idling comes from the second. */
static void note_quiet_period(struct process_survey *survey, const struct sample_follower *follower,
			      const struct program_sample *sample, uint64_t wait_ns)
{
	const uint64_t calls =
		sample->calls > follower->previous.calls ? sample->calls - follower->previous.calls : 0;

	if (follower->has_restarted) {
		survey->outlives_corosync = true;
		return;
	}
	survey->has_timer |= sample->has_timer != 0;
	if (follower->at_rest.step)
		survey->idle_calls = calls * (IDLE_NS / SCENARIO_MS) / (wait_ns / SCENARIO_MS);
	else
		survey->caught_signals = sample->caught_signals;
}

void process_survey_observe(struct process_survey *survey, struct sample_follower *follower,
			    const struct scenario *scenario, const struct observation *seen, bool is_first)
{
	struct program_sample sample;

	follower->has_restarted |=
		seen->kind == OBSERVE_NODE_DOWN && seen->node == scenario->programs[PROBED_PROGRAM].node;
	if (!program_sample_parse(seen, PROBED_PROGRAM, &sample))
		return;
	if (is_first && is_long_wait(scenario, sample.step))
		note_quiet_period(survey, follower, &sample, scenario->steps[sample.step].wait_ns);
	follower->previous = sample;
	if (scenario->steps[sample.step].verb != VERB_WAIT)
		return;
	if (follower->at_rest.step && sample.descriptors > follower->at_rest.descriptors)
		survey->opens_files_at[follower->has_restarted ? REPEATED_RESTART : REPEATED_CHANGE] = true;
	follower->at_rest = sample;
	follower->has_restarted = false;
}

bool process_survey_affords_idling(const struct process_survey *survey)
{
	return survey->idle_calls <= IDLE_CALLS_MAX;
}

/* ---- caches ---- */

struct cache_surveyor {
	const struct scenario *scenario;
	uint32_t first, most;  /* descriptors; 0: there was no sample */
	uint32_t growths;      /* rounds that have ended with more than any before */
	uint32_t level_rounds; /* since the last of those */
	bool has_survived;
};

static void observe_cache(void *ctx, const struct world_view *, const struct observation *seen)
{
	struct cache_surveyor *surveyor = ctx;
	struct program_sample sample;

	if (!program_sample_parse(seen, PROBED_PROGRAM, &sample) || !is_long_wait(surveyor->scenario, sample.step))
		return;
	if (!surveyor->first)
		surveyor->first = surveyor->most = sample.descriptors;
	surveyor->level_rounds++;
	if (sample.descriptors > surveyor->most) {
		surveyor->most = sample.descriptors;
		surveyor->growths++;
		surveyor->level_rounds = 0;
	}
	surveyor->has_survived = sample.step + 1 == surveyor->scenario->step_count;
}

bool process_survey_fill_cache(const struct scenario *scenario, const struct run_options *options,
			       struct process_survey *survey)
{
	struct cache_surveyor surveyor = {.scenario = scenario};
	struct run_result result;

	survey_run_observed(scenario, options, (struct watcher){.observe = observe_cache}, &surveyor, &result);
	run_result_free(&result);
	if (!surveyor.has_survived || surveyor.most - surveyor.first > CACHE_MAX)
		return true;
	if (surveyor.level_rounds <= LEAK_GROWTHS)
		return false;
	/* The rules count one more growth, because their first count precedes the first connection's files. */
	if (surveyor.growths + 1 >= LEAK_GROWTHS)
		survey->cached_descriptors += surveyor.most - surveyor.first;
	return true;
}
