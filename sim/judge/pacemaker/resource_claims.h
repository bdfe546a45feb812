/* Whether a step's `away`, `never_twice` and `never_stale` could have failed: their resource must have run. */
#ifndef SIM_JUDGE_RESOURCE_CLAIMS_H
#define SIM_JUDGE_RESOURCE_CLAIMS_H

#include "sim/judge/checkers.h"

uint32_t resource_claims_count(const struct scenario *scenario);
bool resource_claims_were_tested(const struct judge *judge, uint32_t step, struct untested_claim *claim);
/* In resources.c; `number` is as for resource_seen(). */
bool resource_was_started(const struct judge *judge, uint32_t number);

#endif
