/*
 * The stats map, as far as a simulated daemon has the data: IPC connections, links and rings. The keys are generated
 * on each request. Token and packet counters are missing, because the simulator has neither.
 */
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/world/conf_files.h"
#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_map.h"

struct stats_search {
	const char *key; /* exact key; NULL: the first after `after` that starts with `prefix` */
	const char *after, *prefix;
	struct cmap_key *found;
	bool is_found;
};

/* Whether any key that starts with `stem` can be the result. */
static bool may_match(const struct stats_search *search, const char *stem)
{
	size_t size = strlen(stem), prefix;

	if (search->key)
		return strncmp(search->key, stem, size) == 0;
	prefix = strlen(search->prefix);
	return strncmp(search->prefix, stem, size < prefix ? size : prefix) == 0 &&
	       strncmp(search->after, stem, size) <= 0 &&
	       (!search->is_found || strncmp(stem, search->found->name, size) <= 0);
}

static bool is_wanted(const struct stats_search *search, const char *name)
{
	if (search->key)
		return strcmp(name, search->key) == 0;
	return strcmp(name, search->after) > 0 && strncmp(name, search->prefix, strlen(search->prefix)) == 0 &&
	       (!search->is_found || strcmp(name, search->found->name) < 0);
}

struct statistic {
	const char *name;
	uint32_t type; /* u8, i32, u32, u64 or text */
	uint64_t number;
	const char *text;
};

static struct value value_of(const struct statistic *statistic, uint64_t *storage)
{
	if (statistic->type == VALUE_TEXT)
		return (struct value){VALUE_TEXT, (uint32_t)strlen(statistic->text) + 1, statistic->text};
	return (struct value){statistic->type, integer_bytes(storage, statistic->type, statistic->number), storage};
}

/* The key's name is `stem` followed by the statistic's name. */
static void consider(struct stats_search *search, const char *stem, const struct statistic *statistic)
{
	char name[KEY_SIZE];
	struct value value;
	uint64_t storage;

	snprintf(name, sizeof name, "%.200s%s", stem, statistic->name);
	if (!is_wanted(search, name))
		return;
	value = value_of(statistic, &storage);
	search->is_found = true;
	search->found->type = value.type;
	search->found->size = value.size;
	strcpy(search->found->name, name);
	memcpy(search->found->bytes, value.bytes, value.size);
}

#define CONSIDER_ALL(search, stem, list)           \
	for (size_t i = 0; i < countof(list); i++) \
	consider(search, stem, &(list)[i])

static void notify_all(struct world *world, uint32_t node, const char *stem, const struct statistic *list,
		       uint32_t count, enum key_change change)
{
	for (uint32_t i = 0; i < count; i++) {
		char name[KEY_SIZE];
		uint64_t storage;

		snprintf(name, sizeof name, "%.200s%s", stem, list[i].name);
		trackers_notify_stats(world, node, name, change, value_of(&list[i], &storage));
	}
}

/* ---- connections ---- */

#define CONNECTION_STATISTICS 13u

/* The order is that in which trackers are notified. */
static void describe_connection(const struct world *world, uint32_t connection, char stem[KEY_SIZE],
				struct statistic list[CONNECTION_STATISTICS])
{
	const struct connection_counts *counts = connection_counts(world, connection);
	const struct statistic all[CONNECTION_STATISTICS] = {
		{"queueing", VALUE_I32, 0, NULL},
		{"queued", VALUE_U32, 0, NULL},
		{"invalid_request", VALUE_U64, 0, NULL},
		{"overload", VALUE_U64, 0, NULL},
		{"sent", VALUE_U32, counts->events, NULL},
		{"procname", VALUE_TEXT, 0, counts->program},
		{"requests", VALUE_U64, counts->requests, NULL},
		{"responses", VALUE_U64, counts->responses, NULL},
		{"dispatched", VALUE_U64, counts->events, NULL},
		{"send_retries", VALUE_U64, 0, NULL},
		{"recv_retries", VALUE_U64, 0, NULL},
		{"flow_control", VALUE_U32, 0, NULL},
		{"flow_control_count", VALUE_U64, 0, NULL},
	};

