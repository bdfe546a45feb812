/*
 * YAML 1.1 had merge keys and 1.2 left them out; people and editors use them all the same. A mapping's own keys go before
 * those of others, an earlier one's before a later one's.
 */
#include "sim/scenario/read/yaml_merge.h"

#include <string.h>

static bool is_merge(const struct tree *key)
{
	return !key->text_only && strcmp(key->text, "<<") == 0;
}

/* What a merge key stands for: one mapping, or several. */
static const struct tree *const *merged(struct reading *reading, const struct tree *const *value, uint32_t *count)
{
	const struct tree *const *maps = (*value)->kind == TREE_LIST ? (*value)->items : value;

	*count = (*value)->kind == TREE_LIST ? (*value)->count : 1;
	for (uint32_t i = 0; i < *count; i++)
		if (maps[i]->kind != TREE_MAP)
			mistake(reading, (*value)->at,
				"<< merges the keys of another mapping: mark that mapping with &NAME, and write '<<: "
				"*NAME'");
	return maps;
}

static uint32_t add_merged(const struct tree **items, uint32_t used, const struct tree *map)
{
	for (uint32_t i = 0; i < map->count; i++) {
		const struct tree *key = map->items[2 * i];
		uint32_t j = 0;

		while (j < used && strcmp(items[2 * j]->text, key->text) != 0)
			j++;
		if (j < used || is_merge(key))
			continue;
		items[2 * used] = key;
		items[2 * used + 1] = map->items[2 * i + 1];
		used++;
	}
	return used;
}

void merge_keys(struct reading *reading, struct tree *map)
{
	const struct tree **items;
	uint32_t used, room = map->count, count;
	bool any = false;

	for (uint32_t i = 0; i < map->count; i++) {
		const struct tree *const *maps;

		if (!is_merge(map->items[2 * i]))
			continue;
		any = true;
		maps = merged(reading, &map->items[2 * i + 1], &count);
		for (uint32_t j = 0; j < count; j++)
			room += maps[j]->count;
	}
	if (!any)
		return;
	items = take(reading, room, 2 * sizeof(*items));
	used = add_merged(items, 0, map);
	for (uint32_t i = 0; i < map->count; i++) {
		const struct tree *const *maps;

		if (!is_merge(map->items[2 * i]))
			continue;
		maps = merged(reading, &map->items[2 * i + 1], &count);
		for (uint32_t j = 0; j < count; j++)
			used = add_merged(items, used, maps[j]);
	}
	if (used > TREE_KEYS_MAX)
		mistake(reading, map->at, "more than %u keys in one mapping", TREE_KEYS_MAX);
	map->items = items;
	map->count = used;
}
