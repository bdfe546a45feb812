/* Notes the settings that affect every result. */
#include <stdcountof.h>
#include <string.h>
#include <strings.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/location_rules.h"
#include "sim/cib/rewrite.h"

enum setting_scope { IN_CLUSTER, IN_RESOURCE, IN_NODE };

struct setting_row {
	enum setting_scope scope;
	const char *name;
	bool (*matches)(const char *value);
	const char *text;        /* "@" stands for the resource or node */
	bool is_temporary;       /* a state that may be intended */
	const char *set_command; /* sets that state on a running cluster; NULL: it applies from the start */
};

static bool is_ignore(const char *value)
{
	return strcasecmp(value, "ignore") == 0;
}

static bool is_stopped(const char *value)
{
	return strcasecmp(value, "Stopped") == 0;
}

static bool is_unpromoted(const char *value)
{
	return strcasecmp(value, "Slave") == 0 || strcasecmp(value, "Unpromoted") == 0;
}

static const struct setting_row rows[] = {
	{IN_CLUSTER, "stonith-enabled", cib_is_false,
	 "Unreachable nodes are not fenced, so nothing ensures that their services have stopped.", false, NULL},
	{IN_CLUSTER, "no-quorum-policy", is_ignore,
	 "An inquorate partition keeps running its services: only fencing prevents them from running twice.", false,
	 NULL},
	{IN_CLUSTER, "startup-fencing", cib_is_false,
	 "A node that starts alone does not fence the unseen nodes first, although they may be running the same "
	 "services.",
	 false, NULL},
	{IN_CLUSTER, "enable-startup-probes", cib_is_false,
	 "Pacemaker does not detect resources that are already running, and may start them a second time.", false,
	 NULL},
	{IN_CLUSTER, "start-failure-is-fatal", cib_is_false,
	 "A resource that fails to start is tried again on the same node, until its failures there reach its "
	 "migration-threshold (default: 1000000).",
	 false, NULL},
	{IN_CLUSTER, "symmetric-cluster", cib_is_false,
	 "A resource runs only on nodes that a location constraint allows; without a constraint it does not run.",
	 false, NULL},
	{IN_CLUSTER, "maintenance-mode", cib_is_true,
	 "Pacemaker does not start, stop or move any resource, even after a failure.", true,
	 "crm_attribute --type crm_config --name maintenance-mode --update true"},
	{IN_CLUSTER, "stop-all-resources", cib_is_true, "All resources are stopped.", true, NULL},
	{IN_RESOURCE, "is-managed", cib_is_false, "Pacemaker does not start, stop or move @.", true,
	 "crm_resource --resource @ --meta --set-parameter is-managed --parameter-value false"},
	{IN_RESOURCE, "maintenance", cib_is_true, "Pacemaker does not manage or monitor @.", true,
	 "crm_resource --resource @ --meta --set-parameter maintenance --parameter-value true"},
	{IN_RESOURCE, "target-role", is_stopped, "Pacemaker does not run @.", true, NULL},
	{IN_RESOURCE, "target-role", is_unpromoted, "Pacemaker does not promote @.", true, NULL},
	{IN_NODE, "standby", cib_is_true, "Node @ runs no resources.", true, NULL},
	{IN_NODE, "maintenance", cib_is_true, "Pacemaker does not start, stop or move resources on node @.", true,
	 "crm_attribute --node @ --name maintenance --update true"},
};

#define NAMED_MAX 3u

struct name_list {
	uint32_t count;
	const struct cib_element *first;
	const char *names; /* of the first NAMED_MAX */
};

static void add_name(struct reading *reading, struct name_list *list, const struct cib_element *resource)
{
	const char *id = cib_get(resource, "id");

	if (list->count++ == 0)
		*list = (struct name_list){1, resource, id};
	else if (list->count <= NAMED_MAX)
		list->names = take_format(reading, "%s, %s", list->names, id);
}

static const char *describe_names(struct reading *reading, const struct name_list *list)
{
	return list->count <= NAMED_MAX
		       ? list->names
		       : take_format(reading, "%s and %u more", list->names, list->count - NAMED_MAX);
}

