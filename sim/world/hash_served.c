#include "sim/world/hash_served.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/state.h"
#include "sim/base/xxhash.h"

void world_hash_served(const struct world *world, uint64_t hash[2])
{
	XXH3_state_t *state = XXH3_createState();
	struct vq *scratch = malloc(world->core_size);
	XXH128_hash_t digest;

	ALWAYS_GETS(state != NULL && scratch != NULL);
	ALWAYS(world_at_rest(world));
	XXH3_128bits_reset(state);
	for (uint32_t i = 0; i < world->node_count; i++) {
		const struct node_state *node = node_of(world, i);
		const uint32_t seen[] = {node->up, node->group, node->stored_barrier};

		XXH3_128bits_update(state, seen, sizeof seen);
		if (!node->up)
			continue;
		memcpy(scratch, core_of(world, i), world->core_size);
		vq_forget(scratch, false);
		XXH3_128bits_update(state, scratch, world->core_size);
	}
	if (scenario_is_served(world->scenario))
		hash_devices_settled(world, state);
	digest = XXH3_128bits_digest(state);
	XXH3_freeState(state);
	free(scratch);
	hash[0] = digest.low64;
	hash[1] = digest.high64;
}
