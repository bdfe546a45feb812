/* The state of the simulated network, and what its files share: packets, routes and neighbors. See README.md. */
#ifndef SIM_MACHINE_NETWORK_NETWORK_STACK_H
#define SIM_MACHINE_NETWORK_NETWORK_STACK_H

#include <string.h>

#include "sim/machine/node_network.h"
#include "sim/machine/syscalls/shared_state.h"

#define SECOND_NS UINT64_C(1000000000)
#define MILLISECOND_NS UINT64_C(1000000)
#define NO_NODE UINT32_MAX
#define FIRST_INTERFACE 2u /* the index of eth0 */

enum packet_type {
	UDP_DATAGRAM,
	TCP_SEGMENT,
	PORT_UNREACHABLE, /* ICMP, with the endpoints and payload of the datagram that caused it */
	ARP_MESSAGE, /* or a neighbor advertisement: the sender holds the source address, and asks for the target */
};

enum segment_flag {
	SEGMENT_SYN = 1,
	SEGMENT_ACK = 2,
	SEGMENT_FIN = 4,
	SEGMENT_RST = 8,
	SEGMENT_GAP = 16,    /* an ACK for data that came out of order */
	SEGMENT_URGENT = 32, /* its last byte */
};

struct network_packet {
	struct network_packet *next, *previous;
	enum packet_type kind;
	uint32_t from, to;  /* to is NO_NODE while the sender waits for an ARP reply */
	uint32_t arp_tries; /* unanswered so far */
	uint64_t due_ns;
	struct socket_endpoint source, target;
	uint32_t flags; /* enum segment_flag; for ARP, its operation */
	uint32_t window;
	struct ip_fields fields; /* of a datagram */
	uint64_t sequence, acknowledged;
	size_t size;
	char bytes[];
};

struct packet_list {
	struct network_packet *first, *last; /* sorted by due_ns, then in the order sent */
};

struct interface_address {
	uint8_t bytes[16];
	uint32_t prefix_bits; /* of those 128 */
	uint32_t interface;   /* its index */
	bool is_up;
};

struct neighbor_entry {
	uint8_t address[16];
	uint32_t holder;
	uint64_t stale_ns; /* from then on, its next use starts a check */
	uint64_t probe_ns; /* when that check sends its first probe; 0: none has started */
};

struct network_sender {
	uint32_t packets_until_kill; /* 0: no limit */
	bool awaits_ring;            /* its packets do not count yet */
	bool is_killed, must_kill;
	uint64_t second; /* of virtual time */
	uint32_t packets_in_second;
	uint64_t explained_packets; /* so many more in this second do not count */
};

struct network_host { /* a node's part of the stack */
	struct interface_address *addresses;
	uint32_t address_count;
	struct neighbor_entry *neighbors;
	uint32_t neighbor_count;
	struct ip_socket *streams, *datagrams; /* the TCP sockets and all others, newest first */
	int carrier_listener;                  /* -1: the node is off */
	uint16_t last_port;                    /* ephemeral */
	uint64_t used_ports[1024];             /* a bit for each that was ever held: no other needs a search */
	bool delays_own;                       /* datagrams to its own address are subject to a link's latency */
	bool has_held_timers;                  /* they expired while it was frozen */
	struct network_sender sender;
};

struct node_network {
	struct network_plan plan;
	struct shared *shared;
	struct network_host *hosts; /* by node */
	uint32_t host_count;
	struct packet_list packets; /* between nodes */
	struct packet_list local;   /* within a node: delivered before the call or turn that sent them ends */
	uint64_t *last_ns;          /* by protocol, source and destination: the last arrival that no fault delayed */
	uint64_t *icmp_full_ns; /* by source and destination: when a whole burst of ICMP errors is allowed again */
	struct link_faults *link_faults;
	struct daemon_watch watch; /* zero without real daemons */
	bool must_kill;            /* for some sender */
	struct socket_slot *slots; /* by mark_index() */
	uint32_t slot_count, marks_assigned;
	uint32_t last_serial;      /* numbers sockets, connections and their arrival in a backlog */
	int carrier_events;        /* an epoll instance of the stream carriers */
	struct ip_socket **timers; /* a binary heap of the sockets whose timer is set */
	uint32_t timer_count, timer_capacity;
	uint32_t hosts_with_held_timers;
	char *listing; /* the text that CALL_LIST_SOCKETS is returning */
	size_t listing_size;
};

