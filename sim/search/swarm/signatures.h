/*
 * What a run has shown of a cluster after each of its events: who is with whom, and what each makes of it. A signature is a small
 * number, a hash of that. A search that learns asks which sights are new, or came after fewer events than before.
 */
#ifndef SIM_SEARCH_SWARM_SIGNATURES_H
#define SIM_SEARCH_SWARM_SIGNATURES_H

#include "sim/search/swarm/draw.h"
#include "sim/world/observe.h"

#define SIGNATURE_COUNT (1u << 16)
#define SIGNATURE_UNSEEN 255u
#define SIGNATURES_PER_RUN_MAX (RUN_EVENTS_MAX + 1) /* of one run */

struct signature_tracker {
	uint8_t known[SIGNATURE_COUNT]; /* by signature: after how many events; SIGNATURE_UNSEEN */
	uint32_t events_max;            /* of a run: after these nothing can come */
	const struct drawn *drawn;      /* whose run it is */
	uint32_t events;                /* that are over, or will be next */
	uint32_t count;                 /* of new sights */
	struct {
		uint32_t signature, events;
	} list[SIGNATURES_PER_RUN_MAX];
};

void signature_tracker_start(struct signature_tracker *tracker, const struct drawn *drawn);
struct observer signature_tracker_observer(struct signature_tracker *tracker);

#endif
