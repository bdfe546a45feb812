/* Hashes what determines a quorum server's future behaviour, so that searches recognize states they have seen. */
#include "sim/world/qnetd/clients.h"

static uint32_t casts_vote(const struct qnetd_client *client)
{
	return client->casts == QNETD_ACK || client->casts == QNETD_NACK ? client->casts : QNETD_NONE;
}

static uint64_t mix(uint64_t hash, uint64_t value)
{
	hash = (hash ^ value) * UINT64_C(0x9e3779b97f4a7c15);
	return hash ^ hash >> 29;
}

/* A ring is identified by the first client that reports it. */
uint64_t qnetd_hash(const struct qnetd *server)
{
	uint64_t hash = 1;

	for (uint32_t i = 0; i < QNETD_WORDS; i++)
		hash = mix(hash, server->chosen.words[i]);
	for (uint32_t node = 0; node < server->node_count; node++) {
		const struct qnetd_client *client = &server->clients[node];
		uint32_t first = 0;

		hash = mix(hash, client->connected);
		if (!client->connected)
			continue;
		while (!server->clients[first].connected || server->clients[first].told.ring != client->told.ring)
			first++;
		hash = mix(mix(hash, first), client->told.heuristics);
		for (uint32_t i = 0; i < QNETD_WORDS; i++)
			hash = mix(hash, client->told.members.words[i]);
		hash = mix(hash, casts_vote(client) * 8u + client->last);
	}
	return hash;
}
