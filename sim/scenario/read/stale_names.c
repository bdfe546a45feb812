/* Each function that prunes a tree returns the same tree if nothing in it is stale, and NULL if all of it is. */
#include "sim/scenario/read/stale_names.h"

#include "sim/base/amount.h"
#include "sim/base/text.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/program_clients.h"
#include "sim/scenario/read/keys/read_repeat.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/read/short_forms.h"

struct pruning {
	struct reader *reader;
	const struct step *step;
	enum expect_key key;
	const struct tree *map; /* by subject */
	const char *why;        /* the last name was stale */
};

typedef const struct tree *tree_pruner(struct pruning *pruning, const struct tree *tree);

const struct stale_name *stale_name_at(const struct stale_name *list, struct position at)
{
	while (list && (list->at.line != at.line || list->at.column != at.column))
		list = list->next;
	return list;
}

static const struct tree *replace_name(struct pruning *pruning, const struct tree *tree, const char *replacement)
{
	struct reader *reader = pruning->reader;

	if (replacement && strcmp(replacement, tree->text) == 0)
		return tree;
	if (!stale_name_at(reader->stale, tree->at)) {
		struct stale_name *stale = take(&reader->reading, 1, sizeof *stale);

		*stale = (struct stale_name){tree->at, replacement, pruning->why, reader->stale};
		reader->stale = stale;
	}
	return replacement ? new_scalar(reader, tree->at, replacement) : NULL;
}

/* `prune_first` gets the keys of a mapping, or the items of a list. Either function may be NULL. */
static const struct tree *prune_items(struct pruning *pruning, const struct tree *tree, tree_pruner *prune_first,
				      tree_pruner *prune_value)
{
	struct tree *copy = new_collection(pruning->reader, tree->kind, tree->at, tree->count);
	const size_t width = tree->kind == TREE_MAP ? 2 : 1;
	bool is_same = true;

	for (size_t i = 0; i < tree->count; i++) {
		const struct tree *const *item = tree->items + width * i;
		const struct tree *first = prune_first ? prune_first(pruning, item[0]) : item[0];
		const struct tree *value =
			width == 2 && first && prune_value ? prune_value(pruning, item[1]) : item[width - 1];

		is_same = is_same && first == item[0] && value == item[width - 1];
		if (!first || !value)
			(void)replace_name(pruning, item[0], NULL);
		else if (width == 2)
			add_pair(copy, first, value);
		else
			copy->items[copy->count++] = first;
	}
	return is_same ? tree : copy;
}

/* ---- nodes ---- */

/* A word that cannot have been a node stays, so that the parser explains it. */
static const char *remaining_nodes(struct pruning *pruning, const char *text)
{
	static const char *const reserved[] = {"", "0", "all", "others", "qnetd", NULL};
	struct reader *reader = pruning->reader;
	uint32_t first, last;

	if (parse_node_range(text, &first, &last) && last - first < NODES_MAX) {
		const uint32_t span = last - first;

		while (first < last && scenario_node_index(reader->scenario, last) < 0)
			last--;
		while (first < last && scenario_node_index(reader->scenario, first) < 0)
			first++;
		if (first == last || last - first < span) {
			pruning->why = "the cluster lacks some of these nodes";
			text = take_format(&reader->reading, first < last ? "%u..%u" : "%u", first, last);
		}
	}
	if (text_is_in(text, reserved) || amount_is_null(text) || scenario_find_node(reader->scenario, text) >= 0 ||
	    is_group(reader, new_scalar(reader, pruning->map->at, text)) || vocabulary_has(&words_info, text) ||
	    (!reader->name_count && !reader->groups && text[strspn(text, "node0123456789")]))
		return text;
	pruning->why = "the cluster has no such node";
	return NULL;
}

/* A node, a range, or a pair of a node and its state. */
static const struct tree *prune_node(struct pruning *pruning, const struct tree *tree)
{
	if (tree->kind == TREE_SCALAR)
		return replace_name(pruning, tree, remaining_nodes(pruning, tree->text));
	return !tree->count || tree->items[0]->kind != TREE_SCALAR || remaining_nodes(pruning, tree->items[0]->text)
		       ? tree
		       : NULL;
}

