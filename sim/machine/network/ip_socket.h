/* An emulated socket, as the kernel would hold it, and the functions of its protocols. */
#ifndef SIM_MACHINE_NETWORK_IP_SOCKET_H
#define SIM_MACHINE_NETWORK_IP_SOCKET_H

#include <linux/capability.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include "sim/machine/network/network_stack.h"

#define CARRIER_BYTES 212992 /* what a carrier holds, with the kernel's overhead */

struct byte_queue {
	char *bytes;
	size_t start, size, capacity;
};

/* The values are those of /proc/net/tcp. */
enum tcp_timer { TIMER_NONE, TIMER_RETRANSMIT, TIMER_KEEPALIVE, TIMER_TIME_WAIT, TIMER_WINDOW_PROBE };

/* Sequence numbers do not wrap. Their high bits are the connection's own, so that a stray segment never fits. */
#define SEQUENCE_EPOCH_BITS 40

struct tcp_control {
	uint64_t unacknowledged, next, highest; /* SND.UNA, SND.NXT, and how far that has ever been */
	uint64_t window_end;                    /* the peer accepts data up to here */
	uint64_t expected;                      /* RCV.NXT */
	uint64_t urgent_end;                    /* the sequence number after the urgent byte */
	uint64_t fast_retransmitted;            /* `unacknowledged` at the last fast retransmit */
	size_t urgent_offset;                   /* 1 + the position of the urgent byte in `received`; 0: none */
	struct byte_queue unsent;               /* from `unacknowledged` on, so also what is in flight */
	struct byte_queue received;             /* what does not fit into the carrier yet */
	uint32_t advertised;                    /* the last window */
	bool has_queued_fin, has_received_fin, is_corked, has_probed_tail;
	bool awaits_connect_result; /* connect(2) has returned EINPROGRESS, and nothing since */
	bool is_connected;          /* connect(2) or accept(2) has succeeded */
	uint32_t backoff, probes, retransmits;
	uint64_t round_trip_ns, timed_sequence, timed_ns;
	uint64_t first_retransmit_ns, last_received_ns, last_sent_ns;
	uint64_t retransmit_ns, keepalive_ns, expire_ns, uncork_ns; /* timers; 0: not set */
	uint64_t bytes_acknowledged, bytes_received;
	struct ip_socket *listener; /* of a connection that was not accepted yet */
	uint32_t backlog, pending;  /* of a listener: the limit and number of established connections */
	uint32_t established_order;
};

struct socket_option {
	int level, name;
	uint32_t size;
	_Alignas(8) uint8_t value[40];
};

struct ip_socket {
	struct ip_socket *next, *previous;
	uint32_t serial, node;
	enum socket_kind kind;
	int family, type, protocol;
	uint32_t mark;           /* 0: no program has it open */
	int carrier;             /* votesim's end; -1: closed */
	uint32_t carrier_number; /* in the name of the program's end */
	uint64_t inode;
	uint32_t uid, bytes_delivered;
	uint8_t state; /* TCP_ESTABLISHED and so on, also for UDP */
	struct socket_endpoint local, peer;
	bool holds_port, has_bound_address, has_bound_port; /* the latter two: by bind(2) */
	bool is_send_shut, is_receive_shut;
	int error;
	struct socket_option *options; /* those that were set */
	uint32_t option_count;
	uint32_t interface;         /* of a packet socket */
	struct packet_list waiting; /* messages that do not fit into the carrier yet */
	size_t waiting_bytes;
	struct packet_list errors;     /* for MSG_ERRQUEUE */
	struct network_packet *corked; /* a datagram that MSG_MORE has begun */
	uint32_t drops;
	uint64_t timer_ns;
	uint32_t timer_position; /* 1 + its index in the heap; 0: not there */
	struct tcp_control tcp;
};

struct socket_slot {
	struct ip_socket *socket;
	uint32_t generation;
};

static inline bool call_has_capability(const struct network_call *call, int capability)
{
	return call->capabilities >> capability & 1;
}

/* ---- socket_table.c ---- */

