/* Notes the constraints that seem to be missing or reversed. Stub agents start anywhere, so no run fails for them. */
#include <stdcountof.h>
#include <string.h>
#include <strings.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/colocations.h"
#include "sim/cib/location_rules.h"
#include "sim/cib/rewrite.h"

/* Whether the element's attribute names the resource or a part of it, also through a tag or a template. */
static bool is_reference_to(const struct cib *cib, const struct cib_element *element, const char *attribute,
			    const struct cib_element *resource)
{
	const char *id = cib_get(element, attribute);

	for (const struct cib_element *part = *id != '\0' ? resource : NULL; part != NULL;
	     part = cib_walk(part, resource))
		if (cib_is_service(cib, part) && cib_stands_for(cib, id, part))
			return true;
	return false;
}

static bool has_promoted_colocation(const struct cib *cib, const struct cib_element *clone)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if ((is_reference_to(cib, at, "with-rsc", clone) &&
		     cib_is_promoted_role(cib_get(at, "with-rsc-role"))) ||
		    (is_reference_to(cib, at, "rsc", clone) && cib_is_promoted_role(cib_get(at, "rsc-role"))) ||
		    (cib_is(at, "resource_ref") && is_reference_to(cib, at, "id", clone) &&
		     cib_is_promoted_role(cib_get(at->parent, "role"))))
			return true;
	return false;
}

/* Whether a constraint of this kind names the resource, on either side or in a set. */
static bool is_in_constraint(const struct cib *cib, const char *kind, const struct cib_element *resource)
{
	static const char *const sides[] = {"id", "rsc", "with-rsc", "first", "then"};

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		for (size_t i = 0; i < countof(sides) && cib_is_within(at, kind); i++)
			if (is_reference_to(cib, at, sides[i], resource))
				return true;
	return false;
}

static bool has_colocation(const struct cib *cib, const struct cib_element *resource)
{
	return is_in_constraint(cib, "rsc_colocation", resource);
}

/* What the constraints lack to keep a resource on the clone's promoted instance, or NULL. */
static const char *missing_for_promoted(const struct cib *cib, const struct cib_element *clone)
{
	bool is_ordered = false;

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		const char *action = cib_is(at, "resource_ref") && is_reference_to(cib, at, "id", clone)
					     ? cib_get(at->parent, "action")
					     : "";

		/* "stop fs, then demote drbd" is symmetrical, and so says the same. */
		is_ordered |= (is_reference_to(cib, at, "first", clone) &&
			       strcmp(cib_get(at, "first-action"), "promote") == 0) ||
			      (is_reference_to(cib, at, "then", clone) &&
			       strcmp(cib_get(at, "then-action"), "demote") == 0) ||
			      strcmp(action, "promote") == 0 || strcmp(action, "demote") == 0;
	}
	return !has_promoted_colocation(cib, clone) ? "colocated with the promoted role"
	       : !is_ordered                        ? "ordered after the promotion"
						    : NULL;
}

static void note_loose_drbd(struct reading *reading, struct cib *cib)
{
	if (cib_find_type(cib, "Filesystem", false) == NULL)
		return;
	EACH_ELEMENT(at, cib->root, "primitive") {
		const struct cib_element *clone = cib_outermost(at);
		const char *missing =
			strcmp(cib_inherited(cib, at, "type"), "drbd") == 0 && cib_is_promotable(cib, at)
				? missing_for_promoted(cib, clone)
				: NULL;

		if (missing == NULL)
			continue;
		cib_note(reading, cib, CIB_NOT_SIMULATED, CIB_NOTE_LOOSE_DRBD, cib_get(clone, "id"), clone->line,
			 "No resource is %s of %s. A file system on it fails to mount while DRBD is secondary.",
			 missing, cib_get(clone, "id"));
	}
}

static bool is_service_primitive(const struct cib *cib, const struct cib_element *element)
{
	return cib_is(element, "primitive") && cib_is_service(cib, element);
}

/* Whether it is a primitive or a group, and no fencing device. */
static bool is_single(const struct cib *cib, const struct cib_element *resource)
{
	return (cib_is(resource, "primitive") || cib_is(resource, "group")) && cib_is_service(cib, resource);
}

static bool has_only_addresses(const struct cib *cib, const struct cib_element *resource)
{
	EACH_ELEMENT(at, resource, "primitive")
		if (strncmp(cib_inherited(cib, at, "type"), "IPaddr", 6) != 0)
			return false;
	return cib_next(resource, NULL, "primitive") != NULL;
}

/* Any node attribute may be one that an agent sets. */
static bool places_by_attribute(const struct cib *cib)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is_within(at, "rsc_location") &&
		    (cib_has(at, "score-attribute") ||
		     (cib_is(at, "expression") && *cib_get(at, "attribute") != '#')))
			return true;
	return false;
}

