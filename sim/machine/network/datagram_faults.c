/* The faults of single datagrams, and the counts by which a search aims at those of real daemons. */
#include <stdlib.h>

#include "sim/machine/link_faults.h"
#include "sim/machine/network/network_stack.h"

void network_watch_daemons(struct node_network *network, const struct daemon_watch *watch)
{
	network->watch = *watch;
}

void network_step_begins(struct node_network *network, const struct step *step)
{
	link_faults_step_begins(network->link_faults, step);
	if (link_is_to_self(step))
		network->hosts[step->link_from].delays_own = step->link_latency_ns > 0;
	for (uint32_t i = 0; step->verb == VERB_HEAL && i < network->host_count; i++)
		network->hosts[i].delays_own = false;
}

void network_kill_after(struct node_network *network, uint32_t node, uint32_t packets, bool from_new_ring)
{
	network->hosts[node].sender.packets_until_kill = packets;
	network->hosts[node].sender.awaits_ring = from_new_ring;
	network->hosts[node].sender.is_killed = false;
}

void network_silence(struct node_network *network, uint32_t node)
{
	network->hosts[node].sender.is_killed = true;
}

void network_note_new_ring(struct node_network *network, uint32_t node)
{
	network->hosts[node].sender.awaits_ring = false;
}

#define EARLY_STORM_FACTOR 8u

/*
 * A storm is reported with the node's first datagram of a later second. A heavy one is also reported at once, because its
 * second can take minutes to run.
 */
static struct network_sender *sender_in_this_second(struct node_network *network, uint32_t node)
{
	struct network_sender *sender = &network->hosts[node].sender;
	uint64_t second = network_now_ns(network) / SECOND_NS;

	if (second != sender->second) {
		if (sender->packets_in_second > network->watch.storm_limit)
			network->watch.report_storm(network->watch.ctx, node, sender->packets_in_second);
		sender->second = second;
		sender->explained_packets = sender->packets_in_second = 0;
	}
	return sender;
}

void network_tap_program(struct node_network *network, uint32_t node, uint32_t program)
{
	network->shared->network.tap.programs_plus_one[node] = program + 1;
}

void datagram_empty_tap(struct node_network *network)
{
	struct shared_tap *tap = &network->shared->network.tap;

	for (uint32_t i = 0; network->watch.tap && i < tap->count && i < TAP_PACKETS; i++) {
		const uint32_t node = tap->packets[i].node;
		const uint32_t explained =
			node < network->host_count ? network->watch.tap(network->watch.ctx, &tap->packets[i]) : 0;

		if (explained)
			sender_in_this_second(network, node)->explained_packets += explained;
	}
	tap->count = 0;
}

static void count_datagram(struct node_network *network, uint32_t node)
{
	struct network_sender *sender = sender_in_this_second(network, node);

	if (sender->explained_packets)
		sender->explained_packets--;
	else if (++sender->packets_in_second == EARLY_STORM_FACTOR * network->watch.storm_limit)
		network->watch.report_storm(network->watch.ctx, node, sender->packets_in_second);
	if (sender->packets_until_kill && !sender->awaits_ring && !--sender->packets_until_kill)
		sender->is_killed = sender->must_kill = network->must_kill = true;
}

void datagram_kill_senders(struct node_network *network)
{
	for (uint32_t i = 0; network->must_kill && i < network->host_count; i++) {
		if (!network->hosts[i].sender.must_kill)
			continue;
		network->hosts[i].sender.must_kill = false;
		network->watch.kill(network->plan.ctx, i);
	}
	network->must_kill = false;
}

static enum packet_fate choose_fate(struct node_network *network, const struct network_packet *packet,
				    struct network_way *path)
{
	bool has_daemons = network->watch.kill != NULL && packet->from != packet->to;
	enum packet_fate fate = PACKET_ARRIVES;

	if (network->hosts[packet->from].sender.is_killed)
		return PACKET_LOST;
	if (has_daemons)
		count_datagram(network, packet->from);
	link_faults_apply(network->link_faults, packet->from, packet->to, packet->target.address, packet->size, path);
	if (!path->is_open)
		return PACKET_LOST;
	if (path_loses_packet(network, path))
		fate = PACKET_LOST;
	else if (has_daemons && network->watch.faults_left)
		fate = (enum packet_fate)network->plan.choose(network->plan.ctx, PACKET_FATE_COUNT, CHOOSE_PACKET);
	if (has_daemons && fate != PACKET_ARRIVES) {
		network->watch.faults_left -= network->watch.faults_left > 0;
		network->watch.report_fault(network->watch.ctx, packet->from, fate);
	}
	return fate;
}

void datagram_send_to(struct node_network *network, struct network_packet *packet, uint32_t to)
{
	static const uint64_t late_ns[PACKET_FATE_COUNT] = {
		[PACKET_LATE] = SECOND_NS / 1000, [PACKET_LATER] = SECOND_NS / 10, [PACKET_LATEST] = SECOND_NS};
	struct network_way path = network->plan.path(network->plan.ctx, packet->from, to);
	enum packet_fate fate = choose_fate(network, packet, &path);

	if (fate == PACKET_LOST) {
		free(packet);
		return;
	}
	packet->due_ns = packet_arrival_ns(network, packet, &path, late_ns[fate]);
	packet_enqueue(&network->packets, packet);
	if (fate != PACKET_TWICE)
		return;
	packet = datagram_copy(packet);
	packet->to = to;
	packet->due_ns = packet_arrival_ns(network, packet, &path, 0);
	packet_enqueue(&network->packets, packet);
}