static const struct tree *prune_nodes(struct pruning *pruning, const struct tree *tree)
{
	if (tree->kind != TREE_SCALAR)
		return prune_items(pruning, tree, prune_node, NULL);
	if (remaining_nodes(pruning, tree->text))
		return prune_node(pruning, tree);
	(void)replace_name(pruning, tree, "[]");
	return new_collection(pruning->reader, TREE_LIST, tree->at, 0);
}

/* Callbacks, or the fields of getinfo. */
static const struct tree *prune_fields(struct pruning *pruning, const struct tree *tree)
{
	static const char *const lists[] = {"members", "joined", "left", "nodes", NULL};

	if (tree->kind == TREE_LIST) {
		const struct tree *list = prune_items(pruning, tree, prune_fields, NULL);

		return list->count || !tree->count ? list : NULL;
	}
	for (size_t i = 0; tree->kind == TREE_MAP && i < tree->count; i++) {
		const struct tree *name = tree->items[2 * i], *value = tree->items[2 * i + 1];

		if (strcmp(name->text, "of") == 0 && value->kind == TREE_SCALAR &&
		    !remaining_nodes(pruning, value->text))
			return NULL;
		value = (text_is_in(name->text, lists) ? prune_nodes : prune_fields)(pruning, value);
		if (value && value != tree->items[2 * i + 1])
			tree = with_pair(pruning->reader, tree, name->text, value);
	}
	return tree;
}

/* ---- clients ---- */

/* Is `key` this name, or this name at some nodes? */
static bool key_has_name(const char *key, const char *name)
{
	return name && strlen(name) == strcspn(key, "@") && strncmp(key, name, strlen(name)) == 0;
}

/* A client or a program, on this node; on any, if that is negative. */
static bool has_subject(const struct reader *reader, const char *key, int node)
{
	const struct scenario *scenario = reader->scenario;

	for (uint32_t i = 0; i < scenario->client_count; i++)
		if (key_has_name(key, reader->clients[i].name) &&
		    (node < 0 || reader->clients[i].node == (uint32_t)node))
			return true;
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const struct scenario_program *program = &scenario->programs[i];

		if (key_has_name(key, program_declared_name(program)) &&
		    (node < 0 || program->node == (uint32_t)node))
			return true;
	}
	return false;
}

/* `*only` is NULL for no name so far, and "" for several. */
static void keep_only_name(struct reader *reader, const char **only, const char *key)
{
	if (!*only)
		*only = take_text(&reader->reading, key, strcspn(key, "@"));
	else if (!key_has_name(key, *only))
		*only = "";
}

static void note_expected_clients(struct reader *reader, const struct tree *expect, bool *is_expected,
				  const char **gone)
{
	for (size_t i = 0; expect && expect->kind == TREE_MAP && i < expect->count; i++) {
		const enum expect_key key = expect_key_named(expect->items[2 * i]->text);
		const struct tree *map = expect->items[2 * i + 1];

		if (!expect_key_is_updated(key) || !expect_key_is(key, ABOUT_CLIENT) || map->kind != TREE_MAP)
			continue;
		for (size_t k = 0; k < map->count; k++) {
			for (uint32_t client = 0; client < reader->scenario->client_count; client++)
				is_expected[client] |=
					key_has_name(map->items[2 * k]->text, reader->clients[client].name);
			if (!has_subject(reader, map->items[2 * k]->text, -1))
				keep_only_name(reader, gone, map->items[2 * k]->text);
		}
	}
}

/* A client was renamed if one name is only in expectations, and one tracker is in none. Otherwise "". */
static const char *find_renamed_client(struct reader *reader)
{
	bool *is_expected = take(&reader->reading, reader->scenario->client_count + 1, sizeof *is_expected);
	const char *gone = NULL, *added = NULL;

	for (uint32_t i = 0; i < reader->flat_count; i++)
		note_expected_clients(reader, tree_get(reader->flat[i].tree, "expect"), is_expected, &gone);
	for (uint32_t i = 0; i < reader->scenario->step_count; i++) {
		const struct step *step = &reader->scenario->steps[i];

		if (step->verb == VERB_TRACKSTART && !is_expected[step->client])
			keep_only_name(reader, &added, reader->clients[step->client].name);
	}
	return gone && *gone && added ? added : "";
}