/* Whether resources may follow the clone: by colocation, by its on-fail, or by an attribute that its agent sets. */
static bool may_be_followed(const struct cib *cib, const struct cib_element *clone)
{
	uint32_t line;
	const char *on_fail = cib_monitor_on_fail(cib, cib_child(clone, "primitive"), &line);

	return has_colocation(cib, clone) || places_by_attribute(cib) ||
	       cib_property(cib, "node-health-strategy") != NULL || strcasecmp(on_fail, "fence") == 0 ||
	       strcasecmp(on_fail, "standby") == 0;
}

/* The first address, or group of them, that nothing ties to another resource; or NULL. */
static const struct cib_element *find_loose_address(const struct cib *cib)
{
	const struct cib_element *at = places_by_attribute(cib) ? NULL : cib_first_in(cib, "resources");

	while (at != NULL && !(is_single(cib, at) && has_only_addresses(cib, at) && !has_colocation(cib, at)))
		at = at->next;
	return at;
}

static void note_loose_address(struct reading *reading, struct cib *cib)
{
	const struct cib_element *address = find_loose_address(cib), *other = cib_first_in(cib, "resources");

	while (other != NULL && !(is_single(cib, other) && !has_only_addresses(cib, other)))
		other = other->next;
	if (address == NULL || other == NULL)
		return;
	cib_note(reading, cib, CIB_CHANGED, "loose-address", cib_get(address, "id"), address->line,
		 "No group or colocation keeps %s on the same node as another resource, such as %s.",
		 cib_get(address, "id"), cib_get(other, "id"));
}

/* An address is often expected to leave the node on which its cloned proxy has failed. */
static void note_loose_clones(struct reading *reading, struct cib *cib)
{
	if (cib_find_type(cib, "IPaddr", true) == NULL)
		return;
	for (const struct cib_element *at = cib_first_in(cib, "resources"); at != NULL; at = at->next)
		if (cib_is(at, "clone") && cib_child(at, "primitive") != NULL &&
		    is_service_primitive(cib, cib_child(at, "primitive")) && !cib_has_promotable(cib, at) &&
		    !may_be_followed(cib, at)) {
			struct cib_note *note = cib_note(reading, cib, CIB_NOT_SIMULATED, CIB_NOTE_LOOSE_CLONE,
							 cib_get(at, "id"), at->line,
							 "No resource is colocated with %s, so an address may stay "
							 "on a node where it has stopped.",
							 cib_get(at, "id"));

			note->doubts_constraints = find_loose_address(cib) != NULL;
		}
}

/* In the runs, an address may be on the primary's node by chance. */
static void note_loose_primaries(struct reading *reading, struct cib *cib)
{
	if (cib_find_type(cib, "IPaddr", true) == NULL || places_by_attribute(cib) ||
	    cib_find_note(cib, CIB_NOTE_LOOSE_DRBD) != NULL)
		return;
	for (const struct cib_element *at = cib_first_in(cib, "resources"); at != NULL; at = at->next)
		if (cib_has_promotable(cib, at) && cib_number(cib_meta(cib, at, "promoted-max"), 1) == 1 &&
		    cib_number(cib_meta(cib, at, "master-max"), 1) == 1 && !has_promoted_colocation(cib, at))
			cib_note(reading, cib, CIB_NOT_SIMULATED, CIB_NOTE_LOOSE_CLONE, cib_get(at, "id"), at->line,
				 "No resource is colocated with the promoted role of %s, so an address may run on a "
				 "node where it is not promoted.",
				 cib_get(at, "id"));
}

/* A third node that only votes has no DRBD device, but a stub starts on any node. */
static void note_unbound_drbd(struct reading *reading, struct cib *cib)
{
	for (const struct cib_element *at = cib_first_in(cib, "constraints"); at != NULL; at = at->next) {
		const struct cib_element *placed = cib_find_resource(cib, cib_get(at, "rsc"));

		if (cib_is(at, "rsc_location") && (placed == NULL || !cib_is_fence_device(cib, placed)))
			return;
	}
	if (cib_find_note(cib, "standby") != NULL)
		return;
	EACH_ELEMENT(at, cib->root, "primitive") {
		const struct cib_element *clone = cib_outermost(at);
		int32_t instances = cib_number(cib_meta(cib, clone, "clone-max"), CIB_INFINITY);

		if (strcmp(cib_inherited(cib, at, "type"), "drbd") != 0 || instances < 2 ||
		    instances >= (int32_t)cib_node_count(cib))
			continue;
		cib_note(reading, cib, CIB_NOT_SIMULATED, CIB_NOTE_LOOSE_DRBD, cib_get(clone, "id"), clone->line,
			 "%s has clone-max=%d, but no location constraint chooses among the %u nodes. It fails "
			 "to start on a node without the DRBD device.",
			 cib_get(clone, "id"), instances, cib_node_count(cib));
		return;
	}
}

/* The group or primitive that a side of an ordering constraint starts; NULL for a clone or another action. */
static const struct cib_element *started_by(const struct cib *cib, const struct cib_element *order, const char *side,
					    const char *action)
{
	const struct cib_element *resource = cib_find_resource(cib, cib_get(order, side));

	if (resource == NULL || !cib_is_service(cib, resource) ||
	    (cib_has(order, action) && strcmp(cib_get(order, action), "start") != 0))
		return NULL;
	return is_single(cib, cib_outermost(resource)) ? cib_outermost(resource) : NULL;
}

