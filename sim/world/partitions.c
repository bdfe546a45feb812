/*
 * The network: partitions as group numbers, and single directions of single
 * paths where a scenario touches them.
 */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/network_address.h"
#include "sim/world/totem/knet_links.h"
#include "sim/world/totem/lossy.h"
#include "sim/world/network.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/races.h"
#include "sim/world/server_links.h"

/* A packet lost this often in a row counts as delivered by a last resend: totem
 * would have lost its token long before, which scenarios say with `up: false`. */
#define RESENDS_MAX 30u
#define RESEND_NS 1000000u /* a lost packet is asked for again at the token's next round */

static struct link *link_of(const struct world *world, uint32_t from, uint32_t to)
{
	struct link *links = (struct link *)(void *)(world->block + world->links_at);

	return &links[(size_t)from * world->node_count + to];
}

static __attribute__((noinline)) struct link link_in_use(const struct world *world, uint32_t from, uint32_t to)
{
	struct link link = *link_of(world, from, to);

	if (knet_links_latency_ns(world, from, to))
		link.latency_ns = knet_links_latency_ns(world, from, to);
	return link;
}

struct link link_now(const struct world *world, uint32_t from, uint32_t to)
{
	const struct network *network = &world->scenario->network;

	if (world->links_at)
		return world->knet ? link_in_use(world, from, to) : *link_of(world, from, to);
	return (struct link){.latency_ns = network->latency_ns, .loss_ppm = from != to ? network->loss_ppm : 0};
}

static bool link_carries(const struct world *world, uint32_t from, uint32_t to)
{
	return !world->links_at || link_is_open(link_of(world, from, to));
}

/* A link of knet needs both directions for its pings. Real daemons find a path that is cut one way by themselves. */
static bool carries_totem(const struct world *world, uint32_t from, uint32_t to)
{
	const struct link *there, *back;

	if (!world->links_at)
		return true;
	there = link_of(world, from, to);
	back = link_of(world, to, from);
	if (!link_is_open(there) || (world->knet && !link_is_open(back)))
		return false;
	return !there->down_links ||
	       (uint32_t)(there->down_links | back->down_links) != (1u << network_links(world->scenario)) - 1;
}

bool link_cut(const struct world *world, uint32_t from, uint32_t to)
{
	return !carries_totem(world, from, to);
}

struct network_way way_between_nodes(const struct world *world, uint32_t from, uint32_t to)
{
	const struct network *network = &world->scenario->network;

	if (to == world->node_count)
		return server_link_now(world, from, TO_SERVER);
	if (from == world->node_count)
		return server_link_now(world, to, FROM_SERVER);

	struct network_way way = {
		.is_open = node_of(world, from)->group == node_of(world, to)->group && link_carries(world, from, to),
		.loss_ppm = network->loss_ppm,
		.latency_ns = network->latency_ns,
		.jitter_ns = network->jitter_ns,
	};

	if (world->links_at) {
		way.loss_ppm = link_of(world, from, to)->loss_ppm;
		way.latency_ns = link_of(world, from, to)->latency_ns;
	}
	return way;
}

/* With transport udpu a daemon sends to those on its nodelist, and drops what comes from others (recording
 * new-node-that-others-do-not-know). A node that a reload has removed keeps its old peers: daemon_file.c. */
bool nodes_list_each_other(const struct world *world, uint32_t node, uint32_t other)
{
	const struct node_state *a = node_of(world, node), *b = node_of(world, other);

	if (a->off_list == UNLISTED || b->off_list == UNLISTED)
		return (a->off_list || daemon_lists(world, node, other)) &&
		       (b->off_list || daemon_lists(world, other, node));
	if (a->running_config == b->running_config || a->off_list || b->off_list)
		return true;
	return daemon_lists(world, node, other) && daemon_lists(world, other, node);
}

/* ---- who hears whom ---- */

