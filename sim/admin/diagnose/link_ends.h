/* The nodes that several failed links have in common. */
#ifndef SIM_ADMIN_DIAGNOSE_LINK_ENDS_H
#define SIM_ADMIN_DIAGNOSE_LINK_ENDS_H

#include "sim/admin/diagnose/incident.h"

struct link_ends {
	const struct log_node *one, *other; /* NULL: there is no such node */
	struct log_event *first;
	uint32_t links; /* a bit for each link number */
};

void add_failed_link(const struct log_timeline *timeline, struct link_ends *ends, struct log_event *down);
/* Makes the claim with the ends as its node and peer. The incident gets those nodes. */
void claim_for_ends(struct incident *incident, const struct link_ends *ends, struct claim claim);

#endif
