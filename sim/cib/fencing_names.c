/*
 * Pacemaker 3.0.2 calls the options stonith-enabled, stonith-watchdog-timeout and their like
 * fencing-enabled and so on. All versions know the old names: votesim, and the Pacemaker that
 * it starts, see these alone.
 */
#include <string.h>

#include "sim/cib/cib.h"
#include "sim/cib/element.h"
#include "sim/base/mistake.h"

#define OLD "stonith-"
#define NEW "fencing-"

static bool is_option(const struct cib_element *element)
{
	return cib_is(element, "nvpair") && element->parent != NULL &&
	       cib_is(element->parent, "cluster_property_set");
}

static struct cib_element *option(struct cib_element *root, const char *name)
{
	for (struct cib_element *at = root; at != NULL; at = cib_walk(at, root))
		if (is_option(at) && strcmp(cib_get(at, "name"), name) == 0)
			return at;
	return NULL;
}

bool cib_use_old_fencing_names(struct reading *reading, struct cib_element *root)
{
	bool were_new = false;

	for (struct cib_element *at = root; at != NULL; at = cib_walk(at, root)) {
		const char *name = cib_get(at, "name");
		struct cib_element *outdone;

		if (!is_option(at) || strncmp(name, NEW, strlen(NEW)) != 0)
			continue;
		name = take_format(reading, OLD "%s", name + strlen(NEW));
		while ((outdone = option(root, name)) != NULL) /* the new name goes before */
			cib_remove(outdone);
		cib_set(reading, at, "name", name);
		were_new = true;
	}
	return were_new;
}

const char *cib_user_spelling(struct reading *reading, const struct cib *cib, const char *words)
{
	const char *name = words == NULL || !cib->has_new_names ? NULL : strstr(words, OLD);

	if (name == NULL || (name > words && name[-1] != ' '))
		return words;
	return take_format(reading, "%.*s" NEW "%s", (int)(name - words), words, name + strlen(OLD));
}
