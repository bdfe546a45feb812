/* The corosync.conf of a node, key by key, as corosync has it in its map. */
#ifndef SIM_WORLD_SERVICES_CMAP_FILE_H
#define SIM_WORLD_SERVICES_CMAP_FILE_H

#include "sim/world/services/cmap_list.h"
#include "sim/world/state.h"

#define FILE_PLACE "nodelist.local_node_pos" /* of the node itself, which no file says */

/* reload: 0 for the file at the start, else 1 + the step that changed it. Sorted. */
void file_keys(const struct world *world, uint32_t node, uint32_t reload, struct key_list *list);

#endif
