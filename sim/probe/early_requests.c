/*
 * The requests come from a program of their own, so their processes and connections are never taken for the daemon's.
 *
 * A single instance gets the setup, and then requests for as long as it runs, because it may also reconnect only on
 * demand. In the cluster scenarios, the property `requests` does that. There each instance gets only one request, so that
 * all have connected before the first word that counts.
 */
#include "sim/probe/early_requests.h"

#include <stdio.h>

#include "sim/scenario/program_clients.h"
#include "sim/scenario/request_keys.h"

#define EARLY_REQUESTS_NAME "probe_requests"
#define PAUSE_MAX_S 10u
#define REQUEST REQUEST_VARIABLE "=early$$n$((n += 1)) sh -c \"$2\""

uint64_t early_requests_pause_s(const struct probed_client *client)
{
	const uint64_t third_s = client->program.grace_ns / (3000 * SCENARIO_MS);

	return !third_s ? 1 : third_s < PAUSE_MAX_S ? third_s : PAUSE_MAX_S;
}

bool has_early_requests(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].name && program_is_named(&scenario->programs[i], EARLY_REQUESTS_NAME))
			return true;
	return false;
}

void early_requests_init(struct early_requests *requests, const struct probed_client *client, bool is_on_all_nodes)
{
	static const char alone[] = "until sh -c \"$1\"; do sleep $3; done; while :; do " REQUEST "; sleep $3; done",
			  in_cluster[] = "sleep 1; until " REQUEST "; do sleep $3; done";

	*requests = (struct early_requests){.program = {.name = EARLY_REQUESTS_NAME,
							.instance_of = is_on_all_nodes ? EARLY_REQUESTS_NAME : NULL,
							.arguments = requests->arguments,
							.variables = client->program.variables,
							.directory = client->program.directory,
							.user = client->program.user,
							.boots = true,
							.has_ready_after = true},
					    .arguments = {"sh", "-c", is_on_all_nodes ? in_cluster : alone, "sh",
							  client->setup ? client->setup : "true",
							  client->request ? client->request : client->state,
							  requests->pause}};
	(void)snprintf(requests->pause, sizeof requests->pause, "%llu",
		       (unsigned long long)early_requests_pause_s(client));
}