static const char *substitute(struct reading *reading, const char *text, const char *name)
{
	const char *placeholder = strchr(text, '@');

	return placeholder == NULL
		       ? text
		       : take_format(reading, "%.*s%s%s", (int)(placeholder - text), text, name, placeholder + 1);
}

/* What else a disabled resource takes with it: a sentence, or "". */
static const char *describe_disabled(struct reading *reading, const struct cib *cib,
				     const struct cib_element *resource)
{
	if (!cib_is(resource, "primitive"))
		return "";
	if (cib_is_fence_device(cib, resource))
		return " A disabled device fences no node.";
	if (!cib_is(resource->parent, "group") || resource->next == NULL || !cib_is(resource->next, "primitive") ||
	    cib_is_false(cib_meta(cib, resource->parent, "ordered")))
		return "";
	return take_format(reading, " That also stops the later members of the group %s.",
			   cib_get(resource->parent, "id"));
}

/* The only node in standby, of an odd number: it breaks the tie between the others. */
static bool has_witness(const struct cib *cib)
{
	uint32_t count = cib_node_count(cib), in_standby = 0;

	for (const struct cib_element *at = cib_first_in(cib, "nodes"); at != NULL; at = at->next)
		in_standby += cib_is_true(cib_value(cib, at, "instance_attributes", "standby"));
	return count >= 3 && count % 2 == 1 && in_standby == 1;
}

static void describe_standby(struct reading *reading, const struct cib *cib, struct cib_note *note)
{
	note->node = note->id;
	note->obstacle = take_format(reading, "%s is in standby", note->id);
	if (!has_witness(cib))
		return;
	note->temporary = NULL;
	note->text = take_format(reading,
				 "%s It still votes, so all results treat it as a quorum witness that stays in "
				 "standby. If the standby is temporary, use --try 'unstandby %s'.",
				 note->text, note->id);
}

static struct cib_note *note_row(struct reading *reading, struct cib *cib, const struct setting_row *row,
				 struct cib_element *pair, const char *id, const char *subject)
{
	struct cib_note *note = cib_note(reading, cib, CIB_SETTING, row->name, id, pair->line, "%s",
					 substitute(reading, row->text, subject));

	note->spelling = cib_user_spelling(reading, cib, row->name);
	if (row->is_temporary)
		note->temporary = pair;
	if (row->set_command != NULL)
		note->set_command = substitute(reading, row->set_command, cib_shell_word(reading, id));
	return note;
}

static void note_property(struct reading *reading, struct cib *cib, const struct setting_row *row,
			  struct cib_element *pair)
{
	if (strcmp(row->name, "startup-fencing") != 0 || !cib_fencing_is_disabled(cib))
		note_row(reading, cib, row, pair, "", "");
}

static void note_node_attribute(struct reading *reading, struct cib *cib, const struct setting_row *row,
				struct cib_element *pair)
{
	const char *name = cib_get(pair->parent->parent, "uname");
	struct cib_note *note = note_row(reading, cib, row, pair, name, name);

	if (strcmp(row->name, "standby") == 0)
		describe_standby(reading, cib, note);
}

/* Whether the primitive would inherit the meta-attribute if it had no value of its own. */
static bool is_below(const struct cib *cib, const struct cib_element *primitive, const struct cib_element *pair)
{
	const struct cib_element *owner = pair->parent->parent;

	return cib_is(owner, "rsc_defaults") || cib_is_or_contains(owner, primitive) ||
	       cib_meta_pair(cib, primitive, cib_get(pair, "name")) == pair;
}

/* A member can override the value of its group, clone, template or rsc_defaults. Only those that do not are named. */
static void note_meta_attribute(struct reading *reading, struct cib *cib, const struct setting_row *row,
				struct cib_element *pair)
{
	const struct cib_element *owner = pair->parent->parent;
	bool is_default = cib_is(owner, "rsc_defaults"), is_whole = !cib_is(owner, "template");
	const char *id = cib_get(owner, "id"), *commands = "";
	struct name_list list = {0};
	struct cib_note *note;

