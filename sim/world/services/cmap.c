/* The configuration map as libcmap meets it: requests, iterations, and when the daemon looks after its own keys. */
#include "sim/world/services/cmap_map.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/wire.h"
#include "sim/world/quorum_service.h"

enum cmap_request_id { SET, DELETE, GET, ADJUST, ITERATE, NEXT, END, TRACK, UNTRACK, CHOOSE_MAP, REQUEST_COUNT };

#define ANSWER_CHOOSE_MAP 10
#define VALUE_AT 40u          /* in the answer to GET */
#define VALUE_MOST (1u << 20) /* what no answer is larger than */
#define ERR_NO_MORE_KEYS 27   /* cs_error_t */

struct cmap_iteration { /* in the pool */
	uint32_t next;
	uint32_t number;
	char prefix[KEY_ROOM], last[KEY_ROOM];
};

/* ---- what a connection keeps: its iterations, and whether it looks at the statistics ---- */

static uint32_t iterations_of(const struct world *world, uint32_t connection)
{
	return connection_of(world, connection)->own >> 1;
}

static bool asks_statistics(const struct world *world, uint32_t connection)
{
	return connection_of(world, connection)->own & 1;
}

static void set_own(struct world *world, uint32_t connection, uint32_t iterations, bool statistics)
{
	connection_of(world, connection)->own = iterations << 1 | statistics;
}

static struct cmap_iteration *iteration_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

static void free_iterations(struct world *world, uint32_t connection)
{
	for (uint32_t i = iterations_of(world, connection), next; i; i = next) {
		next = iteration_at(world, i)->next;
		pool_free(world, i, sizeof(struct cmap_iteration));
	}
	set_own(world, connection, 0, false);
}

/* ---- setting keys ---- */

static bool is_name(const char *key)
{
	if (strlen(key) < 3)
		return false;
	for (; *key; key++)
		if (!isalnum((unsigned char)*key) && !strchr("._-/:", *key))
			return false;
	return true;
}

/* 0: of a type that may have any. */
static uint32_t size_of(uint32_t type)
{
	static const uint8_t sizes[] = {[VALUE_I8] = 1,    [VALUE_U8] = 1,     [VALUE_I16] = 2,  [VALUE_U16] = 2,
					[VALUE_I32] = 4,   [VALUE_U32] = 4,    [VALUE_I64] = 8,  [VALUE_U64] = 8,
					[VALUE_FLOAT] = 4, [VALUE_DOUBLE] = 8, [VALUE_TEXT] = 0, [VALUE_BYTES] = 0};

	return sizes[type];
}

/* A text may come without its final zero, which has room behind it. */
static bool value_complete(struct value *value)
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

static int clear_key(struct world *world, uint32_t node, const char *key)
{
	if (strncmp(key, "stats.clear.", 12) != 0)
		return VQ_ERR_ACCESS;
	stats_clear(world, node, key);
	return VQ_OK;
}

static int set_as_asked(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	uint32_t node = connection_of(world, connection)->node;
	uint64_t value_size = wire_u64(bytes, 280);
	struct value value = {.type = bytes[288], .size = (uint32_t)value_size, .bytes = bytes + 296};
	char key[KEY_ROOM];

	wire_key(bytes, 16, key);
	if (asks_statistics(world, connection))
		return clear_key(world, node, key);
	if (cmap_is_read_only(key))
		return VQ_ERR_ACCESS;
	if (!is_name(key))
		return VQ_ERR_NAME_TOO_LONG;
	if (size < 296 || value_size > size - 296 || !value_complete(&value))
		return VQ_ERR_INVALID_PARAM;
	cmap_change(world, node, key, value);
	return VQ_OK;
}

static int delete (struct world *world, uint32_t connection, const char *key)
{
	uint32_t node = connection_of(world, connection)->node;

	if (asks_statistics(world, connection) || cmap_is_read_only(key))
		return VQ_ERR_ACCESS;
	if (!map_get(world, node, key).type)
		return VQ_ERR_NOT_EXIST;
	cmap_change(world, node, key, (struct value){0});
	return VQ_OK;
}

