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
	struct wire_peer known = {0};
	uint32_t reference;

	world_reserve(world, 0, 2 * sizeof *counts);
	reference = pool_take(world, sizeof *counts);
	connection_of(world, connection)->counts = reference;
	counts = connection_counts(world, connection);
	if (size)
		memcpy(&known, peer, size < sizeof known ? size : sizeof known);
	*counts = (struct connection_counts){.serial = serial, .pid = known.pid, .uid = known.uid, .gid = known.gid};
	memcpy(counts->program, known.name, sizeof known.name);
}

void counts_end(struct world *world, uint32_t connection)
{
	pool_free(world, connection_of(world, connection)->counts, sizeof(struct connection_counts));
	connection_of(world, connection)->counts = 0;
}
