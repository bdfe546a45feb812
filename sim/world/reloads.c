#include "sim/world/reloads.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/scenario/config_version.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/network.h"

/* The message of a step has one of these for each node. That of a program is empty. */
struct reload_file {
	uint32_t
		to_read; /* a refused file is on the disk only for its reload, and a node outside `on` gets its file later */
	uint32_t
		on_disk; /* when the step has acted; if the disk has another file by the delivery, that one is read */
};

static uint32_t file_to_read(const struct world *world, uint32_t index, uint32_t node)
{
	return index_list_has(&world->scenario->steps[index].nodes, node) ? index + 1
									  : node_of(world, node)->file_config;
}

static uint32_t file_on_disk(const struct world *world, uint32_t index, uint32_t node)
{
	const struct step *step = &world->scenario->steps[index];

	return step->refused == RELOAD_TAKEN && step->configs[node] && !reload_skips_node(world->scenario, step, node)
		       ? index + 1
		       : node_of(world, node)->file_config;
}

/* ---- requests ---- */

static void send_request(struct world *world, uint32_t caller, const struct reload_file *files, size_t size)
{
	world_reserve(world, 1, 4 * (sizeof(struct message) + size));
	ring_send(world, caller, MESSAGE_RELOAD, files, size);
}

void reload_request_by_program(struct world *world, uint32_t caller)
{
	send_request(world, caller, NULL, 0);
}

/* As with real daemons, a step that does not wait for the cluster to settle goes by the network alone. */
static bool shares_request(const struct world *world, const struct step *step, uint32_t node, uint32_t other)
{
	return node_active(world, other) && node_of(world, node)->group == node_of(world, other)->group &&
	       !link_cut(world, node, other) && !link_cut(world, other, node) &&
	       nodes_list_each_other(world, node, other) &&
	       (!step->settle || node_of(world, node)->ring == node_of(world, other)->ring);
}

/* The first node that the step names in each partition makes the request. A sync refuses it (recording reload-while-held). */
static bool makes_request(const struct world *world, const struct step *step, uint32_t place)
{
	const uint32_t node = step->nodes.index[place];
	const struct node_state *state = node_of(world, node);

	if (!daemon_runs(world, node) || is_out_of_totem(state) ||
	    state->barriers < ring_of(world, state->ring)->member_count)
		return false;
	for (uint32_t i = 0; i < place; i++)
		if (shares_request(world, step, node, step->nodes.index[i]))
			return false;
	return true;
}

static void request_in_partitions(struct world *world, uint32_t index)
{
	const struct step *step = &world->scenario->steps[index];
	struct reload_file *files = allocate(world->node_count, sizeof *files);

	for (uint32_t node = 0; node < world->node_count; node++)
		files[node] =
			(struct reload_file){file_to_read(world, index, node), file_on_disk(world, index, node)};
	for (uint32_t i = 0; i < step->nodes.count; i++)
		if (makes_request(world, step, i))
			send_request(world, step->nodes.index[i], files, world->node_count * sizeof *files);
	free(files);
}

/* ---- delivery ---- */

void reload_deliver(struct world *world, uint32_t node, const struct message *message)
{
	const uint32_t caller = message->sender, on_disk = node_of(world, node)->file_config;
	const struct reload_file *files = (const void *)(message + 1);
	const uint32_t before = node_of(world, node)->running_config;

	if (message->size)
		node_reload(world, node, files[node].on_disk == on_disk ? files[node].to_read : on_disk);
	else
		cfg_reload(world, node, node == caller);
	/* The token has just left the caller, which therefore announces its votes last (recording reload-from-second-node). */
	ring_speak_from(world, node_of(world, node)->ring, caller + 1);
	if (daemon_lists_other_peers(world, node, before))
		observe_node(world, OBSERVE_REACH, NONE, 0, NULL);
}

void reload_complete(struct world *world, uint32_t ring, uint32_t caller)
{
	ring_lose_dropped(world, ring, caller);
	daemons_reach_changed(world);
}

/* ---- real daemons ---- */

static bool is_on_ring_of_step(const struct world *world, const struct step *step, uint32_t node)
{
	for (uint32_t i = 0; i < step->nodes.count; i++)
		if (world->daemon_ops->shares_ring(world, node, step->nodes.index[i]))
			return true;
	return false;
}

/* Real daemons send the message themselves. The world assumes that they read their files at once. */
static void reload_real_daemons(struct world *world, uint32_t index)
{
	const struct step *step = &world->scenario->steps[index];
	const bool agreed = daemons_agree_on_nodelist(world);

	for (uint32_t node = 0; node < world->node_count; node++)
		if (index_list_has(&step->nodes, node) || is_on_ring_of_step(world, step, node))
			node_reload(world, node, file_to_read(world, index, node));
	if (agreed && daemons_agree_on_nodelist(world))
		return;
	observe_node(world, OBSERVE_REACH, NONE, 0, NULL);
	daemons_reach_changed(world);
}

void reload_step(struct world *world, uint32_t index)
{
	if (world->daemon_ops->simulates_totem)
		request_in_partitions(world, index);
	else
		reload_real_daemons(world, index);
	for (uint32_t node = 0; node < world->node_count; node++)
		node_of(world, node)->file_config = file_on_disk(world, index, node);
}
