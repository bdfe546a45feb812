/* The CIB that is on each node's disk at the first boot: the user's, adapted to these nodes. */
#ifndef SIM_PROGRAMS_PACEMAKER_INITIAL_CIB_H
#define SIM_PROGRAMS_PACEMAKER_INITIAL_CIB_H

#include <stddef.h>

#include "sim/cib/cib.h"
#include "sim/scenario/scenario.h"

struct initial_cib { /* zeroed before first use */
	char *text;
	size_t size;
	bool uses_stubs;          /* all agents are stubs */
	struct cib_agents agents; /* only if uses_stubs */
	struct arena memory;      /* holds `agents` */
};

/* Builds it from the user's file at `path`. On failure, sets a one-line error and leaves nothing to free. */
bool initial_cib_build(struct initial_cib *initial, const struct scenario *scenario, const char *path, char *error,
		       size_t error_size);
void initial_cib_free(struct initial_cib *initial);

#endif
