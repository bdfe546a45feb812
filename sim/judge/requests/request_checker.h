/* The rows of checkers.c for `requests`, and for `agree` with `command`. */
#ifndef SIM_JUDGE_REQUESTS_REQUEST_CHECKER_H
#define SIM_JUDGE_REQUESTS_REQUEST_CHECKER_H

#include "sim/judge/checkers.h"

size_t request_checker_size(const struct scenario *scenario);
/* After quorate_partitions_observe(), and before lifecycle_observe(). */
void request_checker_find_partition(const struct judge *judge);
/* These two come after cluster_observe(). */
void request_checker_follow_power(const struct judge *judge);
void request_checker_observe(const struct judge *judge);
uint32_t request_claim_count(const struct scenario *scenario);
bool request_claim_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim);

#endif
