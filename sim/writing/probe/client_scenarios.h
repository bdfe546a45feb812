/* The scenarios that put a client program through each situation and error that it can meet. */
#ifndef SIM_WRITING_PROBE_CLIENT_SCENARIOS_H
#define SIM_WRITING_PROBE_CLIENT_SCENARIOS_H

#include "sim/writing/probe/client_survey.h"

#define PROBE_PREFIX "probe-" /* of their names */

struct probed_client {
	const struct scenario *cluster; /* the program runs on its first node */
	char *conf_path; /* of its corosync.conf, of which a program may read any key; NULL: it has none */
	struct scenario_program program;
	const char *active, *inactive; /* for `needs_quorum`; NULL: not given */
};

struct client_scenarios {
	struct client_scenario {
		char *name, *text; /* owned */
		struct generated_scenario generated;
	} * list; /* owned */
	uint32_t count;
	const char *problem; /* what of the cluster no scenario can express; NULL: nothing */
};

/* How many nodes the cluster has at its start. Two are needed. */
uint32_t probed_node_count(const struct scenario *cluster);
/* All that apply to the program, the simplest first. Without a survey, the one for client_survey_run(). */
struct client_scenarios client_scenarios_write(const struct probed_client *client,
					       const struct client_survey *survey);
void client_scenarios_free(struct client_scenarios *scenarios);

#endif
