#include "sim/world/qnetd/server_ways.h"

struct way_linking {
	struct server_ways *ways;
	const struct step *step;
};

static void set_way(void *context, uint32_t from, uint32_t to)
{
	const struct way_linking *linking = context;

	if (to == SERVER_INDEX)
		link_set(&linking->ways[from].links[TO_SERVER], linking->step);
	else if (from == SERVER_INDEX)
		link_set(&linking->ways[to].links[FROM_SERVER], linking->step);
}

void server_ways_change(struct server_ways *ways, uint32_t node_count, const struct network *network,
			const struct step *step)
{
	const struct link whole = link_whole(network);

	if (step && step->verb == VERB_LINK) {
		link_each_way(step, set_way, &(struct way_linking){ways, step});
		return;
	}
	for (uint32_t node = 0; node < node_count; node++)
		if (!step || step->verb == VERB_HEAL)
			ways[node] = (struct server_ways){.links = {whole, whole}};
		else if (step->verb == VERB_PARTITION && step->server)
			ways[node].is_cut_off = is_cut_from_server(step, node);
}

struct network_way server_way_now(const struct server_ways *ways, enum way_to way, const struct network *network)
{
	return (struct network_way){
		.is_open = !ways->is_cut_off && !ways->links[way].down,
		.loss_ppm = ways->links[way].loss_ppm,
		.latency_ns = ways->links[way].latency_ns,
		.jitter_ns = network->jitter_ns,
	};
}
