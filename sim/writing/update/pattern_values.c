#include "sim/writing/update/pattern_values.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/extra_info_key.h"
#include "sim/scenario/vocabulary.h"

#define USUAL_INFO_FIELDS (1u << INFO_NODE_EXPECTED_VOTES | 1u << INFO_TOTAL_VOTES | 1u << INFO_QUORUM)
#define USUAL_INFO_FIELDS_OF_OTHER (1u << INFO_NODE_STATE | 1u << INFO_NODE_VOTES)

const char *named_node(struct node_naming naming, uint32_t nodeid, char id[NODE_ROOM])
{
	(void)snprintf(id, NODE_ROOM, "%u", nodeid);
	return naming.uses_names ? nodeid_called(naming.scenario, nodeid, id) : id;
}

struct value_tree *truth_value(struct value_tree *parent, const char *key, bool truth)
{
	return value_number(parent, key, truth, truth ? "true" : "false");
}

static struct value_tree *node_value(struct node_naming naming, struct value_tree *parent, const char *key,
				     uint32_t nodeid)
{
	return value_number(parent, key, nodeid, named_node(naming, nodeid, (char[NODE_ROOM]){0}));
}

static struct value_tree *state_value(struct value_tree *parent, const char *key, uint32_t state)
{
	const char *name = NULL;

	for (uint32_t i = names_node_states.count; i-- > 0;)
		name = names_node_states.list[i].value == state ? names_node_states.list[i].name : name;
	return value_number(parent, key, state, name);
}

static int compare_nodeids(const void *one, const void *other)
{
	const uint32_t x = (*(struct value_tree *const *)one)->nodeid,
		       y = (*(struct value_tree *const *)other)->nodeid;

	return (x > y) - (x < y);
}

static struct value_tree *sorted_by_node(struct value_tree *set)
{
	if (set->count)
		qsort((void *)set->items, set->count, sizeof(struct value_tree *), compare_nodeids);
	return set;
}

struct value_tree *nodes_value(struct node_naming naming, struct value_tree *parent, const char *key,
			       const uint32_t *nodeids, uint32_t count)
{
	struct value_tree *set = value_new(parent, VALUE_SET, key, NULL);

	for (uint32_t i = 0; i < count; i++)
		node_value(naming, set, NULL, nodeids[i])->nodeid = nodeids[i];
	return sorted_by_node(set);
}

/* Both spellings, as far as the bytes are text. */
static void add_extra_info(struct value_tree *fields, struct vq_extra_info extra)
{
	char *text = text_format("%.*s", (int)extra.size, extra.size ? (const char *)extra.bytes : "");
	char *hex = extra_info_hex(extra);
	bool is_text = strlen(text) == extra.size && !strstr(text, "${");

	for (const char *at = text; *at; at++)
		is_text = is_text && *at >= ' ' && *at <= '~';
	if (is_text)
		(void)value_new(fields, VALUE_TEXT, "info", text);
	value_new(fields, VALUE_TEXT, "hex", hex)->is_optional = is_text;
	free(hex);
	free(text);
}

/* ---- callbacks ---- */

static void add_entries(struct node_naming naming, struct value_tree *fields, const struct callback_pattern *pattern)
{
	struct value_tree *members =
		pattern->given & PATTERN_MEMBERS ? value_new(fields, VALUE_SET, "members", NULL) : NULL;
	struct value_tree *states =
		pattern->given & PATTERN_NODES ? value_new(fields, VALUE_SET, "nodes", NULL) : NULL;
	struct value_tree *pairs =
		pattern->given & PATTERN_NODES_ORDERED ? value_new(fields, VALUE_LIST, "nodes", NULL) : NULL;

	for (uint32_t i = 0; i < pattern->count; i++) {
		const struct vq_entry entry = pattern->entries[i];
		struct value_tree *pair = pairs ? value_new(pairs, VALUE_LIST, NULL, NULL) : NULL;
		char id[NODE_ROOM];

		if (members && !(pattern->kind == VQ_NODELIST && entry.state & ENTRY_GONE))
			node_value(naming, members, NULL, entry.nodeid)->nodeid = entry.nodeid;
		if (states)
			state_value(states, named_node(naming, entry.nodeid, id), entry.state)->nodeid = entry.nodeid;
		if (pair) {
			(void)node_value(naming, pair, NULL, entry.nodeid);
			(void)state_value(pair, NULL, entry.state);
		}
	}
	if (members)
		(void)sorted_by_node(members);
	if (states)
		sorted_by_node(states)->has_keys = true;
}

