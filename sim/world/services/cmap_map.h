/*
 * Each node's cmap: a sorted list of keys in the world's pool, and the trackers on them.
 *
 * The daemon maintains the runtime keys (cmap_keys.c). Clients can add keys, and change most existing ones. Any
 * function that changes the map may move the world's block.
 */
#ifndef SIM_WORLD_SERVICES_CMAP_MAP_H
#define SIM_WORLD_SERVICES_CMAP_MAP_H

#include "sim/world/services/cmap_list.h"
#include "sim/world/services/services.h"

struct value {
	enum value_type type; /* 0: none */
	uint32_t size;
	const void *bytes;
};

enum key_change {
	CHANGE_DELETE = 1,
	CHANGE_MODIFY = 2,
	CHANGE_ADD = 4,
	CHANGE_PREFIX = 8,     /* CMAP_TRACK_PREFIX */
	CHANGE_STATISTICS = 16 /* internal: tracks the stats map */
};

struct cmap_link {         /* to another node */
	uint64_t since_ns; /* when `reaches` last changed */
	uint32_t ups, downs;
	uint8_t reaches; /* whether packets get through */
	uint8_t is_up;   /* as knet sees it */
	uint8_t reserved[6];
};

struct cmap_node {             /* followed by the array of cmap_joins(), then a cmap_link for each node and link */
	uint64_t refreshed_at; /* 1 + the world's event count at the last refresh; 0: never */
	uint32_t first;        /* pool reference of the first key */
	uint32_t trackers;     /* exact ones newest first, those of prefixes oldest first */
	uint32_t last_handle;  /* last handle given to an iterator or tracker */
	uint32_t config;       /* running_config at the last refresh */
	uint32_t rings;        /* formed so far */
	uint32_t token_losses;
	uint32_t gathers;        /* entries into the gather state */
	uint32_t active, closed; /* IPC connections; clearing the statistics zeroes both */
	uint64_t start_ns;
	uint32_t ping_token_ms; /* token timeout from which knet derives its ping timers */
	struct totem totem;     /* as changed by clients; valid if has_totem */
	uint8_t has_totem;
	uint8_t is_filled;     /* the map is filled lazily, at the first request */
	uint8_t reload_status; /* cs_error_t of the last reload; 0: no reload yet */
	uint8_t map_flags;     /* enum map_flag, at the last refresh */
	uint8_t quorum_reread; /* votequorum has reread its keys */
	uint8_t refresh_pending;
	uint8_t stats_poll_pending;
	uint8_t link_count;
};

static inline struct cmap_node *cmap_node(const struct world *world, uint32_t node)
{
	return service_node_state(world, SERVICE_CMAP, node);
}

/* An even number, which aligns the links. */
static inline size_t cmap_joins_count(const struct world *world)
{
	return ((size_t)world->node_count + 1) & ~(size_t)1;
}

/* ---- cmap_map.c ---- */
/* Type 0 if the key does not exist. Valid until the map changes. */
struct value map_get(const struct world *world, uint32_t node, const char *key);
/* Finds the first key after `after` that starts with `prefix`. */
bool map_next(const struct world *world, uint32_t node, const char *after, const char *prefix, char key[KEY_SIZE],
	      struct value *value);
/* Changes by the daemon. These notify the trackers. */
void map_set(struct world *world, uint32_t node, const char *key, struct value value);
void map_set_key(struct world *world, uint32_t node, const struct cmap_key *key);
void map_delete(struct world *world, uint32_t node, const char *key);
/* The same without notifications. */
void map_set_quietly(struct world *world, uint32_t node, const char *key, struct value value);
void map_delete_quietly(struct world *world, uint32_t node, const char *key);
/* Replaces the runtime keys by this sorted list. A client's change lasts until the key's true value changes. */
void map_update_runtime(struct world *world, uint32_t node, const struct key_list *runtime);
/* Makes the next map_update_runtime() overwrite the key even if its true value is unchanged. */
void map_force_update(struct world *world, uint32_t node, const char *key);
void map_clear(struct world *world, uint32_t node);

/* ---- cmap_keys.c: runtime keys ---- */
void cmap_update_runtime(struct world *world, uint32_t node);
/* Per node: 2 * its join count, plus 1 while it is a member. */
uint32_t *cmap_joins(const struct world *world, uint32_t node);

