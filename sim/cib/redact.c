/* A parameter's name does not reveal whether it is a password, so only known parameters keep their values. */
#include "sim/cib/element.h"

#include <string.h>

#include "sim/base/text.h"
/* The parameters that the stub agent reads (sim/programs/agent). Pacemaker itself reads pcmk_* and action. */
static const char *const kept[] = {
	"action",       "active_value", "dampen",     "delay",   "host_list",       "inactive_value",
	"interface",    "method",       "multiplier", "name",    "nodename",        "ping_maxfail",
	"ping_targets", "plug",         "port",       "timeout", "votesim_primary", NULL,
};

static bool is_kept(const char *name)
{
	return strncmp(name, "pcmk_", 5) == 0 || text_is_in(name, kept);
}

static void blank_value(struct cib_element *element)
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
			blank_value(at);
		else if (cib_is(at, "nvpair") && !is_kept(cib_get(at, "name")) &&
			 cib_is_within(at, "instance_attributes") && !cib_is_within(at, "nodes"))
			blank_value(at);
	}
}
