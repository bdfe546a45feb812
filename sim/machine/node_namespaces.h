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
	pid_t first; /* its first process; 0: there are no namespaces */
	int handle;  /* of that process */
	char *stack; /* its stack; owned */
};

/* The calling process leaves this machine's namespaces, and ends when its parent does. False: why. */
bool nodes_enter(const struct node_files_plan *plan, char *why, size_t why_size);
/* After that: this machine begins to give namespaces, and then refuses what they need. Another process can go without them. */
bool nodes_are_refused(void);
/* NULL: nodes have their namespaces. Else why not, in one line: their programs run beside this machine's own. */
const char *nodes_remark(void);
/* What votesim and programs share is there; gone with the run. */
const char *nodes_folder(void);
/* A child of the caller that is no program; 0: there is none. */
pid_t nodes_keeper(void);
/* Ends what nodes_enter() began. */
void nodes_leave(void);
/* What stands before the names of sockets on the nodes, and before the node's index and "-"; "" where they have networks. */
const char *nodes_prefix(void);
/* What stands before the names of corosync's sockets on the node; "" where it has a network. */
const char *machine_prefix(const struct machine *machine, char *room, size_t size);

/* furnish: see struct backend_plan; NULL: nothing. */
bool machine_on(struct machine *machine, const char *name, uint32_t node,
		bool (*furnish)(void *ctx, uint32_t node, char *why, size_t why_size), void *ctx, char *why,
		size_t why_size);
/* Every process there is killed. Those whose parent the caller is have to be waited for before machine_off_wait(). */
void machine_cut(const struct machine *machine);
void machine_off(struct machine *machine);

/* The calling process enters its network alone, and leaves it. */
void machine_network_enter(const struct machine *machine);
void machine_network_leave(void);

/*
 * A child of the calling process that runs there: begin() in it, which does not return. Its id as the caller has it;
 * -1: errno.
 */
pid_t machine_fork(const struct machine *machine, void (*begin)(void *ctx), void *ctx);

#endif
