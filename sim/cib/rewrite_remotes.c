/* Remote nodes need a daemon and a network that virtual nodes lack, so the cluster runs as if they were down. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

/* Whether this is an ocf:pacemaker:remote resource, directly or through a template. */
static bool is_connection(const struct cib *cib, const struct cib_element *element)
{
	return cib_is(element, "primitive") && strcmp(cib_inherited(cib, element, "class"), "ocf") == 0 &&
	       strcmp(cib_inherited(cib, element, "provider"), "pacemaker") == 0 &&
	       strcmp(cib_inherited(cib, element, "type"), "remote") == 0;
}

/* Removes the constraints, fencing levels and other elements that name the node. */
static void forget_node(struct cib *cib, const char *name)
{
	struct cib_element *next;

	if (*name == '\0')
		return;
	for (struct cib_element *at = cib->root; at != NULL; at = next) {
		next = cib_walk(at, cib->root);
		if (strcmp(cib_get(at, "node"), name) == 0 || strcmp(cib_get(at, "target"), name) == 0 ||
		    (cib_is(at, "node") && strcmp(cib_get(at, "uname"), name) == 0)) {
			next = cib_walk_past(at, cib->root);
			cib_remove(at);
		}
	}
}

static void drop_connection(struct reading *reading, struct cib *cib, struct cib_element *connection)
{
	const char *name = cib_get(connection, "id");

	cib_note(reading, cib, CIB_NOT_SIMULATED, "remote-node", name, connection->line,
		 "Remote node %s is not simulated: resources that can run only there count as down.", name);
	cib_remove_with_references(cib, connection);
	forget_node(cib, name);
}

/* The VM stays as a plain resource, since it can be multiply active like any other. */
static void drop_guest_node(struct reading *reading, struct cib *cib, struct cib_element *pair)
{
	struct cib_element *set = pair->parent;
	const char *name = cib_get(pair, "value"), *vm = cib_get(set->parent, "id");

	cib_note(reading, cib, CIB_NOT_SIMULATED, "guest-node", vm, pair->line,
		 "%s runs as a resource but not as a guest node: resources that can run only on %s count as down.",
		 vm, name);
	for (pair = set->first; pair != NULL; pair = pair->next)
		if (strncmp(cib_get(pair, "name"), "remote-", 7) == 0)
			cib_remove(pair);
	forget_node(cib, name);
}

void cib_drop_remotes(struct reading *reading, struct cib *cib)
{
	struct cib_element *at = cib->root;

	while (at != NULL) {
		bool guest = cib_is(at, "nvpair") && strcmp(cib_get(at, "name"), "remote-node") == 0;

		if (!guest && !is_connection(cib, at)) {
			at = cib_walk(at, cib->root);
			continue;
		}
		if (guest)
			drop_guest_node(reading, cib, at);
		else
			drop_connection(reading, cib, at);
		at = cib->root;
	}
}
