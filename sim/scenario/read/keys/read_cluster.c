/*
 * The machines of a scenario and the corosync.conf that each of them has, at
 * the start and after every reload.
 *
 * A node that is first listed by a reload is a machine from the start on, but
 * has no file before that reload and cannot be started before it.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/amount.h"
#include "sim/scenario/read/hints/advice.h"
#include "sim/scenario/read/keys/machine_keys.h"
#include "sim/scenario/network_address.h"
#include "sim/scenario/read/keys/read_device.h"
#include "sim/scenario/read/keys/read_quorum.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/keys/read_qnetd.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/node_overrides.h"
#include "sim/scenario/read/keys/uidgid_key.h"

struct listed_node {
	struct position at;
	uint32_t nodeid;
	uint32_t votes;
	bool has_votes;
	const struct tree *quorum; /* this node's own keys, NULL: none */
	const char *name;          /* NULL: none */
};

struct node_listing {
	uint32_t count;
	struct listed_node *node;
};

/* ---- sets of ids ---------------------------------------------------------------- */

struct id_set { /* open addressing, at most half full */
	uint32_t bits;
	uint32_t *slots; /* 0: free, which is no node's id */
};

static struct id_set id_set(struct reader *reader, uint32_t room)
{
	struct id_set set = {1, NULL};

	while (1u << set.bits < 2 * room)
		set.bits++;
	set.slots = take(&reader->reading, 1u << set.bits, sizeof(*set.slots));
	return set;
}

/* Where it stands, or else the free slot where it would. */
static uint32_t *id_slot(const struct id_set *set, uint32_t id)
{
	uint32_t slot = (id * 2654435769u) >> (32 - set->bits);

	while (set->slots[slot] != 0 && set->slots[slot] != id)
		slot = (slot + 1) & ((1u << set->bits) - 1);
	return &set->slots[slot];
}

/* ---- lists of nodes ------------------------------------------------------------ */

/* A name alone is that of a node that there is, or of a new one, which gets the next id. */
static void read_listed_name(struct reader *reader, const struct tree *tree, struct listed_node *to,
			     uint32_t highest_id)
{
	to->name = read_new_name(reader, tree);
	if (to->nodeid == 0)
		to->nodeid = nodeid_by_name(reader, tree, "nodes");
	if (to->nodeid == 0 && highest_id == UINT32_MAX)
		mistake(&reader->reading, tree->at, "nodes: no free id for %s: write {nodeid: …, name: %s}", to->name,
			to->name);
	if (to->nodeid == 0)
		to->nodeid = highest_id + 1;
}

static bool is_text(const struct tree *tree)
{
	uint64_t number;

	return tree->kind == TREE_SCALAR && !tree_is_null(tree) && amount_integer(tree->text, &number) == AMOUNT_NONE;
}

static void read_listed(struct reader *reader, const struct tree *tree, struct listed_node *to, uint32_t highest_id)
{
	struct fields fields;

	to->at = tree->at;
	to->votes = 1;
	if (is_text(tree)) {
		read_listed_name(reader, tree, to, highest_id);
		return;
	}
	if (tree->kind != TREE_MAP) {
		to->nodeid = (uint32_t)read_number(reader, tree, "nodes", 1, UINT32_MAX);
		return;
	}
	fields_read(reader, &words_node, tree, &fields);
	if (field(&fields, "nodeid") != NULL)
		to->nodeid = (uint32_t)read_number(reader, field(&fields, "nodeid")->tree, "nodeid", 1, UINT32_MAX);
	if (field(&fields, "name") != NULL)
		read_listed_name(reader, field(&fields, "name")->tree, to, highest_id);
	if (to->nodeid == 0)
		mistake(&reader->reading, tree->at, "a node: missing key 'nodeid' (or 'name')");
	to->has_votes = field(&fields, "quorum_votes") != NULL;
	to->votes = (uint32_t)field_number(&fields, "quorum_votes", 1);
	if (field(&fields, "quorum") != NULL)
		to->quorum = field(&fields, "quorum")->tree;
}

