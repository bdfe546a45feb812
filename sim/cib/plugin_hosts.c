/* The legacy plugins of cluster-glue name their targets in a parameter of their own, and list only these. */
#include <stdcountof.h>
#include <string.h>

#include "sim/cib/cib_values.h"

static const struct {
	const char *type, *parameter;
} plugins[] = {
	{"external/hetzner", "hostname"}, {"external/ibmrsa", "hostname"}, {"external/ipmi", "hostname"},
	{"external/libvirt", "hostlist"}, {"external/riloe", "hostlist"},  {"external/ssh", "hostlist"},
	{"external/xen0", "hostlist"},
};

/* "alfa:vm1,bravo" becomes "alfa bravo". */
static const char *host_names(struct reading *reading, const char *list)
{
	const char *names = "";

	for (; *(list += strspn(list, " ,\t")) != '\0'; list += strcspn(list, " ,\t"))
		names = take_format(reading, "%s%s%.*s", names, *names ? " " : "", (int)strcspn(list, " ,\t:"), list);
	return names;
}

static void list_hosts(struct reading *reading, const struct cib *cib, struct cib_element *device,
		       const char *parameter)
{
	const char *names = host_names(reading, cib_value(cib, device, "instance_attributes", parameter));

	if (*names != '\0' && cib_pair(cib, device, "instance_attributes", "pcmk_host_list") == NULL &&
	    cib_pair(cib, device, "instance_attributes", "pcmk_host_map") == NULL)
		cib_set_pair(reading, device, "instance_attributes", "pcmk_host_list", names);
}

void cib_list_plugin_hosts(struct reading *reading, struct cib *cib)
{
	EACH_ELEMENT(at, cib->root, "primitive")
		for (size_t i = 0; i < countof(plugins); i++)
			if (strcmp(cib_inherited(cib, at, "type"), plugins[i].type) == 0)
				list_hosts(reading, cib, at, plugins[i].parameter);
}
