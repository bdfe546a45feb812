/* What a step expects: truths by node, getinfo's fields, callbacks, the reply. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/program_clients.h"
#include "sim/scenario/read/keys/read_clients.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/keys/read_fault.h"
#include "sim/scenario/read/keys/read_program_expect.h"
#include "sim/scenario/read/keys/read_programs.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/read/keys/read_repeat.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/read/keys/extra_info_key.h"

#define NODES_SHOWN 16u

/* ---- lists by node ----------------------------------------------------------------- */

static int by_id(const void *a, const void *b)
{
	uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;

	return (x > y) - (x < y);
}

/* "db1, db2, db3"; of many the first. */
static const char *every_node(struct reader *reader)
{
	const char *list = "";

	for (uint32_t i = 0; i < reader->scenario->node_count; i++) {
		if (i == NODES_SHOWN)
			return take_format(&reader->reading, "%s, ...", list);
		list = take_format(&reader->reading, "%s%s%s", list, i ? ", " : "", called(reader, i));
	}
	return list;
}

/* Ids of nodes that exist, ascending. */
static const uint32_t *read_ids(struct reader *reader, const struct tree *list, uint32_t *count)
{
	bool seen[NODES_MAX] = {false};
	uint32_t *ids;

	list = expand_groups(reader, list);
	ids = take(&reader->reading, list->count, sizeof(*ids));
	if (list->kind == TREE_SCALAR && strcmp(list->text, "all") == 0)
		mistake(&reader->reading, list->at, "members: 'all' is not a list of nodes: write [%s]",
			every_node(reader));
	expect_list(reader, list, "members", "nodes");
	for (uint32_t i = 0; i < list->count; i++)
		ids[i] = reader->nodes[read_key_node(reader, list->items[i], "members", seen)].nodeid;
	qsort(ids, list->count, sizeof(*ids), by_id);
	*count = list->count;
	return ids;
}

static int by_node(const void *a, const void *b)
{
	uint32_t x = ((const struct node_truth *)a)->node, y = ((const struct node_truth *)b)->node;

	return (x > y) - (x < y);
}

static _Noreturn void reject_all(struct reader *reader, const struct tree *key)
{
	for (uint32_t i = 0; i < reader->scenario->step_count; i++)
		if (reader->scenario->steps[i].verb == VERB_START)
			mistake(&reader->reading, key->at, "%s: no node is running at this step", key->text);
	if (reader->clients_incomplete)
		mistake_follows(&reader->reading);
	mistake(&reader->reading, key->at,
		"no node is running at this step: nodes begin powered off, so make '- start: all' the first step");
}

struct node_entry { /* of a mapping by node */
	struct expect_node_item head;
	const struct tree *key, *value;
};

/* `all` and `others` stand for the running nodes that are not named beside them. Where these change while the
 * expectation applies, every node gets an entry, and the checker decides. */
static uint32_t add_unnamed(struct reader *reader, struct node_entry entry, const bool *named, struct node_entry *to)
{
	const bool is_all = strcmp(entry.key->text, "all") == 0,
		   varies = is_all ? reader->spans_steps : reader->in_state;
	uint32_t count = 0;
	bool any_runs = false;

	entry.head.scope = !is_all ? NODE_OF_OTHERS : varies ? NODE_OF_ALL : NODE_NAMED;
	for (uint32_t i = 0; i < reader->scenario->node_count; i++) {
		entry.head.node = i;
		any_runs = any_runs || reader->running[i];
		if (!named[i] && (varies || reader->running[i]))
			to[count++] = entry;
	}
	if (count == 0 && !is_all && (any_runs || varies))
		mistake(&reader->reading, entry.key->at, "others: every running node is named here: remove 'others'");
	if (count == 0 && !varies)
		reject_all(reader, entry.key);
	return count;
}

static struct node_entry *read_node_entries(struct reader *reader, const struct tree *map, const char *what,
					    uint32_t *count)
{
	struct node_entry *entries = take(&reader->reading, reader->scenario->node_count, sizeof(*entries)),
			  rest = {0};
	bool seen[NODES_MAX] = {false};

	*count = 0;
	for (size_t i = 0; i < map->count; i++) {
		const struct tree *key = map->items[2 * i];
		struct node_entry entry = {{.at = key->at}, key, map->items[2 * i + 1]};

		if (strcmp(key->text, "all") != 0 && !is_others(reader, key)) {
			entry.head.node = read_key_node(reader, key, what, seen);
			entries[(*count)++] = entry;
		} else if (rest.key != NULL) {
			mistake(&reader->reading, key->at,
				"%s: 'all' and 'others' in one mapping: remove one of them", what);
		} else {
			rest = entry;
		}
	}
	if (rest.key != NULL)
		*count += add_unnamed(reader, rest, seen, entries + *count);
	return entries;
}

