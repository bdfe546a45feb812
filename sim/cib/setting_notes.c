/* Notes the settings that affect every result, each with the command that fixes it. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/location_rules.h"
#include "sim/cib/rewrite.h"

enum setting_scope { IN_CLUSTER, IN_RESOURCE, IN_NODE };

struct setting_row {
	enum setting_scope scope;
	const char *name;
	bool (*matches)(const char *value);
	const char *text;        /* "@" stands for the resource or node */
	const char *pcs, *crmsh; /* the fix; NULL: a temporary state, which may be intended */
	const char *set_command; /* sets that state on a running cluster; NULL: it applies from the start */
};

static bool is_ignore(const char *value)
{
	return strcmp(value, "ignore") == 0;
}

static bool is_stopped(const char *value)
{
	return strcmp(value, "Stopped") == 0 || strcmp(value, "stopped") == 0;
}

static bool is_unpromoted(const char *value)
{
	return strcmp(value, "Slave") == 0 || strcmp(value, "Unpromoted") == 0;
}

static const struct setting_row rows[] = {
	{IN_CLUSTER, "stonith-enabled", cib_is_false,
	 "Unreachable nodes are not fenced, so services can run in both partitions. After configuring fencing "
	 "devices, run:",
	 "pcs property set stonith-enabled=true", "crm configure property stonith-enabled=true", NULL},
	{IN_CLUSTER, "no-quorum-policy", is_ignore,
	 "An inquorate partition keeps running its services: only fencing prevents them from running twice.",
	 "pcs property set no-quorum-policy=stop", "crm configure property no-quorum-policy=stop", NULL},
	{IN_CLUSTER, "startup-fencing", cib_is_false,
	 "A node that starts alone does not fence the unseen nodes first, although they may be running the same "
	 "services.",
	 "pcs property set startup-fencing=true", "crm configure property startup-fencing=true", NULL},
	{IN_CLUSTER, "enable-startup-probes", cib_is_false,
	 "Pacemaker does not detect resources that are already running, and starts them a second time.",
	 "pcs property set enable-startup-probes=true", "crm configure property enable-startup-probes=true", NULL},
	{IN_CLUSTER, "symmetric-cluster", cib_is_false,
	 "A resource runs only on nodes that a location constraint allows; without a constraint it does not run.",
	 "pcs constraint location RESOURCE prefers NODE=0", "crm configure location NAME RESOURCE 0: NODE", NULL},
	{IN_CLUSTER, "maintenance-mode", cib_is_true,
	 "Pacemaker does not start, stop or move any resource, even after a failure.", NULL, NULL,
	 "crm_attribute --type crm_config --name maintenance-mode --update true"},
	{IN_CLUSTER, "stop-all-resources", cib_is_true, "All resources are stopped.", NULL, NULL, NULL},
	{IN_RESOURCE, "is-managed", cib_is_false, "Pacemaker does not start, stop or move @.", NULL, NULL,
	 "crm_resource --resource @ --meta --set-parameter is-managed --parameter-value false"},
	{IN_RESOURCE, "maintenance", cib_is_true, "Pacemaker does not manage or monitor @.", NULL, NULL,
	 "crm_resource --resource @ --meta --set-parameter maintenance --parameter-value true"},
	{IN_RESOURCE, "target-role", is_stopped, "Pacemaker does not run @.", NULL, NULL, NULL},
	{IN_RESOURCE, "target-role", is_unpromoted, "Pacemaker does not promote @.", NULL, NULL, NULL},
	{IN_NODE, "standby", cib_is_true, "Node @ runs no resources.", NULL, NULL, NULL},
	{IN_NODE, "maintenance", cib_is_true, "Pacemaker does not start, stop or move resources on node @.", NULL,
	 NULL, "crm_attribute --node @ --name maintenance --update true"},
};

static const char *substitute(struct reading *reading, const char *text, const char *name)
{
	const char *placeholder = strchr(text, '@');

	return placeholder == NULL
		       ? text
		       : take_format(reading, "%.*s%s%s", (int)(placeholder - text), text, name, placeholder + 1);
}

/* An empty owner_id of a resource setting means rsc_defaults. */
static const char *command_to_set(struct reading *reading, const struct setting_row *row, const char *owner_id)
{
	if (row->set_command == NULL)
		return NULL;
	if (row->scope == IN_RESOURCE && *owner_id == '\0')
		return take_format(reading, "crm_attribute --type rsc_defaults --name %s --update %s", row->name,
				   row->matches("true") ? "true" : "false");
	return substitute(reading, row->set_command, cib_shell_word(reading, owner_id));
}

