/* cfg as libcfg meets it: addresses and links, and what an administrator asks of daemons: end, reload, kill another. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_map.h"
#include "sim/world/services/wire.h"
#include "sim/world/quorum_service.h"

enum cfg_request_id {
	RING_STATUS,
	REENABLE, /* of corosync 2 */
	KILL,
	SHUTDOWN,
	REPLY_TO_SHUTDOWN,
	ADDRESSES,
	LOCAL,
	RELOAD,
	REOPEN_LOGS,
	NODE_STATUS,
	TRACKSTART,
	TRACKSTOP,
	REQUEST_COUNT
};

static const uint32_t answer_ids[REQUEST_COUNT] = {
	[RING_STATUS] = 0,        [REENABLE] = 1,     [KILL] = 8,       [SHUTDOWN] = 9,
	[REPLY_TO_SHUTDOWN] = 13, [ADDRESSES] = 11,   [LOCAL] = 12,     [RELOAD] = 14,
	[REOPEN_LOGS] = 15,       [NODE_STATUS] = 16, [TRACKSTART] = 2, [TRACKSTOP] = 3,
};

static void answer_cfg(struct world *world, uint32_t connection, enum cfg_request_id id, int error)
{
	connection_answer_status(world, connection, answer_ids[id], error);
}

/* The index of a node that the daemon knows, its own for 0; NONE: it knows none such. */
static uint32_t known_node(const struct world *world, uint32_t node, uint32_t nodeid)
{
	int index = nodeid ? scenario_node_index(world->scenario, nodeid) : (int)node;

	return index >= 0 && ((uint32_t)index == node || daemon_lists(world, node, (uint32_t)index)) ? (uint32_t)index
												     : NONE;
}

/* ---- addresses and links ---- */

static void answer_local(struct world *world, uint32_t connection)
{
	unsigned char bytes[32] = {0};

	wire_set_header(bytes, answer_ids[LOCAL], sizeof bytes, VQ_OK);
	wire_set_u32(bytes, 24, world->scenario->nodes[connection_of(world, connection)->node].nodeid);
	connection_answer(world, connection, bytes, sizeof bytes);
}

static void answer_addresses(struct world *world, uint32_t connection, uint32_t nodeid)
{
	uint32_t node = known_node(world, connection_of(world, connection)->node, nodeid), count = 0;
	unsigned char bytes[32 + 16 * LINKS_MAX] = {0};

	for (uint32_t link = 0; node != NONE && link < LINKS_MAX; link++) {
		struct address address;

		if (!node_has_link(world, node, link))
			continue;
		address = link_address(world, node, link);
		wire_set_u32(bytes, 24, address.family);
		memcpy(bytes + 32 + 16 * (size_t)count++, address.bytes, sizeof address.bytes);
	}
	wire_set_header(bytes, answer_ids[ADDRESSES], 32 + 16 * (size_t)count,
			node == NONE ? VQ_ERR_NOT_EXIST : VQ_OK);
	wire_set_u32(bytes, 28, count);
	connection_answer(world, connection, bytes, 32 + 16 * (size_t)count);
}

#define STATUS_BYTES 4200u /* of a node */
#define STATUS_VERSION 1u
#define LINK_AT 40u /* its first link */
#define LINK_BYTES 520u
#define HOST_ROOM 256u

/* knet has both addresses; udp and udpu know that of the other node, and of no link whether it is down. */
static void put_link(unsigned char *bytes, const struct world *world, uint32_t node, uint32_t other, uint32_t link)
{
	bool has_knet = cmap_has_knet(world);

	bytes[0] = 1; /* enabled */
	bytes[1] = cmap_link_is_up(world, node, other);
	wire_set_u32(bytes, 4, has_knet ? cmap_link_mtu(world, node, other) : 1410);
	strcpy((char *)bytes + 8, link_address(world, has_knet ? node : other, link).text);
	if (has_knet)
		strcpy((char *)bytes + 8 + HOST_ROOM, link_address(world, other, link).text);
}

