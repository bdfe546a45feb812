/* Resources that need a container engine, systemd or init scripts become OCF agents, which the stand-in can be. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

/* ---- bundles ---- */

static const char *attribute(const struct cib_element *engine, const char *name, const char *older,
			     const char *otherwise)
{
	const char *value = engine == NULL ? "" : cib_get(engine, name);

	if (*value == '\0' && older != NULL && engine != NULL)
		value = cib_get(engine, older);
	return *value == '\0' ? otherwise : value;
}

/* docker, podman, rkt: with the number of containers. */
static struct cib_element *engine_of(const struct cib_element *bundle)
{
	struct cib_element *engine = bundle->first;

	while (engine != NULL && !cib_has(engine, "image"))
		engine = engine->next;
	return engine;
}

/* A clone has its settings first, then what it runs. */
static void lay_out_clone(struct reading *reading, struct cib_element *clone, struct cib_element *primitive)
{
	struct cib_element *next;

	if (primitive == NULL) {
		primitive = cib_add(reading, clone, "primitive", clone->line);
		cib_set(reading, primitive, "id", take_format(reading, "%s-container", cib_get(clone, "id")));
		cib_set(reading, primitive, "class", "ocf");
		cib_set(reading, primitive, "provider", "bundle");
		cib_set(reading, primitive, "type", "container");
	}
	for (struct cib_element *at = clone->first; at != NULL; at = next) {
		next = at->next;
		if (at != primitive && !cib_is(at, "meta_attributes"))
			cib_remove(at);
	}
	cib_move(primitive, clone);
}

static void change_bundle(struct reading *reading, struct cib *cib, struct cib_element *bundle)
{
	struct cib_element *primitive = cib_child(bundle, "primitive"), *engine = engine_of(bundle);
	struct cib_element *network = cib_child(bundle, "network");
	const char *promoted = attribute(engine, "promoted-max", "masters", "0"), *id = cib_get(bundle, "id");
	const char *replicas = attribute(engine, "replicas", NULL, strcmp(promoted, "0") == 0 ? "1" : promoted);
	const char *per_host = attribute(engine, "replicas-per-host", NULL, "1");
	bool own_address = network != NULL && cib_has(network, "ip-range-start");

	cib_note(
		reading, cib,
		(struct cib_note){.kind = CIB_CHANGED,
				  .code = "bundle",
				  .id = id,
				  .line = bundle->line,
				  .text = take_format(reading, "The bundle %s runs as a clone of %s%s.", id, replicas,
						      own_address ? ", without addresses of its own" : "")});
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
	/* lay_out_clone() has put the primitive last; sets that were made now stand behind it. */
	cib_move(cib_child(bundle, "primitive"), bundle);
}

/* ---- units and scripts ---- */

static bool is_foreign_class(const char *class)
{
	static const char *const classes[] = {"systemd", "lsb", "service", "upstart", "nagios", "heartbeat"};

	for (size_t i = 0; i < sizeof(classes) / sizeof(*classes); i++)
		if (strcmp(class, classes[i]) == 0)
			return true;
	return false;
}

static void change_class(struct reading *reading, struct cib *cib, struct cib_element *element)
{
	const char *class = cib_get(element, "class"), *id = cib_get(element, "id");

	if (!is_foreign_class(class))
		return;
	if (cib_is(element, "primitive"))
		cib_note(reading, cib,
			 (struct cib_note){.kind = CIB_CHANGED,
					   .code = "class",
					   .id = id,
					   .line = element->line,
					   .text = take_format(reading, "%s (%s:%s) runs as an OCF agent.", id, class,
							       cib_get(element, "type"))});
	cib_set(reading, element, "provider", class);
	cib_set(reading, element, "class", "ocf");
}

/* Pacemaker's scheduler ends by a failed assertion when it meets this outside of a bundle. */
static bool is_for_bundles(const struct cib_element *element)
{
	return cib_is(element, "nvpair") && strcmp(cib_get(element, "name"), "container-attribute-target") == 0;
}

void cib_convert_resources(struct reading *reading, struct cib *cib)
{
	struct cib_element *next;

	for (struct cib_element *at = cib->root; at != NULL; at = next) {
		if (cib_is(at, "bundle"))
			change_bundle(reading, cib, at);
		if (cib_has(at, "class"))
			change_class(reading, cib, at);
		next = cib_walk(at, cib->root);
		if (is_for_bundles(at))
			cib_remove(at);
	}
}