static void find_group(const struct world *world, uint32_t node)
{
	uint64_t *set = reach_row(world, set_words(world), REACH_GROUP, node);
	uint32_t group = node_of(world, node)->group, lowest = 0;

	while (node_of(world, lowest)->group != group)
		lowest++;
	if (lowest < node) {
		memcpy(set, reach_row(world, set_words(world), REACH_GROUP, lowest), set_words(world) * sizeof *set);
		return;
	}
	memset(set, 0, set_words(world) * sizeof *set);
	for (uint32_t other = node; other < world->node_count; other++)
		set_assign(set, other, node_of(world, other)->group == group);
}

static __attribute__((cold)) void find_group_on_island(const struct world *world, uint32_t node)
{
	const struct scenario_node *nodes = world->scenario->nodes;
	uint64_t *set = reach_row(world, set_words(world), REACH_GROUP, node);

	memset(set, 0, set_words(world) * sizeof *set);
	for (uint32_t other = 0; other < world->node_count; other++)
		set_assign(set, other,
			   nodes[other].island == nodes[node].island &&
				   node_of(world, other)->group == node_of(world, node)->group);
}

/* As long as no path is known to be cut. */
static void find_usual_rows(const struct world *world, uint32_t node)
{
	const uint64_t *group = reach_row(world, set_words(world), REACH_GROUP, node);

	if (world->scenario->has_islands)
		find_group_on_island(world, node);
	else
		find_group(world, node);
	memcpy(reach_row(world, set_words(world), REACH_SENDS, node), group, set_words(world) * sizeof *group);
	memcpy(reach_row(world, set_words(world), REACH_MUTUAL, node), group, set_words(world) * sizeof *group);
}

static void find_path(const struct world *world, uint32_t node, uint32_t other)
{
	bool is_open = set_has(reach_row(world, set_words(world), REACH_GROUP, node), other) &&
		       !(world->lossy && heartbeat_missing(world, node, other)) &&
		       !(world->knet && knet_links_block(world, node, other)) && !race_separates(world, node, other);
	bool there = is_open && carries_totem(world, node, other),
	     back = is_open && carries_totem(world, other, node);

	set_assign(reach_row(world, set_words(world), REACH_SENDS, node), other, there);
	set_assign(reach_row(world, set_words(world), REACH_SENDS, other), node, back);
	set_assign(reach_row(world, set_words(world), REACH_MUTUAL, node), other, there && back);
	set_assign(reach_row(world, set_words(world), REACH_MUTUAL, other), node, there && back);
}

void reach_compute(const struct world *world)
{
	struct world *scratch = (struct world *)(uintptr_t)world;
	bool has_single_paths = world->links_at || world->lossy || (world->knet && knet_links_block_any(world)) ||
				state_of(world)->races.dropped;

	if (!world->reach)
		scratch->reach = allocate(((size_t)REACH_ROWS * world->node_count + SET_COUNT) * set_words(world),
					  sizeof *world->reach);
	scratch->is_reach_known = true;
	if (world->lossy)
		world->lossy->networks++;
	reach_forget_components(world);
	for (uint32_t node = 0; node < world->node_count; node++)
		find_usual_rows(world, node);
	for (uint32_t node = 0; has_single_paths && node < world->node_count; node++)
		for (uint32_t other = node; other < world->node_count; other++)
			find_path(world, node, other);
}

void reach_path_changed(struct world *world, uint32_t node, uint32_t other)
{
	if (!world->is_reach_known)
		return;
	find_path(world, node, other);
	reach_forget_components(world);
}

bool link_up(const struct world *world, uint32_t from, uint32_t to)
{
	return set_has(reach_of(world, REACH_SENDS, from), to) && nodes_list_each_other(world, from, to);
}

bool nodes_reach(const struct world *world, uint32_t node, uint32_t other)
{
	if (!node_active(world, node) || !node_active(world, other))
		return false;
	return node == other ||
	       (set_has(reach_of(world, REACH_MUTUAL, node), other) && nodes_list_each_other(world, node, other));
}

/* Until one comes of those that are sent again. */
static __attribute__((noinline)) uint64_t resends_ns(struct world *world, uint32_t loss_ppm, uint64_t each_ns)
{
	uint32_t lost = 0;

	while (lost < RESENDS_MAX && is_packet_lost(world, loss_ppm))
		lost++;
	return lost * each_ns;
}

