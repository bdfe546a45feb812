/* Packets in flight: where they go, and when they arrive. */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/machine/link_faults.h"
#include "sim/machine/network/ip_socket.h"

#define PPM 1000000u
#define ARP_REQUESTS 3u /* one a second */

struct network_packet *packet_new(enum packet_type kind, uint32_t from, const struct socket_endpoint *source,
				  const struct socket_endpoint *target, const void *bytes, size_t size)
{
	struct network_packet *packet = reallocate(NULL, 1, sizeof *packet + size);

	*packet = (struct network_packet){
		.kind = kind, .from = from, .to = NO_NODE, .source = *source, .target = *target, .size = size};
	if (size)
		memcpy(packet->bytes, bytes, size);
	return packet;
}

struct network_packet *datagram_copy(const struct network_packet *packet)
{
	struct network_packet *copy =
		packet_new(UDP_DATAGRAM, packet->from, &packet->source, &packet->target, packet->bytes, packet->size);

	copy->fields = packet->fields;
	return copy;
}

/* Searches from the tail, where most packets belong. */
void packet_enqueue(struct packet_list *list, struct network_packet *packet)
{
	struct network_packet *previous = list->last;

	while (previous && previous->due_ns > packet->due_ns)
		previous = previous->previous;
	packet->previous = previous;
	packet->next = previous ? previous->next : list->first;
	*(previous ? &previous->next : &list->first) = packet;
	*(packet->next ? &packet->next->previous : &list->last) = packet;
}

struct network_packet *packet_pop(struct packet_list *list)
{
	struct network_packet *packet = list->first;

	if (!packet)
		return NULL;
	list->first = packet->next;
	*(packet->next ? &packet->next->previous : &list->last) = NULL;
	return packet;
}

bool path_loses_packet(const struct node_network *network, const struct network_way *path)
{
	return !path->is_open ||
	       (path->loss_ppm && network->plan.choose(network->plan.ctx, PPM, CHOOSE_LOSS) < path->loss_ppm);
}

/*
 * Jitter does not reorder packets; only an injected fault does. Otherwise real daemons would take minutes to form a
 * ring.
 */
uint64_t packet_arrival_ns(struct node_network *network, const struct network_packet *packet,
			   const struct network_way *path, uint64_t late_ns)
{
	size_t pair = (size_t)packet->from * network->host_count + packet->to;
	uint64_t *last_ns =
		path->last_ns ? path->last_ns : &network->last_ns[2 * pair + (packet->kind != UDP_DATAGRAM)];
	uint64_t due_ns = network_now_ns(network) + path->latency_ns;

	if (path->jitter_ns)
		due_ns += network->plan.choose(network->plan.ctx, (uint32_t)path->jitter_ns + 1, CHOOSE_JITTER);
	if (due_ns < *last_ns)
		due_ns = *last_ns;
	if (!late_ns)
		*last_ns = due_ns;
	return due_ns + late_ns;
}

void packet_send_to(struct node_network *network, struct network_packet *packet, uint32_t to)
{
	struct network_way path;

	packet->to = to;
	if (packet->kind == UDP_DATAGRAM &&
	    (to != packet->from || (network->hosts[to].delays_own && !ip_is_loopback(packet->target.address)))) {
		datagram_send_to(network, packet, to);
		return;
	}
	if (to == packet->from) {
		packet->due_ns = 0;
		packet_enqueue(&network->local, packet);
		return;
	}
	path = network->plan.path(network->plan.ctx, packet->from, to);
	if (packet->kind == PORT_UNREACHABLE) /* it returns on the link of its datagram */
		link_faults_apply(network->link_faults, packet->from, to, packet->source.address, packet->size,
				  &path);
	if (path_loses_packet(network, &path)) {
		free(packet);
		return;
	}
	packet->due_ns = packet_arrival_ns(network, packet, &path, 0);
	packet_enqueue(&network->packets, packet);
}

void packet_route(struct node_network *network, struct network_packet *packet)
{
	const struct network_host *host = &network->hosts[packet->from];
	uint32_t to = NEIGHBOR_FILTERED;

	if (host_is_local(host, packet->target.address)) {
		to = packet->from;
	} else if (host_answers_for(host, packet->source.address)) {
		/* No datagram is worth a cache entry while the address can be nowhere else. */
		to = packet->kind == UDP_DATAGRAM
			     ? configured_holder(&network->shared->network, packet->target.address)
			     : NO_NODE;
		if (to >= network->host_count)
			to = packet->arp_tries < ARP_REQUESTS
				     ? neighbor_resolve(network, packet->from, packet->target.address)
				     : NO_NODE;
	}
	if (to < network->host_count) {
		packet_send_to(network, packet, to);
	} else if (to == NO_NODE && packet->arp_tries++ < ARP_REQUESTS) {
		packet->due_ns = network_now_ns(network) + SECOND_NS;
		packet_enqueue(&network->packets, packet);
	} else {
		if (to == NO_NODE && packet->kind == TCP_SEGMENT)
			tcp_host_unreachable(network, packet);
		free(packet);
	}
}