/* From now on the name means this node, which has no other. */
static void take_name(struct reader *reader, const struct listed_node *node)
{
	for (uint32_t i = 0; i < reader->name_count; i++) {
		const struct node_name *known = &reader->names[i];
		bool same_name = strcmp(known->name, node->name) == 0, same_node = known->nodeid == node->nodeid;

		if (same_name && same_node)
			return;
		if (same_name || same_node)
			mistake(&reader->reading, node->at, "name: node %u is already named %s: %s", known->nodeid,
				known->name, same_name ? "names must be unique" : "a node cannot be renamed");
	}
	add_node_name(reader, node->name, node->nodeid);
}

/* What to do about too many nodes; "" when nothing can be done. */
static const char *capacity_hint(struct reader *reader, uint64_t wanted)
{
	if (reader->scenario->capacity == NODES_MAX)
		return "";
	if (wanted > NODES_MAX)
		return take_format(&reader->reading, "; raise the limit with 'capacity' under cluster, up to %u",
				   NODES_MAX);
	return take_format(&reader->reading, "; raise the limit with 'capacity: %u' under cluster", (uint32_t)wanted);
}

static struct node_listing counted_list(struct reader *reader, const struct tree *tree)
{
	uint32_t most = reader->scenario->capacity;
	struct node_listing list = {0, NULL};
	uint64_t count;

	if (tree->kind == TREE_SCALAR && !tree->text_only && amount_integer(tree->text, &count) == AMOUNT_OK &&
	    count > most)
		mistake(&reader->reading, tree->at, "nodes: %.40s is out of range: 1 to %u%s", tree->text, most,
			capacity_hint(reader, count));
	list.count = (uint32_t)read_number(reader, tree, "nodes", 1, most);
	list.node = take(&reader->reading, list.count, sizeof(*list.node));
	for (uint32_t i = 0; i < list.count; i++)
		list.node[i] = (struct listed_node){tree->at, i + 1, 1, false, NULL, NULL};
	return list;
}

static struct node_listing read_list(struct reader *reader, const struct tree *written)
{
	/* The first list defines the names of nodes, so none of them means a group. */
	const struct tree *tree =
		reader->nodes != NULL ? expand_groups(reader, written) : expand_ranges(reader, written);
	uint32_t most = reader->scenario->capacity;
	struct node_listing list = {tree->count, NULL};
	uint32_t *slot, highest_id = 0;
	struct id_set seen;

	if (tree->kind == TREE_SCALAR)
		return counted_list(reader, tree);
	if (tree->kind == TREE_MAP)
		expected(reader, tree, "nodes", "a list of nodes, as in [db1, {name: db2, quorum_votes: 2}]");
	expect_list(reader, tree, "nodes", "nodes, or a node count");
	if (tree->count == 0 || tree->count > most)
		mistake(&reader->reading, tree->at, "nodes: a count of %u is out of range: 1 to %u%s", tree->count,
			most, tree->count > most ? capacity_hint(reader, tree->count) : "");
	list.node = take(&reader->reading, list.count, sizeof(*list.node));
	seen = id_set(reader, list.count);
	for (uint32_t i = 0; i < reader->scenario->node_count; i++)
		if (reader->nodes[i].nodeid > highest_id)
			highest_id = reader->nodes[i].nodeid;
	for (uint32_t i = 0; i < list.count; i++) {
		read_listed(reader, tree->items[i], &list.node[i], highest_id);
		if (list.node[i].nodeid > highest_id)
			highest_id = list.node[i].nodeid;
		slot = id_slot(&seen, list.node[i].nodeid);
		if (*slot != 0)
			mistake(&reader->reading, list.node[i].at, "nodes: node %s is listed twice",
				list.node[i].name != NULL ? list.node[i].name
							  : take_format(&reader->reading, "%u", list.node[i].nodeid));
		*slot = list.node[i].nodeid;
		if (list.node[i].name != NULL)
			take_name(reader, &list.node[i]);
	}
	return list;
}

static const struct vq_config_node *config_nodes(struct reader *reader, const struct node_listing *list)
{
	struct vq_config_node *nodes = take(&reader->reading, list->count, sizeof(*nodes));

	for (uint32_t i = 0; i < list->count; i++)
		nodes[i] = (struct vq_config_node){list->node[i].nodeid, list->node[i].votes};
	return nodes;
}

/* ---- machines ------------------------------------------------------------------ */

