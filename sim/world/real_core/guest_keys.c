#include "sim/world/real_core/guest_keys.h"

#include <string.h>

#include "sim/conf/conf_values.h"
#include "sim/world/real_core/guest.h"
#include "sim/world/real_core/guest_map.h"
#include "sim/world/real_core/guest_text.h"

#define NODE_PREFIX "nodelist.node."
#define OWN_POSITION "nodelist.local_node_pos"
#define RELOADING "config.totemconfig_reload_in_progress"
#define NODE_KEY_MAX 64u

enum cmap_type { CMAP_U8 = 2, CMAP_I32 = 5, CMAP_U32 = 6, CMAP_STRING = 11 }; /* <corosync/cmap.h> */

struct guest_cmap_item { /* the guest frees it */
	char *key;
	int type;
	size_t size;
	char value[];
};

/* As in corosync, setting a key to its value notifies nobody. */
static void set_key(const char *key, enum cmap_type type, const void *value, size_t size)
{
	struct guest_cmap_item *item = guest_map_get(running_guest->state.cmap, key);

	if (item && item->type == (int)type && item->size == size && memcmp(item->value, value, size) == 0)
		return;
	item = guest_malloc(sizeof *item + size);
	*item = (struct guest_cmap_item){guest_strdup(key), (int)type, size};
	memcpy(item->value, value, size);
	guest_map_put(running_guest->state.cmap, item->key, item);
}

static void set_u8(const char *key, uint32_t value)
{
	set_key(key, CMAP_U8, &(uint8_t){(uint8_t)value}, 1);
}

static void set_u32(const char *key, uint32_t value)
{
	set_key(key, CMAP_U32, &value, sizeof value);
}

static void set_string(const char *key, const char *value)
{
	set_key(key, CMAP_STRING, value, strlen(value) + 1);
}

static void write_quorum(const struct vq_config *config)
{
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		if (!conf_is_set(config, key) || (key->kind == CONF_TEXT && !conf_text(key, config)))
			(void)guest_map_remove(running_guest->state.cmap, key->path);
		else if (key->kind == CONF_TEXT)
			set_string(key->path, conf_text(key, config));
		else if (key->most == UINT8_MAX)
			set_u8(key->path, conf_number(key, config));
		else
			set_u32(key->path, conf_number(key, config));
	}
}

static void write_node(char *key, char *name, uint32_t nodeid)
{
	const enum nodelist_form form = running_guest->state.nodelist_form;

	strcpy(name, "nodeid");
	if (form != NODELIST_WITHOUT_IDS)
		set_u32(key, nodeid);
	strcpy(name, "ring0_addr");
	if (form != NODELIST_WITHOUT_LINK_0)
		set_string(key, "node");
	if (form != NODELIST_WITHOUT_LINK_0 && form != NODELIST_TWO_LINKS)
		return;
	strcpy(name, "name");
	set_string(key, "node");
	strcpy(name, "ring1_addr");
	set_string(key, "node");
}

/* votequorum counts the nodes by their keys, but reads no address. */
static void write_nodelist(const struct vq_config *config)
{
	for (uint32_t i = 0; i < config->node_count; i++) {
		char key[NODE_KEY_MAX];
		char *name = key + guest_snprintf(key, sizeof key, NODE_PREFIX "%u.", i);

		write_node(key, name, config->nodes[i].nodeid);
		strcpy(name, "quorum_votes");
		if (config->nodes[i].votes != 1)
			set_u32(key, config->nodes[i].votes);
		if (config->nodes[i].nodeid == running_guest->state.nodeid)
			set_u32(OWN_POSITION, i);
	}
}

void guest_keys_write(const struct vq_config *config)
{
	write_quorum(config);
	write_nodelist(config);
}

struct exported_key { /* followed by its value and its name */
	uint32_t type, value_size, size;
};

void guest_keys_export(void *keys)
{
	struct guest_map_iterator *iterator = guest_map_iterate_prefix(running_guest->state.cmap, "quorum.");
	struct real_core_keys *to = keys;

	for (void *found; guest_map_next(iterator, &found);) {
		const struct guest_cmap_item *item = found;
		struct exported_key *key = (void *)(to->bytes + to->size);
		const size_t size = (sizeof *key + item->size + strlen(item->key) + 8) / 8 * 8;

		if (size > sizeof to->bytes - to->size)
			return;
		*key = (struct exported_key){(uint32_t)item->type, (uint32_t)item->size, (uint32_t)size};
		strcpy(mempcpy(key + 1, item->value, item->size), item->key);
		to->size += size;
		to->count++;
	}
}

void guest_keys_import(const struct real_core_keys *keys)
{
	for (size_t at = 0; at < keys->size;) {
		const struct exported_key *key = (const void *)(keys->bytes + at);

		set_key((const char *)(key + 1) + key->value_size, key->type, key + 1, key->value_size);
		at += key->size;
	}
}

static void replace_keys(const struct vq_config *config)
{
	struct guest_map_iterator *iterator = guest_map_iterate_prefix(running_guest->state.cmap, "nodelist.");
	void *item;

	for (const char *key; (key = guest_map_next(iterator, &item));)
		(void)guest_map_remove(running_guest->state.cmap, key);
	guest_map_iterator_free(iterator);
	guest_keys_write(config);
}

static void end_reload(int32_t status)
{
	set_key("config.reload_status", CMAP_I32, &status, sizeof status);
	set_u8(RELOADING, 0);
}

void guest_keys_fail_reload(bool was_parsed)
{
	set_u8(RELOADING, 1);
	if (was_parsed)
		end_reload(VQ_ERR_INVALID_PARAM);
}

void guest_keys_reload(const struct vq_config *config)
{
	set_u8(RELOADING, 1);
	replace_keys(config);
	end_reload(VQ_OK);
}

void guest_keys_cancel_wait_for_all(const struct vq_config *config)
{
	guest_map_mute(running_guest->state.cmap, true);
	replace_keys(config);
	guest_map_mute(running_guest->state.cmap, false);
	set_u8("quorum.cancel_wait_for_all", 1);
}
