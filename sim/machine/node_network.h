/*
 * The network between virtual nodes, for real programs: UDP and TCP, as the story's partitions, links, latency and loss
 * allow. Sockets of programs are local ones with addresses for names (syscalls/places.h); here is the other end of each
 * that speaks to another node.
 */
#ifndef SIM_MACHINE_NODE_NETWORK_H
#define SIM_MACHINE_NODE_NETWORK_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/machine/node_namespaces.h"
#include "sim/machine/turns.h"
#include "sim/scenario/choice_kind.h"
#include "sim/world/observe.h"

struct network_plan {
	const struct scenario *scenario;
	struct turns *turns;
	const struct machine *machines;
	struct network_way (*way)(void *ctx, uint32_t from, uint32_t to);
	bool (*has_power)(void *ctx, uint32_t node);           /* machines are there only where programs run */
	uint32_t (*draw)(void *ctx, uint32_t n, bool is_loss); /* 0 .. n - 1 */
	void (*die)(void *ctx, uint32_t node);                 /* see network_kill_after() */
	enum packet_fate (*fate)(void *ctx);                   /* of a datagram */
	/* A node has sent so many datagrams within a second of the story, more than `storm`; 0: nobody asks. */
	void (*tell_storm)(void *ctx, uint32_t node, uint32_t packets);
	uint32_t storm;
	void *ctx;
};

struct programs_network;

/* What a node has sent since this was last asked: the last datagram of each length. With real daemons the length tells what a
 * datagram is about. */
#define DATAGRAM_KINDS_MAX 48u
struct datagrams_sent {
	uint32_t sent, count;
	struct {
		uint32_t size, number; /* it was the number-th, from 1 */
	} last[DATAGRAM_KINDS_MAX];
};
struct datagrams_sent network_take_sent(struct programs_network *network, uint32_t node);

/* Once the node has sent so many datagrams more, what it sends behind them is lost, and die() is called, before anybody has a
 * turn. 0: never. */
void network_kill_after(struct programs_network *network, uint32_t node, uint32_t packets);

struct programs_network *network_open(const struct network_plan *plan);
void network_close(struct programs_network *network);

/* A node's machine has come up, or lost its power: nobody is told of that. */
void network_node_on(struct programs_network *network, uint32_t node);
void network_node_off(struct programs_network *network, uint32_t node);

/* When the next packet arrives; UINT64_MAX: none is on its way. */
uint64_t network_next_ns(const struct programs_network *network);
/* Brings what is due. False: nothing was. */
bool network_deliver(struct programs_network *network);

#endif
