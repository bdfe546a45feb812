/* Parses the network steps: partition, heal and link. */
#include "sim/scenario/read/keys/read_network.h"
#include "sim/scenario/read/node_names.h"

#include <string.h>

#include "sim/scenario/network_address.h"
#include "sim/scenario/read/keys/read_programs.h"
#include "sim/scenario/read/node_groups.h"

/* Formats "1, 2" or "db1 db2" as a YAML list. */
static const char *as_group(struct reader *reader, const char *text, size_t size)
{
	const char *group = "", *between = "";

	for (size_t i = 0, word; i < size; i += word) {
		i += strspn(text + i, ", ");
		word = strcspn(text + i, ", ");
		word = word < size - i ? word : i < size ? size - i : 0;
		if (word == 0)
			break;
		group = take_format(&reader->reading, "%s%s%.*s", group, between, (int)word, text + i);
		between = ", ";
	}
	return take_format(&reader->reading, "[%s]", group);
}

const char *suggest_groups(struct reader *reader, const struct tree *value)
{
	const bool all = value->count == reader->scenario->node_count; /* then each node is its own group */
	const char *groups = "", *between = "";

	if (value->kind == TREE_LIST) {
		for (uint32_t i = 0; i < value->count; i++) {
			const struct tree *node = value->items[i];

			if (node->kind != TREE_SCALAR || node->size == 0 || value->count > 16)
				return NULL;
			groups = take_format(&reader->reading, "%s%s%s", groups, between, node->text);
			between = all ? "], [" : ", ";
		}
		return *groups != '\0' ? take_format(&reader->reading, "[[%s]]", groups) : NULL;
	}
	if (value->kind != TREE_SCALAR || value->size == 0 || value->size > 200 || strcmp(value->text, "all") == 0)
		return NULL;
	for (const char *at = value->text; *at != '\0'; at += at[strcspn(at, "|/")] != '\0') {
		size_t size = strcspn(at, "|/");

		groups = take_format(&reader->reading, "%s%s%s", groups, between, as_group(reader, at, size));
		between = ", ";
		at += size;
	}
	return take_format(&reader->reading, "[%s]", groups);
}

static bool is_rest(struct reader *reader, const struct tree *value)
{
	uint32_t nodeid;

	return value->kind == TREE_SCALAR &&
	       (strcmp(value->text, "rest") == 0 || strcmp(value->text, "others") == 0 ||
		strcmp(value->text, "other") == 0) &&
	       !find_nodeid(reader, value, "partition", &nodeid);
}

/* Rejects a plain list of nodes where a list of groups is expected. */
static void reject_bare_nodes(struct reader *reader, const struct tree *value)
{
	const char *groups = suggest_groups(reader, value);

	for (uint32_t i = 0; value->kind == TREE_LIST && i < value->count; i++)
		if (is_group(reader, value->items[i]))
			return;
	for (uint32_t i = 0, nodeid; groups != NULL && value->kind == TREE_LIST && i < value->count; i++)
		if (!is_rest(reader, value->items[i]) && strcmp(value->items[i]->text, "qnetd") != 0 &&
		    !find_nodeid(reader, value->items[i], "partition", &nodeid))
			mistake(&reader->reading, value->items[i]->at,
				"partition: there is no group %s: define it under cluster, as in 'groups: {%.64s: "
				"[1, 2]}'%s",
				quoted(&reader->reading, value->items[i]->text, value->items[i]->size),
				value->items[i]->text, list_groups(reader));
	if (groups != NULL)
		mistake(&reader->reading, value->at,
			"partition: expected groups of nodes, as in [[1, 2], [3]]: write %s", groups);
}

/* Parses one group. Returns true if it includes the quorum server. */
static bool read_group(struct reader *reader, const struct tree *value, struct index_list *group, bool *placed)
{
	value = expand_groups(reader, value);
	if (is_rest(reader, value) ||
	    (value->kind == TREE_LIST && value->count == 1 && is_rest(reader, value->items[0])))
		mistake(&reader->reading, value->at,
			"partition: remove this group: unlisted nodes form a group automatically");
	if (value->kind == TREE_SCALAR && !tree_is_null(value))
		(void)read_node(reader, value, "partition"); /* rejects `all` */
	else
		expect_list(reader, value, "partition", "groups, each a list of nodes, as in [[1, 2], [3]]");
	reader->server_named = false;
	*group = read_nodes(reader, value, "partition");
	for (uint32_t i = 0; i < group->count; i++)
		placed[group->index[i]] = true;
	return reader->server_named;
}

