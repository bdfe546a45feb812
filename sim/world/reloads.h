/*
 * corosync-cfgtool -R. It sends a message on the ring of its node, and each daemon reads its file when that message is delivered.
 * While the token is lost, the message therefore waits until the sync of the next ring has ended. It reaches only the members of
 * that ring, and is lost if its sender goes down first.
 */
#ifndef SIM_WORLD_RELOADS_H
#define SIM_WORLD_RELOADS_H

#include "sim/world/state.h"

/* The `reload` step of this index: writes the files, and requests a reload in each partition. */
void reload_step(struct world *world, uint32_t index);
/* For a client of libcfg. cfg_reload() is called at each delivery. */
void reload_request_by_program(struct world *world, uint32_t caller);
/* MESSAGE_RELOAD */
void reload_deliver(struct world *world, uint32_t node, const struct message *message);
/* All members of the ring have read their files. */
void reload_complete(struct world *world, uint32_t ring, uint32_t caller);

/* services/cfg.c */
void cfg_reload(struct world *world, uint32_t node, bool is_caller);

#endif
