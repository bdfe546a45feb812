#include "sim/world/services/cmap_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

void list_add(struct key_list *list, const char *name, uint32_t type, const void *bytes, uint32_t size)
{
	struct cmap_key *key;

	list->keys = grown_memory(list->keys, list->count, &list->capacity, sizeof *list->keys);
	key = &list->keys[list->count++];
	memset(key, 0, sizeof *key);
	snprintf(key->name, sizeof key->name, "%s", name);
	key->type = type;
	key->size = size < sizeof key->bytes ? size : (uint32_t)sizeof key->bytes;
	memcpy(key->bytes, bytes, key->size);
}

void list_remove(struct key_list *list, const char *name)
{
	for (uint32_t i = list->count; i-- > 0;)
		if (strcmp(list->keys[i].name, name) == 0)
			list->keys[i] = list->keys[--list->count];
}

void list_text(struct key_list *list, const char *name, const char *text)
{
	list_add(list, name, VALUE_TEXT, text, (uint32_t)strlen(text) + 1);
}

uint32_t integer_bytes(void *to, enum value_type type, uint64_t value)
{
	const uint32_t size = 1u << (type - VALUE_I8) / 2;
	const uint32_t skipped = __BYTE_ORDER__ == __ORDER_BIG_ENDIAN__ ? (uint32_t)sizeof value - size : 0;

	memcpy(to, (const char *)&value + skipped, size);
	return size;
}

void list_integer(struct key_list *list, const char *name, enum value_type type, uint64_t value)
{
	unsigned char bytes[sizeof value];

	list_add(list, name, type, bytes, integer_bytes(bytes, type, value));
}

void list_u8(struct key_list *list, const char *name, bool value)
{
	list_add(list, name, VALUE_U8, &(uint8_t){value}, 1);
}

void list_u32(struct key_list *list, const char *name, uint32_t value)
{
	list_add(list, name, VALUE_U32, &value, sizeof value);
}

void list_u64(struct key_list *list, const char *name, uint64_t value)
{
	list_add(list, name, VALUE_U64, &value, sizeof value);
}

static int compare_keys(const void *one, const void *other)
{
	return strcmp(((const struct cmap_key *)one)->name, ((const struct cmap_key *)other)->name);
}

void list_sort(struct key_list *list)
{
	if (list->count)
		qsort(list->keys, list->count, sizeof *list->keys, compare_keys);
}

static int compare_name(const void *name, const void *key)
{
	return strcmp(name, ((const struct cmap_key *)key)->name);
}

const struct cmap_key *list_find(const struct key_list *list, const char *name)
{
	return list->count ? bsearch(name, list->keys, list->count, sizeof *list->keys, compare_name) : NULL;
}

const char *key_name(const char *before, uint32_t number, const char *after)
{
	static _Thread_local char name[KEY_SIZE];

	snprintf(name, sizeof name, "%s%u%s", before, number, after);
	return name;
}