static void answer_status(struct world *world, uint32_t connection, uint32_t nodeid, uint32_t version)
{
	uint32_t node = connection_of(world, connection)->node, other = known_node(world, node, nodeid);
	unsigned char bytes[STATUS_BYTES] = {0};

	if (version != STATUS_VERSION || other == NONE || !nodeid) {
		wire_set_header(bytes, answer_ids[NODE_STATUS], 32,
				version != STATUS_VERSION ? VQ_ERR_INVALID_PARAM : VQ_ERR_FAILED_OPERATION);
		connection_answer(world, connection, bytes, 32);
		return;
	}
	wire_set_header(bytes, answer_ids[NODE_STATUS], sizeof bytes, VQ_OK);
	wire_set_u32(bytes, 24, STATUS_VERSION);
	wire_set_u32(bytes, 28, nodeid);
	bytes[32] = cmap_link_is_up(world, node, other); /* reachable */
	for (uint32_t link = 0; link < LINKS_MAX; link++)
		if (node_has_link(world, other, link))
			put_link(bytes + LINK_AT + link * (size_t)LINK_BYTES, world, node, other, link);
	connection_answer(world, connection, bytes, sizeof bytes);
}

#define RINGS_BYTES 10272u
#define RING_NAME_AT 32u
#define RING_STATUS_AT 2080u
#define RING_STATUS_ROOM 1024u

/* A character for each node of the nodelist: 'n' itself, 3 connected, 1 not. */
static void put_ring(char *status, const struct world *world, uint32_t node)
{
	const struct vq_config *config = daemon_config(world, node);

	for (uint32_t i = 0; i < config->node_count && i < RING_STATUS_ROOM - 1; i++) {
		int other = scenario_node_index(world->scenario, config->nodes[i].nodeid);
		bool is_up = other >= 0 && cmap_link_is_up(world, node, (uint32_t)other);

		status[i] = other == (int)node ? 'n' : is_up ? '3' : '1';
	}
}

static void answer_rings(struct world *world, uint32_t connection)
{
	uint32_t node = connection_of(world, connection)->node, count = 0;
	unsigned char *bytes = allocate(1, RINGS_BYTES);

	wire_set_header(bytes, answer_ids[RING_STATUS], RINGS_BYTES, VQ_OK);
	for (uint32_t link = 0; link < LINKS_MAX; link++) {
		if (!node_has_link(world, node, link))
			continue;
		snprintf((char *)bytes + RING_NAME_AT + count * (size_t)HOST_ROOM, HOST_ROOM, "%u %s", link,
			 link_address(world, node, link).text);
		put_ring((char *)bytes + RING_STATUS_AT + count * (size_t)RING_STATUS_ROOM, world, node);
		count++;
	}
	wire_set_u32(bytes, 24, count);
	connection_answer(world, connection, bytes, RINGS_BYTES);
	free(bytes);
}

/* ---- shutting down: those that track may refuse it ---- */

enum cfg_own { /* of a connection */
	       TRACKS = 1,
	       ASKED = 2, /* whether the daemon may end, and has not answered yet */
	       REFUSED = 4,
	       RELOADS = 8, /* its reload is under way */
};

enum shutdown { SHUTDOWN_REQUEST, SHUTDOWN_REGARDLESS, SHUTDOWN_IMMEDIATE };

#define SHUTDOWN_TIMEOUT_MS 5000u /* unless a program has set another */

struct cfg_node {
	uint32_t asker; /* 1 + the connection whose shutdown is undecided; 0: none */
	uint32_t flags; /* enum shutdown */
	uint32_t asked; /* so often, since the daemon began */
};

static struct cfg_node *cfg_node(const struct world *world, uint32_t node)
{
	return service_room(world, SERVICE_CFG, node);
}

/* What a daemon does later: event()'s what; above: the time of that shutdown is over. */
enum { LATER_STOPS, LATER_IS_KILLED, LATER_RELOADS, LATER_TIMES_OUT };