static uint32_t read_truths(struct reader *reader, const struct tree *tree, const char *key,
			    const struct node_truth **to)
{
	const bool members = strcmp(key, "members") == 0;
	const struct node_entry *entries;
	struct node_truth *truths;
	uint32_t count;

	expect_map(reader, tree, key, members ? "nodes to lists of nodes" : "nodes to true or false");
	entries = read_node_entries(reader, tree, key, &count);
	truths = take(&reader->reading, count, sizeof(*truths));
	for (uint32_t i = 0; i < count; i++) {
		const struct node_entry *entry = &entries[i];

		if (tree_is_null(entry->value))
			mistake(&reader->reading, entry->key->at, "%s: missing value for %s: write '%s: %s'", key,
				entry->key->text, entry->key->text, members ? "[...]" : "true");
		if (i > 0 && entry->value == entry[-1].value)
			truths[i] = truths[i - 1];
		else if (members)
			truths[i].members = read_ids(reader, entry->value, &truths[i].count);
		else
			truths[i].quorate = read_switch(reader, entry->value, key);
		truths[i].at = entry->head.at;
		truths[i].node = entry->head.node;
		truths[i].scope = entry->head.scope;
	}
	qsort(truths, count, sizeof(*truths), by_node);
	*to = truths;
	return count;
}

/* `quorate: true` is `quorate: {all: true}`. */
static void read_quorate(struct reader *reader, const struct tree *tree, struct step *step)
{
	bool value;

	if (tree->kind == TREE_SCALAR && !tree->text_only && amount_is_bool(tree->text, &value))
		tree = with_pair(reader, new_collection(reader, TREE_MAP, tree->at, 0), "all", tree);
	step->expect.quorate_count = read_truths(reader, tree, "quorate", &step->expect.quorate);
}

/* Likewise, a plain list is that of `all`. */
static void read_members(struct reader *reader, const struct tree *tree, struct step *step)
{
	if (names_several_nodes(reader, tree))
		tree = with_pair(reader, new_collection(reader, TREE_MAP, tree->at, 0), "all", tree);
	step->expect.members_count = read_truths(reader, tree, "members", &step->expect.members);
}

/* ---- getinfo ------------------------------------------------------------------------ */

static void set_info(struct info_pattern *info, enum info_field which, uint32_t number)
{
	uint32_t *const fields[INFO_FIELD_COUNT] = {
		[INFO_NODE_ID] = &info->info.node_id,
		[INFO_NODE_STATE] = &info->info.node_state,
		[INFO_NODE_VOTES] = &info->info.node_votes,
		[INFO_NODE_EXPECTED_VOTES] = &info->info.node_expected_votes,
		[INFO_HIGHEST_EXPECTED] = &info->info.highest_expected,
		[INFO_TOTAL_VOTES] = &info->info.total_votes,
		[INFO_QUORUM] = &info->info.quorum,
		[INFO_FLAGS] = &info->info.flags,
		[INFO_QDEVICE_VOTES] = &info->info.qdevice_votes,
	};

	*fields[which] = number;
}

static void read_info_fields(struct reader *reader, const struct fields *fields, struct info_pattern *info)
{
	for (uint32_t i = 0; i < INFO_FIELD_COUNT; i++) {
		const char *name = info_field_name((enum info_field)i);
		const struct field *given = field(fields, name);

		if (given == NULL)
			continue;
		info->given |= 1u << i;
		if (i == INFO_NODE_STATE)
			set_info(info, INFO_NODE_STATE, read_name(reader, given->tree, name, &names_node_states));
		else if (i == INFO_FLAGS)
			set_info(info, INFO_FLAGS, read_flags(reader, given->tree, name, &names_info_flags));
		else if (i != INFO_QDEVICE_NAME)
			set_info(info, (enum info_field)i, (uint32_t)given->number);
		else if (given->tree->size >= VQ_NAME_MAX)
			mistake(&reader->reading, given->tree->at, "a device name has at most %u bytes",
				VQ_NAME_MAX - 1);
		else
			memcpy(info->info.qdevice_name, given->text, given->tree->size + 1);
	}
}

static void read_info(struct reader *reader, const struct tree *tree, struct expect_node_item head,
		      struct info_pattern *info)
{
	struct fields fields;

	fields_read(reader, &words_info, tree, &fields);
	info->at = tree->at;
	info->node = head.node;
	info->scope = head.scope;
	if (field_number(&fields, "of", 0) != 0)
		info->of = reader->nodes[read_node(reader, field(&fields, "of")->tree, "of")].nodeid;
	read_info_fields(reader, &fields, info);
}

