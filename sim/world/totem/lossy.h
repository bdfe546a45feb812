/*
 * How totem copes with a network that loses or delays packets. corosync's transport (knet) takes a link down when its
 * heartbeats go unanswered, and a token that is lost too often in a row breaks its ring. If all links are healthy
 * none of this exists, and world->lossy is NULL.
 */
#ifndef SIM_WORLD_TOTEM_LOSSY_H
#define SIM_WORLD_TOTEM_LOSSY_H

#include "sim/conf/knet_settings.h"
#include "sim/world/participant.h"

/* The values of event.detail. */
enum lossy_event {
	LOSSY_PING,          /* a: node, b: other: send a heartbeat */
	LOSSY_CHECK,         /* the same: check whether the missing pong is overdue */
	LOSSY_TOKEN_LEAVES,  /* a: ring slot, b: its generation: the token leaves the lowest member */
	LOSSY_TOKEN_RETURNS, /* the same: it returns there */
	LOSSY_TOKEN_LOST,    /* the same: a member has missed it for too long */
};

struct heartbeat { /* a node's state of its link to another */
	uint64_t pong_ns;
	uint64_t down_ns; /* when it last went down; 0: never */
	uint8_t down;
	uint8_t pongs;           /* since then */
	uint8_t missing;         /* the last ping got no pong */
	uint8_t ping_is_queued;  /* a LOSSY_PING event */
	uint8_t check_is_queued; /* a LOSSY_CHECK event */
	uint8_t reserved[3];
};

struct hop { /* of a token, to the next member */
	struct link path;
	uint64_t seen_ns; /* when this member last had the token */
};

struct heartbeat_path { /* between two nodes, as one of them sees it */
	uint32_t node, other;
	size_t beat_at;      /* in the block */
	uint64_t latency_ns; /* round trip */
	uint32_t loss_there_ppm, loss_back_ppm;
	uint32_t network; /* the value of lossy.networks for which this was computed */
	bool is_open;     /* apart from random loss */
};

struct lossy {              /* outside the block */
	uint64_t change_ns; /* how long a ring takes to form after losing a member */
	uint64_t calm_ns;   /* how long a step waits at most for the cluster to settle */
	size_t settled_at;  /* offset of lossy_settled() */
	size_t down_at;     /* offset of links_down(): the number of heartbeats that are down */
	size_t beats_at;
	struct heartbeat_path *paths; /* scratch, by node and other */
	uint32_t networks;            /* counts the changes of the network */
	struct knet_times times;      /* cached, for a node with this file and token timeout */
	uint32_t times_file;
	uint64_t times_token_ms;
	struct hop *hops; /* scratch, by position on a ring */
};

static inline uint32_t *links_down(const struct world *world)
{
	return (uint32_t *)(void *)(world->block + world->lossy->down_at);
}

/* Has the cluster settled at least once since the last step that acts? */
/* Can loss or latency break a ring at some point in the scenario? */
bool lossy_is_needed(const struct scenario *scenario);

static inline uint32_t *lossy_settled(const struct world *world)
{
	return (uint32_t *)(void *)(world->block + world->lossy->settled_at);
}

static inline struct heartbeat *heartbeat_of(const struct world *world, uint32_t node, uint32_t other)
{
	return (struct heartbeat *)(void *)(world->block + world->lossy->beats_at) +
	       (size_t)node * world->node_count + other;
}

void lossy_schedule(struct world *world, uint64_t time_ns, enum lossy_event what, uint32_t a, uint32_t b);
/* Draws the fate of one packet. */
static inline bool is_packet_lost(struct world *world, uint32_t loss_ppm)
{
	return loss_ppm && world_pick(world, 1000000, CHOOSE_LOSS) < loss_ppm;
}

/* ---- heartbeat.c ---- */
/* Are both nodes active and connected, apart from random loss? Totem detects other failures by its token. */
bool heartbeat_path_is_used(const struct world *world, uint32_t node, uint32_t other);
/* Call after a node or a link has changed. */
void heartbeats_watch(struct world *world);
void heartbeat_ping(struct world *world, uint32_t node, uint32_t other);
void heartbeat_check(struct world *world, uint32_t node, uint32_t other);

/* ---- token.c ---- */
void tokens_watch(struct world *world);
void token_leaves(struct world *world, uint32_t slot);
void token_returns(struct world *world, uint32_t slot);
void token_lost(struct world *world, uint32_t slot);

#endif