static int by_nodeid(const void *a, const void *b)
{
	uint32_t x = ((const struct scenario_node *)a)->nodeid, y = ((const struct scenario_node *)b)->nodeid;

	return (x > y) - (x < y);
}

struct machines { /* as they are found */
	struct reader *reader;
	struct id_set ids;
	const struct tree *nodes; /* that a reload lists */
};

static void add_machine(struct machines *machines, const struct listed_node *node, struct position later)
{
	struct reader *reader = machines->reader;
	struct scenario *scenario = reader->scenario;
	uint32_t *slot = id_slot(&machines->ids, node->nodeid);

	if (*slot != 0)
		return;
	if (scenario->node_count == scenario->capacity)
		mistake(&reader->reading, node->at, "nodes: more than %u nodes%s", scenario->capacity,
			capacity_hint(reader, scenario->capacity + 1));
	*slot = node->nodeid;
	reader->nodes[scenario->node_count].nodeid = node->nodeid;
	reader->nodes[scenario->node_count].name = node->name;
	reader->nodes[scenario->node_count].later = later;
	scenario->node_count++;
}

static void add_later(void *context)
{
	struct machines *machines = context;
	struct node_listing list = read_list(machines->reader, machines->nodes);

	for (uint32_t i = 0; i < list.count; i++)
		add_machine(machines, &list.node[i], list.node[i].at);
}

static uint32_t step_count(const struct tree *steps)
{
	if (steps == NULL || steps->kind != TREE_LIST)
		return 0;
	return steps->count < STEPS_MAX ? steps->count : STEPS_MAX;
}

/* What a step's reload lists; NULL: it is none, or lists nothing. */
static const struct tree *reload_nodes(const struct tree *step)
{
	const struct tree *reload = step->kind == TREE_MAP ? tree_get(step, "reload") : NULL;

	return reload != NULL && reload->kind == TREE_MAP ? tree_get(reload, "nodes") : NULL;
}

/* Never fewer machines than there will be. */
static uint32_t room_for_machines(const struct reader *reader, const struct node_listing *list,
				  const struct tree *steps)
{
	uint32_t capacity = reader->scenario->capacity, room = list->count;

	for (uint32_t i = 0; i < step_count(steps) && room < capacity; i++) {
		const struct tree *nodes = reload_nodes(steps->items[i]);

		if (nodes != NULL && nodes->kind != TREE_LIST)
			return capacity;
		for (uint32_t k = 0; nodes != NULL && k < nodes->count && room < capacity; k++)
			room += is_group(reader, nodes->items[k]) ? capacity : 1;
	}
	return room < capacity ? room : capacity;
}

static void place_machines(struct reader *reader, const struct node_listing *list, const struct tree *steps)
{
	struct scenario *scenario = reader->scenario;
	uint32_t room = room_for_machines(reader, list, steps);
	struct machines machines = {reader, id_set(reader, room), NULL};

	reader->nodes = take(&reader->reading, room, sizeof(*reader->nodes));
	for (uint32_t i = 0; i < list->count; i++)
		add_machine(&machines, &list->node[i], (struct position){0, 0});
	for (uint32_t i = 0; i < step_count(steps); i++) {
		machines.nodes = reload_nodes(steps->items[i]);
		if (machines.nodes != NULL)
			(void)attempt(&reader->reading, add_later, &machines);
	}
	qsort(reader->nodes, scenario->node_count, sizeof(*reader->nodes), by_nodeid);
	scenario->nodes = reader->nodes;
	set_display_names(reader);
	reader->files = take(&reader->reading, scenario->node_count, sizeof(*reader->files));
	reader->devices = take(&reader->reading, scenario->node_count, sizeof(*reader->devices));
	reader->running = take(&reader->reading, scenario->node_count, sizeof(*reader->running));
}

/* ---- files ---------------------------------------------------------------------- */

/* What a reload changes in the file of each node; the start is a change of nothing. */
struct file_change {
	const struct vq_config *quorum; /* the section's keys, NULL: as they were */
	bool has_nodes;
	uint32_t node_count;
	const struct vq_config_node *nodes;
	const struct listed_node **listed; /* by node; NULL: nobody is */
};

