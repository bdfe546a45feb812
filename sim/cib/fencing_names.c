/*
 * Pacemaker 3.0.2 renamed stonith-enabled, stonith-watchdog-timeout and related properties to fencing-*. All versions
 * accept the old names, so votesim uses only those, internally and in the CIB that it gives to Pacemaker.
 */
#include <string.h>

#include "sim/cib/cib.h"
#include "sim/cib/element.h"
#include "sim/base/mistake.h"

#define OLD "stonith-"
#define NEW "fencing-"

static bool is_property(const struct cib_element *element)
{
	return cib_is(element, "nvpair") && element->parent != NULL &&
	       cib_is(element->parent, "cluster_property_set");
}

static struct cib_element *find_property(struct cib_element *root, const char *name)
{
	for (struct cib_element *at = root; at != NULL; at = cib_walk(at, root))
		if (is_property(at) && strcmp(cib_get(at, "name"), name) == 0)
			return at;
	return NULL;
}

bool cib_use_old_fencing_names(struct reading *reading, struct cib_element *root)
{
	bool renamed = false;

	for (struct cib_element *at = root; at != NULL; at = cib_walk(at, root)) {
		const char *name = cib_get(at, "name");
		struct cib_element *overridden;

		if (!is_property(at) || strncmp(name, NEW, strlen(NEW)) != 0)
			continue;
		name = take_format(reading, OLD "%s", name + strlen(NEW));
		while ((overridden = find_property(root, name)) != NULL) /* the new name takes precedence */
			cib_remove(overridden);
		cib_set(reading, at, "name", name);
		renamed = true;
	}
	return renamed;
}

const char *cib_user_spelling(struct reading *reading, const struct cib *cib, const char *text)
{
	const char *name = text == NULL || !cib->has_new_names ? NULL : strstr(text, OLD);

	if (name == NULL || (name > text && name[-1] != ' '))
		return text;
	return take_format(reading, "%.*s" NEW "%s", (int)(name - text), text, name + strlen(OLD));
}
