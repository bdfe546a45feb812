/*
 * A scenario client represents each connection to libvotequorum or libquorum, so observers see its calls, replies and
 * callbacks like any other's. An event counts as a callback when it is sent; OBSERVE_READ follows when it is read.
 */
#include "sim/world/services/services.h"

enum client_library connection_library(const struct connection *connection)
{
	static const enum client_library libraries[SERVICE_COUNT] = {[SERVICE_CMAP] = LIBRARY_CMAP,
								     [SERVICE_CFG] = LIBRARY_CFG,
								     [SERVICE_CPG] = LIBRARY_CPG,
								     [SERVICE_QUORUM] = LIBRARY_QUORUM,
								     [SERVICE_VOTEQUORUM] = LIBRARY_VOTEQUORUM};

	return libraries[connection->service];
}

bool connection_take_client(struct world *world, uint32_t number)
{
	const struct connection *connection = connection_of(world, number);

	for (uint32_t i = 0; i < world->client_count; i++) {
		const struct scenario_client *client = &world->scenario->clients[i];

		if (!client->real || client->node != connection->node ||
		    client->library != connection_library(connection) || client_of(world, i)->phase == CLIENT_OPEN)
			continue;
		connection_bind_client(world, number, i);
		client_of(world, i)->phase = CLIENT_OPEN;
		client_of(world, i)->boots = node_of(world, connection->node)->boots;
		return true;
	}
	return false;
}

void connection_observe(struct world *world, uint32_t number, struct observation observation)
{
	const struct connection *connection = connection_of(world, number);

	if (connection->client == NONE)
		return;
	observation.node = connection->node;
	observation.client = connection->client;
	observation.program_plus_one = connection->program_plus_one;
	observation.process = connection->process;
	observe(world, &observation);
}

void connection_observe_call(struct world *world, uint32_t connection, enum verb verb,
			     const struct vq_request *request)
{
	connection_observe(world, connection,
			   (struct observation){.kind = OBSERVE_CALL, .verb = verb, .request = request});
}

void connection_observe_result(struct world *world, uint32_t connection, enum verb verb, int error)
{
	connection_observe(world, connection,
			   (struct observation){.kind = OBSERVE_REPLY, .verb = verb, .number = (uint64_t)error});
}

void connection_observe_request(struct world *world, uint32_t number, const struct request_event *request)
{
	const struct connection *connection = connection_of(world, number);

	observe(world, &(struct observation){.kind = OBSERVE_REQUEST,
					     .node = connection->node,
					     .client = NONE,
					     .context = connection->program_plus_one - 1,
					     .process = connection->process,
					     .data = request});
}

void connection_observe_phase(struct world *world, uint32_t number, struct request_event request)
{
	const struct connection *connection = connection_of(world, number);

	request.library = connection_library(connection);
	request.connection = number;
	if (connection->program_plus_one && request.library > LIBRARY_QUORUM)
		connection_observe_request(world, number, &request);
}