struct value_tree *pattern_value(struct node_naming naming, struct value_tree *parent,
				 const struct callback_pattern *pattern)
{
	struct value_tree *fields = value_new(parent, VALUE_FIELDS, callback_name(pattern->kind), NULL), *ring = NULL;
	const uint32_t given = pattern->given;

	if (given & PATTERN_CONTEXT)
		(void)value_number(fields, "context", pattern->context, NULL);
	if (given & (PATTERN_RING_NODEID | PATTERN_RING_SEQ))
		ring = value_new(fields, VALUE_FIELDS, "ring", NULL);
	if (given & PATTERN_RING_NODEID)
		(void)node_value(naming, ring, "nodeid", pattern->ring.nodeid);
	if (given & PATTERN_RING_SEQ)
		(void)value_number(ring, "seq", pattern->ring.seq, NULL);
	if (given & PATTERN_QUORATE)
		(void)truth_value(fields, "quorate", pattern->quorate);
	if (given & PATTERN_EXPECTED_VOTES)
		(void)value_number(fields, "expected_votes", pattern->expected_votes, NULL);
	add_entries(naming, fields, pattern);
	if (given & PATTERN_JOINED)
		(void)nodes_value(naming, fields, "joined", pattern->joined, pattern->joined_count);
	if (given & PATTERN_LEFT)
		(void)nodes_value(naming, fields, "left", pattern->left, pattern->left_count);
	if (given & PATTERN_EXTRA_NODE)
		(void)node_value(naming, fields, "node", pattern->extra.nodeid);
	if (given & PATTERN_EXTRA_BYTES)
		add_extra_info(fields, pattern->extra);
	return fields;
}

struct value_tree *callback_value(struct node_naming naming, struct value_tree *parent,
				  const struct vq_notification *callback)
{
	static const char *const usual[][4] = {[VQ_NODELIST] = {"members"},
					       [VQ_QUORUM] = {"quorate"},
					       [VQ_EXPECTED_VOTES] = {"expected_votes"},
					       [VQ_EXTRA_INFO] = {"node", "info"}};
	const bool is_extra = callback->kind == VQ_EXTRA_INFO;
	uint32_t *changes = allocate(2 * (size_t)callback->count, sizeof *changes);
	struct callback_pattern all = {.kind = callback->kind,
				       .given = is_extra ? PATTERN_CONTEXT | PATTERN_EXTRA_NODE | PATTERN_EXTRA_BYTES
							 : ~(uint32_t)(PATTERN_EXTRA_NODE | PATTERN_EXTRA_BYTES),
				       .context = callback->context,
				       .ring = callback->ring,
				       .quorate = callback->quorate,
				       .expected_votes = callback->expected_votes,
				       .count = is_extra ? 0 : callback->count,
				       .entries = callback->entries,
				       .joined = changes,
				       .left = changes + callback->count,
				       .extra = is_extra ? vq_notification_extra_info(callback)
							 : (struct vq_extra_info){0}};
	struct value_tree *fields;

	for (uint32_t i = 0; i < all.count; i++) {
		if (all.entries[i].state & ENTRY_JOINED)
			changes[all.joined_count++] = all.entries[i].nodeid;
		if (all.entries[i].state & ENTRY_LEFT)
			changes[all.count + all.left_count++] = all.entries[i].nodeid;
	}
	fields = pattern_value(naming, parent, &all);
	for (uint32_t i = 0; i < fields->count; i++)
		fields->items[i]->is_optional = !text_is_in(fields->items[i]->key, usual[callback->kind]);
	free(changes);
	return fields;
}

