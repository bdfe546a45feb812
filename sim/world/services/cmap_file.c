/*
 * Keys come from the user's corosync.conf if there is one. Otherwise, and for sections that a reload has replaced,
 * they are derived from the scenario.
 */
#include "sim/world/conf_files.h"
#include "sim/world/services/access.h"
#include "sim/world/services/cmap_map.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/conf/conf_values.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/config_version.h"
#include "sim/scenario/network_address.h"
#include "sim/scenario/write_conf.h"
#include "sim/world/services/link_address.h"

struct user_conf { /* the flags say which sections are still in effect */
	const struct conf *conf;
	bool has_nodelist, has_totem, has_uidgid;
};

/* ---- from the user's corosync.conf ---- */

static bool has_prefix(const char *path, const char *section)
{
	return strncmp(path, section, strlen(section)) == 0;
}

/* "totem.interface.0.mcastport" is a key of totem.interface. */
static const struct conf_key *known_key(const char *path)
{
	char plain[KEY_SIZE] = "";
	const char *fragment = path, *dot;

	for (; (dot = strchr(fragment, '.')) != NULL; fragment = dot + 1)
		if (strspn(fragment, "0123456789") < (size_t)(dot - fragment))
			strncat(plain, fragment, (size_t)(dot + 1 - fragment));
	return conf_key_at(strcat(plain, fragment));
}

static enum value_type type_of(const struct conf_value *value)
{
	const struct conf_key *key = known_key(value->path);

	if (key && key->kind == CONF_HUGE)
		return VALUE_U64;
	if (!value->is_number)
		return VALUE_TEXT;
	if (has_prefix(value->path, "uidgid."))
		return VALUE_U8;
	if (!key || key->most == UINT32_MAX)
		return VALUE_U32;
	return key->least < 0 ? VALUE_I32 : key->most <= UINT8_MAX ? VALUE_U8 : VALUE_U16;
}

static void add_value(struct key_list *list, const struct conf_value *value)
{
	uint64_t number = value->is_number ? (uint64_t)value->number : strtoull(value->text, NULL, 10);

	if (type_of(value) == VALUE_TEXT)
		list_text(list, value->path, value->text);
	else
		list_integer(list, value->path, type_of(value), number);
}

/* Totem timers, which a reload may have replaced. */
static bool is_timer(const char *path)
{
	const struct conf_key *key = has_prefix(path, "totem.") ? conf_key_at(path) : NULL;

	return key && key->path;
}

/* votequorum's keys come from its parsed configuration. */
static bool is_skipped(const struct user_conf *user, const struct conf_value *value)
{
	const char *path = value->path;

	if (has_prefix(path, "uidgid."))
		return !user->has_uidgid || !value->is_number;
	return (has_prefix(path, "nodelist.") && !user->has_nodelist) || (is_timer(path) && !user->has_totem) ||
	       cmap_is_read_by_quorum(path);
}

static void add_user_conf(struct key_list *list, const struct user_conf *user)
{
	const struct conf_map *map = &user->conf->map;

	for (uint32_t i = 0; i < map->room; i++)
		if (map->slots[i].path && strlen(map->slots[i].path) <= KEY_MAX && !is_skipped(user, &map->slots[i]))
			add_value(list, &map->slots[i]);
}

static bool same_nodes(const struct vq_config *config, const struct conf *conf)
{
	if (config->node_count != conf->node_count)
		return false;
	for (uint32_t i = 0; i < conf->node_count; i++)
		if (config->nodes[i].nodeid != conf->nodes[i].nodeid ||
		    config->nodes[i].votes != conf->nodes[i].votes)
			return false;
	return true;
}

/* ---- from the scenario ---- */

static void add_nodelist(struct key_list *list, const struct world *world, const struct vq_config *config)
{
	char name[256];

	for (uint32_t i = 0; i < config->node_count; i++) {
		int index = scenario_node_index(world->scenario, config->nodes[i].nodeid);

		if (index < 0)
			continue;
		list_u32(list, key_name("nodelist.node.", i, ".nodeid"), config->nodes[i].nodeid);
		for (uint32_t link = 0; link < network_links(world->scenario); link++) {
			snprintf(name, sizeof name, "nodelist.node.%u.ring%u_addr", i, link);
			list_text(list, name, link_address(world, (uint32_t)index, link).text);
		}
		node_name(world, (uint32_t)index, name);
		if (*name)
			list_text(list, key_name("nodelist.node.", i, ".name"), name);
		if (config->nodes[i].votes != 1)
			list_u32(list, key_name("nodelist.node.", i, ".quorum_votes"), config->nodes[i].votes);
	}
}

static void add_local_node_pos(struct key_list *list, const struct world *world, uint32_t node,
			       const struct vq_config *config)
{
	for (uint32_t i = 0; i < config->node_count; i++)
		if (config->nodes[i].nodeid == world->scenario->nodes[node].nodeid)
			list_u32(list, LOCAL_NODE_POS, i);
}

