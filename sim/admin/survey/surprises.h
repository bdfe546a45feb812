/* What a cluster with this quorum device does that few expect, each found in a run. */
#ifndef SIM_ADMIN_SURVEY_SURPRISES_H
#define SIM_ADMIN_SURVEY_SURPRISES_H

#include "sim/admin/survey/faults.h"

#define SURPRISES_MAX 12u

struct surprise {
	const char *id;
	char *says; /* owned */
};

struct surprises {
	uint32_t count;
	struct surprise all[SURPRISES_MAX];
};

/* conf: what the devices read; faults: of the same cluster. */
void surprises_find(struct surprises *surprises, const struct scenario *scenario, const struct conf_device *conf,
		    const struct faults *faults);
void surprises_free(struct surprises *surprises);

#endif
