#include "sim/scenario/write/expect_values.h"

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/scenario/read/keys/extra_info_key.h"
#include "sim/scenario/vocabulary.h"

struct value_tree *node_value(struct value_maker maker, uint32_t nodeid)
{
	char id[NODE_ROOM];
	const char *name = maker.uses_names ? nodeid_called(maker.scenario, nodeid, id) : id;
	struct value_tree *node =
		name == id ? value_number(maker.arena, nodeid, NULL) : value_name(maker.arena, name);

	node->has_number = true;
	node->number = nodeid;
	return node;
}

struct value_tree *nodes_value(struct value_maker maker, const uint32_t *nodeids, uint32_t count)
{
	struct value_tree *set = value_new(maker.arena, VALUE_SET);

	for (uint32_t i = 0; i < count; i++)
		(void)value_put(set, NULL, node_value(maker, nodeids[i]));
	return set;
}

static const char *node_text(struct value_maker maker, uint32_t node)
{
	return node_value(maker, maker.scenario->nodes[node].nodeid)->text;
}

/* `word` may be NULL. */
static void put_field(struct value_maker maker, struct value_tree *fields, const char *key, uint64_t number,
		      const char *word)
{
	(void)value_put(fields, key, value_number(maker.arena, number, maker.uses_words ? word : NULL));
}

static void put_node_field(struct value_maker maker, struct value_tree *fields, const char *key, uint32_t nodeid)
{
	put_field(maker, fields, key, nodeid, node_value(maker, nodeid)->text);
}

/* In both spellings. */
static void put_extra_info(struct value_maker maker, struct value_tree *fields, struct vq_extra_info extra)
{
	const bool is_text = extra_info_is_text(extra);
	char *hex = extra_info_hex(extra);
	const char *text =
		value_format(maker.arena, "%.*s", (int)extra.size, extra.size ? (const char *)extra.bytes : "");
	struct value_tree *info = value_put(fields, "info", value_word(maker.arena, VALUE_TEXT, text));

	info->is_alternative = !is_text;
	info->unknown = is_text ? NULL : "it is not plain text: write 'hex' instead";
	value_put(fields, "hex", value_word(maker.arena, VALUE_TEXT, value_format(maker.arena, "%s", hex)))
		->is_alternative = is_text;
	free(hex);
}

/* ---- callbacks ---- */

/* form: PATTERN_MEMBERS, PATTERN_NODES or PATTERN_NODES_ORDERED. */
static struct value_tree *entries_value(struct value_maker maker, const struct callback_pattern *pattern,
					uint32_t form)
{
	struct value_tree *entries = value_new(maker.arena, form == PATTERN_NODES_ORDERED ? VALUE_LIST : VALUE_SET);

	entries->is_mapping = form == PATTERN_NODES;
	entries->is_alternative = form == PATTERN_NODES_ORDERED && pattern->given & PATTERN_NODES;
	for (uint32_t i = 0; i < pattern->count; i++) {
		const struct vq_entry entry = pattern->entries[i];
		const char *state = name_of_value(&names_node_states, entry.state);
		struct value_tree *node = node_value(maker, entry.nodeid), *pair;

		if (form == PATTERN_MEMBERS) {
			(void)value_put(entries, NULL, node);
		} else if (form == PATTERN_NODES) {
			put_field(maker, entries, node->text, entry.state, state);
			entries->items[i]->nodeid = entry.nodeid;
		} else {
			pair = value_put(entries, NULL, value_new(maker.arena, VALUE_LIST));
			(void)value_put(pair, NULL, node);
			put_field(maker, pair, NULL, entry.state, state);
		}
	}
	return entries;
}

struct value_tree *pattern_value(struct value_maker maker, const struct callback_pattern *pattern)
{
	struct value_tree *fields = value_new(maker.arena, VALUE_FIELDS),
			  *ring = value_new(maker.arena, VALUE_FIELDS);
	const uint32_t given = pattern->given;

