#include "sim/world/services/cmap_iterators.h"

#include <string.h>

#define ERR_NO_MORE_KEYS 27

struct cmap_iterator { /* in the pool */
	uint32_t next;
	uint32_t handle;
	uint32_t has_ended;
	uint32_t deletes_last; /* see iterators_defer_delete() */
	char prefix[KEY_SIZE];
	char last[KEY_SIZE]; /* it continues from this name, because keys may be added or deleted in between */
};

static struct cmap_iterator *iterator_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

static uint32_t first_iterator(const struct world *world, uint32_t connection)
{
	return connection_of(world, connection)->state >> 1;
}

static void set_first_iterator(struct world *world, uint32_t connection, uint32_t reference)
{
	connection_of(world, connection)->state = reference << 1 | uses_stats_map(world, connection);
}

bool uses_stats_map(const struct world *world, uint32_t connection)
{
	return connection_of(world, connection)->state & 1;
}

void use_stats_map(struct world *world, uint32_t connection, bool uses)
{
	connection_of(world, connection)->state = first_iterator(world, connection) << 1 | uses;
}

/* ---- the key that an iterator stands on ---- */

bool iterators_defer_delete(struct world *world, uint32_t node, const char *key)
{
	EACH_CONNECTION(connection, world, SERVICE_CMAP, node)
		for (uint32_t i = first_iterator(world, connection); i; i = iterator_at(world, i)->next) {
			if (uses_stats_map(world, connection) || strcmp(iterator_at(world, i)->last, key) != 0)
				continue;
			iterator_at(world, i)->deletes_last = 1;
			return true;
		}
	return false;
}

static void move_to(struct world *world, uint32_t connection, uint32_t reference, const char *key)
{
	const uint32_t node = connection_of(world, connection)->node;
	const struct cmap_iterator before = *iterator_at(world, reference);

	strcpy(iterator_at(world, reference)->last, key);
	iterator_at(world, reference)->deletes_last = 0;
	if (before.deletes_last && map_get(world, node, before.last).type &&
	    !iterators_defer_delete(world, node, before.last))
		cmap_change(world, node, before.last, (struct value){0});
}

/* ---- requests ---- */

uint32_t iterator_open(struct world *world, uint32_t connection, const char *prefix)
{
	struct cmap_iterator *iterator;
	uint32_t reference;

	world_reserve(world, 0, 2 * sizeof *iterator);
	reference = pool_take(world, sizeof *iterator);
	iterator = iterator_at(world, reference);
	iterator->next = first_iterator(world, connection);
	iterator->handle = ++cmap_node(world, connection_of(world, connection)->node)->last_handle;
	strcpy(iterator->prefix, prefix);
	set_first_iterator(world, connection, reference);
	return iterator->handle;
}

/* Returns the iterator's pool reference, or 0. Sets *before to its predecessor in the list, or 0. */
static uint32_t find_iterator(const struct world *world, uint32_t connection, uint64_t handle, uint32_t *before)
{
	uint32_t reference = first_iterator(world, connection);

	*before = 0;
	while (reference && iterator_at(world, reference)->handle != handle) {
		*before = reference;
		reference = iterator_at(world, reference)->next;
	}
	return reference;
}

static bool next_key(const struct world *world, uint32_t connection, const struct cmap_iterator *iterator,
		     char key[KEY_SIZE], struct value *value)
{
	uint32_t node = connection_of(world, connection)->node;
	struct cmap_key statistic;

	if (!uses_stats_map(world, connection))
		return map_next(world, node, iterator->last, iterator->prefix, key, value);
	if (!stats_next(world, node, iterator->last, iterator->prefix, &statistic))
		return false;
	strcpy(key, statistic.name);
	*value = (struct value){.type = statistic.type, .size = statistic.size};
	return true;
}

int iterator_next(struct world *world, uint32_t connection, uint64_t handle, char key[KEY_SIZE], struct value *value)
{
	uint32_t before;
	const uint32_t reference = find_iterator(world, connection, handle, &before);
	struct cmap_iterator *iterator = reference ? iterator_at(world, reference) : NULL;
	bool has_ended;

	if (!iterator)
		return VQ_ERR_BAD_HANDLE;
	has_ended = iterator->has_ended || !next_key(world, connection, iterator, key, value);
	iterator->has_ended = has_ended;
	move_to(world, connection, reference, has_ended ? "" : key);
	return has_ended ? ERR_NO_MORE_KEYS : VQ_OK;
}

int iterator_close(struct world *world, uint32_t connection, uint64_t handle)
{
	uint32_t before;
	const uint32_t reference = find_iterator(world, connection, handle, &before);

	if (!reference)
		return VQ_ERR_BAD_HANDLE;
	move_to(world, connection, reference, "");
	if (before)
		iterator_at(world, before)->next = iterator_at(world, reference)->next;
	else
		set_first_iterator(world, connection, iterator_at(world, reference)->next);
	pool_free(world, reference, sizeof(struct cmap_iterator));
	return VQ_OK;
}

void iterators_close(struct world *world, uint32_t connection)
{
	while (first_iterator(world, connection))
		(void)iterator_close(world, connection,
				     iterator_at(world, first_iterator(world, connection))->handle);
	use_stats_map(world, connection, false);
}

void iterators_free(struct world *world, uint32_t connection)
{
	for (uint32_t i = first_iterator(world, connection), next; i; i = next) {
		next = iterator_at(world, i)->next;
		pool_free(world, i, sizeof(struct cmap_iterator));
	}
	connection_of(world, connection)->state = 0;
}