struct ip_socket *socket_new(struct node_network *network, uint32_t node, enum socket_kind kind, int family);
void socket_free(struct node_network *network, struct ip_socket *socket);
/* NULL: no such socket is open. */
struct ip_socket *socket_of_mark(const struct node_network *network, uint32_t mark);
/* Gives the socket the carrier of the call, and a mark if it has none. Returns the mark, or -errno. */
long socket_attach(struct node_network *network, struct ip_socket *socket, const struct network_call *call);
/* No program has the socket open any longer. */
void socket_detach(struct node_network *network, struct ip_socket *socket);
/* The program then sees POLLHUP, and POLLERR if the socket has an error. */
void socket_close_carrier(struct node_network *network, struct ip_socket *socket);
/* If the programs have closed the socket, releases it and returns true. Not for a stream with an open carrier. */
bool socket_reap(struct node_network *network, struct ip_socket *socket);
void socket_reap_all(struct node_network *network, uint32_t node);
/* Copies its state to where the library reads it. */
void socket_publish(struct node_network *network, const struct ip_socket *socket);
void socket_wake(struct node_network *network, const struct ip_socket *socket);
/* Delivered or waiting, but not read. */
uint32_t socket_unread_bytes(const struct node_network *network, const struct ip_socket *socket);

/* For all sockets but TCP. False: the message was dropped. */
bool socket_deliver_message(struct node_network *network, struct ip_socket *socket,
			    const struct received_header *header, const void *bytes, size_t size);
void socket_flush_messages(struct node_network *network, struct ip_socket *socket);
void socket_raise_error(struct node_network *network, struct ip_socket *socket, int error);
/* Returns the pending error, and clears it. POLLERR is raised again if the error queue is not empty. */
int socket_take_error(struct node_network *network, struct ip_socket *socket);

/* ---- socket_ports.c ---- */

/* Returns 0 or -errno. */
long socket_parse_name(const struct ip_socket *socket, const void *name, uint32_t size,
		       struct socket_endpoint *endpoint);
/* Returns the size. */
uint32_t socket_format_name(int family, const struct socket_endpoint *endpoint, void *name);
long socket_bind(struct node_network *network, struct ip_socket *socket, const struct network_call *call);
/* Takes the socket's port, or an ephemeral one if it has none. False: it is in use. */
bool socket_take_port(struct node_network *network, struct ip_socket *socket);
/* Sets the peer, and the local address and port. Returns 0 or -errno. */
long socket_set_peer(struct node_network *network, struct ip_socket *socket, const struct socket_endpoint *peer);
/* Forgets the peer, and what connecting has chosen. */
void socket_clear_peer(struct ip_socket *socket);
/* 0.0.0.0 and :: as a destination mean this node. */
void socket_resolve_any(const struct ip_socket *socket, struct socket_endpoint *target);
/* The UDP socket, TCP connection or TCP listener for a packet; NULL: none. */
struct ip_socket *socket_lookup(const struct node_network *network, const struct network_packet *packet,
				bool wants_listener);

/* ---- socket_options.c ---- */

long socket_set_option(struct node_network *network, struct ip_socket *socket, const struct network_call *call);
long socket_get_option(struct node_network *network, const struct ip_socket *socket, struct network_call *call);
/* The first int of the value that was set; `fallback`: none was. */
int socket_option(const struct ip_socket *socket, int level, int name, int fallback);
/* -1: SO_LINGER is off. */
int socket_linger_s(const struct ip_socket *socket);
int socket_buffer_bytes(const struct ip_socket *socket, int name);
void socket_inherit_options(struct ip_socket *socket, const struct ip_socket *listener);

/* ---- tcp_calls.c: the program's side ---- */

