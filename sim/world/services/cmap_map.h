/*
 * The configuration map of each node: keys in the order of their bytes, in the pool, and who is told of changes.
 *
 * The daemon keeps keys of its own up to date (cmap_keys.c); programs set others, and change most of those, too.
 * Functions that change the map may move the block.
 */
#ifndef SIM_WORLD_SERVICES_CMAP_MAP_H
#define SIM_WORLD_SERVICES_CMAP_MAP_H

#include "sim/world/services/cmap_list.h"
#include "sim/world/services/services.h"

struct value {
	uint32_t type; /* enum value_type; 0: none */
	uint32_t size;
	const void *bytes;
};

enum key_change {
	CHANGE_DELETE = 1,
	CHANGE_MODIFY = 2,
	CHANGE_ADD = 4,
	CHANGE_BELOW = 8,      /* of keys that begin so, too */
	CHANGE_STATISTICS = 16 /* ours: of the other map */
};

struct cmap_link {         /* to another node */
	uint64_t since_ns; /* of `reaches` */
	uint32_t ups, downs;
	uint8_t reaches; /* does anything get through? */
	uint8_t is_up;   /* as knet sees it */
	uint8_t reserved[6];
};

struct cmap_node { /* service_room() of cmap; behind it a cmap_link for each node, and how often each has joined */
	uint64_t renewed; /* 1 + the world's events when the daemon's own keys were brought up to date; 0: never */
	uint32_t first;   /* key, in the pool */
	uint32_t tracks;  /* newest first */
	uint32_t numbers; /* of iterators and tracks, handed out so far */
	uint32_t config;  /* running_config when it was looked at last */
	uint32_t rings;   /* that the daemon has formed */
	uint32_t losses;  /* of the token, before a ring */
	uint32_t gathers; /* of members, to form one */
	uint32_t active, closed; /* connections; what clears statistics makes both 0 */
	uint64_t began_ns;
	uint32_t ping_token_ms; /* the token's timeout by which knet asks whether links are there */
	struct totem totem;     /* as programs have made it; see has_totem */
	uint8_t has_totem;
	uint8_t is_filled;   /* with the keys of the file: when somebody asks for the first time */
	uint8_t reload;      /* what came of the last: an error's number; 0: there was none */
	uint8_t refused;     /* enum map_flag: what refused reloads had left behind then */
	uint8_t reads_again; /* quorum's keys were read a second time */
	uint8_t looks;       /* an event is under way that brings the keys up to date */
	uint8_t ticks;       /* an event is under way that looks at statistics */
	uint8_t reserved[1];
};

static inline struct cmap_node *cmap_node(const struct world *world, uint32_t node)
{
	return service_room(world, SERVICE_CMAP, node);
}

/* ---- cmap_map.c ---- */
/* type 0: there is no such key. Valid until the map changes. */
struct value map_get(const struct world *world, uint32_t node, const char *key);
/* The first key behind `after` that begins with `prefix`; false: there is none. */
bool map_next(const struct world *world, uint32_t node, const char *after, const char *prefix, char key[KEY_ROOM],
	      struct value *value);
/* The daemon changes a key; who follows it is told. */
void map_set(struct world *world, uint32_t node, const char *key, struct value value);
void map_set_own(struct world *world, uint32_t node, const struct own_key *key);
void map_delete(struct world *world, uint32_t node, const char *key);
/* The same, and nobody is told. */
void map_put(struct world *world, uint32_t node, const char *key, struct value value);
void map_drop(struct world *world, uint32_t node, const char *key);
/* The daemon's keys that tell how it is are these, by name; what a program has made of one stays until it is another. */
void map_renew(struct world *world, uint32_t node, const struct key_list *own);
/* From now on the daemon sets the key whatever it was. */
void map_take_back(struct world *world, uint32_t node, const char *key);
void map_forget(struct world *world, uint32_t node);

/* ---- cmap_keys.c: how the daemon is ---- */
void cmap_renew(struct world *world, uint32_t node);
/* By node: twice how often, and 1 while it is there. */
uint32_t *cmap_joins(const struct world *world, uint32_t node);