static void read_infos(struct reader *reader, const struct tree *tree, struct step *step)
{
	const struct node_entry *entries;
	struct info_pattern *infos;
	uint32_t entry_count, count = 0;

	expect_map(reader, tree, "info", "nodes to getinfo's fields");
	if (tree->count > 0 && tree->items[1]->kind == TREE_SCALAR &&
	    vocabulary_has(&words_info, tree->items[0]->text))
		mistake(&reader->reading, tree->at, "info: name the node to ask: write {%s: {%s: %.40s}}",
			example_node(reader), tree->items[0]->text, tree->items[1]->text);
	if (reader->spans_steps && tree_get(tree, "all") != NULL)
		mistake(&reader->reading, tree->at,
			"info: the top-level 'always' and 'sometimes' do not take 'all' here: name the nodes");
	entries = read_node_entries(reader, tree, "info", &entry_count);
	for (uint32_t i = 0; i < entry_count; i++)
		count += entries[i].value->kind == TREE_LIST ? entries[i].value->count : 1;
	infos = take(&reader->reading, count, sizeof(*infos));
	for (uint32_t i = 0; i < entry_count; i++) {
		const struct tree *value = entries[i].value;

		if (value->kind != TREE_LIST)
			read_info(reader, value, entries[i].head, &infos[step->expect.info_count++]);
		for (uint32_t j = 0; value->kind == TREE_LIST && j < value->count; j++)
			read_info(reader, value->items[j], entries[i].head, &infos[step->expect.info_count++]);
	}
	step->expect.info = infos;
}

/* ---- callbacks ---------------------------------------------------------------------- */

/* A node of a quorum callback: a node of the scenario, or 0, the device. */
static uint32_t read_entry_id(struct reader *reader, const struct tree *tree)
{
	struct tree id = *tree;

	id.text_only = false;
	if (read_nodeid(reader, &id, "nodes") == VQ_DEVICE_NODEID)
		return VQ_DEVICE_NODEID;
	return reader->nodes[read_node(reader, &id, "nodes")].nodeid;
}

static void read_entries(struct reader *reader, const struct tree *tree, struct callback_pattern *pattern)
{
	bool map = tree->kind == TREE_MAP;
	struct vq_entry *entries = take(&reader->reading, tree->count, sizeof(*entries));

	if (!map)
		expect_list(reader, tree, "nodes", "pairs [id, state], or a mapping of ids to states");
	for (uint32_t i = 0; i < tree->count; i++) {
		const struct tree *pair = map ? NULL : tree->items[i];
		const struct tree *id, *state;

		if (!map && (pair->kind != TREE_LIST || pair->count != 2))
			expected(reader, pair, "nodes", "a pair [id, state]");
		id = map ? tree->items[2 * i] : pair->items[0];
		state = map ? tree->items[2 * i + 1] : pair->items[1];
		entries[i].nodeid = read_entry_id(reader, id);
		entries[i].state = read_name(reader, state, "nodes", &names_node_states);
		for (uint32_t j = 0; j < i; j++)
			if (entries[j].nodeid == entries[i].nodeid)
				mistake(&reader->reading, id->at, "nodes: node %s is listed twice",
					nodeid_called(reader->scenario, entries[i].nodeid,
						      take(&reader->reading, NODE_ROOM, 1)));
	}
	pattern->given |= map ? PATTERN_NODES : PATTERN_NODES_ORDERED;
	pattern->count = tree->count;
	pattern->entries = entries;
}

static void read_member_entries(struct reader *reader, const struct tree *tree, struct callback_pattern *pattern)
{
	const uint32_t *ids = read_ids(reader, tree, &pattern->count);
	struct vq_entry *entries = take(&reader->reading, pattern->count, sizeof(*entries));

	for (uint32_t i = 0; i < pattern->count; i++)
		entries[i].nodeid = ids[i];
	pattern->given |= PATTERN_MEMBERS;
	pattern->entries = entries;
}

/* What libquorum tells and votequorum does not, and the other way round. */
static void check_library(struct reader *reader, const struct fields *fields, const struct scenario_client *client,
			  uint32_t kind)
{
	for (const struct library_field *only = library_fields; only->name; only++)
		if (only->library != client->library && only->kinds >> kind & 1u && field(fields, only->name) != NULL)
			mistake(&reader->reading, field(fields, only->name)->tree->at,
				"%s: only lib%s reports this, but client %s uses lib%s", only->name,
				client_library_name(only->library), client->name,
				client_library_name(client->library));
}

