/* The CIB that each node's disk begins with: the user's, for these nodes. */
#ifndef SIM_PROGRAMS_PACEMAKER_INITIAL_CIB_H
#define SIM_PROGRAMS_PACEMAKER_INITIAL_CIB_H

#include <stddef.h>

#include "sim/cib/cib.h"
#include "sim/scenario/scenario.h"

struct disk_cib { /* zeroed before first use */
	char *text;
	size_t size;
	bool stands_in;           /* for all that it starts */
	struct cib_agents agents; /* whom, then */
	struct arena memory;      /* of the agents */
};

/* path: of the user's file. False: why, in one line; nothing to free then. */
bool disk_cib_make(struct disk_cib *disk, const struct scenario *scenario, const char *path, char *why,
		   size_t why_size);
void disk_cib_free(struct disk_cib *disk);

#endif
