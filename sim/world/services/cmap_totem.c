/* Totem's effective settings: from the file's totem.* keys, or the map's once a client has changed one. */
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/conf/conf_values.h"
#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_map.h"

#define RUNTIME_PREFIX "runtime.config.totem."

static const struct cmap_key *find_totem_key(const struct key_list *file, const char *name, enum value_type type)
{
	char path[80];
	const struct cmap_key *key;

	snprintf(path, sizeof path, "totem.%s", name);
	key = list_find(file, path);
	return key && key->type == (uint32_t)type ? key : NULL;
}

/* A key of the wrong type counts as unset. */
static uint32_t totem_number(const struct key_list *file, const char *name, uint32_t fallback)
{
	const struct cmap_key *key = find_totem_key(file, name, VALUE_U32);
	uint32_t value = fallback;

	if (key)
		memcpy(&value, key->bytes, sizeof value);
	return value;
}

static uint32_t nonzero_number(const struct key_list *file, const char *name, uint32_t fallback)
{
	uint32_t value = totem_number(file, name, 0);

	return value ? value : fallback;
}

/* For most keys, 0 selects the default. */
static uint32_t effective_value(const struct key_list *file, const struct conf_key *key)
{
	return key->zero_counts ? totem_number(file, key->name, key->usual)
				: nonzero_number(file, key->name, key->usual);
}

struct totem totem_read(const struct key_list *file)
{
	struct totem totem = {0};

	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++)
		conf_set_number(key, &totem, effective_value(file, key));
	return totem;
}

static void add_u32(struct key_list *list, const char *name, uint64_t value)
{
	char path[100];

	snprintf(path, sizeof path, RUNTIME_PREFIX "%s", name);
	list_u32(list, path, (uint32_t)value);
}

static bool totem_equals(const struct key_list *file, const char *name, const char *word)
{
	const struct cmap_key *key = find_totem_key(file, name, VALUE_TEXT);

	return key && strcmp((const char *)key->bytes, word) == 0;
}

/* The keys are in the daemon's notification order: a value precedes those derived from it. */
void totem_keys(const struct key_list *file, const struct totem *totem, uint32_t node_count, struct key_list *list)
{
	const struct conf_section *section = conf_section("totem");
	struct totem_times times = totem_times(totem, node_count);
	const struct cmap_key *model = find_totem_key(file, "knet_compression_model", VALUE_TEXT),
			      *level = find_totem_key(file, "knet_compression_level", VALUE_I32);

	add_u32(list, "token_retransmits_before_loss_const", totem->retransmits ? totem->retransmits : 4);
	add_u32(list, "token", times.token_ms);
	add_u32(list, "token_retransmit", times.retransmit_ms);
	add_u32(list, "hold", times.hold_ms);
	add_u32(list, "consensus", times.consensus_ms);
	add_u32(list, "join", times.join_ms);
	add_u32(list, "merge", times.merge_ms);
	for (uint32_t i = 0; i < section->key_count; i++)
		if (section->keys[i].at_once && section->keys[i].most == UINT32_MAX)
			add_u32(list, section->keys[i].name, effective_value(file, &section->keys[i]));
	add_u32(list, "block_unlisted_ips", !totem_equals(file, "block_unlisted_ips", "no"));
	add_u32(list, "cancel_token_hold_on_retransmit",
		totem_equals(file, "cancel_token_hold_on_retransmit", "yes"));
	list_add(list, RUNTIME_PREFIX "knet_compression_level", VALUE_I32,
		 level ? level->bytes : (unsigned char[4]){0}, 4);
	list_text(list, RUNTIME_PREFIX "knet_compression_model", model ? (const char *)model->bytes : "none");
}

/* knet's ping timeout defaults to the token timeout divided by the pong count, and its ping interval to half of that. */
void totem_ping_keys(const struct world *world, uint32_t node, const struct key_list *file, uint64_t token_ms,
		     struct key_list *list)
{
	static const struct {
		const char *name;
		uint32_t divisor;
	} pings[] = {{"knet_ping_timeout", 1}, {"knet_ping_interval", 2}};
	char name[64];

	for (uint32_t link = 0; link < LINKS_MAX; link++) {
		uint32_t pongs;

		if (!node_has_link(world, node, link))
			continue;
		snprintf(name, sizeof name, "interface.%u.knet_pong_count", link);
		pongs = nonzero_number(file, name, 2);
		for (size_t i = 0; i < countof(pings); i++) {
			snprintf(name, sizeof name, "interface.%u.%s", link, pings[i].name);
			add_u32(list, name,
				nonzero_number(file, name, (uint32_t)(token_ms / pongs / pings[i].divisor)));
		}
	}
}

bool totem_is_live_key(const char *path)
{
	const struct conf_key *key = conf_key_at(path);

	return key && key->at_once;
}
