/* Keys of cmap and their values, in memory of their own: what a daemon is to have in its map, or is asked for. */
#ifndef SIM_WORLD_SERVICES_CMAP_LIST_H
#define SIM_WORLD_SERVICES_CMAP_LIST_H

#include <stdbool.h>
#include <stdint.h>

#define KEY_MAX 255u /* bytes of a name */
#define KEY_ROOM 256u
#define OWN_VALUE_ROOM 512u /* a line of a corosync.conf is shorter */

enum value_type {
	VALUE_I8 = 1,
	VALUE_U8,
	VALUE_I16,
	VALUE_U16,
	VALUE_I32,
	VALUE_U32,
	VALUE_I64,
	VALUE_U64,
	VALUE_FLOAT,
	VALUE_DOUBLE,
	VALUE_TEXT, /* its size counts the final zero */
	VALUE_BYTES,
};

struct own_key { /* of the daemon itself */
	char name[KEY_ROOM];
	uint32_t type, size;
	unsigned char bytes[OWN_VALUE_ROOM];
};

struct key_list { /* zeroed before first use; free(keys) */
	struct own_key *keys;
	uint32_t count, room;
};

void list_put(struct key_list *list, const char *name, uint32_t type, const void *bytes, uint32_t size);
void list_text(struct key_list *list, const char *name, const char *text);
void list_u8(struct key_list *list, const char *name, bool value);
void list_u32(struct key_list *list, const char *name, uint32_t value);
void list_u64(struct key_list *list, const char *name, uint64_t value);
/* By the bytes of their names. */
void list_sort(struct key_list *list);
/* Of a list that is sorted; NULL: it has none of that name. */
const struct own_key *list_find(const struct key_list *list, const char *name);

/* A name of three parts, in a place of its own until the next. */
const char *key_name(const char *before, uint32_t number, const char *after);

#endif
