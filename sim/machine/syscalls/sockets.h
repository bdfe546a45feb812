/*
 * The system calls on sockets. IP sockets are emulated (network_calls.h): programs reach their own node and the other
 * nodes, but nothing else. Other sockets are the kernel's, and only their waits are emulated.
 */
#ifndef SIM_MACHINE_SYSCALLS_SOCKETS_H
#define SIM_MACHINE_SYSCALLS_SOCKETS_H

#include <sys/socket.h>
#include <sys/uio.h>

#include "sim/machine/syscalls/turn.h"

/* See make_mark(); 0: an ordinary socket of the kernel, or no socket. */
uint32_t socket_mark(long fd);
/* The peer's pid in the node's namespace, which is 0 for votesim. False: not connected. */
bool socket_peer(long fd, uint32_t *pid);

/* read(2), readv(2), write(2) and writev(2) on a socket. `iov` need not be valid. */
long socket_read(ucontext_t *context, long number, long fd, const struct iovec *iov, long count);
long socket_write(ucontext_t *context, long number, long fd, const struct iovec *iov, long count);
/* Before splice(2) or sendfile(2): the error of a TCP socket, which its carrier does not have; else 0. */
long socket_splice_error(long from, long to, bool has_sent);
/* After the kernel has moved bytes from or to any descriptor, as in splice(2). */
void socket_was_read(long fd, long bytes);
void socket_was_written(long fd);
/* close(2) of a socket. The caller invalidates the descriptor afterwards. */
long socket_close(long fd);
/* False: the request needs no emulation. */
bool socket_ioctl(const long args[6], long *result);
/* After open(2): if `fd` is /proc/net/tcp or the like, replaces it with a list of the emulated sockets. */
void socket_list_opened(long fd, const char *path);

#endif