	fields->key = callback_name(pattern->kind);
	if (given & PATTERN_CONTEXT)
		put_field(maker, fields, "context", pattern->context, NULL);
	if (given & PATTERN_RING_NODEID)
		put_node_field(maker, ring, "nodeid", pattern->ring.nodeid);
	if (given & PATTERN_RING_SEQ)
		put_field(maker, ring, "seq", pattern->ring.seq, NULL);
	if (ring->count)
		(void)value_put(fields, "ring", ring);
	if (given & PATTERN_QUORATE)
		put_field(maker, fields, "quorate", pattern->quorate, pattern->quorate ? "true" : "false");
	if (given & PATTERN_EXPECTED_VOTES)
		put_field(maker, fields, "expected_votes", pattern->expected_votes, NULL);
	if (given & PATTERN_MEMBERS)
		(void)value_put(fields, "members", entries_value(maker, pattern, PATTERN_MEMBERS));
	if (given & PATTERN_NODES)
		(void)value_put(fields, "nodes", entries_value(maker, pattern, PATTERN_NODES));
	if (given & PATTERN_NODES_ORDERED)
		(void)value_put(fields, "nodes", entries_value(maker, pattern, PATTERN_NODES_ORDERED));
	if (given & PATTERN_JOINED)
		(void)value_put(fields, "joined", nodes_value(maker, pattern->joined, pattern->joined_count));
	if (given & PATTERN_LEFT)
		(void)value_put(fields, "left", nodes_value(maker, pattern->left, pattern->left_count));
	if (given & PATTERN_EXTRA_NODE)
		put_node_field(maker, fields, "node", pattern->extra.nodeid);
	if (given & PATTERN_EXTRA_BYTES)
		put_extra_info(maker, fields, pattern->extra);
	return fields;
}

/* ---- getinfo and other replies ---- */

static struct value_tree *flags_value(struct value_maker maker, uint32_t flags)
{
	struct value_tree *set = value_new(maker.arena, VALUE_SET);

	set->has_number = true;
	set->number = flags;
	for (uint32_t bit = 1; bit; bit <<= 1)
		if (flags & bit)
			put_field(maker, set, NULL, bit, info_flag_name(bit));
	return set;
}

static void put_info(struct value_maker maker, struct value_tree *fields, const struct info_pattern *pattern)
{
	for (enum info_field field = 0; field < INFO_FIELD_COUNT; field++) {
		const char *key = info_field_name(field);
		const uint32_t number = info_field_number(&pattern->info, field);

		if (!(pattern->given >> field & 1))
			continue;
		if (field == INFO_NODE_ID)
			put_node_field(maker, fields, key, number);
		else if (field == INFO_FLAGS && maker.uses_words)
			(void)value_put(fields, key, flags_value(maker, number));
		else if (field == INFO_QDEVICE_NAME)
			value_put(fields, key, value_new(maker.arena, VALUE_TEXT))->text =
				value_format(maker.arena, "%.*s", (int)VQ_NAME_MAX, pattern->info.qdevice_name);
		else
			put_field(maker, fields, key, number,
				  field == INFO_NODE_STATE ? name_of_value(&names_node_states, number) : NULL);
	}
}

struct value_tree *info_value(struct value_maker maker, const struct info_pattern *pattern)
{
	struct value_tree *fields = value_new(maker.arena, VALUE_FIELDS);

	if (pattern->of)
		(void)value_put(fields, "of", node_value(maker, pattern->of));
	put_info(maker, fields, pattern);
	return fields;
}

struct value_tree *reply_value(struct value_maker maker, const struct reply_pattern *pattern)
{
	struct value_tree *fields = value_new(maker.arena, VALUE_FIELDS);
	const char *error = vq_error_name(pattern->error);

	if (error && pattern->has_c_name && maker.uses_words)
		error = value_format(maker.arena, pattern->error == VQ_OK ? "CS_%s" : "CS_ERR_%s", error);
	if (pattern->error)
		(void)value_put(fields, "error", value_number(maker.arena, (uint64_t)pattern->error, error));
	if (pattern->has_context)
		put_field(maker, fields, "context", pattern->context, NULL);
	if (pattern->has_dispatched)
		put_field(maker, fields, "dispatched", pattern->dispatched, NULL);
	if (pattern->has_quorate)
		(void)value_put(fields, "quorate", value_truth(maker.arena, pattern->quorate));
	put_info(maker, fields, &pattern->info);
	if (pattern->extra.bytes)
		put_extra_info(maker, fields, pattern->extra);
	return fields;
}

/* ---- the items of each key ---- */

struct value_tree *status_value(struct value_maker maker, uint32_t status)
{
	return status < STATUS_ANY ? value_number(maker.arena, status, NULL)
				   : value_word(maker.arena, VALUE_WORD, status == STATUS_ANY ? "any" : "running");
}

