/* The daemon's runtime keys: runtime.members.* and runtime.votequorum.*. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/world/conf_files.h"
#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_map.h"

/* ---- members ---- */

static const char *addresses_of(const struct world *world, uint32_t node, char text[KEY_VALUE_SIZE])
{
	size_t used = 0;

	for (uint32_t link = 0; link < LINKS_MAX; link++)
		if (node_has_link(world, node, link))
			used += (size_t)snprintf(text + used, KEY_VALUE_SIZE - used, "r(%u) ip(%s) ", link,
						 link_address(world, node, link).text);
	return text;
}

/* A member announces its own key, which a client may have changed. Of a node that has left, the last value stays. */
static uint64_t config_version(const struct world *world, uint32_t node, uint32_t other)
{
	const bool is_member = cmap_joins(world, node)[other] & 1 && node_of(world, other)->up;
	struct value value = map_get(
		world, node, key_name("runtime.members.", world->scenario->nodes[other].nodeid, ".config_version"));
	uint64_t version = 0;

	if (is_member && cmap_node(world, other)->is_filled &&
	    cmap_node(world, other)->config == node_of(world, other)->running_config)
		value = map_get(world, other, "totem.config_version");
	else if (is_member || !value.type)
		return conf_file_version(world, other, node_of(world, other)->running_config);
	if (value.type == VALUE_U64)
		memcpy(&version, value.bytes, sizeof version);
	return version;
}

static void add_members(struct key_list *list, const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++) {
		uint32_t joins = cmap_joins(world, node)[i], nodeid = world->scenario->nodes[i].nodeid;
		char text[KEY_VALUE_SIZE];
		uint64_t version;

		if (!joins)
			continue;
		version = config_version(world, node, i);
		list_u64(list, key_name("runtime.members.", nodeid, ".config_version"), version);
		list_text(list, key_name("runtime.members.", nodeid, ".ip"), addresses_of(world, i, text));
		list_u32(list, key_name("runtime.members.", nodeid, ".join_count"), joins / 2);
		list_text(list, key_name("runtime.members.", nodeid, ".status"), joins & 1 ? "joined" : "left");
	}
}

/* ---- votequorum ---- */

#define VOTEQUORUM_PREFIX "runtime.votequorum."

/* Some keys are never deleted once they have been created. */
static bool key_exists(const struct world *world, uint32_t node, const char *key)
{
	return map_get(world, node, key).type != 0;
}

static bool current_can_operate(const struct world *world, uint32_t node)
{
	struct value value = map_get(world, node, VOTEQUORUM_PREFIX "qdevice_can_operate");

	return value.type == VALUE_U8 && *(const uint8_t *)value.bytes;
}

static void add_votequorum(struct key_list *list, const struct world *world, uint32_t node)
{
	struct vq_look look;

	vq_look(core_of(world, node), &look);
	list_u32(list, VOTEQUORUM_PREFIX "this_node_id", world->scenario->nodes[node].nodeid);
	list_u8(list, VOTEQUORUM_PREFIX "two_node", look.two_node_on);
	list_u32(list, VOTEQUORUM_PREFIX "ev_barrier", look.downscale_barrier);
	if (look.tracking_on)
		list_u32(list, VOTEQUORUM_PREFIX "ev_tracking_barrier", look.tracked_barrier);
	if (look.wait_for_all_on || key_exists(world, node, VOTEQUORUM_PREFIX "wait_for_all_status"))
		list_u8(list, VOTEQUORUM_PREFIX "wait_for_all_status",
			look.wait_for_all_on && look.wait_for_all_status);
	if (look.lowest) {
		list_u32(list, VOTEQUORUM_PREFIX "lowest_node_id", look.lowest);
		list_u32(list, VOTEQUORUM_PREFIX "highest_node_id", look.highest);
	}
	if (look.tie_breaker != VQ_TIE_NONE || cmap_node(world, node)->quorum_reread)
		list_u32(list, VOTEQUORUM_PREFIX "atb_type", look.tie_breaker);
	if (daemon_config(world, node)->given & VQ_KEY_DEVICE_MODEL || key_exists(world, node, "quorum.device.model"))
		list_u8(list, VOTEQUORUM_PREFIX "qdevice_can_operate", look.device_allowed);
	else if (key_exists(world, node, VOTEQUORUM_PREFIX "qdevice_can_operate"))
		list_u8(list, VOTEQUORUM_PREFIX "qdevice_can_operate", current_can_operate(world, node));
	if (look.device_master_wins)
		list_u8(list, VOTEQUORUM_PREFIX "qdevice_master_wins", true);
}

void cmap_update_runtime(struct world *world, uint32_t node)
{
	struct key_list list = {0};

	add_members(&list, world, node);
	add_votequorum(&list, world, node);
	list_sort(&list);
	map_update_runtime(world, node, &list);
	free(list.keys);
}