static int adjust(struct world *world, uint32_t connection, const char *key, int32_t step)
{
	uint32_t node = connection_of(world, connection)->node;
	struct value value = map_get(world, node, key);
	uint64_t number = 0;

	if (asks_statistics(world, connection) || cmap_is_read_only(key))
		return VQ_ERR_ACCESS;
	if (!value.type)
		return VQ_ERR_NOT_EXIST;
	if (value.type > VALUE_U64)
		return VQ_ERR_INVALID_PARAM;
#if __BYTE_ORDER__ == __ORDER_BIG_ENDIAN__
	memcpy((char *)&number + sizeof number - value.size, value.bytes, value.size);
	number += (uint64_t)(int64_t)step;
	value.bytes = (char *)&number + sizeof number - value.size;
#else
	memcpy(&number, value.bytes, value.size);
	number += (uint64_t)(int64_t)step;
	value.bytes = &number;
#endif
	cmap_change(world, node, key, value);
	return VQ_OK;
}

/* ---- asking for them ---- */

static void answer_get(struct world *world, uint32_t connection, const char *key, uint64_t room)
{
	uint32_t node = connection_of(world, connection)->node;
	struct own_key statistic;
	struct value value = asks_statistics(world, connection) ? stats_get(world, node, key, &statistic)
								: map_get(world, node, key);
	size_t size = VALUE_AT;
	int error = VQ_OK;
	unsigned char *bytes;

	if (!value.type)
		error = VQ_ERR_NOT_EXIST;
	else if (room && (room < value.size || room > VALUE_MOST - VALUE_AT))
		error = VQ_ERR_INVALID_PARAM;
	else
		size += room;
	bytes = allocate(1, size);
	wire_set_header(bytes, GET, size, error);
	if (error == VQ_OK) {
		wire_set_u64(bytes, 24, value.size);
		bytes[32] = (unsigned char)value.type;
		if (room && value.size)
			memcpy(bytes + VALUE_AT, value.bytes, value.size);
	}
	connection_answer(world, connection, bytes, size);
	free(bytes);
}

static void answer_number(struct world *world, uint32_t connection, enum cmap_request_id id, int error,
			  uint64_t number)
{
	unsigned char bytes[32] = {0};

	wire_set_header(bytes, id, sizeof bytes, error);
	wire_set_u64(bytes, 24, number);
	connection_answer(world, connection, bytes, sizeof bytes);
}

/* ---- iterations ---- */

static void iterate(struct world *world, uint32_t connection, const char *prefix)
{
	struct cmap_iteration *iteration;
	uint32_t reference;

	world_reserve(world, 0, 2 * sizeof *iteration);
	reference = pool_take(world, sizeof *iteration);
	iteration = iteration_at(world, reference);
	iteration->next = iterations_of(world, connection);
	iteration->number = ++cmap_node(world, connection_of(world, connection)->node)->numbers;
	strcpy(iteration->prefix, prefix);
	set_own(world, connection, reference, asks_statistics(world, connection));
	answer_number(world, connection, ITERATE, VQ_OK, iteration->number);
}

/* Its reference; 0: the connection has none of that number. before: the one that refers to it, 0: none. */
static uint32_t find_iteration(const struct world *world, uint32_t connection, uint64_t number, uint32_t *before)
{
	uint32_t reference = iterations_of(world, connection);

	*before = 0;
	while (reference && iteration_at(world, reference)->number != number) {
		*before = reference;
		reference = iteration_at(world, reference)->next;
	}
	return reference;
}

static bool next_key(const struct world *world, uint32_t connection, const struct cmap_iteration *iteration,
		     char key[KEY_ROOM], struct value *value)
{
	uint32_t node = connection_of(world, connection)->node;
	struct own_key statistic;

	if (!asks_statistics(world, connection))
		return map_next(world, node, iteration->last, iteration->prefix, key, value);
	if (!stats_next(world, node, iteration->last, iteration->prefix, &statistic))
		return false;
	strcpy(key, statistic.name);
	*value = (struct value){.type = statistic.type, .size = statistic.size};
	return true;
}

/* By the name of the last key: others may come and go meanwhile. */
static void answer_next(struct world *world, uint32_t connection, uint64_t number)
{
	uint32_t before, reference = find_iteration(world, connection, number, &before);
	struct cmap_iteration *iteration = reference ? iteration_at(world, reference) : NULL;
	unsigned char bytes[304] = {0};
	char key[KEY_ROOM];
	struct value value;
	int error = VQ_OK;

	if (!iteration)
		error = VQ_ERR_BAD_HANDLE;
	else if (!next_key(world, connection, iteration, key, &value))
		error = ERR_NO_MORE_KEYS;
	wire_set_header(bytes, NEXT, sizeof bytes, error);
	if (error == VQ_OK) {
		strcpy(iteration->last, key);
		wire_set_key(bytes, 24, key);
		wire_set_u64(bytes, 288, value.size);
		bytes[296] = (unsigned char)value.type;
	}
	connection_answer(world, connection, bytes, sizeof bytes);
}

