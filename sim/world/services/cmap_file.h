/* A node's corosync.conf as cmap keys. */
#ifndef SIM_WORLD_SERVICES_CMAP_FILE_H
#define SIM_WORLD_SERVICES_CMAP_FILE_H

#include "sim/world/services/cmap_list.h"
#include "sim/world/state.h"

#define LOCAL_NODE_POS "nodelist.local_node_pos" /* the node's own index; not in the file */

/* Fills `list`, sorted. `reload` is 0 for the initial file, else 1 + the step that changed it. */
void file_keys(const struct world *world, uint32_t node, uint32_t reload, struct key_list *list);

#endif
