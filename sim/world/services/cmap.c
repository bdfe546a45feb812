/* The cmap service (libcmap): requests, iterators, and the events that update the daemon's keys. */
#include "sim/world/services/cmap_map.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/network_address.h"
#include "sim/world/services/cmap_iterators.h"
#include "sim/world/services/wire.h"
#include "sim/world/quorum_service.h"

enum cmap_request_id { SET, DELETE, GET, ADJUST, ITERATE, NEXT, END, TRACK, UNTRACK, CHOOSE_MAP, REQUEST_COUNT };

#define RESPONSE_CHOOSE_MAP 10
#define VALUE_AT 40u /* offset in the response to GET */
#define RESPONSE_MAX (1u << 20)

/* ---- setting keys ---- */

static bool is_valid_name(const char *key)
{
	if (strlen(key) < 3)
		return false;
	for (; *key; key++)
		if (!isalnum((unsigned char)*key) && !strchr("._-/:", *key))
			return false;
	return true;
}

/* 0 for types of variable size. */
static uint32_t size_of(uint32_t type)
{
	static const uint8_t sizes[] = {[VALUE_I8] = 1,    [VALUE_U8] = 1,     [VALUE_I16] = 2,  [VALUE_U16] = 2,
					[VALUE_I32] = 4,   [VALUE_U32] = 4,    [VALUE_I64] = 8,  [VALUE_U64] = 8,
					[VALUE_FLOAT] = 4, [VALUE_DOUBLE] = 8, [VALUE_TEXT] = 0, [VALUE_BYTES] = 0};

	return sizes[type];
}

/* Validates type and size. A string may lack its final NUL; the request's padding supplies one. */
static bool normalize_value(struct value *value)
{
	size_t length;

	if (value->type == 0 || value->type > VALUE_BYTES ||
	    (size_of(value->type) && size_of(value->type) != value->size))
		return false;
	if (value->type != VALUE_TEXT)
		return true;
	length = strnlen(value->bytes, value->size);
	if (length + 1 < value->size)
		return false;
	value->size = (uint32_t)length + 1;
	return true;
}

static int clear_stats(struct world *world, uint32_t node, const char *key)
{
	if (strncmp(key, "stats.clear.", 12) != 0)
		return VQ_ERR_ACCESS;
	stats_clear(world, node, key);
	return VQ_OK;
}

static int set_key(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	uint32_t node = connection_of(world, connection)->node;
	uint64_t value_size = wire_u64(bytes, 280);
	struct value value = {.type = bytes[288], .size = (uint32_t)value_size, .bytes = bytes + 296};
	char key[KEY_SIZE];

	wire_key(bytes, 16, key);
	if (uses_stats_map(world, connection))
		return clear_stats(world, node, key);
	if (cmap_is_read_only(key))
		return VQ_ERR_ACCESS;
	if (size < 296 || value_size > size - 296 || !normalize_value(&value))
		return VQ_ERR_INVALID_PARAM;
	if (!is_valid_name(key))
		return VQ_ERR_NAME_TOO_LONG;
	cmap_change(world, node, key, value);
	return VQ_OK;
}

static int delete_key(struct world *world, uint32_t connection, const char *key)
{
	uint32_t node = connection_of(world, connection)->node;

	if (uses_stats_map(world, connection) || cmap_is_read_only(key))
		return VQ_ERR_ACCESS;
	if (!map_get(world, node, key).type)
		return VQ_ERR_NOT_EXIST;
	if (!iterators_defer_delete(world, node, key))
		cmap_change(world, node, key, (struct value){0});
	return VQ_OK;
}

