#include "sim/search/swarm/daemon_signatures.h"

#include "sim/base/xxhash.h"
#include "sim/world/real/client_protocol.h"

#define IDLE_TYPES 2u /* message types that an idle ring keeps sending: the token, and merge detection */

/* The number of datagrams after which the node sends only the idle types. 0: it sent no other type. */
static uint32_t rejoin_length(const struct real_message *sent)
{
	uint32_t latest[IDLE_TYPES + 1] = {0};

	for (uint32_t kind = 0; kind < sent->count; kind++) {
		uint32_t number = sent->datagrams[kind].number;

		for (uint32_t i = 0; i <= IDLE_TYPES; i++)
			if (number > latest[i]) {
				uint32_t later = latest[i];

				latest[i] = number;
				number = later;
			}
	}
	return latest[IDLE_TYPES];
}

/* REAL_MSG_SENT arrives at the start of a step, and is about the previous one. */
static void add_from_message(const struct real_message *message, uint32_t step, uint64_t node_and_fault,
			     struct discoveries *discoveries)
{
	uint64_t signature[] = {node_and_fault, 0};

	if (message->kind != REAL_MSG_SENT || message->step != step + 1)
		return;
	signature[1] = rejoin_length(message);
	if (signature[1] > RUN_EVENTS_MAX)
		signature[1] = RUN_EVENTS_MAX;
	if (signature[1])
		discoveries_add(discoveries,
				(struct discovery){XXH3_64bits(signature, sizeof signature) % SIGNATURE_COUNT,
						   (uint32_t)signature[1], 0});
}

void daemon_signature_add(const struct inputs *inputs, uint32_t node, uint32_t step, uint32_t fault_kind,
			  struct discoveries *discoveries)
{
	for (uint32_t i = 0; i < inputs->count; i++) {
		const struct incoming *input = &inputs->entries[i].incoming;
		struct real_message message;

		if (input->kind != IN_CLIENT_MESSAGE || input->node != node || input->client != CLIENT_MONITOR)
			continue;
		real_message_parse(&message, input->data, input->size);
		add_from_message(&message, step, (uint64_t)node << 32 | fault_kind, discoveries);
	}
}
