/* Who may connect to corosync: root, and the users and groups that have a key uidgid.* in the node's cmap. */
#ifndef SIM_WORLD_SERVICES_ACCESS_H
#define SIM_WORLD_SERVICES_ACCESS_H

#include "sim/world/services/cmap_list.h"
#include "sim/world/state.h"

struct node_access {
	uint32_t on_disk, in_force; /* pool references of texts of IN_UIDGID; 0: there was none */
	uint64_t denied_ns;         /* when a connection was last denied */
	uint64_t denials;           /* in a row, without a pause */
};

/* In services.c. It survives the daemon. */
struct node_access *access_of(const struct world *world, uint32_t node);

/* IN_UIDGID */
void access_input(struct world *world, const struct incoming *input);
/* The daemon starts or reloads. */
void access_read_files(struct world *world, uint32_t node);
/* The daemon rejects a reload: it gains no id, but loses those that the files lack. It may move the block. */
void access_drop_removed(struct world *world, uint32_t node);
/* Appends the keys uidgid.config.*. False: no input has reported the node's files. */
bool access_keys(const struct world *world, uint32_t node, struct key_list *list);

/* Logs a denial. It may move the block. */
bool access_check(struct world *world, uint32_t connection);
/* Whether the connection's program keeps retrying a denied connection without a pause. */
bool access_is_retried_hot(const struct world *world, uint32_t connection);

#endif
