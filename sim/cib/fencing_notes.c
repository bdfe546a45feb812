/* Works out from the CIB which nodes can be fenced, and notes gaps and special devices. */
#include <stdcountof.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text.h"
#include "sim/cib/cib_values.h"
#include "sim/cib/fence_devices.h"
#include "sim/cib/location_rules.h"
#include "sim/cib/rewrite.h"

bool cib_is_fence_device(const struct cib *cib, const struct cib_element *element)
{
	return cib_is(element, "primitive") && strcmp(cib_inherited(cib, element, "class"), "stonith") == 0;
}

/* Whether the name is an entry of a pcmk_host_list, or a key of a pcmk_host_map. */
static bool lists_host(const char *list, const char *name)
{
	size_t size = strlen(name);

	while (*(list += strspn(list, " ,;\t")) != '\0') {
		size_t entry = strcspn(list, " ,;\t:=");

		if (entry == size && strncasecmp(list, name, size) == 0)
			return true;
		list += strcspn(list, " ,;\t");
	}
	return false;
}

/* Pacemaker 2.1.5 also takes the values of a pcmk_host_map for nodes, in any case, and does not translate those. */
static bool maps_to_host(const char *map, const char *name)
{
	while (*(map += strcspn(map, ":=")) != '\0')
		if (strcspn(++map, " ;\t") == strlen(name) && strncasecmp(map, name, strlen(name)) == 0)
			return true;
	return false;
}

static bool has_host_list(const struct cib *cib, const struct cib_element *device)
{
	const char *check = cib_value(cib, device, "instance_attributes", "pcmk_host_check");

	if (*check != '\0' && strcmp(check, "static-list") != 0)
		return false;
	return cib_pair(cib, device, "instance_attributes", "pcmk_host_list") != NULL ||
	       cib_pair(cib, device, "instance_attributes", "pcmk_host_map") != NULL;
}

/* Whether the targets are certain: the device has a host list, or is sbd, whose disk lists all nodes. */
static bool knows_its_targets(const struct cib *cib, const struct cib_element *device)
{
	const char *type = cib_inherited(cib, device, "type");

	return strcmp(type, "external/sbd") == 0 || strcmp(type, "fence_sbd") == 0 ||
	       strcmp(type, "fence_watchdog") == 0 || has_host_list(cib, device);
}

/* Agents that precede a real device in a fencing level, and do not cut power themselves. */
static const struct {
	const char *type, *text;
	const char *condition; /* for its success; NULL: it succeeds on a healthy node */
} helpers[] = {
	{"fence_heuristics_ping", NULL, NULL},
	{"fence_kdump", "%s never succeeds in the simulation: no node writes a crash dump.",
	 "while the node writes a crash dump"},
	{"fence_ack_manual", "%s never succeeds in the simulation: no administrator confirms that the node is off.",
	 "when an administrator confirms it"},
	{"meatware", "%s never succeeds in the simulation: no administrator confirms that the node is off.",
	 "when an administrator confirms it"},
};

/* The device's index in helpers[], or -1. */
static int helper_index(const struct cib *cib, const struct cib_element *device)
{
	for (size_t i = 0; i < countof(helpers); i++)
		if (strcmp(cib_inherited(cib, device, "type"), helpers[i].type) == 0)
			return (int)i;
	return -1;
}

static bool names_target(const struct cib *cib, const struct cib_element *device, const char *node)
{
	return !has_host_list(cib, device) ||
	       lists_host(cib_value(cib, device, "instance_attributes", "pcmk_host_list"), node) ||
	       lists_host(cib_value(cib, device, "instance_attributes", "pcmk_host_map"), node);
}

static bool has_target(const struct cib *cib, const struct cib_element *device, const char *node)
{
	return names_target(cib, device, node) ||
	       maps_to_host(cib_value(cib, device, "instance_attributes", "pcmk_host_map"), node);
}

/* Test agents: fencing always succeeds and has no effect. */
static bool is_dummy(const struct cib *cib, const struct cib_element *device)
{
	const char *type = cib_inherited(cib, device, "type");

	return strcmp(type, "fence_dummy") == 0 || strcmp(type, "null") == 0;
}

static const struct cib_element *next_device(const struct cib *cib, const struct cib_element *at)
{
	do
		at = cib_walk(at, cib->root);
	while (at != NULL && !cib_is_fence_device(cib, at));
	return at;
}

