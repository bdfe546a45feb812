/* Matches the CIB's nodes with corosync's: Pacemaker drops the attributes of a node whose id is not corosync's. */
#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"
#include "sim/base/nearest_word.h"

struct node_matching {
	struct reading *reading;
	struct cib_element *section;
	struct cib_node *nodes;
	uint32_t count;
	struct cib_element **matches; /* indexed like nodes */
};

static bool is_address(const char *name)
{
	struct in6_addr address;

	return inet_pton(AF_INET, name, &address) == 1 || inet_pton(AF_INET6, name, &address) == 1;
}

/* The node id that corosync derives from an IPv4 address, before it may clear the high bit; 0 for any other name. */
static uint32_t id_of_address(const char *name)
{
	struct in_addr address;

	return name != NULL && inet_pton(AF_INET, name, &address) == 1 ? ntohl(address.s_addr) : 0;
}

static bool is_matched(const struct node_matching *matching, const struct cib_element *node)
{
	for (uint32_t i = 0; i < matching->count; i++)
		if (matching->matches[i] == node)
			return true;
	return false;
}

static bool node_matches(const struct cib_node *node, const struct cib_element *element, bool by_name)
{
	uint32_t id = (uint32_t)strtoul(cib_get(element, "id"), NULL, 10), address_id = id_of_address(node->name);

	if (by_name)
		return node->name != NULL && strcmp(cib_get(element, "uname"), node->name) == 0;
	if (node->name != NULL && !is_address(node->name))
		return false;
	return id != 0 && (id == node->id || id == address_id || id == (address_id & 0x7fffffff));
}

static void match_by(struct node_matching *matching, bool by_name)
{
	for (uint32_t i = 0; i < matching->count; i++)
		for (struct cib_element *at = matching->section->first; at != NULL && matching->matches[i] == NULL;
		     at = at->next)
			if (!is_matched(matching, at) && node_matches(&matching->nodes[i], at, by_name))
				matching->matches[i] = at;
}

static struct node_matching match_nodes(struct reading *reading, struct cib *cib, struct cib_node *nodes,
					uint32_t count)
{
	struct cib_element *section = cib_ensure_child(reading, cib_child(cib->root, "configuration"), "nodes");
	struct node_matching matching = {reading, section, nodes, count,
					 take(reading, count, sizeof(*matching.matches))};

	match_by(&matching, true);
	match_by(&matching, false);
	return matching;
}

/* "did you mean ...?", or the list of valid names. */
static const char *suggest_names(struct reading *reading, const char *name, const char *const *names, uint32_t count)
{
	const char *near = name == NULL ? NULL : nearest_word(name, names, count), *list = "";

	if (near != NULL)
		return take_format(reading, "did you mean %s?", quoted(reading, near, strlen(near)));
	for (uint32_t i = 0; i < count && i < 16; i++)
		list = take_format(reading, "%s%s%s", list, i == 0 ? "" : ", ",
				   quoted(reading, names[i], strlen(names[i])));
	return take_format(reading, "expected %s%s", count == 1 ? "" : "one of ", list);
}

/* A node of the CIB that corosync.conf does not have. */
static void reject_unknown_node(const struct node_matching *matching, const struct cib_element *node)
{
	struct reading *reading = matching->reading;
	const char **names = take(reading, matching->count, sizeof(*names)), *name = cib_get(node, "uname");

	for (uint32_t i = 0; i < matching->count; i++)
		names[i] = matching->nodes[i].name == NULL ? take_format(reading, "%u", matching->nodes[i].id)
							   : matching->nodes[i].name;
	mistake(reading, (struct position){node->line, 0}, "node %s is not in corosync.conf: %s",
		quoted(reading, name, strlen(name)), suggest_names(reading, name, names, matching->count));
}

/* A node of corosync.conf that the CIB does not have. */
static void reject_missing_node(const struct node_matching *matching, const struct cib_node *node)
{
	struct reading *reading = matching->reading;
	const char **names = NULL, *name = node->name == NULL ? "" : node->name;
	uint32_t count = 0;

	for (const struct cib_element *at = matching->section->first; at != NULL; at = at->next) {
		names = take_doubled(reading, names, count, sizeof(*names));
		names[count++] = cib_get(at, "uname");
	}
	mistake(reading, (struct position){matching->section->line, 0},
		"node %u of corosync.conf (%s) is not in this CIB: %s%s", node->id,
		*name == '\0' ? "without a name" : quoted(reading, name, strlen(name)),
		suggest_names(reading, name, names, count),
		*name == '\0' || is_address(name)
			? "; add 'name:' to the node's section of corosync.conf to identify it"
			: "");
}

static void assign_id(struct node_matching *matching, uint32_t i)
{
	struct cib_node *node = &matching->nodes[i];
	struct cib_element *match = matching->matches[i];

	if (match == NULL) { /* the section is empty: Pacemaker fills it */
		if (node->name == NULL || is_address(node->name))
			node->name = take_format(matching->reading, "node%u", node->id);
		match = cib_add(matching->reading, matching->section, "node", 0);
		cib_set(matching->reading, match, "uname", node->name);
	}
	node->name = cib_get(match, "uname");
	cib_set(matching->reading, match, "id", take_format(matching->reading, "%u", node->id));
}

static void drop_former_node(struct reading *reading, struct cib *cib, struct cib_element *node)
{
	const char *name = cib_get(node, "uname");
	cib_note(reading, cib, CIB_SETTING, "former-node", name, node->line,
		 "%s is in the CIB but not in corosync.conf, and is left out of the simulation. With fencing "
		 "enabled, Pacemaker may try to fence it at startup, and starts nothing until that succeeds. Has it "
		 "left the cluster, or is it missing from the nodelist?",
		 name);

	cib_remove(node);
}

/* If the CIB also lacks a node, the two are probably one node under different names, which is an error. */
void cib_drop_former_nodes(struct reading *reading, struct cib *cib, struct cib_node *nodes, uint32_t count)
{
	struct node_matching matching = match_nodes(reading, cib, nodes, count);

	for (uint32_t i = 0; i < count; i++)
		if (matching.matches[i] == NULL)
			return;
	for (struct cib_element *at = matching.section->first; at != NULL; at = at->next)
		if (!is_matched(&matching, at) && strcmp(cib_get(at, "type"), "remote") != 0)
			drop_former_node(reading, cib, at);
}

void cib_assign_node_ids(struct reading *reading, struct cib *cib, struct cib_node *nodes, uint32_t count)
{
	struct node_matching matching = match_nodes(reading, cib, nodes, count);
	bool empty = matching.section->first == NULL;

	for (const struct cib_element *at = matching.section->first; at != NULL; at = at->next)
		if (!is_matched(&matching, at))
			reject_unknown_node(&matching, at);
	for (uint32_t i = 0; i < count; i++)
		if (!empty && matching.matches[i] == NULL)
			reject_missing_node(&matching, &nodes[i]);
	for (uint32_t i = 0; i < count; i++)
		assign_id(&matching, i);
}