/* ---- cmap_links.c ---- */
bool cmap_has_knet(const struct world *world);
struct cmap_link cmap_link(const struct world *world, uint32_t node, uint32_t other, uint32_t number);
/* Always true with udp and udpu, which do not monitor links. */
bool cmap_link_is_up(const struct world *world, uint32_t node, uint32_t other, uint32_t number);
/* The MTU between two nodes, as knet reports it. */
uint32_t cmap_link_mtu(const struct world *world, uint32_t node, uint32_t other);
/* Call when the node's daemon starts. */
void cmap_links_init(const struct world *world, uint32_t node);
/* Call when reachability may have changed. */
void cmap_links_update(const struct world *world, uint32_t node);
void cmap_links_clear(const struct world *world, uint32_t node);
void cmap_link_joins(const struct world *world, uint32_t node, uint32_t other);

/* ---- cmap_reload.c: keys from the file ---- */
/* Fills the map if necessary, and brings it up to date. */
void cmap_refresh(struct world *world, uint32_t node);
/* Call after a reload, even one that failed or changed nothing. Returns its cs_error_t. */
int cmap_reloaded(struct world *world, uint32_t node);

/* ---- cmap_change.c: changes by clients, and the daemon's reaction ---- */
bool cmap_is_read_only(const char *key);
/* Type 0 deletes the key. */
void cmap_change(struct world *world, uint32_t node, const char *key, struct value value);

/* ---- cmap_totem.c ---- */
struct totem totem_read(const struct key_list *file);
/* Appends the runtime.config.totem.* keys. */
void totem_keys(const struct key_list *file, const struct totem *totem, uint32_t node_count, struct key_list *list);
void totem_ping_keys(const struct world *world, uint32_t node, const struct key_list *file, uint64_t token_ms,
		     struct key_list *list);
/* Whether totem applies a change of this key immediately. */
bool totem_is_live_key(const char *key);

/* ---- cmap_stats.c ---- */
/* Type 0 if the key does not exist. The value's bytes are in `storage`. */
struct value stats_get(const struct world *world, uint32_t node, const char *key, struct cmap_key *storage);
/* key: "stats.clear.ipc", ... */
/* Notifies trackers of the links that a reload has added or removed. */
void stats_reloaded(struct world *world, uint32_t node, const struct vq_config *before);
void stats_clear(struct world *world, uint32_t node, const char *key);
/* Finds the first key after `after` that starts with `prefix`. */
bool stats_next(const struct world *world, uint32_t node, const char *after, const char *prefix,
		struct cmap_key *storage);

/* ---- cmap_quorum.c ---- */
/* Makes votequorum reread its keys after a client has changed a quorum.* key. */
void cmap_reread_quorum(struct world *world, uint32_t node, const char *key);
/* Call after a reread: it forces an update of the runtime keys that votequorum always sets. */
void cmap_quorum_was_reread(struct world *world, uint32_t node);
bool cmap_is_read_by_quorum(const char *key);
/* Appends the quorum.* keys that the configuration sets. */
void cmap_quorum_keys(const struct vq_config *config, struct key_list *list);
/* Whether a reload that was rejected after parsing has removed the key. */
bool cmap_quorum_lost(const struct world *world, uint32_t node, const char *key);

/* ---- cmap_trackers.c ---- */
/* Returns the tracker's handle. */
uint32_t tracker_add(struct world *world, uint32_t connection, const char *key, uint32_t changes, uint64_t user_data);
/* Returns false if the connection has no tracker with that handle. */
bool tracker_delete(struct world *world, uint32_t connection, uint32_t handle, uint64_t *user_data);
void trackers_remove(struct world *world, uint32_t node, uint32_t connection);
enum tracker_match { MATCH_EXACT = 1, MATCH_PREFIX = 2, MATCH_BOTH = 3 };
void trackers_notify(struct world *world, uint32_t node, const char *key, struct value before, struct value after,
		     enum tracker_match match);
/* For statistics that appear or disappear: notifies prefix trackers immediately. */
void trackers_notify_stats(struct world *world, uint32_t node, const char *key, enum key_change change,
			   struct value value);
/* Notifies trackers of single statistics that changed since the last poll. False if there are no such trackers. */
bool trackers_poll_stats(struct world *world, uint32_t node);
bool values_equal(struct value one, struct value other);

#define LOCAL_NODE_POS "nodelist.local_node_pos" /* the node's own index; not in the file */

/* A node's corosync.conf as sorted keys. file: see conf_files.h */
void file_keys(const struct world *world, uint32_t node, uint32_t file, struct key_list *list);

#endif