static void set_listed(struct reader *reader, struct file_change *change, const struct node_listing *list)
{
	change->listed = take(&reader->reading, reader->scenario->node_count, sizeof(*change->listed));
	for (uint32_t i = 0; i < list->count; i++) {
		int index = scenario_node_index(reader->scenario, list->node[i].nodeid);

		if (index >= 0) /* else there are too many, which was told */
			change->listed[index] = &list->node[i];
	}
}

static bool is_listed(const struct file_change *change, uint32_t node)
{
	return change->listed != NULL && change->listed[node] != NULL;
}

static const struct tree *own_keys(const struct file_change *change, uint32_t node)
{
	return is_listed(change, node) ? change->listed[node]->quorum : NULL;
}

static const struct vq_config *change_file(struct reader *reader, const struct file_change *change,
					   const struct vq_config *old, const struct tree *own)
{
	struct vq_config *config = take(&reader->reading, 1, sizeof(*config));

	ALWAYS(old != NULL || change->quorum != NULL);
	*config = change->quorum != NULL ? *change->quorum : *old;
	config->node_count = change->has_nodes ? change->node_count : old != NULL ? old->node_count : 0;
	config->nodes = change->has_nodes ? change->nodes : old != NULL ? old->nodes : NULL;
	if (own != NULL)
		read_quorum(reader, own, config);
	return config;
}

/* Nodes whose files were the same and that have no keys of their own share one. */
static void change_files(struct reader *reader, const struct file_change *change)
{
	uint32_t count = reader->scenario->node_count;
	const struct vq_config **old = take_copy(&reader->reading, reader->files, count, 0, sizeof(*old));
	bool *shares = take(&reader->reading, count, sizeof(*shares));
	const struct vq_config *model = NULL;

	for (uint32_t i = 0; i < count && model == NULL; i++)
		model = old[i];
	for (uint32_t i = 0; i < count; i++) {
		const struct tree *own = own_keys(change, i);
		bool comes = old[i] == NULL && is_listed(change, i);
		uint32_t same = 0;

		if (old[i] == NULL && !comes)
			continue;
		while (own == NULL && same < i && !(shares[same] && old[same] == old[i]))
			same++;
		shares[i] = own == NULL;
		if (own == NULL && same < i)
			reader->files[i] = reader->files[same];
		else
			reader->files[i] = change_file(reader, change, comes ? model : old[i], own);
	}
}

/* ---- what corosync-qdevice reads of them ------------------------------------------ */

static const struct tree *device_tree(const struct tree *quorum)
{
	return quorum != NULL && quorum->kind == TREE_MAP ? tree_get(quorum, "device") : NULL;
}

/* Of each file that there is by now. `section`: what all have; NULL: as before. */
static void change_devices(struct reader *reader, const struct file_change *change, const struct tree *section,
			   struct position at)
{
	const struct conf_device *usual = scenario_device(reader->scenario), *before, *found = NULL;
	const struct device_section *last = NULL;
	uint32_t count = reader->scenario->node_count;
	struct device_section *from = take(&reader->reading, count, sizeof(*from));
	bool is_usual;

	for (uint32_t i = 0; i < count && usual != NULL; i++) {
		if (reader->files[i] == NULL)
			continue;
		before = reader->devices[i] != NULL ? reader->devices[i] : usual;
		from[i] = (struct device_section){before, section, device_tree(own_keys(change, i)), reader->files[i],
						  at};
		if (last == NULL || from[i].own != NULL || last->own != NULL || last->before != before ||
		    last->config != from[i].config)
			found = read_device(reader, &from[i]);
		last = &from[i];
		is_usual = conf_same_settings(found, usual) && (found->refusal == NULL) == (usual->refusal == NULL);
		reader->devices[i] = is_usual ? usual : found;
	}
}

/* The first file of each node; what a list of nodes has for one alone stands there. */
static void set_up_devices(struct reader *reader, const struct file_change *change, struct position at)
{
	const struct conf_device *usual = scenario_device(reader->scenario);
	bool any = false;

	for (uint32_t i = 0; i < reader->scenario->node_count; i++)
		any = any || device_tree(own_keys(change, i)) != NULL;
	if (any)
		change_devices(reader, change, NULL, at);
	for (uint32_t i = 0; any && i < reader->scenario->node_count; i++)
		reader->nodes[i].device = reader->devices[i] == usual ? NULL : reader->devices[i];
}

