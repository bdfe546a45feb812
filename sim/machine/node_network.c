/* The network's place in the event loop, and its setup. The stack itself is in network/. */
#include "sim/machine/node_network.h"

#include <stdlib.h>
#include <sys/epoll.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/link_faults.h"
#include "sim/machine/network/ip_socket.h"
#include "sim/machine/network/network_server.h"
#include "sim/machine/turns.h"
#include "sim/scenario/network_address.h"

#define UNIX_QUEUE_LENGTH "1000" /* max_dgram_qlen on the nodes */

/* ---- delivering ---- */

/* A node does not forward packets for an address that it no longer has. */
static bool accepts(const struct node_network *network, const struct network_packet *packet)
{
	const struct network_host *host = &network->hosts[packet->to];

	if (packet->from == packet->to)
		return !power_is_frozen(&network->shared->power, packet->to);
	if (!kernel_runs(network, packet->to))
		return false;
	if (packet->kind == TCP_SEGMENT && !network->plan.path(network->plan.ctx, packet->from, packet->to).is_open)
		return false;
	return packet->kind == ARP_MESSAGE || packet->kind == PORT_UNREACHABLE ||
	       host_answers_for(host, packet->target.address) || host_is_broadcast(host, packet->target.address);
}

static void deliver(struct node_network *network, struct network_packet *packet)
{
	static void (*const receivers[])(struct node_network *, const struct network_packet *) = {
		[UDP_DATAGRAM] = udp_receive,
		[TCP_SEGMENT] = tcp_receive,
		[PORT_UNREACHABLE] = udp_port_unreachable,
		[ARP_MESSAGE] = arp_receive,
	};

	if (packet->to == NO_NODE && kernel_runs(network, packet->from)) { /* time for the next ARP request */
		packet_route(network, packet);
		return;
	}
	if (packet->to != NO_NODE && accepts(network, packet))
		receivers[packet->kind](network, packet);
	free(packet);
}

static void deliver_local(struct node_network *network)
{
	struct network_packet *packet;

	while ((packet = packet_pop(&network->local)))
		deliver(network, packet);
}

bool network_deliver(struct node_network *network)
{
	if (network->packets.first && network->packets.first->due_ns <= network_now_ns(network))
		deliver(network, packet_pop(&network->packets));
	else if (!tcp_fire_timer(network))
		return false;
	deliver_local(network);
	datagram_kill_senders(network);
	return true;
}

uint64_t network_next_ns(const struct node_network *network)
{
	uint64_t timer_ns = tcp_next_timer_ns(network);

	return network->packets.first && network->packets.first->due_ns < timer_ns ? network->packets.first->due_ns
										   : timer_ns;
}

/* ---- what the scheduler calls ---- */

static void after_turn(void *ctx)
{
	struct node_network *network = ctx;

	datagram_empty_tap(network);
	if (network->shared->sender || network->shared->network.outbox_used) {
		server_collect(network);
		deliver_local(network);
	}
	datagram_kill_senders(network);
}

static void serve_call(void *ctx)
{
	struct node_network *network = ctx;
	struct network_call *call = &network->shared->network.call;
	uint32_t sender = network->shared->sender;
	long sent;

	datagram_empty_tap(network);
	if (call->kind == CALL_CLOSED) /* the call must find the socket as it was before */
		network->shared->sender = 0;
	sent = server_collect(network);
	deliver_local(network);
	call->result = call->kind == CALL_SEND ? sent : server_answer(network, call);
	deliver_local(network);
	if (call->kind == CALL_CLOSED)
		network->shared->sender = sender;
}

/* ---- machines ---- */

/* In the node's namespace. Duplicate address detection would take real time. */
static void configure_kernel(const struct node_network *network)
{
	char path[64];

	(void)write_file_once("/proc/sys/net/unix/max_dgram_qlen", UNIX_QUEUE_LENGTH, sizeof UNIX_QUEUE_LENGTH - 1, 0,
			      0);
	for (uint32_t link = 0; link < network_links(network->plan.scenario); link++) {
		snprintf(path, sizeof path, "/proc/sys/net/ipv6/conf/eth%u/accept_dad", link);
		(void)write_file_once(path, "0", 1, 0, 0);
	}
}

void network_node_on(struct node_network *network, uint32_t node)
{
	struct sockaddr_un name = {0};
	uint32_t size = carrier_name(&name, network->shared->prefix, CARRIER_LISTENER, node);
	int fd;

	machine_network_enter(&network->plan.machines[node]);
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	ALWAYS_GETS(fd >= 0 && bind(fd, (const struct sockaddr *)&name, size) == 0 && listen(fd, SOMAXCONN) == 0);
	network->hosts[node].carrier_listener = fd;
	if (!network->shared->prefix[0])
		configure_kernel(network);
	machine_network_leave();
}

/* Like pulling the cable: peers get no reset, and keep waiting. */
void network_node_off(struct node_network *network, uint32_t node)
{
	struct network_host *host = &network->hosts[node];

	while (host->streams)
		socket_free(network, host->streams);
	while (host->datagrams)
		socket_free(network, host->datagrams);
	if (host->carrier_listener >= 0)
		close(host->carrier_listener);
	host->carrier_listener = -1;
	host_reset_addresses(network, node);
}

/* ---- setup ---- */

static void share_addresses(struct node_network *network)
{
	struct shared_network *shared = &network->shared->network;
	uint32_t count;
	struct node_address *addresses = node_addresses(network->plan.scenario, &count);

	for (uint32_t i = 0; i < count && i < SHARED_ADDRESSES; i++) {
		struct shared_address *address = &shared->addresses[shared->address_count++];

		memcpy(address->bytes, addresses[i].bytes, sizeof address->bytes);
		address->node = addresses[i].node;
	}
	free(addresses);
}

struct node_network *network_open(const struct network_plan *plan)
{
	struct node_network *network = allocate(1, sizeof *network);
	uint32_t count = plan->scenario->node_count;

	network->plan = *plan;
	network->link_faults = link_faults_open(plan->scenario);
	network->shared = turns_attach_network(plan->engine, after_turn, serve_call, network);
	network->host_count = count;
	network->hosts = allocate(count, sizeof *network->hosts);
	network->last_ns = allocate(2 * (size_t)count * count, sizeof *network->last_ns);
	network->icmp_full_ns = allocate((size_t)count * count, sizeof *network->icmp_full_ns);
	network->carrier_events = epoll_create1(EPOLL_CLOEXEC);
	ALWAYS_GETS(network->carrier_events >= 0);
	share_addresses(network);
	for (uint32_t i = 0; i < count; i++) {
		network->hosts[i].carrier_listener = -1;
		host_reset_addresses(network, i);
	}
	return network;
}

void network_close(struct node_network *network)
{
	struct network_packet *packet;

	if (!network)
		return;
	network->watch.report_addresses = NULL; /* the daemons are closed first */
	for (uint32_t i = 0; i < network->host_count; i++)
		network_node_off(network, i);
	for (uint32_t i = 0; i < network->host_count; i++) {
		free(network->hosts[i].addresses);
		free(network->hosts[i].neighbors);
	}
	while ((packet = packet_pop(&network->packets)))
		free(packet);
	close(network->carrier_events);
	link_faults_close(network->link_faults);
	free(network->hosts);
	free(network->last_ns);
	free(network->icmp_full_ns);
	free(network->slots);
	free(network->timers);
	free(network->listing);
	free(network);
}
