/*
 * Links to other nodes as knet sees them: it asks again and again whether the other side is there, so a link is down some
 * time after nothing gets through, and up when answers come or the nodes are on one ring. All links of two nodes are alike.
 */
#include <string.h>

#include "sim/world/services/cmap_map.h"

#define PONGS 2u /* that bring a link up */

static struct cmap_link *link_of(const struct world *world, uint32_t node, uint32_t other)
{
	return (struct cmap_link *)(void *)(cmap_node(world, node) + 1) + other;
}

bool cmap_has_knet(const struct world *world)
{
	const struct conf *conf = world->scenario->conf;
	const char *transport = conf ? conf_map_text(&conf->map, "totem.transport", "knet") : "knet";

	return strcmp(transport, "udp") != 0 && strcmp(transport, "udpu") != 0;
}

static void turn_link(struct cmap_link *link, bool up)
{
	if (link->is_up == up)
		return;
	link->is_up = up;
	if (up)
		link->ups++;
	else
		link->downs++;
}

/* Asked for each quarter of the token's timeout, and down after half of it without an answer. */
static uint64_t noticed_ns(const struct world *world, uint32_t node, const struct cmap_link *link)
{
	uint64_t token_ns = cmap_node(world, node)->ping_token_ms * SCENARIO_MS;

	return link->since_ns + (link->reaches ? token_ns / 4 * PONGS : token_ns / 2);
}

static void notice_link(const struct world *world, uint32_t node, uint32_t other)
{
	struct cmap_link *link = link_of(world, node, other);

	if (node != other && link->is_up != link->reaches && state_of(world)->now_ns >= noticed_ns(world, node, link))
		turn_link(link, link->reaches);
}

struct cmap_link cmap_link(const struct world *world, uint32_t node, uint32_t other)
{
	notice_link(world, node, other);
	return *link_of(world, node, other);
}

bool cmap_link_is_up(const struct world *world, uint32_t node, uint32_t other)
{
	return !cmap_has_knet(world) || cmap_link(world, node, other).is_up;
}

void cmap_links_begin(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++) {
		*link_of(world, node, i) = (struct cmap_link){.since_ns = state_of(world)->now_ns,
							      .reaches = nodes_reach(world, node, i),
							      .is_up = i == node,
							      .ups = i == node,
							      .downs = i != node};
	}
}

void cmap_links_reach(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++) {
		struct cmap_link *link = link_of(world, node, i);
		bool reaches = nodes_reach(world, node, i);

		if (link->reaches == reaches)
			continue;
		notice_link(world, node, i);
		link->reaches = reaches;
		link->since_ns = state_of(world)->now_ns;
	}
}

void cmap_links_clear(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++) {
		struct cmap_link *link = link_of(world, node, i);

		notice_link(world, node, i);
		link->ups = link->downs = 0;
	}
}

void cmap_link_joins(const struct world *world, uint32_t node, uint32_t other)
{
	notice_link(world, node, other);
	turn_link(link_of(world, node, other), true);
}

#define MTU_SELF 0xffffu
#define MTU_MET 1446u
#define MTU_NEVER_MET 522u

uint32_t cmap_link_mtu(const struct world *world, uint32_t node, uint32_t other)
{
	if (node == other)
		return MTU_SELF;
	return cmap_joins(world, node)[other] ? MTU_MET : MTU_NEVER_MET;
}