static int end_iteration(struct world *world, uint32_t connection, uint64_t number)
{
	uint32_t before, reference = find_iteration(world, connection, number, &before);
	uint32_t next;

	if (!reference)
		return VQ_ERR_BAD_HANDLE;
	next = iteration_at(world, reference)->next;
	if (before)
		iteration_at(world, before)->next = next;
	else
		set_own(world, connection, next, asks_statistics(world, connection));
	pool_free(world, reference, sizeof(struct cmap_iteration));
	return VQ_OK;
}

/* ---- requests ---- */

/* The daemon looks at statistics that somebody follows each 1.5 s, counted from its start. */
#define TICK_NS (1500 * SCENARIO_MS)

enum later { LATER_LOOKS, LATER_TICKS };

static void tick_later(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);
	uint64_t age_ns = state_of(world)->now_ns - map->began_ns;

	if (map->ticks)
		return;
	map->ticks = 1;
	service_event(world, SERVICE_CMAP, node, map->began_ns + (age_ns / TICK_NS + 1) * TICK_NS, true, LATER_TICKS);
}

static void answer_track(struct world *world, uint32_t connection, const char *key, const unsigned char *bytes)
{
	uint32_t changes = wire_u32(bytes, 280) & (CHANGE_DELETE | CHANGE_MODIFY | CHANGE_ADD | CHANGE_BELOW);

	if (asks_statistics(world, connection))
		changes |= CHANGE_STATISTICS;
	answer_number(world, connection, TRACK, VQ_OK,
		      track_add(world, connection, key, changes, wire_u64(bytes, 288)));
	if (changes & CHANGE_STATISTICS)
		tick_later(world, connection_of(world, connection)->node);
}

static void answer_untrack(struct world *world, uint32_t connection, uint64_t number)
{
	uint64_t client = 0;
	bool is_there = number <= UINT32_MAX && track_delete(world, connection, (uint32_t)number, &client);

	answer_number(world, connection, UNTRACK, is_there ? VQ_OK : VQ_ERR_BAD_HANDLE, client);
}

static void choose_map(struct world *world, uint32_t connection, uint32_t map)
{
	if (map <= 1)
		set_own(world, connection, iterations_of(world, connection), map == 1);
	connection_answer_status(world, connection, ANSWER_CHOOSE_MAP, map <= 1 ? VQ_OK : VQ_ERR_NOT_EXIST);
}

static void cmap_request(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	uint32_t id = wire_u32(bytes, 0);
	char key[KEY_ROOM];

	wire_key(bytes, 16, key);
	cmap_look(world, connection_of(world, connection)->node);
	switch ((enum cmap_request_id)id) {
	case SET:
		connection_answer_status(world, connection, SET, set_as_asked(world, connection, bytes, size));
		break;
	case DELETE:
		connection_answer_status(world, connection, DELETE, delete (world, connection, key));
		break;
	case GET:
		answer_get(world, connection, key, wire_u64(bytes, 280));
		break;
	case ADJUST:
		connection_answer_status(world, connection, ADJUST,
					 adjust(world, connection, key, (int32_t)wire_u32(bytes, 280)));
		break;
	case ITERATE:
		iterate(world, connection, key);
		break;
	case NEXT:
		answer_next(world, connection, wire_u64(bytes, 16));
		break;
	case END:
		connection_answer_status(world, connection, END,
					 end_iteration(world, connection, wire_u64(bytes, 16)));
		break;
	case TRACK:
		answer_track(world, connection, key, bytes);
		break;
	case UNTRACK:
		answer_untrack(world, connection, wire_u64(bytes, 16));
		break;
	default:
		choose_map(world, connection, wire_u32(bytes, 16));
	}
}

static void cmap_close(struct world *world, uint32_t connection)
{
	free_iterations(world, connection);
	tracks_forget(world, connection_of(world, connection)->node, connection);
}

/* ---- the daemon's own keys change ---- */

static size_t node_bytes(const struct world *world)
{
	return sizeof(struct cmap_node) + world->node_count * (sizeof(struct cmap_link) + sizeof(uint32_t));
}

