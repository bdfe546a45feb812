/* Which outage and which pause a node survives, and what a second link is worth, found by simulated runs. */
#ifndef SIM_ADMIN_SURVEY_OUTAGE_LIMITS_H
#define SIM_ADMIN_SURVEY_OUTAGE_LIMITS_H

#include "sim/scenario/scenario.h"

#define OUTAGE_LINK_NODES_MAX 64u /* the loss of a link is not simulated for larger clusters */

enum link_loss {
	LINK_LOSS_UNTESTED,
	LINK_LOSS_UNNOTICED, /* no new ring forms */
	LINK_LOSS_REFORMS,   /* one does, with the same members */
	LINK_LOSS_DROPS,
};

struct outage_limits {
	bool is_known;                          /* false: the cluster has one node */
	uint64_t outage_ms, pause_ms;           /* the longest that leave the node a member, rounded down to 100 ms */
	uint64_t safe_outage_ms, safe_pause_ms; /* the same, less the margin for knet */
	uint32_t link_count;
	/* The worst result when one link fails on all nodes. With a single link: if there were a second. */
	enum link_loss link_loss;
};

void outage_limits_find(struct outage_limits *limits, const struct scenario *scenario);

#endif
