/*
 * Finds where each promotable resource was promoted, so that the simulation starts with the same primary. The status
 * section has each node's last operation. In a file without one, as crmsh saves it, only the SAP HANA agents leave a
 * hint: the time at which each node was last primary.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

/* Whether this is a node's last operation, and a successful promote or a probe that found it promoted. */
static bool is_promotion(const struct cib_element *operation)
{
	const char *id = cib_get(operation, "id"), *end = strstr(id, "_last_0"),
		   *result = cib_get(operation, "rc-code");

	if (end == NULL || strcmp(end, "_last_0") != 0)
		return false;
	return strcmp(cib_get(operation, "operation"), "promote") == 0 ? strcmp(result, "0") == 0
								       : strcmp(result, "8") == 0;
}

static bool is_known(const struct cib *cib, const char *resource)
{
	for (uint32_t i = 0; i < cib->primary_count; i++)
		if (strcmp(cib->primaries[i].resource, resource) == 0)
			return true;
	return false;
}

static void add_primary(struct reading *reading, struct cib *cib, const char *resource, const char *node)
{
	const char *id = take_text(reading, resource, cib_base_id_length(resource));

	if (*node == '\0' || is_known(cib, id))
		return;
	cib->primaries = take_doubled(reading, cib->primaries, cib->primary_count, sizeof(*cib->primaries));
	cib->primaries[cib->primary_count++] = (struct cib_primary){id, node};
}

/* ---- SAP HANA ---- */

/* The node with the latest timestamp in lpa_SID_lpt (secondaries have small numbers there), or "". */
static const char *latest_primary(struct reading *reading, const struct cib *cib, const char *sid)
{
	char *name = (char *)(uintptr_t)take_format(reading, "lpa_%s_lpt", sid);
	unsigned long long latest = 0;
	const char *latest_node = "";

	for (char *at = name; *at != '\0'; at++)
		if (*at >= 'A' && *at <= 'Z')
			*at = (char)(*at - 'A' + 'a');
	for (const struct cib_element *node = cib_first_in(cib, "nodes"); node != NULL; node = node->next) {
		unsigned long long time = strtoull(cib_value(cib, node, "instance_attributes", name), NULL, 10);

		if (time > latest) {
			latest = time;
			latest_node = cib_get(node, "uname");
		}
	}
	return latest_node;
}

void cib_find_primaries(struct reading *reading, struct cib *cib)
{
	EACH_ELEMENT(state, cib_child(cib->root, "status"), "node_state")
		EACH_ELEMENT(at, state, "lrm_rsc_op")
			if (is_promotion(at))
				add_primary(reading, cib, cib_get(at->parent, "id"), cib_get(state, "uname"));
	EACH_ELEMENT(at, cib->root, "primitive")
		if (strncmp(cib_inherited(cib, at, "type"), "SAPHana", 7) == 0 && cib_is_promotable(cib, at))
			add_primary(reading, cib, cib_get(at, "id"),
				    latest_primary(reading, cib, cib_value(cib, at, "instance_attributes", "SID")));
}

void cib_keep_primaries(struct reading *reading, const struct cib *cib, const struct cib_node *nodes, uint32_t count)
{
	for (uint32_t i = 0; i < cib->primary_count; i++) {
		struct cib_element *resource = cib_by_id(cib->root, cib->primaries[i].resource);

		for (uint32_t node = 0; node < count && resource != NULL && cib_is(resource, "primitive"); node++)
			if (strcmp(nodes[node].name, cib->primaries[i].node) == 0)
				cib_set_pair(reading, resource, "instance_attributes", "votesim_primary",
					     nodes[node].name);
	}
}