static const uint32_t *read_changes(struct reader *reader, const struct field *given, uint32_t bit, uint32_t *count,
				    struct callback_pattern *pattern)
{
	if (given == NULL)
		return NULL;
	pattern->given |= bit;
	return read_ids(reader, given->tree, count);
}

static void read_callback_fields(struct reader *reader, const struct fields *fields, struct callback_pattern *pattern)
{
	const struct field *context = field(fields, "context"), *quorate = field(fields, "quorate"),
			   *votes = field(fields, "expected_votes");

	if (context != NULL) {
		pattern->given |= PATTERN_CONTEXT;
		pattern->context = context->number;
	}
	if (quorate != NULL) {
		pattern->given |= PATTERN_QUORATE;
		pattern->quorate = (uint32_t)quorate->number;
	}
	if (votes != NULL) {
		pattern->given |= PATTERN_EXPECTED_VOTES;
		pattern->expected_votes = (uint32_t)votes->number;
	}
	pattern->extra = read_extra_info(reader, fields);
	if (pattern->extra.bytes != NULL)
		pattern->given |= PATTERN_EXTRA_BYTES;
	if (field(fields, "node") != NULL) {
		pattern->given |= PATTERN_EXTRA_NODE;
		pattern->extra.nodeid = (uint32_t)field(fields, "node")->number;
	}
	if (field(fields, "ring") != NULL)
		pattern->given |= read_ring(reader, field(fields, "ring")->tree, &pattern->ring);
	if (field(fields, "members") != NULL)
		read_member_entries(reader, field(fields, "members")->tree, pattern);
	if (field(fields, "nodes") != NULL)
		read_entries(reader, field(fields, "nodes")->tree, pattern);
	pattern->joined =
		read_changes(reader, field(fields, "joined"), PATTERN_JOINED, &pattern->joined_count, pattern);
	pattern->left = read_changes(reader, field(fields, "left"), PATTERN_LEFT, &pattern->left_count, pattern);
}

static void read_pattern(struct reader *reader, const struct tree *tree, const struct scenario_client *client,
			 struct callback_pattern *pattern)
{
	static const struct vocabulary *const words[] = {
		[VQ_NODELIST] = &words_nodelist_callback,
		[VQ_QUORUM] = &words_quorum_callback,
		[VQ_EXPECTED_VOTES] = &words_expected_votes_callback,
		[VQ_EXTRA_INFO] = &words_extra_info_callback,
	};
	const struct tree *kind = tree, *value = NULL;
	struct fields fields;

	pattern->at = tree->at;
	if (tree->kind == TREE_MAP && tree->count == 1) {
		kind = tree->items[0];
		value = tree->items[1];
	}
	if (kind->kind != TREE_SCALAR || tree_is_null(kind))
		expected(reader, tree, "callbacks", "one of nodelist, quorum and expected_votes");
	if (strcmp(kind->text, "quorate") == 0 || strcmp(kind->text, "members") == 0)
		mistake(&reader->reading, kind->at, "callbacks: '%s' is a field of a callback: write '%s'",
			kind->text, kind->text[0] == 'q' ? "quorum: {quorate: ...}" : "nodelist: {members: [...]}");
	if (!name_value(&names_callbacks, kind->text, &pattern->kind)) {
		struct tree as_text = *kind;

		as_text.text_only = true;
		pattern->kind = read_name(reader, &as_text, "callbacks", &names_callbacks);
	}
	if (client->library == LIBRARY_QUORUM &&
	    (pattern->kind >= VQ_EXPECTED_VOTES || (pattern->kind == VQ_NODELIST && client->model == 0)))
		mistake(&reader->reading, kind->at, "callbacks: libquorum has no %s callback%s", kind->text,
			pattern->kind == VQ_NODELIST ? " in model 0: create the client with 'model: 1'" : "");
	if (!(scenario_callbacks(reader->scenario) & 1u << pattern->kind))
		mistake(&reader->reading, kind->at,
			"callbacks: corosync 3.1.7 has no %s callback: add 'corosync: 3.2.0' to the cluster",
			kind->text);
	if (value == NULL || tree_is_null(value))
		return;
	fields_read(reader, words[pattern->kind], value, &fields);
	if (!client->is_program) /* it may use both */
		check_library(reader, &fields, client, pattern->kind);
	read_callback_fields(reader, &fields, pattern);
}

#define CALLBACKS_EXAMPLE "[nodelist, quorum: {quorate: true}]"

