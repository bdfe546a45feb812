/* The cfg service (libcfg): addresses, link status, shutdown, reload, and killing another node. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "sim/base/ensure.h"
#include "sim/world/reloads.h"
#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_map.h"
#include "sim/world/services/cfg_requests.h"
#include "sim/world/services/wire.h"
#include "sim/world/quorum_service.h"

static const uint32_t response_ids[REQUEST_COUNT] = {
	[RING_STATUS] = 0,        [REENABLE] = 1,     [KILL] = 8,       [SHUTDOWN] = 9,
	[REPLY_TO_SHUTDOWN] = 13, [ADDRESSES] = 11,   [LOCAL] = 12,     [RELOAD] = 14,
	[REOPEN_LOGS] = 15,       [NODE_STATUS] = 16, [TRACKSTART] = 2, [TRACKSTOP] = 3,
};

static void respond(struct world *world, uint32_t connection, enum cfg_request_id id, int error)
{
	connection_respond_status(world, connection, response_ids[id], error);
}

/* The index of a node in the daemon's nodelist, or NONE. Node id 0 means the local node. */
static uint32_t known_node(const struct world *world, uint32_t node, uint32_t nodeid)
{
	int index = nodeid ? scenario_node_index(world->scenario, nodeid) : (int)node;

	return index >= 0 && ((uint32_t)index == node || daemon_lists(world, node, (uint32_t)index)) ? (uint32_t)index
												     : NONE;
}

/* ---- addresses and links ---- */

static void respond_addresses(struct world *world, uint32_t connection, uint32_t nodeid)
{
	uint32_t node = known_node(world, connection_of(world, connection)->node, nodeid), count = 0;
	unsigned char bytes[32 + 16 * LINKS_MAX] = {0};

	for (uint32_t link = 0; node != NONE && link < LINKS_MAX; link++) {
		struct network_address address;

		if (!node_has_link(world, node, link))
			continue;
		address = link_address(world, node, link);
		if (!count) /* the response has one family, so corosync garbles the addresses of another */
			wire_set_u32(bytes, 24, address.is_ipv6 ? AF_INET6 : AF_INET);
		memcpy(bytes + 32 + 16 * (size_t)count++, address.bytes, sizeof address.bytes);
	}
	wire_set_header(bytes, response_ids[ADDRESSES], 32 + 16 * (size_t)count,
			node == NONE ? VQ_ERR_NOT_EXIST : VQ_OK);
	wire_set_u32(bytes, 28, count);
	connection_respond(world, connection, bytes, 32 + 16 * (size_t)count);
}

#define STATUS_BYTES 4200u /* response to NODE_STATUS */
#define STATUS_VERSION 1u
#define LINK_AT 40u /* offset of the first link */
#define LINK_BYTES 520u
#define HOST_SIZE 256u

/* udp and udpu do not monitor links: a node counts as connected while it is a member. */
static bool is_connected(const struct world *world, uint32_t node, uint32_t other, uint32_t link)
{
	return cmap_has_knet(world) ? cmap_link_is_up(world, node, other, link) : cmap_joins(world, node)[other] & 1;
}

/* knet reports both addresses, udp and udpu only the peer's. */
static void write_link(unsigned char *bytes, const struct world *world, uint32_t node, uint32_t other, uint32_t link)
{
	bool has_knet = cmap_has_knet(world);

	bytes[0] = 1; /* enabled */
	bytes[1] = is_connected(world, node, other, link);
	wire_set_u32(bytes, 4, has_knet ? cmap_link_mtu(world, node, other) : 1410);
	strcpy((char *)bytes + 8, link_address(world, has_knet ? node : other, link).text);
	if (has_knet)
		strcpy((char *)bytes + 8 + HOST_SIZE, link_address(world, other, link).text);
}

static void respond_node_status(struct world *world, uint32_t connection, uint32_t nodeid, uint32_t version)
{
	uint32_t node = connection_of(world, connection)->node,
		 other = nodeid ? known_node(world, node, nodeid) : NONE;
	unsigned char bytes[STATUS_BYTES] = {0};

	if (version != STATUS_VERSION || (other == NONE && cmap_has_knet(world))) {
		wire_set_header(bytes, response_ids[NODE_STATUS], 32,
				version != STATUS_VERSION ? VQ_ERR_INVALID_PARAM : VQ_ERR_FAILED_OPERATION);
		connection_respond(world, connection, bytes, 32);
		return;
	}
	wire_set_header(bytes, response_ids[NODE_STATUS], sizeof bytes, VQ_OK);
	wire_set_u32(bytes, 24, STATUS_VERSION);
	wire_set_u32(bytes, 28, nodeid);
	for (uint32_t link = 0; link < LINKS_MAX; link++) {
		if (other == NONE || !nodes_have_link(world, node, other, link))
			continue;
		write_link(bytes + LINK_AT + link * (size_t)LINK_BYTES, world, node, other, link);
		bytes[32] |= is_connected(world, node, other, link); /* reachable */
	}
	connection_respond(world, connection, bytes, sizeof bytes);
}

