/* cmap trackers, and the order in which they are notified. */
#include "sim/world/services/cmap_map.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/wire.h"

#define EVENT_CHANGED 9
#define EVENT_BYTES 336u /* without the two values */

struct cmap_tracker {       /* in the pool */
	uint64_t user_data; /* the client's own handle */
	uint32_t next;
	uint32_t connection;
	uint32_t handle;
	uint32_t changes; /* enum key_change */
	struct {
		uint32_t type, size;
		unsigned char bytes[24];
	} last; /* a polled statistic's previous value */
	char key[KEY_SIZE];
};

static bool is_polled(const struct cmap_tracker *tracker);
static void poll_tracker(struct world *world, uint32_t node, struct cmap_tracker *tracker);

static struct cmap_tracker *tracker_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

uint32_t tracker_add(struct world *world, uint32_t connection, const char *key, uint32_t changes, uint64_t user_data)
{
	uint32_t node = connection_of(world, connection)->node, reference, *link;
	struct cmap_node *map;
	struct cmap_tracker *tracker;

	world_reserve(world, 0, 2 * sizeof *tracker);
	reference = pool_take(world, sizeof *tracker);
	tracker = tracker_at(world, reference);
	map = cmap_node(world, node);
	for (link = &map->trackers; *link && changes & CHANGE_PREFIX;)
		link = &tracker_at(world, *link)->next;
	*tracker = (struct cmap_tracker){.user_data = user_data,
					 .next = *link,
					 .connection = connection,
					 .handle = ++map->last_handle,
					 .changes = changes};
	strncpy(tracker->key, key, sizeof tracker->key - 1);
	*link = reference;
	if (is_polled(tracker))
		poll_tracker(world, node, tracker);
	return tracker->handle;
}

static void unlink_tracker(struct world *world, uint32_t *link)
{
	uint32_t reference = *link;

	*link = tracker_at(world, reference)->next;
	pool_free(world, reference, sizeof(struct cmap_tracker));
}

bool tracker_delete(struct world *world, uint32_t connection, uint32_t handle, uint64_t *user_data)
{
	uint32_t *link = &cmap_node(world, connection_of(world, connection)->node)->trackers;

	for (; *link; link = &tracker_at(world, *link)->next) {
		const struct cmap_tracker *tracker = tracker_at(world, *link);

		if (tracker->connection != connection || tracker->handle != handle)
			continue;
		*user_data = tracker->user_data;
		unlink_tracker(world, link);
		return true;
	}
	return false;
}

void trackers_remove(struct world *world, uint32_t node, uint32_t connection)
{
	uint32_t *link = &cmap_node(world, node)->trackers;

	while (*link) {
		if (connection == NONE || tracker_at(world, *link)->connection == connection)
			unlink_tracker(world, link);
		else
			link = &tracker_at(world, *link)->next;
	}
}

/* ---- events ---- */

static void send_event(struct world *world, const struct cmap_tracker *tracker, const char *key,
		       enum key_change change, struct value before, struct value after)
{
	size_t size = EVENT_BYTES + after.size + before.size;
	unsigned char *bytes = allocate(1, size);

	wire_set_header(bytes, EVENT_CHANGED, size, VQ_OK);
	wire_set_u64(bytes, 24, tracker->user_data);
	wire_set_key(bytes, 32, key);
	wire_set_u32(bytes, 296, change);
	bytes[304] = (unsigned char)after.type;
	bytes[312] = (unsigned char)before.type;
	wire_set_u64(bytes, 320, after.size);
	wire_set_u64(bytes, 328, before.size);
	if (after.size)
		memcpy(bytes + EVENT_BYTES, after.bytes, after.size);
	if (before.size)
		memcpy(bytes + EVENT_BYTES + after.size, before.bytes, before.size);
	connection_send_event(world, tracker->connection, bytes, size);
	free(bytes);
}

static bool tracker_matches(const struct cmap_tracker *tracker, const char *key, size_t length,
			    enum key_change change)
{
	return tracker->changes & (uint32_t)change && strlen(tracker->key) == length &&
	       strncmp(tracker->key, key, length) == 0;
}