static inline uint64_t network_now_ns(const struct node_network *network)
{
	return engine_now_ns(network->plan.engine);
}

static inline bool same_address(const uint8_t one[16], const uint8_t other[16])
{
	return memcmp(one, other, 16) == 0;
}

static inline bool same_endpoint(const struct socket_endpoint *one, const struct socket_endpoint *other)
{
	return one->port == other->port && same_address(one->address, other->address);
}

/* It has power and is not frozen. */
static inline bool kernel_runs(const struct node_network *network, uint32_t node)
{
	return network->plan.has_power(network->plan.ctx, node) && !power_is_frozen(&network->shared->power, node);
}

/* ---- packet_paths.c ---- */

struct network_packet *packet_new(enum packet_type kind, uint32_t from, const struct socket_endpoint *source,
				  const struct socket_endpoint *target, const void *bytes, size_t size);
struct network_packet *datagram_copy(const struct network_packet *packet);
void packet_enqueue(struct packet_list *list, struct network_packet *packet);
/* NULL: the list is empty. */
struct network_packet *packet_pop(struct packet_list *list);
/* These take the packet. The first finds the node that the sender believes to hold the target address. */
void packet_route(struct node_network *network, struct network_packet *packet);
void packet_send_to(struct node_network *network, struct network_packet *packet, uint32_t to);
uint64_t packet_arrival_ns(struct node_network *network, const struct network_packet *packet,
			   const struct network_way *path, uint64_t late_ns);
bool path_loses_packet(const struct node_network *network, const struct network_way *path);

/* ---- datagram_faults.c ---- */

/* packet_send_to() for datagrams, which are subject to more faults. */
void datagram_send_to(struct node_network *network, struct network_packet *packet, uint32_t to);
/* Kills the daemons that have sent their last datagram: see network_kill_after(). */
void datagram_kill_senders(struct node_network *network);
void datagram_empty_tap(struct node_network *network);

/* ---- host_addresses.c ---- */

/* The node has its configured addresses, and no neighbors. */
void host_reset_addresses(struct node_network *network, uint32_t node);
/* Asks the node's kernel for its addresses. */
void host_read_addresses(struct node_network *network, uint32_t node);
/* NULL: the node does not have it. */
const struct interface_address *host_find_address(const struct network_host *host, const uint8_t address[16]);
bool host_is_local(const struct network_host *host, const uint8_t address[16]);
/* It has the address on an interface that is up. */
bool host_answers_for(const struct network_host *host, const uint8_t address[16]);
bool host_is_broadcast(const struct network_host *host, const uint8_t address[16]);
/* The address from which the node sends to `target`. False: it has no route. */
bool host_route(const struct node_network *network, uint32_t node, const uint8_t target[16], uint8_t source[16]);
/* The `index`th number in the node's /proc/sys/net/NAME; `fallback` if it cannot be read. */
long host_setting(const struct node_network *network, uint32_t node, const char *name, int index, long fallback);

/* ---- neighbors.c ---- */

#define NEIGHBOR_FILTERED (UINT32_MAX - 1)
/* The node to which packets for `address` go. NO_NODE: nobody answers; NEIGHBOR_FILTERED: a partition is between. */
uint32_t neighbor_resolve(struct node_network *network, uint32_t node, const uint8_t address[16]);
/* A connection has made progress, so the entry is right. */
void neighbor_confirm(struct node_network *network, uint32_t node, const uint8_t address[16]);
/* Updates the entry, if the node has one. */
void neighbor_announced(struct node_network *network, uint32_t node, const uint8_t address[16], uint32_t holder);

#endif
