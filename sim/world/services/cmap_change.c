/* Changes to keys by clients, and how the daemon reacts to them. */
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf_keys.h"
#include "sim/world/services/cmap_map.h"

/* ---- totem ---- */

static void collect_totem(const struct world *world, uint32_t node, const char *except, struct key_list *list)
{
	char key[KEY_SIZE], after[KEY_SIZE] = "";
	struct value value;

	while (map_next(world, node, after, "totem.", key, &value)) {
		strcpy(after, key);
		if (!except || strcmp(key, except) != 0)
			list_add(list, key, value.type, value.bytes, value.size);
	}
}

/* Rereads all totem keys. The runtime token briefly equals totem.token, before token_coefficient is added. */
static void reread_totem(struct world *world, uint32_t node, const char *deleted_key)
{
	static const char token[] = "runtime.config.totem.token";
	struct key_list file = {0}, runtime = {0};
	struct totem totem;

	collect_totem(world, node, deleted_key, &file);
	totem = totem_read(&file);
	cmap_node(world, node)->totem = totem;
	cmap_node(world, node)->has_totem = 1;
	totem_keys(&file, &totem, daemon_config(world, node)->node_count, &runtime);
	for (uint32_t i = 0; i < runtime.count; i++) {
		if (strcmp(runtime.keys[i].name, token) == 0)
			map_set(world, node, token, (struct value){VALUE_U32, 4, &totem.token_ms});
		map_set_key(world, node, &runtime.keys[i]);
	}
	free(file.keys);
	free(runtime.keys);
}

/* ---- a change ---- */

/* A deleted key still exists at this point: votequorum sees it, but totem skips it (seen on corosync 3.1.7). */
static void act_on_change(struct world *world, uint32_t node, const char *key, bool deleted)
{
	if (strncmp(key, "quorum.", 7) == 0)
		cmap_reread_quorum(world, node, key);
	else if (totem_is_live_key(key))
		reread_totem(world, node, deleted ? key : NULL);
	else if (strcmp(key, "totem.config_version") != 0)
		return;
	cmap_update_runtime(world, node);
}

static struct value copy_value(struct value value)
{
	void *bytes = allocate(1, value.size + 1);

	if (value.size)
		memcpy(bytes, value.bytes, value.size);
	value.bytes = bytes;
	return value;
}

/* Exact-key trackers are notified before the daemon reacts, prefix trackers afterwards. */
void cmap_change(struct world *world, uint32_t node, const char *key, struct value value)
{
	struct value before = copy_value(map_get(world, node, key)), after = copy_value(value);

	if (!values_equal(before, after)) {
		if (after.type)
			map_set_quietly(world, node, key, after);
		trackers_notify(world, node, key, before, after, MATCH_EXACT);
		act_on_change(world, node, key, !after.type);
		trackers_notify(world, node, key, before, after, MATCH_PREFIX);
		if (!after.type)
			map_delete_quietly(world, node, key);
	}
	free((void *)(uintptr_t)before.bytes);
	free((void *)(uintptr_t)after.bytes);
}

/* ---- read-only keys ---- */

bool cmap_is_read_only(const char *key)
{
	static const char *const prefixes[] = {"internal_configuration.", "nodelist.",      "runtime.config.",
					       "runtime.services.",       "runtime.totem.", "system.",
					       "uidgid.config."};
	const struct conf_key *known = conf_key_at(key);

	for (size_t i = 0; i < countof(prefixes); i++)
		if (strncmp(key, prefixes[i], strlen(prefixes[i])) == 0)
			return true;
	return (known && known->fixed) || strcmp(key, "config.reload_in_progress") == 0 ||
	       strcmp(key, "config.totemconfig_reload_in_progress") == 0;
}