/* NULL: each node has what it had at first. */
static const struct conf_device *const *devices_of_step(struct reader *reader)
{
	const struct conf_device *usual = scenario_device(reader->scenario);
	uint32_t count = reader->scenario->node_count;
	bool differs = false;

	for (uint32_t i = 0; i < count; i++) {
		const struct conf_device *first = reader->nodes[i].device != NULL ? reader->nodes[i].device : usual;

		differs = differs || (reader->devices[i] != NULL && reader->devices[i] != first);
	}
	return differs ? take_copy(&reader->reading, reader->devices, count, 0, sizeof(*reader->devices)) : NULL;
}

/* ---- cluster: ------------------------------------------------------------------- */

static void read_quirks(struct reader *reader, const struct tree *tree, uint32_t *off)
{
	const char *words[VQ_QUIRK_COUNT];

	expect_map(reader, tree, "quirks", "names to true or false");
	for (uint32_t i = 0; i < VQ_QUIRK_COUNT; i++)
		words[i] = vq_quirk_name((enum vq_quirk)i);
	for (uint32_t i = 0; i < tree->count; i++) {
		const struct tree *key = tree->items[2 * i];
		int quirk = vq_quirk_by_name(key->text);

		if (quirk < 0)
			mistake_word(&reader->reading, key->at, "quirk", key->text, words, VQ_QUIRK_COUNT);
		if (read_bool(reader, tree->items[2 * i + 1], key->text))
			*off &= ~(1u << quirk);
		else
			*off |= 1u << quirk;
	}
}

static void read_profile(struct reader *reader, const struct field *profile, uint32_t *off)
{
	static const char *const profiles[] = {"daemon", "documented"};

	if (read_word(reader, profile->tree, "profile", profiles, 2) == 1)
		*off = (1u << VQ_QUIRK_COUNT) - 1;
}

static const char *path_beside(struct reader *reader, const char *path)
{
	const char *slash = strrchr(reader->reading.path, '/');

	if (path[0] == '/' || slash == NULL)
		return path;
	return take_format(&reader->reading, "%.*s/%s", (int)(slash - reader->reading.path), reader->reading.path,
			   path);
}

static struct node_listing conf_nodes(struct reader *reader, const struct conf *conf, struct position at)
{
	struct node_listing list = {conf->node_count, take(&reader->reading, conf->node_count, sizeof(*list.node))};

	for (uint32_t i = 0; i < list.count; i++) {
		list.node[i] = (struct listed_node){at,   conf->nodes[i].nodeid, conf->nodes[i].votes, true,
						    NULL, conf->names[i]};
		if (conf->names[i] != NULL)
			add_node_name(reader, conf->names[i], conf->nodes[i].nodeid);
	}
	return list;
}

static void take_conf(const struct conf *conf, struct file_change *change)
{
	change->quorum = &conf->config;
	change->node_count = conf->node_count;
	change->nodes = conf->nodes;
}

/* The nodes of a corosync.conf as a list; none: how many the scenario says. */
static struct node_listing conf_list(struct reader *reader, const struct fields *cluster, const struct conf *conf)
{
	const struct field *nodes = field(cluster, "nodes"), *path = field(cluster, "corosync_conf");

	if (conf->node_count > 0 && nodes != NULL)
		mistake(&reader->reading, nodes->tree->at, "nodes: %s already has a nodelist: remove 'nodes'",
			path->text);
	if (conf->node_count == 0 && nodes == NULL)
		mistake(&reader->reading, path->tree->at, "corosync_conf: %s has no nodelist: add 'nodes' to cluster",
			path->text);
	if (conf->node_count == 0)
		return read_list(reader, nodes->tree);
	return conf_nodes(reader, conf, path->tree->at);
}

static struct node_listing from_conf(struct reader *reader, const struct fields *cluster, struct file_change *change)
{
	const struct field *path = field(cluster, "corosync_conf");
	struct conf *conf = take(&reader->reading, 1, sizeof(*conf));
	static const char *const instead[] = {"quorum", "nodelist", "links"};