const char *cib_next_fence_device(const struct cib *cib, const char *device, const char *node)
{
	const struct cib_element *at = device ? cib_by_id(cib->root, device) : cib->root;

	while ((at = next_device(cib, at)) != NULL)
		if (helper_index(cib, at) < 0 && has_target(cib, at, node))
			return cib_get(at, "id");
	return NULL;
}

const char *cib_fence_device(const struct cib *cib, const char *node)
{
	return cib_next_fence_device(cib, NULL, node);
}

/* ---- why a node cannot be fenced: each function returns sentences, or NULL if it can ---- */

#define NOT_LISTED "A device needs the node's exact name in its pcmk_host_list or pcmk_host_map."

/* The entry of a host list or map that differs from the name only in a domain, or NULL. */
static const char *find_similar_host(struct reading *reading, const char *list, const char *name)
{
	size_t name_size = strlen(name);

	while (*(list += strspn(list, " ,;\t")) != '\0') {
		size_t size = strcspn(list, " ,;\t:="), shared = size < name_size ? size : name_size;

		if (size != name_size && strncasecmp(list, name, shared) == 0 &&
		    (size < name_size ? name : list)[shared] == '.')
			return take_text(reading, list, size);
		list += strcspn(list, " ,;\t");
	}
	return NULL;
}

/* Sentences on a device that lists the node with or without a domain, or NULL. */
static const char *describe_similar_host(struct reading *reading, const struct cib *cib,
					 const struct cib_element *device, const char *node)
{
	static const char *const lists[] = {"pcmk_host_list", "pcmk_host_map"};

	for (size_t i = 0; i < countof(lists); i++) {
		const char *host =
			find_similar_host(reading, cib_value(cib, device, "instance_attributes", lists[i]), node);

		if (host != NULL)
			return take_format(reading, "%s lists %s, while the node's name is %s. " NOT_LISTED,
					   cib_get(device, "id"), host, node);
	}
	return NULL;
}

/* A node cannot use a device that it may not run. */
static const char *why_unusable(struct reading *reading, const struct cib *cib, const struct cib_element *device,
				const struct cib_element *target)
{
	struct location_query query = {.reading = reading, .cib = cib, .node = cib_first_in(cib, "nodes")};
	const char *id = cib_get(device, "id"), *why = NULL;

	for (; query.node != NULL; query.node = query.node->next) {
		const struct cib_element *ban = cib_first_in(cib, "constraints");
		const char *name = cib_get(query.node, "uname");

		if (query.node == target)
			continue;
		while (ban != NULL && (!location_bans(&query, ban, device) || cib_is_temporary(cib, ban)))
			ban = ban->next;
		if (ban != NULL)
			why = take_format(
				reading,
				"%s may run on no other node, so none can use it: the constraint %s bans it from %s.",
				id, cib_get(ban, "id"), name);
		else if (location_is_missing(&query, device))
			why = take_format(
				reading,
				"%s may run on no other node, so none can use it: symmetric-cluster is false and no "
				"constraint allows it on %s.",
				id, name);
		else
			return NULL;
	}
	return why;
}

/* Pacemaker adds its own delays to the timeout, but knows nothing of the agent's. */
static const char *why_too_slow(struct reading *reading, const struct cib *cib, const struct cib_element *device)
{
	const char *name = strcasestr(cib_property_value(cib, "stonith-action"), "off") == NULL
				   ? "pcmk_reboot_timeout"
				   : "pcmk_off_timeout";
	const struct cib_element *timeout = cib_pair(cib, device, "instance_attributes", name);
	uint32_t delay_ms = cib_time_ms(cib_value(cib, device, "instance_attributes", "delay")), timeout_ms;

	if (timeout == NULL) {
		name = "stonith-timeout";
		timeout = cib_property(cib, name);
	}
	timeout_ms = timeout == NULL ? CIB_FENCING_TIMEOUT_MS : cib_time_ms(cib_get(timeout, "value"));
	if (timeout_ms == 0 || delay_ms <= timeout_ms)
		return NULL;
	return take_format(reading, "%s times out: its delay of %u s exceeds %s (%u s).", cib_get(device, "id"),
			   delay_ms / 1000, name, timeout_ms / 1000);
}