static void cfg_later(struct world *world, uint32_t node, uint64_t after_ns, uint32_t what)
{
	service_event(world, SERVICE_CFG, node, state_of(world)->now_ns + after_ns, what >= LATER_TIMES_OUT, what);
}

static void ask_to_end(struct world *world, uint32_t connection, uint32_t flags)
{
	unsigned char bytes[32] = {0};

	connection_of(world, connection)->own |= ASKED;
	wire_set_header(bytes, 10, sizeof bytes, VQ_OK);
	wire_set_u32(bytes, 24, flags);
	connection_tell(world, connection, bytes, sizeof bytes);
}

/* Have all answered, or is their time over? Then it is decided. */
static void decide_shutdown(struct world *world, uint32_t node, bool time_is_over)
{
	struct cfg_node *cfg = cfg_node(world, node);
	uint32_t asker = cfg->asker - 1;
	bool refused = false;

	if (!cfg->asker)
		return;
	for (uint32_t i = connection_next(world, SERVICE_CFG, node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_CFG, node, i)) {
		uint32_t own = connection_of(world, i)->own;

		if (own & ASKED && !time_is_over)
			return;
		refused = refused || own & (ASKED | REFUSED);
		connection_of(world, i)->own &= ~(uint32_t)(ASKED | REFUSED);
	}
	cfg->asker = 0;
	refused = refused && cfg->flags == SHUTDOWN_REQUEST;
	if (!refused)
		cfg_later(world, node, 0, LATER_STOPS);
	answer_cfg(world, asker, SHUTDOWN, refused ? VQ_ERR_BUSY : VQ_OK);
}

static uint64_t shutdown_timeout_ns(const struct world *world, uint32_t node)
{
	struct value value = map_get(world, node, "cfg.shutdown_timeout");
	uint32_t ms = SHUTDOWN_TIMEOUT_MS;

	if (value.type == VALUE_U32)
		memcpy(&ms, value.bytes, sizeof ms);
	return ms * SCENARIO_MS;
}

static void shut_down(struct world *world, uint32_t connection, uint32_t flags)
{
	uint32_t node = connection_of(world, connection)->node;
	struct cfg_node *cfg = cfg_node(world, node);

	if (cfg->asker) {
		answer_cfg(world, connection, SHUTDOWN, VQ_ERR_EXIST);
		return;
	}
	*cfg = (struct cfg_node){.asker = connection + 1, .flags = flags, .asked = cfg->asked + 1};
	for (uint32_t i = connection_next(world, SERVICE_CFG, node, NONE); i != NONE && flags != SHUTDOWN_IMMEDIATE;
	     i = connection_next(world, SERVICE_CFG, node, i))
		if (i != connection && connection_of(world, i)->own & TRACKS)
			ask_to_end(world, i, flags);
	connection_later(world, connection);
	cfg_later(world, node, shutdown_timeout_ns(world, node), LATER_TIMES_OUT + cfg->asked);
	decide_shutdown(world, node, false);
}

static void reply_to_shutdown(struct world *world, uint32_t connection, uint32_t yes)
{
	struct connection *state = connection_of(world, connection);
	bool is_asked = (state->own & ASKED) != 0;

	answer_cfg(world, connection, REPLY_TO_SHUTDOWN, is_asked ? VQ_OK : VQ_ERR_ACCESS);
	if (!is_asked)
		return;
	state->own = TRACKS | (yes ? 0u : REFUSED);
	decide_shutdown(world, state->node, false);
}

static void cfg_close(struct world *world, uint32_t connection)
{
	uint32_t node = connection_of(world, connection)->node;

	connection_of(world, connection)->own = 0;
	if (cfg_node(world, node)->asker == connection + 1)
		cfg_node(world, node)->asker = 0;
	decide_shutdown(world, node, false);
}

/* ---- what travels to other daemons ---- */

