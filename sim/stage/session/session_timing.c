#include "sim/stage/session/session_timing.h"

#include <inttypes.h>

#include "sim/base/amount.h"

/* `at` ends with the first year. */
struct step_timing timing_at(uint64_t time_ns, uint64_t previous_ns, bool settle)
{
	if (time_ns <= DURATION_MAX_NS)
		return (struct step_timing){.has_at = true, .time_ns = time_ns, .settle = settle};
	return (struct step_timing){.has_after = true, .time_ns = time_ns - previous_ns, .settle = settle};
}

/*
 * In a file, a step's timing decides when the previous step ends. Here that step may have ended already, or time may have
 * passed in it. Computes the timing with which a file starts `step` when the session does. False: that time has passed.
 */
static bool translate_timing(const struct session_clock *clock, const struct step *step, uint64_t earliest_ns,
			     struct step_timing *timing, bool *differs, char *error)
{
	const uint64_t now_ns = clock->now_ns;
	const bool has_time = step->has_at || step->has_after, in_step = clock->in_step;
	const uint64_t start_ns = step->has_at                ? step->at_ns
				  : has_time || !step->during ? clock->previous_start_ns + step->after_ns
							      : now_ns;

	*timing = (struct step_timing){.settle = step->settle};
	*differs = false;
	if (in_step && (clock->is_concurrent ? !has_time : !clock->has_waited))
		return true;
	if (!in_step && step->settle && (!has_time || start_ns <= now_ns)) {
		*differs = has_time; /* on a lossy network, even a time in the past postpones settling */
		return true;
	}
	if (in_step && (!has_time || start_ns >= now_ns)) {
		/* at least 1 ns later, because a step starts before the other events of its instant */
		const uint64_t at_ns = has_time && start_ns > now_ns ? start_ns : now_ns + !clock->is_concurrent;

		if (step->during || at_ns >= earliest_ns) /* else a `wait` or a `for` delays it anyway */
			*timing = timing_at(at_ns, clock->begin_ns, step->settle);
		*differs = true;
		return true;
	}
	if (!in_step && start_ns >= now_ns) {
		timing->has_wait = *differs = true;
		timing->wait_ns = start_ns - now_ns;
		return true;
	}
	(void)snprintf(
		error, OPEN_ERROR_MAX,
		"the step would start at %" PRIu64 ".%06" PRIu64 " s, but the cluster has already run until %" PRIu64
		".%06" PRIu64 " s: pass it in one list with the previous step, or start that step without waiting "
		"(votesim_begin)",
		start_ns / 1000000000, start_ns % 1000000000 / 1000, now_ns / 1000000000, now_ns % 1000000000 / 1000);
	return false;
}

static bool append_timed(struct open_scenario *source, const char *steps, const struct step_timing *timing,
			 bool recalls, char *error)
{
	if (recalls)
		open_scenario_recall(source);
	return open_scenario_append(source, steps, timing, error);
}

bool timing_append(struct open_scenario *source, const struct session_clock *clock, const char *steps, bool recalls,
		   char error[OPEN_ERROR_MAX])
{
	const uint64_t first = open_scenario_shift(source) + open_scenario_get(source)->step_count;
	const uint64_t earliest_ns = open_scenario_earliest_ns(source);
	struct step_timing timing;
	bool is_valid, differs;

	if (!append_timed(source, steps, NULL, recalls, error))
		return false;
	if (!first)
		return true;
	is_valid = translate_timing(clock, &open_scenario_get(source)->steps[first - open_scenario_shift(source)],
				    earliest_ns, &timing, &differs, error);
	if (is_valid && !differs)
		return true;
	open_scenario_undo(source);
	return is_valid && append_timed(source, steps, &timing, recalls, error);
}

bool timing_is_interjection(const struct scenario *scenario, uint32_t first)
{
	const struct step *step = &scenario->steps[first];

	return scenario->steps[scenario->step_count - 1].during &&
	       (step->during || (step->verb == VERB_WAIT && !step->wait_ns));
}
