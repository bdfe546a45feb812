#include "sim/world/services/cmap_map.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

struct cmap_entry {    /* in the pool */
	uint64_t own;  /* digest of the value by which the daemon tells how it is; 0: the key is another */
	uint32_t next; /* by the bytes of their names */
	uint32_t type; /* 0: a program has deleted a key of the daemon's */
	uint32_t size;
	uint32_t name_size; /* its final zero included */
			    /* name, then value */
};

static struct cmap_entry *entry_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

static char *name_of(struct cmap_entry *entry)
{
	return (char *)(entry + 1);
}

static size_t bytes_of(const struct cmap_entry *entry)
{
	return sizeof *entry + entry->name_size + entry->size;
}

static struct value value_of(struct cmap_entry *entry)
{
	return (struct value){entry->type, entry->size, name_of(entry) + entry->name_size};
}

/* Where the reference to the first entry at or behind `key` stands. */
static uint32_t *place_of(const struct world *world, uint32_t node, const char *key)
{
	uint32_t *place = &cmap_node(world, node)->first;

	while (*place && strcmp(name_of(entry_at(world, *place)), key) < 0)
		place = &entry_at(world, *place)->next;
	return place;
}

static struct cmap_entry *find_entry(const struct world *world, uint32_t node, const char *key)
{
	uint32_t reference = *place_of(world, node, key);
	struct cmap_entry *entry = reference ? entry_at(world, reference) : NULL;

	return entry && strcmp(name_of(entry), key) == 0 ? entry : NULL;
}

struct value map_get(const struct world *world, uint32_t node, const char *key)
{
	struct cmap_entry *entry = find_entry(world, node, key);

	return entry ? value_of(entry) : (struct value){0};
}

bool map_next(const struct world *world, uint32_t node, const char *after, const char *prefix, char key[KEY_ROOM],
	      struct value *value)
{
	const char *from = strcmp(after, prefix) > 0 ? after : prefix;
	uint32_t reference = *place_of(world, node, from);

	for (; reference; reference = entry_at(world, reference)->next) {
		struct cmap_entry *entry = entry_at(world, reference);

		if (strncmp(name_of(entry), prefix, strlen(prefix)) != 0)
			return false;
		if (!entry->type || strcmp(name_of(entry), after) == 0)
			continue;
		memcpy(key, name_of(entry), entry->name_size);
		*value = value_of(entry);
		return true;
	}
	return false;
}

/* ---- changes ---- */

/* There is room for one more value. */
static void reserve(struct world *world, size_t value_size)
{
	world_reserve(world, 0, 2 * (sizeof(struct cmap_entry) + KEY_ROOM + value_size));
}

static void free_entry(struct world *world, uint32_t reference)
{
	pool_free(world, reference, bytes_of(entry_at(world, reference)));
}

static void take_out(struct world *world, uint32_t node, uint32_t *place, bool tells)
{
	uint32_t reference = *place;
	struct cmap_entry *entry = entry_at(world, reference);

	*place = entry->next;
	if (entry->type && tells)
		tracks_tell(world, node, name_of(entry), value_of(entry), (struct value){0}, OF_BOTH);
	free_entry(world, reference);
}

/* `place` is where the key stands, or is to stand. What it had before is told, too. */
static void put_in(struct world *world, uint32_t node, uint32_t *place, const char *key, struct value value,
		   uint64_t own, bool tells)
{
	uint32_t name_size = (uint32_t)strlen(key) + 1, before = *place;
	uint32_t reference = pool_take(world, sizeof(struct cmap_entry) + name_size + value.size);
	struct cmap_entry *entry = entry_at(world, reference);
	bool is_there = before && strcmp(name_of(entry_at(world, before)), key) == 0;

	*entry = (struct cmap_entry){
		.own = own, .next = before, .type = value.type, .size = value.size, .name_size = name_size};
	memcpy(name_of(entry), key, name_size);
	if (value.size)
		memcpy(name_of(entry) + name_size, value.bytes, value.size);
	*place = reference;
	if (is_there)
		entry->next = entry_at(world, before)->next;
	if (tells)
		tracks_tell(world, node, key, is_there ? value_of(entry_at(world, before)) : (struct value){0},
			    value_of(entry), OF_BOTH);
	if (is_there)
		free_entry(world, before);
}