uint32_t *cmap_joins(const struct world *world, uint32_t node)
{
	return (uint32_t *)(void *)((struct cmap_link *)(void *)(cmap_node(world, node) + 1) + world->node_count);
}

/* Who follows keys is told soon; the others see when they ask. */
static void look_soon(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);

	if (!map->tracks || map->looks)
		return;
	map->looks = 1;
	service_event(world, SERVICE_CMAP, node, state_of(world)->now_ns, false, LATER_LOOKS);
}

static void cmap_event(struct world *world, uint32_t node, uint32_t what)
{
	if (what == LATER_LOOKS) {
		cmap_node(world, node)->looks = 0;
		cmap_look(world, node);
		return;
	}
	cmap_node(world, node)->ticks = 0;
	if (tracks_look_at_stats(world, node))
		tick_later(world, node);
}

static bool is_member(const struct world *world, uint32_t node, uint32_t other)
{
	const struct ring_state *ring = ring_of(world, node_of(world, node)->ring);

	for (uint32_t i = 0; i < ring->member_count; i++)
		if (ring_members(world, node_of(world, node)->ring)[i] == other)
			return true;
	return false;
}

/* As totem tells of a ring, before any sync. */
static void count_joins(struct world *world, uint32_t node)
{
	uint32_t *joins = cmap_joins(world, node);

	for (uint32_t i = 0; i < world->node_count; i++) {
		if (!is_member(world, node, i))
			joins[i] &= ~1u;
		else if (!(joins[i] & 1))
			joins[i] += 3;
		if (joins[i] & 1)
			cmap_link_joins(world, node, i);
	}
}

/* Has a member gone without a word? */
static bool has_lost_some(const struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->node_count; i++)
		if (quorum_lists(world, node, QUORUM_LEFT, i) && node_of(world, i)->leaving != LEFT)
			return true;
	return false;
}

static void cmap_sync(struct world *world, enum sync_news news, uint32_t node)
{
	if (news == SYNC_BEGINS) {
		cmap_node(world, node)->rings++;
		cmap_node(world, node)->gathers++;
		if (has_lost_some(world, node)) {
			cmap_node(world, node)->losses++;
			cmap_node(world, node)->gathers++;
		}
		count_joins(world, node);
	}
	look_soon(world, node);
}

static void cmap_primary(struct world *world, uint32_t node, bool quorate)
{
	(void)quorate;
	look_soon(world, node);
}

static void forget_map(struct world *world, uint32_t node)
{
	for (uint32_t i = connection_next(world, SERVICE_CMAP, node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_CMAP, node, i))
		free_iterations(world, i);
	tracks_forget(world, node, NONE);
	map_forget(world, node);
	memset(cmap_node(world, node), 0, node_bytes(world));
}

const struct totem *cmap_totem(const struct world *world, uint32_t node)
{
	return cmap_node(world, node)->has_totem ? &cmap_node(world, node)->totem : NULL;
}

static void begin_map(struct world *world, uint32_t node)
{
	cmap_node(world, node)->config = node_of(world, node)->running_config;
	cmap_node(world, node)->ping_token_ms = (uint32_t)daemon_times(world, node).token_ms;
	cmap_node(world, node)->began_ns = state_of(world)->now_ns;
	cmap_node(world, node)->gathers = 1;
	cmap_links_begin(world, node);
}

static void cmap_hears(struct world *world, enum node_news news, uint32_t node)
{
	if (news == NODE_DIES || news == NODE_LOSES_POWER)
		forget_map(world, node);
	else if (news == NODE_BOOTS)
		begin_map(world, node);
	else
		look_soon(world, node);
}

static void cmap_reach(struct world *world, uint32_t node)
{
	cmap_links_reach(world, node);
}

/* A reload shows at once, what votequorum shows to those that follow it. */
static void cmap_core(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);
	bool has_read =
		map->config != node_of(world, node)->running_config || map->refused != node_of(world, node)->map;

	if (has_read && !map->is_filled)
		cmap_reloaded(world, node);
	else
		look_soon(world, node);
}

const struct service_kind service_cmap = {
	.request_count = REQUEST_COUNT,
	.waits_for_sync = true,
	.close = cmap_close,
	.request = cmap_request,
	.node_bytes = node_bytes,
	.event = cmap_event,
	.hear = cmap_hears,
	.sync = cmap_sync,
	.primary = cmap_primary,
	.core = cmap_core,
	.reach = cmap_reach,
};
