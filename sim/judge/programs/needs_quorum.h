/* Checks the property `needs_quorum`. */
#ifndef SIM_JUDGE_NEEDS_QUORUM_H
#define SIM_JUDGE_NEEDS_QUORUM_H

#include "sim/judge/checkers.h"

size_t needs_quorum_size(const struct scenario *scenario);
/* Before the rest of the checker has seen the observation. */
void needs_quorum_observe(const struct judge *judge);
uint32_t needs_quorum_count(const struct scenario *scenario);
bool needs_quorum_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim);

#endif
