/*
 * What a run has shown of a cluster after each of its events: who is with whom, and what each makes of it. A sight is a small
 * number, a hash of that. A search that learns asks which sights are new, or came after fewer events than before.
 */
#ifndef SIM_SEARCH_SWARM_SIGNATURES_H
#define SIM_SEARCH_SWARM_SIGNATURES_H

#include "sim/search/swarm/draw.h"
#include "sim/world/observe.h"

#define SEEN_SIGHTS (1u << 16)
#define SEEN_NEVER 255u
#define SEEN_MOST (RUN_EVENTS_MAX + 1) /* of one run */

struct seen {
	uint8_t known[SEEN_SIGHTS]; /* by sight: after how many events; SEEN_NEVER */
	uint32_t events_max;        /* of a run: after these nothing can come */
	const struct drawn *drawn;  /* whose run it is */
	uint32_t events;            /* that are over, or will be next */
	uint32_t count;             /* of new sights */
	struct {
		uint32_t sight, events;
	} list[SEEN_MOST];
};

void seen_begin(struct seen *seen, const struct drawn *drawn);
struct observer seen_observer(struct seen *seen);

#endif
