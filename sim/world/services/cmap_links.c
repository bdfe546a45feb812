/*
 * Link state as knet sees it. knet pings its peers, so a link goes down some time after packets stop, and comes up
 * when pongs arrive or the nodes share a ring.
 */
#include <string.h>

#include "sim/scenario/network_address.h"
#include "sim/world/totem/knet_links.h"
#include "sim/world/services/cmap_map.h"

#define PONGS 2u /* needed to bring a link up */

struct link_end {
	uint32_t node, other, number;
};

/* For each other node, its links in order. */
static struct cmap_link *links_of(const struct world *world, uint32_t node)
{
	return (struct cmap_link *)(void *)(cmap_joins(world, node) + cmap_joins_count(world));
}

static struct cmap_link *link_of(const struct world *world, struct link_end end)
{
	return links_of(world, end.node) + (size_t)end.other * cmap_node(world, end.node)->link_count + end.number;
}

/* Iterates over a node's links. Start with `number` NONE, and `other` 0. */
static bool next_link(const struct world *world, struct link_end *end)
{
	if (++end->number >= cmap_node(world, end->node)->link_count) {
		end->number = 0;
		end->other++;
	}
	return end->other < world->node_count;
}

/* Pings also pass while totem waits for knet to fail over. */
static bool pings_pass(const struct world *world, struct link_end end)
{
	if (end.node == end.other)
		return true;
	return (nodes_reach(world, end.node, end.other) || knet_links_await(world, end.node, end.other)) &&
	       (!world->knet || knet_link_carries(world, end.node, end.other, end.number));
}

bool cmap_has_knet(const struct world *world)
{
	return scenario_has_knet(world->scenario);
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

/* By default, knet pings every quarter of the token timeout, and declares a link down after half of it without a pong. */
static uint64_t detection_ns(const struct world *world, struct link_end end)
{
	const struct cmap_link *link = link_of(world, end);
	const uint64_t token_ns = cmap_node(world, end.node)->ping_token_ms * SCENARIO_MS;
	const struct knet_times times = world->knet ? knet_times_of(world, end.node, end.number)
						    : (struct knet_times){.interval_ns = token_ns / 4,
									  .timeout_ns = token_ns / 2,
									  .pongs = PONGS + 1};

	return link->since_ns + (link->reaches ? times.interval_ns * (times.pongs - 1) : times.timeout_ns);
}

static struct cmap_link *detect_change(const struct world *world, struct link_end end)
{
	struct cmap_link *link = link_of(world, end);

	if (link->is_up != link->reaches && state_of(world)->now_ns >= detection_ns(world, end))
		set_link_state(link, link->reaches);
	return link;
}

struct cmap_link cmap_link(const struct world *world, uint32_t node, uint32_t other, uint32_t number)
{
	return number < cmap_node(world, node)->link_count
		       ? *detect_change(world, (struct link_end){node, other, number})
		       : (struct cmap_link){0};
}

bool cmap_link_is_up(const struct world *world, uint32_t node, uint32_t other, uint32_t number)
{
	return !cmap_has_knet(world) || cmap_link(world, node, other, number).is_up;
}

void cmap_links_init(const struct world *world, uint32_t node)
{
	cmap_node(world, node)->link_count = (uint8_t)network_links(world->scenario);
	for (struct link_end end = {node, 0, NONE}; next_link(world, &end);) {
		const bool is_loopback = end.other == node;

		*link_of(world, end) = (struct cmap_link){.since_ns = state_of(world)->now_ns,
							  .reaches = pings_pass(world, end),
							  .is_up = is_loopback,
							  .ups = is_loopback,
							  .downs = !is_loopback};
	}
}

/* Each start and stop calls this for every node. */
void cmap_links_update(const struct world *world, uint32_t node)
{
	const uint32_t link_count = cmap_node(world, node)->link_count;
	struct cmap_link *link = links_of(world, node);

	for (struct link_end end = {node, 0, 0}; end.other < world->node_count; end.other++) {
		for (end.number = 0; end.number < link_count; end.number++, link++) {
			if (link->reaches == pings_pass(world, end))
				continue;
			(void)detect_change(world, end);
			link->reaches = !link->reaches;
			link->since_ns = state_of(world)->now_ns;
		}
	}
}

void cmap_links_clear(const struct world *world, uint32_t node)
{
	for (struct link_end end = {node, 0, NONE}; next_link(world, &end);) {
		struct cmap_link *link = detect_change(world, end);

		link->ups = link->downs = 0;
	}
}

void cmap_link_joins(const struct world *world, uint32_t node, uint32_t other)
{
	for (struct link_end end = {node, other, NONE}; next_link(world, &end) && end.other == other;) {
		struct cmap_link *link = detect_change(world, end);

		if (pings_pass(world, end))
			set_link_state(link, true);
	}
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
