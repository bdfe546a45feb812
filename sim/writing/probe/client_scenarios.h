/* The scenarios that put a client program through each situation and error that it can meet. */
#ifndef SIM_WRITING_PROBE_CLIENT_SCENARIOS_H
#define SIM_WRITING_PROBE_CLIENT_SCENARIOS_H

#include "sim/writing/probe/client_survey.h"

#define PROBE_PREFIX "probe-" /* of their names */

struct probed_client {
	const struct scenario *cluster; /* the program runs on its first node */
	const char *conf_path; /* of its corosync.conf, of which a program may read any key; NULL: it has none */
	const char *const *arguments;
	const char *directory;         /* its `folder`; NULL: none */
	const char *active, *inactive; /* for `needs_quorum`; NULL: not given */
	uint64_t grace_ns;
};

struct client_scenario {
	char *name, *text; /* owned */
};

struct client_scenarios {
	struct client_scenario *list; /* owned */
	uint32_t count;
	const char *problem; /* what of the cluster no scenario can express; NULL: nothing */
};

/* How many nodes the cluster has at its start. Two are needed. */
uint32_t probed_node_count(const struct scenario *cluster);
/* Adds the scenario for survey_watcher. */
void client_scenarios_add_survey(struct client_scenarios *scenarios, const struct probed_client *client);
/* Adds all that apply to the program, the simplest first. */
void client_scenarios_derive(struct client_scenarios *scenarios, const struct probed_client *client,
			     const struct client_survey *survey);
void client_scenarios_free(struct client_scenarios *scenarios);

#endif
