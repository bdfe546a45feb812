#include "sim/world/server_links.h"

struct link_change {
	struct server_links *nodes;
	const struct step *step;
};

static void change_link(void *context, uint32_t from, uint32_t to)
{
	const struct link_change *change = context;

	if (to == SERVER_INDEX)
		link_set(&change->nodes[from].links[TO_SERVER], change->step, 1);
	else if (from == SERVER_INDEX)
		link_set(&change->nodes[to].links[FROM_SERVER], change->step, 1);
}

void server_links_apply(struct world *world, const struct step *step)
{
	struct server_links *nodes = server_links_of(world);
	const struct link healed = link_default(&world->scenario->network);

	if (step && step->verb == VERB_LINK) {
		link_each_way(step, change_link, &(struct link_change){nodes, step});
		return;
	}
	for (uint32_t node = 0; node < world->node_count; node++)
		if (!step)
			nodes[node] = (struct server_links){.links = {healed, healed}};
		else if (step->server)
			nodes[node].is_cut_off = is_cut_from_server(step, node);
}

struct network_way server_link_now(const struct world *world, uint32_t node, enum server_direction direction)
{
	const struct server_links *links = &server_links_of(world)[node];

	return (struct network_way){
		.is_open = !links->is_cut_off && !links->links[direction].down,
		.loss_ppm = links->links[direction].loss_ppm,
		.latency_ns = links->links[direction].latency_ns,
		.jitter_ns = world->scenario->network.jitter_ns,
	};
}
