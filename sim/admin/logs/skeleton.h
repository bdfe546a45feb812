/* A story as a scenario with comments, fit to be run and to be gone on with. */
#ifndef SIM_ADMIN_LOGS_SKELETON_H
#define SIM_ADMIN_LOGS_SKELETON_H

#include <stdio.h>

#include "sim/admin/logs/lives_story.h"

struct skeleton {
	const char *name;                 /* of the scenario */
	uint32_t conf_count;              /* corosync.conf as it was at the start, and after each reload */
	const struct scenario_set *confs; /* 0: the cluster is made up from the logs */
	uint32_t events_most;             /* a run of more events is not played to its end */

	/* what came of playing it */
	uint32_t finding_count;
	struct finding *findings; /* rules that it breaches */
	uint32_t tag_count;
	const char **tags;        /* of its warnings and hazards */
	bool unplayed;            /* it did not come to its end */
};

/* Mistakes leave to the record's reading. */
void skeleton_write(const struct skeleton *skeleton, struct lives_story *story, const struct members *members,
		    FILE *to);

#endif
