/*
 * A `wait` or a command with `during` is concurrent: it runs while the step before it goes on, and no step follows until it
 * is over. It forms a group with all steps with `during` that follow. The polls of a Python test are such a group:
 *
 *   - {crash: 1, expect: {members: {2: [2, 3]}}}
 *   - {wait: 1s, during: true}
 *   - {run: {node: 2, command: ./status}, during: true}
 *   - {wait: 0s, during: true}
 *   - start: 1
 *
 * The checker has one step at a time, so the crash ends when the group begins. Its `expect` therefore moves to the group's
 * last `wait`, and looks back from there as a bare `expect` does.
 */
#ifndef SIM_SCENARIO_CONCURRENT_STEPS_H
#define SIM_SCENARIO_CONCURRENT_STEPS_H

#include "sim/scenario/scenario.h"

struct reading;

static inline bool step_is_concurrent(const struct step *step)
{
	return step->during && (step->verb == VERB_WAIT || step->verb == VERB_RUN);
}

static inline bool step_is_concurrent_wait(const struct step *step)
{
	return step->during && step->verb == VERB_WAIT;
}

/* Does a group begin at `index`, after a step whose `expect` has to move? */
bool concurrent_group_defers(const struct step *steps, uint32_t index);
/* Moves them all. True: the last group may still grow, so one `expect` waits in step.deferred. */
bool concurrent_groups_defer(struct reading *reading, struct step *steps, uint32_t count, bool may_grow);

#endif