static const char *why_device_fails(struct reading *reading, const struct cib *cib, const struct cib_element *device,
				    const struct cib_element *node)
{
	const char *id = cib_get(device, "id"), *too_slow = why_too_slow(reading, cib, device);
	int index = helper_index(cib, device);

	if (!has_target(cib, device, cib_get(node, "uname"))) {
		const char *similar = describe_similar_host(reading, cib, device, cib_get(node, "uname"));

		return similar != NULL ? similar : take_format(reading, "%s does not list it. " NOT_LISTED, id);
	}
	if (index >= 0 && helpers[index].condition != NULL)
		return take_format(reading,
				   "%s succeeds only %s. It needs a fencing level of its own, followed by a level "
				   "that cuts the power.",
				   id, helpers[index].condition);
	return too_slow != NULL ? too_slow : why_unusable(reading, cib, device, node);
}

static bool is_level_of(const struct cib *cib, const struct cib_element *level, const struct cib_element *node)
{
	const char *name = cib_get(node, "uname");

	if (cib_has(level, "target-pattern"))
		return cib_matches_pattern(cib_get(level, "target-pattern"), name);
	if (cib_has(level, "target-attribute"))
		return strcmp(cib_value(cib, node, "instance_attributes", cib_get(level, "target-attribute")),
			      cib_get(level, "target-value")) == 0;
	return strcasecmp(cib_get(level, "target"), name) == 0;
}

static const char *why_level_fails(struct reading *reading, const struct cib *cib, const struct cib_element *level,
				   const struct cib_element *node)
{
	const char *list = cib_get(level, "devices"), *why = NULL;

	while (why == NULL && *(list += strspn(list, ", ")) != '\0') {
		const char *id = take_text(reading, list, strcspn(list, ", "));
		const struct cib_element *device = cib_by_id(cib->root, id);

		why = device == NULL ? take_format(reading, "%s does not exist.", id)
				     : why_device_fails(reading, cib, device, node);
		list += strlen(id);
	}
	return why == NULL ? NULL
			   : take_format(reading, "Every device of fencing level %s must succeed, but %s",
					 cib_get(level, "index"), why);
}

/* A fence_watchdog device limits watchdog fencing to the nodes that it lists. */
static bool has_watchdog_fencing(const struct cib *cib, const struct cib_element *node)
{
	for (const struct cib_element *at = next_device(cib, cib->root); at != NULL; at = next_device(cib, at))
		if (strcmp(cib_inherited(cib, at, "type"), "fence_watchdog") == 0)
			return has_target(cib, at, cib_get(node, "uname"));
	return true;
}

static const char *why_not_fenced(struct reading *reading, const struct cib *cib, const struct cib_element *node)
{
	const char *why = NULL;

	for (const struct cib_element *level = cib_first_in(cib, "fencing-topology"); level; level = level->next)
		if (is_level_of(cib, level, node) && (why = why_level_fails(reading, cib, level, node)) == NULL)
			return NULL;
	if (why != NULL) /* Pacemaker uses no device outside of a node's levels */
		return why;
	if (next_device(cib, cib->root) == NULL)
		return "sbd runs, but Pacemaker does not use it. The CIB has neither a stonith-watchdog-timeout, for "
		       "diskless sbd, nor a fence_sbd device, for a disk.";
	for (const struct cib_element *at = next_device(cib, cib->root); at != NULL; at = next_device(cib, at)) {
		int index = helper_index(cib, at);

		if (!has_target(cib, at, cib_get(node, "uname")) || (index >= 0 && helpers[index].condition == NULL))
			continue;
		why = why_device_fails(reading, cib, at, node);
		if (why == NULL)
			return NULL;
	}
	if (why == NULL && !has_watchdog_fencing(cib, node))
		return "A fence_watchdog device limits watchdog fencing to the nodes in its pcmk_host_list.";
	for (const struct cib_element *at = cib->root; why == NULL && (at = next_device(cib, at)) != NULL;)
		why = describe_similar_host(reading, cib, at, cib_get(node, "uname"));
	return why != NULL ? why : NOT_LISTED;
}

static void note_unfenced_node(struct reading *reading, struct cib *cib, const struct cib_element *node)
{
	const char *name = cib_get(node, "uname"), *why = why_not_fenced(reading, cib, node);
	const struct cib_note *first = cib_find_note(cib, "not-fenced");

	if (why == NULL)
		return;
	why = cib_user_spelling(reading, cib, why);
	cib_note(reading, cib, CIB_SETTING, "not-fenced", name, node->line, "No fencing device can fence %s%s", name,
		 first != NULL && strcmp(first->cause, why) == 0
			 ? ", for the same reason."
			 : take_format(reading,
				       ": if it becomes unreachable, Pacemaker starts and recovers no resource%s on "
				       "any node until it returns or is confirmed to be off. %s",
				       cib_has_meta(cib, "requires") ? " that requires fencing" : "", why))
		->cause = why;
}