static void reject_callback_form(struct reader *reader, enum expect_key key, const struct tree *name,
				 const struct tree *list)
{
	if (list->kind == TREE_LIST)
		return;
	if (key == EXPECT_CALLBACKS_EXCLUDE || key == EXPECT_CALLBACKS_LAST)
		mistake(&reader->reading, tree_is_null(list) ? name->at : list->at,
			"%s: expected a list of callbacks, as in '%s: [quorum: {quorate: %s}]'", expect_key_name(key),
			name->text, key == EXPECT_CALLBACKS_LAST ? "true" : "false");
	if (list->kind == TREE_SCALAR &&
	    (tree_is_null(list) || strcmp(list->text, "none") == 0 || strcmp(list->text, "0") == 0))
		mistake(&reader->reading, name->at, "callbacks: to expect none, write '%s: []'", name->text);
	mistake(&reader->reading, list->at,
		"callbacks: list each callback in order, as in '%s: " CALLBACKS_EXAMPLE "'", name->text);
}

static void read_client_callbacks(struct reader *reader, const struct tree *list, struct callbacks_expected *to)
{
	struct callback_pattern *patterns = take(&reader->reading, list->count, sizeof(*patterns));

	for (uint32_t i = 0; i < list->count; i++) {
		read_pattern(reader, list->items[i], &reader->clients[to->client], &patterns[i]);
		for (uint32_t k = 0; to->key == EXPECT_CALLBACKS_LAST && k < i; k++)
			if (patterns[k].kind == patterns[i].kind)
				mistake(&reader->reading, patterns[i].at,
					"callbacks_last: %s is listed twice, but only one is the latest: for a "
					"sequence, use 'callbacks_include'",
					callback_name(patterns[i].kind));
	}
	to->count = list->count;
	to->patterns = patterns;
}

/* In a step for several nodes, a client is checked in the part for its node, or else in the last part. */
static bool is_checked_in(const struct reader *reader, const struct flat_step *flat, const struct step *step,
			  uint32_t client)
{
	const uint32_t node = reader->clients[client].node;

	if (flat->part_nodes == NULL)
		return true;
	return flat->part_nodes[node] ? node == reader->clients[step->client].node : !flat->is_continued;
}

/* Leaves those clients of key `own` that are on other running nodes than those of the other keys, and of a restart. */
static void keep_others(struct reader *reader, const struct tree *map, struct index_list *lists, uint32_t own,
			const struct step *step)
{
	const struct tree *key = map->items[2 * own];
	uint32_t kept = 0;

	for (uint32_t k = 0; k < lists[own].count; k++) {
		const uint32_t client = lists[own].index[k], node = reader->clients[client].node;
		bool is_other = node_stays_up(reader, step, node);

		for (uint32_t j = 0; j < map->count; j++)
			is_other = is_other && (j == own || !index_list_has(&lists[j], client));
		if (is_other)
			lists[own].index[kept++] = client;
	}
	if (kept == 0)
		mistake(&reader->reading, key->at,
			"%s: no such client is left: each is named here, or its node is down or restarted by this "
			"step",
			quoted(&reader->reading, key->text, key->size));
	lists[own].count = kept;
}

/* The clients of each key. `app@3` takes precedence over `app`. */
static struct index_list *read_client_keys(struct reader *reader, const struct tree *map, const struct step *step,
					   uint32_t *total)
{
	struct index_list *lists = take(&reader->reading, map->count, sizeof(*lists));

	for (uint32_t i = 0; i < map->count; i++) {
		const struct tree *name = name_at_others(reader, map->items[2 * i]);

		lists[i] = clients_named(reader, name != NULL ? name : map->items[2 * i]);
	}
	for (uint32_t i = 0; i < map->count; i++)
		if (name_at_others(reader, map->items[2 * i]) != NULL)
			keep_others(reader, map, lists, i, step);
	for (uint32_t i = 0; i < map->count; i++) {
		uint32_t kept = 0;

		for (uint32_t k = 0; lists[i].count > 1 && k < lists[i].count; k++) {
			bool has_own = false;

			for (uint32_t j = 0; j < map->count; j++)
				has_own = has_own ||
					  (j != i && strchr(map->items[2 * j]->text, '@') != NULL &&
					   (lists[j].count == 1 || strchr(map->items[2 * i]->text, '@') == NULL) &&
					   index_list_has(&lists[j], lists[i].index[k]));
			if (!has_own)
				lists[i].index[kept++] = lists[i].index[k];
		}
		lists[i].count = lists[i].count > 1 ? kept : lists[i].count;
		*total += lists[i].count;
	}
	return lists;
}

