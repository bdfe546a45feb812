/*
 * The interface between the programs' library and the network stack in votesim (../network/README.md). A program's IP
 * socket is an AF_UNIX socket, its carrier, whose other end votesim holds. Only data passes through the carrier; for
 * all else the library makes a network call, which votesim serves while the thread keeps its turn.
 */
#ifndef SIM_MACHINE_SYSCALLS_NETWORK_CALLS_H
#define SIM_MACHINE_SYSCALLS_NETWORK_CALLS_H

#include <stdatomic.h>
#include <stddef.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "sim/machine/syscalls/endpoint.h"
#include "sim/machine/syscalls/packet_tap.h"

#define SHARED_SOCKETS 32768u
#define SHARED_ADDRESSES 4096u
#define MESSAGE_MAX 65535u
#define OUTBOX_BYTES (2u * 65536 + 4096)
#define CALL_DATA_BYTES (65536u + 256)
#define SOCKET_NAME_BYTES 28u /* a sockaddr_in6, the longest */

enum socket_kind {
	SOCKET_NATIVE, /* the kernel's own, such as AF_UNIX */
	SOCKET_ROUTE,  /* the kernel's NETLINK_ROUTE, which may change the node's addresses */
	SOCKET_TCP,    /* this kind and the following have a carrier */
	SOCKET_UDP,
	SOCKET_PACKET, /* AF_PACKET, for ARP */
	SOCKET_ICMP6,  /* for neighbor advertisements */
	SOCKET_DIAG,   /* NETLINK_SOCK_DIAG, for ss(8) */
};

/* A mark identifies an emulated socket: its kind, its index in shared_network.sockets, and that entry's generation. */
static inline uint32_t make_mark(enum socket_kind kind, uint32_t index, uint32_t generation)
{
	return (uint32_t)kind | index << 4 | generation << 19;
}

static inline enum socket_kind mark_kind(uint32_t mark)
{
	return (enum socket_kind)(mark & 15);
}

static inline uint32_t mark_index(uint32_t mark)
{
	return (mark >> 4) % SHARED_SOCKETS;
}

/* The socket's bit in shared_thread.ports. */
static inline uint64_t mark_bit(uint32_t mark)
{
	return 1ull << mark_index(mark) % 64;
}

enum socket_flag {
	SOCKET_IS_CONNECTING = 1 << 0,
	SOCKET_IS_UNCONNECTED = 1 << 1, /* TCP: receiving fails with ENOTCONN */
	SOCKET_IS_LISTENING = 1 << 2,
	SOCKET_CAN_SEND = 1 << 3,    /* TCP: into the carrier; UDP: into the outbox, without a call */
	SOCKET_IS_LOCAL = 1 << 4,    /* the peer is on this node, and must get data at once */
	SOCKET_HAS_BACKLOG = 1 << 5, /* votesim holds received data that did not fit into the carrier */
	SOCKET_IS_V6 = 1 << 6,
	SOCKET_HAS_QUEUED_ERRORS = 1 << 7, /* for MSG_ERRQUEUE; they keep POLLERR raised */
};

struct shared_socket {
	uint32_t flags; /* enum socket_flag; written by votesim, as is the error */
	int32_t error;
	uint32_t bytes_read; /* written by the library, as are the flags of the last send */
	uint32_t send_flags;
};

/* Unless noted, the arguments and the result are those of the system call, and addresses and values are in `data`. */
enum network_call_kind {
	CALL_OPEN,         /* args: kind, family, type, protocol. Returns the mark */
	CALL_ATTACH,       /* a stream carrier has connected */
	CALL_CLOSED,       /* a descriptor was closed. Returns the seconds to linger; args[0] becomes a handle */
	CALL_IS_LINGERING, /* args[0]: that handle */
	CALL_SYNC,         /* the program has sent or received */
	CALL_SEND,         /* returns the result of the last message in the outbox */
	CALL_BIND,
	CALL_LISTEN,
	CALL_ACCEPT, /* returns the mark; the peer is in `data` */
	CALL_CONNECT,
	CALL_SHUTDOWN,
	CALL_LOCAL_NAME,
	CALL_PEER_NAME,
	CALL_SET_OPTION,
	CALL_GET_OPTION,
	CALL_TAKE_ERROR,
	CALL_READ_ERROR_QUEUE,  /* `data` is a received_header and the payload */
	CALL_UNSENT_BYTES,      /* args[0]: includes those that were sent but not acknowledged */
	CALL_ADDRESSES_CHANGED, /* returns 1 if that would cut off a real corosync, and the simulated one runs */
	CALL_EMPTY_TAP,
	CALL_LIST_SOCKETS, /* a part of /proc/net/tcp or the like. args: enum proc_table, offset */
};

