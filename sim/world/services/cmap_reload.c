/* The keys that a daemon reads from its file: when it starts, and at each reload. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_file.h"
#include "sim/world/services/cmap_map.h"

#define RELOADS "config.reload_in_progress"
#define TOTEM_RELOADS "config.totemconfig_reload_in_progress"
#define RELOAD_STATUS "config.reload_status"

/* ---- what no file says ---- */

static void put_services(struct key_list *list)
{
	static const char *const names[] = {"cmap", "cfg", "cpg", "quorum", "pload", "votequorum", "mon", "wd"};
	char text[KEY_ROOM];

	for (uint32_t i = 0; i < sizeof names / sizeof *names; i++) {
		snprintf(text, sizeof text, "corosync_%s", names[i]);
		list_text(list, key_name("internal_configuration.service.", i, ".name"), text);
		list_u32(list, key_name("internal_configuration.service.", i, ".ver"), 0);
		snprintf(text, sizeof text, "runtime.services.%s.service_id", names[i]);
		list_put(list, text, VALUE_U16, &(uint16_t){(uint16_t)i}, 2);
	}
}

/* The services mon and wd, without a machine to look at. */
static void put_resources(struct key_list *list)
{
	list_put(list, "resources.system.load_15min.current", VALUE_DOUBLE, &(double){0}, sizeof(double));
	list_u64(list, "resources.system.load_15min.last_updated", 0);
	list_u64(list, "resources.system.load_15min.poll_period", 3000);
	list_text(list, "resources.system.load_15min.state", "stopped");
	list_put(list, "resources.system.memory_used.current", VALUE_I32, &(int32_t){0}, 4);
	list_u64(list, "resources.system.memory_used.last_updated", 0);
	list_u64(list, "resources.system.memory_used.poll_period", 3000);
	list_text(list, "resources.system.memory_used.state", "stopped");
	list_u32(list, "resources.watchdog_timeout", 6);
	list_text(list, "runtime.blackbox.dump_flight_data", "no");
	list_text(list, "runtime.blackbox.dump_state", "no");
	list_text(list, "runtime.force_gather", "no");
}

/* Of each link, though no file says it: gone after the first reload. */
static void put_bind_addresses(struct key_list *list, const struct world *world, uint32_t node)
{
	for (uint32_t link = 0; link < LINKS_MAX; link++)
		if (node_has_link(world, node, link))
			list_text(list, key_name("totem.interface.", link, ".bindnetaddr"),
				  link_address(world, node, link).text);
}

/* ---- the start ---- */

static void put_all(struct world *world, uint32_t node, const struct key_list *list)
{
	for (uint32_t i = 0; i < list->count; i++)
		map_set_own(world, node, &list->keys[i]);
}

static void put_reload_marks(struct world *world, uint32_t node)
{
	const struct cmap_node *map = cmap_node(world, node);
	struct value no = {VALUE_U8, 1, &(uint8_t){0}}, yes = {VALUE_U8, 1, &(uint8_t){1}};

	if (map->reload) {
		map_set(world, node, RELOADS, no);
		map_set(world, node, RELOAD_STATUS, (struct value){VALUE_I32, 4, &(int32_t){map->reload}});
	}
	if (map->reload || map->refused & MAP_RELOADING)
		map_set(world, node, TOTEM_RELOADS, map->refused & MAP_RELOADING ? yes : no);
}

/* Nobody follows keys yet. */
static void fill_map(struct world *world, uint32_t node)
{
	uint32_t config = node_of(world, node)->running_config;
	struct key_list file = {0}, list = {0};

	cmap_node(world, node)->is_filled = 1;
	file_keys(world, node, config, &file);
	put_services(&list);
	put_resources(&list);
	if (!cmap_node(world, node)->reload)
		put_bind_addresses(&list, world, node);
	totem_keys(&file, scenario_conf(world->scenario, node, config).totem, daemon_config(world, node)->node_count,
		   &list);
	totem_ping_keys(world, node, &file, cmap_node(world, node)->ping_token_ms, &list);
	put_all(world, node, &list);
	put_all(world, node, &file);
	if (node_of(world, node)->map & MAP_UNPLACED)
		map_drop(world, node, FILE_PLACE);
	put_reload_marks(world, node);
	free(file.keys);
	free(list.keys);
}

/* ---- reloads ---- */

/* Both marks, in the order in which the daemon sets them. */
static void mark_reload(struct world *world, uint32_t node, bool reloads)
{
	struct value value = {VALUE_U8, 1, &(uint8_t){reloads}};

	map_set(world, node, TOTEM_RELOADS, value);
	map_set(world, node, RELOADS, value);
}