	EACH_ELEMENT(at, cib->root, "primitive") {
		bool applies = is_below(cib, at, pair) && row->matches(cib_meta(cib, at, row->name)) &&
			       (row->matches != is_unpromoted || cib_is_promotable(cib, at));

		is_whole &= applies == (is_default || cib_is_or_contains(owner, at));
		if (applies)
			add_name(reading, &list, at);
		if (applies && row->set_command != NULL)
			commands = take_format(
				reading, "%s%s%s", commands, *commands ? " && " : "",
				substitute(reading, row->set_command, cib_shell_word(reading, cib_get(at, "id"))));
	}
	if (list.count == 0)
		return;
	note = note_row(reading, cib, row, pair, id,
			!is_whole    ? describe_names(reading, &list)
			: is_default ? "any resource"
				     : id);
	if (row->matches == is_stopped)
		note->text = take_format(reading, "%s%s", note->text, describe_disabled(reading, cib, owner));
	if (row->set_command != NULL && is_default)
		note->set_command = take_format(reading, "crm_attribute --type rsc_defaults --name %s --update %s",
						row->name, row->matches("true") ? "true" : "false");
	else if (row->set_command != NULL && !is_whole)
		note->set_command = commands;
}

static void note_pair(struct reading *reading, struct cib *cib, struct cib_element *pair)
{
	const struct cib_element *set = pair->parent;

	for (const struct setting_row *row = rows; row < rows + countof(rows); row++) {
		if (strcmp(row->name, cib_get(pair, "name")) != 0 || !row->matches(cib_get(pair, "value")) ||
		    !cib_is_certain(cib, pair))
			continue;
		if (row->scope == IN_CLUSTER && cib_is(set, "cluster_property_set"))
			note_property(reading, cib, row, pair);
		else if (row->scope == IN_NODE && cib_is(set->parent, "node"))
			note_node_attribute(reading, cib, row, pair);
		else if (row->scope == IN_RESOURCE && cib_is(set, "meta_attributes"))
			note_meta_attribute(reading, cib, row, pair);
	}
}

/* Outside a bundle, the scheduler of Pacemaker 2.1.5 aborts when it looks up a node attribute for the resource. */
static void note_bundle_attribute(struct reading *reading, struct cib *cib, const struct cib_element *pair)
{
	const char *resource = cib_get(pair->parent->parent, "id");

	if (strcmp(cib_get(pair, "name"), "container-attribute-target") != 0 || cib_is_within(pair, "bundle") ||
	    strcasecmp(cib_get(pair, "value"), "host") != 0 || !cib_is_service(cib, pair->parent->parent))
		return;
	cib_note(reading, cib, CIB_SETTING, "container-attribute-target", resource, pair->line,
		 "This setting can crash Pacemaker's scheduler because %s is not in a bundle. The simulation ignores "
		 "it.",
		 resource);
}

/* The node named by a rule such as "#uname eq alfa", or "". */
static const char *node_of_rule(const struct cib_element *constraint)
{
	EACH_ELEMENT(at, constraint, "expression")
		if (strcmp(cib_get(at, "attribute"), "#uname") == 0 && strcmp(cib_get(at, "operation"), "eq") == 0)
			return cib_get(at, "value");
	return "";
}

static bool has_expired(struct reading *reading, const struct cib *cib, const struct cib_element *constraint)
{
	EACH_ELEMENT(at, constraint, "date_expression")
		if (!cib_date_holds(reading, cib, at))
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
		 "resync, check DRBD's unfence handler. It is needed until drbdadm status shows every disk as "
		 "UpToDate.",
		 id)
		->temporary = constraint;
}

static bool is_on_promotion(const struct cib_element *constraint)
{
	return cib_is_promoted_role(cib_get(constraint, "role")) ||
	       (constraint->first != NULL && cib_is_promoted_role(cib_get(constraint->first, "role")));
}

/* Stickiness or another constraint can outweigh a preference, and a constraint may have been edited. */
static const char *describe_cli_constraint(struct reading *reading, const struct cib_element *constraint,
					   const char *node)
{
	const struct cib_element *rule = cib_child(constraint, "rule");
	int32_t score = cib_number(cib_get(rule != NULL ? rule : constraint, "score"), 0);
	const char *resource = cib_get(constraint, "rsc");
	bool promoted = is_on_promotion(constraint);

	if (score >= 0)
		return take_format(reading, "%s%s prefers %s, and can move back whenever that node returns",
				   promoted ? "the promoted role of " : "", resource, node);
	if (score > -CIB_INFINITY)
		return take_format(reading, "%s avoids %s", resource, node);
	return take_format(reading, "%s cannot %s on %s", resource, promoted ? "be promoted" : "run", node);
}