static void set_entry(struct world *world, uint32_t node, const char *key, struct value value, bool tells)
{
	const struct cmap_entry *before;

	reserve(world, value.size);
	before = find_entry(world, node, key);
	put_in(world, node, place_of(world, node, key), key, value, before ? before->own : 0, tells);
}

static void delete (struct world *world, uint32_t node, const char *key, bool tells)
{
	const struct cmap_entry *entry;

	reserve(world, 0);
	entry = find_entry(world, node, key);
	if (!entry || !entry->type)
		return;
	if (entry->own)
		put_in(world, node, place_of(world, node, key), key, (struct value){0}, entry->own, tells);
	else
		take_out(world, node, place_of(world, node, key), tells);
}

void map_set(struct world *world, uint32_t node, const char *key, struct value value)
{
	set_entry(world, node, key, value, true);
}

void map_set_own(struct world *world, uint32_t node, const struct own_key *key)
{
	set_entry(world, node, key->name, (struct value){key->type, key->size, key->bytes}, true);
}

void map_delete(struct world *world, uint32_t node, const char *key)
{
	delete (world, node, key, true);
}

void map_put(struct world *world, uint32_t node, const char *key, struct value value)
{
	set_entry(world, node, key, value, false);
}

void map_drop(struct world *world, uint32_t node, const char *key)
{
	delete (world, node, key, false);
}

/* ---- the daemon's own keys ---- */

#define TAKEN_BACK 1u /* no value has this digest */

static uint64_t digest_of(const struct own_key *own)
{
	uint64_t digest = XXH3_64bits_withSeed(own->bytes, own->size, own->type);

	return digest > TAKEN_BACK ? digest : digest + 2;
}

/* Goes on to the first key at or behind `key` (NULL: to the end); the daemon's own on the way are no more. */
static uint32_t *drop_until(struct world *world, uint32_t node, uint32_t *place, const char *key)
{
	while (*place && (!key || strcmp(name_of(entry_at(world, *place)), key) < 0)) {
		if (entry_at(world, *place)->own)
			take_out(world, node, place, true);
		else
			place = &entry_at(world, *place)->next;
	}
	return place;
}

void map_renew(struct world *world, uint32_t node, const struct key_list *own)
{
	size_t bytes = 0;
	uint32_t *place;

	for (uint32_t i = 0; i < own->count; i++)
		bytes += sizeof(struct cmap_entry) + strlen(own->keys[i].name) + 1 + own->keys[i].size;
	world_reserve(world, 0, 2 * bytes + 32 * (size_t)own->count);
	place = &cmap_node(world, node)->first;
	for (uint32_t i = 0; i < own->count; i++) {
		const struct own_key *key = &own->keys[i];
		uint64_t digest = digest_of(key);
		const struct cmap_entry *entry;

		place = drop_until(world, node, place, key->name);
		entry = *place ? entry_at(world, *place) : NULL;
		if (!entry || entry->own != digest || strcmp(name_of(entry_at(world, *place)), key->name) != 0)
			put_in(world, node, place, key->name, (struct value){key->type, key->size, key->bytes},
			       digest, true);
		place = &entry_at(world, *place)->next;
	}
	drop_until(world, node, place, NULL);
}

void map_take_back(struct world *world, uint32_t node, const char *key)
{
	struct cmap_entry *entry = find_entry(world, node, key);

	if (entry && entry->own)
		entry->own = TAKEN_BACK;
}

void map_forget(struct world *world, uint32_t node)
{
	while (cmap_node(world, node)->first) {
		uint32_t reference = cmap_node(world, node)->first;

		cmap_node(world, node)->first = entry_at(world, reference)->next;
		free_entry(world, reference);
	}
}
