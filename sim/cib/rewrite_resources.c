/* Converts bundles, systemd units and init scripts to OCF resources, which the stub agent can run. */
#include <string.h>

#include "sim/base/text.h"
#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

/* ---- bundles ---- */

static const char *engine_attribute(const struct cib_element *engine, const char *name, const char *legacy_name,
				    const char *fallback)
{
	const char *value = engine == NULL ? "" : cib_get(engine, name);

	if (*value == '\0' && legacy_name != NULL && engine != NULL)
		value = cib_get(engine, legacy_name);
	return *value == '\0' ? fallback : value;
}

/* The <docker>, <podman> or <rkt> element, which has the replica count. */
static struct cib_element *engine_of(const struct cib_element *bundle)
{
	struct cib_element *engine = bundle->first;

	while (engine != NULL && !cib_has(engine, "image"))
		engine = engine->next;
	return engine;
}

/* Keeps only the meta-attributes, followed by the primitive, as the schema of a clone requires. */
static void lay_out_clone(struct reading *reading, struct cib_element *clone, struct cib_element *primitive)
{
	if (primitive == NULL) {
		primitive = cib_add(reading, clone, "primitive", clone->line);
		cib_set(reading, primitive, "id", take_format(reading, "%s-container", cib_get(clone, "id")));
		cib_set(reading, primitive, "class", "ocf");
		cib_set(reading, primitive, "provider", "bundle");
		cib_set(reading, primitive, "type", "container");
	}
	for (struct cib_element *at = clone->first; at != NULL; at = at->next)
		if (at != primitive && !cib_is(at, "meta_attributes"))
			cib_remove(at);
	cib_move(primitive, clone);
}

static void convert_bundle(struct reading *reading, struct cib *cib, struct cib_element *bundle)
{
	struct cib_element *primitive = cib_child(bundle, "primitive"), *engine = engine_of(bundle);
	struct cib_element *network = cib_child(bundle, "network");
	const char *promoted = engine_attribute(engine, "promoted-max", "masters", "0"), *id = cib_get(bundle, "id");
	const char *replicas =
		engine_attribute(engine, "replicas", NULL, strcmp(promoted, "0") == 0 ? "1" : promoted);
	const char *per_host = engine_attribute(engine, "replicas-per-host", NULL, "1");
	bool own_address = network != NULL && cib_has(network, "ip-range-start");

	cib_note(reading, cib, CIB_CHANGED, "bundle", id, bundle->line,
		 "Bundle %s runs as a clone with clone-max=%s%s.", id, replicas,
		 own_address ? ", without its IP addresses" : "");
	bundle->name = "clone";
	lay_out_clone(reading, bundle, primitive);
	cib_set_pair(reading, bundle, "meta_attributes", "clone-max", replicas);
	cib_set_pair(reading, bundle, "meta_attributes", "clone-node-max", per_host);
	if (strcmp(per_host, "1") != 0)
		cib_set_pair(reading, bundle, "meta_attributes", "globally-unique", "true");
	if (strcmp(promoted, "0") != 0) {
		cib_set_pair(reading, bundle, "meta_attributes", "promotable", "true");
		cib_set_pair(reading, bundle, "meta_attributes", "promoted-max", promoted);
	}
	/* cib_set_pair() may have added a set after the primitive. */
	cib_move(cib_child(bundle, "primitive"), bundle);
}

/* ---- units and scripts ---- */

static bool is_non_ocf_class(const char *class)
{
	static const char *const classes[] = {"systemd", "lsb", "service", "upstart", "nagios", "heartbeat", NULL};

	return text_is_in(class, classes);
}

static void convert_class(struct reading *reading, struct cib *cib, struct cib_element *element)
{
	const char *class = cib_get(element, "class"), *id = cib_get(element, "id");

	if (!is_non_ocf_class(class))
		return;
	if (cib_is(element, "primitive"))
		cib_note(reading, cib, CIB_CHANGED, "class", id, element->line,
			 "%s (%s:%s) is simulated as an OCF resource.", id, class, cib_get(element, "type"));
	cib_set(reading, element, "provider", class);
	cib_set(reading, element, "class", "ocf");
}

/* Outside a bundle, this attribute aborts Pacemaker's scheduler. */
static bool is_bundle_only(const struct cib_element *element)
{
	return cib_is(element, "nvpair") && strcmp(cib_get(element, "name"), "container-attribute-target") == 0;
}

void cib_convert_resources(struct reading *reading, struct cib *cib)
{
	for (struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		if (cib_is(at, "bundle"))
			convert_bundle(reading, cib, at);
		if (cib_has(at, "class"))
			convert_class(reading, cib, at);
		if (is_bundle_only(at))
			cib_remove(at);
	}
}
