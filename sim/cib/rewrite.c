/* Rewrites a user's CIB for virtual nodes. */
#include "sim/cib/rewrite.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/cib/cib_values.h"

/* Whether a container has lost its last member with `removed`. */
static bool became_empty(const struct cib_element *element, const struct cib_element *removed)
{
	static const char *const containers[] = {"group", "clone", "master", "resource_set", "tag"};

	if (cib_is(removed, "resource_set")) /* the element is a constraint */
		return cib_child(element, "resource_set") == NULL;
	for (size_t i = 0; i < countof(containers); i++)
		if (cib_is(element, containers[i]))
			return cib_child(element, "primitive") == NULL && cib_child(element, "group") == NULL &&
			       cib_child(element, "resource_ref") == NULL && cib_child(element, "obj_ref") == NULL;
	return false;
}

static bool refers_to(const struct cib_element *element, const char *id)
{
	static const char *const references[] = {"rsc", "with-rsc", "first", "then", "template", "reference"};

	for (size_t i = 0; i < countof(references); i++)
		if (strcmp(cib_get(element, references[i]), id) == 0)
			return true;
	return (cib_is(element, "resource_ref") || cib_is(element, "obj_ref")) &&
	       strcmp(cib_get(element, "id"), id) == 0;
}

void cib_remove_with_references(struct cib *cib, struct cib_element *element)
{
	const char *id = cib_get(element, "id");
	bool is_reference = cib_is(element, "resource_ref") || cib_is(element, "obj_ref");

	cib_remove(element);
	if (became_empty(element->parent, element))
		cib_remove_with_references(cib, element->parent);
	if (*id == '\0' || is_reference)
		return;
	for (struct cib_element *at = cib->root; at != NULL;) {
		if (!refers_to(at, id)) {
			at = cib_walk(at, cib->root);
			continue;
		}
		cib_remove_with_references(cib, at);
		at = cib->root; /* restart: other elements may have been removed too */
	}
}

/* Drops what records who wrote the file. A feature set newer than the host's Pacemaker would stop its controller. */
static void drop_provenance(struct cib *cib)
{
	static const char *const attributes[] = {"dc-uuid",       "cib-last-written", "update-origin",
						 "update-client", "update-user",      "crm_feature_set"};
	struct cib_element *refresh;

	for (size_t i = 0; i < countof(attributes); i++)
		cib_unset(cib->root, attributes[i]);
	while ((refresh = (struct cib_element *)cib_property(cib, "last-lrm-refresh")) != NULL)
		cib_remove(refresh);
}

void cib_rewrite(struct reading *reading, struct cib *cib, struct cib_node *nodes, uint32_t count)
{
	cib_drop_remotes(reading, cib);
	cib_drop_former_nodes(reading, cib, nodes, count);
	cib_assign_node_ids(reading, cib, nodes, count);
	cib_note_settings(reading, cib);
	cib_note_status(reading, cib);
	cib_note_locations(reading, cib);
	cib_freeze_tickets(reading, cib);
	cib_note_fencing(reading, cib);
	cib_convert_resources(reading, cib);
	cib_keep_primaries(reading, cib, nodes, count);
	cib_freeze_dates(reading, cib);
	cib_drop_alerts(reading, cib);
	drop_provenance(cib);
}