static void read_callbacks(struct reader *reader, const struct tree *map, enum expect_key key,
			   const struct flat_step *flat, struct step *step)
{
	struct expectation *expect = &step->expect;
	uint32_t total = 0;
	const struct index_list *clients;
	struct callbacks_expected *all;

	if (map->kind != TREE_MAP)
		mistake(&reader->reading, map->at,
			"%s: name the client and list its callbacks, as in {%s: " CALLBACKS_EXAMPLE "}",
			expect_key_name(key),
			reader->scenario->client_count > 0 ? reader->clients[reader->scenario->client_count - 1].name
							   : "app");
	clients = read_client_keys(reader, map, step, &total);
	all = take_copy(&reader->reading, expect->callbacks, expect->callbacks_count, total, sizeof(*all));
	expect->callbacks = all;
	for (uint32_t i = 0; i < map->count; i++) {
		const struct tree *name = map->items[2 * i], *list = map->items[2 * i + 1];
		const size_t size = strcspn(name->text, "@");
		const bool is_exception =
			name->text[size] && tree_get(map, take_text(&reader->reading, name->text, size));

		reject_callback_form(reader, key, name, list);
		for (uint32_t k = 0; k < clients[i].count; k++) {
			if (key != EXPECT_CALLBACKS_LAST && !is_checked_in(reader, flat, step, clients[i].index[k]))
				continue;
			all[expect->callbacks_count] = (struct callbacks_expected){.at = name->at,
										   .client = clients[i].index[k],
										   .key = key,
										   .is_exception = is_exception};
			read_client_callbacks(reader, list, &all[expect->callbacks_count++]);
		}
	}
}

/* ---- reply, refused, log ------------------------------------------------------------------ */

static void refuse_field(struct reader *reader, const struct field *given, const char *name, enum verb verb)
{
	if (given != NULL)
		mistake(&reader->reading, given->tree->at, "reply: the reply to %s has no field '%s'",
			verb_name(verb), name);
}

static void read_reply_fields(struct reader *reader, const struct fields *fields, enum verb verb,
			      struct reply_pattern *reply)
{
	const struct field *context = field(fields, "context"), *dispatched = field(fields, "dispatched"),
			   *quorate = field(fields, "quorate");

	for (uint32_t i = 0; verb != VERB_GETINFO && i < INFO_FIELD_COUNT; i++)
		refuse_field(reader, field(fields, info_field_name((enum info_field)i)),
			     info_field_name((enum info_field)i), verb);
	if (verb != VERB_CONTEXT_GET)
		refuse_field(reader, context, "context", verb);
	if (verb != VERB_DISPATCH)
		refuse_field(reader, dispatched, "dispatched", verb);
	if (verb != VERB_GETQUORATE)
		refuse_field(reader, quorate, "quorate", verb);
	if (verb != VERB_GET_EXTRA_INFO) {
		refuse_field(reader, field(fields, "info"), "info", verb);
		refuse_field(reader, field(fields, "hex"), "hex", verb);
	}
	reply->extra = read_extra_info(reader, fields);
	reply->has_quorate = quorate != NULL;
	reply->quorate = quorate != NULL && quorate->number != 0;
	reply->has_context = context != NULL;
	reply->context = context != NULL ? context->number : 0;
	reply->has_dispatched = dispatched != NULL;
	reply->dispatched = dispatched != NULL ? (uint32_t)dispatched->number : 0;
	read_info_fields(reader, fields, &reply->info);
}

static void read_reply_error(struct reader *reader, const struct tree *tree, const char *key,
			     struct reply_pattern *reply)
{
	reply->error = read_error(reader, tree, key);
	reply->has_c_name = strncmp(tree->text, "CS_", 3) == 0;
}

static void read_reply(struct reader *reader, const struct tree *tree, struct step *step)
{
	struct reply_pattern *reply = &step->expect.reply;
	struct fields fields;

	if (!verb_is_call(step->verb))
		mistake(&reader->reading, tree->at, "reply: %s is not a library call, so it has no reply",
			step->verb == VERB_NONE ? "a step without a verb" : verb_name(step->verb));
	reply->at = tree->at;
	reply->info.at = tree->at;
	reply->info.node = reader->clients[step->client].node;
	reply->info.of = step->request.nodeid;
	if (tree->kind == TREE_SCALAR) {
		read_reply_error(reader, tree, "reply", reply);
		return;
	}
	fields_read(reader, &words_reply, tree, &fields);
	if (field(&fields, "error") != NULL)
		read_reply_error(reader, field(&fields, "error")->tree, "error", reply);
	read_reply_fields(reader, &fields, step->verb, reply);
}

