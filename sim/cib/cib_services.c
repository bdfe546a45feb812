/* Lists a CIB's services: how many instances each may have, and which of them are colocated. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/colocations.h"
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
	service->kind = cib_is_promotable(lister->cib, primitive) ? CIB_PROMOTABLE : CIB_CLONE;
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

/* ---- colocation ---- */

static void merge_colocations(struct cib_services *services, uint32_t one, uint32_t other)
{
	uint32_t low = one < other ? one : other, high = one < other ? other : one;

	for (uint32_t i = 0; i < services->count; i++)
		if (services->services[i].colocation == high)
			services->services[i].colocation = low;
}

/* The first service within the resource if it has one location, as a primitive or a promoted instance; or NULL. */
static const struct cib_service *single_service(const struct service_lister *lister, const struct colocated *side)
{
	const struct cib_element *first = cib_next(side->resource, NULL, "primitive");

	for (uint32_t i = 0; i < lister->services->count; i++) {
		const struct cib_service *service = &lister->services->services[i];

		if (lister->primitives[i] == first)
			return service->kind == CIB_SINGLE || side->promoted ? service : NULL;
	}
	return NULL;
}

/* With a finite score, a resource follows only if that outweighs its stickiness. */
static bool is_followed(const struct cib *cib, const struct colocation *pair)
{
	const struct cib_element *resource = pair->dependent.resource;
	int32_t stickiness = 0;

	EACH_ELEMENT(at, resource, "primitive")
		stickiness += cib_number(cib_meta(cib, at, "resource-stickiness"), 0);
	return pair->score >= CIB_INFINITY || (pair->score > 0 && pair->score > stickiness);
}

static void colocate_by_constraints(struct reading *reading, const struct service_lister *lister)
{
	struct colocations all = cib_colocations(reading, lister->cib);

	for (uint32_t i = 0; i < all.count; i++) {
		const struct cib_service *dependent = single_service(lister, &all.pairs[i].dependent),
					 *primary = single_service(lister, &all.pairs[i].primary);

		if (dependent != NULL && primary != NULL && is_followed(lister->cib, &all.pairs[i]))
			merge_colocations(lister->services, dependent->colocation, primary->colocation);
	}
}

static void colocate_groups(const struct service_lister *lister)
{
	struct cib_services *services = lister->services;

	for (uint32_t i = 1; i < services->count; i++)
		if (strcmp(services->services[i].top, services->services[i - 1].top) == 0 &&
		    !cib_is_scattered(lister->cib, lister->primitives[i]->parent))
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

	*services = (struct cib_services){0};
	EACH_ELEMENT(at, cib_section(cib, "resources"), "primitive") {
		struct cib_service *service;

		if (cib_is_fence_device(cib, at))
			continue;
		services->services = take_doubled(reading, services->services, services->count, sizeof(*service));
		lister.primitives =
			take_doubled(reading, lister.primitives, services->count, sizeof(*lister.primitives));
		lister.primitives[services->count] = at;
		service = &services->services[services->count];
		*service = (struct cib_service){.id = cib_get(at, "id"),
						.agent = agent_of(reading, cib, at),
						.top = cib_get(cib_outermost(at), "id"),
						.monitor_ms = cib_monitor_ms(cib, at),
						.tests_connectivity = cib_tests_connectivity(cib, at),
						.can_disconnect = cib_can_disconnect(cib, at),
						.colocation = services->count,
						.line = at->line};
		fill_clone(&lister, at, service);
		if (service->monitor_ms == 0)
			service->new_monitor = cib_suggest_monitor(cib, at);
		services->count++;
	}
	colocate_groups(&lister);
	colocate_by_constraints(reading, &lister);
	renumber(services);
}

bool cib_is_multiple_active(const struct cib_service *service, uint32_t running, uint32_t promoted)
{
	return service->kind == CIB_SINGLE ? running > 1
					   : service->kind == CIB_PROMOTABLE && promoted > service->promoted_max;
}
