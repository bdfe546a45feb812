/* The nodes that several failed links have in common. */
#ifndef SIM_RECORD_DIAGNOSE_LINK_ENDS_H
#define SIM_RECORD_DIAGNOSE_LINK_ENDS_H

#include "sim/record/diagnose/incident.h"

struct link_ends {
	const struct log_node *one, *other; /* NULL: there is no such node */
	struct log_event *first;
	uint32_t links; /* a bit for each link number */
};

void add_failed_link(const struct log_timeline *timeline, struct link_ends *ends, struct log_event *down);
/* "between alfa and bravo", "of alfa" or "of several nodes"; the incident gets those nodes. */
const char *name_ends(struct diagnosis *diagnosis, struct incident *incident, const struct link_ends *ends);

#endif