/* Its own place is looked up anew, and so is gone for a moment. A file that is refused takes the keys away that it lacks. */
static bool stays(const struct world *world, uint32_t node, const struct key_list *file, const char *key)
{
	if (strcmp(key, "quorum.provider") == 0)
		return true;
	return strcmp(key, FILE_PLACE) != 0 && list_find(file, key) && !cmap_quorum_lost(world, node, key);
}

static void drop_others(struct world *world, uint32_t node, const struct key_list *file)
{
	static const char *const sections[] = {"logging.", "totem.",  "nodelist.",
					       "quorum.",  "nozzle.", "uidgid.config."};
	char key[KEY_ROOM];
	struct value value;

	for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
		char after[KEY_ROOM] = "";

		while (map_next(world, node, after, sections[i], key, &value)) {
			strcpy(after, key);
			if (!stays(world, node, file, key))
				map_delete(world, node, key);
		}
	}
}

static void put_pings(struct world *world, uint32_t node, const struct key_list *file)
{
	struct key_list pings = {0};

	totem_ping_keys(world, node, file, cmap_node(world, node)->ping_token_ms, &pings);
	put_all(world, node, &pings);
	free(pings.keys);
}

static void put_file(struct world *world, uint32_t node, const struct key_list *file)
{
	uint32_t config = node_of(world, node)->running_config;
	struct key_list list = {0};

	for (uint32_t i = 0; i < file->count; i++)
		if (strcmp(file->keys[i].name, "quorum.provider") != 0)
			list_put(&list, file->keys[i].name, file->keys[i].type, file->keys[i].bytes,
				 file->keys[i].size);
	totem_keys(file, scenario_conf(world->scenario, node, config).totem, daemon_config(world, node)->node_count,
		   &list);
	list_sort(&list);
	put_all(world, node, &list);
	free(list.keys);
}

static void reload_map(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);
	struct key_list file = {0};

	file_keys(world, node, node_of(world, node)->running_config, &file);
	mark_reload(world, node, true);
	drop_others(world, node, &file);
	put_pings(world, node, &file);
	if (map->reload == VQ_OK)
		put_file(world, node, &file);
	map_set(world, node, RELOAD_STATUS, (struct value){VALUE_I32, 4, &(int32_t){cmap_node(world, node)->reload}});
	if (cmap_node(world, node)->reload == VQ_OK) {
		cmap_quorum_is_read(world, node);
		cmap_renew(world, node);
	}
	mark_reload(world, node, false);
	free(file.keys);
}

/* What the parser has refused leaves a mark, and nothing else. */
static bool is_refused_by_parser(const struct world *world, uint32_t node)
{
	return node_of(world, node)->map & MAP_RELOADING && !(cmap_node(world, node)->refused & MAP_RELOADING);
}

/* What was in force until the reload is what knet goes by after it. */
static uint32_t token_before(const struct world *world, uint32_t node)
{
	const struct cmap_node *map = cmap_node(world, node);
	struct corosync_conf before = scenario_conf(world->scenario, node, map->config);

	return (uint32_t)totem_times(map->has_totem ? &map->totem : before.totem, before.config->node_count).token_ms;
}

int cmap_reloaded(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);
	bool by_parser = is_refused_by_parser(world, node);
	uint32_t token_ms = token_before(world, node);

	map->config = node_of(world, node)->running_config;
	map->refused = node_of(world, node)->map;
	if (by_parser) {
		if (map->is_filled)
			map_set(world, node, TOTEM_RELOADS, (struct value){VALUE_U8, 1, &(uint8_t){1}});
		return VQ_ERR_INVALID_PARAM;
	}
	map->reload = map->refused & MAP_UNPLACED ? VQ_ERR_INVALID_PARAM : VQ_OK;
	map->reads_again = 1;
	map->has_totem = map->has_totem && map->reload != VQ_OK;
	map->ping_token_ms = token_ms;
	if (map->is_filled)
		reload_map(world, node);
	return cmap_node(world, node)->reload;
}

/* ---- for who asks ---- */

void cmap_look(struct world *world, uint32_t node)
{
	const struct cmap_node *map = cmap_node(world, node);
	uint64_t events = state_of(world)->events + 1;

	if (!map->is_filled)
		fill_map(world, node);
	else if (map->config != node_of(world, node)->running_config || map->refused != node_of(world, node)->map)
		cmap_reloaded(world, node);
	if (cmap_node(world, node)->renewed != events)
		cmap_renew(world, node);
	cmap_node(world, node)->renewed = events;
}
