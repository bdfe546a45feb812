/* Explains why a resource has no node to fail over to. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/colocations.h"
#include "sim/cib/location_rules.h"
#include "sim/cib/rewrite.h"

#define COLOCATIONS_MAX 32u /* that one search follows */

struct obstacle_search {
	struct location_query query;
	const struct cib_element *subject; /* the resource that the text calls "it" */
	bool is_direct;                    /* only lasting constraints on the subject itself */
	uint32_t line;                     /* of the first constraint that was found */
	struct colocations *colocations;
	uint32_t followed; /* colocations, for the current node */
};

static const char *name_in(const struct obstacle_search *search, const struct cib_element *resource)
{
	return resource == search->subject ? "it" : cib_get(resource, "id");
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
		    (strcmp(note->code, "node-health") != 0 ||
		     (cib_is(resource, "primitive") &&
		      !cib_is_true(cib_meta(cib, resource, "allow-unhealthy-nodes")))) &&
		    (note->resource == NULL || strcmp(note->resource, cib_get(resource, "id")) == 0))
			return note->obstacle;
	return NULL;
}

static const char *find_own(struct obstacle_search *search, const struct cib_element *resource)
{
	const char *clause = find_noted(search, resource);

	return clause != NULL ? clause : find_ban(search, resource);
}

/* Looks at the resource's members, the resource, and its parents. */
static const char *find_in_family(struct obstacle_search *search, const struct cib_element *resource)
{
	const struct cib *cib = search->query.cib;
	const char *clause = NULL;

	for (const struct cib_element *at = resource; at != NULL && clause == NULL;
	     at = cib_is_scattered(cib, at) ? cib_walk_past(at, resource) : cib_walk(at, resource))
		if (cib_is_service(cib, at))
			clause = find_own(search, at);
	for (const struct cib_element *at = resource->parent; !cib_is(at, "resources") && !clause; at = at->parent)
		clause = find_own(search, at);
	return clause;
}

/* Follows mandatory colocations to a resource that cannot run on the node, and names only that one. */
static const char *find_by_colocation(struct obstacle_search *search, const struct cib_element *resource)
{
	bool promoted = search->query.promoted;
	const char *clause = NULL;

	for (uint32_t i = 0; i < search->colocations->count && clause == NULL; i++) {
		const struct colocation *pair = &search->colocations->pairs[i];
		const struct cib_element *primary = pair->primary.resource;

		if (pair->score < CIB_INFINITY || !cib_is_or_contains(pair->dependent.resource, resource) ||
		    (pair->dependent.promoted && !promoted) || search->followed++ >= COLOCATIONS_MAX)
			continue;
		search->query.promoted = pair->primary.promoted;
		clause = find_in_family(search, primary);
		clause = clause == NULL ? find_by_colocation(search, primary)
					: take_format(search->query.reading, "it must run with %s and %s",
						      cib_get(primary, "id"), clause);
		if (clause != NULL && colocation_is_cyclic(search->colocations, pair))
			clause = NULL;
	}
	search->query.promoted = promoted;
	return clause;
}

static const char *find_obstacle(struct obstacle_search *search)
{
	const char *clause = find_in_family(search, search->subject);

	search->followed = 0;
	return clause != NULL ? clause : find_by_colocation(search, search->subject);
}

/* ---- all nodes ---- */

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
		clause = search->is_direct ? find_ban(search, search->subject) : find_obstacle(search);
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

static const char *describe_in_role(struct obstacle_search *search, bool or_promoted)
{
	const char *text = describe_confinement(search);

	if (text == NULL && or_promoted && cib_has_promotable(search->query.cib, search->subject)) {
		search->query.promoted = true;
		text = describe_confinement(search);
	}
	return text ? take_format(search->query.reading, "%s %s", cib_get(search->subject, "id"), text) : NULL;
}

/* ---- resources that measure something, such as ping ---- */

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

/* Whether the constraint bans the resource from every node once the attribute is 0 there, and from none before. */
static bool bans_after_failure(struct location_query query, const struct cib_element *constraint,
			       const struct cib_element *resource, const char *attribute)
{
	for (query.node = cib_first_in(query.cib, "nodes"); query.node != NULL; query.node = query.node->next) {
		struct location_query after = query;

		after.failed = attribute;
		if (location_bans(&query, constraint, resource) || !location_bans(&after, constraint, resource))
			return false;
	}
	return true;
}