	for (uint32_t i = 0; i < sizeof instead / sizeof *instead; i++)
		if (field(cluster, instead[i]) != NULL)
			mistake(&reader->reading, field(cluster, instead[i])->tree->at,
				"%s: conflicts with corosync_conf, whose file defines it: remove one of them",
				instead[i]);
	conf->totem = reader->scenario->totem;
	conf->capacity = reader->scenario->capacity;
	conf_choose_simulated(conf, reader->scenario->version);
	conf_ask(&reader->reading, path_beside(reader, path->text), path->tree->at, conf);
	reader->scenario->conf = conf;
	reader->scenario->refusal = conf->refusal_count > 0 ? conf->refusals[0].logged : NULL;
	reader->scenario->totem = conf->totem;
	take_conf(conf, change);
	return conf_list(reader, cluster, conf);
}

static struct node_listing from_keys(struct reader *reader, const struct fields *cluster, struct file_change *change)
{
	struct vq_config *quorum = take(&reader->reading, 1, sizeof(*quorum));
	struct node_listing list;

	if (field(cluster, "nodes") == NULL)
		mistake(&reader->reading, cluster->map->at, "cluster: missing key 'nodes' (or 'corosync_conf')");
	list = read_list(reader, field(cluster, "nodes")->tree);
	if (field(cluster, "quorum") != NULL)
		read_quorum(reader, field(cluster, "quorum")->tree, quorum);
	change->quorum = quorum;
	if (field_number(cluster, "nodelist", true)) {
		change->node_count = list.count;
		change->nodes = config_nodes(reader, &list);
	}
	for (uint32_t i = 0; change->node_count == 0 && i < list.count; i++)
		if (list.node[i].has_votes)
			mistake(&reader->reading, list.node[i].at,
				"quorum_votes: requires a nodelist: use quorum: {votes: …}");
	return list;
}

static void read_stored(struct reader *reader, const struct tree *tree)
{
	bool seen[NODES_MAX] = {false};

	expect_map(reader, tree, "stored_expected_votes", "nodes to votes");
	for (uint32_t i = 0; i < tree->count; i++) {
		uint32_t node = read_key_node(reader, tree->items[2 * i], "stored_expected_votes", seen);

		reader->nodes[node].stored_expected_votes =
			(uint32_t)read_number(reader, tree->items[2 * i + 1], "stored_expected_votes", 1, UINT32_MAX);
	}
}

/* Machines and their first files, of a list of nodes and what the files have. */
static void set_up(struct reader *reader, struct file_change *change, const struct node_listing *list,
		   const struct tree *steps)
{
	struct scenario *scenario = reader->scenario;
	const struct vq_config *shared = NULL;

	place_machines(reader, list, steps);
	scenario->nodelist_count = change->node_count;
	set_listed(reader, change, list);
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		const struct tree *own = own_keys(change, i);

		if (reader->nodes[i].later.line != 0)
			continue;
		if (own == NULL && shared == NULL)
			shared = change_file(reader, change, NULL, NULL);
		reader->files[i] = own == NULL ? shared : change_file(reader, change, NULL, own);
		reader->nodes[i].config = reader->files[i];
	}
}

static uint32_t read_version(struct reader *reader, const struct field *given)
{
	static const char *const names[] = {[VQ_VERSION_3_1_7] = "3.1.7", [VQ_VERSION_NEXT] = "3.2.0"};

	if (given == NULL)
		return VQ_VERSION_3_1_7;
	if (strcmp(read_text(reader, given->tree, "corosync"), "next") == 0)
		return VQ_VERSION_NEXT;
	return read_word(reader, given->tree, "corosync version", names, 2);
}

