/*
 * Link state as knet sees it. knet pings its peers, so a link goes down some time after packets stop, and comes up
 * when pongs arrive or the nodes share a ring. All links between two nodes have the same state.
 */
#include <string.h>

#include "sim/world/services/cmap_map.h"

#define PONGS 2u /* needed to bring a link up */

static struct cmap_link *link_of(const struct world *world, uint32_t node, uint32_t other)
{
	return (struct cmap_link *)(void *)(cmap_node(world, node) + 1) + other;
}

bool cmap_has_knet(const struct world *world)
{
	const struct conf *conf = world->scenario->conf;
	const char *transport = conf ? conf_map_text(&conf->map, "totem.transport", "knet") : "knet";

	if (world->scenario->totem.transport)
		return world->scenario->totem.transport == TRANSPORT_KNET;
	return strcmp(transport, "udp") != 0 && strcmp(transport, "udpu") != 0;
}

static void set_link_state(struct cmap_link *link, bool up)
{
	if (link->is_up == up)
		return;
	link->is_up = up;
	if (up)
		link->ups++;
	else
		link->downs++;
}

/* knet pings every quarter of the token timeout, and declares a link down after half of it without a pong. */
static uint64_t detection_ns(const struct world *world, uint32_t node, const struct cmap_link *link)
{
	uint64_t token_ns = cmap_node(world, node)->ping_token_ms * SCENARIO_MS;

	return link->since_ns + (link->reaches ? token_ns / 4 * PONGS : token_ns / 2);
}

static void detect_change(const struct world *world, uint32_t node, uint32_t other)
{
	struct cmap_link *link = link_of(world, node, other);

	if (node != other && link->is_up != link->reaches &&
	    state_of(world)->now_ns >= detection_ns(world, node, link))
		set_link_state(link, link->reaches);
}

struct cmap_link cmap_link(const struct world *world, uint32_t node, uint32_t other)
{
	detect_change(world, node, other);
	return *link_of(world, node, other);
}

bool cmap_link_is_up(const struct world *world, uint32_t node, uint32_t other)
{
	return !cmap_has_knet(world) || cmap_link(world, node, other).is_up;
}

void cmap_links_init(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++) {
		*link_of(world, node, i) = (struct cmap_link){.since_ns = state_of(world)->now_ns,
							      .reaches = nodes_reach(world, node, i),
							      .is_up = i == node,
							      .ups = i == node,
							      .downs = i != node};
	}
}

void cmap_links_update(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++) {
		struct cmap_link *link = link_of(world, node, i);
		bool reaches = nodes_reach(world, node, i);

		if (link->reaches == reaches)
			continue;
		detect_change(world, node, i);
		link->reaches = reaches;
		link->since_ns = state_of(world)->now_ns;
	}
}

void cmap_links_clear(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++) {
		struct cmap_link *link = link_of(world, node, i);

		detect_change(world, node, i);
		link->ups = link->downs = 0;
	}
}

void cmap_link_joins(const struct world *world, uint32_t node, uint32_t other)
{
	detect_change(world, node, other);
	set_link_state(link_of(world, node, other), true);
}

#define MTU_SELF 0xffffu
#define MTU_CONNECTED 1446u
#define MTU_NEVER_CONNECTED 522u

uint32_t cmap_link_mtu(const struct world *world, uint32_t node, uint32_t other)
{
	if (node == other)
		return MTU_SELF;
	return cmap_joins(world, node)[other] ? MTU_CONNECTED : MTU_NEVER_CONNECTED;
}
