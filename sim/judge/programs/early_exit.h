/* The warning `early-exit`: a program with `client_rules` or a role exits or resets its node, although nothing has failed. */
#ifndef SIM_JUDGE_PROGRAMS_EARLY_EXIT_H
#define SIM_JUDGE_PROGRAMS_EARLY_EXIT_H

#include "sim/judge/check.h"

size_t early_exit_size(const struct scenario *scenario);
void early_exit_observe(const struct judge *judge);
void early_exit_follow_instance(const struct judge *judge);

#endif