static int adjust(struct world *world, uint32_t connection, const char *key, int32_t step)
{
	uint32_t node = connection_of(world, connection)->node;
	struct value value = map_get(world, node, key);
	uint64_t handle = 0;

	if (uses_stats_map(world, connection) || cmap_is_read_only(key))
		return VQ_ERR_ACCESS;
	if (!value.type)
		return VQ_ERR_NOT_EXIST;
	if (value.type > VALUE_U64)
		return VQ_ERR_INVALID_PARAM;
#if __BYTE_ORDER__ == __ORDER_BIG_ENDIAN__
	memcpy((char *)&handle + sizeof handle - value.size, value.bytes, value.size);
	handle += (uint64_t)(int64_t)step;
	value.bytes = (char *)&handle + sizeof handle - value.size;
#else
	memcpy(&handle, value.bytes, value.size);
	handle += (uint64_t)(int64_t)step;
	value.bytes = &handle;
#endif
	cmap_change(world, node, key, value);
	return VQ_OK;
}

/* ---- reading keys ---- */

static void respond_get(struct world *world, uint32_t connection, const char *key, uint64_t buffer_size)
{
	uint32_t node = connection_of(world, connection)->node;
	struct cmap_key statistic;
	struct value value = uses_stats_map(world, connection) ? stats_get(world, node, key, &statistic)
							       : map_get(world, node, key);
	size_t size = VALUE_AT;
	int error = VQ_OK;
	unsigned char *bytes;

	if (!value.type)
		error = VQ_ERR_NOT_EXIST;
	else if (buffer_size && (buffer_size < value.size || buffer_size > RESPONSE_MAX - VALUE_AT))
		error = VQ_ERR_INVALID_PARAM;
	else
		size += buffer_size;
	bytes = allocate(1, size);
	wire_set_header(bytes, GET, size, error);
	if (error == VQ_OK) {
		wire_set_u64(bytes, 24, value.size);
		bytes[32] = (unsigned char)value.type;
		if (buffer_size && value.size)
			memcpy(bytes + VALUE_AT, value.bytes, value.size);
	}
	connection_respond(world, connection, bytes, size);
	free(bytes);
}

static void respond_next(struct world *world, uint32_t connection, uint64_t handle)
{
	unsigned char bytes[304] = {0};
	char key[KEY_SIZE];
	struct value value;
	const int error = iterator_next(world, connection, handle, key, &value);

	wire_set_header(bytes, NEXT, sizeof bytes, error);
	if (error == VQ_OK) {
		wire_set_key(bytes, 24, key);
		wire_set_u64(bytes, 288, value.size);
		bytes[296] = (unsigned char)value.type;
	}
	connection_respond(world, connection, bytes, sizeof bytes);
}

/* ---- requests ---- */

/* The daemon polls tracked statistics every 1.5 s, counted from its start. */
#define STATS_POLL_NS (1500 * SCENARIO_MS)

enum cmap_event_code { EVENT_REFRESH, EVENT_POLL_STATS };

static void schedule_stats_poll(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);
	uint64_t age_ns = state_of(world)->now_ns - map->start_ns;

	if (map->stats_poll_pending)
		return;
	map->stats_poll_pending = 1;
	service_event(world, SERVICE_CMAP, node, map->start_ns + (age_ns / STATS_POLL_NS + 1) * STATS_POLL_NS, true,
		      EVENT_POLL_STATS);
}

static void respond_track(struct world *world, uint32_t connection, const char *key, const unsigned char *bytes)
{
	uint32_t changes = wire_u32(bytes, 280);

	if (changes & ~(uint32_t)(CHANGE_DELETE | CHANGE_MODIFY | CHANGE_ADD | CHANGE_PREFIX)) {
		connection_respond_u64(world, connection, TRACK, VQ_ERR_INVALID_PARAM, 0);
		return;
	}
	if (uses_stats_map(world, connection))
		changes |= CHANGE_STATISTICS;
	connection_respond_u64(world, connection, TRACK, VQ_OK,
			       tracker_add(world, connection, key, changes, wire_u64(bytes, 288)));
	if (changes & CHANGE_STATISTICS)
		schedule_stats_poll(world, connection_of(world, connection)->node);
}

