/* Machines for programs: each a set of namespaces, held by a process of ours that is the first in it. */
#ifndef SIM_MACHINE_NODE_NAMESPACES_H
#define SIM_MACHINE_NODE_NAMESPACES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "sim/machine/node/node_files.h"

struct machine {
	bool is_on;
	uint32_t node;
	pid_t init_pid; /* its first process; 0: there are no namespaces */
	int init_pidfd; /* of that process */
	char *stack;    /* its stack; owned */
};

/* The calling process leaves this machine's namespaces, and ends when its parent does. False: why. */
bool nodes_enter(const struct node_files_plan *plan, char *why, size_t why_size);
/* After that: this machine begins to give namespaces, and then refuses what they need. Another process can go without them. */
bool nodes_setup_was_denied(void);
/* NULL: nodes have their namespaces. Else why not, in one line: their programs run beside this machine's own. */
const char *nodes_isolation_warning(void);
/* What votesim and programs share is there; gone with the run. */
const char *nodes_run_directory(void);
/* A child of the caller that is no program; 0: there is none. */
pid_t nodes_cleanup_pid(void);
/* Ends what nodes_enter() began. */
void nodes_leave(void);
/* What stands before the names of sockets on the nodes, and before the node's index and "-"; "" where they have networks. */
const char *nodes_socket_prefix(void);
/* What stands before the names of corosync's sockets on the node; "" where it has a network. */
const char *machine_socket_prefix(const struct machine *machine, char *room, size_t size);

/* furnish: see struct backend_plan; NULL: nothing. */
bool machine_boot(struct machine *machine, const char *name, uint32_t node,
		  bool (*furnish)(void *ctx, uint32_t node, char *why, size_t why_size), void *ctx, char *why,
		  size_t why_size);
/* Every process there is killed. Those whose parent the caller is have to be waited for before machine_off_wait(). */
void machine_kill(const struct machine *machine);
void machine_reap(struct machine *machine);

/* The calling process enters its network alone, and leaves it. */
void machine_network_enter(const struct machine *machine);
void machine_network_leave(void);

/*
 * A child of the calling process that runs there: begin() in it, which does not return. Its id as the caller has it;
 * -1: errno.
 */
pid_t machine_fork(const struct machine *machine, void (*begin)(void *ctx), void *ctx);

#endif
