/* Explains why a resource has no node to fail over to. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/location_rules.h"
#include "sim/cib/rewrite.h"

#define COLOCATION_DEPTH_MAX 4u /* colocations may form a cycle */

struct obstacle_search {
	struct location_query query;
	const struct cib_element *subject; /* the resource that the text calls "it" */
	bool is_direct;                    /* only lasting constraints on the subject itself */
	uint32_t line;                     /* of the first constraint that was found */
	const struct cib_element *via;     /* the colocation constraint that led here */
};

static const char *name_in(const struct obstacle_search *search, const struct cib_element *resource)
{
	return resource == search->subject ? "it" : cib_get(resource, "id");
}

static struct cib_element *find_resource(const struct cib *cib, const char *id)
{
	const struct cib_element *resources = cib_child(cib_child(cib->root, "configuration"), "resources");

	return *id == '\0' || resources == NULL ? NULL : cib_by_id(resources, id);
}

/* ---- resource sets ---- */

/* The constraint's resource_ref after `ref`; the first if `ref` is the constraint. */
static const struct cib_element *next_ref(const struct cib_element *ref, const struct cib_element *constraint)
{
	do
		ref = cib_walk(ref, constraint);
	while (ref != NULL && !cib_is(ref, "resource_ref"));
	return ref;
}

static const struct cib_element *find_ref(const struct cib_element *constraint, const char *id)
{
	const struct cib_element *ref = next_ref(constraint, constraint);

	while (ref != NULL && strcmp(cib_get(ref, "id"), id) != 0)
		ref = next_ref(ref, constraint);
	return ref;
}

static bool precedes(const struct cib_element *one, const struct cib_element *sibling)
{
	do
		one = one->next;
	while (one != NULL && one != sibling);
	return one != NULL;
}

/*
 * Whether `ref` depends on `other`. Within a sequential set, a member depends on the earlier ones. A set depends on
 * the earlier sets of an ordering constraint, but on the later sets of a colocation constraint.
 */
static bool depends_on(const struct cib_element *ref, const struct cib_element *other)
{
	const struct cib_element *set = ref->parent;

	if (other->parent == set)
		return !cib_is_false(cib_get(set, "sequential")) && precedes(other, ref) &&
		       strcmp(cib_get(set, "ordering"), "listed") != 0;
	if (cib_is(set->parent, "rsc_colocation"))
		return precedes(set, other->parent);
	return precedes(other->parent, set) && !cib_is_false(cib_get(other->parent, "require-all"));
}

/* A set's own score applies only between its members. */
static int32_t score_between(const struct cib_element *ref, const struct cib_element *other)
{
	int32_t score = cib_number(cib_get(ref->parent->parent, "score"), 0);

	return ref->parent == other->parent ? cib_number(cib_get(ref->parent, "score"), score) : score;
}

/* ---- one node: each function returns a clause, or NULL ---- */

static const char *find_ban(struct obstacle_search *search, const struct cib_element *resource)
{
	const struct location_query *query = &search->query;
	const char *node = cib_get(query->node, "uname"), *unset;

	for (const struct cib_element *at = cib_first_in(query->cib, "constraints"); at != NULL; at = at->next) {
		if (!location_bans(query, at, resource) || (search->is_direct && cib_is_temporary(query->cib, at)))
			continue;
		search->line = search->line ? search->line : at->line;
		unset = location_unset_attribute(query->reading, query->cib, at);
		if (unset != NULL)
			return take_format(query->reading,
					   "the constraint %s tests the node attribute %s, which no node has in this "
					   "CIB and no simulated agent sets",
					   cib_get(at, "id"), unset);
		return take_format(query->reading, "the constraint %s bans %s from %s", cib_get(at, "id"),
				   name_in(search, resource), node);
	}
	if (cib_is(resource->parent, "resources") && location_is_missing(query, resource))
		return take_format(query->reading, "symmetric-cluster is false and no constraint allows %s on %s",
				   name_in(search, resource), node);
	return NULL;
}

static const char *find_noted(const struct obstacle_search *search, const struct cib_element *resource)
{
	const struct cib *cib = search->query.cib;

	for (const struct cib_note *note = cib->notes; note < cib->notes + cib->note_count; note++)
		if (note->obstacle != NULL && strcmp(note->node, cib_get(search->query.node, "uname")) == 0 &&
		    (search->query.promoted || !note->of_promotion) &&
		    (note->resource == NULL || strcmp(note->resource, cib_get(resource, "id")) == 0))
			return note->obstacle;
	return NULL;
}

