/*
 * A signature is a small hash of a cluster's state after an event: which nodes are up, and each one's membership size
 * and quorum. A search that learns looks for signatures that are new, or are reached after fewer events than before.
 */
#ifndef SIM_SEARCH_SWARM_SIGNATURES_H
#define SIM_SEARCH_SWARM_SIGNATURES_H

#include "sim/search/swarm/draw.h"
#include "sim/world/observe.h"

#define SIGNATURE_COUNT (1u << 16)
#define SIGNATURE_UNSEEN 255u
#define SIGNATURES_PER_RUN_MAX (RUN_EVENTS_MAX + 1)

struct signature_tracker {
	uint8_t known[SIGNATURE_COUNT]; /* by signature: the fewest events that reached it, or SIGNATURE_UNSEEN */
	uint32_t events_max;            /* of a run: there is no branching off after the last one */
	const struct drawn *drawn;      /* the current run */
	uint32_t events;                /* finished so far */
	uint32_t count;                 /* of the current run's discoveries */
	struct {
		uint32_t signature, events;
	} list[SIGNATURES_PER_RUN_MAX];
};

void signature_tracker_start(struct signature_tracker *tracker, const struct drawn *drawn);
struct observer signature_tracker_observer(struct signature_tracker *tracker);

#endif