/* ---- getinfo and other replies ---- */

static struct value_tree *flags_value(struct value_tree *fields, uint32_t flags)
{
	struct value_tree *set = value_new(fields, VALUE_SET, "flags", NULL);

	set->has_number = true;
	set->number = flags;
	for (uint32_t bit = 1; bit; bit <<= 1)
		if (flags & bit)
			(void)value_number(set, NULL, bit, info_flag_name(bit));
	return set;
}

static void add_info(struct node_naming naming, struct value_tree *fields, const struct info_pattern *pattern,
		     const struct vq_info *seen)
{
	const struct vq_info *info = seen ? seen : &pattern->info;
	const uint32_t usual = pattern->of ? USUAL_INFO_FIELDS_OF_OTHER : USUAL_INFO_FIELDS;
	char device[VQ_NAME_MAX + 1];

	(void)snprintf(device, sizeof device, "%.*s", (int)VQ_NAME_MAX, info->qdevice_name);
	for (enum info_field field = 0; field < INFO_FIELD_COUNT; field++) {
		const char *key = info_field_name(field);
		const uint32_t number = info_field_number(info, field);
		struct value_tree *value;

		if (!seen && !(pattern->given >> field & 1))
			continue;
		value = field == INFO_NODE_ID        ? node_value(naming, fields, key, number)
			: field == INFO_NODE_STATE   ? state_value(fields, key, number)
			: field == INFO_FLAGS        ? flags_value(fields, number)
			: field == INFO_QDEVICE_NAME ? value_new(fields, VALUE_TEXT, key, device)
						     : value_number(fields, key, number, NULL);
		value->is_optional = seen && !(usual >> field & 1);
	}
}

struct value_tree *info_value(struct node_naming naming, const struct info_pattern *pattern,
			      const struct vq_info *info)
{
	struct value_tree *fields = value_new(NULL, VALUE_FIELDS, NULL, NULL);

	if (pattern->of)
		(void)node_value(naming, fields, "of", pattern->of);
	add_info(naming, fields, pattern, info);
	return fields;
}

static void add_error(struct value_tree *fields, int error, bool has_c_name)
{
	const char *prefix = !has_c_name ? "" : error == VQ_OK ? "CS_" : "CS_ERR_";
	char *name = vq_error_name(error) ? text_format("%s%s", prefix, vq_error_name(error)) : NULL;

	(void)value_number(fields, "error", (uint64_t)error, name);
	free(name);
}

struct value_tree *reply_value(struct node_naming naming, const struct step *step, const struct observation *seen)
{
	const struct reply_pattern *pattern = &step->expect.reply;
	const bool is_ok = seen && seen->number == VQ_OK, has_info = is_ok && seen->reply;
	struct value_tree *fields = value_new(NULL, VALUE_FIELDS, NULL, NULL);

	if (seen || pattern->error)
		add_error(fields, seen ? (int)seen->number : pattern->error, pattern->has_c_name);
	if (seen ? step->verb == VERB_CONTEXT_GET : pattern->has_context)
		value_number(fields, "context", seen ? seen->context : pattern->context, NULL)->is_optional =
			seen && !is_ok;
	if (seen ? step->verb == VERB_DISPATCH : pattern->has_dispatched)
		value_number(fields, "dispatched", seen ? seen->count : pattern->dispatched, NULL)->is_optional =
			seen;
	if (seen ? has_info && step->verb == VERB_GETQUORATE : pattern->has_quorate)
		(void)truth_value(fields, "quorate",
				  seen ? seen->reply->info.flags & VQ_INFO_QUORATE : pattern->quorate);
	if (!seen || (has_info && step->verb == VERB_GETINFO))
		add_info(naming, fields, &pattern->info, seen ? &seen->reply->info : NULL);
	if (seen ? is_ok && step->verb == VERB_GET_EXTRA_INFO : pattern->extra.bytes != NULL)
		add_extra_info(fields,
			       seen ? (struct vq_extra_info){0, (uint32_t)seen->size, seen->data} : pattern->extra);
	return fields;
}