static const char *find_own(struct obstacle_search *search, const struct cib_element *resource)
{
	const char *clause = find_noted(search, resource);

	return clause != NULL ? clause : find_ban(search, resource);
}

static const char *find_obstacle(struct obstacle_search *search, const struct cib_element *resource, uint32_t depth);

static const char *find_at_primary(const struct obstacle_search *search, const struct cib_element *constraint,
				   const struct cib_element *resource, const char *id, const char *role,
				   uint32_t depth)
{
	const struct cib_element *primary = find_resource(search->query.cib, id);
	struct obstacle_search other = *search;
	const char *clause;

	other.query.promoted = cib_is_promoted_role(role);
	other.via = constraint;
	clause = primary == NULL ? NULL : find_obstacle(&other, primary, depth + 1);
	return clause == NULL ? NULL
			      : take_format(search->query.reading, "%s must run with %s and %s",
					    name_in(search, resource), id, clause);
}

static const char *find_in_sets(const struct obstacle_search *search, const struct cib_element *constraint,
				const struct cib_element *resource, uint32_t depth)
{
	const struct cib_element *ref = find_ref(constraint, cib_get(resource, "id"));
	const char *clause = NULL;

	if (ref == NULL || (cib_is_promoted_role(cib_get(ref->parent, "role")) && !search->query.promoted))
		return NULL;
	for (const struct cib_element *at = next_ref(constraint, constraint); at != NULL && clause == NULL;
	     at = next_ref(at, constraint))
		if (depends_on(ref, at) && score_between(ref, at) >= CIB_INFINITY)
			clause = find_at_primary(search, constraint, resource, cib_get(at, "id"),
						 cib_get(at->parent, "role"), depth);
	return clause;
}

static const char *find_by_colocation(const struct obstacle_search *search, const struct cib_element *resource,
				      uint32_t depth)
{
	const char *clause = NULL;

	for (const struct cib_element *at = cib_first_in(search->query.cib, "constraints"); at && !clause;
	     at = at->next) {
		if (!cib_is(at, "rsc_colocation") || cib_has(at, "node-attribute") || at == search->via)
			continue;
		if (strcmp(cib_get(at, "rsc"), cib_get(resource, "id")) != 0)
			clause = find_in_sets(search, at, resource, depth);
		else if (cib_number(cib_get(at, "score"), 0) >= CIB_INFINITY &&
			 (search->query.promoted || !cib_is_promoted_role(cib_get(at, "rsc-role"))))
			clause = find_at_primary(search, at, resource, cib_get(at, "with-rsc"),
						 cib_get(at, "with-rsc-role"), depth);
	}
	return clause;
}

/* Looks at the resource's members, the resource, its parents, and what these are colocated with. */
static const char *find_obstacle(struct obstacle_search *search, const struct cib_element *resource, uint32_t depth)
{
	const char *clause = NULL;

	for (const struct cib_element *at = resource; at != NULL && clause == NULL; at = cib_walk(at, resource))
		if (cib_is_service(search->query.cib, at))
			clause = find_own(search, at);
	for (const struct cib_element *at = resource; !cib_is(at, "resources") && clause == NULL; at = at->parent) {
		clause = at == resource ? NULL : find_own(search, at);
		if (clause == NULL && depth < COLOCATION_DEPTH_MAX)
			clause = find_by_colocation(search, at, depth);
	}
	return clause;
}

/* ---- all nodes ---- */

static bool has_promotable(const struct cib *cib, const struct cib_element *resource)
{
	for (const struct cib_element *at = resource; at != NULL; at = cib_walk(at, resource))
		if (cib_is(at, "primitive"))
			return cib_is_promotable(cib, at);
	return false;
}

/* The length of the clause without the node's name at its end; 0 if it ends otherwise. */
static size_t stem_length(const char *clause, const char *node)
{
	size_t size = strlen(clause), name_size = strlen(node);

	return size > name_size && strcmp(clause + size - name_size, node) == 0 ? size - name_size : 0;
}

