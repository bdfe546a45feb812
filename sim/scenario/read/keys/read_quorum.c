/* The quorum section of a scenario: corosync.conf's own keys, written as YAML. */
#include <string.h>

#include "sim/conf/conf_values.h"
#include "sim/scenario/read/keys/read_quorum.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/node_groups.h"

/* `lowest`, `highest`, an id or a list of ids: as the text corosync.conf would have. */
static const char *read_tie_breaker_node(struct reader *reader, const struct tree *tree)
{
	uint32_t id = nodeid_by_name(reader, tree, "auto_tie_breaker_node");
	const char *text = "";

	if (id != 0)
		return take_format(&reader->reading, "%u", id);
	if (tree->kind == TREE_SCALAR)
		return read_text(reader, tree, "auto_tie_breaker_node");
	expect_list(reader, tree, "auto_tie_breaker_node", "nodes");
	for (uint32_t i = 0; i < tree->count; i++) {
		id = read_nodeid(reader, tree->items[i], "auto_tie_breaker_node");
		if (id == 0)
			(void)read_number(reader, tree->items[i], "auto_tie_breaker_node", 1, UINT32_MAX);
		text = take_format(&reader->reading, "%s%s%u", text, i == 0 ? "" : " ", id);
	}
	return text;
}

static void take_keys(struct reader *reader, const struct fields *fields, uint32_t keys, struct vq_config *config)
{
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		const struct field *given = keys & (uint32_t)key->bit ? field(fields, key->name) : NULL;

		if (given == NULL)
			continue;
		if (key->bit == VQ_KEY_AUTO_TIE_BREAKER_NODE)
			conf_set_text(key, config, read_tie_breaker_node(reader, expand_groups(reader, given->tree)));
		else if (key->kind == CONF_TEXT)
			conf_set_text(key, config, given->text);
		else
			conf_set_number(key, config, (uint32_t)given->number);
		config->given |= (uint32_t)key->bit;
	}
}

void read_quorum(struct reader *reader, const struct tree *tree, struct vq_config *config)
{
	struct fields fields;
	const struct field *provider;

	fields_read(reader, &words_quorum, tree, &fields);
	provider = field(&fields, "provider");
	if (provider != NULL && strcmp(provider->text, "corosync_votequorum") != 0)
		mistake(&reader->reading, provider->tree->at, "provider: only corosync_votequorum is supported");
	take_keys(reader, &fields, ~conf_device_keys(), config);
	if (field(&fields, "device") != NULL) {
		struct fields device;

		fields_read(reader, &words_device, field(&fields, "device")->tree, &device);
		take_keys(reader, &device, conf_device_keys(), config);
	}
}