/* ---- special devices ---- */

bool cib_is_fabric(const char *type)
{
	return strcmp(fence_device_lookup(type).power, "fabric") == 0;
}

static void note_power_cycle(struct reading *reading, struct cib *cib, const struct cib_element *device)
{
	const struct cib_element *method = cib_pair(cib, device, "instance_attributes", "method");
	const char *id = cib_get(device, "id");

	if (method == NULL || strcasecmp(cib_get(method, "value"), "cycle") != 0)
		return;
	cib_note(reading, cib, CIB_SETTING, "method-cycle", id, method->line,
		 "%s has method=cycle, which can report success before the node is off, so services can run twice. "
		 "The simulation assumes that the node is off in time.",
		 id);
}

/* A management controller switches its own server, whichever node Pacemaker names. */
static bool is_controller(const char *type)
{
	static const char *const types[] = {"fence_idrac", "fence_imm", "fence_ipmilan", "fence_redfish", NULL};

	return text_is_in(type, types) || (strncmp(type, "fence_ilo", 9) == 0 && strstr(type, "moonshot") == NULL);
}

/* A node with fencing levels is fenced only by the devices in them. */
static bool may_be_used_for(const struct cib *cib, const struct cib_element *device, const struct cib_element *node)
{
	bool has_levels = false;

	for (const struct cib_element *level = cib_first_in(cib, "fencing-topology"); level; level = level->next) {
		if (is_level_of(cib, level, node) && lists_host(cib_get(level, "devices"), cib_get(device, "id")))
			return true;
		has_levels |= is_level_of(cib, level, node);
	}
	return !has_levels;
}

static void note_unknown_targets(struct reading *reading, struct cib *cib, const struct cib_element *device)
{
	const char *id = cib_get(device, "id");
	bool has_check = cib_pair(cib, device, "instance_attributes", "pcmk_host_check") != NULL;
	uint32_t targets = 0;

	for (const struct cib_element *node = cib_first_in(cib, "nodes"); node != NULL; node = node->next)
		targets += may_be_used_for(cib, device, node);
	if (targets < 2 || !is_controller(cib_inherited(cib, device, "type"))) {
		cib_note(reading, cib, CIB_CHANGED, "device-nodes", id, device->line,
			 "%s has no pcmk_host_list%s: the simulation assumes that it knows the nodes by name.", id,
			 has_check ? " that Pacemaker checks" : "");
		return;
	}
	cib_note(reading, cib, CIB_SETTING, "device-nodes", id, device->line,
		 "%s controls one server, but has no pcmk_host_list that Pacemaker checks, so it may be used for "
		 "another node. The simulation assumes that the right node goes down.",
		 id);
}

static void note_unmapped_node(struct reading *reading, struct cib *cib, const struct cib_element *device)
{
	for (const struct cib_element *node = cib_first_in(cib, "nodes"); node != NULL; node = node->next) {
		const char *id = cib_get(device, "id"), *name = cib_get(node, "uname");

		if (!has_target(cib, device, name) || names_target(cib, device, name))
			continue;
		cib_note(reading, cib, CIB_SETTING, "unmapped-node", id, device->line,
			 "In the pcmk_host_map of %s, the node name %s is only on the right of a colon. Fencing then "
			 "gets the name untranslated, and the simulation assumes that the device knows it. Pacemaker "
			 "expects entries of the form NODE:PORT, with the node's exact name.",
			 id, name);
		return;
	}
}

static void note_device(struct reading *reading, struct cib *cib, const struct cib_element *device)
{
	const char *id = cib_get(device, "id");
	int index = helper_index(cib, device);

	note_power_cycle(reading, cib, device);
	note_unmapped_node(reading, cib, device);
	if (cib_is_fabric(cib_inherited(cib, device, "type")))
		cib_note(reading, cib, CIB_CHANGED, "fabric-fencing", id, device->line,
			 "%s cuts off a node's storage, not its power. That makes resources that need the "
			 "storage fail, but does not stop IP addresses and other resources.",
			 id);
	if (is_dummy(cib, device))
		cib_note(reading, cib, CIB_SETTING, "fencing-for-tests", id, device->line,
			 "%s reports success without powering the node off: %s is only for testing. Where Pacemaker "
			 "relies on it, services can run twice.",
			 id, cib_inherited(cib, device, "type"));
	if (index >= 0 && helpers[index].text != NULL)
		cib_note(reading, cib, CIB_NOT_SIMULATED, "device-helper", id, device->line, helpers[index].text, id);
	if (index < 0 && !knows_its_targets(cib, device))
		note_unknown_targets(reading, cib, device);
}