/* The constraints that "move" and "ban" leave behind. */
static void note_cli_constraint(struct reading *reading, struct cib *cib, struct cib_element *constraint)
{
	const char *id = cib_get(constraint, "id");
	const char *node = cib_has(constraint, "node") ? cib_get(constraint, "node") : node_of_rule(constraint);
	bool prefers = strncmp(id, "cli-prefer-", 11) == 0,
	     bans = strncmp(id, "cli-ban-", 8) == 0 || strncmp(id, "cli-standby-", 12) == 0;
	struct cib_note *note;

	if ((!prefers && !bans) || has_expired(reading, cib, constraint))
		return;
	note = cib_note(reading, cib, CIB_SETTING, prefers ? "cli-prefer" : "cli-ban", id, constraint->line,
			"Left behind by a %s\"move\": %s.", prefers ? "" : "\"ban\" or ",
			describe_cli_constraint(reading, constraint, *node != '\0' ? node : "a node"));
	note->temporary = constraint;
}

static const char *inverse_of(const char *action)
{
	static const char *const actions[] = {"start", "stop", "promote", "demote"};
	uint32_t i = 0;

	while (i < 3 && strcmp(actions[i], action) != 0)
		i++;
	return actions[i ^ 1];
}

/* "start ascs, then stop ers": without symmetrical=false Pacemaker also applies the inverse, and may deadlock. */
static void note_symmetrical_order(struct reading *reading, struct cib *cib, const struct cib_element *order)
{
	const char *id = cib_get(order, "id"), *kind = cib_get(order, "kind"), *first = cib_get(order, "first"),
		   *then = cib_get(order, "then"), *first_action = cib_get(order, "first-action"),
		   *then_action = cib_get(order, "then-action");

	first_action = *first_action == '\0' ? "start" : first_action;
	then_action = *then_action == '\0' ? first_action : then_action;
	kind = *kind != '\0' ? kind : cib_number(cib_get(order, "score"), 1) != 0 ? "Mandatory" : "Optional";
	if (*first == '\0' || *then == '\0' ||
	    cib_is_stop_or_demote(first_action) == cib_is_stop_or_demote(then_action) ||
	    strcmp(kind, "Serialize") == 0 || cib_is_false(cib_get(order, "symmetrical")))
		return;
	cib_note(reading, cib, CIB_SETTING, "two-way-order", id, order->line,
		 "%s is symmetrical, so it also applies in reverse: %s %s, then %s %s. This can deadlock Pacemaker, "
		 "which then moves nothing.",
		 id, inverse_of(then_action), then, inverse_of(first_action), first);
}

static void note_node_without(struct reading *reading, struct cib *cib, const struct cib_element *primitive,
			      const struct cib_element *requirement, const char *node)
{
	const char *name = cib_get(requirement, "name"), *resource = cib_get(primitive, "id");
	struct cib_note *note =
		cib_note(reading, cib, CIB_SETTING, "utilization", resource, requirement->line,
			 "%s never runs on %s, which has no utilization attribute %s.", resource, node, name);

	note->node = node;
	note->resource = resource;
	note->obstacle = take_format(reading, "%s has no utilization attribute %s", node, name);
}

/* A resource never runs on a node that lacks a utilization attribute which the resource requires. */
static void note_missing_utilization(struct reading *reading, struct cib *cib, const struct cib_element *requirement)
{
	const char *name = cib_get(requirement, "name"), *strategy = cib_property_value(cib, "placement-strategy");

	if (*strategy == '\0' || strcasecmp(strategy, "default") == 0 || !cib_is_certain(cib, requirement) ||
	    cib_number(cib_get(requirement, "value"), 0) <= 0)
		return;
	for (const struct cib_element *node = cib_first_in(cib, "nodes"); node != NULL; node = node->next) {
		if (cib_pair(cib, node, "utilization", name) != NULL)
			continue;
		EACH_ELEMENT(at, cib->root, "primitive")
			if (cib_pair(cib, at, "utilization", name) == requirement)
				note_node_without(reading, cib, at, requirement, cib_get(node, "uname"));
	}
}

