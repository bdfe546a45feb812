#include "sim/search/swarm/edge_signatures.h"

void edge_signatures_add(const struct code_edges *edges, const uint32_t *steps_after, uint32_t event_count,
			 struct discoveries *discoveries)
{
	uint32_t events = 0;

	for (uint32_t i = 0; i < edges->count; i++) {
		while (events < event_count && steps_after[events] < edges->list[i].steps_begun)
			events++;
		discoveries_add(discoveries, (struct discovery){edges->list[i].feature % SIGNATURE_COUNT, events, 0});
	}
}