static void kill_node(struct world *world, uint32_t connection, uint32_t nodeid)
{
	uint32_t node = connection_of(world, connection)->node, other = known_node(world, node, nodeid);
	bool is_member = other != NONE && nodeid && quorum_lists(world, node, QUORUM_MEMBERS, other);

	answer_cfg(world, connection, KILL, is_member ? VQ_OK : VQ_ERR_NOT_EXIST);
	if (is_member && node_of(world, other)->up && node_of(world, other)->ring == node_of(world, node)->ring)
		cfg_later(world, other, world->scenario->network.latency_ns, LATER_IS_KILLED);
}

static void reload_all(struct world *world, uint32_t connection)
{
	uint32_t ring = node_of(world, connection_of(world, connection)->node)->ring;

	connection_of(world, connection)->own |= RELOADS;
	connection_later(world, connection);
	for (uint32_t i = 0; i < world->node_count; i++)
		if (node_of(world, i)->up && node_of(world, i)->ring == ring)
			cfg_later(world, i, world->scenario->network.latency_ns, LATER_RELOADS);
}

/* Who has asked for it here is answered. */
static void cfg_reload(struct world *world, uint32_t node)
{
	int error;

	daemon_reload(world, node, node_of(world, node)->file_config);
	error = cmap_reloaded(world, node);
	for (uint32_t i = connection_next(world, SERVICE_CFG, node, NONE); i != NONE;
	     i = connection_next(world, SERVICE_CFG, node, i)) {
		if (!(connection_of(world, i)->own & RELOADS))
			continue;
		connection_of(world, i)->own &= ~(uint32_t)RELOADS;
		answer_cfg(world, i, RELOAD, error);
	}
}

static void cfg_event(struct world *world, uint32_t node, uint32_t what)
{
	static const struct step dies = {.verb = VERB_CRASH, .process = true};

	switch (what) {
	case LATER_STOPS:
		daemon_stop_now(world, node);
		break;
	case LATER_IS_KILLED:
		daemon_crash(world, node, &dies);
		break;
	case LATER_RELOADS:
		cfg_reload(world, node);
		break;
	default:
		if (what == LATER_TIMES_OUT + cfg_node(world, node)->asked)
			decide_shutdown(world, node, true);
	}
}

/* ---- requests ---- */

static void cfg_request(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size)
{
	enum cfg_request_id id = (enum cfg_request_id)wire_u32(bytes, 0);

	(void)size;
	switch (id) {
	case RING_STATUS:
		answer_rings(world, connection);
		break;
	case KILL:
		kill_node(world, connection, wire_u32(bytes, 16));
		break;
	case SHUTDOWN:
		shut_down(world, connection, wire_u32(bytes, 16));
		break;
	case REPLY_TO_SHUTDOWN:
		reply_to_shutdown(world, connection, wire_u32(bytes, 16));
		break;
	case ADDRESSES:
		answer_addresses(world, connection, wire_u32(bytes, 16));
		break;
	case LOCAL:
		answer_local(world, connection);
		break;
	case RELOAD:
		reload_all(world, connection);
		break;
	case NODE_STATUS:
		answer_status(world, connection, wire_u32(bytes, 16), wire_u32(bytes, 24));
		break;
	case TRACKSTART:
	case TRACKSTOP:
		connection_of(world, connection)->own = id == TRACKSTART ? TRACKS : 0;
		answer_cfg(world, connection, id, VQ_OK);
		decide_shutdown(world, connection_of(world, connection)->node, false);
		break;
	default:
		answer_cfg(world, connection, id, VQ_OK); /* there are no logs to open, and no rings of corosync 2 */
	}
}

static size_t node_bytes(const struct world *world)
{
	(void)world;
	return sizeof(struct cfg_node);
}

static void cfg_hears(struct world *world, enum node_news news, uint32_t node)
{
	if (news == NODE_BOOTS)
		*cfg_node(world, node) = (struct cfg_node){0};
}

const struct service_kind service_cfg = {
	.request_count = REQUEST_COUNT,
	.waits_for_sync = true,
	.close = cfg_close,
	.request = cfg_request,
	.node_bytes = node_bytes,
	.event = cfg_event,
	.hear = cfg_hears,
};