#define RINGS_BYTES 10272u
#define RING_NAME_AT 32u
#define RING_STATUS_AT 2080u
#define RING_STATUS_SIZE 1024u

/* One character per node in the nodelist: 'n' local, '3' connected, '1' disconnected. */
static void write_ring_status(char *status, const struct world *world, uint32_t node, uint32_t link)
{
	const struct vq_config *config = daemon_config(world, node);

	for (uint32_t i = 0; i < config->node_count && i < RING_STATUS_SIZE - 1; i++) {
		int other = scenario_node_index(world->scenario, config->nodes[i].nodeid);
		bool is_up = other >= 0 && cmap_link_is_up(world, node, (uint32_t)other, link);

		status[i] = other == (int)node ? 'n' : is_up ? '3' : '1';
	}
}

static void respond_ring_status(struct world *world, uint32_t connection)
{
	uint32_t node = connection_of(world, connection)->node, count = 0;
	unsigned char *bytes = allocate(1, RINGS_BYTES);

	wire_set_header(bytes, response_ids[RING_STATUS], RINGS_BYTES, VQ_OK);
	for (uint32_t link = 0; link < LINKS_MAX; link++) {
		if (!node_has_link(world, node, link))
			continue;
		snprintf((char *)bytes + RING_NAME_AT + count * (size_t)HOST_SIZE, HOST_SIZE, "%u %s", link,
			 link_address(world, node, link).text);
		write_ring_status((char *)bytes + RING_STATUS_AT + count * (size_t)RING_STATUS_SIZE, world, node,
				  link);
		count++;
	}
	wire_set_u32(bytes, 24, count);
	connection_respond(world, connection, bytes, RINGS_BYTES);
	free(bytes);
}

/* ---- shutdown, which tracking clients may veto ---- */

enum cfg_flags { /* in connection.state */
		 TRACKING = 1,
		 ASKED = 2, /* was asked about a shutdown and has not replied */
		 REFUSED = 4,
		 RELOADING = 8, /* its reload request is in progress */
};

enum shutdown { SHUTDOWN_REQUEST, SHUTDOWN_REGARDLESS, SHUTDOWN_IMMEDIATE };

#define SHUTDOWN_TIMEOUT_MS 5000u /* default of cfg.shutdown_timeout */

struct cfg_node {
	uint32_t requester;      /* 1 + the connection whose shutdown is undecided; 0: none */
	uint32_t flags;          /* enum shutdown */
	uint32_t shutdown_count; /* since the daemon started */
};

static struct cfg_node *cfg_node(const struct world *world, uint32_t node)
{
	return service_node_state(world, SERVICE_CFG, node);
}

/* Event codes. EVENT_TIMEOUT + N is the timeout of the Nth shutdown request. */
enum { EVENT_STOP, EVENT_KILL, EVENT_TIMEOUT };

static void schedule(struct world *world, uint32_t node, uint64_t after_ns, uint32_t code)
{
	service_event(world, SERVICE_CFG, node, state_of(world)->now_ns + after_ns, code >= EVENT_TIMEOUT, code);
}

static void send_shutdown_query(struct world *world, uint32_t connection, uint32_t flags)
{
	unsigned char bytes[32] = {0};

	connection_of(world, connection)->state |= ASKED;
	wire_set_header(bytes, 10, sizeof bytes, VQ_OK);
	wire_set_u32(bytes, 24, flags);
	connection_send_event(world, connection, bytes, sizeof bytes);
}

/* Decides once all tracking clients have replied, or the timeout has expired. */
static void decide_shutdown(struct world *world, uint32_t node, bool timed_out)
{
	struct cfg_node *cfg = cfg_node(world, node);
	uint32_t requester = cfg->requester - 1;
	bool refused = false;

	if (!cfg->requester)
		return;
	EACH_CONNECTION(i, world, SERVICE_CFG, node) {
		uint32_t flags_of_client = connection_of(world, i)->state;

		if (flags_of_client & ASKED && !timed_out)
			return;
		refused = refused || flags_of_client & (ASKED | REFUSED);
		connection_of(world, i)->state &= ~(uint32_t)(ASKED | REFUSED);
	}
	cfg->requester = 0;
	refused = refused && cfg->flags == SHUTDOWN_REQUEST;
	if (!refused)
		schedule(world, node, 0, EVENT_STOP);
	respond(world, requester, SHUTDOWN, refused ? VQ_ERR_BUSY : VQ_OK);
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

	if (cfg->requester) {
		respond(world, connection, SHUTDOWN, VQ_ERR_EXIST);
		return;
	}
	*cfg = (struct cfg_node){
		.requester = connection + 1, .flags = flags, .shutdown_count = cfg->shutdown_count + 1};
	for (uint32_t i = connection_next(world, SERVICE_CFG, node, NONE); i != NONE && flags != SHUTDOWN_IMMEDIATE;
	     i = connection_next(world, SERVICE_CFG, node, i))
		if (i != connection && connection_of(world, i)->state & TRACKING)
			send_shutdown_query(world, i, flags);
	connection_defer_response(world, connection);
	schedule(world, node, shutdown_timeout_ns(world, node), EVENT_TIMEOUT + cfg->shutdown_count);
	decide_shutdown(world, node, false);
}

