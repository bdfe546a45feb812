/*
 * knet's links between simulated daemons. Two nodes reach each other only while a link between them is up. After a start or
 * an outage, that takes several answered pings. With several links, traffic moves to the next one once the failure has been
 * detected.
 *
 * When each node pings is not simulated. Within a ring, the times are those of the worst phase, so that the simulator keeps a
 * node only through an outage that real daemons survive too (`make conform` compares them). Between rings, the phase is a
 * choice: join_races.c. Random loss is in heartbeat.c.
 *
 * Without knet none of this exists, and world->knet is NULL.
 */
#ifndef SIM_WORLD_TOTEM_KNET_LINKS_H
#define SIM_WORLD_TOTEM_KNET_LINKS_H

#include "sim/conf/knet_settings.h"
#include "sim/world/totem/join_races.h"
#include "sim/world/participant.h"

/* When a link is set up or goes down, its timeout is this many times as long, and shrinks by one multiple each second. */
#define KNET_BACKOFF_MAX 10u

struct knet_contact {      /* between two daemons */
	uint64_t ended_ns; /* when it last did; 0: never */
	bool ended_by_leave;
	bool is_open;
};

/* Does the network connect the two, while knet has yet to find that out? */
bool knet_links_await(const struct world *world, uint32_t node, uint32_t other);

/* The following functions require world->knet. */

/* The token timeout from which the node's ping timers are derived. */
uint64_t knet_timers_token_ms(const struct world *world, uint32_t node);
struct knet_times knet_times_of(const struct world *world, uint32_t node, uint32_t link);
/* Call before the node's daemon takes the file of this reload. */
void knet_links_reload(struct world *world, uint32_t node, uint32_t reload);
/* Call before a daemon that stops cleanly goes down. */
void knet_links_leave(struct world *world, uint32_t node);
/* Call after a node has become active or inactive, before asking who reaches whom. */
void knet_links_update(struct world *world);
/* Lets knet notice at once which links work between the nodes that wait for each other. Then call knet_links_update(). */
void knet_links_catch_up(struct world *world);
/* Does knet pass nothing between the two, even if the network does? */
bool knet_links_block(const struct world *world, uint32_t node, uint32_t other);
/* Is that so for any two nodes? */
bool knet_links_block_any(const struct world *world);
/* Do pings pass this link between two different nodes? */
bool knet_link_carries(const struct world *world, uint32_t node, uint32_t other, uint32_t link);
/* How long until knet has replaced every link in use that has failed; 0: none has. */
uint64_t knet_links_failover_ns(const struct world *world);
/* The latency that a step has given the link in use; 0: none has. */
uint64_t knet_links_latency_ns(const struct world *world, uint32_t node, uint32_t other);
/* For two different nodes. */
struct knet_contact knet_contact_between(const struct world *world, uint32_t node, uint32_t other);
struct join_window *knet_join_window(const struct world *world, uint32_t node, uint32_t other);
struct join_races *knet_join_races(const struct world *world);
/* When a link last came up between the node and another ring; 0: never. */
uint64_t knet_met_ns(const struct world *world, uint32_t node);
/* When the node's daemon last continued after a pause; 0: never. */
uint64_t knet_resumed_ns(const struct world *world, uint32_t node);
/* After a resume: may its socket hold the join message with which the others gave it up? It then forms a ring alone. */
bool knet_may_have_heard_drop(const struct world *world, uint32_t node);
/* For a paused node: did it wait for consensus with a peer? That timeout has expired when it resumes. */
bool knet_was_paused_in_gather(const struct world *world, uint32_t node);

#endif
