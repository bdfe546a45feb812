/*
 * The keys of a corosync.conf by their whole paths, as corosync's own map holds them: "totem.token", "nodelist.node.0.nodeid".
 *
 * Who gives a key again replaces its value and its kind. A key that reads as a number for one way to write it is text for
 * another, and text is no number to those that look for one.
 */
#ifndef SIM_CONF_CONF_MAP_H
#define SIM_CONF_CONF_MAP_H

#include "sim/base/mistake.h"

struct conf_value {
	const char *path;
	const char *text;
	bool is_number;
	int64_t number;
	uint32_t line;
};

struct conf_map {
	uint32_t count, room;     /* room: a power of two, or 0 */
	struct conf_value *slots; /* path NULL: free */
};

void conf_map_set(struct reading *reading, struct conf_map *map, struct conf_value value);
/* NULL: it is not given. */
const struct conf_value *conf_map_get(const struct conf_map *map, const char *path);
/* The same of a path that is put together. */
const struct conf_value *conf_map_find(const struct conf_map *map, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Of a number that is given, else `otherwise`; text is none. */
uint32_t conf_map_number(const struct conf_map *map, const char *path, uint32_t otherwise);
/* Of text that is given, else `otherwise`; a number is none. */
const char *conf_map_text(const struct conf_map *map, const char *path, const char *otherwise);
bool conf_map_has_key_with(const struct conf_map *map, const char *part);

#endif
