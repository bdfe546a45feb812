/* What sockets.c and socket_io.c share: network calls, carriers, timeouts and socket addresses. */
#ifndef SIM_MACHINE_SYSCALLS_CARRIERS_H
#define SIM_MACHINE_SYSCALLS_CARRIERS_H

#include "sim/machine/syscalls/turn.h"

#define NAME_MAX_BYTES 128u /* struct sockaddr_storage */

static inline bool has_carrier(uint32_t mark)
{
	return mark_kind(mark) >= SOCKET_TCP;
}

static inline struct shared_socket *socket_state(uint32_t mark)
{
	return &shared->network.sockets[mark_index(mark)];
}

static inline struct network_call *call_buffer(void)
{
	return &shared->network.call;
}

/* Waits for votesim's answer, and keeps the turn. Arguments and data are set in call_buffer() before. */
long network_call(enum network_call_kind kind, uint32_t mark);
/* Adds the caller's user and capabilities to the next call. */
void add_credentials(void);

void set_mark(long fd, uint32_t mark);
/* A new carrier, which the next call hands to votesim. flags: SOCK_NONBLOCK and SOCK_CLOEXEC. */
long open_carrier(enum socket_kind kind, long flags);
/* Connects a stream carrier to votesim. Returns 0 or -errno. */
long connect_stream_carrier(long fd);
/* Completes a carrier after that call. `result` is the mark or -errno; returns the descriptor or -errno. */
long finish_carrier(long fd, long result);
/* For connect(2) and listen(2). A carrier that has been used is replaced, under the same descriptor. */
long attach_carrier(long fd, uint32_t mark);
/* Makes a stream carrier unwritable until votesim has emptied it. */
void fill_carrier(long fd);
/* Returns and clears the pending error: -errno, or 0. */
long take_socket_error(long fd, uint32_t mark);
/* Ends POLLERR. */
void clear_carrier_error(long fd, uint32_t mark);

/* setsockopt(2) for SO_RCVTIMEO and SO_SNDTIMEO. */
long set_socket_timeout(const long args[6]);
void copy_socket_timeouts(long from, long to);
/* When a wait that starts now ends; 0 if the call must not block. flags: as for recv(2). */
uint64_t socket_deadline_ns(long fd, long flags, bool is_sending);
/* The result of a call whose wait has timed out or was interrupted. */
long socket_wait_result(ucontext_t *context, long number, enum wait_result outcome, uint64_t until_ns);

/* 0, or the errno for an address that a program passes. */
long check_name(const void *name, long size);
/* As accept(2) returns an address: truncated to the buffer, with its full size. */
long copy_name_out(const void *name, uint32_t size, void *to, void *to_size);

#endif