/* A sentence if at most one node is left, else NULL. */
static const char *describe_confinement(struct obstacle_search *search)
{
	struct reading *reading = search->query.reading;
	const char *allowed = NULL, *reasons = "", *previous = "";

	for (const struct cib_element *node = cib_first_in(search->query.cib, "nodes"); node; node = node->next) {
		const char *name = cib_get(node, "uname"), *clause;
		size_t stem;

		search->query.node = node;
		clause = search->is_direct ? find_ban(search, search->subject)
					   : find_obstacle(search, search->subject, 0);
		if (clause == NULL && allowed != NULL)
			return NULL;
		if (clause == NULL) {
			allowed = name;
			continue;
		}
		stem = stem_length(clause, name);
		if (stem != 0 && strncmp(clause, previous, stem) == 0)
			reasons = take_format(reading, "%s, %s", reasons, name);
		else if (strstr(take_format(reading, "%s;", reasons), take_format(reading, "%s;", clause)) == NULL)
			reasons = take_format(reading, "%s%s%s", reasons, *reasons ? "; " : "", clause);
		previous = clause;
	}
	return *reasons == '\0'
		       ? NULL
		       : take_format(reading, "can %s %s%s: %s.", search->query.promoted ? "be promoted" : "run",
				     allowed ? "only on " : "on no node", allowed ? allowed : "", reasons);
}

static const char *describe_in_either_role(struct obstacle_search *search)
{
	const char *text = describe_confinement(search);

	if (text == NULL && has_promotable(search->query.cib, search->subject)) {
		search->query.promoted = true;
		text = describe_confinement(search);
	}
	return text ? take_format(search->query.reading, "%s %s", cib_get(search->subject, "id"), text) : NULL;
}

/* ---- resources that measure something, such as ping ---- */

static bool is_tested(const struct cib *cib, const char *attribute)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (strcmp(cib_get(at, "attribute"), attribute) == 0 ||
		    strcmp(cib_get(at, "score-attribute"), attribute) == 0 ||
		    strcmp(cib_get(at, "node-attribute"), attribute) == 0)
			return true;
	return *attribute == '#'; /* node health */
}

/* A sentence on a rule that was probably meant to test the measurement, or "". */
static const char *describe_other_attribute(struct reading *reading, const struct cib *cib)
{
	for (const struct cib_element *at = cib_first_in(cib, "constraints"); at != NULL; at = at->next) {
		const char *unset = location_unset_attribute(reading, cib, at);

		if (unset != NULL)
			return take_format(reading, " The constraint %s tests %s, which no node has in this CIB.",
					   cib_get(at, "id"), unset);
	}
	return "";
}

static void note_measurement(struct reading *reading, struct cib *cib, const struct cib_element *primitive)
{
	const char *attribute = cib_attribute_of(reading, cib, primitive), *id = cib_get(primitive, "id");

	if (attribute == NULL || strcmp(cib_inherited(cib, primitive, "type"), "attribute") == 0)
		return;
	if (is_tested(cib, attribute) || cib_pair(cib, primitive, "instance_attributes", "failure_score") != NULL)
		cib_note(reading, cib, CIB_NOT_SIMULATED, "measurement", id, primitive->line,
			 "No run fails only what %s checks, such as a gateway or an interface.", id);
	else
		cib_note(reading, cib, CIB_SETTING, "unused-measurement", id, primitive->line,
			 "%s sets the node attribute %s, but no rule tests it, so a change of its value moves "
			 "nothing.%s",
			 id, attribute, describe_other_attribute(reading, cib));
}

void cib_note_locations(struct reading *reading, struct cib *cib)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		struct obstacle_search search = {
			.query = {.reading = reading, .cib = cib}, .subject = at, .is_direct = true};
		const char *text = cib_is_service(cib, at) ? describe_in_either_role(&search) : NULL;

		if (text != NULL)
			cib_note(reading, cib, CIB_SETTING, CIB_NOTE_CONFINED, cib_get(at, "id"),
				 search.line ? search.line : at->line, "%s", text);
		if (cib_is(at, "primitive"))
			note_measurement(reading, cib, at);
	}
}

/* ---- services ---- */

/* The primitive or its parent with that id, or NULL. */
static const struct cib_element *self_or_parent(const struct cib_element *primitive, const char *id)
{
	while (!cib_is(primitive, "resources") && strcmp(cib_get(primitive, "id"), id) != 0)
		primitive = primitive->parent;
	return cib_is(primitive, "resources") ? NULL : primitive;
}

static const char *confinement_of(struct reading *reading, const struct cib *cib, const struct cib_element *resource)
{
	struct obstacle_search search = {.query = {.reading = reading, .cib = cib}, .subject = resource};

	return describe_in_either_role(&search);
}

static const char *describe_apart(struct reading *reading, const struct cib_element *constraint, const char *id,
				  const char *other)
{
	return take_format(reading, "The constraint %s never lets %s share a node with %s; a finite score would.",
			   cib_get(constraint, "id"), id, other);
}

static const char *describe_wait(struct reading *reading, const struct cib *cib, const struct cib_element *constraint,
				 const char *then, const char *first)
{
	const struct cib_element *resource = find_resource(cib, first);
	const char *text = resource == NULL ? NULL : confinement_of(reading, cib, resource);

	return text == NULL ? NULL
			    : take_format(reading, "The constraint %s makes %s wait for %s, and %s",
					  cib_get(constraint, "id"), then, first, text);
}