static void read_refused(struct reader *reader, const struct tree *tree, struct step *step)
{
	struct refused_pattern *refused = take(&reader->reading, tree->count, sizeof(*refused));
	bool seen[NODES_MAX] = {false};

	expect_map(reader, tree, "refused", "nodes to a substring of the message");
	for (uint32_t i = 0; i < tree->count; i++) {
		const struct tree *key = tree->items[2 * i], *value = tree->items[2 * i + 1];

		refused[i].at = key->at;
		refused[i].node = read_key_node(reader, key, "refused", seen);
		refused[i].message = tree_is_null(value) ? "" : read_text(reader, value, "refused");
	}
	step->expect.refused_count = tree->count;
	step->expect.refused = refused;
}

static void read_log_lines(struct reader *reader, const struct tree *value, struct log_pattern *log)
{
	uint32_t count = value->kind == TREE_LIST ? value->count : 1;
	const char **lines = take(&reader->reading, count, sizeof(*lines));

	if (count > LOG_LINES_MAX)
		mistake(&reader->reading, value->at, "log: more than %u lines in a step", LOG_LINES_MAX);
	for (uint32_t i = 0; i < count; i++)
		lines[i] = read_text(reader, value->kind == TREE_LIST ? value->items[i] : value, "log");
	log->count = count;
	log->lines = lines;
}

static void read_logs(struct reader *reader, const struct tree *tree, struct step *step)
{
	struct log_pattern *logs = take(&reader->reading, tree->count, sizeof(*logs));
	bool seen[NODES_MAX] = {false};

	expect_map(reader, tree, "log", "nodes to substrings of log lines");
	for (uint32_t i = 0; i < tree->count; i++) {
		logs[i].at = tree->items[2 * i]->at;
		logs[i].node = read_key_node(reader, tree->items[2 * i], "log", seen);
		read_log_lines(reader, tree->items[2 * i + 1], &logs[i]);
	}
	step->expect.log_count = tree->count;
	step->expect.logs = logs;
}

static void read_split_brain(struct reader *reader, const struct tree *tree, struct step *step)
{
	step->expect.has_split_brain = true;
	step->expect.split_brain = read_bool(reader, tree, "split_brain");
	step->expect.split_brain_at = tree->at;
}

/* The keys about callbacks share read_callbacks(). */
static void (*const key_readers[EXPECT_KEY_COUNT])(struct reader *, const struct tree *, struct step *) = {
	[EXPECT_QUORATE] = read_quorate,
	[EXPECT_MEMBERS] = read_members,
	[EXPECT_INFO] = read_infos,
	[EXPECT_REPLY] = read_reply,
	[EXPECT_REFUSED] = read_refused,
	[EXPECT_LOG] = read_logs,
	[EXPECT_OUTPUT] = read_outputs,
	[EXPECT_OUTPUT_EXCLUDE] = read_output_excludes,
	[EXPECT_FENCED] = read_fenced,
	[EXPECT_EXIT] = read_exits,
	[EXPECT_DELAYED] = read_delayed,
	[EXPECT_RESOURCES] = read_resources,
	[EXPECT_NEVER_TWICE] = read_never_twice,
	[EXPECT_NEVER_STALE] = read_never_stale,
	[EXPECT_AWAY] = read_away,
	[EXPECT_SPLIT_BRAIN] = read_split_brain,
};

struct expected_key {
	struct reader *reader;
	enum expect_key key;
	const struct tree *value;
	const struct flat_step *flat;
	struct step *step;
};

static void read_expected_key(void *context)
{
	const struct expected_key *given = context;

	if (expect_key_is(given->key, ABOUT_CLIENT))
		read_callbacks(given->reader, given->value, given->key, given->flat, given->step);
	else if (expect_key_is(given->key, ABOUT_NODE | ABOUT_DAEMON))
		key_readers[given->key](given->reader, expand_group_keys(given->reader, given->value), given->step);
	else
		key_readers[given->key](given->reader, given->value, given->step);
}

/* Reads the keys that have these traits, and returns false if one has an error. `flat` is NULL for those of `always`. */
static bool read_keys(struct reader *reader, const struct fields *fields, uint32_t traits,
		      const struct flat_step *flat, struct step *step)
{
	bool is_valid = true;

	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++) {
		const struct field *given = field(fields, expect_key_name(key));

		if (given != NULL && expect_key_is(key, traits))
			is_valid &= attempt(&reader->reading, read_expected_key,
					    &(struct expected_key){reader, key, given->tree, flat, step});
	}
	return is_valid;
}

/* ---- always, within ------------------------------------------------------------------------ */

#define CONDITION_KEYS "quorate, members, info, split_brain or resources"