enum proc_table { PROC_TCP, PROC_TCP6, PROC_UDP, PROC_UDP6, PROC_SOCKSTAT, PROC_SOCKSTAT6, PROC_SNMP, PROC_TABLES };

/* Results beyond errno. */
enum {
	CALL_NEEDS_CARRIER = -5000, /* repeat the call after CALL_ATTACH */
	CALL_REFUSES_MULTICAST = -5001,
	CALL_REFUSES_RAW = -5002,
	CALL_REFUSES_OPTION = -5003,
	CALL_REFUSES_NAMESPACE = -5004,
};

struct network_call {
	_Atomic uint32_t is_pending; /* a futex */
	uint32_t kind, node, mark;
	int32_t args[4];
	uint32_t uid, capabilities; /* effective, of the caller */
	uint32_t carrier;           /* the number in the name of a new carrier; 0: there is none */
	uint32_t size;              /* of `data`, in both directions */
	uint64_t inode;             /* of that carrier */
	int64_t result;
	_Alignas(8) uint8_t data[CALL_DATA_BYTES];
};

#define FIELD_IS_SET 0x100u

struct ip_fields { /* each is 0, or a byte with FIELD_IS_SET */
	uint16_t hop_limit, traffic_class;
};

struct sent_header { /* precedes a message in the outbox, which is padded to eight bytes */
	uint32_t mark, size, flags, name_size;
	_Alignas(8) uint8_t name[SOCKET_NAME_BYTES];
	uint32_t has_source; /* from IP_PKTINFO or IPV6_PKTINFO */
	uint8_t source[16];
	struct ip_fields fields; /* from control messages */
};

static inline uint32_t outbox_space(uint32_t size)
{
	return ((uint32_t)sizeof(struct sent_header) + size + 7) & ~7u;
}

struct received_header { /* precedes a message in a carrier */
	uint16_t name_size, control_size;
	uint8_t name[SOCKET_NAME_BYTES];
	_Alignas(8) uint8_t control[144];
};

struct shared_address {
	uint8_t bytes[16];
	uint32_t node;
};

struct shared_network {
	uint32_t outbox_used;
	uint32_t carriers;         /* a counter */
	uint32_t addresses_differ; /* how often a node has lost a configured address, or taken another node's */
	uint32_t address_count;
	struct shared_address addresses[SHARED_ADDRESSES]; /* as configured */
	struct network_call call;
	_Alignas(8) uint8_t outbox[OUTBOX_BYTES];
	struct shared_socket sockets[SHARED_SOCKETS];
	struct shared_tap tap;
};

/* The node that is configured with the address; UINT32_MAX: none, or the configuration no longer applies. */
static inline uint32_t configured_holder(const struct shared_network *network, const uint8_t address[16])
{
	for (uint32_t i = 0; !network->addresses_differ && i < network->address_count && i < SHARED_ADDRESSES; i++) {
		int same = 16;

		while (same && network->addresses[i].bytes[same - 1] == address[same - 1])
			same--;
		if (!same)
			return network->addresses[i].node;
	}
	return UINT32_MAX;
}

#define CARRIER_STEM "votesim-ip-"

enum carrier_end {
	CARRIER_PROGRAM = 'p',
	CARRIER_VOTESIM = 'v',  /* of a datagram carrier */
	CARRIER_LISTENER = 'l', /* stream carriers connect to it; its number is the node's index */
};

/* Returns the size of the abstract name. prefix: "" if nodes have network namespaces. */
static inline uint32_t carrier_name(struct sockaddr_un *name, const char *prefix, enum carrier_end end,
				    uint32_t number)
{
	char *at = name->sun_path;

	name->sun_family = AF_UNIX;
	*at++ = '\0';
	for (int i = 0; i < 64 && prefix[i]; i++)
		*at++ = prefix[i];
	for (const char *stem = CARRIER_STEM; *stem; stem++)
		*at++ = *stem;
	*at++ = (char)end;
	for (int shift = 28; shift >= 0; shift -= 4)
		*at++ = "0123456789abcdef"[number >> shift & 15];
	return (uint32_t)(at - (char *)name);
}

#endif
