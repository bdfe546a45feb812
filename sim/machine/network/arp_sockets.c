/*
 * What send_arp, send_ua and arping need: packet sockets that carry ARP, and raw ICMPv6 sockets that send neighbor
 * advertisements. Anything else on them is refused.
 */
#include <errno.h>
#include <linux/if_packet.h>
#include <net/ethernet.h>
#include <net/if_arp.h>
#include <netinet/icmp6.h>
#include <netinet/if_ether.h>

#include "sim/machine/network/ip_socket.h"

/* As node/interfaces.c assigns it. */
static void hardware_address(uint32_t node, uint32_t interface, uint8_t address[ETH_ALEN])
{
	const uint8_t link = (uint8_t)(interface > FIRST_INTERFACE ? interface - FIRST_INTERFACE : 0);

	memcpy(address, (const uint8_t[ETH_ALEN]){2, 0, 0, link, (uint8_t)((node + 1) >> 8), (uint8_t)(node + 1)},
	       ETH_ALEN);
}

static uint32_t format_link_name(uint32_t node, uint32_t interface, int protocol, uint8_t type, void *to)
{
	struct sockaddr_ll name = {.sll_family = AF_PACKET,
				   .sll_protocol = (uint16_t)protocol,
				   .sll_ifindex = (int)interface,
				   .sll_hatype = interface ? ARPHRD_ETHER : 0,
				   .sll_pkttype = type,
				   .sll_halen = interface ? ETH_ALEN : 0};

	if (interface)
		hardware_address(node, interface, name.sll_addr);
	memcpy(to, &name, sizeof name);
	return (uint32_t)offsetof(struct sockaddr_ll, sll_addr) + name.sll_halen;
}

uint32_t arp_format_name(const struct ip_socket *socket, void *name)
{
	return format_link_name(socket->node, socket->interface, socket->protocol, 0, name);
}

long arp_bind(struct ip_socket *socket, const struct network_call *call)
{
	struct sockaddr_ll name;

	memcpy(&name, call->data, sizeof name);
	if (call->size < sizeof name || name.sll_family != AF_PACKET)
		return -EINVAL;
	socket->interface = (uint32_t)name.sll_ifindex;
	if (name.sll_protocol)
		socket->protocol = name.sll_protocol;
	return 0;
}

/* ---- sending ---- */

static void send_message(struct node_network *network, uint32_t from, uint32_t to, uint32_t operation,
			 const uint8_t source[16], const uint8_t target[16])
{
	struct socket_endpoint sender = {0}, wanted = {0};
	struct network_packet *packet;

	memcpy(sender.address, source, sizeof sender.address);
	memcpy(wanted.address, target, sizeof wanted.address);
	packet = packet_new(ARP_MESSAGE, from, &sender, &wanted, NULL, 0);
	packet->flags = operation;
	packet_send_to(network, packet, to);
}

/* False: it is not ARP for IPv4. */
static bool parse_arp(const struct ip_socket *socket, const struct sent_header *header, const uint8_t *bytes,
		      struct ether_arp *arp)
{
	size_t offset = socket->type == SOCK_RAW ? sizeof(struct ether_header) : 0;
	uint16_t protocol = (uint16_t)socket->protocol;

	if (header->size < offset + sizeof *arp)
		return false;
	if (offset)
		memcpy(&protocol, bytes + offsetof(struct ether_header, ether_type), sizeof protocol);
	else if (header->name_size)
		memcpy(&protocol, header->name + offsetof(struct sockaddr_ll, sll_protocol), sizeof protocol);
	memcpy(arp, bytes + offset, sizeof *arp);
	return protocol == htons(ETHERTYPE_ARP) && arp->arp_pro == htons(ETHERTYPE_IP);
}

long arp_send(struct node_network *network, const struct ip_socket *socket, const struct sent_header *header,
	      const uint8_t *bytes)
{
	uint8_t source[16], target[16];
	uint32_t operation = ARPOP_REPLY;
	struct ether_arp arp;

	if (socket->kind == SOCKET_ICMP6) {
		if (header->size < sizeof(struct nd_neighbor_advert) || bytes[0] != ND_NEIGHBOR_ADVERT)
			return CALL_REFUSES_RAW;
		memcpy(source, bytes + offsetof(struct nd_neighbor_advert, nd_na_target), sizeof source);
		memcpy(target, source, sizeof target);
	} else {
		if (!parse_arp(socket, header, bytes, &arp))
			return CALL_REFUSES_RAW;
		ip_from_v4(source, arp.arp_spa);
		ip_from_v4(target, arp.arp_tpa);
		operation = ntohs(arp.arp_op);
	}
	for (uint32_t to = 0; to < network->host_count; to++)
		if (to != socket->node)
			send_message(network, socket->node, to, operation, source, target);
	return (long)header->size;
}

/* ---- receiving ---- */

static void deliver_frame(struct node_network *network, struct ip_socket *socket, const struct network_packet *packet)
{
	uint32_t interface = socket->interface ? socket->interface : FIRST_INTERFACE;
	bool is_broadcast =
		packet->flags == ARPOP_REQUEST || same_address(packet->source.address, packet->target.address);
	struct ether_arp arp = {
		.ea_hdr = {htons(ARPHRD_ETHER), htons(ETHERTYPE_IP), ETH_ALEN, 4, htons((uint16_t)packet->flags)}};
	struct ether_header ethernet = {.ether_type = htons(ETHERTYPE_ARP)};
	size_t offset = socket->type == SOCK_RAW ? sizeof ethernet : 0;
	uint8_t frame[sizeof ethernet + sizeof arp];
	struct received_header header = {.name_size = sizeof(struct sockaddr_ll)};

	hardware_address(packet->from, interface, arp.arp_sha);
	if (is_broadcast)
		memset(arp.arp_tha, 0xff, ETH_ALEN);
	else
		hardware_address(packet->to, interface, arp.arp_tha);
	memcpy(arp.arp_spa, packet->source.address + 12, sizeof arp.arp_spa);
	memcpy(arp.arp_tpa, packet->target.address + 12, sizeof arp.arp_tpa);
	memcpy(ethernet.ether_dhost, arp.arp_tha, ETH_ALEN);
	memcpy(ethernet.ether_shost, arp.arp_sha, ETH_ALEN);
	memcpy(frame, &ethernet, sizeof ethernet);
	memcpy(frame + offset, &arp, sizeof arp);
	format_link_name(packet->from, interface, htons(ETHERTYPE_ARP), is_broadcast ? PACKET_BROADCAST : PACKET_HOST,
			 header.name);
	socket_deliver_message(network, socket, &header, frame, offset + sizeof arp);
}

void arp_receive(struct node_network *network, const struct network_packet *packet)
{
	const struct network_host *host = &network->hosts[packet->to];

	neighbor_announced(network, packet->to, packet->source.address, packet->from);
	if (!ip_is_v4(packet->source.address))
		return;
	if (packet->flags == ARPOP_REQUEST && host_answers_for(host, packet->target.address) &&
	    !host_is_local(host, packet->source.address))
		send_message(network, packet->to, packet->from, ARPOP_REPLY, packet->target.address,
			     packet->source.address);
	for (struct ip_socket *socket = host->datagrams; socket; socket = socket->next)
		if (socket->kind == SOCKET_PACKET &&
		    (socket->protocol == htons(ETHERTYPE_ARP) || socket->protocol == htons(ETH_P_ALL)))
			deliver_frame(network, socket, packet);
}
