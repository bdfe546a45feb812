/* A list of cmap keys with their values, on the heap: used to collect keys before they go into a node's map. */
#ifndef SIM_WORLD_SERVICES_CMAP_LIST_H
#define SIM_WORLD_SERVICES_CMAP_LIST_H

#include <stdint.h>

#define KEY_MAX 255u /* length of a name */
#define KEY_SIZE 256u
#define KEY_VALUE_SIZE 512u /* longer than any line of corosync.conf */

enum value_type : uint32_t {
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
	VALUE_TEXT, /* the size includes the final NUL */
	VALUE_BYTES,
};

struct cmap_key {
	char name[KEY_SIZE];
	uint32_t type, size;
	unsigned char bytes[KEY_VALUE_SIZE];
};

/* Stores a value of an integer type as the host has it. Returns its size. */
uint32_t integer_bytes(void *to, enum value_type type, uint64_t value);

struct key_list { /* zero it before use; free(keys) afterwards */
	struct cmap_key *keys;
	uint32_t count, capacity;
};

void list_add(struct key_list *list, const char *name, uint32_t type, const void *bytes, uint32_t size);
/* Changes the order of the others. */
void list_remove(struct key_list *list, const char *name);
void list_text(struct key_list *list, const char *name, const char *text);
/* `type` is an integer type, to whose size the value is cut. */
void list_integer(struct key_list *list, const char *name, enum value_type type, uint64_t value);
void list_u8(struct key_list *list, const char *name, bool value);
void list_u32(struct key_list *list, const char *name, uint32_t value);
void list_u64(struct key_list *list, const char *name, uint64_t value);
/* In strcmp() order. */
void list_sort(struct key_list *list);
/* Searches a sorted list. Returns NULL if the key is absent. */
const struct cmap_key *list_find(const struct key_list *list, const char *name);

/* Concatenates the three parts. The result is valid until the next call. */
const char *key_name(const char *before, uint32_t number, const char *after);

#endif
