/* The closed process group service (libcpg). README.md lists its files. */
#ifndef SIM_WORLD_SERVICES_CPG_H
#define SIM_WORLD_SERVICES_CPG_H

#include "sim/world/services/services.h"

#define CPG_NAME_MAX 128u

struct cpg_group { /* the name is zero-padded, not terminated */
	uint32_t length;
	char name[CPG_NAME_MAX];
};

enum cpg_reason : uint32_t { /* cpg_reason_t */
			     CPG_JOIN = 1,
			     CPG_LEAVE,
			     CPG_NODE_DOWN,
			     CPG_NODE_UP,
			     CPG_PROCESS_DOWN,
};

struct cpg_process { /* a group member, as one node knows it; in the pool */
	uint32_t next;
	uint32_t node; /* index */
	uint32_t pid;  /* as the client reported it */
	struct cpg_group group;
};

enum cpg_phase : uint32_t { CPG_OUT, CPG_JOINING, CPG_JOINED, CPG_LEFT };

struct cpg_connection { /* in the pool */
	enum cpg_phase phase;
	uint32_t pid;
	struct cpg_group group;
	uint32_t serial; /* orders a node's connections by age */
	uint32_t iteration_count;
	uint32_t last_handle; /* of an iteration */
	uint8_t wants_ring;   /* gets a ring event after the next confchg on its node */
	uint8_t changed;      /* the group has changed since the first fragment of a message */
	uint8_t reserved[2];
	uint32_t iterations; /* pool reference */
};

/* ---- cpg.c ---- */
struct cpg_connection *cpg_connection_of(const struct world *world, uint32_t connection);
/* Whether the connection gets the group's events. It still does after cpg_leave(). */
bool cpg_receives_events(const struct world *world, uint32_t connection, const struct cpg_group *group);
void cpg_hash_connections(const struct world *world, XXH3_state_t *hash);

/* ---- cpg_groups.c ---- */
int cpg_compare(const struct cpg_group *one, const struct cpg_group *other);
/* The first of the group members that the node knows, sorted by node and pid; 0: none. */
uint32_t cpg_first(const struct world *world, uint32_t node);
/* The same for the members that other nodes have announced in the current sync. */
uint32_t cpg_first_announced(const struct world *world, uint32_t node);
struct cpg_process *cpg_process_at(const struct world *world, uint32_t reference);
/* Searches the list that starts at `reference`. Returns 0 if the process is not in it. */
uint32_t cpg_find(const struct world *world, uint32_t reference, uint32_t member_node, uint32_t pid,
		  const struct cpg_group *group);
/* Whether `node` knows a member of the group on `member_node`. */
bool cpg_has_member_on(const struct world *world, uint32_t node, uint32_t member_node, const struct cpg_group *group);
#define CPG_PROCESS_POOL_BYTES 256u /* to reserve for each new process */
void cpg_add(struct world *world, uint32_t node, const struct cpg_process *process);
void cpg_add_announced(struct world *world, uint32_t node, const struct cpg_process *process);
void cpg_remove(struct world *world, uint32_t node, const struct cpg_process *process);
void cpg_clear_announced(struct world *world, uint32_t node);
/* Tracks the nodes that have left since this node last completed a sync. */
bool cpg_has_left(const struct world *world, uint32_t node, uint32_t other);
void cpg_mark_left(struct world *world, uint32_t node);
void cpg_clear_left(struct world *world, uint32_t node);
/* Bytes that the node has sent on the ring and not yet delivered. */
uint64_t *cpg_bytes_in_flight(const struct world *world, uint32_t node);

/* ---- cpg_ring.c ---- */
struct cpg_fragment { /* a whole message, or a fragment that libcpg reassembles */
	uint32_t total_size;
	uint32_t type; /* 0: whole message; 1: first, 2: middle, 3: last fragment */
	const unsigned char *bytes;
	uint32_t size;
};
void cpg_send_change(struct world *world, uint32_t node, uint32_t pid, const struct cpg_group *group,
		     enum cpg_reason reason);
void cpg_send_message(struct world *world, uint32_t connection, const struct cpg_fragment *fragment);
/* How much space a MESSAGE_CPG takes in the packets of a real daemon. */
size_t cpg_totem_bytes(const struct message *message);
void cpg_deliver(struct world *world, uint32_t node, const struct message *message);

/* ---- cpg_sync.c ---- */
void cpg_sync(struct world *world, enum sync_news change, uint32_t node);
void cpg_receive_joinlist(struct world *world, uint32_t node, const struct message *message);

/* ---- cpg_events.c ---- */
void cpg_notify_confchg(struct world *world, uint32_t node, const struct cpg_process *changed, uint32_t count,
			enum cpg_reason reason);
void cpg_notify_ring(struct world *world, uint32_t connection);
void cpg_notify_message(struct world *world, uint32_t node, const struct cpg_process *sender,
			const struct cpg_fragment *fragment);
/* A group name on the wire. cpg_read_group() returns false if its length is invalid. */
bool cpg_read_group(struct cpg_group *group, const unsigned char *bytes, size_t at);
void cpg_write_group(unsigned char *bytes, size_t at, const struct cpg_group *group);
#define CPG_PROCESS_SIZE 24u
void cpg_write_process(const struct world *world, unsigned char *bytes, size_t at, const struct cpg_process *process,
		       uint32_t reason);

/* ---- cpg_iteration.c: the first three also send the response ---- */
void cpg_iteration_initialize(struct world *world, uint32_t connection, const unsigned char *request);
void cpg_iteration_next(struct world *world, uint32_t connection, uint64_t number);
void cpg_iteration_finalize(struct world *world, uint32_t connection, uint64_t number);
void cpg_iterations_free(struct world *world, struct cpg_connection *connection);
void cpg_iterations_hash(const struct world *world, const struct cpg_connection *connection, XXH3_state_t *hash);

#endif