/* ---- the keys of a mapping by subject ---- */

/* Is a running node left that no other key names? `name` is the client before "@others", or NULL. */
static bool has_others(struct pruning *pruning, const struct tree *own, const char *name)
{
	struct reader *reader = pruning->reader;
	bool is_named[NODES_MAX] = {false};

	for (size_t i = 0; i < pruning->map->count; i++) {
		const char *key = pruning->map->items[2 * i]->text;
		const size_t prefix = name ? strcspn(own->text, "@") + 1 : 0;
		const struct tree *nodes;

		if (strncmp(key, own->text, prefix) != 0)
			continue;
		nodes = expand_groups(reader, new_scalar(reader, own->at, key + prefix));
		for (uint32_t k = 0; k < (nodes->count ? nodes->count : 1); k++) {
			const int node =
				scenario_find_node(reader->scenario, (nodes->count ? nodes->items[k] : nodes)->text);

			if (node >= 0 && key == own->text)
				return true; /* a node or group has this name */
			if (node >= 0)
				is_named[node] = true;
		}
	}
	for (uint32_t node = 0; node < reader->scenario->node_count; node++) {
		if (reader->running[node] && !is_named[node] &&
		    (!name || (node_stays_up(reader, pruning->step, node) && has_subject(reader, name, (int)node))))
			return true;
	}
	pruning->why = "no other running node is left";
	return false;
}

static const struct tree *prune_node_key(struct pruning *pruning, const struct tree *key)
{
	if (strcmp(key->text, "others") == 0 || strcmp(key->text, "all") == 0)
		return pruning->map->count == 1 || has_others(pruning, key, NULL) ? key : NULL;
	return prune_node(pruning, key);
}

/* `app`, or `app@3`. A misspelt program, or a node in place of a client, stays an error. */
static const struct tree *prune_named_key(struct pruning *pruning, const struct tree *key)
{
	struct reader *reader = pruning->reader;
	const char *mark = strchr(key->text, '@'), *nodes;
	const char *name = take_text(&reader->reading, key->text, strcspn(key->text, "@"));

	if (!has_subject(reader, name, -1)) {
		if (!expect_key_is(pruning->key, ABOUT_CLIENT) || scenario_find_node(reader->scenario, name) >= 0)
			return key;
		if (!reader->renamed_client)
			reader->renamed_client = find_renamed_client(reader);
		name = reader->renamed_client;
		pruning->why = "no step creates this client";
	}
	if (!*name || !mark)
		return replace_name(pruning, key, *name ? name : NULL);
	nodes = remaining_nodes(pruning, mark + 1);
	if (!nodes || (strcmp(nodes, "others") == 0 && !has_others(pruning, key, name)))
		return NULL;
	if (has_subject(reader, name, scenario_find_node(reader->scenario, nodes)))
		return replace_name(pruning, key, take_format(&reader->reading, "%s@%s", name, nodes));
	pruning->why = "it is not on this node";
	return NULL;
}

const struct tree *without_stale_names(struct reader *reader, const struct step *step, enum expect_key key,
				       const struct tree *value)
{
	struct pruning pruning = {.reader = reader, .step = step, .key = key, .map = value};
	const bool has_node_lists = key == EXPECT_MEMBERS || key == EXPECT_RESOURCES || key == EXPECT_FENCED;

	if (reader->clients_incomplete || expect_key_is(key, ABOUT_CALL))
		return value;
	if (value->kind != TREE_MAP)
		return has_node_lists ? prune_nodes(&pruning, value) : value;
	return prune_items(&pruning, value,
			   expect_key_is(key, ABOUT_NODE | ABOUT_DAEMON)      ? prune_node_key
			   : expect_key_is(key, ABOUT_CLIENT | ABOUT_PROGRAM) ? prune_named_key
									      : NULL,
			   has_node_lists ? prune_nodes : prune_fields);
}
