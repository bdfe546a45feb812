/* A second program that sends requests to a daemon which connects to corosync only at its first one. */
#ifndef SIM_PROBE_EARLY_REQUESTS_H
#define SIM_PROBE_EARLY_REQUESTS_H

#include "sim/probe/client_scenarios.h"

struct early_requests {
	struct scenario_program program; /* it points into the other members; the caller sets its node */
	const char *arguments[8];
	char pause[24];
};

/* The seconds between two of its requests. */
uint64_t early_requests_pause_s(const struct probed_client *client);
void early_requests_init(struct early_requests *requests, const struct probed_client *client, bool is_on_all_nodes);
bool has_early_requests(const struct scenario *scenario);

#endif
