/* Which parameter is a password nobody can tell by its name, so only known ones keep their values. */
#include "sim/cib/redact.h"

#include <string.h>

/* What stand-ins read (sim/programs/agent); Pacemaker reads pcmk_*. */
static const char *const kept[] = {
	"active_value", "dampen",     "delay",   "host_list",       "inactive_value", "interface",
	"method",       "multiplier", "name",    "nodename",        "ping_maxfail",   "ping_targets",
	"plug",         "port",       "timeout", "votesim_primary",
};

static bool is_kept(const char *name)
{
	if (strncmp(name, "pcmk_", 5) == 0)
		return true;
	for (size_t i = 0; i < sizeof(kept) / sizeof(*kept); i++)
		if (strcmp(name, kept[i]) == 0)
			return true;
	return false;
}

static void empty(struct cib_element *element)
{
	for (struct cib_attribute *attribute = element->attributes; attribute != NULL; attribute = attribute->next)
		if (strcmp(attribute->name, "value") == 0)
			attribute->value = "";
}

void cib_redact(struct cib_element *root)
{
	for (struct cib_element *at = root; at != NULL; at = cib_walk(at, root)) {
		cib_unset(at, "description");
		if (cib_is(at, "recipient"))
			empty(at);
		else if (cib_is(at, "nvpair") && !is_kept(cib_get(at, "name")) &&
			 cib_is_within(at, "instance_attributes") && !cib_is_within(at, "nodes"))
			empty(at);
	}
}
