#include "sim/scenario/read/node_groups.h"

#include <stdlib.h>

#include "sim/conf/conf.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/short_forms.h"

#define GROUPS_SHOWN 10u
#define EXPANDED_MAX (2 * NODES_MAX) /* more than this must contain duplicates */

bool parse_node_range(const char *text, uint32_t *first, uint32_t *last)
{
	uint32_t *const ends[] = {first, last};

	for (size_t i = 0; i < 2; i++) {
		char *end = NULL;
		const uint64_t id = *text >= '0' && *text <= '9' ? strtoull(text, &end, 10) : UINT64_MAX;

		if (id > UINT32_MAX || (i == 0 ? strncmp(end, "..", 2) != 0 : *end != '\0'))
			return false;
		*ends[i] = (uint32_t)id;
		text = i == 0 ? end + 2 : end;
	}
	return true;
}

static const struct tree *named_group(const struct reader *reader, const struct tree *name)
{
	return reader->groups != NULL && name->kind == TREE_SCALAR ? tree_get(reader->groups, name->text) : NULL;
}

static const struct tree *members_of(struct reader *reader, const struct tree *name)
{
	uint32_t first, last;
	struct tree *list;

	if (name->kind != TREE_SCALAR || !parse_node_range(name->text, &first, &last))
		return named_group(reader, name);
	if (first > last)
		mistake(&reader->reading, name->at, "the range %u..%u is empty: write %u..%u", first, last, last,
			first);
	if (last - first >= NODES_MAX)
		mistake(&reader->reading, name->at, "the range %u..%u has more than %u nodes", first, last,
			NODES_MAX);
	list = new_collection(reader, TREE_LIST, name->at, last - first + 1);
	for (; list->count <= last - first; list->count++)
		list->items[list->count] =
			new_scalar(reader, name->at, take_format(&reader->reading, "%u", first + list->count));
	return list;
}

bool is_group(const struct reader *reader, const struct tree *name)
{
	uint32_t first, last;

	return named_group(reader, name) != NULL ||
	       (name->kind == TREE_SCALAR && parse_node_range(name->text, &first, &last));
}

void define_groups(struct reader *reader, const struct tree *groups)
{
	struct tree *expanded = new_collection(reader, TREE_MAP, groups->at, groups->count);

	if (groups->kind != TREE_MAP)
		expected(reader, groups, "groups", "names and their nodes, as in {fra: [1, 2], ams: [3, 4]}");
	for (size_t i = 0; i < groups->count; i++) {
		const struct tree *members = expand_groups(reader, groups->items[2 * i + 1]);
		const char *name = read_new_name(reader, groups->items[2 * i]);

		expect_list(reader, members, name, "nodes");
		if (members->count == 0)
			mistake(&reader->reading, members->at, "groups: %s is empty: list its nodes", name);
		for (uint32_t k = 0; k < members->count; k++)
			if (tree_get(groups, read_text(reader, members->items[k], name)) != NULL)
				mistake(&reader->reading, members->items[k]->at,
					"groups: %s is the name of a group: a group lists nodes, and needs a name of "
					"its own",
					members->items[k]->text);
		add_pair(expanded, groups->items[2 * i], members);
	}
	reader->groups = expanded;
}

void check_groups(struct reader *reader)
{
	for (size_t i = 0; reader->groups != NULL && i < reader->groups->count; i++) {
		const struct tree *name = reader->groups->items[2 * i];
		uint32_t nodeid;

		if (find_nodeid(reader, name, "groups", &nodeid) &&
		    scenario_node_index(reader->scenario, nodeid) >= 0)
			mistake(&reader->reading, name->at, "groups: %s is the name of a node: choose another name",
				name->text);
		reader->takes_server = true;
		(void)read_nodes(reader, reader->groups->items[2 * i + 1], name->text);
		reader->takes_server = reader->server_named = false;
	}
}

/* Errors about a member are reported where the group is used. */
static const struct tree *member_at(struct reader *reader, const struct tree *member, struct position at)
{
	struct tree *copy = take(&reader->reading, 1, sizeof(*copy));

	*copy = *member;
	copy->at = at;
	return copy;
}

