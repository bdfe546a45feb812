/* Checks `holders` of `needs_quorum`, and measures failovers and overlaps. */
#ifndef SIM_JUDGE_PROGRAMS_HOLDERS_H
#define SIM_JUDGE_PROGRAMS_HOLDERS_H

#include "sim/judge/checkers.h"

size_t holders_size(const struct scenario *scenario);
/* It checks the time that has passed, so it precedes needs_quorum_observe(), which changes the holders. */
void holders_observe(const struct judge *judge);
bool holders_were_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim);

#endif