/* Notifies the exact or prefix trackers on the first `length` bytes of the key. */
static void notify_matching(struct world *world, uint32_t node, const char *key, size_t length, bool by_prefix,
			    enum key_change change, struct value before, struct value after)
{
	for (uint32_t i = cmap_node(world, node)->trackers; i; i = tracker_at(world, i)->next) {
		const struct cmap_tracker *tracker = tracker_at(world, i);

		if (!(tracker->changes & CHANGE_STATISTICS) && tracker_matches(tracker, key, length, change) &&
		    ((tracker->changes & CHANGE_PREFIX) != 0) == by_prefix)
			send_event(world, tracker, key, change, before, after);
	}
}

bool values_equal(struct value one, struct value other)
{
	return one.type == other.type && one.size == other.size &&
	       (!one.size || memcmp(one.bytes, other.bytes, one.size) == 0);
}

/* Exact trackers first, then prefix trackers from the longest prefix to the shortest. */
void trackers_notify(struct world *world, uint32_t node, const char *key, struct value before, struct value after,
		     enum tracker_match match)
{
	enum key_change change = !after.type ? CHANGE_DELETE : before.type ? CHANGE_MODIFY : CHANGE_ADD;

	if (!cmap_node(world, node)->trackers || values_equal(before, after))
		return;
	if (match & MATCH_EXACT)
		notify_matching(world, node, key, strlen(key), false, change, before, after);
	for (size_t length = strlen(key) + 1; match & MATCH_PREFIX && length-- > 0;)
		notify_matching(world, node, key, length, true, change, before, after);
}

/* ---- statistics ---- */

/* corosync 3.1.7 passes a statistic's current value as both the new and the old one, in every kind of event. */
static void send_statistic(struct world *world, const struct cmap_tracker *tracker, const char *key,
			   enum key_change change, struct value value)
{
	send_event(world, tracker, key, change, value, value);
}

void trackers_notify_stats(struct world *world, uint32_t node, const char *key, enum key_change change,
			   struct value value)
{
	for (uint32_t i = cmap_node(world, node)->trackers; i; i = tracker_at(world, i)->next) {
		const struct cmap_tracker *tracker = tracker_at(world, i);

		if (tracker->changes & CHANGE_STATISTICS && tracker->changes & CHANGE_PREFIX &&
		    tracker->changes & (uint32_t)change && strncmp(key, tracker->key, strlen(tracker->key)) == 0)
			send_statistic(world, tracker, key, change, value);
	}
}

/* A statistic that did not exist at the last poll causes no event. */
static void poll_tracker(struct world *world, uint32_t node, struct cmap_tracker *tracker)
{
	struct cmap_key storage;
	struct value now = stats_get(world, node, tracker->key, &storage),
		     before = {tracker->last.type, tracker->last.size, tracker->last.bytes};

	if (before.type && now.type && !values_equal(before, now))
		send_statistic(world, tracker, tracker->key, CHANGE_MODIFY, now);
	tracker->last.type = now.type;
	tracker->last.size = now.size < sizeof tracker->last.bytes ? now.size : (uint32_t)sizeof tracker->last.bytes;
	if (now.type)
		memcpy(tracker->last.bytes, now.bytes, tracker->last.size);
}

static bool is_polled(const struct cmap_tracker *tracker)
{
	return tracker->changes & CHANGE_STATISTICS && tracker->changes & CHANGE_MODIFY &&
	       !(tracker->changes & CHANGE_PREFIX);
}

bool trackers_poll_stats(struct world *world, uint32_t node)
{
	bool any_polled = false;

	for (uint32_t i = cmap_node(world, node)->trackers; i; i = tracker_at(world, i)->next) {
		if (!is_polled(tracker_at(world, i)))
			continue;
		poll_tracker(world, node, tracker_at(world, i));
		any_polled = true;
	}
	return any_polled;
}
