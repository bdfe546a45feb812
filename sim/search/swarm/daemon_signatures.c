#include "sim/search/swarm/daemon_signatures.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/world/real/real_daemons.h"

#define AT_REST 2u /* kinds: the token, and what looks for other rings */

/* After so many datagrams the node has said all: then come only the two kinds that a ring at rest sends. 0: there were no more. */
static uint32_t last_news(const char *line)
{
	uint32_t latest[AT_REST + 1] = {0};

	while (*line) {
		uint32_t number;

		(void)next_number(&line); /* its size */
		number = (uint32_t)next_number(&line);
		for (uint32_t i = 0; i <= AT_REST; i++)
			if (number > latest[i]) {
				uint32_t later = latest[i];

				latest[i] = number;
				number = later;
			}
	}
	return latest[AT_REST];
}

/* "sent STEP SIZE NUMBER…": told as that step generations, of the one before */
static void take_sent(const char *line, uint32_t step, uint64_t return_of, struct discoveries *discoveries)
{
	uint64_t signature[] = {return_of, 0};

	if (!next_word_is(&line, "sent") || next_number(&line) != step + 1)
		return;
	signature[1] = last_news(line);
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
		char *line;

		if (input->kind != IN_CLIENT_MESSAGE || input->node != node || input->client != CLIENT_MONITOR)
			continue;
		line = strndup(input->data, input->size);
		ALWAYS_GETS(line != NULL);
		take_sent(line, step, (uint64_t)node << 32 | failure, discoveries);
		free(line);
	}
}
