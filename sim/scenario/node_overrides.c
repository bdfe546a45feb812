#include "sim/scenario/node_overrides.h"

#include <string.h>

#include "sim/conf/conf_peers.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/reader.h"

#define WORD_LENGTH_MAX 64u

/* It is written into a corosync.conf, where it must stay one value. */
static const char *read_plain_word(struct reader *reader, const struct fields *fields, const char *key)
{
	static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
	const struct field *given = field(fields, key);

	if (given &&
	    (!*given->text || strlen(given->text) > WORD_LENGTH_MAX || given->text[strspn(given->text, allowed)]))
		expected(reader, given->tree, key, "a word of up to 64 letters, digits, '-', '_' and '.'");
	return given ? given->text : NULL;
}

void read_overrides(struct reader *reader, const struct tree *tree)
{
	bool seen[NODES_MAX] = {false};

	expect_map(reader, tree, "overrides", "nodes to their own settings, as in {3: {authkey: other}}");
	for (size_t i = 0; i < tree->count; i++) {
		uint32_t node = read_key_node(reader, tree->items[2 * i], "overrides", seen);
		struct node_overrides *own = take(&reader->reading, 1, sizeof *own);
		struct fields fields;

		fields_read(reader, &words_overrides, tree->items[2 * i + 1], &fields);
		own->at = tree->items[2 * i]->at;
		own->authkey = read_plain_word(reader, &fields, "authkey");
		own->cluster_name = read_plain_word(reader, &fields, "cluster_name");
		own->has_config_version = field(&fields, "config_version") != NULL;
		if (own->has_config_version)
			own->config_version = (uint32_t)field(&fields, "config_version")->number;
		reader->nodes[node].overrides = own;
	}
}

/* A cipher requires a hash, so the hash decides. */
static bool uses_key(const struct scenario *scenario)
{
	if (totem_has_option(&scenario->totem, TOTEM_CRYPTO_HASH))
		return strcmp(totem_option_word(&scenario->totem, TOTEM_CRYPTO_HASH), "none") != 0;
	return scenario->conf ? conf_uses_key(scenario->conf, false) : totem_has_cipher(&scenario->totem);
}

/* corosync.conf(5): the multicast address is derived from the name, unless the file gives one. */
static bool uses_cluster_name(const struct scenario *scenario)
{
	const struct conf_map *map = scenario->conf ? &scenario->conf->map : NULL;

	return map && !scenario->totem.transport && strcmp(conf_map_text(map, "totem.transport", ""), "udp") == 0 &&
	       !conf_map_get(map, "totem.interface.0.mcastaddr") &&
	       strcmp(conf_map_text(map, "totem.interface.0.broadcast", "no"), "yes") != 0;
}

/* What sets the node's packets apart; NULL: nothing. Keys need knet, so at most one of the two counts. */
static const char *own_secret(const struct scenario *scenario, uint32_t node)
{
	const struct node_overrides *own = scenario->nodes[node].overrides;

	if (!own)
		return NULL;
	if (uses_key(scenario))
		return own->authkey;
	if (!own->cluster_name || !uses_cluster_name(scenario))
		return NULL;
	return strcmp(own->cluster_name, conf_map_text(&scenario->conf->map, "totem.cluster_name", "")) != 0
		       ? own->cluster_name
		       : NULL;
}

static const char *obstacle_in_file(const struct scenario *scenario, uint32_t node)
{
	const struct conf *conf = scenario->conf;

	for (uint32_t i = 0; conf && conf->obstacles && i < conf->node_count; i++)
		if (conf->nodes[i].nodeid == scenario->nodes[node].nodeid)
			return conf->obstacles[i];
	return NULL;
}

static uint32_t island_of(const struct scenario *scenario, uint32_t node)
{
	const char *secret = own_secret(scenario, node);

	if (obstacle_in_file(scenario, node))
		return node + 1;
	for (uint32_t other = 0; secret && other < node; other++) {
		const char *theirs = own_secret(scenario, other);

		if (theirs && strcmp(theirs, secret) == 0 && !obstacle_in_file(scenario, other))
			return other + 1;
	}
	return secret ? node + 1 : 0;
}

void find_islands(struct reader *reader)
{
	struct scenario *scenario = reader->scenario;

	for (uint32_t node = 0; node < scenario->node_count; node++) {
		reader->nodes[node].island = island_of(scenario, node);
		scenario->has_islands |= reader->nodes[node].island != reader->nodes[0].island;
	}
}

const char *island_reason(const struct scenario *scenario, uint32_t node)
{
	if (obstacle_in_file(scenario, node))
		return obstacle_in_file(scenario, node);
	return uses_key(scenario) ? "it has another authkey, so each side discards the other's packets"
				  : "it has another cluster_name, and with transport udp another multicast address";
}

const char *override_without_effect(const struct scenario *scenario, uint32_t node)
{
	const struct node_overrides *own = scenario->nodes[node].overrides;

	if (own && own->authkey && !uses_key(scenario))
		return "corosync reads no authkey without crypto_hash or secauth in the totem section";
	if (own && own->cluster_name && !scenario->nodes[node].island && !uses_cluster_name(scenario))
		return "corosync does not compare cluster names; only an authkey keeps clusters apart";
	return NULL;
}
