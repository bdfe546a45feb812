/* Each connection's client process and message counters, for stats.ipcs.*. */
#include <string.h>

#include "sim/world/services/services.h"
#include "sim/world/services/wire.h"

struct connection_counts *connection_counts(const struct world *world, uint32_t connection)
{
	return pool_at(world, connection_of(world, connection)->counts);
}

void counts_begin(struct world *world, uint32_t connection, uint32_t serial, const void *peer, size_t size)
{
	struct connection_counts *counts;
	uint32_t reference;

	world_reserve(world, 0, 2 * sizeof *counts);
	reference = pool_take(world, sizeof *counts);
	connection_of(world, connection)->counts = reference;
	counts = connection_counts(world, connection);
	*counts = (struct connection_counts){.serial = serial};
	if (size <= WIRE_PEER_PID_SIZE)
		return;
	counts->pid = wire_u32(peer, 0);
	size -= WIRE_PEER_PID_SIZE;
	memcpy(counts->program, (const char *)peer + WIRE_PEER_PID_SIZE,
	       size < sizeof counts->program ? size : sizeof counts->program - 1);
}

void counts_end(struct world *world, uint32_t connection)
{
	pool_free(world, connection_of(world, connection)->counts, sizeof(struct connection_counts));
	connection_of(world, connection)->counts = 0;
}
