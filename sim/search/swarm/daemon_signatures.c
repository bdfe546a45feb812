#include "sim/search/swarm/daemon_signatures.h"

#include "sim/base/xxhash.h"
#include "sim/world/real/client_protocol.h"

#define AT_REST 2u /* kinds: the token, and what looks for other rings */

/* After so many datagrams the node has said all: then come only the two kinds that a ring at rest sends. 0: there were no more. */
static uint32_t last_news(const struct real_message *sent)
{
	uint32_t latest[AT_REST + 1] = {0};

	for (uint32_t kind = 0; kind < sent->count; kind++) {
		uint32_t number = sent->datagrams[kind].number;

		for (uint32_t i = 0; i <= AT_REST; i++)
			if (number > latest[i]) {
				uint32_t later = latest[i];

				latest[i] = number;
				number = later;
			}
	}
	return latest[AT_REST];
}

/* REAL_MSG_SENT arrives at the start of a step, and is about the previous one. */
static void take_sent(const struct real_message *message, uint32_t step, uint64_t return_of,
		      struct discoveries *discoveries)
{
	uint64_t signature[] = {return_of, 0};

	if (message->kind != REAL_MSG_SENT || message->step != step + 1)
		return;
	signature[1] = last_news(message);
	if (signature[1] > RUN_EVENTS_MAX)
		signature[1] = RUN_EVENTS_MAX;
	if (signature[1])
		discoveries_add(discoveries,
				(struct discovery){XXH3_64bits(signature, sizeof signature) % SIGNATURE_COUNT,
						   (uint32_t)signature[1], 0});
}

void daemon_signature_add(const struct inputs *inputs, uint32_t node, uint32_t step, uint32_t failure,
			  struct discoveries *discoveries)
{
	for (uint32_t i = 0; i < inputs->count; i++) {
		const struct incoming *input = &inputs->entries[i].incoming;
		struct real_message message;

		if (input->kind != IN_CLIENT_MESSAGE || input->node != node || input->client != CLIENT_MONITOR)
			continue;
		real_message_parse(&message, input->data, input->size);
		take_sent(&message, step, (uint64_t)node << 32 | failure, discoveries);
	}
}
