/* The keys that a daemon sets from its file, at startup and at each reload. */
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/world/conf_files.h"
#include "sim/world/services/access.h"
#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_map.h"

#define RELOAD_IN_PROGRESS "config.reload_in_progress"
#define TOTEM_RELOAD_IN_PROGRESS "config.totemconfig_reload_in_progress"
#define RELOAD_STATUS "config.reload_status"

/* ---- keys that are not in the file ---- */

static void add_services(struct key_list *list)
{
	static const char *const names[] = {"cmap", "cfg", "cpg", "quorum", "pload", "votequorum", "mon", "wd"};
	char text[KEY_SIZE];

	for (uint32_t i = 0; i < countof(names); i++) {
		snprintf(text, sizeof text, "corosync_%s", names[i]);
		list_text(list, key_name("internal_configuration.service.", i, ".name"), text);
		list_u32(list, key_name("internal_configuration.service.", i, ".ver"), 0);
		snprintf(text, sizeof text, "runtime.services.%s.service_id", names[i]);
		list_integer(list, text, VALUE_U16, i);
	}
}

/* The keys of the mon and wd services, which monitor nothing here. */
static void add_resources(struct key_list *list)
{
	list_add(list, "resources.system.load_15min.current", VALUE_DOUBLE, &(double){0}, sizeof(double));
	list_u64(list, "resources.system.load_15min.last_updated", 0);
	list_u64(list, "resources.system.load_15min.poll_period", 3000);
	list_text(list, "resources.system.load_15min.state", "stopped");
	list_integer(list, "resources.system.memory_used.current", VALUE_I32, 0);
	list_u64(list, "resources.system.memory_used.last_updated", 0);
	list_u64(list, "resources.system.memory_used.poll_period", 3000);
	list_text(list, "resources.system.memory_used.state", "stopped");
	list_u32(list, "resources.watchdog_timeout", 6);
	list_text(list, "runtime.blackbox.dump_flight_data", "no");
	list_text(list, "runtime.blackbox.dump_state", "no");
	list_text(list, "runtime.force_gather", "no");
}

/* Set for each link even if the file lacks them. The first reload deletes them. */
static void add_bind_addresses(struct key_list *list, const struct world *world, uint32_t node)
{
	for (uint32_t link = 0; link < LINKS_MAX; link++)
		if (node_has_link(world, node, link))
			list_text(list, key_name("totem.interface.", link, ".bindnetaddr"),
				  link_address(world, node, link).text);
}

/* ---- startup ---- */

static void set_all(struct world *world, uint32_t node, const struct key_list *list)
{
	for (uint32_t i = 0; i < list->count; i++)
		map_set_key(world, node, &list->keys[i]);
}

static void set_reload_keys(struct world *world, uint32_t node)
{
	const struct cmap_node *map = cmap_node(world, node);
	struct value no = {VALUE_U8, 1, &(uint8_t){0}}, yes = {VALUE_U8, 1, &(uint8_t){1}};

	if (map->reload_status) {
		map_set(world, node, RELOAD_IN_PROGRESS, no);
		map_set(world, node, RELOAD_STATUS, (struct value){VALUE_I32, 4, &(int32_t){map->reload_status}});
	}
	if (map->reload_status || map->map_flags & MAP_RELOADING)
		map_set(world, node, TOTEM_RELOAD_IN_PROGRESS, map->map_flags & MAP_RELOADING ? yes : no);
}

/* There are no trackers yet. */
static void fill_map(struct world *world, uint32_t node)
{
	uint32_t config = node_of(world, node)->running_config;
	struct key_list file = {0}, list = {0};

	cmap_node(world, node)->is_filled = 1;
	file_keys(world, node, config, &file);
	add_services(&list);
	add_resources(&list);
	if (!cmap_node(world, node)->reload_status)
		add_bind_addresses(&list, world, node);
	totem_keys(&file, conf_file_of(world, node, config).totem, daemon_config(world, node)->node_count, &list);
	totem_ping_keys(world, node, &file, cmap_node(world, node)->ping_token_ms, &list);
	set_all(world, node, &list);
	set_all(world, node, &file);
	if (node_of(world, node)->map & MAP_UNPLACED)
		map_delete_quietly(world, node, LOCAL_NODE_POS);
	set_reload_keys(world, node);
	free(file.keys);
	free(list.keys);
}

/* ---- reloads ---- */

/* Sets both keys, in the daemon's order. */
static void set_reload_in_progress(struct world *world, uint32_t node, bool in_progress)
{
	struct value value = {VALUE_U8, 1, &(uint8_t){in_progress}};

	map_set(world, node, TOTEM_RELOAD_IN_PROGRESS, value);
	map_set(world, node, RELOAD_IN_PROGRESS, value);
}

/* local_node_pos is deleted and set again. Even a rejected reload deletes the keys that the new file lacks. */
static bool survives_reload(const struct world *world, uint32_t node, const struct key_list *file, const char *key)
{
	if (strcmp(key, "quorum.provider") == 0)
		return true;
	return strcmp(key, LOCAL_NODE_POS) != 0 && list_find(file, key) && !cmap_quorum_lost(world, node, key);
}

