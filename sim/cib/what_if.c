#include "sim/cib/what_if.h"

#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

static struct cib_element *part_to_mend(struct reading *reading, struct cib_element *parent, const char *name)
{
	struct cib_element *child = cib_child(parent, name);

	return child != NULL ? child : cib_add(reading, parent, name, 0);
}

static void set_option(struct reading *reading, struct cib_element *root, const char *name, const char *value)
{
	struct cib_element *config =
		part_to_mend(reading, part_to_mend(reading, root, "configuration"), "crm_config");

	if (cib_child(config, "cluster_property_set") == NULL)
		cib_set(reading, cib_add(reading, config, "cluster_property_set", 0), "id", "votesim-properties");
	for (struct cib_element *pair = config->first; pair != NULL; pair = cib_walk(pair, config))
		if (cib_is(pair, "nvpair") && strcmp(cib_get(pair, "name"), name) == 0)
			cib_set(reading, pair, "value", value);
	cib_set_pair(reading, config, "cluster_property_set", name, value);
}

/* Where resources run only as constraints let them, a fencing device needs one, too. */
static void let_run_anywhere(struct reading *reading, struct cib_element *root, const char *resource)
{
	struct cib_element *configuration = part_to_mend(reading, root, "configuration");
	struct cib_element *constraints = part_to_mend(reading, configuration, "constraints");
	const struct cib_element *nodes = part_to_mend(reading, configuration, "nodes"), *at = root;

	while (at != NULL && !(cib_is(at, "nvpair") && strcmp(cib_get(at, "name"), "symmetric-cluster") == 0 &&
			       cib_is_false(cib_get(at, "value"))))
		at = cib_walk(at, root);
	for (const struct cib_element *node = at == NULL ? NULL : nodes->first; node != NULL; node = node->next) {
		struct cib_element *location = cib_add(reading, constraints, "rsc_location", 0);

		cib_set(reading, location, "id", take_format(reading, "%s-on-%s", resource, cib_get(node, "id")));
		cib_set(reading, location, "rsc", resource);
		cib_set(reading, location, "node", cib_get(node, "uname"));
		cib_set(reading, location, "score", "0");
	}
}

void cib_add_fencing(struct reading *reading, struct cib_element *root, const char *first)
{
	struct cib_element *device, *monitor;

	set_option(reading, root, "stonith-enabled", "true");
	device = cib_add(reading, part_to_mend(reading, part_to_mend(reading, root, "configuration"), "resources"),
			 "primitive", 0);
	cib_set(reading, device, "id", "votesim-fencing");
	cib_set(reading, device, "class", "stonith");
	cib_set(reading, device, "type", CIB_STUB_FENCE_AGENT);
	/* Two nodes that fence each other at the same time both go down. */
	if (first != NULL)
		cib_set_pair(reading, device, "instance_attributes", "pcmk_delay_base",
			     take_format(reading, "%s:5s", first));
	monitor = cib_add(reading, cib_add(reading, device, "operations", 0), "op", 0);
	let_run_anywhere(reading, root, "votesim-fencing");
	cib_set(reading, monitor, "id", "votesim-fencing-monitor");
	cib_set(reading, monitor, "name", "monitor");
	cib_set(reading, monitor, "interval", "60s");
}

static const char *first_of_two(const struct cib *cib)
{
	const struct cib_element *configuration = cib_child(cib->root, "configuration"),
				 *nodes = configuration == NULL ? NULL : cib_child(configuration, "nodes"),
				 *first = nodes == NULL ? NULL : nodes->first;

	return first != NULL && first->next != NULL && first->next->next == NULL ? cib_get(first, "uname") : NULL;
}

/* "NAME=VALUE": the value, and the name alone in `name`. */
static const char *split_mend(struct reading *reading, const char *mend, const char *words, const char **name)
{
	const char *equal = strchr(words, '=');

	if (equal == NULL || equal == words || equal[1] == '\0')
		mistake(reading, (struct position){0, 0}, "expected a change to try such as %s, got %s",
			CIB_CHANGES_USAGE, quoted(reading, mend, strlen(mend)));
	*name = take_text(reading, words, (size_t)(equal - words));
	return equal + 1;
}