/* Whether the nvpair is in that scope. Sets *owner_id to its resource or node, or to "" if it applies to all. */
static bool is_in_scope(const struct cib_element *pair, enum setting_scope scope, const char **owner_id)
{
	const struct cib_element *set = pair->parent, *owner = set->parent;

	*owner_id = cib_get(owner, "id");
	switch (scope) {
	case IN_CLUSTER:
		*owner_id = "";
		return cib_is(set, "cluster_property_set");
	case IN_RESOURCE:
		return cib_is(set, "meta_attributes") && !cib_is(owner, "op") && !cib_is(owner, "op_defaults");
	case IN_NODE:
		*owner_id = cib_get(owner, "uname");
		return cib_is(owner, "node");
	}
	return false;
}

/* What else a disabled resource takes with it: a sentence, or "". */
static const char *describe_disabled(struct reading *reading, const struct cib *cib,
				     const struct cib_element *resource)
{
	if (!cib_is(resource, "primitive"))
		return "";
	if (strcmp(cib_inherited(cib, resource, "class"), "stonith") == 0)
		return " A disabled device fences no node.";
	if (!cib_is(resource->parent, "group") || resource->next == NULL || !cib_is(resource->next, "primitive") ||
	    cib_is_false(cib_value(cib, resource->parent, "meta_attributes", "ordered")))
		return "";
	return take_format(reading, " That also stops the later members of the group %s.",
			   cib_get(resource->parent, "id"));
}

/* The only node in standby, of an odd number: it breaks the tie between the others. */
static bool is_witness(const struct cib *cib, const struct cib_element *node)
{
	uint32_t count = 0, in_standby = 0;

	for (const struct cib_element *at = node->parent->first; at != NULL; at = at->next) {
		count++;
		in_standby += cib_is_true(cib_value(cib, at, "instance_attributes", "standby"));
	}
	return count >= 3 && count % 2 == 1 && in_standby == 1;
}

static void describe_standby(struct reading *reading, const struct cib *cib, struct cib_note *note)
{
	note->node = note->id;
	note->obstacle = take_format(reading, "%s is in standby", note->id);
	if (!is_witness(cib, note->temporary->parent->parent))
		return;
	note->temporary = NULL;
	note->text = take_format(reading,
				 "%s It still votes, so all results treat it as a quorum witness that stays in "
				 "standby. If the standby is temporary, use --try 'unstandby %s'.",
				 note->text, note->id);
}

static void note_pair(struct reading *reading, struct cib *cib, struct cib_element *pair)
{
	const char *name = cib_get(pair, "name"), *owner_id;
	struct cib_note *note;

	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		const struct setting_row *row = &rows[i];
		bool all;

		if (strcmp(row->name, name) != 0 || !row->matches(cib_get(pair, "value")) ||
		    !is_in_scope(pair, row->scope, &owner_id))
			continue;
		all = row->scope == IN_RESOURCE && *owner_id == '\0';
		note = cib_note(reading, cib, CIB_SETTING, row->name, owner_id, pair->line, "%s%s",
				substitute(reading, row->text, all ? "any resource" : owner_id),
				row->matches == is_stopped ? describe_disabled(reading, cib, pair->parent->parent)
							   : "");
		note->spelling = cib_user_spelling(reading, cib, row->name);
		note->pcs = row->pcs == NULL ? NULL
					     : substitute(reading, cib_user_spelling(reading, cib, row->pcs),
							  cib_shell_word(reading, owner_id));
		note->crmsh = row->crmsh == NULL ? NULL
						 : substitute(reading, cib_user_spelling(reading, cib, row->crmsh),
							      cib_shell_word(reading, owner_id));
		note->temporary = row->pcs == NULL ? pair : NULL;
		note->set_command = command_to_set(reading, row, owner_id);
		if (strcmp(name, "standby") == 0)
			describe_standby(reading, cib, note);
	}
}

