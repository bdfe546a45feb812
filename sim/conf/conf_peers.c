#include "sim/conf/conf_peers.h"

#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/conf/conf_file.h"

#define DEFAULT_PORT 5405u

static struct conf_crypto crypto_of(const struct conf_map *map, bool is_on_by_default)
{
	const bool has_secauth =
		strcmp(conf_map_text(map, "totem.secauth", is_on_by_default ? "on" : "off"), "on") == 0;

	return (struct conf_crypto){conf_map_text(map, "totem.crypto_cipher", has_secauth ? "aes256" : "none"),
				    conf_map_text(map, "totem.crypto_hash", has_secauth ? "sha256" : "none")};
}

struct conf_crypto conf_crypto(const struct conf_map *map, uint32_t versions)
{
	return crypto_of(map, versions == 1u << COROSYNC_3_2_0 &&
				      strcmp(conf_map_text(map, "totem.transport", "knet"), "knet") == 0);
}

bool conf_uses_key(const struct conf *conf, bool as_corosync2)
{
	return strcmp((as_corosync2 ? crypto_of(&conf->map, true) : conf_crypto(&conf->map, conf->versions)).hash,
		      "none") != 0;
}

static const char *transport_of(const struct conf *conf)
{
	return conf_map_text(&conf->map, "totem.transport", "knet");
}

static uint32_t port_of(const struct conf *conf, uint32_t link)
{
	const struct conf_value *port = conf_map_find(&conf->map, "totem.interface.%u.mcastport", link);

	return port && port->is_number ? (uint32_t)port->number : DEFAULT_PORT + link;
}

static const char *protocol_of(const struct conf *conf, uint32_t link)
{
	const struct conf_value *protocol = conf_map_find(&conf->map, "totem.interface.%u.knet_transport", link);

	return protocol ? protocol->text : "udp";
}

uint32_t conf_peer_settings(const struct conf *conf, struct peer_setting settings[PEER_SETTINGS_MAX])
{
	const char *const texts[][2] = {
		{"transport", transport_of(conf)},
		{"crypto_cipher", conf_crypto(&conf->map, conf->versions).cipher},
		{"crypto_hash", conf_crypto(&conf->map, conf->versions).hash},
	};
	uint32_t count = 0;

	for (; count < countof(texts); count++) {
		settings[count] = (struct peer_setting){0};
		snprintf(settings[count].key, sizeof settings->key, "%s", texts[count][0]);
		snprintf(settings[count].value, sizeof settings->value, "%s", texts[count][1]);
	}
	for (uint32_t link = 0; count < PEER_SETTINGS_MAX && (link == 0 || link < conf->link_count); link++) {
		settings[count] = (struct peer_setting){.is_of_link = true};
		snprintf(settings[count].key, sizeof settings->key, "mcastport of link %u", link);
		snprintf(settings[count].value, sizeof settings->value, "%u", port_of(conf, link));
		settings[++count] = (struct peer_setting){.is_of_link = true};
		snprintf(settings[count].key, sizeof settings->key, "knet_transport of link %u", link);
		snprintf(settings[count++].value, sizeof settings->value, "%s", protocol_of(conf, link));
	}
	return count;
}

static const char *first_difference(const struct conf_map *map, const struct conf_map *other, const char *after,
				    const char *first)
{
	for (uint32_t i = 0; i < map->room; i++) {
		const struct conf_value *value = &map->slots[i], *same;

		if (value->path == NULL || strncmp(value->path, "totem.", 6) != 0 ||
		    strcmp(value->path, after) <= 0 || (first != NULL && strcmp(value->path, first) >= 0))
			continue;
		same = conf_map_get(other, value->path);
		if (same == NULL || strcmp(same->text, value->text) != 0)
			first = value->path;
	}
	return first;
}

bool conf_keys_differ(const struct conf *a, const struct conf *b)
{
	return conf_map_get(&a->map, "totem.key") && conf_map_get(&b->map, "totem.key") &&
	       a->key_digest != b->key_digest;
}

const char *conf_next_totem_difference(const struct conf *a, const struct conf *b, const char *after)
{
	const char *key = conf_keys_differ(a, b) && strcmp("totem.key", after) > 0 ? "totem.key" : NULL;

	return first_difference(&a->map, &b->map, after, first_difference(&b->map, &a->map, after, key));
}

const char *conf_node_address(const struct conf *conf, uint32_t nodeid, uint32_t link)
{
	/* Sections that give no id leave gaps, so the count of nodes is no bound. */
	for (uint32_t place = 0; place < conf->map.count; place++) {
		const struct conf_value *id = conf_map_find(&conf->map, "nodelist.node.%u.nodeid", place), *address;

		if (id == NULL || id->number != nodeid)
			continue;
		address = conf_map_find(&conf->map, "nodelist.node.%u.ring%u_addr", place, link);
		return address ? address->text : NULL;
	}
	return NULL;
}

bool conf_cuts_off(const struct conf *a, const struct conf *b, uint32_t nodeid)
{
	bool has_link = false;

	for (uint32_t link = 0; link < CONF_LINKS; link++) {
		const char *one = conf_node_address(a, nodeid, link), *other = conf_node_address(b, nodeid, link);

		if (!one || !other)
			continue;
		if (!conf_addresses_differ(one, other) && port_of(a, link) == port_of(b, link) &&
		    strcmp(protocol_of(a, link), protocol_of(b, link)) == 0)
			return false;
		has_link = true;
	}
	return has_link;
}