/* Pacemaker tells monitors apart by their interval. */
struct cib_new_monitor cib_suggest_monitor(const struct cib *cib, const struct cib_element *primitive)
{
	uint32_t seconds = cib_is_promotable(cib, primitive) ? 9 : 10;

	for (const struct cib_element *op = NULL; (op = cib_next_op(cib, primitive, op)) != NULL;)
		if (strcmp(cib_get(op, "name"), "monitor") == 0 &&
		    cib_time_ms(cib_get(op, "interval")) == seconds * 1000) {
			seconds++;
			op = NULL; /* check the new interval from the start */
		}
	return (struct cib_new_monitor){.interval_s = seconds, .is_second = cib_has_disabled_monitor(cib, primitive)};
}

/* One note covers all resources, because many CIBs have no monitors at all. */
static void note_missing_monitors(struct reading *reading, struct cib *cib, bool promoted)
{
	struct name_list list = {0};
	const char *lack = promoted ? take_format(reading, "with role=%s, so a failure of the promoted instance goes",
						  cib_promoted_role(cib))
				    : "with an interval, so failures go";

	EACH_ELEMENT(at, cib->root, "primitive")
		if (cib_is_service(cib, at) && cib_monitor_ms(cib, at) == 0 &&
		    cib_is_promotable(cib, at) == promoted && !cib_has_disabled_monitor(cib, at))
			add_name(reading, &list, at);
	if (list.count == 0)
		return;
	cib_note(reading, cib, CIB_SETTING, promoted ? "no-monitor-of-primary" : "no-monitor",
		 cib_get(list.first, "id"), list.first->line, "No monitor %s undetected: %s.", lack,
		 describe_names(reading, &list));
}

static void note_disabled_monitors(struct reading *reading, struct cib *cib)
{
	struct name_list list = {0};

	EACH_ELEMENT(at, cib->root, "primitive")
		if (cib_is_service(cib, at) && cib_monitor_ms(cib, at) == 0 && cib_has_disabled_monitor(cib, at))
			add_name(reading, &list, at);
	if (list.count != 0)
		cib_note(reading, cib, CIB_SETTING, "disabled-monitor", cib_get(list.first, "id"), list.first->line,
			 "The monitor has enabled=false, so failures go undetected: %s.",
			 describe_names(reading, &list));
}

/* Not every resource is made to fail, so the runs may not show this. */
static void note_on_fail(struct reading *reading, struct cib *cib, const char *value, const char *effect)
{
	struct name_list list = {0};
	uint32_t line;

	EACH_ELEMENT(at, cib->root, "primitive")
		if (cib_is_service(cib, at) && cib_monitor_ms(cib, at) != 0 &&
		    strcasecmp(cib_monitor_on_fail(cib, at, &line), value) == 0)
			add_name(reading, &list, at);
	if (list.count == 0)
		return;
	(void)cib_monitor_on_fail(cib, list.first, &line);
	cib_note(reading, cib, CIB_SETTING, "on-fail", cib_get(list.first, "id"), line,
		 "With on-fail=%s, a single failed monitor %s: %s.", value, effect, describe_names(reading, &list));
}

static void note_failure_reactions(struct reading *reading, struct cib *cib)
{
	if (!cib_fencing_is_disabled(cib))
		note_on_fail(reading, cib, "fence", "gets the node fenced");
	note_on_fail(reading, cib, "standby", "moves all resources off the node");
	note_on_fail(reading, cib, "block", "leaves the resource unmanaged, without a restart or move");
	note_on_fail(reading, cib, "stop", "stops the resource, without a restart or move");
	note_on_fail(reading, cib, "ignore", "is ignored, without a restart or move");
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
	cib_note_constraints(reading, cib);
	note_failure_reactions(reading, cib);
	note_missing_monitors(reading, cib, false);
	note_missing_monitors(reading, cib, true);
	note_disabled_monitors(reading, cib);
}