const struct expectation *read_state(struct reader *reader, const struct tree *tree, const char *key)
{
	struct expectation *state = take(&reader->reading, 1, sizeof(*state));
	struct step holder = {.expect.at = tree->at};
	struct fields fields;

	reader->in_state = true;
	if (tree->count > 0) {
		fields_read(reader, &words_always, tree, &fields);
		if (!read_keys(reader, &fields, SPAN_MOMENT, NULL, &holder))
			mistake_follows(&reader->reading);
	}
	*state = holder.expect;
	if (!expect_total(state, WITHIN_WAITS))
		mistake(&reader->reading, tree->at, "%s: empty: add " CONDITION_KEYS, key);
	return state;
}

static const struct expectation *read_always(struct reader *reader, const struct tree *tree)
{
	if (tree->kind != TREE_MAP && !tree_is_null(tree))
		expected(reader, tree, "always", "a mapping such as {split_brain: false}");
	for (uint32_t i = 0; i < tree->count; i++) {
		const struct tree *key = tree->items[2 * i];

		if (vocabulary_has(&words_expect, key->text) && !vocabulary_has(&words_always, key->text))
			mistake(&reader->reading, key->at,
				"always: '%s' is not a state of the cluster: write it directly under a step's "
				"'expect'; 'always' takes " CONDITION_KEYS,
				key->text);
	}
	return read_state(reader, tree, "always");
}

static void read_within(struct reader *reader, const struct field *within, struct step *step)
{
	struct expectation *expect = &step->expect;

	if (!expect_total(expect, WITHIN_WAITS))
		mistake(&reader->reading, within->tree->at,
			"within: no condition to wait for: add a key such as quorate, members, output or exit next "
			"to it");
	expect->within_at = within->tree->at;
	expect->within_ns = within->number;
	if (step->verb == VERB_RUN)
		extend_command_timeout(reader, step, expect->within_ns);
}

void read_top_always(struct reader *reader, const struct tree *tree)
{
	struct step *first = (struct step *)(uintptr_t)reader->scenario->steps;

	reader->takes_server = false;
	reader->spans_steps = true;
	first->always_after = read_always(reader, tree);
}

/* Such a call on one node has effects on the others, so these would not belong to any one part of the step. */
static void reject_spread_effects(struct reader *reader, const struct fields *fields, enum verb verb)
{
	if (!verb_affects_other_nodes(verb))
		return;
	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++) {
		const struct field *given = field(fields, expect_key_name(key));

		if (given != NULL &&
		    expect_key_is(key, SPAN_EVENTS | ABOUT_CLIENT | ABOUT_DAEMON | ABOUT_PROGRAM | ABOUT_CLUSTER))
			mistake(&reader->reading, given->tree->at,
				"%s: %s is called on several nodes here, and each call affects the others: write one "
				"step for each node",
				expect_key_name(key), verb_name(verb));
	}
}

/* What is counted from the beginning of a step, of which a repeat has many. */
static void refuse_since_begin(struct reader *reader, const struct tree *expect)
{
	for (enum expect_key key = 0; expect->kind == TREE_MAP && key <= EXPECT_KEY_COUNT; key++) {
		const char *name = key < EXPECT_KEY_COUNT ? expect_key_name(key) : "within";

		if (tree_get(expect, name) != NULL &&
		    (key == EXPECT_KEY_COUNT || expect_key_is(key, SPAN_EVENTS | SPAN_THROUGHOUT)))
			mistake(&reader->reading, expect->at,
				"%s: applies to a single step, not to a repeat: move it to one of the repeated steps",
				name);
	}
}

void read_expect(struct reader *reader, const struct tree *tree, const struct flat_step *flat, struct step *step)
{
	struct expectation *expect = &step->expect;
	const struct field *given;
	struct fields fields;
	bool is_valid;

	if (step->closes != NULL)
		refuse_since_begin(reader, tree);
	fields_read(reader, &words_expect, tree, &fields);
	if (tree->kind == TREE_MAP && tree->count == 0)
		mistake(&reader->reading, tree->at, "expect: empty: add at least one expectation");
	expect->at = tree->at;
	reader->in_state = false;
	if (flat->part_nodes != NULL)
		reject_spread_effects(reader, &fields, step->verb);
	/* The other keys describe the end of the whole step, so only its last part has them. */
	is_valid = read_keys(reader, &fields, flat->is_continued ? SPAN_EVENTS | ABOUT_CLIENT | ABOUT_CALL : 0, flat,
			     step);
	if ((given = field(&fields, "always")) != NULL)
		expect->always = read_always(reader, given->tree);
	if (!is_valid)
		mistake_follows(&reader->reading);
	if ((given = field(&fields, "within")) != NULL && (!flat->is_continued || expect_total(expect, WITHIN_WAITS)))
		read_within(reader, given, step);
	if (flat->is_continued && expect->always == NULL && !expect_total(expect, 0))
		expect->at = (struct position){0, 0};
}
