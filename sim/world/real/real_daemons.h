/*
 * The real corosync on every node, in place of votesim's own. The script, the network and all that observe are the same;
 * what daemons and their clients say comes from outside (sim/programs/corosync/daemons.c), and becomes observations here.
 */
#ifndef SIM_WORLD_REAL_REAL_DAEMONS_H
#define SIM_WORLD_REAL_REAL_DAEMONS_H

#include "sim/world/participant.h"

static inline bool daemons_are_real(const struct world *world)
{
	return world->scenario->daemons != NULL;
}

/* ---- real_daemons.c: for daemon.c and world.c ---- */
void real_daemon_start(struct world *world, uint32_t node);
/* What the node's daemon answered when the cluster last came to rest. */
int real_daemon_info(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info);
/* Something has happened: the cluster has to come to rest anew. */
void real_daemons_stir(struct world *world);
/* A notification has shown which ring the node is on, and whether that is quorate. */
void real_daemon_shows(struct world *world, uint32_t node, const struct vq_notification *notification);
/* A crash after some packet is under way. */
void real_daemon_dies_later(struct world *world, uint32_t node);
/* A client has lost its connection, as it does when a daemon stops, shortly before that ends. */
void real_daemon_is_gone(struct world *world, uint32_t node);
/* A step ends in the midst of a change: do we know what they know by now? If not they are asked. */
bool real_daemons_have_told(struct world *world);
/* Timers may have changed what daemons know since they were asked: they are asked again, unless that was a moment ago. */
void real_daemons_look_anew(struct world *world);
/* Is this the first that is heard of a daemon after its start? */
bool real_daemon_announces_itself(const struct incoming *input);
bool real_daemon_is_in_sync(const struct world *world, uint32_t node);
struct vq_ring_id real_daemon_ring(const struct world *world, uint32_t node);

/* ---- real_clients.c ---- */
void real_client_step(struct world *world, uint32_t step);
bool real_clients_have_device(const struct world *world);
/* How long it may take until a client says what it was told. */
uint64_t real_clients_slowest_ns(const struct world *world);
/* A line of the client's, or of the observer beside each daemon (client is NONE). */
void real_client_says(struct world *world, uint32_t node, uint32_t client, const char *line);

/* ---- real_orders.c ---- */
/* Has what an administrator did been done, at all nodes? */
bool real_orders_are_done(const struct world *world);

/* Reads a number, and moves behind it. */
uint64_t next_number(const char **at);
bool next_word_is(const char **at, const char *word);
void next_info(const char **at, struct vq_info *info);

#endif