static void reply_to_shutdown(struct world *world, uint32_t connection, uint32_t yes)
{
	struct connection *state = connection_of(world, connection);
	bool is_asked = (state->state & ASKED) != 0;

	respond(world, connection, REPLY_TO_SHUTDOWN, is_asked ? VQ_OK : VQ_ERR_ACCESS);
	if (!is_asked)
		return;
	state->state = TRACKING | (yes ? 0u : REFUSED);
	decide_shutdown(world, state->node, false);
}

static void cfg_close(struct world *world, uint32_t connection)
{
	uint32_t node = connection_of(world, connection)->node;

	connection_of(world, connection)->state = 0;
	if (cfg_node(world, node)->requester == connection + 1)
		cfg_node(world, node)->requester = 0;
	decide_shutdown(world, node, false);
}

/* ---- requests that go to other nodes ---- */

static void kill_node(struct world *world, uint32_t connection, uint32_t nodeid)
{
	uint32_t node = connection_of(world, connection)->node, other = known_node(world, node, nodeid);
	bool is_member = other != NONE && nodeid && quorum_lists(world, node, QUORUM_MEMBERS, other);

	respond(world, connection, KILL, is_member ? VQ_OK : VQ_ERR_NOT_EXIST);
	if (is_member && node_of(world, other)->up && node_of(world, other)->ring == node_of(world, node)->ring)
		schedule(world, other, world->scenario->network.latency_ns, EVENT_KILL);
}

static void request_reload(struct world *world, uint32_t connection)
{
	connection_of(world, connection)->state |= RELOADING;
	connection_defer_response(world, connection);
	reload_request_by_program(world, connection_of(world, connection)->node);
}

/* Reads the node's file. The caller's node then responds to the clients that requested a reload. */
void cfg_reload(struct world *world, uint32_t node, bool is_caller)
{
	int error;

	if (node_of(world, node)->file_config != node_of(world, node)->running_config)
		cmap_refresh(world, node); /* an unfilled map would record the reload twice */
	node_reload(world, node, node_of(world, node)->file_config);
	error = cmap_reloaded(world, node);
	if (!is_caller)
		return;
	EACH_CONNECTION(i, world, SERVICE_CFG, node) {
		if (!(connection_of(world, i)->state & RELOADING))
			continue;
		connection_of(world, i)->state &= ~(uint32_t)RELOADING;
		respond(world, i, RELOAD, error);
	}
}

static void cfg_event(struct world *world, uint32_t node, uint32_t code)
{
	static const struct step kill_step = {.verb = VERB_CRASH, .process = true};

	switch (code) {
	case EVENT_STOP:
		daemon_stop_now(world, node);
		break;
	case EVENT_KILL:
		daemon_crash(world, node, &kill_step);
		break;
	default:
		if (code == EVENT_TIMEOUT + cfg_node(world, node)->shutdown_count)
			decide_shutdown(world, node, true);
	}
}

/* ---- requests ---- */

static void cfg_request(struct world *world, uint32_t connection, const unsigned char *bytes, size_t)
{
	enum cfg_request_id id = (enum cfg_request_id)wire_u32(bytes, 0);

	switch (id) {
	case RING_STATUS:
		respond_ring_status(world, connection);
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
		respond_addresses(world, connection, wire_u32(bytes, 16));
		break;
	case LOCAL:
		connection_respond_u32(world, connection, response_ids[LOCAL], VQ_OK,
				       world->scenario->nodes[connection_of(world, connection)->node].nodeid);
		break;
	case RELOAD:
		request_reload(world, connection);
		break;
	case NODE_STATUS:
		respond_node_status(world, connection, wire_u32(bytes, 16), wire_u32(bytes, 24));
		break;
	case TRACKSTART:
	case TRACKSTOP:
		connection_of(world, connection)->state = id == TRACKSTART ? TRACKING : 0;
		respond(world, connection, id, VQ_OK);
		decide_shutdown(world, connection_of(world, connection)->node, false);
		break;
	default:
		respond(world, connection, id, VQ_OK); /* REOPEN_LOGS and REENABLE do nothing */
	}
}

static size_t node_bytes(const struct world *)
{
	return sizeof(struct cfg_node);
}

static void cfg_node_event(struct world *world, enum node_news change, uint32_t node)
{
	if (change == NODE_BOOTS)
		*cfg_node(world, node) = (struct cfg_node){0};
}

const struct service_kind service_cfg = {
	.request_count = REQUEST_COUNT,
	.flow_controlled = 1u << KILL | 1u << SHUTDOWN | 1u << RELOAD | 1u << TRACKSTART | 1u << TRACKSTOP,
	.waits_for_sync = true,
	.close = cfg_close,
	.request = cfg_request,
	.node_bytes = node_bytes,
	.event = cfg_event,
	.node_event = cfg_node_event,
};