	/* A real daemon has a pointer in this name; the connection's serial number replaces it. */
	snprintf(stem, KEY_SIZE, "stats.ipcs.service%u.%u.0x%x.", connection_of(world, connection)->service,
		 counts->pid, counts->serial);
	memcpy(list, all, sizeof all);
}

static void consider_connections(struct stats_search *search, const struct world *world, uint32_t node)
{
	struct statistic list[CONNECTION_STATISTICS];
	char stem[KEY_SIZE];

	for (uint32_t service = 0; service < SERVICE_COUNT; service++)
		EACH_CONNECTION(at, world, (enum corosync_service)service, node) {
			describe_connection(world, at, stem, list);
			if (may_match(search, stem))
				CONSIDER_ALL(search, stem, list);
		}
	consider(search, "stats.ipcs.global.",
		 &(struct statistic){"active", VALUE_U64, cmap_node(world, node)->active, NULL});
	consider(search, "stats.ipcs.global.",
		 &(struct statistic){"closed", VALUE_U64, cmap_node(world, node)->closed, NULL});
}

void stats_connection(struct world *world, uint32_t connection, bool opens)
{
	struct statistic list[CONNECTION_STATISTICS];
	char stem[KEY_SIZE];
	uint32_t node = connection_of(world, connection)->node;

	cmap_node(world, node)->closed += !opens;
	cmap_node(world, node)->active += opens ? 1u : UINT32_MAX;
	if (!cmap_node(world, node)->trackers)
		return;
	describe_connection(world, connection, stem, list);
	notify_all(world, node, stem, list, CONNECTION_STATISTICS, opens ? CHANGE_ADD : CHANGE_DELETE);
}

/* ---- links ---- */

#define LINK_STATISTICS 5u

/* The order is that in which trackers are notified. */
static void describe_link(const struct world *world, uint32_t node, uint32_t other, uint32_t link,
			  char stem[KEY_SIZE], struct statistic list[LINK_STATISTICS])
{
	struct cmap_link state = cmap_link(world, node, other, link);
	const struct statistic all[LINK_STATISTICS] = {
		{"enabled", VALUE_U8, 1, NULL},
		{"connected", VALUE_U8, state.is_up, NULL},
		{"mtu", VALUE_U32, cmap_link_mtu(world, node, other), NULL},
		{"down_count", VALUE_U32, state.downs, NULL},
		{"up_count", VALUE_U32, state.ups, NULL},
	};

	snprintf(stem, KEY_SIZE, "stats.knet.node%u.link%u.", world->scenario->nodes[other].nodeid, link);
	memcpy(list, all, sizeof all);
}

static void consider_link(struct stats_search *search, const struct world *world, uint32_t node, uint32_t other,
			  uint32_t link)
{
	struct statistic list[LINK_STATISTICS];
	char stem[KEY_SIZE];

	describe_link(world, node, other, link, stem, list);
	if (may_match(search, stem))
		CONSIDER_ALL(search, stem, list);
}

static void consider_links(struct stats_search *search, const struct world *world, uint32_t node)
{
	const struct vq_config *config = daemon_config(world, node);

	if (!cmap_has_knet(world) || !may_match(search, "stats.knet."))
		return;
	for (uint32_t i = 0; i < config->node_count; i++) {
		int other = scenario_node_index(world->scenario, config->nodes[i].nodeid);

		for (uint32_t link = 0; other >= 0 && link < LINKS_MAX; link++)
			if (nodes_have_link(world, node, (uint32_t)other, link))
				consider_link(search, world, node, (uint32_t)other, link);
	}
}