static struct value_tree *callbacks_value(struct value_maker maker, const struct callbacks_expected *expected)
{
	struct value_tree *list = value_new(maker.arena, VALUE_LIST);

	for (uint32_t i = 0; i < expected->count; i++)
		(void)value_put(list, callback_name(expected->patterns[i].kind),
				pattern_value(maker, &expected->patterns[i]));
	return list;
}

static struct value_tree *lines_value(struct value_maker maker, const char *const *lines, uint32_t count)
{
	struct value_tree *list = value_new(maker.arena, VALUE_LIST);

	for (uint32_t i = 0; i < count; i++)
		(void)value_put(list, NULL, value_word(maker.arena, VALUE_LINE, lines[i]));
	return list;
}

static struct value_tree *hosts_value(struct value_maker maker, struct index_list nodes)
{
	struct value_tree *set = value_new(maker.arena, VALUE_SET);

	for (uint32_t i = 0; i < nodes.count; i++)
		(void)value_put(set, NULL, node_value(maker, maker.scenario->nodes[nodes.index[i]].nodeid));
	return set;
}

static struct value_tree *away_value(struct value_maker maker, uint64_t max_ns)
{
	struct value_tree *fields = value_new(maker.arena, VALUE_FIELDS);
	char *text = value_memory(maker.arena, DURATION_TEXT, 1);

	duration_text(max_ns, text);
	(void)value_put(fields, "max", value_word(maker.arena, VALUE_WORD, text));
	return fields;
}

static struct value_tree *item_value(struct value_maker maker, const struct expectation *expect, enum expect_key key,
				     const void *item)
{
	const struct node_truth *truth = item;
	const struct log_pattern *log = item;
	const struct output_pattern *output = item;
	const struct resource_pattern *resource = item;

	switch (key) {
	case EXPECT_QUORATE:
		return value_truth(maker.arena, truth->quorate);
	case EXPECT_MEMBERS:
		return nodes_value(maker, truth->members, truth->count);
	case EXPECT_INFO:
		return info_value(maker, item);
	case EXPECT_REPLY:
		return reply_value(maker, item);
	case EXPECT_REFUSED:
		return value_word(maker.arena, VALUE_TEXT, ((const struct refused_pattern *)item)->message);
	case EXPECT_LOG:
		return lines_value(maker, log->lines, log->count);
	case EXPECT_OUTPUT:
	case EXPECT_OUTPUT_EXCLUDE:
		return lines_value(maker, output->lines, output->count);
	case EXPECT_EXIT:
		return status_value(maker, ((const struct exit_pattern *)item)->status);
	case EXPECT_DELAYED:
		return value_truth(maker.arena, true);
	case EXPECT_RESOURCES:
		return hosts_value(maker, resource->nodes);
	case EXPECT_FENCED:
		return hosts_value(maker, expect->fenced.nodes);
	case EXPECT_NEVER_TWICE:
	case EXPECT_NEVER_STALE:
		return value_number(maker.arena, resource->most, NULL);
	case EXPECT_AWAY:
		return away_value(maker, ((const struct away_pattern *)item)->max_ns);
	case EXPECT_SPLIT_BRAIN:
		return value_truth(maker.arena, expect->split_brain);
	default:
		return callbacks_value(maker, item);
	}
}

struct value_tree *expected_value(struct value_maker maker, const struct expectation *expect, enum expect_key key,
				  const struct expect_item *item)
{
	const struct scenario_client *clients = maker.scenario->clients;
	struct value_tree *value = item_value(maker, expect, key, item);

	value->has_text_key = !expect_key_is(key, ABOUT_NODE | ABOUT_DAEMON);
	if (!value->has_text_key)
		value->key = node_text(maker, item->owner);
	else if (expect_key_is(key, ABOUT_CLIENT))
		value->key = value_format(maker.arena, "%s@%s", clients[item->owner].name,
					  node_text(maker, clients[item->owner].node));
	else if (expect_key_is(key, ABOUT_PROGRAM))
		value->key = maker.scenario->programs[item->owner].name;
	else if (key == EXPECT_AWAY)
		value->key = ((const struct away_pattern *)(const void *)item)->name;
	else if (expect_key_is(key, ABOUT_RESOURCE))
		value->key = ((const struct resource_pattern *)(const void *)item)->name;
	return value;
}
