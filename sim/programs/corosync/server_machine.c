#include "sim/programs/corosync/server_machine.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/node/etc_files.h"
#include "sim/scenario/node_name.h"
#include "sim/scenario/network_address.h"

static struct scenario *copy_with_server(const struct scenario *scenario, uint32_t server)
{
	struct scenario *copy = allocate(1, sizeof *copy);
	struct scenario_node *nodes = allocate(server + 1, sizeof *nodes);

	memcpy(nodes, scenario->nodes, server * sizeof *nodes);
	nodes[server] = (struct scenario_node){
		.nodeid = SERVER_NODEID,
		.config = nodes[0].config,
		.name = etc_qnetd_address(scenario),
	};
	*copy = *scenario;
	copy->nodes = nodes;
	copy->node_count = server + 1;
	return copy;
}

const struct scenario *server_machine_for_devices(const struct scenario *scenario)
{
	if (!scenario->daemons || !scenario_is_served(scenario))
		return scenario;
	return copy_with_server(scenario, scenario->node_count);
}

static bool has_unique_address(const struct scenario *scenario, uint32_t server, char *why, size_t why_size)
{
	char id[NODE_ROOM];

	for (uint32_t node = 0; node < server; node++) {
		const struct network_address address = network_address_of(scenario, node, 0);

		if (strcmp(address.text, scenario->nodes[server].name) != 0)
			continue;
		return fail_with(why, why_size,
				 "qnetd has the same address (%s) as node %s: run its programs on that node instead",
				 address.text, node_called(scenario, node, id));
	}
	return true;
}

const struct scenario *server_machine_for_programs(const struct scenario *scenario, char *why, size_t why_size)
{
	uint32_t server = scenario->node_count - (scenario->nodes[scenario->node_count - 1].nodeid == SERVER_NODEID);
	struct scenario_program *programs;
	struct scenario *copy;

	if (!scenario_has_server_programs(scenario))
		return scenario;
	copy = copy_with_server(scenario, server);
	if (!has_unique_address(copy, server, why, why_size)) {
		free((void *)(uintptr_t)copy->nodes);
		free(copy);
		return NULL;
	}
	programs = allocate(scenario->program_count, sizeof *programs);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		programs[i] = scenario->programs[i];
		if (programs[i].node == SERVER_INDEX)
			programs[i].node = server;
	}
	copy->programs = programs;
	return copy;
}
