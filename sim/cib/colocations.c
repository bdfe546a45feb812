#include "sim/cib/colocations.h"

#include <string.h>
#include <strings.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/location_rules.h"

struct colocation_lister {
	struct reading *reading;
	const struct cib *cib;
	const struct cib_element *constraint;
	struct colocations all;
};

static struct colocated resolve(const struct cib *cib, const char *id, const char *role)
{
	const struct cib_element *resource = cib_find_resource(cib, id);
	bool promoted = cib_is_promoted_role(role);
	bool is_plain =
		resource != NULL && !cib_is(resource, "template") && !cib_is_cloned(resource) &&
		!cib_is_scattered(cib, resource) &&
		(promoted ? cib_has_promotable(cib, resource) : *role == '\0' || strcasecmp(role, "Started") == 0);

	return (struct colocated){resource, promoted, is_plain};
}

static void add_pair(struct colocation_lister *lister, struct colocated dependent, struct colocated primary,
		     int32_t score)
{
	const char *attribute = cib_get(lister->constraint, "node-attribute");
	struct colocations *all = &lister->all;

	if (dependent.resource == NULL || primary.resource == NULL || score == 0)
		return;
	if (!dependent.is_plain || !primary.is_plain || (*attribute != '\0' && strcmp(attribute, "#uname") != 0))
		score = 0;
	all->pairs = take_doubled(lister->reading, all->pairs, all->count, sizeof(*all->pairs));
	all->pairs[all->count++] = (struct colocation){lister->constraint, dependent, primary, score, 0};
}

static struct colocated resolve_member(const struct cib *cib, const struct cib_element *ref)
{
	return resolve(cib, cib_get(ref, "id"), cib_get(ref->parent, "role"));
}

static bool is_sequential(const struct cib_element *set)
{
	return !cib_is_false(cib_get(set, "sequential"));
}

/* A member runs with the one before it, or apart from all before it. A set's own score applies only here. */
static void add_members(struct colocation_lister *lister, const struct cib_element *set, int32_t score)
{
	score = cib_number(cib_get(set, "score"), score);
	if (!is_sequential(set) || strcmp(cib_get(set, "ordering"), "listed") == 0)
		return;
	for (const struct cib_element *ref = set->first; ref != NULL; ref = ref->next)
		for (const struct cib_element *other = ref->before; other; other = score < 0 ? other->before : NULL)
			add_pair(lister, resolve_member(lister->cib, ref), resolve_member(lister->cib, other), score);
}

/* A set depends on the next one. Of a sequential set, only the first member depends, and only on the last. */
static void add_neighbors(struct colocation_lister *lister, const struct cib_element *set, int32_t score)
{
	const struct cib_element *next = set->next;

	for (const struct cib_element *ref = set->first; ref != NULL; ref = is_sequential(set) ? NULL : ref->next)
		for (const struct cib_element *other = next->last; other != NULL;
		     other = is_sequential(next) ? NULL : other->before)
			add_pair(lister, resolve_member(lister->cib, ref), resolve_member(lister->cib, other), score);
}

struct colocations cib_colocations(struct reading *reading, const struct cib *cib)
{
	struct colocation_lister lister = {.reading = reading, .cib = cib};

	for (const struct cib_element *at = cib_first_in(cib, "constraints"); at != NULL; at = at->next) {
		int32_t score = cib_number(cib_get(at, "score"), 0);

		if (!cib_is(at, "rsc_colocation"))
			continue;
		lister.constraint = at;
		add_pair(&lister, resolve(cib, cib_get(at, "rsc"), cib_get(at, "rsc-role")),
			 resolve(cib, cib_get(at, "with-rsc"), cib_get(at, "with-rsc-role")), score);
		for (const struct cib_element *set = cib_child(at, "resource_set"); set != NULL; set = set->next) {
			add_members(&lister, set, score);
			if (set->next != NULL)
				add_neighbors(&lister, set, score);
		}
	}
	return lister.all;
}

static bool leads_to(struct colocations *all, const struct cib_element *from, const struct cib_element *to)
{
	for (uint32_t i = 0; i < all->count && from != to; i++) {
		if (all->pairs[i].visit == all->visit || cib_outermost(all->pairs[i].dependent.resource) != from)
			continue;
		all->pairs[i].visit = all->visit;
		if (leads_to(all, cib_outermost(all->pairs[i].primary.resource), to))
			return true;
	}
	return from == to;
}

bool colocation_is_cyclic(struct colocations *all, const struct colocation *pair)
{
	all->visit++;
	return leads_to(all, cib_outermost(pair->primary.resource), cib_outermost(pair->dependent.resource));
}
