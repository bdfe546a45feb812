/* What programs may change, and what the daemon does when they do. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf_keys.h"
#include "sim/world/services/cmap_map.h"

/* ---- totem ---- */

static void collect_totem(const struct world *world, uint32_t node, const char *but, struct key_list *list)
{
	char key[KEY_ROOM], after[KEY_ROOM] = "";
	struct value value;

	while (map_next(world, node, after, "totem.", key, &value)) {
		strcpy(after, key);
		if (!but || strcmp(key, but) != 0)
			list_put(list, key, value.type, value.bytes, value.size);
	}
}

/* All at once. The token's timeout is that of the key for a moment, before the number of nodes counts. */
static void reread_totem(struct world *world, uint32_t node, const char *gone)
{
	static const char token[] = "runtime.config.totem.token";
	struct key_list file = {0}, runs = {0};
	struct totem totem;

	collect_totem(world, node, gone, &file);
	totem = totem_read(&file);
	cmap_node(world, node)->totem = totem;
	cmap_node(world, node)->has_totem = 1;
	totem_keys(&file, &totem, daemon_config(world, node)->node_count, &runs);
	for (uint32_t i = 0; i < runs.count; i++) {
		if (strcmp(runs.keys[i].name, token) == 0)
			map_set(world, node, token, (struct value){VALUE_U32, 4, &totem.token_ms});
		map_set_own(world, node, &runs.keys[i]);
	}
	free(file.keys);
	free(runs.keys);
}

/* ---- a change ---- */

/* deleted: the key is there still, for votequorum too, but totem passes over it (seen on corosync 3.1.7). */
static void act_on_change(struct world *world, uint32_t node, const char *key, bool deleted)
{
	if (strncmp(key, "quorum.", 7) == 0)
		cmap_reread_quorum(world, node, key);
	else if (totem_runs_by(key))
		reread_totem(world, node, deleted ? key : NULL);
	else if (strcmp(key, "totem.config_version") != 0)
		return;
	cmap_renew(world, node);
}

static struct value copy_value(struct value value)
{
	void *bytes = allocate(1, value.size + 1);

	if (value.size)
		memcpy(bytes, value.bytes, value.size);
	value.bytes = bytes;
	return value;
}

/* Who follows the key itself is told before the daemon acts, who follows what it begins with after that. */
void cmap_change(struct world *world, uint32_t node, const char *key, struct value value)
{
	struct value before = copy_value(map_get(world, node, key)), after = copy_value(value);

	if (!values_equal(before, after)) {
		if (after.type)
			map_put(world, node, key, after);
		tracks_tell(world, node, key, before, after, OF_KEY);
		act_on_change(world, node, key, !after.type);
		tracks_tell(world, node, key, before, after, OF_BEGINNINGS);
		if (!after.type)
			map_drop(world, node, key);
	}
	free((void *)(uintptr_t)before.bytes);
	free((void *)(uintptr_t)after.bytes);
}

/* ---- what programs may not change ---- */

bool cmap_is_read_only(const char *key)
{
	static const char *const below[] = {"internal_configuration.", "nodelist.",      "runtime.config.",
					    "runtime.services.",       "runtime.totem.", "system.",
					    "uidgid.config."};
	const struct conf_key *known = conf_key_at(key);

	for (size_t i = 0; i < sizeof below / sizeof *below; i++)
		if (strncmp(key, below[i], strlen(below[i])) == 0)
			return true;
	return (known && known->fixed) || strcmp(key, "config.reload_in_progress") == 0 ||
	       strcmp(key, "config.totemconfig_reload_in_progress") == 0;
}
