/* What a program with `client_rules` does without injected faults. The operators' events are chosen by it. */
#ifndef SIM_SEARCH_SWARM_CLIENT_HABITS_H
#define SIM_SEARCH_SWARM_CLIENT_HABITS_H

#include "sim/world/observe.h"

#define LIBRARY_ERRORS_MAX 96u

struct library_error { /* the keys of a `fault` step */
	enum client_library library;
	enum verb call;
	const char *function;
	int error;
	bool throttles; /* it fails the multicasts for a while */
};

struct client_habits {
	uint32_t signals; /* a bit for each of those of an operator that it catches */
	uint32_t error_count;
	struct library_error errors[LIBRARY_ERRORS_MAX]; /* that corosync really sends for its calls */
};

/* habits: by program. The signals are known only if the run takes samples of its programs. */
void client_habits_observe(struct client_habits *habits, const struct scenario *scenario,
			   const struct observation *seen);

#endif
