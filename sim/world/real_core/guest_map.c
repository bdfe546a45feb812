#include "sim/world/real_core/guest_map.h"

#include <errno.h>
#include <string.h>

#include "sim/world/real_core/guest.h"

#define RECENT_KEYS 13u

enum { MAP_DELETED = 1, MAP_REPLACED = 2, MAP_INSERTED = 4, MAP_RECURSIVE = 8, MAP_FREE = 16 };

struct guest_map_entry {
	const char *key;
	void *value;
};

struct guest_map_tracker {
	struct guest_map_tracker *next;
	guest_map_callback *callback;
	void *data;
	uint32_t events; /* 0: it was removed */
	size_t key_length;
	char key[];
};

struct guest_map {
	struct guest_map_entry *entries; /* sorted */
	size_t count, last_position;
	struct guest_map_tracker *trackers;
	bool is_muted;
	size_t recent
		[RECENT_KEYS]; /* positions, by the key's address: votequorum sets the same few keys all the time */
};

struct guest_map_iterator {
	struct guest_map *map;
	char *prefix, *last_key;
};

struct guest_map *guest_map_create(void)
{
	return guest_calloc(1, sizeof(struct guest_map));
}

/* The position of the key, or of the next larger one. Mostly it is the last one, or next to that. */
static size_t position_of(struct guest_map *map, const char *key, bool *is_found)
{
	size_t low = 0, high = map->count, middle = map->last_position;

	*is_found = false;
	for (uint32_t tries = 0; low < high; tries++) {
		int order;

		if (tries > 1 || middle < low || middle >= high)
			middle = low + (high - low) / 2;
		order = strcmp(map->entries[middle].key, key);
		*is_found = order == 0;
		if (*is_found)
			return map->last_position = middle;
		if (order < 0)
			low = ++middle;
		else
			high = middle--;
	}
	return map->last_position = low;
}

void *guest_map_get(struct guest_map *map, const char *key)
{
	size_t *at = &map->recent[(uintptr_t)key % RECENT_KEYS];
	bool is_found = *at < map->count && strcmp(map->entries[*at].key, key) == 0;

	if (!is_found)
		*at = position_of(map, key, &is_found);
	return is_found ? map->entries[*at].value : NULL;
}

/* ---- changes ---- */

static bool is_tracked(const struct guest_map_tracker *tracker, const char *key)
{
	return (!tracker->key_length || *key == *tracker->key) &&
	       strncmp(key, tracker->key, tracker->key_length) == 0 &&
	       (tracker->events & MAP_RECURSIVE || !key[tracker->key_length]);
}

static void notify(const struct guest_map *map, uint32_t event, const char *key, void *old_value, void *value)
{
	const struct guest_map_tracker *tracker;

	for (tracker = map->trackers; tracker && !map->is_muted; tracker = tracker->next)
		if (tracker->events & event && is_tracked(tracker, key))
			tracker->callback(event, key, old_value, value, tracker->data);
	for (tracker = map->trackers; tracker && event != MAP_INSERTED; tracker = tracker->next)
		if (tracker->events & MAP_FREE)
			tracker->callback(MAP_FREE, key, old_value, value, tracker->data);
}

void guest_map_put(struct guest_map *map, const char *key, void *value)
{
	bool is_found;
	const size_t at = position_of(map, key, &is_found);
	struct guest_map_entry old = {key, NULL};

	if (is_found) {
		old = map->entries[at];
	} else {
		map->entries = guest_realloc(map->entries, (map->count + 1) * sizeof old);
		memmove(map->entries + at + 1, map->entries + at, (map->count++ - at) * sizeof old);
	}
	map->entries[at] = (struct guest_map_entry){key, value};
	notify(map, is_found ? MAP_REPLACED : MAP_INSERTED, old.key, old.value, value);
}

int32_t guest_map_remove(struct guest_map *map, const char *key)
{
	bool is_found;
	const size_t at = position_of(map, key, &is_found);
	struct guest_map_entry old;

	if (!is_found)
		return false;
	old = map->entries[at];
	memmove(map->entries + at, map->entries + at + 1, (--map->count - at) * sizeof old);
	notify(map, MAP_DELETED, old.key, old.value, NULL);
	return true;
}

/* ---- iterators ---- */

struct guest_map_iterator *guest_map_iterate_prefix(struct guest_map *map, const char *prefix)
{
	struct guest_map_iterator *iterator = guest_malloc(sizeof *iterator);

	*iterator = (struct guest_map_iterator){.map = map, .prefix = guest_strdup(prefix ? prefix : "")};
	return iterator;
}

struct guest_map_iterator *guest_map_iterate(struct guest_map *map)
{
	return guest_map_iterate_prefix(map, NULL);
}

const char *guest_map_next(struct guest_map_iterator *iterator, void **value)
{
	struct guest_map *map = iterator->map;
	bool is_found;
	size_t at = position_of(map, iterator->last_key ? iterator->last_key : iterator->prefix, &is_found);

	at += is_found && iterator->last_key;
	if (at == map->count || strncmp(map->entries[at].key, iterator->prefix, strlen(iterator->prefix)) != 0)
		return NULL;
	guest_free(iterator->last_key);
	iterator->last_key = guest_strdup(map->entries[at].key);
	*value = map->entries[at].value;
	return map->entries[at].key;
}

void guest_map_iterator_free(struct guest_map_iterator *iterator)
{
	guest_free(iterator->last_key);
	guest_free(iterator->prefix);
	guest_free(iterator);
}

/* ---- trackers ---- */

int32_t guest_map_track(struct guest_map *map, const char *key, guest_map_callback *callback, int32_t events,
			void *data)
{
	const size_t length = key ? strlen(key) : 0;
	struct guest_map_tracker *tracker = guest_calloc(1, sizeof *tracker + length + 1);

	*tracker = (struct guest_map_tracker){map->trackers, callback, data, (uint32_t)events, length};
	if (key)
		memcpy(tracker->key, key, length + 1);
	map->trackers = tracker;
	return 0;
}

/* The tracker stays in the list, which may be in use. */
int32_t guest_map_untrack(struct guest_map *map, const char *key, guest_map_callback *callback, int32_t events,
			  void *data)
{
	for (struct guest_map_tracker *tracker = map->trackers; tracker; tracker = tracker->next) {
		if (tracker->callback != callback || tracker->data != data || tracker->events != (uint32_t)events ||
		    strcmp(tracker->key, key ? key : "") != 0)
			continue;
		tracker->events = 0;
		return 0;
	}
	return -ENOENT;
}

void guest_map_mute(struct guest_map *map, int is_muted)
{
	map->is_muted = is_muted;
}