/* An ordering constraint is often taken for a colocation. One note covers all. */
static void note_loose_order(struct reading *reading, struct cib *cib)
{
	for (const struct cib_element *at = cib_first_in(cib, "constraints"); at != NULL; at = at->next) {
		const struct cib_element *first = started_by(cib, at, "first", "first-action"),
					 *then = started_by(cib, at, "then", "then-action");

		if (first == NULL || then == NULL || first == then || strcmp(cib_get(at, "kind"), "Serialize") == 0 ||
		    (has_colocation(cib, first) && has_colocation(cib, then)))
			continue;
		cib_note(reading, cib, CIB_CHANGED, "loose-order", cib_get(at, "then"), at->line,
			 "The constraint %s orders %s after %s, but no colocation keeps them on the same node.",
			 cib_get(at, "id"), cib_get(at, "then"), cib_get(at, "first"));
		return;
	}
}

/* A colocation is often taken for an ordering constraint.  One note covers all. */
static void note_unordered_colocation(struct reading *reading, struct cib *cib)
{
	const struct colocations all = cib_colocations(reading, cib);

	for (uint32_t i = 0; i < all.count; i++) {
		const struct cib_element *one = cib_outermost(all.pairs[i].dependent.resource),
					 *other = cib_outermost(all.pairs[i].primary.resource);

		if (all.pairs[i].score < CIB_INFINITY || one == other || !is_single(cib, one) ||
		    !is_single(cib, other) || (has_only_addresses(cib, one) && has_only_addresses(cib, other)) ||
		    (is_in_constraint(cib, "rsc_order", one) && is_in_constraint(cib, "rsc_order", other)))
			continue;
		cib_note(reading, cib, CIB_CHANGED, "unordered-colocation", cib_get(one, "id"),
			 all.pairs[i].constraint->line,
			 "The constraint %s keeps %s with %s, but no ordering constraint makes one wait for the "
			 "other. That matters if one needs the other to start.",
			 cib_get(all.pairs[i].constraint, "id"), cib_get(one, "id"), cib_get(other, "id"));
		return;
	}
}

/* The two sides of a colocation are easily swapped. */
static void note_tied_clone(struct reading *reading, struct cib *cib, const struct cib_element *colocation)
{
	const char *id = cib_get(colocation, "rsc"), *with = cib_get(colocation, "with-rsc");
	const struct cib_element *clone = cib_find_resource(cib, id), *primary = cib_find_resource(cib, with);

	if (clone == NULL || primary == NULL || !cib_is(clone, "clone") || cib_has(colocation, "rsc-role") ||
	    cib_has(colocation, "node-attribute") || cib_number(cib_get(colocation, "score"), 0) < CIB_INFINITY ||
	    !is_single(cib, cib_outermost(primary)))
		return;
	cib_note(reading, cib, CIB_CHANGED, "tied-clone", id, colocation->line,
		 "The constraint %s lets the clone %s run only on the node of %s. If %s is to follow the clone, swap "
		 "the two sides.",
		 cib_get(colocation, "id"), id, with, with);
}

/* The runs let only one member of a group die. One note covers all groups. */
static void note_group_order(struct reading *reading, struct cib *cib)
{
	for (const struct cib_element *at = cib_first_in(cib, "resources"); at != NULL; at = at->next) {
		const struct cib_element *first = cib_is(at, "group") ? cib_child(at, "primitive") : NULL;

		if (first == NULL || first->next == NULL || !is_service_primitive(cib, first) ||
		    !is_service_primitive(cib, first->next) || cib_is_false(cib_meta(cib, at, "ordered")))
			continue;
		cib_note(reading, cib, CIB_CHANGED, CIB_NOTE_GROUP_ORDER, cib_get(at, "id"), at->line,
			 "A member of a group depends on those before it: when %s of %s is restarted or cannot "
			 "start, the later members stop too.",
			 cib_get(first, "id"), cib_get(at, "id"));
		return;
	}
}

void cib_note_constraints(struct reading *reading, struct cib *cib)
{
	uint32_t count = cib->note_count;

	note_loose_drbd(reading, cib);
	note_unbound_drbd(reading, cib);
	note_loose_primaries(reading, cib);
	for (const struct cib_element *at = cib_first_in(cib, "constraints"); at != NULL; at = at->next)
		if (cib_is(at, "rsc_colocation"))
			note_tied_clone(reading, cib, at);
	note_loose_order(reading, cib);
	if (cib->note_count == count) /* the notes above are more specific */
		note_loose_address(reading, cib);
	note_unordered_colocation(reading, cib);
	while (count < cib->note_count)
		cib->notes[count++].doubts_constraints = true;
	note_loose_clones(reading, cib);
	note_group_order(reading, cib);
}