static void add_device(struct key_list *list, const struct world *world, const struct conf_device *device)
{
	char name[KEY_SIZE];

	for (uint32_t i = 0; device && i < device->setting_count; i++) {
		snprintf(name, sizeof name, "quorum.device.%s", device->settings[i].key);
		list_text(list, name, device->settings[i].text);
	}
	if (world->scenario->real_device &&
	    !(device && conf_device_setting(device, "net.host"))) /* corosync-qdevice reads it */
		list_text(list, "quorum.device.net.host", CONF_SERVER);
}

static void add_timers(struct key_list *list, const struct totem *totem)
{
	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++)
		if (conf_number(key, totem) != key->usual)
			list_u32(list, key->path, conf_number(key, totem));
}

/* The following keys replace those of the user's file, as in conf_write(). */
static void replace_text(struct key_list *list, const char *name, const char *text)
{
	list_remove(list, name);
	list_text(list, name, text);
}

static void replace_option(struct key_list *list, const char *section, const struct totem *totem,
			   enum totem_option option)
{
	const char *word = totem_option_word(totem, option);
	char path[KEY_SIZE], number[16];
	const struct conf_key *key;

	snprintf(path, sizeof path, "%s%s", section, totem_option_keys[option].name);
	snprintf(number, sizeof number, "%u", totem->options[option]);
	key = known_key(path);
	list_remove(list, path);
	add_value(list, &(struct conf_value){.path = path,
					     .text = word ? word : number,
					     .is_number = !word && key && key->kind == CONF_NUMBER,
					     .number = totem->options[option]});
}

static void add_totem_options(struct key_list *list, const struct scenario *scenario, const struct totem *totem)
{
	if (scenario->totem.transport)
		replace_text(list, "totem.transport", totem_transport_names[scenario->totem.transport]);
	if (!scenario->conf && totem_has_cipher(totem))
		list_text(list, "totem.crypto_hash", "sha256");
	for (enum totem_option option = 0; option < TOTEM_OPTION_COUNT; option++) {
		if (!totem_has_option(totem, option) || option == TOTEM_CONFIG_VERSION)
			continue;
		if (!totem_option_keys[option].is_per_link)
			replace_option(list, "totem.", totem, option);
		for (uint32_t link = 0; totem_option_keys[option].is_per_link && link < network_links(scenario);
		     link++)
			replace_option(list, key_name("totem.interface.", link, "."), totem, option);
	}
}

static void add_node_keys(struct key_list *list, const struct scenario *scenario, uint32_t node, uint32_t reload)
{
	const struct node_overrides *own = scenario->nodes[node].overrides;
	const uint64_t version = config_version_of(scenario, node, reload);

	if (version != (scenario->conf ? scenario->conf->config_version : 0)) {
		list_remove(list, "totem.config_version");
		list_u64(list, "totem.config_version", version);
	}
	if (own && own->cluster_name)
		replace_text(list, "totem.cluster_name", own->cluster_name);
}

static const char *default_transport(const struct world *world)
{
	return cmap_has_knet(world) ? "knet" : "udpu";
}

static void add_scenario_file(struct key_list *list, const struct world *world, uint32_t node, uint32_t reload,
			      bool has_uidgid)
{
	struct corosync_conf file = scenario_conf(world->scenario, node, reload);
	const struct conf *conf = world->scenario->conf;
	struct user_conf user = {.conf = conf, .has_uidgid = has_uidgid};

	if (conf) {
		user.has_nodelist = same_nodes(file.config, conf);
		user.has_totem = memcmp(file.totem, &conf->totem, sizeof *file.totem) == 0;
		add_user_conf(list, &user);
	} else {
		list_text(list, "totem.cluster_name", "votesim");
		list_text(list, "totem.transport", default_transport(world));
		list_u32(list, "totem.version", 2);
		list_text(list, "quorum.provider", "corosync_votequorum");
		add_device(list, world, file.device);
	}
	if (!user.has_nodelist)
		add_nodelist(list, world, file.config);
	if (!user.has_totem)
		add_timers(list, file.totem);
	add_totem_options(list, world->scenario, file.totem);
	add_node_keys(list, world->scenario, node, reload);
}

void file_keys(const struct world *world, uint32_t node, uint32_t file, struct key_list *list)
{
	const struct vq_config *config = conf_file_of(world, node, file).config;
	const struct conf *edited = conf_file_edited(world, file);
	const bool has_access_keys = access_keys(world, node, list);

	if (edited)
		add_user_conf(list, &(struct user_conf){.conf = edited, .has_nodelist = true, .has_totem = true});
	else
		add_scenario_file(list, world, node, file, !has_access_keys);
	if (edited && !world->scenario->conf)
		replace_text(list, "totem.transport", default_transport(world));
	add_local_node_pos(list, world, node, config);
	cmap_quorum_keys(config, list);
	list_sort(list);
}
