/* The rule `two-holders`, for two instances that hold a role with `holders: one` at the same time. */
#ifndef SIM_JUDGE_PROGRAMS_ROLE_OVERLAPS_H
#define SIM_JUDGE_PROGRAMS_ROLE_OVERLAPS_H

#include "sim/judge/check.h"

size_t role_overlaps_size(const struct scenario *scenario);
/* After quorate_partitions_observe(), and before the rest of the checker has seen the observation. */
void role_overlaps_observe(const struct judge *judge);
/* Its report may still wait for the end of the overlap. */
bool role_overlap_is_found(const struct judge *judge, const struct quorum_need *need);

#endif