/* Outside a bundle, this attribute makes the scheduler and crm_verify of Pacemaker 2.1.5 abort on every run. */
static void note_bundle_attribute(struct reading *reading, struct cib *cib, const struct cib_element *pair)
{
	const char *resource = cib_get(pair->parent->parent, "id"), *shell_name = cib_shell_word(reading, resource);
	struct cib_note *note;

	if (strcmp(cib_get(pair, "name"), "container-attribute-target") != 0 || cib_is_within(pair, "bundle"))
		return;
	note = cib_note(reading, cib, CIB_SETTING, "container-attribute-target", resource, pair->line,
			"This setting crashes Pacemaker's scheduler because %s is not in a "
			"bundle. The simulation ignores it.",
			resource);
	note->pcs = take_format(reading, "pcs resource meta %s container-attribute-target=", shell_name);
	note->crmsh = take_format(reading, "crm resource meta %s delete container-attribute-target", shell_name);
}

/* The node named by a rule such as "#uname eq alfa", or "". */
static const char *node_of_rule(const struct cib_element *constraint)
{
	for (const struct cib_element *at = constraint->first; at != NULL; at = cib_walk(at, constraint))
		if (cib_is(at, "expression") && strcmp(cib_get(at, "attribute"), "#uname") == 0 &&
		    strcmp(cib_get(at, "operation"), "eq") == 0)
			return cib_get(at, "value");
	return "";
}

static bool has_expired(struct reading *reading, const struct cib *cib, const struct cib_element *constraint)
{
	for (const struct cib_element *at = constraint->first; at != NULL; at = cib_walk(at, constraint))
		if (cib_is(at, "date_expression") && !cib_date_holds(reading, cib, at))
			return true;
	return false;
}

/* DRBD's fence-peer handler adds this constraint, and its unfence handler removes it. */
static void note_drbd_constraint(struct reading *reading, struct cib *cib, struct cib_element *constraint)
{
	const char *id = cib_get(constraint, "id");

	if (strncmp(id, "drbd-fence-by-handler", 21) != 0)
		return;
	cib_note(reading, cib, CIB_SETTING, "drbd-fence", id, constraint->line,
		 "DRBD added %s when it lost its peer, so that outdated data is not promoted. If it outlasts the "
		 "resync, check DRBD's unfence handler. Remove it only when drbdadm status shows every disk as "
		 "UpToDate.",
		 id)
		->temporary = constraint;
}

static bool is_on_promotion(const struct cib_element *constraint)
{
	return cib_is_promoted_role(cib_get(constraint, "role")) ||
	       (constraint->first != NULL && cib_is_promoted_role(cib_get(constraint->first, "role")));
}

/* The constraints that "move" and "ban" leave behind. */
static void note_cli_constraint(struct reading *reading, struct cib *cib, struct cib_element *constraint)
{
	const char *id = cib_get(constraint, "id"), *resource = cib_get(constraint, "rsc"),
		   *node = cib_get(constraint, "node");
	bool prefers = strncmp(id, "cli-prefer-", 11) == 0,
	     bans = strncmp(id, "cli-ban-", 8) == 0 || strncmp(id, "cli-standby-", 12) == 0;
	struct cib_note *note;

	if ((!prefers && !bans) || has_expired(reading, cib, constraint))
		return;
	if (*node == '\0') /* the node is given by a rule */
		node = *node_of_rule(constraint) == '\0' ? "its node" : node_of_rule(constraint);
	note = cib_note(reading, cib, CIB_SETTING, prefers ? "cli-prefer" : "cli-ban", id, constraint->line, "%s",
			prefers ? take_format(reading,
					      "Left behind by a \"move\": whenever %s returns, %s moves "
					      "back to it.",
					      node, resource)
				: take_format(reading, "Left behind by a \"ban\" or \"move\": %s %s on %s.", resource,
					      is_on_promotion(constraint) ? "is never promoted" : "never runs",
					      node));
	note->pcs = take_format(reading, "pcs resource clear %s", cib_shell_word(reading, resource));
	note->crmsh = take_format(reading, "crm resource clear %s", cib_shell_word(reading, resource));
	note->temporary = constraint;
}

static bool is_stop_or_demote(const char *action)
{
	return strcmp(action, "stop") == 0 || strcmp(action, "demote") == 0;
}

