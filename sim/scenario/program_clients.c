#include "sim/scenario/program_clients.h"

#include "sim/scenario/read/keys/read_clients.h"

#include <string.h>

const char *program_declared_name(const struct scenario_program *program)
{
	return program->instance_of ? program->instance_of : program->name;
}

bool program_is_named(const struct scenario_program *program, const char *name)
{
	return program->name && strcmp(program_declared_name(program), name) == 0;
}

static bool stands_for(const struct scenario_client *client, const struct scenario_program *program)
{
	return client->is_program && client->node == program->node && program_is_named(program, client->name);
}

uint32_t client_program_plus_one(const struct scenario *scenario, uint32_t client)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (stands_for(&scenario->clients[client], &scenario->programs[i]))
			return i + 1;
	return 0;
}

uint32_t expected_client(const struct scenario *scenario, uint32_t connection, uint32_t program_plus_one)
{
	for (uint32_t i = 0; program_plus_one && i < scenario->client_count; i++)
		if (stands_for(&scenario->clients[i], &scenario->programs[program_plus_one - 1]))
			return i;
	return connection;
}

const char *client_noun(const struct scenario_client *client)
{
	return strcmp(client->name, CLIENT_DEFAULT_NAME) == 0 ? "the" : "client";
}

const struct library_field library_fields[] = {
	{"context", LIBRARY_VOTEQUORUM, 1u << VQ_NODELIST | 1u << VQ_QUORUM, PATTERN_CONTEXT},
	{"nodes", LIBRARY_VOTEQUORUM, 1u << VQ_QUORUM, PATTERN_NODES | PATTERN_NODES_ORDERED},
	{"joined", LIBRARY_QUORUM, 1u << VQ_NODELIST, PATTERN_JOINED},
	{"left", LIBRARY_QUORUM, 1u << VQ_NODELIST, PATTERN_LEFT},
	{"ring", LIBRARY_QUORUM, 1u << VQ_QUORUM, PATTERN_RING_NODEID | PATTERN_RING_SEQ},
	{"members", LIBRARY_QUORUM, 1u << VQ_QUORUM, PATTERN_MEMBERS},
	{0},
};