/* Records the quorum server's groups: a single one by index, several as an array of flags. */
static void place_server(struct reader *reader, struct step *step, const bool *groups, uint32_t count)
{
	uint32_t places = 0;

	for (uint32_t i = count; i-- > 0;) {
		places += groups[i];
		step->server_group = groups[i] ? i : step->server_group;
	}
	step->server_groups = places > 1 ? groups : NULL;
	reader->server_named = places > 0;
}

/* Parses a partition that isolates the node running a resource. Returns NULL for any other partition. */
static const struct located *read_located_group(struct reader *reader, const struct tree *groups)
{
	const struct tree *group = groups->count == 1 ? groups->items[0] : NULL;

	if (group == NULL)
		return NULL;
	return read_located(reader, group->kind == TREE_LIST && group->count == 1 ? group->items[0] : group);
}

void read_partition(struct reader *reader, const struct tree *value, struct step *step)
{
	uint32_t count = reader->scenario->node_count;
	struct index_list *groups, rest = {0, take(&reader->reading, count, sizeof(*rest.index))};
	bool placed[NODES_MAX] = {false}, *with_server;

	reject_bare_nodes(reader, value);
	expect_list(reader, value, "partition", "groups, each a list of nodes, as in [[1, 2], [3]]");
	step->located = read_located_group(reader, value);
	if (step->located != NULL)
		return;
	if (value->count > 2 * reader->scenario->capacity)
		mistake(&reader->reading, value->at, "partition: more than %u groups",
			2 * reader->scenario->capacity);
	groups = take(&reader->reading, value->count + 1, sizeof(*groups));
	with_server = take(&reader->reading, value->count + 1, sizeof(*with_server));
	for (uint32_t i = 0; i < value->count; i++)
		with_server[i] = read_group(reader, value->items[i], &groups[i], placed);
	place_server(reader, step, with_server, value->count);
	for (uint32_t i = 0; i < count; i++)
		if (!placed[i])
			rest.index[rest.count++] = i;
	step->group_count = value->count;
	if (rest.count > 0)
		groups[step->group_count++] = rest;
	step->groups = groups;
}

void read_heal(struct reader *reader, const struct tree *value, struct step *)
{
	if (!tree_is_null(value) && (value->kind != TREE_SCALAR || strcmp(value->text, "all") != 0))
		mistake(&reader->reading, value->at,
			"heal: restores the whole network: write 'heal: all', or a new 'partition' to keep some "
			"nodes apart");
}

/* Parses the endpoints of paths. Returns true if they include the quorum server. */
static bool read_endpoints(struct reader *reader, const struct tree *value, const char *key, struct index_list *nodes)
{
	reader->server_named = false;
	*nodes = read_nodes(reader, value, key);
	return reader->server_named;
}

/* Parses `from` and `to`: one direction, from each sender to each receiver. */
static void read_from_to(struct reader *reader, const struct fields *fields, struct step *step, bool *with_server)
{
	struct index_list *groups = take(&reader->reading, 2, sizeof(*groups)), *from = &groups[0], *to = &groups[1];
	const struct field *end = field(fields, "to");

	with_server[0] = read_endpoints(reader, field(fields, "from")->tree, "from", from);
	with_server[1] = read_endpoints(reader, end->tree, "to", to);
	if (from->count + with_server[0] > 1 || to->count + with_server[1] > 1) {
		step->group_count = 2;
		step->groups = groups;
		return;
	}
	step->link_from = with_server[0] ? SERVER_INDEX : from->index[0];
	step->link_to = with_server[1] ? SERVER_INDEX : to->index[0];
	if (step->link_from == step->link_to &&
	    (with_server[0] || field(fields, "latency") == NULL || fields->map->count > 3))
		mistake(&reader->reading, end->tree->at,
			"link: from and to are the same node, whose own packets can only be given a latency");
}

