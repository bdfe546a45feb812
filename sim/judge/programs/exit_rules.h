/* The rules of `check_exits`. Without that key, such exits of a program with `client_rules` are only counted. */
#ifndef SIM_JUDGE_PROGRAMS_EXIT_RULES_H
#define SIM_JUDGE_PROGRAMS_EXIT_RULES_H

#include "sim/judge/checkers.h"

size_t exit_rules_size(const struct scenario *scenario);
/* After lifecycle_observe(). */
void exit_rules_observe(const struct judge *judge);
uint32_t exit_rules_count(const struct scenario *scenario);
bool exit_rules_were_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim);

#endif
