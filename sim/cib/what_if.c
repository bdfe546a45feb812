#include "sim/cib/what_if.h"

#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

static void set_property(struct reading *reading, struct cib_element *root, const char *name, const char *value)
{
	struct cib_element *config =
		cib_ensure_child(reading, cib_ensure_child(reading, root, "configuration"), "crm_config");

	if (cib_child(config, "cluster_property_set") == NULL)
		cib_set(reading, cib_add(reading, config, "cluster_property_set", 0), "id", "votesim-properties");
	EACH_ELEMENT(pair, config, "nvpair")
		if (strcmp(cib_get(pair, "name"), name) == 0)
			cib_set(reading, pair, "value", value);
	cib_set_pair(reading, config, "cluster_property_set", name, value);
}

/* In an opt-in cluster (symmetric-cluster=false), a fencing device needs location constraints too. */
static void allow_on_all_nodes(struct reading *reading, struct cib_element *root, const char *resource)
{
	struct cib_element *configuration = cib_ensure_child(reading, root, "configuration");
	struct cib_element *constraints = cib_ensure_child(reading, configuration, "constraints");
	const struct cib_element *nodes = cib_ensure_child(reading, configuration, "nodes"), *at = root;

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

	set_property(reading, root, "stonith-enabled", "true");
	device = cib_add(reading,
			 cib_ensure_child(reading, cib_ensure_child(reading, root, "configuration"), "resources"),
			 "primitive", 0);
	cib_set(reading, device, "id", "votesim-fencing");
	cib_set(reading, device, "class", "stonith");
	cib_set(reading, device, "type", CIB_STUB_FENCE_AGENT);
	/* Without a delay, two nodes would fence each other at the same time. */
	if (first != NULL)
		cib_set_pair(reading, device, "instance_attributes", "pcmk_delay_base",
			     take_format(reading, "%s:5s", first));
	monitor = cib_add(reading, cib_add(reading, device, "operations", 0), "op", 0);
	allow_on_all_nodes(reading, root, "votesim-fencing");
	cib_set(reading, monitor, "id", "votesim-fencing-monitor");
	cib_set(reading, monitor, "name", "monitor");
	cib_set(reading, monitor, "interval", "60s");
}

static const char *first_of_two(const struct cib *cib)
{
	const struct cib_element *first = cib_first_in(cib, "nodes");

	return first != NULL && first->next != NULL && first->next->next == NULL ? cib_get(first, "uname") : NULL;
}

/* Splits "NAME=VALUE": returns the value and sets *name. */
static const char *parse_assignment(struct reading *reading, const char *change, const char *text, const char **name)
{
	const char *equal = strchr(text, '=');

	if (equal == NULL || equal == text || equal[1] == '\0')
		mistake(reading, (struct position){0, 0}, "expected a change to try, such as %s, got %s",
			CIB_CHANGES_USAGE, quoted(reading, change, strlen(change)));
	*name = take_text(reading, text, (size_t)(equal - text));
	return equal + 1;
}

static void clear_bans(struct reading *reading, struct cib *cib, const char *resource)
{
	bool found = false;

	EACH_ELEMENT(at, cib->root, "rsc_location") {
		if (strncmp(cib_get(at, "id"), "cli-", 4) != 0 || strcmp(cib_get(at, "rsc"), resource) != 0)
			continue;
		cib_remove(at);
		found = true;
	}
	if (!found)
		mistake(reading, (struct position){0, 0},
			"clear %s: no \"move\" or \"ban\" has left a constraint for it",
			quoted(reading, resource, strlen(resource)));
}

/* Sets the delay on every fencing device. */
static void set_fencing_delay(struct reading *reading, struct cib *cib, const char *node, const char *seconds)
{
	const struct cib_element *delay_max;
	bool found = false;

	EACH_ELEMENT(at, cib->root, "primitive") {
		if (!cib_is_fence_device(cib, at))
			continue;
		cib_set_pair(reading, at, "instance_attributes", "pcmk_delay_base",
			     take_format(reading, "%s:%ss", node, seconds));
		delay_max = cib_pair(cib, at, "instance_attributes", "pcmk_delay_max");
		if (delay_max != NULL) /* a random delay could cancel the node's head start */
			cib_remove((struct cib_element *)(uintptr_t)delay_max);
		found = true;
	}
	if (!found)
		mistake(reading, (struct position){0, 0},
			"delay %s: there is no fencing device; add one with --try fencing",
			quoted(reading, node, strlen(node)));
}

