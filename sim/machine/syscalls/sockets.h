/* TCP and UDP between programs: on one node, and through the story's network. Nothing else can be reached. */
#ifndef SIM_MACHINE_SYSCALLS_SOCKETS_H
#define SIM_MACHINE_SYSCALLS_SOCKETS_H

#include <sys/socket.h>

#include "sim/machine/syscalls/turn.h"

/* Bits of a socket of ours; 0: it is none. */
enum socket_mark {
	SOCKET_IS_OURS = 1,
	SOCKET_IS_V6 = 2,
	SOCKET_IS_STREAM = 4,
	SOCKET_CONNECTS = 8, /* another node has not answered yet */
};
uint32_t socket_mark(long fd);
/* The process at the other end of a connected socket, as its node knows it; votesim is 0 there. False: there is none. */
bool socket_peer(long fd, uint32_t *pid);
/* One of ours: its port_bit(); ALL_PORTS: it may get any. */
uint64_t socket_ports(long fd);

/* The names of a message are places for the program, and names for the kernel. */
long receive_named(long fd, uint32_t mark, struct msghdr *message, long flags);
long send_named(long fd, uint32_t mark, const struct msghdr *message, long flags);
/* Of what accept() gave: it has a mark, and the program its peer's address. */
long answer_accept(long fd, uint32_t mark, struct sockaddr *address, uint32_t *size, long flags);

/* False: not such a call, or not for such a socket. */
bool answer_socket(ucontext_t *context, long number, const long with[6], long *answer);

#endif
