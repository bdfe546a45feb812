/*
 * The map of statistics, as far as a simulated daemon knows them: connections, links, rings. It is made for each question.
 * Counts of tokens and packets, of which the simulator has none, are not there.
 */
#include <stdio.h>
#include <string.h>

#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_map.h"

struct stats_search {
	const char *key; /* this one; NULL: the first behind `after` that begins with `prefix` */
	const char *after, *prefix;
	struct own_key *found;
	bool is_found;
};

/* Can a key that begins so be the one? */
static bool may_have(const struct stats_search *search, const char *beginning)
{
	size_t size = strlen(beginning), prefix;

	if (search->key)
		return strncmp(search->key, beginning, size) == 0;
	prefix = strlen(search->prefix);
	return strncmp(search->prefix, beginning, size < prefix ? size : prefix) == 0 &&
	       strncmp(search->after, beginning, size) <= 0 &&
	       (!search->is_found || strncmp(beginning, search->found->name, size) <= 0);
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

static struct value value_of(const struct statistic *statistic, uint64_t *room)
{
	uint32_t u32 = (uint32_t)statistic->number;

	if (statistic->type == VALUE_TEXT)
		return (struct value){VALUE_TEXT, (uint32_t)strlen(statistic->text) + 1, statistic->text};
	*room = 0;
	if (statistic->type == VALUE_U64)
		memcpy(room, &statistic->number, 8);
	else if (statistic->type == VALUE_U8)
		memcpy(room, &(uint8_t){(uint8_t)statistic->number}, 1);
	else
		memcpy(room, &u32, 4);
	return (struct value){statistic->type,
			      statistic->type == VALUE_U64  ? 8u
			      : statistic->type == VALUE_U8 ? 1u
							    : 4u,
			      room};
}

/* beginning: of its name. */
static void offer(struct stats_search *search, const char *beginning, const struct statistic *statistic)
{
	char name[KEY_ROOM];
	struct value value;
	uint64_t room;

	snprintf(name, sizeof name, "%.200s%s", beginning, statistic->name);
	if (!is_wanted(search, name))
		return;
	value = value_of(statistic, &room);
	search->is_found = true;
	search->found->type = value.type;
	search->found->size = value.size;
	strcpy(search->found->name, name);
	memcpy(search->found->bytes, value.bytes, value.size);
}

#define OFFER_ALL(search, beginning, list)                         \
	for (size_t i = 0; i < sizeof(list) / sizeof *(list); i++) \
	offer(search, beginning, &(list)[i])

/* ---- connections ---- */

#define CONNECTION_STATISTICS 13u

/* In the order in which who follows them is told. */
static void describe_connection(const struct world *world, uint32_t connection, char beginning[KEY_ROOM],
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
		{"responses", VALUE_U64, counts->answers, NULL},
		{"dispatched", VALUE_U64, counts->events, NULL},
		{"send_retries", VALUE_U64, 0, NULL},
		{"recv_retries", VALUE_U64, 0, NULL},
		{"flow_control", VALUE_U32, 0, NULL},
		{"flow_control_count", VALUE_U64, 0, NULL},
	};

	/* Where a real daemon has the address of its own memory stands which connection it is. */
	snprintf(beginning, KEY_ROOM, "stats.ipcs.service%u.%u.0x%x.", connection_of(world, connection)->service,
		 counts->pid, counts->turn);
	memcpy(list, all, sizeof all);
}

static void offer_connections(struct stats_search *search, const struct world *world, uint32_t node)
{
	struct statistic list[CONNECTION_STATISTICS];
	char beginning[KEY_ROOM];

	for (uint32_t service = 0; service < SERVICE_COUNT; service++)
		for (uint32_t at = connection_next(world, (enum corosync_service)service, node, NONE); at != NONE;
		     at = connection_next(world, (enum corosync_service)service, node, at)) {
			describe_connection(world, at, beginning, list);
			if (may_have(search, beginning))
				OFFER_ALL(search, beginning, list);
		}
	offer(search, "stats.ipcs.global.",
	      &(struct statistic){"active", VALUE_U64, cmap_node(world, node)->active, NULL});
	offer(search, "stats.ipcs.global.",
	      &(struct statistic){"closed", VALUE_U64, cmap_node(world, node)->closed, NULL});
}

