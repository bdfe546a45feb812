/*
 * corosync's services as real client libraries meet them: each connection, what it asks, what it is told. Bytes on
 * the wire become calls of the node's core, of its quorum service, of cpg, and back.
 *
 * services.c has the connections; each service is a file with a table like struct service_kind.
 */
#ifndef SIM_WORLD_SERVICES_SERVICES_H
#define SIM_WORLD_SERVICES_SERVICES_H

#include "sim/world/participant.h"

enum connection_phase {
	CONNECTION_FREE,
	CONNECTION_WAITS, /* its daemon is paused: it has not been let in yet */
	CONNECTION_OPEN,
};

enum hold {
	HOLD_SYNC = 1, /* one is under way that began after the connection was open */
	HOLD_FULL = 2, /* too much is on its way round the ring */
};

struct connection {                       /* in the block, by its number */
	uint32_t node;                    /* index */
	uint32_t boots;                   /* of the daemon that it is open to */
	uint32_t client;                  /* votequorum: the scenario's client that stands for it; else NONE */
	uint32_t own;                     /* of its service: a reference into the pool, or what it likes */
	uint32_t asked_first, asked_last; /* requests that wait: references into the pool; 0: none */
	uint32_t counts;                  /* of an open one: reference */
	uint8_t phase;                    /* enum connection_phase */
	uint8_t service;                  /* enum corosync_service */
	uint8_t held;                     /* enum hold: why its requests wait */
	uint8_t awaits;                   /* an answer that comes later: connection_later() */
};

struct connection_counts { /* in the pool */
	uint64_t requests, answers;
	uint32_t events;
	uint32_t pid, turn; /* of the program, as it knows itself; how many the daemon had with this one */
	char program[20];   /* its name */
};

#define REQUEST_ROOM 1024u

struct service_kind {
	/* Request ids are below it; of any other the program is told that it is none. */
	uint32_t request_count;
	/* Bits of those that send what no other program can look for. */
	uint32_t unseen;
	/* Calls of connections that are there when a sync begins wait until it is over. */
	bool waits_for_sync;
	/* A connection is there; 0, or the errno with which it is refused. */
	int (*open)(struct world *world, uint32_t connection);
	/* It ends while its daemon runs. */
	void (*close)(struct world *world, uint32_t connection);
	/* The whole request, when it may be served; room for a call into the core has been reserved. REQUEST_ROOM bytes
	 * may be read: what the program left out is zero. Answer it once, or say connection_later(). */
	void (*request)(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size);
	/* The rest may be NULL. Bytes of its own for each node, zero at first: service_room(). */
	size_t (*node_bytes)(const struct world *world);
	/* service_event(); there is room for a call into the core. */
	void (*event)(struct world *world, uint32_t node, uint32_t what);
	/* When a daemon ends, its connections are there still, but nothing reaches them. The block must not move in the
	 * next four: what needs room takes an event. */
	void (*hear)(struct world *world, enum node_news news, uint32_t node);
	void (*sync)(struct world *world, enum sync_news news, uint32_t node);
	void (*primary)(struct world *world, uint32_t node, bool quorate);
	void (*deliver)(struct world *world, uint32_t node, const struct message *message);
	void (*core)(struct world *world, uint32_t node);
	void (*reach)(struct world *world, uint32_t node);
};

extern const struct service_kind service_votequorum, service_cmap, service_cfg, service_quorum, service_cpg;

/* ---- connection_counts.c ---- */
struct connection_counts *connection_counts(const struct world *world, uint32_t connection);
/* who: of its program, as the data of IN_CONNECT. turn: the daemon's connections, with this one. */
void counts_begin(struct world *world, uint32_t connection, uint32_t turn, const void *who, size_t size);
void counts_end(struct world *world, uint32_t connection);

/* ---- cmap.c: how totem runs at a node since a program has changed that; NULL: as the node's file says ---- */
const struct totem *cmap_totem(const struct world *world, uint32_t node);

/* ---- cmap_stats.c: a connection is open, or about to end ---- */
void stats_connection(struct world *world, uint32_t connection, bool opens);

/* ---- votequorum_requests.c: what a node's core says to a connection ---- */
void votequorum_notify(struct world *world, uint32_t client, const struct vq_notification *notification);
void votequorum_answer(struct world *world, uint32_t client, const struct vq_reply *reply);

/* ---- services.c ---- */
struct connection *connection_of(const struct world *world, uint32_t connection);
/* Those that are open to the node's service, in the order of their numbers; NONE: there is no other behind it. */
uint32_t connection_next(const struct world *world, enum corosync_service service, uint32_t node, uint32_t after);
/* A client of the scenario stands for it, and is found by that. */
void connection_stand_for(struct world *world, uint32_t connection, uint32_t client);
uint32_t connection_of_client(const struct world *world, uint32_t client);
/* What the program gets: bytes as libqb carries them, header included. */
void connection_answer(struct world *world, uint32_t connection, const void *bytes, size_t size);
/* An answer that is a header alone. */
void connection_answer_status(struct world *world, uint32_t connection, uint32_t id, int error);
void connection_tell(struct world *world, uint32_t connection, const void *bytes, size_t size);
/* What all connections that the service has at the node ask waits for as long as there is a reason. */
void service_hold(struct world *world, enum corosync_service service, uint32_t node, enum hold why, bool held);
/* Its request is answered later: what it asks meanwhile waits. */
void connection_later(struct world *world, uint32_t connection);

void *service_room(const struct world *world, enum corosync_service service, uint32_t node);
/* Calls the service's event(), unless the node's daemon ends before. timer: the cluster may rest meanwhile. */
void service_event(struct world *world, enum corosync_service service, uint32_t node, uint64_t time_ns, bool timer,
		   uint32_t what);

#endif
