/* Who is told when keys of a node's map change, and in which order. */
#include "sim/world/services/cmap_map.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/wire.h"

#define EVENT_CHANGED 9
#define EVENT_BYTES 336u /* without both values */

struct track {           /* in the pool */
	uint64_t client; /* the program's number for it */
	uint32_t next;
	uint32_t connection;
	uint32_t number;
	uint32_t changes; /* enum key_change */
	struct {
		uint32_t type, size;
		unsigned char bytes[24];
	} last; /* of a statistic: what it was */
	char key[KEY_ROOM];
};

static bool is_looked_at(const struct track *track);
static void look_at(struct world *world, uint32_t node, struct track *track);

static struct track *track_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

uint32_t track_add(struct world *world, uint32_t connection, const char *key, uint32_t changes, uint64_t client)
{
	uint32_t node = connection_of(world, connection)->node, reference;
	struct cmap_node *map;
	struct track *track;

	world_reserve(world, 0, 2 * sizeof *track);
	reference = pool_take(world, sizeof *track);
	track = track_at(world, reference);
	map = cmap_node(world, node);
	*track = (struct track){.client = client,
				.next = map->tracks,
				.connection = connection,
				.number = ++map->numbers,
				.changes = changes};
	strncpy(track->key, key, sizeof track->key - 1);
	map->tracks = reference;
	if (is_looked_at(track))
		look_at(world, node, track);
	return track->number;
}

static void take_out(struct world *world, uint32_t *place)
{
	uint32_t reference = *place;

	*place = track_at(world, reference)->next;
	pool_free(world, reference, sizeof(struct track));
}

bool track_delete(struct world *world, uint32_t connection, uint32_t number, uint64_t *client)
{
	uint32_t *place = &cmap_node(world, connection_of(world, connection)->node)->tracks;

	for (; *place; place = &track_at(world, *place)->next) {
		const struct track *track = track_at(world, *place);

		if (track->connection != connection || track->number != number)
			continue;
		*client = track->client;
		take_out(world, place);
		return true;
	}
	return false;
}

void tracks_forget(struct world *world, uint32_t node, uint32_t connection)
{
	uint32_t *place = &cmap_node(world, node)->tracks;

	while (*place) {
		if (connection == NONE || track_at(world, *place)->connection == connection)
			take_out(world, place);
		else
			place = &track_at(world, *place)->next;
	}
}

/* ---- events ---- */

static void tell_track(struct world *world, const struct track *track, const char *key, enum key_change change,
		       struct value before, struct value after)
{
	size_t size = EVENT_BYTES + after.size + before.size;
	unsigned char *bytes = allocate(1, size);

	wire_set_header(bytes, EVENT_CHANGED, size, VQ_OK);
	wire_set_u64(bytes, 24, track->client);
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
	connection_tell(world, track->connection, bytes, size);
	free(bytes);
}

static bool track_follows(const struct track *track, const char *key, size_t length, enum key_change change)
{
	return track->changes & (uint32_t)change && strlen(track->key) == length &&
	       strncmp(track->key, key, length) == 0;
}

/* Of those of one beginning the newest first. below: those that follow longer keys, too. */
static void tell_some(struct world *world, uint32_t node, const char *key, size_t length, bool below,
		      enum key_change change, struct value before, struct value after)
{
	for (uint32_t i = cmap_node(world, node)->tracks; i; i = track_at(world, i)->next) {
		const struct track *track = track_at(world, i);

		if (!(track->changes & CHANGE_STATISTICS) && track_follows(track, key, length, change) &&
		    ((track->changes & CHANGE_BELOW) != 0) == below)
			tell_track(world, track, key, change, before, after);
	}
}

bool values_equal(struct value one, struct value other)
{
	return one.type == other.type && one.size == other.size &&
	       (!one.size || memcmp(one.bytes, other.bytes, one.size) == 0);
}

/* Those of the key alone first, then those of ever shorter beginnings. */
void tracks_tell(struct world *world, uint32_t node, const char *key, struct value before, struct value after,
		 enum followers who)
{
	enum key_change change = !after.type ? CHANGE_DELETE : before.type ? CHANGE_MODIFY : CHANGE_ADD;

	if (!cmap_node(world, node)->tracks || values_equal(before, after))
		return;
	if (who & OF_KEY)
		tell_some(world, node, key, strlen(key), false, change, before, after);
	for (size_t length = strlen(key) + 1; who & OF_BEGINNINGS && length-- > 0;)
		tell_some(world, node, key, length, true, change, before, after);
}

/* ---- statistics ---- */

void tracks_tell_stats(struct world *world, uint32_t node, const char *key, struct value before, struct value after)
{
	enum key_change change = after.type ? CHANGE_ADD : CHANGE_DELETE;

	for (uint32_t i = cmap_node(world, node)->tracks; i; i = track_at(world, i)->next) {
		const struct track *track = track_at(world, i);

		if (track->changes & CHANGE_STATISTICS && track->changes & CHANGE_BELOW &&
		    track->changes & (uint32_t)change && strncmp(key, track->key, strlen(track->key)) == 0)
			tell_track(world, track, key, change, before, after);
	}
}

/* What was not there at the last look is not told. */
static void look_at(struct world *world, uint32_t node, struct track *track)
{
	struct own_key room;
	struct value now = stats_get(world, node, track->key, &room),
		     before = {track->last.type, track->last.size, track->last.bytes};

	if (before.type && now.type && !values_equal(before, now))
		tell_track(world, track, track->key, CHANGE_MODIFY, before, now);
	track->last.type = now.type;
	track->last.size = now.size < sizeof track->last.bytes ? now.size : (uint32_t)sizeof track->last.bytes;
	if (now.type)
		memcpy(track->last.bytes, now.bytes, track->last.size);
}

static bool is_looked_at(const struct track *track)
{
	return track->changes & CHANGE_STATISTICS && track->changes & CHANGE_MODIFY &&
	       !(track->changes & CHANGE_BELOW);
}

bool tracks_look_at_stats(struct world *world, uint32_t node)
{
	bool follows_one = false;

	for (uint32_t i = cmap_node(world, node)->tracks; i; i = track_at(world, i)->next) {
		if (!is_looked_at(track_at(world, i)))
			continue;
		look_at(world, node, track_at(world, i));
		follows_one = true;
	}
	return follows_one;
}
