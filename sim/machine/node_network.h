/*
 * The network between real programs on virtual nodes: UDP and TCP, subject to the scenario's partitions, latency and
 * loss. See network/README.md.
 */
#ifndef SIM_MACHINE_NODE_NETWORK_H
#define SIM_MACHINE_NODE_NETWORK_H

#include <stdint.h>

#include "sim/machine/engine.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/syscalls/packet_tap.h"
#include "sim/scenario/choice_kind.h"
#include "sim/world/observe.h"

struct network_plan {
	const struct scenario *scenario;
	struct engine *engine; /* the system call engine */
	const struct machine *machines;
	struct network_way (*path)(void *ctx, uint32_t from, uint32_t to);
	bool (*has_power)(void *ctx, uint32_t node); /* a node without programs has power, but no machine */
	uint32_t (*choose)(void *ctx, uint32_t n, enum choice_kind what);
	void *ctx;
};

struct node_network;

struct node_network *network_open(const struct network_plan *plan);
void network_close(struct node_network *network);

/* The node's machine has booted, or lost power. Its peers are not notified. */
void network_node_on(struct node_network *network, uint32_t node);
void network_node_off(struct node_network *network, uint32_t node);

/* When the next packet arrives or TCP timer expires; UINT64_MAX: never. */
uint64_t network_next_ns(const struct node_network *network);
/* Handles one packet or timer that is due. False: none is. */
bool network_deliver(struct node_network *network);

/* ---- for real daemons ---- */

struct daemon_watch {
	void (*kill)(void *plan_ctx, uint32_t node);
	void *ctx; /* for the other callbacks */
	/* Returns how many datagrams of the node the packet explains. */
	uint32_t (*tap)(void *ctx, const struct tapped_packet *packet);
	/* The node has sent more than storm_limit other datagrams in one second of virtual time. */
	void (*report_storm)(void *ctx, uint32_t node, uint32_t packets);
	/* A datagram of the node does not arrive as usual, although its path is open. */
	void (*report_fault)(void *ctx, uint32_t node, enum packet_fate fate);
	/* The node's addresses have changed. In the cluster, `count` configured ones are now down, missing or on another node. */
	void (*report_addresses)(void *ctx, uint32_t node, uint32_t count);
	uint32_t storm_limit;
	uint32_t faults_left; /* after so many reported faults, CHOOSE_PACKET is no longer asked */
};
/* From now on each datagram is also subject to CHOOSE_PACKET. */
void network_watch_daemons(struct node_network *network, const struct daemon_watch *watch);

/* From now on the tap gets the packets of this program (program_processes.h). */
void network_tap_program(struct node_network *network, uint32_t node, uint32_t program);

/* Applies the faults of link_faults.h. */
void network_step_begins(struct node_network *network, const struct step *step);

/* After the node has sent `packets` more datagrams, kill() is called at once, and any further ones are dropped. 0: never. */
void network_kill_after(struct node_network *network, uint32_t node, uint32_t packets, bool from_new_ring);
/* The node has crashed, but its machine stays for the scenario's clients. It sends nothing until network_kill_after(). */
void network_silence(struct node_network *network, uint32_t node);
/* Starts the count of a network_kill_after() with `from_new_ring`. */
void network_note_new_ring(struct node_network *network, uint32_t node);

struct node_address {
	uint8_t bytes[16]; /* IPv6; an IPv4 address is mapped to ::ffff:a.b.c.d */
	uint32_t node;     /* index */
};

/* Sorted by link, then by node. The caller frees the array. */
struct node_address *node_addresses(const struct scenario *scenario, uint32_t *count);

#endif