/* Parses `between`. The groups must be disjoint. */
static void read_between(struct reader *reader, const struct tree *value, struct step *step, bool *with_server)
{
	struct index_list *groups = take(&reader->reading, value->count + 1, sizeof(*groups));
	bool placed[NODES_MAX] = {false}, server_placed = false;

	expect_list(reader, value, "between", "groups, as in [[1, 2], [3, 4]]");
	if (value->count < 2 || value->count > 2 * reader->scenario->capacity)
		expected(reader, value, "between", "two groups, as in [[1, 2], [3, 4]]");
	for (uint32_t i = 0; i < value->count; i++) {
		const struct tree *group = value->items[i];

		with_server[i] = read_endpoints(reader, group, "between", &groups[i]);
		for (uint32_t k = 0; k < groups[i].count; k++) {
			if (placed[groups[i].index[k]])
				mistake(&reader->reading, group->at, "between: node %s is in two groups",
					called(reader, groups[i].index[k]));
			placed[groups[i].index[k]] = true;
		}
		if (with_server[i] && server_placed)
			mistake(&reader->reading, group->at, "between: qnetd is in two groups");
		server_placed = server_placed || with_server[i];
		if (groups[i].count == 0 && !with_server[i])
			mistake(&reader->reading, group->at, "between: empty group");
	}
	step->group_count = value->count;
	step->groups = groups;
	step->both_ways = true;
}

static void read_paths(struct reader *reader, const struct fields *fields, struct step *step)
{
	const struct field *from = field(fields, "from"), *to = field(fields, "to"),
			   *between = field(fields, "between");
	bool *with_server;

	if (between != NULL ? from != NULL || to != NULL : from == NULL || to == NULL)
		mistake(&reader->reading, fields->map->at,
			"link: missing endpoints: write 'from' and 'to', or, for both directions, between: [[1, 2], "
			"[3]]");
	with_server = take(&reader->reading, between != NULL ? between->tree->count + 2 : 2, sizeof(*with_server));
	if (between != NULL)
		read_between(reader, between->tree, step, with_server);
	else
		read_from_to(reader, fields, step, with_server);
	place_server(reader, step, with_server, between != NULL ? between->tree->count : 2);
}

static void read_link_number(struct reader *reader, const struct field *number, struct step *step)
{
	uint32_t links = network_links(reader->scenario);

	if (step->server)
		mistake(&reader->reading, number->tree->at, "number: qnetd has only one link: remove 'number'");
	if (number->number >= links)
		mistake(&reader->reading, number->tree->at,
			"number: the cluster has %u link%s, numbered from 0: set 'links' under cluster", links,
			links == 1 ? "" : "s");
	step->link_has_number = true;
	step->link_number = (uint32_t)number->number;
}

static void read_link_mtu(struct reader *reader, const struct field *mtu, struct step *step)
{
	if (step->server)
		mistake(&reader->reading, mtu->tree->at, "mtu: applies to UDP, and qnetd uses TCP: remove qnetd");
	step->link_has_mtu = true;
	step->link_mtu = (uint32_t)read_number(reader, mtu->tree, "mtu", 0, UINT16_MAX);
}

void read_link(struct reader *reader, const struct tree *value, struct step *step)
{
	struct fields fields;

	fields_read(reader, &words_link, value, &fields);
	read_paths(reader, &fields, step);
	step->server = reader->server_named;
	if (field(&fields, "number") != NULL)
		read_link_number(reader, field(&fields, "number"), step);
	if (field(&fields, "mtu") != NULL)
		read_link_mtu(reader, field(&fields, "mtu"), step);
	step->link_has_loss = field(&fields, "loss") != NULL;
	step->link_loss_ppm = (uint32_t)field_number(&fields, "loss", 0);
	step->link_has_latency = field(&fields, "latency") != NULL;
	step->link_latency_ns = field_number(&fields, "latency", 0);
	step->link_has_up = field(&fields, "up") != NULL;
	step->link_up = field_number(&fields, "up", false);
	if (!step->link_has_loss && !step->link_has_latency && !step->link_has_up && !step->link_has_mtu)
		mistake(&reader->reading, value->at,
			"link: nothing to change: add loss, latency, mtu or up, as in 'up: false'");
}