static void interleave_clones(struct reading *reading, const struct cib *cib)
{
	for (struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is(at, "clone") || cib_is(at, "master"))
			cib_set_pair(reading, at, "meta_attributes", "interleave", "true");
}

static struct cib_element *require_resource(struct reading *reading, const struct cib *cib, const char *id)
{
	struct cib_element *resource = cib_by_id(cib_section(cib, "resources"), id);

	if (resource == NULL)
		mistake(reading, (struct position){0, 0}, "there is no resource %s", quoted(reading, id, strlen(id)));
	return resource;
}

static void make_asymmetrical(struct reading *reading, const struct cib *cib, const char *id)
{
	struct cib_element *order = cib_by_id(cib->root, id);

	if (order == NULL || !cib_is(order, "rsc_order"))
		mistake(reading, (struct position){0, 0}, "there is no ordering constraint %s",
			quoted(reading, id, strlen(id)));
	cib_set(reading, order, "symmetrical", "false");
}

static void end_standby(struct reading *reading, const struct cib *cib, const char *name)
{
	bool found = false;

	EACH_ELEMENT(at, cib->root, "nvpair")
		if (strcmp(cib_get(at, "name"), "standby") == 0 && cib_is_true(cib_get(at, "value")) &&
		    strcmp(cib_get(at->parent->parent, "uname"), name) == 0) {
			cib_set(reading, at, "value", "off");
			found = true;
		}
	if (!found)
		mistake(reading, (struct position){0, 0}, "the nodes section has no node %s in standby",
			quoted(reading, name, strlen(name)));
}

static void add_monitor(struct reading *reading, struct cib *cib, const char *resource, const char *interval)
{
	struct cib_element *primitive = require_resource(reading, cib, resource);
	struct cib_element *operations = cib_ensure_child(reading, primitive, "operations");
	struct cib_element *operation = cib_add(reading, operations, "op", 0);

	cib_set(reading, operation, "id", take_format(reading, "votesim-%s-monitor", resource));
	cib_set(reading, operation, "name", "monitor");
	cib_set(reading, operation, "interval", take_format(reading, "%ss", interval));
	if (cib_is_promotable(cib, primitive))
		cib_set(reading, operation, "role", cib_promoted_role(cib));
}

void cib_apply_change(struct reading *reading, struct cib *cib, const char *change)
{
	const char *name, *value;

	if (strcmp(change, "fencing") == 0) {
		cib_add_fencing(reading, cib->root, first_of_two(cib));
	} else if (strncmp(change, "clear ", 6) == 0) {
		clear_bans(reading, cib, change + 6);
	} else if (strncmp(change, "delay ", 6) == 0) {
		value = parse_assignment(reading, change, change + 6, &name);
		set_fencing_delay(reading, cib, name, value);
	} else if (strcmp(change, "interleave") == 0) {
		interleave_clones(reading, cib);
	} else if (strncmp(change, "without ", 8) == 0) {
		cib_remove_with_references(cib, require_resource(reading, cib, change + 8));
	} else if (strncmp(change, "one-way ", 8) == 0) {
		make_asymmetrical(reading, cib, change + 8);
	} else if (strncmp(change, "unstandby ", 10) == 0) {
		end_standby(reading, cib, change + 10);
	} else if (strncmp(change, "monitor ", 8) == 0) {
		value = parse_assignment(reading, change, change + 8, &name);
		add_monitor(reading, cib, name, value);
	} else {
		value = parse_assignment(reading, change, strncmp(change, "property ", 9) == 0 ? change + 9 : "",
					 &name);
		set_property(reading, cib->root, name, value);
		(void)cib_use_old_fencing_names(reading, cib->root);
	}
}
