/* The keys below "quorum." that votequorum reads, and what comes of a change of one. */
#include "sim/world/services/cmap_map.h"

#include <string.h>

#include "sim/conf/conf_values.h"

static enum value_type type_of(const struct conf_key *key)
{
	return key->kind == CONF_TEXT ? VALUE_TEXT : key->most == UINT8_MAX ? VALUE_U8 : VALUE_U32;
}

void cmap_quorum_keys(const struct vq_config *config, void *ctx,
		      void (*put)(void *ctx, const char *key, uint32_t type, const void *bytes, uint32_t size))
{
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		const char *text = key->kind == CONF_TEXT ? conf_text(key, config) : NULL;
		uint32_t number = key->kind == CONF_TEXT ? 0 : conf_number(key, config);
		uint8_t byte = (uint8_t)number;

		if (!conf_is_set(config, key))
			continue;
		if (text)
			put(ctx, key->path, VALUE_TEXT, text, (uint32_t)strlen(text) + 1);
		else if (type_of(key) == VALUE_U8)
			put(ctx, key->path, VALUE_U8, &byte, 1);
		else if (type_of(key) == VALUE_U32)
			put(ctx, key->path, VALUE_U32, &number, 4);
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

/* ---- reading them ---- */

/* A key of another type counts as not given. */
static bool read(const struct world *world, uint32_t node, const char *name, enum value_type type, void *to,
		 size_t room)
{
	struct value value = map_get(world, node, name);

	memset(to, 0, room);
	if (value.type != (uint32_t)type || value.size > room)
		return false;
	memcpy(to, value.bytes, value.size);
	return true;
}

static void read_all(const struct world *world, uint32_t node, struct vq_config *config, char words[][KEY_ROOM])
{
	conf_unset(config, UINT32_MAX);
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		char *text = words[key - conf_quorum.first];
		uint32_t number = 0;
		uint8_t byte = 0;
		bool given = type_of(key) == VALUE_TEXT ? read(world, node, key->path, VALUE_TEXT, text, KEY_ROOM)
			     : type_of(key) == VALUE_U8
				     ? read(world, node, key->path, VALUE_U8, &byte, sizeof byte)
				     : read(world, node, key->path, VALUE_U32, &number, sizeof number);

		if (!given)
			continue;
		if (type_of(key) == VALUE_TEXT)
			conf_set_text(key, config, text);
		else
			conf_set_number(key, config, type_of(key) == VALUE_U8 ? byte : number);
		config->given |= (uint32_t)key->bit;
	}
}

/* votequorum sets these keys each time, whatever a program has made of them. */
void cmap_quorum_is_read(struct world *world, uint32_t node)
{
	cmap_node(world, node)->reads_again = 1;
	map_take_back(world, node, "runtime.votequorum.two_node");
	map_take_back(world, node, "runtime.votequorum.ev_barrier");
	map_take_back(world, node, "runtime.votequorum.atb_type");
}

#define CANCEL "quorum.cancel_wait_for_all"

/* The key is set back at once. */
static bool take_cancel(struct world *world, uint32_t node, const char *key)
{
	uint8_t cancel;

	if (strcmp(key, CANCEL) != 0 || !read(world, node, CANCEL, VALUE_U8, &cancel, 1) || !cancel)
		return false;
	map_set(world, node, CANCEL, (struct value){VALUE_U8, 1, &(uint8_t){0}});
	return true;
}

void cmap_reread_quorum(struct world *world, uint32_t node, const char *key)
{
	struct vq_config config = *daemon_config(world, node);
	bool cancels = take_cancel(world, node, key);
	char words[32][KEY_ROOM]; /* by key */

	if (node_of(world, node)->map & MAP_RELOADING || !daemon_runs(world, node))
		return;
	cmap_quorum_is_read(world, node);
	read_all(world, node, &config, words);
	world_reserve_call(world);
	daemon_tell_config(world, OBSERVE_RELOADED, node, &config);
	if (cancels)
		observe_node(world, OBSERVE_CANCEL_WFA, node, 0, NULL);
	core_reload(world, node, &config);
	if (cancels)
		core_cancel_wait_for_all(world, node);
}