/* For the peers that `config` lists, and `without` does not. */
static void notify_links(struct world *world, uint32_t node, uint32_t link, const struct vq_config *config,
			 const struct vq_config *without, enum key_change change)
{
	struct statistic list[LINK_STATISTICS];
	char stem[KEY_SIZE];

	for (uint32_t i = 0; i < config->node_count; i++) {
		const int other = scenario_node_index(world->scenario, config->nodes[i].nodeid);

		if (other < 0 || config_lists_node(without, config->nodes[i].nodeid) ||
		    !nodes_have_link(world, node, (uint32_t)other, link))
			continue;
		describe_link(world, node, (uint32_t)other, link, stem, list);
		notify_all(world, node, stem, list, LINK_STATISTICS, change);
	}
}

/* corosync 3.1.7 handles one link number after the other, and removes peers before it adds any. */
void stats_reloaded(struct world *world, uint32_t node, const struct vq_config *before)
{
	const struct vq_config *after = daemon_config(world, node);

	for (uint32_t link = 0; link < LINKS_MAX && cmap_has_knet(world) && cmap_node(world, node)->trackers;
	     link++) {
		notify_links(world, node, link, before, after, CHANGE_DELETE);
		notify_links(world, node, link, after, before, CHANGE_ADD);
	}
}

/* ---- rings ---- */

static void consider_rings(struct stats_search *search, const struct world *world, uint32_t node)
{
	uint64_t rings = cmap_node(world, node)->rings, losses = cmap_node(world, node)->token_losses;
	const struct statistic list[] = {
		{"commit_entered", VALUE_U64, rings, NULL},
		{"commit_token_lost", VALUE_U64, 0, NULL},
		{"consensus_timeouts", VALUE_U64, losses, NULL},
		{"continuous_gather", VALUE_U32, 0, NULL},
		{"continuous_sendmsg_failures", VALUE_U32, 0, NULL},
		{"firewall_enabled_or_nic_failure", VALUE_U8, 0, NULL},
		{"gather_entered", VALUE_U64, cmap_node(world, node)->gathers, NULL},
		{"gather_token_lost", VALUE_U64, 0, NULL},
		{"operational_entered", VALUE_U64, rings, NULL},
		{"operational_token_lost", VALUE_U64, losses, NULL},
		{"recovery_entered", VALUE_U64, rings, NULL},
		{"recovery_token_lost", VALUE_U64, 0, NULL},
	};

	CONSIDER_ALL(search, "stats.srp.", list);
}

/* ---- lookup ---- */

static bool find_statistic(struct stats_search *search, const struct world *world, uint32_t node)
{
	consider_connections(search, world, node);
	consider_links(search, world, node);
	consider_rings(search, world, node);
	return search->is_found;
}

struct value stats_get(const struct world *world, uint32_t node, const char *key, struct cmap_key *storage)
{
	struct stats_search search = {.key = key, .found = storage};

	if (!find_statistic(&search, world, node))
		return (struct value){0};
	return (struct value){storage->type, storage->size, storage->bytes};
}

static void clear_connections(struct world *world, uint32_t node)
{
	cmap_node(world, node)->active = cmap_node(world, node)->closed = 0;
	for (uint32_t service = 0; service < SERVICE_COUNT; service++)
		EACH_CONNECTION(at, world, (enum corosync_service)service, node) {
			struct connection_counts *counts = connection_counts(world, at);

			counts->requests = counts->responses = counts->events = 0;
		}
}

/* Clearing the knet statistics also clears totem's (seen on corosync 3.1.7). */
void stats_clear(struct world *world, uint32_t node, const char *key)
{
	const char *target = key + strlen("stats.clear.");
	bool all = strcmp(target, "all") == 0, knet = all || strcmp(target, "knet") == 0;
	struct cmap_node *map = cmap_node(world, node);

	if (all || strcmp(target, "ipc") == 0)
		clear_connections(world, node);
	if (knet)
		cmap_links_clear(world, node);
	if (knet || strcmp(target, "totem") == 0)
		map->rings = map->token_losses = map->gathers = 0;
}

bool stats_next(const struct world *world, uint32_t node, const char *after, const char *prefix,
		struct cmap_key *storage)
{
	struct stats_search search = {.after = after, .prefix = prefix, .found = storage};

	return find_statistic(&search, world, node);
}
