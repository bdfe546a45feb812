#include "sim/world/services/cmap_map.h"

#include <string.h>

struct cmap_entry {              /* in the pool */
	uint64_t runtime_digest; /* of the value that the daemon last set; 0: not a runtime key */
	uint32_t next;           /* in strcmp() order */
	uint32_t type;           /* 0: a runtime key that a client has deleted */
	uint32_t size;
	uint32_t name_size; /* including the final NUL */
			    /* followed by the name, then the value */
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

/* The link to the first entry that is not less than `key`. */
static uint32_t *find_link(const struct world *world, uint32_t node, const char *key)
{
	uint32_t *link = &cmap_node(world, node)->first;

	while (*link && strcmp(name_of(entry_at(world, *link)), key) < 0)
		link = &entry_at(world, *link)->next;
	return link;
}

static struct cmap_entry *find_entry(const struct world *world, uint32_t node, const char *key)
{
	uint32_t reference = *find_link(world, node, key);
	struct cmap_entry *entry = reference ? entry_at(world, reference) : NULL;

	return entry && strcmp(name_of(entry), key) == 0 ? entry : NULL;
}

struct value map_get(const struct world *world, uint32_t node, const char *key)
{
	struct cmap_entry *entry = find_entry(world, node, key);

	return entry ? value_of(entry) : (struct value){0};
}

bool map_next(const struct world *world, uint32_t node, const char *after, const char *prefix, char key[KEY_SIZE],
	      struct value *value)
{
	const char *from = strcmp(after, prefix) > 0 ? after : prefix;
	uint32_t reference = *find_link(world, node, from);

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

/* Reserves pool space for one more entry. */
static void reserve(struct world *world, size_t value_size)
{
	world_reserve(world, 0, 2 * (sizeof(struct cmap_entry) + KEY_SIZE + value_size));
}

static void free_entry(struct world *world, uint32_t reference)
{
	pool_free(world, reference, bytes_of(entry_at(world, reference)));
}

static void unlink_entry(struct world *world, uint32_t node, uint32_t *link, bool notify)
{
	uint32_t reference = *link;
	struct cmap_entry *entry = entry_at(world, reference);

	*link = entry->next;
	if (entry->type && notify)
		trackers_notify(world, node, name_of(entry), value_of(entry), (struct value){0}, MATCH_BOTH);
	free_entry(world, reference);
}

/* Inserts or replaces the entry at `link`, which is find_link() of the key. */
static void insert_entry(struct world *world, uint32_t node, uint32_t *link, const char *key, struct value value,
			 uint64_t runtime_digest, bool notify)
{
	uint32_t name_size = (uint32_t)strlen(key) + 1, before = *link;
	uint32_t reference = pool_take(world, sizeof(struct cmap_entry) + name_size + value.size);
	struct cmap_entry *entry = entry_at(world, reference);
	bool exists = before && strcmp(name_of(entry_at(world, before)), key) == 0;

	*entry = (struct cmap_entry){.runtime_digest = runtime_digest,
				     .next = before,
				     .type = value.type,
				     .size = value.size,
				     .name_size = name_size};
	memcpy(name_of(entry), key, name_size);
	if (value.size)
		memcpy(name_of(entry) + name_size, value.bytes, value.size);
	*link = reference;
	if (exists)
		entry->next = entry_at(world, before)->next;
	if (notify)
		trackers_notify(world, node, key, exists ? value_of(entry_at(world, before)) : (struct value){0},
				value_of(entry), MATCH_BOTH);
	if (exists)
		free_entry(world, before);
}

static void set_entry(struct world *world, uint32_t node, const char *key, struct value value, bool notify)
{
	const struct cmap_entry *before;

	reserve(world, value.size);
	before = find_entry(world, node, key);
	insert_entry(world, node, find_link(world, node, key), key, value, before ? before->runtime_digest : 0,
		     notify);
}

static void delete_entry(struct world *world, uint32_t node, const char *key, bool notify)
{
	const struct cmap_entry *entry;

	reserve(world, 0);
	entry = find_entry(world, node, key);
	if (!entry || !entry->type)
		return;
	if (entry->runtime_digest)
		insert_entry(world, node, find_link(world, node, key), key, (struct value){0}, entry->runtime_digest,
			     notify);
	else
		unlink_entry(world, node, find_link(world, node, key), notify);
}

void map_set(struct world *world, uint32_t node, const char *key, struct value value)
{
	set_entry(world, node, key, value, true);
}

void map_set_key(struct world *world, uint32_t node, const struct cmap_key *key)
{
	set_entry(world, node, key->name, (struct value){key->type, key->size, key->bytes}, true);
}

void map_delete(struct world *world, uint32_t node, const char *key)
{
	delete_entry(world, node, key, true);
}

void map_set_quietly(struct world *world, uint32_t node, const char *key, struct value value)
{
	set_entry(world, node, key, value, false);
}

void map_delete_quietly(struct world *world, uint32_t node, const char *key)
{
	delete_entry(world, node, key, false);
}

/* ---- runtime keys ---- */

#define DIGEST_STALE 1u /* no value has this digest */

static uint64_t digest_of(const struct cmap_key *key)
{
	uint64_t digest = XXH3_64bits_withSeed(key->bytes, key->size, key->type);

	return digest > DIGEST_STALE ? digest : digest + 2;
}

/* Advances to the first key not less than `key` (NULL: to the end), deleting the runtime keys on the way. */
static uint32_t *drop_runtime_until(struct world *world, uint32_t node, uint32_t *link, const char *key)
{
	while (*link && (!key || strcmp(name_of(entry_at(world, *link)), key) < 0)) {
		if (entry_at(world, *link)->runtime_digest)
			unlink_entry(world, node, link, true);
		else
			link = &entry_at(world, *link)->next;
	}
	return link;
}

void map_update_runtime(struct world *world, uint32_t node, const struct key_list *runtime)
{
	size_t bytes = 0;
	uint32_t *link;

	for (uint32_t i = 0; i < runtime->count; i++)
		bytes += sizeof(struct cmap_entry) + strlen(runtime->keys[i].name) + 1 + runtime->keys[i].size;
	world_reserve(world, 0, 2 * bytes + 32 * (size_t)runtime->count);
	link = &cmap_node(world, node)->first;
	for (uint32_t i = 0; i < runtime->count; i++) {
		const struct cmap_key *key = &runtime->keys[i];
		uint64_t digest = digest_of(key);
		const struct cmap_entry *entry;

		link = drop_runtime_until(world, node, link, key->name);
		entry = *link ? entry_at(world, *link) : NULL;
		if (!entry || entry->runtime_digest != digest ||
		    strcmp(name_of(entry_at(world, *link)), key->name) != 0)
			insert_entry(world, node, link, key->name, (struct value){key->type, key->size, key->bytes},
				     digest, true);
		link = &entry_at(world, *link)->next;
	}
	drop_runtime_until(world, node, link, NULL);
}

void map_force_update(struct world *world, uint32_t node, const char *key)
{
	struct cmap_entry *entry = find_entry(world, node, key);

	if (entry && entry->runtime_digest)
		entry->runtime_digest = DIGEST_STALE;
}

void map_clear(struct world *world, uint32_t node)
{
	while (cmap_node(world, node)->first) {
		uint32_t reference = cmap_node(world, node)->first;

		cmap_node(world, node)->first = entry_at(world, reference)->next;
		free_entry(world, reference);
	}
}
