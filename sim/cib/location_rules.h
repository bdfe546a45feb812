/* Evaluates location constraints without Pacemaker, to explain its decisions. In doubt, a node counts as allowed. */
#ifndef SIM_CIB_LOCATION_RULES_H
#define SIM_CIB_LOCATION_RULES_H

#include "sim/cib/cib.h"

struct location_query {
	struct reading *reading;
	const struct cib *cib;
	const struct cib_element *node;
	bool promoted; /* constraints on the promoted role count too */
	bool as_saved; /* node attributes have their values from the status section, even those that agents set */
	const char *failed; /* an attribute that is 0, as after a failed ping; NULL: none */
};

uint32_t cib_node_count(const struct cib *cib);
/* The element of the resources section with that id, or NULL. */
struct cib_element *cib_find_resource(const struct cib *cib, const char *id);
/* The first primitive whose type begins with this text, or NULL. */
const struct cib_element *cib_find_type(const struct cib *cib, const char *type, bool unless_cloned);
/* Whether the resource is part of a clone or bundle. A constraint on such a part may not apply to all instances. */
bool cib_is_cloned(const struct cib_element *resource);
/* Whether the resource is a group whose members may run on different nodes. */
bool cib_is_scattered(const struct cib *cib, const struct cib_element *resource);
/* Whether the resource is a promotable clone, or a part of one. */
bool cib_has_promotable(const struct cib *cib, const struct cib_element *resource);
/* The outermost group, clone or bundle that contains the resource, or else the resource. */
const struct cib_element *cib_outermost(const struct cib_element *resource);
/* Whether the element is a group, clone, bundle or primitive, but not a fencing device. */
bool cib_is_service(const struct cib *cib, const struct cib_element *element);
bool cib_is_promoted_role(const char *role);
bool cib_is_stop_or_demote(const char *action);

/* Whether the id is that of the resource, of its template, or of a tag that lists it. */
bool cib_stands_for(const struct cib *cib, const char *id, const struct cib_element *resource);
/* Whether this very rule, expression or colocation uses the node attribute. */
bool cib_names_attribute(const struct cib_element *element, const char *name);
/* Whether a rule or colocation within the element uses the node attribute. */
bool cib_tests_attribute(const struct cib_element *within, const char *name);

/* Whether a note has the element as its temporary state. */
bool cib_is_temporary(const struct cib *cib, const struct cib_element *element);
/* Whether an extended regular expression matches. A leading "!" inverts it. */
bool cib_matches_pattern(const char *pattern, const char *name);

/* The nvpairs that the node had in the status section, below one element; NULL if it was offline or has none. */
const struct cib_element *cib_saved_attributes(const struct cib *cib, const char *node);
/* The node attribute that the primitive's stub agent sets, or NULL. */
const char *cib_attribute_of(struct reading *reading, const struct cib *cib, const struct cib_element *primitive);
/* Whether the primitive is a ping or an ethmonitor. */
bool cib_tests_connectivity(const struct cib *cib, const struct cib_element *primitive);
/* Whether it is one that a run can disconnect on a single node. */
bool cib_can_disconnect(const struct cib *cib, const struct cib_element *primitive);
/* Whether the stub agent of one of the CIB's resources sets this node attribute. */
bool cib_agent_sets(struct reading *reading, const struct cib *cib, const char *attribute);

/* Whether the element is a location constraint that keeps this very resource off the node. */
bool location_bans(const struct location_query *query, const struct cib_element *constraint,
		   const struct cib_element *resource);
/* Whether the cluster is opt-in, and no constraint allows the resource, its parents or its members on the node. */
bool location_is_missing(const struct location_query *query, const struct cib_element *resource);
/* A node attribute that the constraint tests, and that neither a node nor an agent provides; or NULL. */
const char *location_unset_attribute(struct reading *reading, const struct cib *cib,
				     const struct cib_element *constraint);

#endif
