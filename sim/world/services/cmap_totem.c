/* How totem runs: worked out of the totem keys of a file, or of the map once a program has changed one. */
#include <stdio.h>
#include <string.h>

#include "sim/conf/conf_values.h"
#include "sim/world/services/link_address.h"
#include "sim/world/services/cmap_map.h"

#define RUNS "runtime.config.totem."

static const struct own_key *find_totem_key(const struct key_list *file, const char *name, enum value_type type)
{
	char path[80];
	const struct own_key *key;

	snprintf(path, sizeof path, "totem.%s", name);
	key = list_find(file, path);
	return key && key->type == (uint32_t)type ? key : NULL;
}

/* A key of another type counts as not given. */
static uint32_t totem_number(const struct key_list *file, const char *name, uint32_t otherwise)
{
	const struct own_key *key = find_totem_key(file, name, VALUE_U32);
	uint32_t value = otherwise;

	if (key)
		memcpy(&value, key->bytes, sizeof value);
	return value;
}

static uint32_t number_but_0(const struct key_list *file, const char *name, uint32_t otherwise)
{
	uint32_t value = totem_number(file, name, 0);

	return value ? value : otherwise;
}

/* As the file has it; 0 mostly stands for the usual value. */
static uint32_t in_force(const struct key_list *file, const struct conf_key *key)
{
	return key->zero_counts ? totem_number(file, key->name, key->usual)
				: number_but_0(file, key->name, key->usual);
}

struct totem totem_read(const struct key_list *file)
{
	struct totem totem = {0};

	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++)
		conf_set_number(key, &totem, in_force(file, key));
	return totem;
}

static void put_u32(struct key_list *list, const char *name, uint64_t value)
{
	char path[100];

	snprintf(path, sizeof path, RUNS "%s", name);
	list_u32(list, path, (uint32_t)value);
}

static bool totem_says(const struct key_list *file, const char *name, const char *word)
{
	const struct own_key *key = find_totem_key(file, name, VALUE_TEXT);

	return key && strcmp((const char *)key->bytes, word) == 0;
}

/* Its first value comes before those that are worked out of it, as the daemon tells them. */
void totem_keys(const struct key_list *file, const struct totem *totem, uint32_t node_count, struct key_list *list)
{
	const struct conf_section *section = conf_section("totem");
	struct totem_times times = totem_times(totem, node_count);
	const struct own_key *model = find_totem_key(file, "knet_compression_model", VALUE_TEXT),
			     *level = find_totem_key(file, "knet_compression_level", VALUE_I32);

	put_u32(list, "token_retransmits_before_loss_const", totem->retransmits ? totem->retransmits : 4);
	put_u32(list, "token", times.token_ms);
	put_u32(list, "token_retransmit", times.retransmit_ms);
	put_u32(list, "hold", times.hold_ms);
	put_u32(list, "consensus", times.consensus_ms);
	put_u32(list, "join", times.join_ms);
	put_u32(list, "merge", times.merge_ms);
	for (uint32_t i = 0; i < section->key_count; i++)
		if (section->keys[i].at_once && section->keys[i].most == UINT32_MAX)
			put_u32(list, section->keys[i].name, in_force(file, &section->keys[i]));
	put_u32(list, "block_unlisted_ips", !totem_says(file, "block_unlisted_ips", "no"));
	put_u32(list, "cancel_token_hold_on_retransmit", totem_says(file, "cancel_token_hold_on_retransmit", "yes"));
	list_put(list, RUNS "knet_compression_level", VALUE_I32, level ? level->bytes : (unsigned char[4]){0}, 4);
	list_text(list, RUNS "knet_compression_model", model ? (const char *)model->bytes : "none");
}

/* How often knet asks whether a link is there: a quarter of the token's timeout, and half of it without an answer. */
void totem_ping_keys(const struct world *world, uint32_t node, const struct key_list *file, uint64_t token_ms,
		     struct key_list *list)
{
	static const struct {
		const char *name;
		uint32_t part;
	} pings[] = {{"knet_ping_timeout", 2}, {"knet_ping_interval", 4}};
	char name[64];

	for (uint32_t link = 0; link < LINKS_MAX; link++) {
		if (!node_has_link(world, node, link))
			continue;
		for (size_t i = 0; i < sizeof pings / sizeof *pings; i++) {
			snprintf(name, sizeof name, "interface.%u.%s", link, pings[i].name);
			put_u32(list, name, number_but_0(file, name, (uint32_t)(token_ms / pings[i].part)));
		}
	}
}

bool totem_runs_by(const char *path)
{
	const struct conf_key *key = conf_key_at(path);

	return key && key->at_once;
}
