#include "sim/programs/corosync/daemon_packets.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/machine/program_processes.h"
#include "sim/machine/turns.h"
#include "sim/programs/corosync/daemon_process.h"
#include "sim/programs/corosync/totem_packet.h"
#include "sim/programs/corosync/totem_tracker.h"
#include "sim/scenario/network_address.h"

#define SMALLEST_FRAGMENT_BYTES 256u     /* knet's, until it has discovered the path MTU */
#define SPIN_WAIT_NS (300 * SCENARIO_MS) /* long enough for the rule no-spin */

struct daemon_packets {
	const struct daemons_plan *plan;
	struct totem_tracker *tracker;
	struct call_budget *budget;
	pid_t pids[REAL_NODES_MAX], senders[REAL_NODES_MAX];
	uint64_t awaited_nodes, awaited_ns;
	bool needs_rotation, cannot_decode;
};

static void report_packets(void *ctx, uint32_t node, const struct real_message *message)
{
	const struct daemon_packets *packets = ctx;

	daemon_report(packets->plan, node, message);
}

struct daemon_packets *daemon_packets_open(const struct daemons_plan *plan, struct call_budget *budget)
{
	struct daemon_packets *packets = allocate(1, sizeof *packets);
	uint32_t nodeids[REAL_NODES_MAX], count = 0;

	for (; count < plan->scenario->node_count && count < REAL_NODES_MAX; count++)
		nodeids[count] = plan->scenario->nodes[count].nodeid;
	packets->plan = plan;
	packets->budget = budget;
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
	program_adopt(turns_shared_state(packets->plan->engine), DAEMON_PROGRAM(node), pid);
	network_tap_program(packets->plan->network, node, DAEMON_PROGRAM(node));
}

pid_t daemon_packets_pid(const struct daemon_packets *packets, uint32_t node)
{
	const uint32_t program =
		program_of_process(turns_shared_state(packets->plan->engine), packets->senders[node]);

	return program == DAEMON_PROGRAM(node) ? packets->senders[node] : packets->pids[node];
}

void daemon_packets_check_decoding(struct daemon_packets *packets, const char *line, size_t size)
{
	struct real_message message;

	if (packets->cannot_decode || totem_tracker_has_seen_token(packets->tracker))
		return;
	real_message_parse(&message, line, size);
	packets->cannot_decode = message.kind == REAL_MSG_NODELIST && message.ring.seq;
	if (packets->cannot_decode)
		daemon_report(packets->plan, 0, &(struct real_message){.kind = REAL_MSG_UNDECODED});
}

static uint32_t read_packet(void *ctx, const struct tapped_packet *packet)
{
	struct daemon_packets *packets = ctx;
	const struct scenario *scenario = packets->plan->scenario;
	uint32_t datagrams = 1;

	if (packet->is_sent && packet->node < REAL_NODES_MAX &&
	    memcmp(packet->head, &(uint16_t){TOTEM_MAGIC}, 2) == 0)
		packets->senders[packet->node] = (pid_t)packet->host_pid;
	if (packets->cannot_decode ||
	    !totem_tracker_packet(packets->tracker, engine_now_ns(packets->plan->engine), packet->node,
				  packet->is_sent, packet->head,
				  packet->size < TAP_HEAD_BYTES ? packet->size : TAP_HEAD_BYTES))
		return 0;
	if (!packet->is_datagram)
		datagrams = (packet->size / SMALLEST_FRAGMENT_BYTES + 1) * (scenario->node_count - 1) *
			    network_links(scenario);
	call_budget_credit(packets->budget, datagrams);
	return datagrams;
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
		    turns_process_spin(packets->plan->engine, packets->senders[node]).duration_ns)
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
 * The most datagrams per second that a sound daemon sends, besides its messages: in a busy ring one token per rotation, which
 * takes one hop per node. While forming a ring each node sends to every other: at most 300 with up to six nodes.
 */
static uint32_t storm_limit(const struct scenario *scenario)
{
	uint64_t hop_ns = scenario->network.latency_ns > 50000 ? scenario->network.latency_ns : 50000;
	uint32_t nodes = scenario->node_count;

	return (uint32_t)(1000000000ull / (hop_ns * (nodes > 2 ? nodes : 2))) + 50 * nodes * nodes + 1000;
}

static void report_storm(void *ctx, uint32_t node, uint32_t count)
{
	const struct daemons_plan *plan = ((const struct daemon_packets *)ctx)->plan;

	daemon_report(plan, node,
		      &(struct real_message){
			      .kind = REAL_MSG_STORM, .packets = count, .packet_limit = storm_limit(plan->scenario)});
}

static void report_fault(void *ctx, uint32_t node, enum packet_fate fate)
{
	const struct daemons_plan *plan = ((const struct daemon_packets *)ctx)->plan;

	if (node < plan->scenario->node_count)
		daemon_report(plan, node, &(struct real_message){.kind = REAL_MSG_PACKET_FAULT, .value = fate});
}

static void report_addresses(void *ctx, uint32_t node, uint32_t count)
{
	const struct daemons_plan *plan = ((const struct daemon_packets *)ctx)->plan;

	/* The count is about the whole cluster, so any node can report that of the quorum server's machine. */
	daemon_report(plan, node < plan->scenario->node_count ? node : 0,
		      &(struct real_message){.kind = REAL_MSG_ADDRESSES, .value = count});
}

struct daemon_watch daemon_packets_watch(struct daemon_packets *packets)
{
	return (struct daemon_watch){.ctx = packets,
				     .tap = read_packet,
				     .report_storm = report_storm,
				     .report_fault = report_fault,
				     .report_addresses = report_addresses,
				     .storm_limit = storm_limit(packets->plan->scenario)};
}
