/* The state of a session's nodes. Reading it is no step. If `world` is NULL, all nodes are down. */
#ifndef SIM_STAGE_SESSION_SESSION_NODES_H
#define SIM_STAGE_SESSION_SESSION_NODES_H

#include "sim/base/json_text.h"
#include "sim/world/world.h"

/* False if the node is down, or does not know node `of`. */
bool session_peek_info(const struct world *world, uint32_t node, uint32_t of, struct vq_info *info);
/* As votesim_nodes() returns them. */
void session_write_nodes(struct json *json, const char *key, const struct scenario *scenario,
			 const struct world *world);

#endif
