/* Writes the steps of a session so that the saved file starts each of them when the session did. */
#ifndef SIM_STAGE_SESSION_SESSION_TIMING_H
#define SIM_STAGE_SESSION_SESSION_TIMING_H

#include "sim/scenario/session/open_scenario.h"

struct session_clock {
	uint64_t now_ns;
	uint64_t begin_ns;          /* of the last step */
	uint64_t previous_start_ns; /* what the next step's `after` counts from */
	bool in_step;               /* the last step is still in progress */
	bool has_waited;            /* time or events have passed since it began */
	bool is_concurrent;         /* it is, and has just ended, so a file starts no step before now */
};

struct step_timing timing_at(uint64_t time_ns, uint64_t previous_ns, bool settle);
/* Like open_scenario_append(). recalls: see open_scenario_recall(). */
bool timing_append(struct open_scenario *source, const struct session_clock *clock, const char *steps, bool recalls,
		   char error[OPEN_ERROR_MAX]);
/* Do the steps from `first` on have `during`, apart from the `wait` that timing_append() may have put before them? */
bool timing_is_interjection(const struct scenario *scenario, uint32_t first);

#endif