void read_cluster(struct reader *reader, const struct tree *cluster, const struct tree *steps)
{
	struct scenario *scenario = reader->scenario;
	struct file_change change = {NULL, true, 0, NULL, NULL};
	struct fields fields;
	struct node_listing list;

	fields_read(reader, &words_cluster, cluster, &fields);
	if (field(&fields, "capacity") != NULL)
		scenario->capacity =
			(uint32_t)read_number(reader, field(&fields, "capacity")->tree, "capacity", 1, NODES_MAX);
	if (field(&fields, "links") != NULL)
		scenario->link_count =
			(uint32_t)read_number(reader, field(&fields, "links")->tree, "links", 1, NETWORK_LINKS_MAX);
	read_cluster_machines(reader, &fields);
	scenario->version = read_version(reader, field(&fields, "corosync"));
	if (field(&fields, "profile") != NULL)
		read_profile(reader, field(&fields, "profile"), &scenario->quirks_off);
	if (field(&fields, "quirks") != NULL)
		read_quirks(reader, field(&fields, "quirks")->tree, &scenario->quirks_off);
	if (field(&fields, "groups") != NULL)
		define_groups(reader, field(&fields, "groups")->tree);
	list = field(&fields, "corosync_conf") != NULL ? from_conf(reader, &fields, &change)
						       : from_keys(reader, &fields, &change);
	set_up(reader, &change, &list, steps);
	if (field(&fields, "stored_expected_votes") != NULL)
		read_stored(reader, expand_group_keys(reader, field(&fields, "stored_expected_votes")->tree));
	if (field(&fields, "overrides") != NULL)
		read_overrides(reader, expand_group_keys(reader, field(&fields, "overrides")->tree));
	if (field(&fields, "uidgid") != NULL)
		scenario->uidgid = read_uidgid(reader, field(&fields, "uidgid")->tree);
	read_qnetd(reader, &fields, steps);
	check_groups(reader);
	set_up_devices(reader, &change, cluster->at);
}

/* corosync 2 needs no nodelist. */
static struct node_listing expected_nodes(struct reader *reader, const struct conf *conf)
{
	uint32_t votes = conf_map_number(&conf->map, "quorum.votes", 1);
	struct node_listing list = {conf->config.expected_votes / (votes ? votes : 1), NULL};

	if (list.count == 0 && !conf->has_quorum)
		mistake(&reader->reading, (struct position){conf->provider_line, 0},
			"quorum.provider is missing, so corosync counts no votes and the cluster has no quorum: add "
			"'provider: corosync_votequorum' to the quorum section, and a nodelist or expected_votes");
	if (list.count == 0 || list.count > reader->scenario->capacity)
		mistake(&reader->reading, (struct position){0, 0},
			"this file of corosync 2 has no nodelist, which corosync 3 requires, and its "
			"quorum.expected_votes does not give the number of nodes: add a nodelist");
	list.node = take(&reader->reading, list.count, sizeof(*list.node));
	for (uint32_t i = 0; i < list.count; i++)
		list.node[i] = (struct listed_node){.nodeid = i + 1, .votes = 1};
	return list;
}

void read_conf_cluster(struct reader *reader, const char *path, const char *text, uint32_t versions,
		       bool allows_paste)
{
	const struct position nowhere = {0, 0};
	struct conf *conf = take(&reader->reading, 1, sizeof(*conf));
	struct file_change change = {NULL, true, 0, NULL, NULL};
	struct node_listing list;

	conf->totem = reader->scenario->totem;
	conf->capacity = reader->scenario->capacity;
	conf->versions = versions;
	conf->given = text;
	conf->allows_paste = allows_paste;
	conf_read(&reader->reading, path, nowhere, conf);
	reader->scenario->conf = conf;
	reader->scenario->totem = conf->totem;
	take_conf(conf, &change);
	list = conf->node_count ? conf_nodes(reader, conf, nowhere) : expected_nodes(reader, conf);
	set_up(reader, &change, &list, NULL);
	find_islands(reader);
	reader->scenario->remark_count = conf->remark_count;
	reader->scenario->remarks = conf->remarks;
}

/* ---- reload: -------------------------------------------------------------------- */

/* The word for corosync's part that refuses the file. */
static enum refused_reload read_refused(struct reader *reader, const struct field *refused)
{
	uint32_t by = RELOAD_TAKEN;

	if (refused != NULL &&
	    (refused->tree->kind != TREE_SCALAR || !name_value(&names_refused_reloads, refused->tree->text, &by)))
		expected(reader, refused->tree, "refused",
			 "parse (the file has a syntax error) or totem (a totem timeout is out of range)");
	return (enum refused_reload)by;
}

static struct index_list reload_on(struct reader *reader, const struct field *on)
{
	uint32_t count = reader->scenario->node_count;
	struct index_list list = {0, take(&reader->reading, count, sizeof(*list.index))};

