/* The iterators of cmap connections. Errors are of type cs_error_t. Opening, moving and closing one may move the block. */
#ifndef SIM_WORLD_SERVICES_CMAP_ITERATORS_H
#define SIM_WORLD_SERVICES_CMAP_ITERATORS_H

#include "sim/world/services/cmap_map.h"

/* The map that a connection has chosen shares connection.state with its iterators. */
bool uses_stats_map(const struct world *world, uint32_t connection);
void use_stats_map(struct world *world, uint32_t connection, bool uses);

/* Returns its handle. */
uint32_t iterator_open(struct world *world, uint32_t connection, const char *prefix);
/* Of the value, only the type and the size are valid. */
int iterator_next(struct world *world, uint32_t connection, uint64_t handle, char key[KEY_SIZE], struct value *value);
int iterator_close(struct world *world, uint32_t connection, uint64_t handle);
void iterators_close(struct world *world, uint32_t connection);
/* The same when the daemon has gone. */
void iterators_free(struct world *world, uint32_t connection);
/* True: an iterator stands on the key. It stays in the map then, and is deleted when the last one moves on. */
bool iterators_defer_delete(struct world *world, uint32_t node, const char *key);

#endif