/* The runs disconnect one node at a time, but a gateway fails for all. One note covers all resources. */
static void note_common_failure(struct reading *reading, struct cib *cib, const char *id, const char *attribute)
{
	const struct location_query query = {.reading = reading, .cib = cib};

	for (const struct cib_element *rule = cib_first_in(cib, "constraints"); rule != NULL; rule = rule->next) {
		const struct cib_element *at =
			cib_tests_attribute(rule, attribute) ? cib_first_in(cib, "resources") : NULL;

		while (at != NULL && !(cib_is_service(cib, at) && bans_after_failure(query, rule, at, attribute)))
			at = cib_walk(at, cib->root);
		if (at == NULL)
			continue;
		cib_note(reading, cib, CIB_NOT_SIMULATED, "common-failure", id, rule->line,
			 "No run lets the check of %s fail on all nodes at once. The constraint %s would then stop "
			 "%s everywhere.",
			 id, cib_get(rule, "id"), cib_get(at, "id"));
		return;
	}
}

/* A constraint that tests whether the attribute is defined, if nothing in the CIB uses its value; or NULL. */
static const struct cib_element *find_presence_test(const struct cib *cib, const char *attribute)
{
	const struct cib_element *constraint = cib_first_in(cib, "constraints");

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_names_attribute(at, attribute) && strstr(cib_get(at, "operation"), "defined") == NULL)
			return NULL;
	while (constraint != NULL && !cib_tests_attribute(constraint, attribute))
		constraint = constraint->next;
	return constraint;
}

static void note_measurement(struct reading *reading, struct cib *cib, const struct cib_element *primitive)
{
	const char *attribute = cib_attribute_of(reading, cib, primitive), *id = cib_get(primitive, "id");
	const char *type = cib_inherited(cib, primitive, "type");
	bool can_fail = cib_pair(cib, primitive, "instance_attributes", "failure_score") != NULL;
	const struct cib_element *presence;

	if (attribute == NULL || strcmp(type, "attribute") == 0)
		return;
	presence = !can_fail && *attribute != '#' && cib_tests_connectivity(cib, primitive)
			   ? find_presence_test(cib, attribute)
			   : NULL;
	if (!can_fail && *attribute != '#' /* node health */ && !cib_tests_attribute(cib->root, attribute))
		cib_note(reading, cib, CIB_SETTING, "unused-measurement", id, primitive->line,
			 "%s sets the node attribute %s, but no rule tests it, so a change of its value moves "
			 "nothing.%s",
			 id, attribute, describe_other_attribute(reading, cib));
	else if (presence != NULL)
		cib_note(
			reading, cib, CIB_SETTING, "unused-measurement", id, presence->line,
			"The constraint %s tests only whether %s is defined. Without connectivity, %s sets it to 0, "
			"which is still defined, so nothing moves. Test the value too, as in: rule -inf: not_defined "
			"%s or %s lte 0",
			cib_get(presence, "id"), attribute, id, attribute, attribute);
	else if (!cib_can_disconnect(cib, primitive))
		cib_note(reading, cib, CIB_NOT_SIMULATED, "measurement", id, primitive->line,
			 "No run fails only what %s checks, such as a gateway or an interface.", id);
	else
		note_common_failure(reading, cib, id, attribute);
}

void cib_note_locations(struct reading *reading, struct cib *cib)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		struct obstacle_search search = {
			.query = {.reading = reading, .cib = cib}, .subject = at, .is_direct = true};
		const char *text = cib_is_service(cib, at) ? describe_in_role(&search, true) : NULL;

		if (text != NULL)
			cib_note(reading, cib, CIB_SETTING, CIB_NOTE_CONFINED, cib_get(at, "id"),
				 search.line ? search.line : at->line, "%s", text);
		if (cib_is(at, "primitive"))
			note_measurement(reading, cib, at);
	}
}

/* ---- services ---- */

struct service_explainer {
	struct reading *reading;
	const struct cib *cib;
	struct colocations colocations;
};

static struct obstacle_search search_for(struct service_explainer *explainer, const struct cib_element *resource)
{
	return (struct obstacle_search){.query = {.reading = explainer->reading, .cib = explainer->cib},
					.subject = resource,
					.colocations = &explainer->colocations};
}

static const char *confinement_of(struct service_explainer *explainer, const char *id, bool or_promoted)
{
	struct obstacle_search search = search_for(explainer, cib_find_resource(explainer->cib, id));

	return search.subject == NULL ? NULL : describe_in_role(&search, or_promoted);
}

static const char *describe_colocated(struct reading *reading, const struct colocated *colocated)
{
	return take_format(reading, "%s%s", colocated->promoted ? "the promoted instance of " : "",
			   cib_get(colocated->resource, "id"));
}

static const char *describe_apart(struct service_explainer *explainer, const struct cib_element *primitive)
{
	struct reading *reading = explainer->reading;

	for (uint32_t i = 0; i < explainer->colocations.count; i++) {
		const struct colocation *pair = &explainer->colocations.pairs[i];

		if (pair->score <= -CIB_INFINITY && cib_is_or_contains(pair->dependent.resource, primitive) &&
		    !colocation_is_cyclic(&explainer->colocations, pair))
			return take_format(
				reading,
				"The constraint %s never lets %s share a node with %s; a finite score would.",
				cib_get(pair->constraint, "id"), describe_colocated(reading, &pair->dependent),
				describe_colocated(reading, &pair->primary));
	}
	return NULL;
}

