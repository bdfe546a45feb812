/* The indexes of steps in the checker's block. */
#ifndef SIM_JUDGE_CHECK_STEPS_H
#define SIM_JUDGE_CHECK_STEPS_H

#include "sim/judge/check.h"
#include "sim/scenario/step_visitor.h"

/* Only for a run without real programs. */
void check_visit_steps(const struct judge *judge, struct step_visitor visitor);

/* The parts of that which over_time.c and warn_clients.c keep to themselves. */
void timed_visit_steps(const struct judge *judge, struct step_visitor visitor);
void listeners_visit_steps(const struct judge *judge, struct step_visitor visitor);

#endif
