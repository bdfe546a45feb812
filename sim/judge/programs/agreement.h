/* Checks the property `agree`. */
#ifndef SIM_JUDGE_PROGRAMS_AGREEMENT_H
#define SIM_JUDGE_PROGRAMS_AGREEMENT_H

#include "sim/judge/checkers.h"

size_t agreement_size(const struct scenario *scenario);
/* Before lifecycle_observe(). */
void agreement_observe(const struct judge *judge);
uint32_t agreement_count(const struct scenario *scenario);
bool agreement_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim);

#endif