/* "start ascs, then stop ers": without symmetrical=false Pacemaker also applies the inverse, and may deadlock. */
static void note_symmetrical_order(struct reading *reading, struct cib *cib, const struct cib_element *order)
{
	const char *id = cib_get(order, "id"), *kind = cib_get(order, "kind"), *first = cib_get(order, "first"),
		   *then = cib_get(order, "then"), *first_action = cib_get(order, "first-action"),
		   *then_action = cib_get(order, "then-action"), *shell_name = cib_shell_word(reading, id);
	struct cib_note *note;

	first_action = *first_action == '\0' ? "start" : first_action;
	then_action = *then_action == '\0' ? first_action : then_action;
	kind = *kind == '\0' ? "Mandatory" : kind;
	if (*first == '\0' || *then == '\0' || is_stop_or_demote(first_action) == is_stop_or_demote(then_action) ||
	    strcmp(kind, "Serialize") == 0 || cib_is_false(cib_get(order, "symmetrical")))
		return;
	first = cib_shell_word(reading, first);
	then = cib_shell_word(reading, then);
	note = cib_note(reading, cib, CIB_SETTING, "two-way-order", id, order->line,
			"%s is symmetrical, so it also applies in reverse: %s stops only after "
			"%s has started. This can deadlock Pacemaker, which then moves nothing.",
			id, cib_get(order, "first"), cib_get(order, "then"));
	note->pcs = take_format(reading,
				"pcs constraint delete %s && pcs constraint order %s %s then %s %s "
				"kind=%s symmetrical=false id=%s",
				shell_name, first_action, first, then_action, then, kind, shell_name);
	note->crmsh = take_format(reading,
				  "crm configure delete %s && crm configure order %s %s: %s:%s %s:%s "
				  "symmetrical=false",
				  shell_name, shell_name, kind, first, first_action, then, then_action);
}

/* A resource never runs on a node that lacks a utilization attribute which the resource requires. */
static void note_missing_utilization(struct reading *reading, struct cib *cib, const struct cib_element *requirement)
{
	const struct cib_element *nodes = cib_child(cib_child(cib->root, "configuration"), "nodes");
	const struct cib_element *strategy = cib_property(cib, "placement-strategy");
	const char *name = cib_get(requirement, "name"), *resource = cib_get(requirement->parent->parent, "id");
	struct cib_note *note;

	if (strategy == NULL || strcmp(cib_get(strategy, "value"), "default") == 0 ||
	    cib_is(requirement->parent->parent, "node"))
		return;
	for (const struct cib_element *node = nodes->first; node != NULL; node = node->next) {
		const char *uname = cib_get(node, "uname"), *shell_name = cib_shell_word(reading, uname);

		if (cib_pair(cib, node, "utilization", name) != NULL)
			continue;
		note = cib_note(reading, cib, CIB_SETTING, "utilization", resource, requirement->line,
				"%s never runs on %s, which has no utilization attribute %s.", resource, uname, name);
		note->node = uname;
		note->resource = resource;
		note->obstacle = take_format(reading, "%s has no utilization attribute %s", uname, name);
		note->pcs = take_format(reading, "pcs node utilization %s %s=NUMBER", shell_name, name);
		note->crmsh = take_format(reading, "crm node utilization %s set %s NUMBER", shell_name, name);
	}
}

static bool is_reference_to(const struct cib_element *element, const char *attribute, const char *id)
{
	return strcmp(cib_get(element, attribute), id) == 0;
}

/* What the constraints lack to keep a resource on the clone's promoted instance, or NULL. */
static const char *missing_for_promoted(const struct cib *cib, const char *clone)
{
	bool is_colocated = false, is_ordered = false;

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		bool in_set = cib_is(at, "resource_ref") && is_reference_to(at, "id", clone);

		is_colocated |=
			(is_reference_to(at, "with-rsc", clone) &&
			 cib_is_promoted_role(cib_get(at, "with-rsc-role"))) ||
			(is_reference_to(at, "rsc", clone) && cib_is_promoted_role(cib_get(at, "rsc-role"))) ||
			(in_set && cib_is_promoted_role(cib_get(at->parent, "role")));
		is_ordered |= (is_reference_to(at, "first", clone) &&
			       strcmp(cib_get(at, "first-action"), "promote") == 0) ||
			      (in_set && strcmp(cib_get(at->parent, "action"), "promote") == 0);
	}
	return !is_colocated ? "colocated with the promoted role"
	       : !is_ordered ? "ordered after the promotion"
			     : NULL;
}

