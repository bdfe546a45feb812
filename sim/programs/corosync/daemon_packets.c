#include "sim/programs/corosync/daemon_packets.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/machine/turns.h"
#include "sim/programs/corosync/daemon_process.h"
#include "sim/programs/corosync/totem_tracker.h"
#include "sim/scenario/network_address.h"

#define SMALLEST_FRAGMENT_BYTES 256u     /* knet's, until it has discovered the path MTU */
#define SPIN_WAIT_NS (300 * SCENARIO_MS) /* long enough for the rule no-spin */

struct daemon_packets {
	const struct daemons_plan *plan;
	struct totem_tracker *tracker;
	pid_t pids[REAL_NODES_MAX];
	uint64_t awaited_nodes, awaited_ns;
	bool needs_rotation;
};

static void report_packets(void *ctx, uint32_t node, const struct real_message *message)
{
	const struct daemon_packets *packets = ctx;

	daemon_report(packets->plan, node, message);
}

struct daemon_packets *daemon_packets_open(const struct daemons_plan *plan)
{
	struct daemon_packets *packets = allocate(1, sizeof *packets);
	uint32_t nodeids[REAL_NODES_MAX], count = 0;

	for (; count < plan->scenario->node_count && count < REAL_NODES_MAX; count++)
		nodeids[count] = plan->scenario->nodes[count].nodeid;
	packets->plan = plan;
	packets->tracker = totem_tracker_open(nodeids, count, report_packets, packets);
	return packets;
}

void daemon_packets_close(struct daemon_packets *packets)
{
	totem_tracker_close(packets->tracker);
	free(packets);
}

void daemon_packets_follow(struct daemon_packets *packets, uint32_t node, pid_t pid)
{
	packets->pids[node] = pid;
	totem_tracker_restart(packets->tracker, node);
	network_tap_process(packets->plan->network, node, pid);
}

uint32_t daemon_packets_read(struct daemon_packets *packets, const struct tapped_packet *packet)
{
	const struct scenario *scenario = packets->plan->scenario;

	if (!totem_tracker_packet(packets->tracker, engine_now_ns(packets->plan->engine), packet->node,
				  packet->is_sent, packet->head,
				  packet->size < TAP_HEAD_BYTES ? packet->size : TAP_HEAD_BYTES))
		return 0;
	if (packet->is_datagram)
		return 1;
	return (packet->size / SMALLEST_FRAGMENT_BYTES + 1) * (scenario->node_count - 1) * network_links(scenario);
}

void daemon_packets_await_delivery(struct daemon_packets *packets, const struct real_command *command)
{
	packets->awaited_nodes = command->delivery.nodes;
	packets->awaited_ns = engine_now_ns(packets->plan->engine);
	packets->needs_rotation = command->delivery.needs_rotation;
	totem_tracker_mark(packets->tracker);
}

/* A daemon that polls may not have read a request yet. */
static bool some_daemon_spins(const struct daemon_packets *packets)
{
	for (uint32_t node = 0; node < REAL_NODES_MAX; node++)
		if (packets->awaited_nodes >> node & 1 &&
		    turns_process_spin(packets->plan->engine, packets->pids[node]).duration_ns)
			return true;
	return false;
}

bool daemon_packets_check_delivery(struct daemon_packets *packets)
{
	if (!packets->awaited_nodes ||
	    !totem_tracker_has_delivered(packets->tracker, packets->awaited_nodes, packets->needs_rotation) ||
	    (engine_now_ns(packets->plan->engine) < packets->awaited_ns + SPIN_WAIT_NS && some_daemon_spins(packets)))
		return false;
	packets->awaited_nodes = 0;
	daemon_report(packets->plan, 0, &(struct real_message){.kind = REAL_MSG_DELIVERED});
	return true;
}

/*
 * In a busy ring a daemon sends one token per rotation, which takes one hop per node. While forming a ring each node sends
 * to every other: at most 300 in scenarios with up to six nodes.
 */
uint32_t daemon_packets_storm_limit(const struct scenario *scenario)
{
	uint64_t hop_ns = scenario->network.latency_ns > 50000 ? scenario->network.latency_ns : 50000;
	uint32_t nodes = scenario->node_count;

	return (uint32_t)(1000000000ull / (hop_ns * (nodes > 2 ? nodes : 2))) + 50 * nodes * nodes + 1000;
}

void daemon_packets_report_storm(struct daemon_packets *packets, uint32_t node, uint32_t count, uint32_t limit)
{
	daemon_report(packets->plan, node,
		      &(struct real_message){.kind = REAL_MSG_STORM, .packets = count, .packet_limit = limit});
}

void daemon_packets_report_fault(struct daemon_packets *packets, uint32_t node, enum packet_fate fate)
{
	daemon_report(packets->plan, node, &(struct real_message){.kind = REAL_MSG_PACKET_FAULT, .value = fate});
}