	for (uint32_t i = 0; on == NULL && i < count; i++)
		if (reader->files[i] != NULL)
			list.index[list.count++] = i;
	if (on == NULL)
		return list;
	for (uint32_t i = 0; i < on->nodes.count; i++)
		if (reader->files[on->nodes.index[i]] == NULL)
			mistake(&reader->reading, on->tree->at, "on: node %s has no corosync.conf yet",
				called(reader, on->nodes.index[i]));
	return on->nodes;
}

struct new_file { /* of a reload, as it is read */
	struct reader *reader;
	const struct fields *fields;
	struct file_change change;
	struct node_listing list; /* change.listed points into it */
};

static void read_new_file(void *context)
{
	struct new_file *file = context;
	struct reader *reader = file->reader;
	const struct field *quorum = field(file->fields, "quorum"), *totem = field(file->fields, "totem"),
			   *nodes = field(file->fields, "nodes");

	if (quorum != NULL) {
		struct vq_config *config = take(&reader->reading, 1, sizeof(*config));

		read_quorum(reader, quorum->tree, config);
		file->change.quorum = config;
	}
	if (totem != NULL) {
		struct totem *times = take(&reader->reading, 1, sizeof(*times));

		*times = TOTEM_DEFAULTS;
		read_totem(reader, totem->tree, times);
		reader->totem = times;
	}
	if (nodes != NULL) {
		file->list = read_list(reader, nodes->tree);
		file->change.has_nodes = true;
		file->change.node_count = file->list.count;
		file->change.nodes = config_nodes(reader, &file->list);
		set_listed(reader, &file->change, &file->list);
	}
	if (file->change.quorum == NULL && !file->change.has_nodes)
		return;
	change_files(reader, &file->change);
	change_devices(reader, &file->change, quorum != NULL ? device_tree(quorum->tree) : NULL,
		       file->fields->map->at);
}

/* What is wrong with one of its values is the scenario's mistake, and not a story of its own. */
static void read_new_files(struct reader *reader, const struct fields *fields)
{
	struct new_file file = {.reader = reader, .fields = fields};
	bool taken;

	reader->reading.advice = "for a reload that corosync rejects, write 'refused: parse' or 'refused: totem'";
	taken = attempt(&reader->reading, read_new_file, &file);
	reader->reading.advice = NULL;
	if (!taken)
		mistake_follows(&reader->reading);
}

static uint32_t read_file_links(struct reader *reader, const struct field *links)
{
	if (links == NULL)
		return 0;
	if (reader->scenario->conf != NULL)
		mistake(&reader->reading, links->tree->at,
			"links: cannot change those of a corosync_conf: describe the cluster with 'nodes' and "
			"'links'");
	return (uint32_t)read_number(reader, links->tree, "links", 1, network_links(reader->scenario));
}

void read_reload(struct reader *reader, const struct tree *value, struct step *step)
{
	uint32_t count = reader->scenario->node_count;
	const struct vq_config **configs = take(&reader->reading, count, sizeof(*configs));
	const struct vq_config **before = take(&reader->reading, count, sizeof(*before));
	const struct conf_device **devices_before = take(&reader->reading, count, sizeof(*devices_before));
	struct fields fields;

	fields_read(reader, &words_reload, value, &fields);
	step->refused = read_refused(reader, field(&fields, "refused"));
	if (step->refused != RELOAD_TAKEN && field(&fields, "totem") != NULL)
		mistake(&reader->reading, field(&fields, "totem")->tree->at,
			"totem: has no effect in a reload that is refused");
	memcpy(before, reader->files, count * sizeof(*before));
	memcpy(devices_before, reader->devices, count * sizeof(*devices_before));
	read_new_files(reader, &fields);
	for (uint32_t i = 0; i < count; i++) {
		if (reader->nodes[i].config == NULL)
			reader->nodes[i].config = reader->files[i];
		configs[i] = reader->files[i];
	}
	step->configs = configs;
	step->devices = devices_of_step(reader);
	step->totem = reader->totem;
	step->file_links = read_file_links(reader, field(&fields, "links"));
	if (step->refused != RELOAD_TAKEN) {
		memcpy(reader->files, before, count * sizeof(*before));
		memcpy(reader->devices, devices_before, count * sizeof(*devices_before));
	}
	step->nodes = reload_on(reader, field(&fields, "on"));
}
