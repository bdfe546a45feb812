/* Checks the property `progress`. */
#ifndef SIM_JUDGE_PROGRAMS_PROGRESS_H
#define SIM_JUDGE_PROGRAMS_PROGRESS_H

#include "sim/judge/checkers.h"

size_t progress_size(const struct scenario *scenario);
void progress_init(const struct judge *judge);
/* After the rest of the checker has seen the observation. */
void progress_observe(const struct judge *judge);
uint32_t progress_count(const struct scenario *scenario);
bool progress_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim);

#endif