/* ---- cmap_links.c ---- */
bool cmap_has_knet(const struct world *world);
struct cmap_link cmap_link(const struct world *world, uint32_t node, uint32_t other);
/* With udp and udpu each is up: nobody asks. */
bool cmap_link_is_up(const struct world *world, uint32_t node, uint32_t other);
/* Of packets between two nodes, as knet measures it. */
uint32_t cmap_link_mtu(const struct world *world, uint32_t node, uint32_t other);
/* The node's daemon begins. */
void cmap_links_begin(const struct world *world, uint32_t node);
/* Which nodes reach each other may have changed. */
void cmap_links_reach(const struct world *world, uint32_t node);
void cmap_links_clear(const struct world *world, uint32_t node);
void cmap_link_joins(const struct world *world, uint32_t node, uint32_t other);

/* ---- cmap_reload.c: what it has read ---- */
/* The keys are there, and up to date. */
void cmap_look(struct world *world, uint32_t node);
/* The daemon has read its file anew, be that the same, or has refused it: the error that it says so with. */
int cmap_reloaded(struct world *world, uint32_t node);

/* ---- cmap_change.c: what programs change, and what the daemon does then ---- */
bool cmap_is_read_only(const char *key);
/* type 0: the key goes. */
void cmap_change(struct world *world, uint32_t node, const char *key, struct value value);

/* ---- cmap_totem.c ---- */
struct totem totem_read(const struct key_list *file);
/* Its keys below runtime.config. */
void totem_keys(const struct key_list *file, const struct totem *totem, uint32_t node_count, struct key_list *list);
void totem_ping_keys(const struct world *world, uint32_t node, const struct key_list *file, uint64_t token_ms,
		     struct key_list *list);
/* Does totem read the key at once when it changes? */
bool totem_runs_by(const char *key);

/* ---- cmap_stats.c ---- */
/* type 0: there is no such key; else its bytes are in `room`. */
struct value stats_get(const struct world *world, uint32_t node, const char *key, struct own_key *room);
/* key: "stats.clear.ipc", ... */
void stats_clear(struct world *world, uint32_t node, const char *key);
/* The first key behind `after` that begins with `prefix`; false: there is none. */
bool stats_next(const struct world *world, uint32_t node, const char *after, const char *prefix,
		struct own_key *room);

/* ---- cmap_quorum.c ---- */
/* A program has changed a key below "quorum.": votequorum reads them anew. */
void cmap_reread_quorum(struct world *world, uint32_t node, const char *key);
/* It has read them. */
void cmap_quorum_is_read(struct world *world, uint32_t node);
bool cmap_is_read_by_quorum(const char *key);
/* Those that a configuration gives, handed to put() with the names of their keys. */
void cmap_quorum_keys(const struct vq_config *config, void *ctx,
		      void (*put)(void *ctx, const char *key, uint32_t type, const void *bytes, uint32_t size));
/* Is the key gone once a file was refused after it had been read? */
bool cmap_quorum_lost(const struct world *world, uint32_t node, const char *key);

/* ---- cmap_tracks.c ---- */
/* Its number. */
uint32_t track_add(struct world *world, uint32_t connection, const char *key, uint32_t changes, uint64_t client);
/* False: the connection has none of that number. */
bool track_delete(struct world *world, uint32_t connection, uint32_t number, uint64_t *client);
void tracks_forget(struct world *world, uint32_t node, uint32_t connection);
enum followers {
	OF_KEY = 1,
	OF_BEGINNINGS = 2,
	OF_BOTH = 3
}; /* who follows the key itself; who follows what it begins with */
void tracks_tell(struct world *world, uint32_t node, const char *key, struct value before, struct value after,
		 enum followers who);
/* The same of statistics: those that follow the beginnings of names are told at once. */
void tracks_tell_stats(struct world *world, uint32_t node, const char *key, struct value before, struct value after);
/* Those that follow one statistic are told when it is another than at the last look. False: nobody follows one. */
bool tracks_look_at_stats(struct world *world, uint32_t node);
bool values_equal(struct value one, struct value other);

#endif