void stats_connection(struct world *world, uint32_t connection, bool opens)
{
	struct statistic list[CONNECTION_STATISTICS];
	char beginning[KEY_ROOM], name[KEY_ROOM];
	uint32_t node = connection_of(world, connection)->node;

	cmap_node(world, node)->closed += !opens;
	cmap_node(world, node)->active += opens ? 1u : UINT32_MAX;
	if (!cmap_node(world, node)->tracks)
		return;
	describe_connection(world, connection, beginning, list);
	for (uint32_t i = 0; i < CONNECTION_STATISTICS; i++) {
		uint64_t room;
		struct value value = value_of(&list[i], &room), none = {0};

		snprintf(name, sizeof name, "%.200s%s", beginning, list[i].name);
		tracks_tell_stats(world, node, name, opens ? none : value, opens ? value : none);
	}
}

/* ---- links ---- */

static void offer_link(struct stats_search *search, const struct world *world, uint32_t node, uint32_t other,
		       uint32_t link)
{
	struct cmap_link state = cmap_link(world, node, other);
	const struct statistic list[] = {
		{"connected", VALUE_U8, state.is_up, NULL},
		{"down_count", VALUE_U32, state.downs, NULL},
		{"enabled", VALUE_U8, 1, NULL},
		{"mtu", VALUE_U32, cmap_link_mtu(world, node, other), NULL},
		{"up_count", VALUE_U32, state.ups, NULL},
	};
	char beginning[64];

	snprintf(beginning, sizeof beginning, "stats.knet.node%u.link%u.", world->scenario->nodes[other].nodeid,
		 link);
	if (may_have(search, beginning))
		OFFER_ALL(search, beginning, list);
}

static void offer_links(struct stats_search *search, const struct world *world, uint32_t node)
{
	const struct vq_config *config = daemon_config(world, node);

	if (!cmap_has_knet(world) || !may_have(search, "stats.knet."))
		return;
	for (uint32_t i = 0; i < config->node_count; i++) {
		int other = scenario_node_index(world->scenario, config->nodes[i].nodeid);

		for (uint32_t link = 0; other >= 0 && link < LINKS_MAX; link++)
			if (node_has_link(world, (uint32_t)other, link))
				offer_link(search, world, node, (uint32_t)other, link);
	}
}

/* ---- rings ---- */

static void offer_rings(struct stats_search *search, const struct world *world, uint32_t node)
{
	uint64_t rings = cmap_node(world, node)->rings, losses = cmap_node(world, node)->losses;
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

	OFFER_ALL(search, "stats.srp.", list);
}

/* ---- all of them ---- */

static bool find_statistic(struct stats_search *search, const struct world *world, uint32_t node)
{
	offer_connections(search, world, node);
	offer_links(search, world, node);
	offer_rings(search, world, node);
	return search->is_found;
}

struct value stats_get(const struct world *world, uint32_t node, const char *key, struct own_key *room)
{
	struct stats_search search = {.key = key, .found = room};

	if (!find_statistic(&search, world, node))
		return (struct value){0};
	return (struct value){room->type, room->size, room->bytes};
}

static void clear_connections(struct world *world, uint32_t node)
{
	cmap_node(world, node)->active = cmap_node(world, node)->closed = 0;
	for (uint32_t service = 0; service < SERVICE_COUNT; service++)
		for (uint32_t at = connection_next(world, (enum corosync_service)service, node, NONE); at != NONE;
		     at = connection_next(world, (enum corosync_service)service, node, at)) {
			struct connection_counts *counts = connection_counts(world, at);

			counts->requests = counts->answers = counts->events = 0;
		}
}

/* Who clears those of knet clears totem's with them (seen on corosync 3.1.7). */
void stats_clear(struct world *world, uint32_t node, const char *key)
{
	const char *what = key + strlen("stats.clear.");
	bool all = strcmp(what, "all") == 0, knet = all || strcmp(what, "knet") == 0;
	struct cmap_node *map = cmap_node(world, node);

	if (all || strcmp(what, "ipc") == 0)
		clear_connections(world, node);
	if (knet)
		cmap_links_clear(world, node);
	if (knet || strcmp(what, "totem") == 0)
		map->rings = map->losses = map->gathers = 0;
}

bool stats_next(const struct world *world, uint32_t node, const char *after, const char *prefix, struct own_key *room)
{
	struct stats_search search = {.after = after, .prefix = prefix, .found = room};

	return find_statistic(&search, world, node);
}
