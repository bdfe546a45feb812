/*
 * Whom a tie breaker looks at: the lowest or highest node that this node had with it
 * when its votes last sufficed, or the first of a list that is here and what came before
 * it. So two sides may each have their own.
 */
#ifndef SIM_SEARCH_FINDINGS_TIE_H
#define SIM_SEARCH_FINDINGS_TIE_H

#include "sim/search/findings/quorate_why.h"

struct explored_tie {                   /* of one node */
	const struct vq_config *config; /* that its daemon was started with */
	uint32_t lowest, highest;       /* when its votes last sufficed; 0: they never did */
	uint32_t count, before_count;
	uint32_t *members, *before; /* of its ring and the one before, ascending; room for all nodes */
	bool activated;             /* the ring counts: its members have spoken */
};

void tie_start(struct explored_tie *tie, const struct vq_config *config);
/* What the node answers when a ring ends, and when all has settled. */
void tie_remember(struct explored_tie *tie, const struct vq_info *info);
void tie_ring(struct explored_tie *tie, const uint32_t *members, uint32_t count);
/* Why the tie breaker grants or withholds quorum here; "": there is no tie. */
void tie_says(const struct explored_tie *tie, const struct vq_info *info, char text[WHY_TEXT]);

#endif