uint64_t delay_ns(struct world *world, uint64_t latency_ns, uint32_t loss_ppm, uint64_t resend_ns)
{
	uint64_t way_ns = latency_ns + jitter_ns(world);

	return loss_ppm ? way_ns + resends_ns(world, loss_ppm, resend_ns + 2 * latency_ns) : way_ns;
}

uint64_t packet_delay_ns(struct world *world, uint32_t from, uint32_t to)
{
	struct link link = link_now(world, from, to);

	return delay_ns(world, link.latency_ns, from != to ? link.loss_ppm : 0, RESEND_NS);
}

/* Each node gets the number of the lowest that it is together with, be it through others. */
static void number_overlapping(struct world *world, const struct step *step)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		node_of(world, node)->group = node;
	for (uint32_t i = 0; i < step->group_count; i++)
		for (uint32_t k = 1; k < step->groups[i].count; k++) {
			uint32_t one = node_of(world, step->groups[i].index[0])->group,
				 other = node_of(world, step->groups[i].index[k])->group;

			for (uint32_t node = 0; node < world->node_count; node++)
				if (node_of(world, node)->group == (one > other ? one : other))
					node_of(world, node)->group = one > other ? other : one;
		}
}

/* The paths between nodes that have no group in common. */
static void cut_apart(struct world *world, const struct step *step, bool overlap)
{
	const uint32_t count = world->node_count;

	for (uint32_t i = 0; i < count; i++)
		for (uint32_t k = 0; k < count; k++) {
			struct link *link = link_of(world, i, k);

			link->down &= (uint16_t)~CUT_APART;
			link->down |= overlap && i != k ? CUT_APART : 0;
		}
	for (uint32_t group = 0; overlap && group < step->group_count; group++)
		for (uint32_t i = 0; i < step->groups[group].count; i++)
			for (uint32_t k = 0; k < step->groups[group].count; k++)
				link_of(world, step->groups[group].index[i], step->groups[group].index[k])->down &=
					(uint16_t)~CUT_APART;
}

static void number_groups(struct world *world, const struct step *step)
{
	uint32_t group = 0; /* empty groups get no number: numbers stay below node_count */

	for (uint32_t i = 0; i < step->group_count; i++) {
		for (uint32_t k = 0; k < step->groups[i].count; k++)
			node_of(world, step->groups[i].index[k])->group = group;
		group += step->groups[i].count > 0;
	}
}

/* By a step. */
static void network_changed(struct world *world, const struct step *step)
{
	world->is_reach_known = false;
	participants_network(world, step);
	observe_node(world, OBSERVE_REACH, NONE, 0, NULL);
	daemons_reach_changed(world);
}

void network_partition(struct world *world, const struct step *step)
{
	bool overlap = groups_overlap(step, world->node_count);

	if (overlap)
		number_overlapping(world, step);
	else
		number_groups(world, step);
	if (world->links_at)
		cut_apart(world, step, overlap);
	server_links_change(world, step);
	network_changed(world, step);
}

void network_heal(struct world *world)
{
	for (uint32_t i = 0; i < world->node_count; i++)
		node_of(world, i)->group = 0;
	if (world->links_at)
		for (uint32_t i = 0; i < world->node_count; i++)
			for (uint32_t k = 0; k < world->node_count; k++)
				*link_of(world, i, k) = link_default(&world->scenario->network);
	server_links_change(world, NULL);
	network_changed(world, NULL);
}

struct path_linking {
	struct world *world;
	const struct step *step;
	bool changed;
};

static void set_way(void *context, uint32_t from, uint32_t to)
{
	struct path_linking *linking = context;

	if (from == SERVER_INDEX || to == SERVER_INDEX || from == to)
		return;
	link_set(link_of(linking->world, from, to), linking->step, network_links(linking->world->scenario));
	linking->changed = true;
}

void network_link(struct world *world, const struct step *step)
{
	struct path_linking linking = {world, step, false};

	link_each_way(step, set_way, &linking);
	server_links_change(world, step);
	if (linking.changed)
		network_changed(world, step);
	else
		participants_network(world, step);
}
