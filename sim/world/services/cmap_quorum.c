/* The quorum.* keys that votequorum reads, and the effect of changing one. */
#include "sim/world/services/cmap_map.h"

#include <string.h>

#include "sim/conf/conf_values.h"

static enum value_type type_of(const struct conf_key *key)
{
	return key->kind == CONF_TEXT ? VALUE_TEXT : key->most == UINT8_MAX ? VALUE_U8 : VALUE_U32;
}

void cmap_quorum_keys(const struct vq_config *config, struct key_list *list)
{
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		if (!conf_is_set(config, key))
			continue;
		if (key->kind != CONF_TEXT)
			list_integer(list, key->path, type_of(key), conf_number(key, config));
		else if (conf_text(key, config))
			list_text(list, key->path, conf_text(key, config));
	}
}

static enum vq_key key_named(const char *path)
{
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		if (strcmp(key->path, path) == 0)
			return key->bit;
	return (enum vq_key)0;
}

bool cmap_is_read_by_quorum(const char *key)
{
	return key_named(key) != 0;
}

bool cmap_quorum_lost(const struct world *world, uint32_t node, const char *key)
{
	return node_of(world, node)->map & MAP_UNPLACED && node_of(world, node)->keys_lost & (uint32_t)key_named(key);
}

/* ---- rereading ---- */

/* A key of the wrong type counts as unset. */
static bool read_key(const struct world *world, uint32_t node, const char *name, enum value_type type, void *to,
		     size_t size)
{
	struct value value = map_get(world, node, name);

	memset(to, 0, size);
	if (value.type != (uint32_t)type || value.size > size)
		return false;
	memcpy(to, value.bytes, value.size);
	return true;
}

static void read_all(const struct world *world, uint32_t node, struct vq_config *config, char strings[][KEY_SIZE])
{
	conf_unset(config, UINT32_MAX);
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		char *text = strings[key - conf_quorum.first];
		uint32_t number = 0;
		uint8_t byte = 0;
		bool given = type_of(key) == VALUE_TEXT ? read_key(world, node, key->path, VALUE_TEXT, text, KEY_SIZE)
			     : type_of(key) == VALUE_U8
				     ? read_key(world, node, key->path, VALUE_U8, &byte, sizeof byte)
				     : read_key(world, node, key->path, VALUE_U32, &number, sizeof number);

		if (!given)
			continue;
		if (type_of(key) == VALUE_TEXT)
			conf_set_text(key, config, text);
		else
			conf_set_number(key, config, type_of(key) == VALUE_U8 ? byte : number);
		config->given |= (uint32_t)key->bit;
	}
}

/* votequorum sets these keys on every reread, overwriting any change by a client. */
void cmap_quorum_was_reread(struct world *world, uint32_t node)
{
	cmap_node(world, node)->quorum_reread = 1;
	map_force_update(world, node, "runtime.votequorum.two_node");
	map_force_update(world, node, "runtime.votequorum.ev_barrier");
	map_force_update(world, node, "runtime.votequorum.atb_type");
}

#define CANCEL "quorum.cancel_wait_for_all"

/* The daemon resets the key immediately. */
static bool consume_cancel(struct world *world, uint32_t node, const char *key)
{
	uint8_t cancel;

	if (strcmp(key, CANCEL) != 0 || !read_key(world, node, CANCEL, VALUE_U8, &cancel, 1) || !cancel)
		return false;
	map_set(world, node, CANCEL, (struct value){VALUE_U8, 1, &(uint8_t){0}});
	return true;
}

void cmap_reread_quorum(struct world *world, uint32_t node, const char *key)
{
	struct vq_config config = *daemon_config(world, node);
	bool cancels = consume_cancel(world, node, key);
	char strings[32][KEY_SIZE]; /* one per key */

	if (node_of(world, node)->map & MAP_RELOADING || !daemon_runs(world, node))
		return;
	cmap_quorum_was_reread(world, node);
	read_all(world, node, &config, strings);
	world_reserve_call(world);
	daemon_tell_config(world, OBSERVE_RELOADED, node, &config);
	if (cancels)
		observe_node(world, OBSERVE_CANCEL_WFA, node, 0, NULL);
	(cancels ? core_cancel_wait_for_all : core_reload)(world, node, &config);
}
