/*
 * The world: many nodes, each with a full votequorum core, the network and the
 * rings between them, the applications on top, and the script that drives them.
 *
 * All that changes during a run lies in one flat block without pointers, so
 * world_save() and world_restore() are copies. What does not change (scenario,
 * source of choice, observers) is kept beside it.
 */
#ifndef SIM_WORLD_WORLD_H
#define SIM_WORLD_WORLD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/world/choice.h"
#include "sim/world/observe.h"
#include "sim/world/outside.h"
#include "sim/scenario/scenario.h"

struct world;
struct real_core_build;

/* A world at virtual time 0 with every node down. The scenario must outlive it.
 * seed starts the random streams (also those of jitter and loss in a plain run).
 * build: the corosync whose votequorum the nodes run (real_core/real_core.h); NULL: the built-in core. */
struct world *world_create(const struct scenario *scenario, struct choice choice, uint64_t seed,
			   struct real_core_build *build);
void world_destroy(struct world *world);

/* At most 4. Observers are called in the order they were added. */
void world_observe(struct world *world, struct observer observer);
/* What the lowest choice of CHOOSE_ORDER is: false (the plain run) the message sent
 * first; true the next sender round the ring, as most recordings have it. */
void world_token_order(struct world *world, bool token_order);
/* true: world_advance() also ends where the members of a new ring have left their old ones and are told of
 * nothing yet, so that who compares states finds more of them alike. The run is the same. */
void world_halt(struct world *world, bool halts);
void world_choose(struct world *world, struct choice choice);
/* From the beginning: packets that are lost come later, and break no ring. For searches, which try failures one by
 * one, and leave chance aside. */
void world_steady(struct world *world);
/* Real programs take part, or what they did once: from the beginning, and for as long as the world lasts. */
void world_open(struct world *world, struct outside outside);
/* While CHOOSE_MOVE or CHOOSE_MOVER is asked: the nodes that may move, ascending, and
 * (CHOOSE_MOVER) which of them it is about. */
const uint32_t *world_candidates(const struct world *world, uint32_t *count, uint32_t *candidate);

/* While CHOOSE_MOVE is asked of a world that halts: in how many ways it and the questions that it leads to can be
 * answered, when all of them come to the same; else 0. */
uint64_t world_alike(const struct world *world);

/* What follows the last step, for a scenario that may still grow. */
enum script_ending {
	ENDING_FINISH, /* the end of the run: the default */
	ENDING_PAUSE, /* the step ends, and world_step() is step_count; world_advance() needs a new step or ending then */
	ENDING_NEVER, /* the step stays in progress; world_advance() returns false when no event is left */
};
void world_set_ending(struct world *world, enum script_ending ending);
/* Is the block laid out for the steps from `first` on, which were added after world_create()? */
bool world_fits(const struct world *world, uint32_t first);

struct client_status {
	bool has_handle;
	bool is_connected; /* to a daemon that is still running */
	uint32_t queued;   /* notifications that it has not dispatched */
};
struct client_status world_client(const struct world *world, uint32_t client);

/* Do the next thing: an event, or the next part of the script. False: the run is over. */
bool world_advance(struct world *world);

/* With anchored inputs, on the recording's clock. */
uint64_t world_now_ns(const struct world *world);
/* How long the token of the node's idle ring is still held; 0: it has only just circulated, or the node has no ring. */
uint64_t world_until_token_ns(const struct world *world, uint32_t node);
/* UINT64_MAX: no event is queued. */
uint64_t world_next_event_ns(const struct world *world);
uint32_t world_step(const struct world *world);
/* Of the anchored inputs, which it must have. */
uint32_t world_inputs_delivered(const struct world *world);
/* Events handled so far. */
uint64_t world_events(const struct world *world);
/* Why the run ended early (it would not come to rest): NULL when it did not. There until the world is not. */
const char *world_stuck(const struct world *world);
struct world_view world_view(const struct world *world);

/* Snapshots; with real cores, only for the world that they were taken of. world_bytes(): of a snapshot now; it grows when more is under way. */
size_t world_bytes(const struct world *world);
void world_save(const struct world *world, void *snapshot);
void world_restore(struct world *world, const void *snapshot, size_t bytes);
/* Two worlds of one scenario with the same hash go on in the same way when the same
 * choices are made. Moments count as distances from now; where things lie in memory,
 * stale events and freed blocks do not count. */
void world_hash(const struct world *world, uint64_t hash[2]);
/* The same of two worlds in the midst of one step, of a scenario whose next names no moment: when it
 * began does not count, and ring sequences by their order only. exact: the steps end in the same
 * world_hash_settled(); otherwise in the same essences, without clients those without requests. */
void world_hash_under_way(const struct world *world, bool exact, uint64_t hash[2]);
/* The same for a settled world without clients, whatever way led to it: ring sequences
 * count by their order only, and where the script stands does not count. */
void world_hash_settled(const struct world *world, uint64_t hash[2]);
/* Of a node of a settled world, whose clients track nothing, what can still matter, besides the group
 * of the network that it is in: equal bytes and groups at all nodes, and two worlds go on
 * alike, but for ring sequences and what is told of nodes that are gone. requests: as for
 * vq_forget(). bytes: world_essence_size() of them, aligned to 8. */
size_t world_essence_size(const struct world *world);
void world_essence(const struct world *world, uint32_t node, bool requests, void *bytes);
/* A timer counts as one that runs, however long it still does. */
void world_essence_forget_times(void *bytes);
/* Equal of equal essences; the bytes are used up. */
void world_essence_digest(void *bytes, uint64_t digest[2]);
/* Give nodes other names in one: vq_rename(). */
void world_essence_rename(void *bytes, const uint32_t *from, const uint32_t *to, uint32_t count);
uint32_t world_group(const struct world *world, uint32_t node);

#endif
