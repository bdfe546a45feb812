/*
 * Node names come from a corosync.conf or from the scenario's node list. A node without one is node1, node2 and so
 * on.
 */
#include "sim/scenario/read/node_names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/base/nearest_word.h"
#include "sim/scenario/read/hints/not_a_node.h"
#include "sim/scenario/read/node_groups.h"

#define DIGITS "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DEFAULT_NAME_PREFIX "node"
#define NAMES_SHOWN 10u

/* A valid name cannot be mistaken for an id, an address or a reserved word. */
static bool is_name(const char *name)
{
	uint64_t number;

	return name[strspn(name, LETTERS DIGITS "-_.")] == '\0' && strpbrk(name, LETTERS) != NULL &&
	       strlen(name) <= NODE_NAME_MAX && strcmp(name, "all") != 0 && strcmp(name, "qnetd") != 0 &&
	       amount_integer(name, &number) == AMOUNT_NONE && !amount_is_null(name);
}

/* ---- defining names ---- */

const char *read_new_name(struct reader *reader, const struct tree *tree)
{
	const char *text = read_text(reader, tree, "name");

	if (strcmp(text, "all") == 0 || strcmp(text, "qnetd") == 0)
		mistake(&reader->reading, tree->at, "name: '%s' is a reserved word", text);
	if (strstr(text, "..") != NULL)
		mistake(&reader->reading, tree->at,
			"name: '%s': a range takes only ids: list each name, as in [db1, db2]", text);
	if (!is_name(text))
		expected(reader, tree, "name", "a name of letters, digits, '-', '_' and '.', as in db1");
	return text;
}

void add_node_name(struct reader *reader, const char *name, uint32_t nodeid)
{
	reader->names = take_grown(&reader->reading, reader->names, reader->name_count, &reader->name_room,
				   sizeof(*reader->names));
	reader->names[reader->name_count++] = (struct node_name){name, nodeid};
}

/* ---- resolving names ---- */

uint32_t nodeid_by_name(struct reader *reader, const struct tree *tree, const char *key)
{
	uint32_t nodeid = 0;

	for (uint32_t i = 0; tree->kind == TREE_SCALAR && i < reader->name_count; i++) {
		const struct node_name *known = &reader->names[i];

		if (strcmp(known->name, tree->text) != 0)
			continue;
		if (nodeid != 0 && nodeid != known->nodeid)
			mistake(&reader->reading, tree->at, "%s: nodes %u and %u are both named %s: use the id", key,
				nodeid, known->nodeid, quoted(&reader->reading, tree->text, tree->size));
		nodeid = known->nodeid;
	}
	for (uint32_t i = 0; nodeid == 0 && tree->kind == TREE_SCALAR && i < reader->scenario->node_count; i++)
		if (reader->nodes[i].called != NULL && strcmp(reader->nodes[i].called, tree->text) == 0)
			nodeid = reader->nodes[i].nodeid;
	return nodeid;
}

/* Returns the id in a default name such as "node3", or 0 if `text` has another form. */
static uint32_t default_name_id(const char *text)
{
	const size_t size = strlen(DEFAULT_NAME_PREFIX);
	uint64_t nodeid;

	if (strncmp(text, DEFAULT_NAME_PREFIX, size) != 0 || text[size + strspn(text + size, DIGITS)] != '\0' ||
	    amount_integer(text + size, &nodeid) != AMOUNT_OK || nodeid > UINT32_MAX)
		return 0;
	return (uint32_t)nodeid;
}

static uint32_t nodeid_by_default_name(const struct reader *reader, const struct tree *tree)
{
	uint32_t nodeid = tree->kind == TREE_SCALAR ? default_name_id(tree->text) : 0;

	for (uint32_t i = 0; i < reader->name_count; i++)
		if (reader->names[i].nodeid == nodeid && is_name(reader->names[i].name))
			return 0;
	return nodeid;
}

/* "db1, db2, db3", truncated after NAMES_SHOWN names. */
static const char *list_names(struct reader *reader)
{
	uint32_t shown = reader->name_count < NAMES_SHOWN ? reader->name_count : NAMES_SHOWN;
	const char *list = "";

	for (uint32_t i = 0; i < shown; i++)
		list = take_format(&reader->reading, "%s%s%s", list, i == 0 ? "" : ", ", reader->names[i].name);
	if (shown < reader->name_count)
		list = take_format(&reader->reading, "%s and %u more", list, reader->name_count - shown);
	return list;
}