static void respond_untrack(struct world *world, uint32_t connection, uint64_t handle)
{
	uint64_t user_data = 0;
	bool found = handle <= UINT32_MAX && tracker_delete(world, connection, (uint32_t)handle, &user_data);

	connection_respond_u64(world, connection, UNTRACK, found ? VQ_OK : VQ_ERR_BAD_HANDLE, user_data);
}

static void choose_map(struct world *world, uint32_t connection, uint32_t map)
{
	if (map <= 1)
		use_stats_map(world, connection, map == 1);
	connection_respond_status(world, connection, RESPONSE_CHOOSE_MAP, map <= 1 ? VQ_OK : VQ_ERR_NOT_EXIST);
}

void cmap_describe_request(const unsigned char *bytes, struct request_event *request)
{
	const uint32_t id = wire_u32(bytes, 0);
	char key[KEY_SIZE];

	wire_key(bytes, WIRE_REQUEST_SIZE, key);
	request->opens_statistics = id == CHOOSE_MAP && wire_u32(bytes, WIRE_REQUEST_SIZE) == 1;
	request->forces_gather = id == SET && strcmp(key, "runtime.force_gather") == 0;
	if (strcmp(request->function, "cmap_get") == 0 || strcmp(request->function, "cmap_iter_init") == 0)
		request->reads_live_key = !*key || strncmp(key, "runtime", strlen("runtime")) == 0 ||
					  strncmp(key, "stats", strlen("stats")) == 0;
}

static void cmap_request(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	uint32_t id = wire_u32(bytes, 0);
	char key[KEY_SIZE];

	wire_key(bytes, 16, key);
	cmap_refresh(world, connection_of(world, connection)->node);
	switch ((enum cmap_request_id)id) {
	case SET:
		connection_respond_status(world, connection, SET, set_key(world, connection, bytes, size));
		break;
	case DELETE:
		connection_respond_status(world, connection, DELETE, delete_key(world, connection, key));
		break;
	case GET:
		respond_get(world, connection, key, wire_u64(bytes, 280));
		break;
	case ADJUST:
		connection_respond_status(world, connection, ADJUST,
					  adjust(world, connection, key, (int32_t)wire_u32(bytes, 280)));
		break;
	case ITERATE:
		connection_respond_u64(world, connection, ITERATE, VQ_OK, iterator_open(world, connection, key));
		break;
	case NEXT:
		respond_next(world, connection, wire_u64(bytes, 16));
		break;
	case END:
		connection_respond_status(world, connection, END,
					  iterator_close(world, connection, wire_u64(bytes, 16)));
		break;
	case TRACK:
		respond_track(world, connection, key, bytes);
		break;
	case UNTRACK:
		respond_untrack(world, connection, wire_u64(bytes, 16));
		break;
	default:
		choose_map(world, connection, wire_u32(bytes, 16));
	}
}

static void cmap_close(struct world *world, uint32_t connection)
{
	trackers_remove(world, connection_of(world, connection)->node, connection);
	iterators_close(world, connection);
}

/* ---- changes to the daemon's keys ---- */

static size_t node_bytes(const struct world *world)
{
	return sizeof(struct cmap_node) + cmap_joins_count(world) * sizeof(uint32_t) +
	       (size_t)world->node_count * network_links(world->scenario) * sizeof(struct cmap_link);
}

uint32_t *cmap_joins(const struct world *world, uint32_t node)
{
	return (uint32_t *)(void *)(cmap_node(world, node) + 1);
}

/* Trackers need a prompt refresh. Without any, the next request refreshes the map. */
static void schedule_refresh(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);

	if (!map->trackers || map->refresh_pending)
		return;
	map->refresh_pending = 1;
	service_event(world, SERVICE_CMAP, node, state_of(world)->now_ns, false, EVENT_REFRESH);
}

static void cmap_event(struct world *world, uint32_t node, uint32_t code)
{
	if (code == EVENT_REFRESH) {
		cmap_node(world, node)->refresh_pending = 0;
		cmap_refresh(world, node);
		return;
	}
	cmap_node(world, node)->stats_poll_pending = 0;
	if (trackers_poll_stats(world, node))
		schedule_stats_poll(world, node);
}