/* A stub file system mounts anywhere, so no run shows this. */
static void note_loose_drbd(struct reading *reading, struct cib *cib)
{
	const struct cib_element *user = cib->root;

	while (user != NULL &&
	       !(cib_is(user, "primitive") && strcmp(cib_inherited(cib, user, "type"), "Filesystem") == 0))
		user = cib_walk(user, cib->root);
	for (const struct cib_element *at = cib->root; user != NULL && at != NULL; at = cib_walk(at, cib->root)) {
		const struct cib_element *clone = at->parent;
		const char *missing;

		if (!cib_is(at, "primitive") || strcmp(cib_inherited(cib, at, "type"), "drbd") != 0 ||
		    !cib_is_promotable(cib, at))
			continue;
		clone = cib_is(clone, "group") ? clone->parent : clone;
		missing = missing_for_promoted(cib, cib_get(clone, "id"));
		if (missing != NULL)
			cib_note(reading, cib, CIB_NOT_SIMULATED, CIB_NOTE_LOOSE_DRBD, cib_get(clone, "id"),
				 clone->line,
				 "No resource is %s of %s. A file system on it fails to mount while DRBD is "
				 "secondary.",
				 missing, cib_get(clone, "id"));
	}
}

#define NAMED_MAX 3u

/* One note covers all resources, because many CIBs have no monitors at all. */
static void note_missing_monitors(struct reading *reading, struct cib *cib, bool promoted)
{
	const struct cib_element *first = NULL;
	const char *names = "", *shell_name;
	uint32_t count = 0;
	struct cib_note *note;

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		if (!cib_is(at, "primitive") || strcmp(cib_inherited(cib, at, "class"), "stonith") == 0 ||
		    cib_monitor_ms(cib, at) != 0 || cib_is_promotable(cib, at) != promoted)
			continue;
		first = count++ ? first : at;
		if (count <= NAMED_MAX)
			names = take_format(reading, "%s%s%s", names, count > 1 ? ", " : "", cib_get(at, "id"));
	}
	if (count == 0)
		return;
	if (count > NAMED_MAX)
		names = take_format(reading, "%s and %u more", names, count - NAMED_MAX);
	shell_name = cib_shell_word(reading, cib_get(first, "id"));
	note = cib_note(reading, cib, CIB_SETTING, promoted ? "no-monitor-of-primary" : "no-monitor",
			cib_get(first, "id"), first->line,
			promoted ? "No monitor with role=%2$s, so a failure of the promoted "
				   "instance goes undetected: %1$s."
				 : "No monitor operation, so failures go undetected: "
				   "%1$s.",
			names, cib_promoted_role(cib));
	note->pcs = promoted ? take_format(reading, "pcs resource op add %s monitor interval=9s role=%s", shell_name,
					   cib_promoted_role(cib))
			     : take_format(reading, "pcs resource op add %s monitor interval=10s", shell_name);
	note->crmsh =
		take_format(reading, promoted ? "crm configure monitor %s:Master 9s" : "crm configure monitor %s 10s",
			    shell_name);
}

static bool is_service_primitive(const struct cib *cib, const struct cib_element *element)
{
	return cib_is(element, "primitive") && cib_is_service(cib, element);
}

/* Not every resource is made to fail, so the runs may not show this. */
static void note_on_fail(struct reading *reading, struct cib *cib, const char *value, const char *effect)
{
	const char *names = "", *first = NULL;
	uint32_t count = 0, first_line = 0, line = 0;

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		if (!is_service_primitive(cib, at) || cib_monitor_ms(cib, at) == 0 ||
		    strcmp(cib_monitor_on_fail(cib, at, &line), value) != 0)
			continue;
		if (count++ == 0) {
			first = cib_get(at, "id");
			first_line = line;
		}
		if (count <= NAMED_MAX)
			names = take_format(reading, "%s%s%s", names, count > 1 ? ", " : "", cib_get(at, "id"));
	}
	if (count > NAMED_MAX)
		names = take_format(reading, "%s and %u more", names, count - NAMED_MAX);
	if (count > 0)
		cib_note(reading, cib, CIB_SETTING, "on-fail", first, first_line,
			 "With on-fail=%s, a single failed monitor %s: %s.", value, effect, names);
}