/* Suggests the closest name, but only if there are too many names to list them all. */
static const char *suggest_name(struct reader *reader, const char *text)
{
	const char **names = take(&reader->reading, reader->name_count, sizeof(*names));

	for (uint32_t i = 0; i < reader->name_count; i++)
		names[i] = reader->names[i].name;
	return reader->name_count > NAMES_SHOWN ? nearest_word(text, names, reader->name_count) : NULL;
}

static bool cannot_be_name(const struct tree *tree)
{
	return tree->kind != TREE_SCALAR || tree_is_null(tree) || strpbrk(tree->text, LETTERS) == NULL ||
	       strpbrk(tree->text, " ,;#") != NULL;
}

void reject_unknown_node(struct reader *reader, const struct tree *tree, const char *key, const char *what)
{
	static const char *const all[] = {"all"};
	const char *shown, *suggestion;

	if (cannot_be_name(tree) && !is_group(reader, tree))
		expected(reader, tree, key, what);
	shown = quoted(&reader->reading, tree->text, tree->size);
	if (is_group(reader, tree) || strcmp(tree->text, "all") == 0)
		mistake(&reader->reading, tree->at, "%s: %s stands for several nodes: name a single node here", key,
			shown);
	reject_client_or_program(reader, tree, key);
	suggestion = strncmp(what, "all", 3) == 0 ? nearest_typo(tree->text, all, 1) : NULL;
	if (suggestion == NULL)
		suggestion = suggest_name(reader, tree->text);
	if (suggestion != NULL)
		mistake(&reader->reading, tree->at, "%s: there is no node %s: did you mean '%s'?", key, shown,
			suggestion);
	if (reader->name_count == 0 && reader->groups != NULL)
		mistake(&reader->reading, tree->at, "%s: there is no node or group %s%s", key, shown,
			list_groups(reader));
	if (reader->name_count == 0)
		mistake(&reader->reading, tree->at,
			"%s: there is no node %s: use an id; to name the nodes, write 'nodes: [alpha, "
			"beta]' under cluster",
			key, shown);
	mistake(&reader->reading, tree->at, "%s: there is no node %s: the names are %s%s%s", key, shown,
		list_names(reader), list_groups(reader),
		reader->takes_server && reader->scenario->device != NULL ? "; the quorum server is qnetd" : "");
}

bool find_nodeid(struct reader *reader, const struct tree *tree, const char *key, uint32_t *nodeid)
{
	uint64_t number;
	bool is_id =
		tree->kind == TREE_SCALAR && !tree->text_only && amount_integer(tree->text, &number) != AMOUNT_NONE;

	*nodeid = nodeid_by_name(reader, tree, key);
	if (is_id && (*nodeid == 0 || scenario_node_index(reader->scenario, (uint32_t)number) >= 0))
		*nodeid = (uint32_t)read_number(reader, tree, key, 0, UINT32_MAX);
	else if (*nodeid == 0)
		*nodeid = nodeid_by_default_name(reader, tree);
	return is_id || *nodeid != 0;
}

uint32_t nodeid_meant(struct reader *reader, const struct tree *tree, const char *key)
{
	const char *digits = tree->kind == TREE_SCALAR ? tree->text + strspn(tree->text, LETTERS "-_") : "";
	const int node = digits != tree->text && reader->name_count == 0 && reader->groups == NULL
				 ? scenario_find_node(reader->scenario, digits)
				 : -1;

	if (node < 0)
		return 0;
	reject_client_or_program(reader, tree, key);
	mistake_repaired(
		&reader->reading, tree->at,
		"%s: there is no node %s: write %s; to name the nodes, write 'nodes: [alpha, beta]' under cluster",
		key, quoted(&reader->reading, tree->text, tree->size), digits);
	return reader->nodes[node].nodeid;
}

uint32_t read_nodeid(struct reader *reader, const struct tree *tree, const char *key)
{
	uint32_t nodeid;

	if (!find_nodeid(reader, tree, key, &nodeid) && (nodeid = nodeid_meant(reader, tree, key)) == 0)
		reject_unknown_node(reader, tree, key, "a node's id or name");
	return nodeid;
}

/* ---- display names ---- */

static int by_name(const void *a, const void *b)
{
	const struct node_name *x = a, *y = b;

	return strcmp(x->name, y->name);
}

const char *example_node(struct reader *reader)
{
	return reader->scenario->node_count > 0 ? called(reader, 0) : "1";
}