/* The number of nodes that every `stride`th name stands for, or 0 if none of the names is a group. */
static uint32_t expanded_count(struct reader *reader, const struct tree *const *names, size_t count, size_t stride)
{
	uint32_t total = 0;
	bool has_group = false;

	for (size_t i = 0; i < count; i++) {
		const struct tree *members = members_of(reader, names[i * stride]);

		has_group = has_group || members != NULL;
		total += members != NULL ? members->count : 1;
		if (has_group && total > EXPANDED_MAX)
			mistake(&reader->reading, names[i * stride]->at, "these groups list more than %u nodes",
				EXPANDED_MAX);
	}
	return has_group ? total : 0;
}

const struct tree *expand_groups(struct reader *reader, const struct tree *nodes)
{
	const struct tree *const *names = nodes->kind == TREE_LIST ? nodes->items : &nodes;
	const uint32_t count = nodes->kind == TREE_LIST ? nodes->count : 1,
		       total = expanded_count(reader, names, count, 1);
	struct tree *list;

	if (total == 0)
		return nodes;
	list = new_collection(reader, TREE_LIST, nodes->at, total);
	for (uint32_t i = 0; i < count; i++) {
		const struct tree *members = members_of(reader, names[i]);

		if (members == NULL)
			list->items[list->count++] = names[i];
		for (uint32_t k = 0; members != NULL && k < members->count; k++)
			list->items[list->count++] = member_at(reader, members->items[k], names[i]->at);
	}
	return list;
}

const struct tree *expand_ranges(struct reader *reader, const struct tree *nodes)
{
	const struct tree *groups = reader->groups;

	reader->groups = NULL;
	nodes = expand_groups(reader, nodes);
	reader->groups = groups;
	return nodes;
}

/* The index of the node, or -1. The caller's caller reports an unknown one. */
static int node_of_key(struct reader *reader, const struct tree *key)
{
	uint32_t nodeid;

	if (!find_nodeid(reader, new_scalar(reader, key->at, key->text), key->text, &nodeid))
		return -1;
	return scenario_node_index(reader->scenario, nodeid);
}

const struct tree *expand_group_keys(struct reader *reader, const struct tree *map)
{
	const uint32_t total = map->kind == TREE_MAP ? expanded_count(reader, map->items, map->count, 2) : 0;
	struct tree *copy;
	bool *has_entry;

	if (total == 0)
		return map;
	copy = new_collection(reader, TREE_MAP, map->at, total);
	has_entry = take(&reader->reading, reader->scenario->node_count, sizeof(*has_entry));
	for (size_t i = 0; i < map->count; i++) {
		const int node = node_of_key(reader, map->items[2 * i]);

		if (node >= 0)
			has_entry[node] = true;
	}
	for (size_t i = 0; i < map->count; i++) {
		const struct tree *key = map->items[2 * i], *value = map->items[2 * i + 1],
				  *members = members_of(reader, key);

		if (members == NULL)
			add_pair(copy, key, value);
		for (uint32_t k = 0; members != NULL && k < members->count; k++) {
			const int node = node_of_key(reader, members->items[k]);

			if (node < 0 || !has_entry[node])
				add_pair(copy, member_at(reader, members->items[k], key->at), value);
		}
	}
	return copy;
}

const char *list_groups(struct reader *reader)
{
	const char *list = "";

	for (size_t i = 0; reader->groups != NULL && i < reader->groups->count && i < GROUPS_SHOWN; i++)
		list = take_format(&reader->reading, "%s%s%s", list, i == 0 ? "; the groups are " : ", ",
				   reader->groups->items[2 * i]->text);
	return list;
}

bool names_several_nodes(const struct reader *reader, const struct tree *nodes)
{
	return nodes->kind == TREE_LIST || is_group(reader, nodes) ||
	       (nodes->kind == TREE_SCALAR && strcmp(nodes->text, "all") == 0);
}

bool is_others(struct reader *reader, const struct tree *key)
{
	uint32_t nodeid;

	return strcmp(key->text, "others") == 0 && !is_group(reader, key) &&
	       !find_nodeid(reader, key, "others", &nodeid);
}

const struct tree *name_at_others(struct reader *reader, const struct tree *key)
{
	const char *mark = strchr(key->text, '@');

	if (mark == NULL || !is_others(reader, new_scalar(reader, key->at, mark + 1)))
		return NULL;
	return new_scalar(reader, key->at, take_text(&reader->reading, key->text, (size_t)(mark - key->text)));
}

bool node_stays_up(const struct reader *reader, const struct step *step, uint32_t node)
{
	return reader->running[node] && !(step->verb == VERB_RESTART && index_list_has(&step->nodes, node));
}