long tcp_listen(struct node_network *network, struct ip_socket *socket, int backlog);
long tcp_accept(struct node_network *network, struct ip_socket *listener, struct network_call *call);
long tcp_connect(struct node_network *network, struct ip_socket *socket, const struct network_call *call);
long tcp_shutdown(struct node_network *network, struct ip_socket *socket, int how);
/* The programs have closed it. The socket may be freed. */
void tcp_release(struct node_network *network, struct ip_socket *socket, bool has_unread_data);
/* Takes what the program has written, as far as the send buffer allows, and sends it. */
void tcp_pull(struct node_network *network, struct ip_socket *socket);
/* Moves received data, and then the FIN, into the carrier. */
void tcp_push(struct node_network *network, struct ip_socket *socket);
/* In the send buffer and in the carrier. */
size_t tcp_queued_bytes(const struct ip_socket *socket);
void byte_queue_append(struct byte_queue *queue, const void *bytes, size_t size);
void byte_queue_remove(struct byte_queue *queue, size_t size);

/* ---- tcp_segments.c: the protocol ---- */

/* Starts the handshake: sends the SYN, or with `syn` the SYN-ACK. */
void tcp_open(struct node_network *network, struct ip_socket *socket, const struct network_packet *syn);
void tcp_output(struct node_network *network, struct ip_socket *socket);
void tcp_retransmit(struct node_network *network, struct ip_socket *socket);
/* A segment without data: with `is_probe`, one that the peer must answer. */
void tcp_send_ack(struct node_network *network, struct ip_socket *socket, bool is_probe);
uint32_t tcp_receive_window(const struct ip_socket *socket);
void tcp_receive(struct node_network *network, const struct network_packet *packet);
void tcp_host_unreachable(struct node_network *network, const struct network_packet *packet);
/* These end the connection, with `error` or 0; the first sends a reset. A socket that no program has is freed. */
void tcp_abort(struct node_network *network, struct ip_socket *socket, int error);
void tcp_finish(struct node_network *network, struct ip_socket *socket, int error);
void tcp_fill_info(const struct node_network *network, const struct ip_socket *socket, struct tcp_info *info);

/* ---- tcp_timers.c ---- */

#define TIME_WAIT_NS (60 * SECOND_NS)
uint64_t tcp_timeout_ns(const struct ip_socket *socket);
/* After a change to one of the socket's timers. */
void tcp_schedule(struct node_network *network, struct ip_socket *socket);
void tcp_unschedule(struct node_network *network, struct ip_socket *socket);
void tcp_restart_keepalive(struct node_network *network, struct ip_socket *socket, uint64_t since_ns);
/* The timer that ss(8) shows, and when it expires. */
enum tcp_timer tcp_running_timer(const struct ip_socket *socket, uint64_t *due_ns);
uint64_t tcp_next_timer_ns(const struct node_network *network);
/* False: none is due. */
bool tcp_fire_timer(struct node_network *network);

/* ---- udp.c ---- */

long udp_connect(struct node_network *network, struct ip_socket *socket, const struct network_call *call);
long udp_shutdown(struct node_network *network, struct ip_socket *socket, int how);
long udp_send(struct node_network *network, struct ip_socket *socket, const struct sent_header *header,
	      const void *bytes);
/* Sends the datagram that MSG_MORE or UDP_CORK has held back, unless UDP_CORK is still set. */
void udp_uncork(struct node_network *network, struct ip_socket *socket);
void udp_receive(struct node_network *network, const struct network_packet *packet);
void udp_port_unreachable(struct node_network *network, const struct network_packet *packet);
long udp_read_error_queue(struct node_network *network, struct ip_socket *socket, struct network_call *call);

/* ---- arp_sockets.c: packet sockets and raw ICMPv6 sockets ---- */

long arp_bind(struct ip_socket *socket, const struct network_call *call);
uint32_t arp_format_name(const struct ip_socket *socket, void *name);
long arp_send(struct node_network *network, const struct ip_socket *socket, const struct sent_header *header,
	      const uint8_t *bytes);
void arp_receive(struct node_network *network, const struct network_packet *packet);

/* ---- socket_listing.c ---- */

long listing_read_proc(struct node_network *network, struct network_call *call);
long listing_answer_diag(struct node_network *network, struct ip_socket *socket, const void *request, size_t size);

#endif
