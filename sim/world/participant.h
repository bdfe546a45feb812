/*
 * Others that take part in a run beside the daemons: programs on the nodes, and what these talk to elsewhere.
 * Each kind is a file with a table like this one, and a line in participants.c. The world tells it what happens;
 * it acts by events and clients of its own, and keeps what changes in the block.
 */
#ifndef SIM_WORLD_PARTICIPANT_H
#define SIM_WORLD_PARTICIPANT_H

#include "sim/world/state.h"
#include "sim/base/xxhash.h"

enum node_news {
	NODE_BOOTS,
	NODE_STOPS, /* a clean stop begins: its daemon still answers */
	NODE_DIES,  /* its daemon has ended */
	NODE_LOSES_POWER,
	NODE_RESUMES,
	NODE_READS_FILE,   /* at a reload */
	NODE_LISTS_OTHERS, /* the same, and its nodelist has changed */
	/* of real daemons only */
	NODE_PAUSES,
	NODE_RELOADS,
	NODE_CANCELS_WAIT_FOR_ALL,
	/* only in OUT_NODE: the whole machine */
	NODE_FREEZES,
	NODE_THAWS,
};

enum sync_news {
	SYNC_BEGINS, /* a ring is installed at the node */
	SYNC_TURN,   /* every member is there: services before votequorum are done with their part */
	SYNC_ENDS,   /* votequorum is done, too */
};

/* Who is told first. */
enum participant_place {
	PLACE_KNET_LINKS, /* the others ask who reaches whom */
	PLACE_QUORUM_DEVICES,
	PLACE_QUORUM_SERVICE, /* before those that tell of it */
	PLACE_PROCESS_GROUPS, /* told before the quorum service's clients */
	PLACE_COROSYNC_SERVICES,
	PLACE_REAL_PROGRAMS,
	PLACE_LOSSY_NETWORK,
	PLACE_REAL_DEVICES,
	PLACE_REAL_DAEMONS,
	PLACE_REAL_ADMIN,
	PLACE_REAL_WORKLOAD,
	PLACE_TAPPED_CONNECTIONS,
	PLACE_REQUEST_SENDER,
	PLACE_PLAYBACK,
	PLACE_COUNT
};

struct participant { /* join, free, hash and hear; the rest may be NULL for those that have no such thing */
	enum participant_place place;
	/* Its room in the block begins at `at`; returns the end of that, or `at`: it has no part in this scenario.
	 * own: what does not change, for participant_own(); free() ends it. */
	size_t (*join)(struct world *world, size_t at, void **own);
	void (*begin)(struct world *world); /* this, hear, step and network may be NULL */
	void (*free)(void *own);
	/* Is nothing left for it to do, or to notice? */
	bool (*rests)(const struct world *world);
	void (*hash)(const struct world *world, XXH3_state_t *hash);
	void (*hear)(struct world *world, enum node_news news, uint32_t node);
	/* A step begins; the network changes by a step, or is mended (NULL). */
	void (*step)(struct world *world, const struct step *step);
	void (*network)(struct world *world, const struct step *step);
	/* One of its own, by participant_event(). */
	void (*event)(struct world *world, struct event event);
	bool (*is_stale)(const struct world *world, struct event event);
	/* Clients of its own: whose callback is called, and who can go on. */
	bool (*owns)(const struct world *world, uint32_t client);
	void (*told)(struct world *world, uint32_t client, const struct vq_notification *notification);
	void (*woken)(struct world *world, uint32_t client);
	/* The rest is for those that serve real programs. */
	void (*input)(struct world *world, const struct incoming *input);
	void (*sync)(struct world *world, enum sync_news news, uint32_t node);
	void (*primary)(struct world *world, uint32_t node,
			bool quorate); /* as votequorum tells the quorum service */
	void (*deliver)(struct world *world, uint32_t node,
			const struct message *message); /* MESSAGE_CPG, MESSAGE_CPG_NAMED */
	/* Which nodes reach each other may have changed. */
	void (*reach)(struct world *world);
	/* The node's core has been called, or its file read: what they show may be another. */
	void (*core)(struct world *world, uint32_t node);
	/* How totem runs at the node since a program has changed that; NULL: as the node's file says. */
	const struct totem *(*totem)(const struct world *world, uint32_t node);
	/* What the node's core says to a client of theirs. */
	void (*notify)(struct world *world, uint32_t client, const struct vq_notification *notification);
	void (*answer)(struct world *world, uint32_t client, const struct vq_reply *reply);
	/* A clean stop of corosync begins. True: it is to wait; they stop it when they have ended. */
	bool (*stop)(struct world *world, uint32_t node, bool wipe);
	/* The story is over: from now on they rest when all have ended. True: there is something to end. */
	bool (*end)(struct world *world);
};

extern const struct participant knet_links;
extern const struct participant quorum_devices;
extern const struct participant quorum_service;
extern const struct participant process_groups;    /* sim/world/services/cpg_groups.c */
extern const struct participant corosync_services; /* sim/world/services */
extern const struct participant real_programs;
extern const struct participant lossy_network;
extern const struct participant real_daemons;
extern const struct participant real_devices;
extern const struct participant real_admin;
extern const struct participant real_workload;
extern const struct participant tapped_connections;
extern const struct participant request_sender;
extern const struct participant playback;

/* What its join() has kept; NULL: it has no part in this scenario. */
void *participant_own(const struct world *world, const struct participant *participant);
/* An event of its own; detail is below 256. timer: only time brings it, and the cluster may rest meanwhile. */
void participant_event(struct world *world, const struct participant *participant, uint64_t time_ns, bool timer,
		       struct event event);

/* ---- participants.c: for the rest of the world; all that take part ---- */
size_t participants_join(struct world *world, size_t at);
void participants_begin(struct world *world);
void participants_free(struct world *world);
bool participants_rest(const struct world *world);
void participants_hash(const struct world *world, XXH3_state_t *hash);
void participants_hear(struct world *world, enum node_news news, uint32_t node);
void participants_step(struct world *world, const struct step *step);
void participants_network(struct world *world, const struct step *step);
void participants_input(struct world *world, const struct incoming *input);
void participants_sync(struct world *world, enum sync_news news, uint32_t node);
void participants_primary(struct world *world, uint32_t node, bool quorate);
void participants_deliver(struct world *world, uint32_t node, const struct message *message);
void participants_reach(struct world *world);
void participants_core(struct world *world, uint32_t node);
const struct totem *participants_totem(const struct world *world, uint32_t node);
bool participants_stop(struct world *world, uint32_t node, bool wipe);
bool participants_end(struct world *world);
/* EVENT_PARTICIPANT, EVENT_PARTICIPANT_TIMER */
void participants_act(struct world *world, struct event event);
bool participants_event_is_stale(const struct world *world, struct event event);
/* Whose client it is; NULL: the scenario's. */
const struct participant *participant_of_client(const struct world *world, uint32_t client);
/* The input's data as a string, which the caller frees. */
char *input_text(const struct incoming *input);

/* ---- program_runs.c ---- */
/* The node that has the resource now, the lowest of several; NONE: there is none. */
uint32_t programs_locate(const struct world *world, const struct located *located);

#endif
