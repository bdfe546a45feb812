#include "sim/programs/corosync/server_machine.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/machine/node/etc_files.h"
#include "sim/machine/node/node_name.h"
#include "sim/scenario/network_address.h"
#include "sim/world/qnetd/server_ways.h"

struct server_for_programs {
	struct scenario scenario;
	struct scenario_node *nodes;
	struct scenario_program *programs;
	struct server_ways *ways; /* by node */
	uint32_t index;
};

struct server_for_programs *server_open(const struct scenario *scenario)
{
	const struct scenario_node *last = &scenario->nodes[scenario->node_count - 1];
	bool is_there = last->nodeid == SERVER_NODEID; /* for real devices */
	struct server_for_programs *server;

	if (!scenario_has_server_programs(scenario))
		return NULL;
	server = allocate(1, sizeof *server);
	server->scenario = *scenario;
	server->index = scenario->node_count - is_there;
	server->scenario.node_count = server->index + 1;
	server->nodes = allocate(server->scenario.node_count, sizeof *server->nodes);
	memcpy(server->nodes, scenario->nodes, scenario->node_count * sizeof *server->nodes);
	server->nodes[server->index] = (struct scenario_node){
		.nodeid = SERVER_NODEID,
		.config = scenario->nodes[0].config,
		.name = etc_qnetd_address(scenario),
	};
	server->scenario.nodes = server->nodes;
	server->programs = allocate(scenario->program_count, sizeof *server->programs);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		server->programs[i] = scenario->programs[i];
		if (server->programs[i].node == SERVER_INDEX)
			server->programs[i].node = server->index;
	}
	server->scenario.programs = server->programs;
	server->ways = allocate(server->index, sizeof *server->ways);
	server_ways_change(server->ways, server->index, &scenario->network, NULL);
	return server;
}

void server_close(struct server_for_programs *server)
{
	if (!server)
		return;
	free(server->nodes);
	free(server->programs);
	free(server->ways);
	free(server);
}

bool server_is_apart(const struct server_for_programs *server, char *why, size_t why_size)
{
	const struct scenario *scenario = &server->scenario;
	char id[NODE_ROOM];

	for (uint32_t node = 0; node < server->index; node++) {
		const struct network_address address = network_address_of(scenario, node, 0);

		if (strcmp(address.text, scenario->nodes[server->index].name) != 0)
			continue;
		snprintf(why, why_size, "qnetd: its address %s is that of node %s: let its programs run on that node",
			 address.text, node_called(scenario, node, id));
		return false;
	}
	return true;
}

uint32_t server_index(const struct server_for_programs *server)
{
	return server ? server->index : UINT32_MAX;
}

const struct scenario *server_scenario(const struct server_for_programs *server)
{
	return &server->scenario;
}

void server_see(struct server_for_programs *server, const struct step *step)
{
	if (step->verb == VERB_HEAL || step->server)
		server_ways_change(server->ways, server->index, &server->scenario.network, step);
}

struct network_way server_way(const struct server_for_programs *server, uint32_t from, uint32_t to)
{
	bool is_to = to == server->index;

	return server_way_now(&server->ways[is_to ? from : to], is_to ? TO_SERVER : FROM_SERVER,
			      &server->scenario.network);
}