/* The element is an ordering constraint, or one of its sets. */
static bool is_mandatory(const struct cib_element *element)
{
	return cib_has(element, "kind") ? strcmp(cib_get(element, "kind"), "Mandatory") == 0
					: cib_number(cib_get(element, "score"), 1) != 0;
}

static bool is_mandatory_start(const struct cib_element *set)
{
	return is_mandatory(set->parent) && is_mandatory(set) && strcmp(cib_get(set, "action"), "stop") != 0 &&
	       strcmp(cib_get(set, "action"), "demote") != 0;
}

static const char *describe_set_dependency(struct reading *reading, const struct cib *cib,
					   const struct cib_element *ref)
{
	const struct cib_element *constraint = ref->parent->parent;
	const char *text = NULL;

	for (const struct cib_element *at = next_ref(constraint, constraint); at != NULL && text == NULL;
	     at = next_ref(at, constraint)) {
		if (!depends_on(ref, at))
			continue;
		if (cib_is(constraint, "rsc_colocation") && score_between(ref, at) <= -CIB_INFINITY)
			text = describe_apart(reading, constraint, cib_get(ref, "id"), cib_get(at, "id"));
		if (cib_is(constraint, "rsc_order") && is_mandatory_start(ref->parent) &&
		    is_mandatory_start(at->parent))
			text = describe_wait(reading, cib, constraint, cib_get(ref, "id"), cib_get(at, "id"));
	}
	return text;
}

/* A constraint that bars no particular node, but can keep the primitive down. */
static const char *describe_dependency(struct reading *reading, const struct cib *cib,
				       const struct cib_element *primitive, const struct cib_element *constraint)
{
	for (const struct cib_element *at = next_ref(constraint, constraint); at; at = next_ref(at, constraint))
		if (self_or_parent(primitive, cib_get(at, "id")) != NULL)
			return describe_set_dependency(reading, cib, at);
	if (cib_is(constraint, "rsc_colocation") && cib_number(cib_get(constraint, "score"), 0) <= -CIB_INFINITY &&
	    self_or_parent(primitive, cib_get(constraint, "rsc")) != NULL)
		return describe_apart(reading, constraint, cib_get(constraint, "rsc"),
				      cib_get(constraint, "with-rsc"));
	if (!cib_is(constraint, "rsc_order") || self_or_parent(primitive, cib_get(constraint, "then")) == NULL ||
	    !is_mandatory(constraint) || strcmp(cib_get(constraint, "first-action"), "stop") == 0 ||
	    strcmp(cib_get(constraint, "then-action"), "stop") == 0)
		return NULL;
	return describe_wait(reading, cib, constraint, cib_get(constraint, "then"), cib_get(constraint, "first"));
}

static bool may_run(struct reading *reading, const struct cib *cib, const struct cib_service *service,
		    const char *node)
{
	const struct cib_element *primitive = find_resource(cib, service->id);
	struct obstacle_search search = {.query = {.reading = reading,
						   .cib = cib,
						   .node = cib_first_in(cib, "nodes"),
						   .promoted = service->kind == CIB_PROMOTABLE}};

	while (search.query.node != NULL && strcmp(cib_get(search.query.node, "uname"), node) != 0)
		search.query.node = search.query.node->next;
	return search.query.node == NULL || find_obstacle(&search, primitive, 0) == NULL;
}

void cib_explain_services(struct reading *reading, const struct cib *cib, const struct cib_node *nodes,
			  uint32_t count, struct cib_services *services)
{
	const char *of_top = NULL; /* the members of a banned group share one sentence */

	for (struct cib_service *service = services->services; service < services->services + services->count;
	     service++) {
		const struct cib_element *primitive = find_resource(cib, service->id);

		if (primitive == NULL)
			continue;
		for (uint32_t i = 0; i < count; i++)
			if (nodes[i].name != NULL && !may_run(reading, cib, service, nodes[i].name))
				service->barred_nodes |= 1u << i;
		if (service == services->services || strcmp(service->top, service[-1].top) != 0)
			of_top = confinement_of(reading, cib, find_resource(cib, service->top));
		service->confinement = of_top != NULL ? of_top : confinement_of(reading, cib, primitive);
		for (const struct cib_element *at = cib_first_in(cib, "constraints"); at && !service->dependency;
		     at = at->next)
			service->dependency = describe_dependency(reading, cib, primitive, at);
	}
}