/* ---- ordering constraints ---- */

/* The element is an ordering constraint, or one of its sets. */
static bool is_mandatory(const struct cib_element *element)
{
	return cib_has(element, "kind") ? strcmp(cib_get(element, "kind"), "Mandatory") == 0
					: cib_number(cib_get(element, "score"), 1) != 0;
}

static const char *describe_wait(struct service_explainer *explainer, const struct cib_element *constraint,
				 const char *then, const char *first, const char *first_action)
{
	const char *text = cib_is_stop_or_demote(first_action)
				   ? NULL
				   : confinement_of(explainer, first, strcmp(first_action, "promote") == 0);

	return text == NULL ? NULL
			    : take_format(explainer->reading, "The constraint %s makes %s wait for %s, and %s",
					  cib_get(constraint, "id"), then, first, text);
}

static bool is_mandatory_start(const struct cib_element *set)
{
	return is_mandatory(set) && !cib_is_stop_or_demote(cib_get(set, "action"));
}

/* A member waits for the earlier ones of a sequential set, and for the set before its own. */
static const char *describe_wait_in_set(struct service_explainer *explainer, const struct cib_element *ref)
{
	const struct cib_element *set = ref->parent, *previous = set->before;
	const struct cib_element *at = cib_is_false(cib_get(set, "sequential")) ? ref : set->first;
	const char *text = NULL;

	if (!is_mandatory_start(set))
		return NULL;
	for (; at != ref && text == NULL; at = at->next)
		text = describe_wait(explainer, set->parent, cib_get(ref, "id"), cib_get(at, "id"),
				     cib_get(set, "action"));
	if (previous == NULL || !is_mandatory_start(previous) || cib_is_false(cib_get(previous, "require-all")))
		return text;
	for (at = previous->first; at != NULL && text == NULL; at = at->next)
		text = describe_wait(explainer, set->parent, cib_get(ref, "id"), cib_get(at, "id"),
				     cib_get(previous, "action"));
	return text;
}

static bool names_service(const struct cib_element *primitive, const char *id)
{
	while (!cib_is(primitive, "resources") && strcmp(cib_get(primitive, "id"), id) != 0)
		primitive = primitive->parent;
	return !cib_is(primitive, "resources");
}

static const char *describe_order(struct service_explainer *explainer, const struct cib_element *primitive,
				  const struct cib_element *order)
{
	if (!cib_is(order, "rsc_order") || !is_mandatory(order))
		return NULL;
	EACH_ELEMENT(at, order, "resource_ref")
		if (names_service(primitive, cib_get(at, "id")))
			return describe_wait_in_set(explainer, at);
	if (!names_service(primitive, cib_get(order, "then")) || cib_is_stop_or_demote(cib_get(order, "then-action")))
		return NULL;
	return describe_wait(explainer, order, cib_get(order, "then"), cib_get(order, "first"),
			     cib_get(order, "first-action"));
}

static bool may_run(struct service_explainer *explainer, const struct cib_element *primitive, const char *node)
{
	struct obstacle_search search = search_for(explainer, primitive);

	search.query.promoted = cib_is_promotable(explainer->cib, primitive);
	search.query.node = cib_first_in(explainer->cib, "nodes");
	while (search.query.node != NULL && strcmp(cib_get(search.query.node, "uname"), node) != 0)
		search.query.node = search.query.node->next;
	return search.query.node == NULL || find_obstacle(&search) == NULL;
}

void cib_explain_services(struct reading *reading, const struct cib *cib, const struct cib_node *nodes,
			  uint32_t count, struct cib_services *services)
{
	struct service_explainer explainer = {reading, cib, cib_colocations(reading, cib)};
	const char *of_top = NULL; /* the members of a banned group share one sentence */

	for (uint32_t index = 0; index < services->count; index++) {
		struct cib_service *service = &services->services[index];
		const struct cib_element *primitive = cib_find_resource(cib, service->id);

		if (primitive == NULL)
			continue;
		for (uint32_t i = 0; i < count; i++)
			if (nodes[i].name != NULL && !may_run(&explainer, primitive, nodes[i].name))
				service->barred_nodes |= 1u << i;
		if (service == services->services || strcmp(service->top, service[-1].top) != 0)
			of_top = confinement_of(&explainer, service->top, true);
		service->confinement = of_top != NULL ? of_top : confinement_of(&explainer, service->id, true);
		service->dependency = describe_apart(&explainer, primitive);
		for (const struct cib_element *at = cib_first_in(cib, "constraints"); at && !service->dependency;
		     at = at->next)
			service->dependency = describe_order(&explainer, primitive, at);
	}
}
