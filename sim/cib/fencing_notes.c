/* Whom fencing reaches, as far as the file tells. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

static bool is_device(const struct cib *cib, const struct cib_element *element)
{
	return cib_is(element, "primitive") && strcmp(cib_inherited(cib, element, "class"), "stonith") == 0;
}

/* Is the name one of the list's, or one that the map begins an entry with? */
static bool lists_host(const char *list, const char *name)
{
	size_t size = strlen(name);

	while (*(list += strspn(list, " ,;\t")) != '\0') {
		size_t entry = strcspn(list, " ,;\t:=");

		if (entry == size && memcmp(list, name, size) == 0)
			return true;
		list += strcspn(list, " ,;\t");
	}
	return false;
}

static bool has_list(const struct cib *cib, const struct cib_element *device)
{
	return cib_pair(cib, device, "instance_attributes", "pcmk_host_list") != NULL ||
	       cib_pair(cib, device, "instance_attributes", "pcmk_host_map") != NULL;
}

/* Devices that name their nodes; others say it when they are asked, as sbd does in truth. */
static bool names_nodes(const struct cib *cib, const struct cib_element *device)
{
	const char *type = cib_inherited(cib, device, "type");

	return strcmp(type, "external/sbd") == 0 || strcmp(type, "fence_sbd") == 0 || has_list(cib, device);
}

/* Devices that stand before others in a level, and cut nothing. */
static const struct {
	const char *type, *words;
} helpers[] = {
	{"fence_heuristics_ping", NULL},
	{"fence_kdump", "%s never succeeds here: no node writes a dump."},
	{"fence_ack_manual", "%s never succeeds here: nobody confirms that a node is off."},
	{"meatware", "%s never succeeds here: nobody confirms that a node is off."},
};

/* Its place in the table; -1: it is none. */
static int helper(const struct cib *cib, const struct cib_element *device)
{
	for (size_t i = 0; i < sizeof(helpers) / sizeof(*helpers); i++)
		if (strcmp(cib_inherited(cib, device, "type"), helpers[i].type) == 0)
			return (int)i;
	return -1;
}

static bool device_ends(const struct cib *cib, const struct cib_element *device, const char *node)
{
	if (helper(cib, device) >= 0)
		return false;
	return !has_list(cib, device) ||
	       lists_host(cib_value(cib, device, "instance_attributes", "pcmk_host_list"), node) ||
	       lists_host(cib_value(cib, device, "instance_attributes", "pcmk_host_map"), node);
}

/* Agents with which people try Pacemaker: each fencing succeeds, and nothing happens. */
static bool ends_in_words(const struct cib *cib, const struct cib_element *device)
{
	const char *type = cib_inherited(cib, device, "type");

	return strcmp(type, "fence_dummy") == 0 || strcmp(type, "null") == 0;
}

static const struct cib_element *next_device(const struct cib *cib, const struct cib_element *at)
{
	do
		at = cib_walk(at, cib->root);
	while (at != NULL && !is_device(cib, at));
	return at;
}

const char *cib_next_fence_device(const struct cib *cib, const char *device, const char *node)
{
	const struct cib_element *at = device ? cib_by_id(cib->root, device) : cib->root;

	while ((at = next_device(cib, at)) != NULL)
		if (device_ends(cib, at, node))
			return cib_get(at, "id");
	return NULL;
}

const char *cib_fence_device(const struct cib *cib, const char *node)
{
	return cib_next_fence_device(cib, NULL, node);
}

static void tell_node(struct reading *reading, struct cib *cib, const struct cib_element *node)
{
	const char *name = cib_get(node, "uname");

	if (cib_fence_device(cib, name) != NULL)
		return;
	cib_note(reading, cib,
		 (struct cib_note){
			 .kind = CIB_SETTING,
			 .code = "not-fenced",
			 .id = name,
			 .line = node->line,
			 .text = take_format(
				 reading,
				 "No fencing device ends %s: when it is out of reach, what ran there stays down.",
				 name)});
}

bool cib_is_fabric(const char *type)
{
	static const char *const types[] = {"fence_brocade", "fence_cisco_mds", "fence_ifmib",
					    "fence_mpath",   "fence_sanbox2",   "fence_scsi"};

	for (size_t i = 0; i < sizeof(types) / sizeof(*types); i++)
		if (strcmp(type, types[i]) == 0)
			return true;
	return false;
}

