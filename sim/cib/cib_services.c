/* What a CIB runs: which of it may run where at the same time, and what moves together. */
#include <string.h>

#include "sim/cib/cib_values.h"

struct listing {
	const struct cib *cib;
	uint32_t nodes;
	struct cib_services *services;
	const struct cib_element **primitives; /* by service */
};

static const struct cib_element *clone_of(const struct cib_element *primitive)
{
	const struct cib_element *at = primitive->parent;

	while (cib_is(at, "group"))
		at = at->parent;
	return cib_is(at, "clone") || cib_is(at, "master") ? at : NULL;
}

/* A clone's settings may stand with what it runs. */
static int32_t clone_number(const struct cib *cib, const struct cib_element *clone,
			    const struct cib_element *primitive, const char *const names[2], int32_t otherwise)
{
	for (uint32_t i = 0; i < 2; i++) {
		const char *value = cib_value(cib, clone, "meta_attributes", names[i]);

		if (*value == '\0')
			value = cib_value(cib, primitive, "meta_attributes", names[i]);
		if (*value != '\0')
			return cib_number(value, otherwise);
	}
	return otherwise;
}

static void fill_clone(const struct listing *listing, const struct cib_element *primitive,
		       struct cib_service *service)
{
	static const char *const copies[2] = {"clone-max", "clone-max"}, *const promoted[2] = {"promoted-max",
											       "master-max"};
	const struct cib_element *clone = clone_of(primitive);
	int32_t number;

	service->instances_max = 1;
	if (clone == NULL)
		return;
	service->kind = cib_is(clone, "master") ||
					cib_is_true(cib_value(listing->cib, clone, "meta_attributes", "promotable"))
				? CIB_PROMOTABLE
				: CIB_CLONE;
	number = clone_number(listing->cib, clone, primitive, copies, (int32_t)listing->nodes);
	service->instances_max = number < 0 || (uint32_t)number > listing->nodes ? listing->nodes : (uint32_t)number;
	if (service->kind == CIB_PROMOTABLE) {
		number = clone_number(listing->cib, clone, primitive, promoted, 1);
		service->promoted_max = number < 0 ? 0 : (uint32_t)number;
	}
}

static const char *agent_of(struct reading *reading, const struct cib *cib, const struct cib_element *primitive)
{
	return take_format(reading, "%s:%s:%s", cib_inherited(cib, primitive, "class"),
			   cib_inherited(cib, primitive, "provider"), cib_inherited(cib, primitive, "type"));
}

static const char *top_of(const struct cib_element *element)
{
	while (!cib_is(element->parent, "resources"))
		element = element->parent;
	return cib_get(element, "id");
}

/* ---- what moves together ---- */

static void join_services(struct cib_services *services, uint32_t one, uint32_t other)
{
	uint32_t least = one < other ? one : other, most = one < other ? other : one;

	for (uint32_t i = 0; i < services->count; i++)
		if (services->services[i].colocation == most)
			services->services[i].colocation = least;
}

/* The first service of the resource of that id, which may be a group or a clone; NULL: there is none. */
static struct cib_service *service_in(const struct listing *listing, const char *id)
{
	const struct cib_element *resource = *id == '\0' ? NULL : cib_by_id(listing->cib->root, id), *at = resource;

	while (at != NULL && !cib_is(at, "primitive"))
		at = cib_walk(at, resource);
	for (uint32_t i = 0; at != NULL && i < listing->services->count; i++)
		if (listing->primitives[i] == at)
			return &listing->services->services[i];
	return NULL;
}

/* Only what is in one place can be followed: a service, or the primary of a promotable clone. */
static bool has_place(const struct cib_service *service, const char *role)
{
	return service != NULL &&
	       (service->kind == CIB_SINGLE ||
		(service->kind == CIB_PROMOTABLE && (strcmp(role, "Master") == 0 || strcmp(role, "Promoted") == 0)));
}

static void join_pair(const struct listing *listing, const char *one, const char *one_role, const char *other,
		      const char *other_role)
{
	const struct cib_service *first = service_in(listing, one), *second = service_in(listing, other);

	if (has_place(first, one_role) && has_place(second, other_role))
		join_services(listing->services, first->colocation, second->colocation);
}

static void join_sets(const struct listing *listing, const struct cib_element *constraint)
{
	const struct cib_element *before = NULL;

	for (const struct cib_element *at = constraint->first; at != NULL; at = cib_walk(at, constraint)) {
		if (!cib_is(at, "resource_ref"))
			continue;
		if (before != NULL)
			join_pair(listing, cib_get(before, "id"), cib_get(before->parent, "role"), cib_get(at, "id"),
				  cib_get(at->parent, "role"));
		before = at;
	}
}

static void join_constraints(const struct listing *listing)
{
	const struct cib_element *root = listing->cib->root;

	for (const struct cib_element *at = root; at != NULL; at = cib_walk(at, root)) {
		if (!cib_is(at, "rsc_colocation") || cib_number(cib_get(at, "score"), 1000000) <= 0)
			continue;
		join_sets(listing, at);
		join_pair(listing, cib_get(at, "rsc"), cib_get(at, "rsc-role"), cib_get(at, "with-rsc"),
			  cib_get(at, "with-rsc-role"));
	}
}

static void join_groups(struct cib_services *services)
{
	for (uint32_t i = 1; i < services->count; i++)
		if (strcmp(services->services[i].top, services->services[i - 1].top) == 0)
			join_services(services, services->services[i].colocation,
				      services->services[i - 1].colocation);
}

/* Numbers without gaps, in the order of the file. */
static void renumber(struct cib_services *services)
{
	services->colocation_count = 0;
	for (uint32_t i = 0; i < services->count; i++) {
		uint32_t number = services->services[i].colocation;

		if (number < services->colocation_count)
			continue;
		for (uint32_t j = i; j < services->count; j++)
			if (services->services[j].colocation == number)
				services->services[j].colocation = services->colocation_count;
		services->colocation_count++;
	}
}

void cib_services(struct reading *reading, const struct cib *cib, uint32_t nodes, struct cib_services *services)
{
	struct listing listing = {.cib = cib, .nodes = nodes, .services = services};
	const struct cib_element *resources = cib_child(cib_child(cib->root, "configuration"), "resources");

	*services = (struct cib_services){0};
	for (const struct cib_element *at = resources; at != NULL; at = cib_walk(at, resources)) {
		struct cib_service *service;

		if (!cib_is(at, "primitive") || strcmp(cib_inherited(cib, at, "class"), "stonith") == 0)
			continue;
		services->services = cib_grow(reading, services->services, services->count, sizeof(*service));
		listing.primitives =
			cib_grow(reading, listing.primitives, services->count, sizeof(*listing.primitives));
		listing.primitives[services->count] = at;
		service = &services->services[services->count];
		*service = (struct cib_service){.id = cib_get(at, "id"),
						.agent = agent_of(reading, cib, at),
						.top = top_of(at),
						.monitor_ms = cib_monitor_ms(cib, at),
						.colocation = services->count,
						.line = at->line};
		fill_clone(&listing, at, service);
		services->count++;
	}
	join_groups(services);
	join_constraints(&listing);
	renumber(services);
}

bool cib_is_multiple_active(const struct cib_service *service, uint32_t running, uint32_t promoted)
{
	return service->kind == CIB_SINGLE ? running > 1
					   : service->kind == CIB_PROMOTABLE && promoted > service->promoted_max;
}
