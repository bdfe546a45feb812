/*
 * The maps of <qb/qbmap.h>, in which corosync keeps its configuration (cmap). libqb's own would live in the host's
 * heap, outside the guest's snapshot. All functions run inside guest_run().
 */
#ifndef SIM_WORLD_REAL_CORE_GUEST_MAP_H
#define SIM_WORLD_REAL_CORE_GUEST_MAP_H

#include <stdint.h>

struct guest_map;
struct guest_map_iterator;
typedef void guest_map_callback(uint32_t event, const char *key, void *old_value, void *value, void *data);

struct guest_map *guest_map_create(void);
void *guest_map_get(struct guest_map *map, const char *key);
/* The key is not copied. */
void guest_map_put(struct guest_map *map, const char *key, void *value);
int32_t guest_map_remove(struct guest_map *map, const char *key);

/* In the order of the keys. The map may change meanwhile. */
struct guest_map_iterator *guest_map_iterate(struct guest_map *map);
struct guest_map_iterator *guest_map_iterate_prefix(struct guest_map *map, const char *prefix);
const char *guest_map_next(struct guest_map_iterator *iterator, void **value);
void guest_map_iterator_free(struct guest_map_iterator *iterator);

int32_t guest_map_track(struct guest_map *map, const char *key, guest_map_callback *callback, int32_t events,
			void *data);
int32_t guest_map_untrack(struct guest_map *map, const char *key, guest_map_callback *callback, int32_t events,
			  void *data);
/* While muted, the map notifies only the tracker that frees its values. */
void guest_map_mute(struct guest_map *map, int is_muted);

#endif
