/*
 * What a finding of the random search comes from: features of the cluster, what its
 * administrators do, and paths that are cut in one direction, which real networks
 * hardly know and which break what holds otherwise.
 */
#ifndef SIM_SEARCH_SWARM_FEATURES_H
#define SIM_SEARCH_SWARM_FEATURES_H

#include "sim/search/shrink/cause.h"
#include "sim/search/shrink/shrink_edit.h"

enum feature {
	FEATURE_TWO_NODE = 1 << 0,
	FEATURE_WAIT_FOR_ALL = 1 << 1,
	FEATURE_AUTO_TIE_BREAKER = 1 << 2,
	FEATURE_LAST_MAN_STANDING = 1 << 3,
	FEATURE_ALLOW_DOWNSCALE = 1 << 4,
	FEATURE_EXPECTED_VOTES_TRACKING = 1 << 5,
	FEATURE_EXPECTED_VOTES = 1 << 6,
	FEATURE_DEVICE = 1 << 7,
	FEATURE_UNEVEN_VOTES = 1 << 8,
	FEATURE_RELOAD = 1 << 9,
	FEATURE_CALLS = 1 << 10, /* setvotes, setexpected, cancel_wait_for_all */
	FEATURE_ONE_WAY = 1 << 11,
	FEATURE_COUNT = 12
};
uint32_t features_of(const struct scenario *scenario);
/* "auto_tie_breaker, uneven votes"; "plain votes" when there is none. */
void features_name(uint32_t features, char text[256]);

void features_leave_out(struct draft *draft, uint32_t features);
/* Of the features of a scenario that shows `found`: those without which it does not. */
uint32_t features_needed(const struct scenario *scenario, struct choice choice, uint64_t seed,
			 const struct search_finding *found);

#endif
