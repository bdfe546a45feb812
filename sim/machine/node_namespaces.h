/*
 * The sandbox. Each booted node is a set of namespaces, kept alive by an init process. If the host forbids
 * namespaces, these functions fall back to unisolated_nodes.h.
 */
#ifndef SIM_MACHINE_NODE_NAMESPACES_H
#define SIM_MACHINE_NODE_NAMESPACES_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "sim/machine/node/node_files.h"

struct machine {
	bool is_on;
	uint32_t node;
	pid_t init_pid; /* 0: the node has no namespaces */
	int init_pidfd;
	char *stack; /* of the init process; owned */
};

/* Moves the caller into new namespaces for the run; it then dies with its parent. False: the reason is in `why`. */
bool nodes_enter(const struct node_files_plan *plan, char *why, size_t why_size);
/* Did nodes_enter() fail after it had entered the namespaces? Then a new process can retry without them. */
bool nodes_setup_was_denied(void);
/* One line that explains why nodes are not isolated; NULL: they are. */
const char *nodes_isolation_warning(void);
/* The same for isolated nodes that lack a /proc of their own. */
const char *nodes_proc_warning(void);
/* Holds the files that votesim shares with programs; removed when the run ends. */
const char *nodes_run_directory(void);
/* The prefix of socket names, before the node's index and "-"; "" if nodes have network namespaces. */
const char *nodes_socket_prefix(void);
/* The same, including the node's index and "-". */
const char *machine_socket_prefix(const struct machine *machine, char *buffer, size_t size);

/* `prepare` runs in the node's new root directory: see struct backend_plan. It may be NULL. */
bool machine_boot(struct machine *machine, const char *name, uint32_t node,
		  bool (*prepare)(void *ctx, uint32_t node, char *why, size_t why_size), void *ctx, char *why,
		  size_t why_size);
/* Kills all processes of the node. The caller must reap its own children among them before machine_reap(). */
void machine_kill(const struct machine *machine);
void machine_reap(struct machine *machine);

/* Moves the caller into the node's network namespace only, and back. */
void machine_network_enter(const struct machine *machine);
void machine_network_leave(void);

/*
 * Creates a child of the caller on the node, which calls start(); that must not return. Returns the child's pid in
 * the caller's namespace, or -1 and errno. may_share_memory: as after vfork(), which is much faster.
 */
pid_t machine_fork(const struct machine *machine, bool may_share_memory, void (*start)(void *ctx), void *ctx);

#endif
