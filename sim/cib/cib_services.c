/* Lists a CIB's services: how many instances each may have, and which of them are colocated. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/location_rules.h"

struct service_lister {
	const struct cib *cib;
	uint32_t nodes;
	struct cib_services *services;
	const struct cib_element **primitives; /* indexed like services */
};

static const struct cib_element *clone_of(const struct cib_element *primitive)
{
	const struct cib_element *at = primitive->parent;

	while (cib_is(at, "group"))
		at = at->parent;
	return cib_is(at, "clone") || cib_is(at, "master") ? at : NULL;
}

/* A clone's meta-attribute may also be set on its primitive. `names` holds the current and the legacy name. */
static int32_t clone_number(const struct cib *cib, const struct cib_element *clone,
			    const struct cib_element *primitive, const char *const names[2], int32_t fallback)
{
	for (uint32_t i = 0; i < 2; i++) {
		const char *value = cib_value(cib, clone, "meta_attributes", names[i]);

		if (*value == '\0')
			value = cib_value(cib, primitive, "meta_attributes", names[i]);
		if (*value != '\0')
			return cib_number(value, fallback);
	}
	return fallback;
}

static void fill_clone(const struct service_lister *lister, const struct cib_element *primitive,
		       struct cib_service *service)
{
	static const char *const instances[2] = {"clone-max", "clone-max"}, *const promoted[2] = {"promoted-max",
												  "master-max"};
	const struct cib_element *clone = clone_of(primitive);
	int32_t number;

	service->instances_max = 1;
	if (clone == NULL)
		return;
	service->kind =
		cib_is(clone, "master") || cib_is_true(cib_value(lister->cib, clone, "meta_attributes", "promotable"))
			? CIB_PROMOTABLE
			: CIB_CLONE;
	number = clone_number(lister->cib, clone, primitive, instances, (int32_t)lister->nodes);
	service->instances_max = number < 0 || (uint32_t)number > lister->nodes ? lister->nodes : (uint32_t)number;
	if (service->kind == CIB_PROMOTABLE) {
		number = clone_number(lister->cib, clone, primitive, promoted, 1);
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
	return cib_get(cib_outermost(element), "id");
}

/* ---- colocation ---- */

static void merge_colocations(struct cib_services *services, uint32_t one, uint32_t other)
{
	uint32_t low = one < other ? one : other, high = one < other ? other : one;

	for (uint32_t i = 0; i < services->count; i++)
		if (services->services[i].colocation == high)
			services->services[i].colocation = low;
}

/* The first service within the primitive, group or clone with that id, or NULL. */
static struct cib_service *service_in(const struct service_lister *lister, const char *id)
{
	const struct cib_element *resource = *id == '\0' ? NULL : cib_by_id(lister->cib->root, id), *at = resource;

	while (at != NULL && !cib_is(at, "primitive"))
		at = cib_walk(at, resource);
	for (uint32_t i = 0; at != NULL && i < lister->services->count; i++)
		if (lister->primitives[i] == at)
			return &lister->services->services[i];
	return NULL;
}

/* Colocation ties services together only if each has one location: a primitive, or a clone's promoted instance. */
static bool has_single_location(const struct cib_service *service, const char *role)
{
	return service != NULL &&
	       (service->kind == CIB_SINGLE ||
		(service->kind == CIB_PROMOTABLE && (strcmp(role, "Master") == 0 || strcmp(role, "Promoted") == 0)));
}

static void colocate_pair(const struct service_lister *lister, const char *one, const char *one_role,
			  const char *other, const char *other_role)
{
	const struct cib_service *first = service_in(lister, one), *second = service_in(lister, other);

	if (has_single_location(first, one_role) && has_single_location(second, other_role))
		merge_colocations(lister->services, first->colocation, second->colocation);
}

static void colocate_sets(const struct service_lister *lister, const struct cib_element *constraint)
{
	const struct cib_element *previous = NULL;

	for (const struct cib_element *at = constraint->first; at != NULL; at = cib_walk(at, constraint)) {
		if (!cib_is(at, "resource_ref"))
			continue;
		if (previous != NULL)
			colocate_pair(lister, cib_get(previous, "id"), cib_get(previous->parent, "role"),
				      cib_get(at, "id"), cib_get(at->parent, "role"));
		previous = at;
	}
}

static void colocate_by_constraints(const struct service_lister *lister)
{
	const struct cib_element *root = lister->cib->root;

	for (const struct cib_element *at = root; at != NULL; at = cib_walk(at, root)) {
		if (!cib_is(at, "rsc_colocation") || cib_number(cib_get(at, "score"), 1000000) <= 0)
			continue;
		colocate_sets(lister, at);
		colocate_pair(lister, cib_get(at, "rsc"), cib_get(at, "rsc-role"), cib_get(at, "with-rsc"),
			      cib_get(at, "with-rsc-role"));
	}
}

static void colocate_groups(struct cib_services *services)
{
	for (uint32_t i = 1; i < services->count; i++)
		if (strcmp(services->services[i].top, services->services[i - 1].top) == 0)
			merge_colocations(services, services->services[i].colocation,
					  services->services[i - 1].colocation);
}

/* Makes the colocation numbers consecutive, in file order. */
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
	struct service_lister lister = {.cib = cib, .nodes = nodes, .services = services};
	const struct cib_element *resources = cib_child(cib_child(cib->root, "configuration"), "resources");

	*services = (struct cib_services){0};
	for (const struct cib_element *at = resources; at != NULL; at = cib_walk(at, resources)) {
		struct cib_service *service;

		if (!cib_is(at, "primitive") || strcmp(cib_inherited(cib, at, "class"), "stonith") == 0)
			continue;
		services->services = cib_grow(reading, services->services, services->count, sizeof(*service));
		lister.primitives = cib_grow(reading, lister.primitives, services->count, sizeof(*lister.primitives));
		lister.primitives[services->count] = at;
		service = &services->services[services->count];
		*service = (struct cib_service){.id = cib_get(at, "id"),
						.agent = agent_of(reading, cib, at),
						.top = top_of(at),
						.monitor_ms = cib_monitor_ms(cib, at),
						.colocation = services->count,
						.line = at->line};
		fill_clone(&lister, at, service);
		services->count++;
	}
	colocate_groups(services);
	colocate_by_constraints(&lister);
	renumber(services);
}

bool cib_is_multiple_active(const struct cib_service *service, uint32_t running, uint32_t promoted)
{
	return service->kind == CIB_SINGLE ? running > 1
					   : service->kind == CIB_PROMOTABLE && promoted > service->promoted_max;
}
