/*
 * Closed process groups (libcpg), by job:
 *
 *   cpg.c            what programs ask, and the state of their connections
 *   cpg_groups.c     who is in which group, as each node knows it
 *   cpg_ring.c       what travels on the ring: joins, leaves, messages
 *   cpg_sync.c       what a new ring changes
 *   cpg_events.c     what programs are told
 *   cpg_iteration.c  lists that programs go through
 *   cpg_memory.c     messages in memory that a program shares: outside of the world
 */
#ifndef SIM_WORLD_SERVICES_CPG_H
#define SIM_WORLD_SERVICES_CPG_H

#include "sim/world/services/services.h"

#define CPG_NAME_MAX 128u

struct cpg_group { /* its name: not terminated, zero behind its length */
	uint32_t length;
	char name[CPG_NAME_MAX];
};

enum cpg_reason { /* why a process is in a group, or is not, any more */
		  CPG_JOIN = 1,
		  CPG_LEAVE,
		  CPG_NODE_DOWN,
		  CPG_NODE_UP,
		  CPG_PROCESS_DOWN,
};

struct cpg_process { /* in a group, as one node knows it: in the pool */
	uint32_t next;
	uint32_t node; /* index */
	uint32_t pid;  /* as it says itself */
	struct cpg_group group;
};

enum cpg_phase { CPG_OUT, CPG_JOINING, CPG_JOINED, CPG_LEFT };

struct cpg_connection { /* in the pool */
	uint32_t phase; /* enum cpg_phase */
	uint32_t pid;
	struct cpg_group group;
	uint32_t turn; /* higher than that of any that was there at its node */
	uint32_t iteration_count;
	uint32_t iteration_last; /* the number of the latest */
	uint8_t wants_ring;      /* is told the ring behind the next change of a group at its node */
	uint8_t changed;         /* the group has, since the first part of a message */
	uint8_t reserved[2];
	uint32_t iterations; /* reference */
};

/* ---- cpg.c ---- */
struct cpg_connection *cpg_connection_of(const struct world *world, uint32_t connection);
/* Is it told what happens in the group? Who has left still is. */
bool cpg_is_in_room(const struct world *world, uint32_t connection, const struct cpg_group *group);
void cpg_hash_connections(const struct world *world, XXH3_state_t *hash);

/* ---- cpg_groups.c ---- */
int cpg_compare(const struct cpg_group *one, const struct cpg_group *other);
/* Those in groups, by node, then pid; 0: none. */
uint32_t cpg_first(const struct world *world, uint32_t node);
/* The same of those that others have named in the sync under way. */
uint32_t cpg_first_named(const struct world *world, uint32_t node);
struct cpg_process *cpg_process_at(const struct world *world, uint32_t reference);
/* From `reference` on; 0: there is no such process. */
uint32_t cpg_find(const struct world *world, uint32_t reference, uint32_t of, uint32_t pid,
		  const struct cpg_group *group);
/* Does the node know one of the group at the node `of`? */
bool cpg_knows_some(const struct world *world, uint32_t node, uint32_t of, const struct cpg_group *group);
#define CPG_PROCESS_ROOM 256u /* that one more needs of the pool */
void cpg_add(struct world *world, uint32_t node, const struct cpg_process *process);
void cpg_name(struct world *world, uint32_t node, const struct cpg_process *process);
void cpg_remove(struct world *world, uint32_t node, const struct cpg_process *process);
void cpg_forget_named(struct world *world, uint32_t node);
/* Nodes that went since a sync was over here last. */
bool cpg_is_gone(const struct world *world, uint32_t node, uint32_t other);
void cpg_note_gone(struct world *world, uint32_t node);
void cpg_forget_gone(struct world *world, uint32_t node);
/* Bytes of its programs that are on their way round the ring. */
uint64_t *cpg_on_the_way(const struct world *world, uint32_t node);

/* ---- cpg_ring.c ---- */
struct cpg_part { /* of a message: all of it, or a part that a library puts together again */
	uint32_t whole;
	uint32_t type; /* 0: all of it */
	const unsigned char *bytes;
	uint32_t size;
};
void cpg_send_change(struct world *world, uint32_t node, uint32_t pid, const struct cpg_group *group,
		     enum cpg_reason reason);
void cpg_send_message(struct world *world, uint32_t connection, const struct cpg_part *part);
void cpg_deliver(struct world *world, uint32_t node, const struct message *message);

/* ---- cpg_sync.c ---- */
void cpg_sync(struct world *world, enum sync_news news, uint32_t node);
void cpg_hear_named(struct world *world, uint32_t node, const struct message *message);

/* ---- cpg_events.c ---- */
void cpg_tell_change(struct world *world, uint32_t node, const struct cpg_process *changed, uint32_t count,
		     enum cpg_reason reason);
void cpg_tell_ring(struct world *world, uint32_t connection);
void cpg_tell_message(struct world *world, uint32_t node, const struct cpg_process *sender,
		      const struct cpg_part *part);
/* Where a group stands in requests, answers and events; false: its length is none. */
bool cpg_read_group(struct cpg_group *group, const unsigned char *bytes, size_t at);
void cpg_write_group(unsigned char *bytes, size_t at, const struct cpg_group *group);
#define CPG_PROCESS_SIZE 24u
void cpg_write_process(const struct world *world, unsigned char *bytes, size_t at, const struct cpg_process *process,
		       uint32_t reason);

/* ---- cpg_iteration.c: the whole answers ---- */
void cpg_iteration_initialize(struct world *world, uint32_t connection, const unsigned char *request);
void cpg_iteration_next(struct world *world, uint32_t connection, uint64_t number);
void cpg_iteration_finalize(struct world *world, uint32_t connection, uint64_t number);
void cpg_iterations_free(struct world *world, struct cpg_connection *connection);
void cpg_iterations_hash(const struct world *world, const struct cpg_connection *connection, XXH3_state_t *hash);

#endif
