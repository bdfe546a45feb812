/* What a daemon shows of itself in its map: who is there, and what votequorum makes of it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_map.h"

/* ---- members ---- */

static const char *addresses_of(const struct world *world, uint32_t node, char text[OWN_VALUE_ROOM])
{
	size_t used = 0;

	for (uint32_t link = 0; link < LINKS_MAX; link++)
		if (node_has_link(world, node, link))
			used += (size_t)snprintf(text + used, OWN_VALUE_ROOM - used, "r(%u) ip(%s) ", link,
						 link_address(world, node, link).text);
	return text;
}

static uint64_t config_version(const struct world *world, uint32_t node, uint32_t other)
{
	const struct conf *conf = world->scenario->conf;
	const struct conf_value *given = conf ? conf_map_get(&conf->map, "totem.config_version") : NULL;
	struct value own = map_get(world, node, "totem.config_version");
	uint64_t version = given ? strtoull(given->text, NULL, 10) : 0;

	if (node == other && own.type == VALUE_U64)
		memcpy(&version, own.bytes, sizeof version);
	return version;
}

static void put_members(struct key_list *list, const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++) {
		uint32_t joins = cmap_joins(world, node)[i], nodeid = world->scenario->nodes[i].nodeid;
		char text[OWN_VALUE_ROOM];

		if (!joins)
			continue;
		list_u64(list, key_name("runtime.members.", nodeid, ".config_version"),
			 config_version(world, node, i));
		list_text(list, key_name("runtime.members.", nodeid, ".ip"), addresses_of(world, i, text));
		list_u32(list, key_name("runtime.members.", nodeid, ".join_count"), joins / 2);
		list_text(list, key_name("runtime.members.", nodeid, ".status"), joins & 1 ? "joined" : "left");
	}
}

/* ---- votequorum ---- */

#define SHOWS "runtime.votequorum."

/* Some keys stay once they are there. */
static bool is_there(const struct world *world, uint32_t node, const char *key)
{
	return map_get(world, node, key).type != 0;
}

static bool shown_device(const struct world *world, uint32_t node)
{
	struct value value = map_get(world, node, SHOWS "qdevice_can_operate");

	return value.type == VALUE_U8 && *(const uint8_t *)value.bytes;
}

static void put_votequorum(struct key_list *list, const struct world *world, uint32_t node)
{
	struct vq_look look;

	vq_look(core_of(world, node), &look);
	list_u32(list, SHOWS "this_node_id", world->scenario->nodes[node].nodeid);
	list_u8(list, SHOWS "two_node", look.two_node_on);
	list_u32(list, SHOWS "ev_barrier", look.downscale_barrier);
	if (look.tracking_on)
		list_u32(list, SHOWS "ev_tracking_barrier", look.tracked_barrier);
	if (look.wait_for_all_on || is_there(world, node, SHOWS "wait_for_all_status"))
		list_u8(list, SHOWS "wait_for_all_status", look.wait_for_all_on && look.wait_for_all_status);
	if (look.lowest) {
		list_u32(list, SHOWS "lowest_node_id", look.lowest);
		list_u32(list, SHOWS "highest_node_id", look.highest);
	}
	if (look.tie_breaker != VQ_TIE_NONE || cmap_node(world, node)->reads_again)
		list_u32(list, SHOWS "atb_type", look.tie_breaker);
	if (daemon_config(world, node)->given & VQ_KEY_DEVICE_MODEL || is_there(world, node, "quorum.device.model"))
		list_u8(list, SHOWS "qdevice_can_operate", look.device_allowed);
	else if (is_there(world, node, SHOWS "qdevice_can_operate"))
		list_u8(list, SHOWS "qdevice_can_operate", shown_device(world, node));
	if (look.device_master_wins)
		list_u8(list, SHOWS "qdevice_master_wins", true);
}

void cmap_renew(struct world *world, uint32_t node)
{
	struct key_list list = {0};

	put_members(&list, world, node);
	put_votequorum(&list, world, node);
	list_sort(&list);
	map_renew(world, node, &list);
	free(list.keys);
}