static void delete_stale_keys(struct world *world, uint32_t node, const struct key_list *file)
{
	static const char *const sections[] = {"logging.", "totem.",  "nodelist.",
					       "quorum.",  "nozzle.", "uidgid.config."};
	char key[KEY_SIZE];
	struct value value;

	for (size_t i = 0; i < countof(sections); i++) {
		char after[KEY_SIZE] = "";

		while (map_next(world, node, after, sections[i], key, &value)) {
			strcpy(after, key);
			if (!survives_reload(world, node, file, key))
				map_delete(world, node, key);
		}
	}
}

static void set_ping_keys(struct world *world, uint32_t node, const struct key_list *file)
{
	struct key_list pings = {0};

	totem_ping_keys(world, node, file, cmap_node(world, node)->ping_token_ms, &pings);
	set_all(world, node, &pings);
	free(pings.keys);
}

static void set_file_keys(struct world *world, uint32_t node, const struct key_list *file)
{
	uint32_t config = node_of(world, node)->running_config;
	struct key_list list = {0};

	for (uint32_t i = 0; i < file->count; i++)
		if (strcmp(file->keys[i].name, "quorum.provider") != 0)
			list_add(&list, file->keys[i].name, file->keys[i].type, file->keys[i].bytes,
				 file->keys[i].size);
	totem_keys(file, conf_file_of(world, node, config).totem, daemon_config(world, node)->node_count, &list);
	list_sort(&list);
	set_all(world, node, &list);
	free(list.keys);
}

/* The file whose keys survive the reload. A rejected `reload` step is covered by keys_lost. */
static uint32_t file_of_last_reload(const struct world *world, uint32_t node)
{
	const struct node_state *state = node_of(world, node);
	const bool is_rejected_edit = state->map & MAP_UNPLACED && conf_file_edited(world, state->file_config) &&
				      !conf_file_of(world, node, state->file_config).refusal;

	return is_rejected_edit ? state->file_config : state->running_config;
}

static void reload_map(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);
	struct key_list file = {0}, read = {0};

	file_keys(world, node, node_of(world, node)->running_config, &file);
	file_keys(world, node, file_of_last_reload(world, node), &read);
	set_reload_in_progress(world, node, true);
	delete_stale_keys(world, node, &read);
	free(read.keys);
	set_ping_keys(world, node, &file);
	if (map->reload_status == VQ_OK)
		set_file_keys(world, node, &file);
	map_set(world, node, RELOAD_STATUS,
		(struct value){VALUE_I32, 4, &(int32_t){cmap_node(world, node)->reload_status}});
	if (cmap_node(world, node)->reload_status == VQ_OK) {
		cmap_quorum_was_reread(world, node);
		cmap_update_runtime(world, node);
	}
	set_reload_in_progress(world, node, false);
	free(file.keys);
}

/* A file that the parser rejects leaves totemconfig_reload_in_progress set, and changes nothing else. */
static bool is_refused_by_parser(const struct world *world, uint32_t node)
{
	return node_of(world, node)->map & MAP_RELOADING;
}

/* After a reload, knet's ping timers derive from the token timeout that applied before it. */
static uint32_t token_before(const struct world *world, uint32_t node)
{
	const struct cmap_node *map = cmap_node(world, node);
	struct corosync_conf before = conf_file_of(world, node, map->config);

	return (uint32_t)totem_times(map->has_totem ? &map->totem : before.totem, before.config->node_count).token_ms;
}

int cmap_reloaded(struct world *world, uint32_t node)
{
	struct cmap_node *map = cmap_node(world, node);
	bool by_parser = is_refused_by_parser(world, node);
	uint32_t token_ms = token_before(world, node);
	const struct vq_config *before = conf_file_of(world, node, map->config).config;

	map->config = node_of(world, node)->running_config;
	map->map_flags = node_of(world, node)->map;
	if (by_parser) {
		if (map->is_filled)
			map_set(world, node, TOTEM_RELOAD_IN_PROGRESS, (struct value){VALUE_U8, 1, &(uint8_t){1}});
		return VQ_ERR_INVALID_PARAM;
	}
	map->reload_status = map->map_flags & MAP_UNPLACED ? VQ_ERR_INVALID_PARAM : VQ_OK;
	map->quorum_reread = 1;
	map->has_totem = map->has_totem && map->reload_status != VQ_OK;
	map->ping_token_ms = token_ms;
	if (map->reload_status == VQ_OK)
		access_read_files(world, node);
	else
		access_drop_removed(world, node);
	stats_reloaded(world, node, before);
	if (cmap_node(world, node)->is_filled)
		reload_map(world, node);
	return cmap_node(world, node)->reload_status;
}

/* ---- refresh ---- */

void cmap_refresh(struct world *world, uint32_t node)
{
	const struct cmap_node *map = cmap_node(world, node);
	uint64_t events = state_of(world)->events + 1;

	if (!map->is_filled)
		fill_map(world, node);
	else if (map->config != node_of(world, node)->running_config || map->map_flags != node_of(world, node)->map)
		cmap_reloaded(world, node);
	if (cmap_node(world, node)->refreshed_at != events)
		cmap_update_runtime(world, node);
	cmap_node(world, node)->refreshed_at = events;
}
