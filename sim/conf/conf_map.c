/* The keys of a corosync.conf by their whole paths: a hash table with open addressing, at most half full. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/conf/conf_map.h"

#define FIRST_ROOM 64u
#define PATH_ROOM 320u

static uint32_t hash_path(const char *path)
{
	uint32_t value = 2166136261u;

	for (; *path != '\0'; path++)
		value = (value ^ (unsigned char)*path) * 16777619u;
	return value;
}

/* Where it stands, or else the free slot where it would. */
static struct conf_value *slot(const struct conf_map *map, const char *path)
{
	uint32_t i = hash_path(path) & (map->room - 1);

	while (map->slots[i].path != NULL && strcmp(map->slots[i].path, path) != 0)
		i = (i + 1) & (map->room - 1);
	return &map->slots[i];
}

static void grow_map(struct reading *reading, struct conf_map *map)
{
	struct conf_map larger = {map->count, map->room == 0 ? FIRST_ROOM : 2 * map->room, NULL};

	larger.slots = take(reading, larger.room, sizeof(*larger.slots));
	for (uint32_t i = 0; i < map->room; i++)
		if (map->slots[i].path != NULL)
			*slot(&larger, map->slots[i].path) = map->slots[i];
	*map = larger;
}

void conf_map_set(struct reading *reading, struct conf_map *map, struct conf_value value)
{
	struct conf_value *to;

	if (2 * (map->count + 1) > map->room)
		grow_map(reading, map);
	to = slot(map, value.path);
	map->count += to->path == NULL;
	*to = value;
}

const struct conf_value *conf_map_get(const struct conf_map *map, const char *path)
{
	const struct conf_value *value = map->room == 0 ? NULL : slot(map, path);

	return value == NULL || value->path == NULL ? NULL : value;
}

const struct conf_value *conf_map_find(const struct conf_map *map, const char *format, ...)
{
	char path[PATH_ROOM];
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(path, sizeof(path), format, arguments);
	va_end(arguments);
	return conf_map_get(map, path);
}

uint32_t conf_map_number(const struct conf_map *map, const char *path, uint32_t otherwise)
{
	const struct conf_value *value = conf_map_get(map, path);

	return value != NULL && value->is_number ? (uint32_t)value->number : otherwise;
}

const char *conf_map_text(const struct conf_map *map, const char *path, const char *otherwise)
{
	const struct conf_value *value = conf_map_get(map, path);

	return value != NULL && !value->is_number ? value->text : otherwise;
}

bool conf_map_has_key_with(const struct conf_map *map, const char *part)
{
	for (uint32_t i = 0; i < map->room; i++)
		if (map->slots[i].path && strstr(map->slots[i].path, part))
			return true;
	return false;
}