static bool is_member(const struct world *world, uint32_t node, uint32_t other)
{
	const struct ring_state *ring = ring_of(world, node_of(world, node)->ring);

	for (uint32_t i = 0; i < ring->member_count; i++)
		if (ring_members(world, node_of(world, node)->ring)[i] == other)
			return true;
	return false;
}

/* Runs when totem installs a ring, before the sync. */
static void count_joins(struct world *world, uint32_t node)
{
	uint32_t *joins = cmap_joins(world, node);

	for (uint32_t i = 0; i < world->node_count; i++) {
		if (!is_member(world, node, i))
			joins[i] &= ~1u;
		else if (!(joins[i] & 1))
			joins[i] += 3;
		else if (i != node && !quorum_has_same_previous_ring(world, node, i))
			joins[i] += 2;
		if (joins[i] & 1)
			cmap_link_joins(world, node, i);
	}
}

/* Whether a member has left without a clean shutdown. */
static bool has_failed_member(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++)
		if (quorum_lists(world, node, QUORUM_LEFT, i) && node_of(world, i)->leaving != LEFT)
			return true;
	return false;
}

static void cmap_sync(struct world *world, enum sync_news change, uint32_t node)
{
	if (change == SYNC_BEGINS) {
		cmap_node(world, node)->rings++;
		cmap_node(world, node)->gathers++;
		if (has_failed_member(world, node)) {
			cmap_node(world, node)->token_losses++;
			cmap_node(world, node)->gathers++;
		}
		count_joins(world, node);
	}
	schedule_refresh(world, node);
}

static void cmap_primary(struct world *world, uint32_t node, bool)
{
	schedule_refresh(world, node);
}

static void destroy_map(struct world *world, uint32_t node)
{
	EACH_CONNECTION(i, world, SERVICE_CMAP, node)
		iterators_free(world, i);
	trackers_remove(world, node, NONE);
	map_clear(world, node);
	memset(cmap_node(world, node), 0, node_bytes(world));
}

const struct totem *cmap_totem(const struct world *world, uint32_t node)
{
	return cmap_node(world, node)->has_totem ? &cmap_node(world, node)->totem : NULL;
}

static void init_map(struct world *world, uint32_t node)
{
	cmap_node(world, node)->config = node_of(world, node)->running_config;
	cmap_node(world, node)->ping_token_ms = (uint32_t)daemon_times(world, node).token_ms;
	cmap_node(world, node)->start_ns = state_of(world)->now_ns;
	cmap_node(world, node)->gathers = 1;
	cmap_links_init(world, node);
}

static void cmap_node_event(struct world *world, enum node_news change, uint32_t node)
{
	if (change == NODE_DIES || change == NODE_LOSES_POWER)
		destroy_map(world, node);
	else if (change == NODE_BOOTS)
		init_map(world, node);
	else
		schedule_refresh(world, node);
}

static void cmap_reach(struct world *world, uint32_t node)
{
	cmap_links_update(world, node);
}

/* An unfilled map must record each reload at once. Otherwise the next refresh picks up the change. */
static void cmap_core(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);
	bool has_reloaded =
		map->config != node_of(world, node)->running_config || map->map_flags != node_of(world, node)->map;

	if (has_reloaded && !map->is_filled)
		cmap_reloaded(world, node);
	else
		schedule_refresh(world, node);
}

const struct service_kind service_cmap = {
	.request_count = REQUEST_COUNT,
	.waits_for_sync = true,
	.close = cmap_close,
	.request = cmap_request,
	.node_bytes = node_bytes,
	.event = cmap_event,
	.node_event = cmap_node_event,
	.sync = cmap_sync,
	.primary = cmap_primary,
	.core_changed = cmap_core,
	.reach_changed = cmap_reach,
};
