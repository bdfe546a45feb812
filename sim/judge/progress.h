/* Checks the property `progress`. */
#ifndef SIM_JUDGE_PROGRESS_H
#define SIM_JUDGE_PROGRESS_H

#include "sim/judge/check.h"

size_t progress_size(const struct scenario *scenario);
void progress_init(const struct judge *judge);
/* After the rest of the checker has seen the observation. */
void progress_observe(const struct judge *judge);

#endif
