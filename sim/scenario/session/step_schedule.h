/*
 * Steps that a session has accepted, but not started. They join its scenario one by one when they are due, so that library
 * calls can come between them.
 */
#ifndef SIM_SCENARIO_STEP_SCHEDULE_H
#define SIM_SCENARIO_STEP_SCHEDULE_H

#include "sim/scenario/session/open_scenario.h"

struct scheduled_step {
	char *text; /* an item of `steps`, without its timing */
	struct step_timing timing;
	bool during;
};

struct step_schedule { /* zeroed: empty */
	struct scheduled_step *steps;
	uint32_t first, end, capacity;
};

/* Would the scenario accept `steps` after the schedule's? Then *during says whether the first of them has `during`. */
bool schedule_accepts(const struct step_schedule *schedule, struct open_scenario *scenario, const char *steps,
		      uint64_t now_ns, bool *during, char error[OPEN_ERROR_MAX]);
/* Adds steps that it accepts. A repeat is expanded, unless an `always` spans its rounds. */
void schedule_add(struct step_schedule *schedule, const char *steps);
/* NULL if it is empty. */
const struct scheduled_step *schedule_first(const struct step_schedule *schedule);
/* Removes the first step, and returns its text with this timing. The caller frees it. */
char *schedule_pop(struct step_schedule *schedule, const struct step_timing *timing);
void schedule_clear(struct step_schedule *schedule);

#endif
