/*
 * The IPC sockets of simulated corosync daemons on virtual nodes. Real client libraries connect to a real libqb
 * server; their requests, and the world's responses and events, pass through here as opaque bytes.
 *
 * One struct ipc serves all nodes, and only one may exist at a time. It has no thread or main loop: the caller polls
 * it with ipc_next() and feeds it with ipc_send().
 */
#ifndef SIM_PROGRAMS_COROSYNC_IPC_H
#define SIM_PROGRAMS_COROSYNC_IPC_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "sim/world/outside.h"

struct ipc;

/* Maps libqb, so that the processes that the caller forks need not. */
void ipc_preload(void);
/* Loads libqb. Returns NULL if it is missing; `error` says what to install. */
struct ipc *ipc_create(char *error, size_t error_size);
/* Leaves no socket and no file in /dev/shm behind. */
void ipc_destroy(struct ipc *ipc);

/* Creates the node's sockets in the calling thread's network namespace. `prefix` is prepended to their names. */
bool ipc_open(struct ipc *ipc, uint32_t node, const char *prefix, char *error, size_t error_size);
/* Closes the node's sockets and connections. Clients notice at once; the world gets no IN_CLOSE. */
void ipc_close(struct ipc *ipc, uint32_t node);

/*
 * Returns the next IN_CONNECT, IN_REQUEST, IN_READ or IN_CLOSE, without a time, or false if none is pending. Never blocks. The
 * data is valid until the next ipc_*() call. A connecting client stays blocked in its *_initialize() until OUT_ACCEPT
 * is sent.
 */
bool ipc_next(struct ipc *ipc, struct incoming *incoming);
/* The same, but only an IN_READ. */
bool ipc_next_read(struct ipc *ipc, struct incoming *incoming);
/* Handles OUT_ACCEPT, OUT_REPLY, OUT_EVENT, OUT_HOLD, OUT_THROTTLE and OUT_DROP. Ignores other kinds, and closed connections. */
void ipc_send(struct ipc *ipc, const struct outgoing *outgoing);
/* Clients see their events only after this. True: one has got more to read. */
bool ipc_flush(struct ipc *ipc);
/* Makes space in the clients' sockets. Their requests are left for ipc_next(). */
void ipc_drain_sockets(struct ipc *ipc);
/* Requests IN_READ for this connection. */
void ipc_report_reads(struct ipc *ipc, uint32_t connection);

/* The recipient's pid in votesim's namespace; 0 if the output is not for a single connection. */
pid_t ipc_client_pid(const struct ipc *ipc, const struct outgoing *outgoing);

/* A descriptor for poll() that is readable when ipc_next() has work. */
int ipc_fd(const struct ipc *ipc);
/* Whether events are queued behind a full channel or socket. If so, call ipc_flush() again when clients have read. */
bool ipc_has_backlog(const struct ipc *ipc);

#endif
