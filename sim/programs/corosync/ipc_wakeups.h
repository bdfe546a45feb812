/*
 * libqb passes requests and events in shared memory, and sends one wake-up byte for each on a socket. Its server waits
 * without a timeout for the byte of a request that it has found, and spins if it can send only some of its own. A
 * client that does not have the turn would end neither wait.
 *
 * So votesim takes over the client's socket after the handshake, and exchanges these bytes itself. libqb gets a stub
 * socket instead, which always has bytes to read, and fails each send with EPIPE.
 */
#ifndef SIM_PROGRAMS_COROSYNC_IPC_WAKEUPS_H
#define SIM_PROGRAMS_COROSYNC_IPC_WAKEUPS_H

#include <stdint.h>

struct stub_socket { /* one for all connections */
	int libqb_end, own_end;
	uint32_t dispatches_left; /* before it may run out of bytes */
};

void stub_socket_open(struct stub_socket *stub);
void stub_socket_close(const struct stub_socket *stub);
/* Call before each dispatch of a connection. */
void stub_socket_refill(struct stub_socket *stub);

struct wakeup_socket {
	int fd;
	int32_t requests; /* announced, but not read; negative if libqb has read ahead of the bytes */
	uint32_t events;  /* in the channel, but not announced */
};

/* Neither blocks. */
void wakeups_receive(struct wakeup_socket *socket);
/* True: the client has got a byte. */
bool wakeups_send(struct wakeup_socket *socket);

#endif
