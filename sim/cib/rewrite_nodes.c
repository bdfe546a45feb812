/* Who is who: Pacemaker forgets the attributes of nodes whose ids are not corosync's. */
#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"
#include "sim/base/nearest_word.h"

struct pairing {
	struct reading *reading;
	struct cib_element *section;
	struct cib_node *nodes;
	uint32_t count;
	struct cib_element **partners; /* by node */
};

static bool is_address(const char *name)
{
	struct in6_addr address;

	return inet_pton(AF_INET, name, &address) == 1 || inet_pton(AF_INET6, name, &address) == 1;
}

/* The id that corosync makes of an address, with or without its highest bit; 0: this is none. */
static uint32_t id_of_address(const char *name)
{
	struct in_addr address;

	return name != NULL && inet_pton(AF_INET, name, &address) == 1 ? ntohl(address.s_addr) : 0;
}

static bool is_taken(const struct pairing *pairing, const struct cib_element *node)
{
	for (uint32_t i = 0; i < pairing->count; i++)
		if (pairing->partners[i] == node)
			return true;
	return false;
}

static bool fits_node(const struct cib_node *node, const struct cib_element *element, bool by_name)
{
	uint32_t id = (uint32_t)strtoul(cib_get(element, "id"), NULL, 10), made = id_of_address(node->name);

	if (by_name)
		return node->name != NULL && strcmp(cib_get(element, "uname"), node->name) == 0;
	if (node->name != NULL && !is_address(node->name))
		return false;
	return id != 0 && (id == node->id || id == made || id == (made & 0x7fffffff));
}

static void pair_up(struct pairing *pairing, bool by_name)
{
	for (uint32_t i = 0; i < pairing->count; i++)
		for (struct cib_element *at = pairing->section->first; at != NULL && pairing->partners[i] == NULL;
		     at = at->next)
			if (!is_taken(pairing, at) && fits_node(&pairing->nodes[i], at, by_name))
				pairing->partners[i] = at;
}

/* ", there are alfa and bravo", or the name that was meant */
static const char *other_names(struct reading *reading, const char *name, const char *const *names, uint32_t count)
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
static void refuse_stranger(const struct pairing *pairing, const struct cib_element *node)
{
	struct reading *reading = pairing->reading;
	const char **names = take(reading, pairing->count, sizeof(*names)), *name = cib_get(node, "uname");

	for (uint32_t i = 0; i < pairing->count; i++)
		names[i] = pairing->nodes[i].name == NULL ? take_format(reading, "%u", pairing->nodes[i].id)
							  : pairing->nodes[i].name;
	mistake(reading, (struct position){node->line, 0}, "node %s is not in corosync.conf: %s",
		quoted(reading, name, strlen(name)), other_names(reading, name, names, pairing->count));
}

/* A node of corosync.conf that the CIB does not have. */
static void refuse_missing(const struct pairing *pairing, const struct cib_node *node)
{
	struct reading *reading = pairing->reading;
	const char **names, *name = node->name == NULL ? "" : node->name;
	uint32_t count = 0;

	for (const struct cib_element *at = pairing->section->first; at != NULL; at = at->next)
		count++;
	names = take(reading, count, sizeof(*names));
	count = 0;
	for (const struct cib_element *at = pairing->section->first; at != NULL; at = at->next)
		names[count++] = cib_get(at, "uname");
	mistake(reading, (struct position){pairing->section->line, 0},
		"node %u of corosync.conf (%s) is not in this CIB: %s%s", node->id,
		*name == '\0' ? "without a name" : quoted(reading, name, strlen(name)),
		other_names(reading, name, names, count),
		*name == '\0' || is_address(name)
			? "; a line 'name:' in the node's section of corosync.conf says which it is"
			: "");
}

static void adopt_node(struct pairing *pairing, uint32_t i)
{
	struct cib_node *node = &pairing->nodes[i];
	struct cib_element *partner = pairing->partners[i];

	if (partner == NULL) { /* the section is empty: Pacemaker fills it */
		if (node->name == NULL || is_address(node->name))
			node->name = take_format(pairing->reading, "node%u", node->id);
		partner = cib_add(pairing->reading, pairing->section, "node", 0);
		cib_set(pairing->reading, partner, "uname", node->name);
	}
	node->name = cib_get(partner, "uname");
	cib_set(pairing->reading, partner, "id", take_format(pairing->reading, "%u", node->id));
}

void cib_assign_node_ids(struct reading *reading, struct cib *cib, struct cib_node *nodes, uint32_t count)
{
	struct cib_element *configuration = cib_child(cib->root, "configuration");
	struct pairing pairing = {reading, cib_child(configuration, "nodes"), nodes, count,
				  take(reading, count, sizeof(*pairing.partners))};
	bool empty;

	if (pairing.section == NULL)
		pairing.section = cib_add(reading, configuration, "nodes", 0);
	empty = pairing.section->first == NULL;
	pair_up(&pairing, true);
	pair_up(&pairing, false);
	for (const struct cib_element *at = pairing.section->first; at != NULL; at = at->next)
		if (!is_taken(&pairing, at))
			refuse_stranger(&pairing, at);
	for (uint32_t i = 0; i < count; i++)
		if (!empty && pairing.partners[i] == NULL)
			refuse_missing(&pairing, &nodes[i]);
	for (uint32_t i = 0; i < count; i++)
		adopt_node(&pairing, i);
}
