/*
 * TCP and UDP, emulated with AF_UNIX sockets (endpoint.h). Programs reach their own node and, through the simulated
 * network, the other nodes, but nothing else.
 */
#ifndef SIM_MACHINE_SYSCALLS_SOCKETS_H
#define SIM_MACHINE_SYSCALLS_SOCKETS_H

#include <sys/socket.h>

#include "sim/machine/syscalls/turn.h"

/* Flags stored on an emulated socket; 0 for any other descriptor. */
enum socket_mark {
	SOCKET_IS_EMULATED = 1,
	SOCKET_IS_V6 = 2,
	SOCKET_IS_STREAM = 4,
	SOCKET_IS_CONNECTING = 8, /* the other node has not answered yet */
};
uint32_t socket_mark(long fd);
/* The peer's pid in the node's namespace, which is 0 for votesim. False: not connected. */
bool socket_peer(long fd, uint32_t *pid);
/* The port_bit() of an emulated socket; ALL_PORTS if it is not bound yet. */
uint64_t socket_ports(long fd);

/* These translate msg_name between IP addresses and AF_UNIX names. */
long emulated_recvmsg(long fd, uint32_t mark, struct msghdr *message, long flags);
long emulated_sendmsg(long fd, uint32_t mark, const struct msghdr *message, long flags);
/* Marks the accepted socket, and returns the peer's IP address to the program. */
long handle_accept(long fd, uint32_t mark, struct sockaddr *address, uint32_t *size, long flags);

/* False: not a socket call, or one that needs no emulation. */
bool handle_socket_call(ucontext_t *context, long number, const long args[6], long *result);

#endif