static void note_failure_reactions(struct reading *reading, struct cib *cib)
{
	const struct cib_element *enabled = cib_property(cib, "stonith-enabled");

	if (enabled == NULL || !cib_is_false(cib_get(enabled, "value")))
		note_on_fail(reading, cib, "fence", "gets the node fenced");
	note_on_fail(reading, cib, "standby", "moves all resources off the node");
	note_on_fail(reading, cib, "block", "leaves the resource unmanaged, without a restart or move");
	note_on_fail(reading, cib, "stop", "stops the resource, without a restart or move");
	note_on_fail(reading, cib, "ignore", "is ignored, without a restart or move");
}

/* Whether resources may follow the clone: by colocation, or by a node attribute that its agent may set. */
static bool may_be_followed(const struct cib *cib, const struct cib_element *clone)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		bool is_ref =
			cib_is(at, "obj_ref") || (cib_is(at, "resource_ref") && cib_is_within(at, "rsc_colocation"));
		const char *id = cib_get(at, is_ref ? "id" : "with-rsc");

		if (*id != '\0' && (is_reference_to(clone, "id", id) || cib_by_id(clone, id) != NULL))
			return true;
		if (cib_is(at, "expression") && cib_is_within(at, "rsc_location") && *cib_get(at, "attribute") != '#')
			return true;
	}
	return cib_property(cib, "node-health-strategy") != NULL;
}

/* An address is often expected to leave the node on which its cloned proxy has failed. */
static void note_loose_clones(struct reading *reading, struct cib *cib)
{
	const struct cib_element *address = cib_first_in(cib, "resources");

	while (address != NULL && !(cib_is(address, "primitive") && !cib_is_within(address, "clone") &&
				    strncmp(cib_inherited(cib, address, "type"), "IPaddr", 6) == 0))
		address = cib_walk(address, cib->root);
	for (const struct cib_element *at = cib_first_in(cib, "resources"); address && at; at = at->next)
		if (cib_is(at, "clone") && cib_is_service(cib, at) && cib_child(at, "primitive") != NULL &&
		    is_service_primitive(cib, cib_child(at, "primitive")) &&
		    !cib_is_promotable(cib, cib_child(at, "primitive")) && !may_be_followed(cib, at))
			cib_note(reading, cib, CIB_NOT_SIMULATED, CIB_NOTE_LOOSE_CLONE, cib_get(at, "id"), at->line,
				 "No resource is colocated with %s, so an address may stay on a node where it has "
				 "stopped. Failures of its instances are not simulated.",
				 cib_get(at, "id"));
}

/* The runs let only one member of a group die. One note covers all groups. */
static void note_group_order(struct reading *reading, struct cib *cib)
{
	for (const struct cib_element *at = cib_first_in(cib, "resources"); at != NULL; at = at->next) {
		const struct cib_element *first = cib_is(at, "group") ? cib_child(at, "primitive") : NULL;

		if (first == NULL || first->next == NULL || !is_service_primitive(cib, first) ||
		    !is_service_primitive(cib, first->next) ||
		    cib_is_false(cib_value(cib, at, "meta_attributes", "ordered")))
			continue;
		cib_note(
			reading, cib, CIB_CHANGED, CIB_NOTE_GROUP_ORDER, cib_get(at, "id"), at->line,
			"A member of a group depends on those before it: when %s of %s is restarted or cannot start, "
			"the later members stop too. Put what is not essential last, or outside the group.",
			cib_get(first, "id"), cib_get(at, "id"));
		return;
	}
}

void cib_note_settings(struct reading *reading, struct cib *cib)
{
	for (struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		if (cib_is(at, "rsc_location"))
			note_drbd_constraint(reading, cib, at);
		if (cib_is(at, "rsc_location"))
			note_cli_constraint(reading, cib, at);
		else if (cib_is(at, "rsc_order"))
			note_symmetrical_order(reading, cib, at);
		else if (cib_is(at, "nvpair") && cib_is(at->parent, "utilization"))
			note_missing_utilization(reading, cib, at);
		else if (cib_is(at, "nvpair") && cib_is(at->parent, "meta_attributes"))
			note_bundle_attribute(reading, cib, at);
		if (cib_is(at, "nvpair"))
			note_pair(reading, cib, at);
	}
	note_loose_drbd(reading, cib);
	note_loose_clones(reading, cib);
	note_group_order(reading, cib);
	note_failure_reactions(reading, cib);
	note_missing_monitors(reading, cib, false);
	note_missing_monitors(reading, cib, true);
}
