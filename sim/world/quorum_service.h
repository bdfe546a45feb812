/*
 * The state of corosync's quorum service on each node, for clients of libquorum: the members, who joined and left,
 * and what votequorum last reported. It exists only if the scenario has such clients or real programs.
 */
#ifndef SIM_WORLD_QUORUM_SERVICE_H
#define SIM_WORLD_QUORUM_SERVICE_H

#include "sim/world/participant.h"

enum quorum_list {
	QUORUM_MEMBERS, /* of the newest ring */
	QUORUM_JOINED,
	QUORUM_LEFT,
	QUORUM_SYNCED,   /* of the last ring whose sync got past this service */
	QUORUM_REPORTED, /* the members that votequorum last reported */
	QUORUM_LIST_COUNT
};

struct quorum_state { /* of a node */
	struct vq_ring_id ring;
	struct vq_ring_id reported_ring; /* of QUORUM_REPORTED */
	uint32_t generation;             /* of the newest ring */
	uint32_t previous_generation;    /* of the ring before it */
	uint32_t primary;                /* 1: quorate */
	uint32_t reserved;
};

const struct quorum_state *quorum_state_of(const struct world *world, uint32_t node);
bool quorum_lists(const struct world *world, uint32_t node, enum quorum_list list, uint32_t other);
/* Writes the node ids of a list to `ids`, ascending, and returns their count. `ids` must have space for all nodes. */
uint32_t quorum_list_ids(const struct world *world, uint32_t node, enum quorum_list list, uint32_t *ids);
/* Did `other` join the newest ring from the same ring as `node`, without a restart in between? */
bool quorum_has_same_previous_ring(const struct world *world, uint32_t node, uint32_t other);

/* ---- quorum_clients.c: the scenario's libquorum clients ---- */
struct quorum_client {
	uint32_t track_order; /* higher for clients that started tracking later; 0: not tracking */
	uint8_t held;         /* its calls wait for a sync that began after it connected */
	uint8_t is_open;
	uint8_t reserved[2];
};
/* What a tracker on this node gets now; the caller frees the entries. with_changes: also who joined and left. */
struct vq_notification quorum_notification(const struct world *world, uint32_t node, uint32_t model);
struct vq_notification quorum_nodelist(const struct world *world, uint32_t node, bool with_changes);
struct quorum_client *quorum_client_of(const struct world *world, uint32_t client);
void quorum_client_open(struct world *world, uint32_t client);
void quorum_client_close(struct world *world, uint32_t client);
/* The reply to getquorate is a getinfo reply with only the flag QUORATE. */
void quorum_client_request(struct world *world, uint32_t client, const struct vq_request *request,
			   struct vq_reply *reply);
void quorum_clients_sync(struct world *world, enum sync_news phase, uint32_t node);
void quorum_clients_primary(struct world *world, uint32_t node);

#endif
