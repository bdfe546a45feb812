/*
 * corosync's sockets on virtual nodes: real client libraries connect to libqb's own server, and what they do and get
 * goes through here as bytes. Nothing here knows what the bytes mean.
 *
 * One server has the sockets of all nodes. It has neither thread nor loop: who runs the programs asks it for what
 * comes next, and hands it what corosync says. libqb is loaded by the first server. One server at a time.
 */
#ifndef SIM_PROGRAMS_COROSYNC_IPC_H
#define SIM_PROGRAMS_COROSYNC_IPC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "sim/world/outside.h"

struct ipc;

/* NULL: libqb is not there; why says what to install. */
struct ipc *ipc_create(char *why, size_t why_size);
/* Nothing of it stays: no socket, no file in /dev/shm. */
void ipc_destroy(struct ipc *ipc);

/* The node's daemon begins: its sockets, in the network namespace of the calling thread. prefix: before each of
 * their names, "" for none. False: why. */
bool ipc_open(struct ipc *ipc, uint32_t node, const char *prefix, char *why, size_t why_size);
/* It has ended, and with it all connections to the node: programs see that at once, the world is told of none. */
void ipc_close(struct ipc *ipc, uint32_t node);

/*
 * The next thing that programs have done: IN_CONNECT, IN_REQUEST, IN_CLOSE, without a time. False: nothing is there
 * now. Never waits. The data is valid until the next call of any function here. A connection stays undecided, and
 * the program in its *_initialize(), until OUT_ACCEPT comes.
 */
bool ipc_next(struct ipc *ipc, struct incoming *incoming);
/* OUT_ACCEPT, OUT_ANSWER, OUT_EVENT, OUT_HOLD; anything else is ignored, and so is what is for a connection that is gone. */
void ipc_put(struct ipc *ipc, const struct outgoing *outgoing);

/* The process that has connected, for votesim; 0: nobody alone has the connection, or it is gone. */
pid_t ipc_process(const struct ipc *ipc, const struct outgoing *outgoing);

/* Readable when ipc_next() has something to look at: for poll(). */
int ipc_fd(const struct ipc *ipc);
/* Events wait for room in their channel: ipc_next() sends them once a program has read, which ipc_fd() does not tell. */
bool ipc_is_behind(const struct ipc *ipc);

#endif
