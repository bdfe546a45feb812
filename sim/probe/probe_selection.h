/* Which of probe's scenarios one command runs. */
#ifndef SIM_PROBE_PROBE_SELECTION_H
#define SIM_PROBE_PROBE_SELECTION_H

#include <stdbool.h>

struct probe_selection {
	const char *only; /* the pattern of --only; NULL: it was not given */
	bool is_shard;    /* the command runs only some of the scenarios that match */
};

#endif
