/* The period that an expectation about events covers. It may begin in an earlier step. */
#ifndef SIM_JUDGE_EXPECT_PERIOD_H
#define SIM_JUDGE_EXPECT_PERIOD_H

#include "sim/judge/judge.h"

/*
 * The step that checks an event of step `step`: that one, or a bare `expect` after it. `key` is EXPECT_CALLBACKS,
 * EXPECT_LOG or EXPECT_REFUSED, and `owner` the client or node. If no step checks it, the last that could.
 */
uint32_t step_for_event(const struct scenario *scenario, uint32_t step, enum expect_key key, uint32_t owner);
/* The same for a line of a program, which may also be left to a `wait`. */
uint32_t step_for_output(const struct scenario *scenario, uint32_t step, uint32_t program);
/* Was the client tracking in the period that the current step covers? */
bool client_could_listen(const struct judge *judge, uint32_t client);
/* Call for each callback. */
void listener_receives(const struct judge *judge);
/* Is the client's latest callback of this kind from a connection that has ended, and from before this step? */
bool latest_is_outdated(const struct judge *judge, uint32_t client, uint32_t kind);
/* Warns if the next step cuts an exclusion short, and checks nothing about its client or program. */
void warn_of_short_exclusion(const struct judge *judge, enum expect_key key, struct position at, uint32_t owner);

#endif
