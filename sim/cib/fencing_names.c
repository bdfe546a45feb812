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

static void remove_property(struct cib_element *root, const char *name)
{
	EACH_ELEMENT(at, root, "nvpair")
		if (cib_is(at->parent, "cluster_property_set") && strcmp(cib_get(at, "name"), name) == 0)
			cib_remove(at);
}

bool cib_use_old_fencing_names(struct reading *reading, struct cib_element *root)
{
	bool renamed = false;

	EACH_ELEMENT(at, root, "nvpair") {
		const char *name = cib_get(at, "name");

		if (!cib_is(at->parent, "cluster_property_set") || strncmp(name, NEW, strlen(NEW)) != 0)
			continue;
		name = take_format(reading, OLD "%s", name + strlen(NEW));
		remove_property(root, name); /* the new name takes precedence */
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
