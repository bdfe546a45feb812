/* What totem's token does to multicasts, as far as clients can see it. reports/manual/how-it-works.md has the rules. */
#ifndef SIM_WORLD_CPG_TOKEN_H
#define SIM_WORLD_CPG_TOKEN_H

#include "sim/world/state.h"

/* Hooks of struct service_kind. */
size_t cpg_token_bytes(const struct world *world);
void cpg_token_arrives(struct world *world, uint32_t node);

/* These two may be called in any run. */
void cpg_token_ring_breaks(struct world *world, uint32_t slot);
/* The number of the last message of its ring that waits in the node's socket; 0: none does. */
uint32_t cpg_token_buffered(const struct world *world, uint32_t node);

/* The node has queued a message. Space for one event is reserved. */
void cpg_token_request(struct world *world, uint32_t node);
/* Its ring is about to order the node's messages. True: they are part of a stream, for which steps do not wait. */
bool cpg_token_note_traffic(struct world *world, uint32_t node);
/* At the start of the node's sync. */
void cpg_token_new_ring(struct world *world, uint32_t node);

#endif