/* Any fence_watchdog but one with the id "watchdog" aborts the fencer, even with fencing disabled. */
static void note_watchdog_devices(struct reading *reading, struct cib *cib, bool has_timeout)
{
	for (const struct cib_element *device = cib->root; (device = next_device(cib, device)) != NULL;) {
		const char *id = cib_get(device, "id");

		if (strcmp(cib_inherited(cib, device, "type"), "fence_watchdog") != 0 ||
		    (has_timeout && strcmp(id, "watchdog") == 0))
			continue;
		cib_note(reading, cib, CIB_SETTING, "fence-watchdog", id, device->line,
			 "%s makes the fencer of Pacemaker 2.1.5 and 3.0.0 crash repeatedly: a fence_watchdog device "
			 "must be named watchdog, and requires stonith-watchdog-timeout. With that property set, "
			 "watchdog fencing needs no device. For a report without it, use --try 'without %s'",
			 id, id);
	}
}

static const struct cib_element *running_sbd(const struct cib *cib)
{
	const struct cib_element *pair = cib_property(cib, "have-watchdog");

	return pair != NULL && cib_is_true(cib_get(pair, "value")) ? pair : NULL;
}

bool cib_has_bare_sbd(const struct cib *cib)
{
	return running_sbd(cib) != NULL && next_device(cib, cib->root) == NULL && !cib_fencing_is_disabled(cib);
}

/* The CIB does not say whether such an sbd has a disk, which decides when it resets a node. */
static void note_unused_sbd(struct reading *reading, struct cib *cib)
{
	for (const struct cib_element *at = next_device(cib, cib->root); at != NULL; at = next_device(cib, at))
		if (strstr(cib_inherited(cib, at, "type"), "sbd") != NULL)
			return;
	if (running_sbd(cib) != NULL && !cib_has_bare_sbd(cib))
		cib_note(reading, cib, CIB_NOT_SIMULATED, "unused-sbd", "", running_sbd(cib)->line,
			 "sbd runs (have-watchdog), but Pacemaker does not fence with it. Its own resets of a node "
			 "are not simulated.");
}

static void note_idle_priority_delay(struct reading *reading, struct cib *cib)
{
	const struct cib_element *delay = cib_property(cib, "priority-fencing-delay");

	if (delay == NULL || cib_time_ms(cib_get(delay, "value")) == 0)
		return;
	EACH_ELEMENT(at, cib->root, "nvpair")
		if (strcmp(cib_get(at, "name"), "priority") == 0 && cib_is(at->parent, "meta_attributes") &&
		    cib_number(cib_get(at, "value"), 0) != 0)
			return;
	cib_note(reading, cib, CIB_SETTING, "priority-fencing-delay", "", delay->line,
		 "This delay has no effect, because no resource has a priority.");
}

void cib_note_fencing(struct reading *reading, struct cib *cib)
{
	const struct cib_element *watchdog = cib_property(cib, "stonith-watchdog-timeout");
	bool has_watchdog = watchdog != NULL && cib_number(cib_get(watchdog, "value"), 0) != 0;

	note_watchdog_devices(reading, cib, has_watchdog);
	if (!has_watchdog)
		note_unused_sbd(reading, cib);
	if (cib_fencing_is_disabled(cib))
		return;
	if (!has_watchdog && next_device(cib, cib->root) == NULL && !cib_has_bare_sbd(cib)) {
		cib_note(reading, cib, CIB_SETTING, "no-fencing-device", "", 0,
			 "Fencing is enabled but no fencing device is configured: "
			 "Pacemaker does not start any resource%s.",
			 cib_has_meta(cib, "requires") ? " that requires fencing" : "");
		return;
	}
	for (const struct cib_element *node = cib_first_in(cib, "nodes"); node != NULL; node = node->next)
		if (!has_watchdog || !has_watchdog_fencing(cib, node))
			note_unfenced_node(reading, cib, node);
	note_idle_priority_delay(reading, cib);
	for (const struct cib_element *device = cib->root; (device = next_device(cib, device)) != NULL;)
		note_device(reading, cib, device);
}