static void tell_device(struct reading *reading, struct cib *cib, const struct cib_element *device)
{
	const char *id = cib_get(device, "id");
	int which = helper(cib, device);

	if (cib_is_fabric(cib_inherited(cib, device, "type")))
		cib_note(
			reading, cib,
			(struct cib_note){.kind = CIB_CHANGED,
					  .code = "fabric-fencing",
					  .id = id,
					  .line = device->line,
					  .text = take_format(reading,
							      "%s turns no node off: it takes its storage away. What "
							      "needs that dies there; addresses and the rest go on.",
							      id)});
	if (ends_in_words(cib, device))
		cib_note(reading, cib,
			 (struct cib_note){.kind = CIB_SETTING,
					   .code = "fencing-for-tests",
					   .id = id,
					   .line = device->line,
					   .text = take_format(
						   reading,
						   "%s says that a node is off, and turns none off: %s is for tests. "
						   "Services can run on both sides. Put a real device in its place.",
						   id, cib_inherited(cib, device, "type"))});
	if (which >= 0 && helpers[which].words != NULL)
		cib_note(reading, cib,
			 (struct cib_note){.kind = CIB_NOT_SIMULATED,
					   .code = "device-helper",
					   .id = id,
					   .line = device->line,
					   .text = take_format(reading, helpers[which].words, id)});
	if (which < 0 && !names_nodes(cib, device))
		cib_note(reading, cib,
			 (struct cib_note){.kind = CIB_CHANGED,
					   .code = "device-nodes",
					   .id = id,
					   .line = device->line,
					   .text = take_format(reading,
							       "%s has no list of nodes (pcmk_host_list): here it "
							       "knows them by their names.",
							       id)});
}

/* Pacemaker takes one such device, of this name; at any other its fencer aborts, whether fencing is on or not. */
static void tell_watchdogs(struct reading *reading, struct cib *cib, bool has_timeout)
{
	for (const struct cib_element *device = next_device(cib, cib->root); device;
	     device = next_device(cib, device)) {
		const char *id = cib_get(device, "id"), *word = cib_shell_word(reading, id);

		if (strcmp(cib_inherited(cib, device, "type"), "fence_watchdog") != 0 ||
		    (has_timeout && strcmp(id, "watchdog") == 0))
			continue;
		cib_note(reading, cib,
			 (struct cib_note){
				 .kind = CIB_SETTING,
				 .code = "fence-watchdog",
				 .id = id,
				 .line = device->line,
				 .text = take_format(reading,
						     "%s makes the fencer of Pacemaker 2.1.5 and 3.0.0 end again and "
						     "again: a fence_watchdog must be called watchdog, and needs "
						     "stonith-watchdog-timeout. With that option the watchdog works "
						     "without any device. The page without it: --try 'without %s'",
						     id, id),
				 .pcs = take_format(reading, "pcs stonith delete %s", word),
				 .crmsh = take_format(reading, "crm configure delete %s", word)});
	}
}

void cib_note_fencing(struct reading *reading, struct cib *cib)
{
	const struct cib_element *enabled = cib_property(cib, "stonith-enabled");
	const struct cib_element *watchdog = cib_property(cib, "stonith-watchdog-timeout");
	const struct cib_element *nodes = cib_child(cib_child(cib->root, "configuration"), "nodes");

	tell_watchdogs(reading, cib, watchdog != NULL && cib_number(cib_get(watchdog, "value"), 0) != 0);
	if (enabled != NULL && cib_is_false(cib_get(enabled, "value")))
		return;
	if (watchdog != NULL && cib_number(cib_get(watchdog, "value"), 0) != 0)
		return;
	if (next_device(cib, cib->root) == NULL) {
		cib_note(reading, cib,
			 (struct cib_note){.kind = CIB_SETTING,
					   .code = "no-fencing-device",
					   .id = "",
					   .text = "Fencing is on and there is no fencing device: Pacemaker starts "
						   "no resource."});
		return;
	}
	for (const struct cib_element *node = nodes->first; node != NULL; node = node->next)
		tell_node(reading, cib, node);
	for (const struct cib_element *device = next_device(cib, cib->root); device;
	     device = next_device(cib, device))
		tell_device(reading, cib, device);
}