/* Shortens db1.example.com to db1 if all nodes are in the same domain. */
static void strip_common_domain(struct reader *reader)
{
	const uint32_t count = reader->scenario->node_count;
	const char *domain = NULL;

	for (uint32_t i = 0; i < count; i++) {
		const char *name = reader->nodes[i].called, *dot = name == NULL ? NULL : strchr(name, '.');

		if (name == NULL)
			continue;
		if (dot == NULL || (domain != NULL && strcmp(dot, domain) != 0) ||
		    !is_name(take_text(&reader->reading, name, (size_t)(dot - name))))
			return;
		domain = dot;
	}
	for (uint32_t i = 0; domain != NULL && i < count; i++) {
		const char *name = reader->nodes[i].called;

		if (name != NULL)
			reader->nodes[i].called = take_text(&reader->reading, name, strlen(name) - strlen(domain));
	}
}

void set_display_names(struct reader *reader)
{
	struct node_name *names = take_copy(&reader->reading, reader->names, reader->name_count, 1, sizeof(*names));
	uint32_t count = reader->name_count;

	qsort(names, count, sizeof(*names), by_name);
	for (uint32_t i = 0; i < count; i++) {
		bool shared = (i > 0 && strcmp(names[i - 1].name, names[i].name) == 0) ||
			      (i + 1 < count && strcmp(names[i + 1].name, names[i].name) == 0);
		int node = scenario_node_index(reader->scenario, names[i].nodeid);

		if (node >= 0 && !shared && is_name(names[i].name))
			reader->nodes[node].called = names[i].name;
	}
	strip_common_domain(reader);
}

const char *called(struct reader *reader, uint32_t node)
{
	return node_called(reader->scenario, node, take(&reader->reading, NODE_ROOM, 1));
}

/* ---- lookups in a parsed scenario ---- */

int scenario_find_node(const struct scenario *scenario, const char *text)
{
	int found = -1, by_default_name = scenario_node_index(scenario, default_name_id(text));
	uint64_t nodeid;

	if (amount_integer(text, &nodeid) == AMOUNT_OK && nodeid <= UINT32_MAX)
		found = scenario_node_index(scenario, (uint32_t)nodeid);
	for (uint32_t i = 0; found < 0 && i < scenario->node_count; i++)
		if ((scenario->nodes[i].name != NULL && strcmp(scenario->nodes[i].name, text) == 0) ||
		    (scenario->nodes[i].called != NULL && strcmp(scenario->nodes[i].called, text) == 0))
			found = (int)i;
	return found < 0 && by_default_name >= 0 && scenario->nodes[by_default_name].called == NULL ? by_default_name
												    : found;
}

/* Parses the number at name[at], and sets `rest` to the text after it. */
static uint64_t number_at(const char *name, size_t at, const char **rest)
{
	char *end;
	uint64_t number = strtoull(name + at, &end, 10);

	*rest = end;
	return number;
}

bool nodeid_follows(const struct scenario *scenario, uint32_t nodeid, uint32_t next)
{
	char ids[2][NODE_ROOM];
	const char *a = nodeid_called(scenario, nodeid, ids[0]), *b = nodeid_called(scenario, next, ids[1]);
	const char *suffix_a, *suffix_b;
	size_t shared = 0;

	if (next != nodeid + 1)
		return false;
	while (a[shared] != '\0' && a[shared] == b[shared])
		shared++;
	while (shared > 0 && strchr(DIGITS, a[shared - 1]) != NULL)
		shared--;
	return strspn(a + shared, DIGITS) > 0 && strspn(b + shared, DIGITS) > 0 &&
	       number_at(a, shared, &suffix_a) + 1 == number_at(b, shared, &suffix_b) &&
	       strcmp(suffix_a, suffix_b) == 0;
}

const char *nodeid_called(const struct scenario *scenario, uint32_t nodeid, char id[NODE_ROOM])
{
	int node = scenario_node_index(scenario, nodeid);

	if (node >= 0 && scenario->nodes[node].called)
		return scenario->nodes[node].called;
	snprintf(id, NODE_ROOM, "%u", nodeid);
	return id;
}

const char *node_called(const struct scenario *scenario, uint32_t node, char id[NODE_ROOM])
{
	return node == SERVER_INDEX ? "qnetd" : nodeid_called(scenario, scenario->nodes[node].nodeid, id);
}