static void clear_bans(struct reading *reading, struct cib *cib, const char *resource)
{
	bool is_any = false;

	for (struct cib_element *at = cib->root, *next; at != NULL; at = next) {
		next = cib_walk_past(at, cib->root);
		if (!cib_is(at, "rsc_location")) {
			next = cib_walk(at, cib->root);
			continue;
		}
		if (strncmp(cib_get(at, "id"), "cli-", 4) != 0 || strcmp(cib_get(at, "rsc"), resource) != 0)
			continue;
		cib_remove(at);
		is_any = true;
	}
	if (!is_any)
		mistake(reading, (struct position){0, 0},
			"clear %s: no \"move\" or \"ban\" has left a constraint for it",
			quoted(reading, resource, strlen(resource)));
}

/* Of each device: those that have none yet, too. */
static void delay(struct reading *reading, struct cib *cib, const char *node, const char *seconds)
{
	const struct cib_element *random;
	bool is_any = false;

	for (struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		if (!cib_is(at, "primitive") || strcmp(cib_get(at, "class"), "stonith") != 0)
			continue;
		cib_set_pair(reading, at, "instance_attributes", "pcmk_delay_base",
			     take_format(reading, "%s:%ss", node, seconds));
		random = cib_pair(cib, at, "instance_attributes", "pcmk_delay_max");
		if (random != NULL) /* it would take the lead away again, now and then */
			cib_remove((struct cib_element *)(uintptr_t)random);
		is_any = true;
	}
	if (!is_any)
		mistake(reading, (struct position){0, 0}, "delay %s: there is no fencing device; try fencing, too",
			quoted(reading, node, strlen(node)));
}

static void interleave(struct reading *reading, const struct cib *cib)
{
	for (struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is(at, "clone") || cib_is(at, "master"))
			cib_set_pair(reading, at, "meta_attributes", "interleave", "true");
}

static struct cib_element *find_to_mend(struct reading *reading, const struct cib *cib, const char *id)
{
	struct cib_element *resource = cib_by_id(cib_child(cib_child(cib->root, "configuration"), "resources"), id);

	if (resource == NULL)
		mistake(reading, (struct position){0, 0}, "there is no resource %s", quoted(reading, id, strlen(id)));
	return resource;
}

static void one_way(struct reading *reading, const struct cib *cib, const char *id)
{
	struct cib_element *order = cib_by_id(cib->root, id);

	if (order == NULL || !cib_is(order, "rsc_order"))
		mistake(reading, (struct position){0, 0}, "there is no order %s", quoted(reading, id, strlen(id)));
	cib_set(reading, order, "symmetrical", "false");
}

static void mend_monitor(struct reading *reading, struct cib *cib, const char *resource, const char *interval)
{
	struct cib_element *mended = find_to_mend(reading, cib, resource);
	struct cib_element *operations = part_to_mend(reading, mended, "operations");
	struct cib_element *operation = cib_add(reading, operations, "op", 0);

	cib_set(reading, operation, "id", take_format(reading, "votesim-%s-monitor", resource));
	cib_set(reading, operation, "name", "monitor");
	cib_set(reading, operation, "interval", take_format(reading, "%ss", interval));
	if (cib_is_promotable(cib, mended))
		cib_set(reading, operation, "role", cib_promoted_role(cib));
}

void cib_apply_change(struct reading *reading, struct cib *cib, const char *mend)
{
	const char *name, *value;

	if (strcmp(mend, "fencing") == 0) {
		cib_add_fencing(reading, cib->root, first_of_two(cib));
	} else if (strncmp(mend, "clear ", 6) == 0) {
		clear_bans(reading, cib, mend + 6);
	} else if (strncmp(mend, "delay ", 6) == 0) {
		value = split_mend(reading, mend, mend + 6, &name);
		delay(reading, cib, name, value);
	} else if (strcmp(mend, "interleave") == 0) {
		interleave(reading, cib);
	} else if (strncmp(mend, "without ", 8) == 0) {
		cib_remove_with_references(cib, find_to_mend(reading, cib, mend + 8));
	} else if (strncmp(mend, "one-way ", 8) == 0) {
		one_way(reading, cib, mend + 8);
	} else if (strncmp(mend, "monitor ", 8) == 0) {
		value = split_mend(reading, mend, mend + 8, &name);
		mend_monitor(reading, cib, name, value);
	} else {
		value = split_mend(reading, mend, strncmp(mend, "property ", 9) == 0 ? mend + 9 : "", &name);
		set_option(reading, cib->root, name, value);
	}
}
