/* Settings that change every answer: people have to know them before they read on, with the command that mends each. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

enum setting_place { IN_OPTIONS, IN_RESOURCE, IN_NODE };

struct setting_row {
	enum setting_place place;
	const char *name;
	bool (*is_so)(const char *value);
	const char *words;       /* "@": the resource or the node */
	const char *pcs, *crmsh; /* what mends it; NULL: a state of the moment, which somebody may want */
	const char *later;       /* sets such a state while the cluster runs; NULL: it is the same from the start */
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
	{IN_OPTIONS, "stonith-enabled", cib_is_false,
	 "Nobody makes sure that a node out of reach is off: services can run on both sides. "
	 "Once the cluster has fencing devices:",
	 "pcs property set stonith-enabled=true", "crm configure property stonith-enabled=true", NULL},
	{IN_OPTIONS, "no-quorum-policy", is_ignore,
	 "A part of the cluster without quorum goes on: only fencing keeps services from running twice.",
	 "pcs property set no-quorum-policy=stop", "crm configure property no-quorum-policy=stop", NULL},
	{IN_OPTIONS, "startup-fencing", cib_is_false,
	 "A node that starts alone does not fence the others first: services can run there, too.",
	 "pcs property set startup-fencing=true", "crm configure property startup-fencing=true", NULL},
	{IN_OPTIONS, "enable-startup-probes", cib_is_false,
	 "What runs already when Pacemaker starts is not found, and started once more.",
	 "pcs property set enable-startup-probes=true", "crm configure property enable-startup-probes=true", NULL},
	{IN_OPTIONS, "symmetric-cluster", cib_is_false,
	 "A resource runs only where a constraint lets it, and without one nowhere.",
	 "pcs constraint location RESOURCE prefers NODE=0", "crm configure location NAME RESOURCE 0: NODE", NULL},
	{IN_OPTIONS, "maintenance-mode", cib_is_true, "Pacemaker starts, stops and moves nothing, whatever fails.",
	 NULL, NULL, "crm_attribute --type crm_config --name maintenance-mode --update true"},
	{IN_OPTIONS, "stop-all-resources", cib_is_true, "No resource runs.", NULL, NULL, NULL},
	{IN_RESOURCE, "is-managed", cib_is_false, "Pacemaker neither starts, stops nor moves @.", NULL, NULL,
	 "crm_resource --resource @ --meta --set-parameter is-managed --parameter-value false"},
	{IN_RESOURCE, "maintenance", cib_is_true, "Pacemaker leaves @ alone, and does not see when it fails.", NULL,
	 NULL, "crm_resource --resource @ --meta --set-parameter maintenance --parameter-value true"},
	{IN_RESOURCE, "target-role", is_stopped, "@ is stopped.", NULL, NULL, NULL},
	{IN_RESOURCE, "target-role", is_unpromoted, "@ is promoted nowhere.", NULL, NULL, NULL},
	{IN_NODE, "standby", cib_is_true, "The node @ runs no resources.", NULL, NULL, NULL},
	{IN_NODE, "maintenance", cib_is_true, "Pacemaker starts, stops and moves nothing on node @.", NULL, NULL,
	 "crm_attribute --node @ --name maintenance --update true"},
};

static const char *fill_command(struct reading *reading, const char *text, const char *name)
{
	const char *gap = strchr(text, '@');

	return gap == NULL ? text : take_format(reading, "%.*s%s%s", (int)(gap - text), text, name, gap + 1);
}

/* For all resources, where there is no one. */
static const char *set_later(struct reading *reading, const struct setting_row *row, const char *whose)
{
	if (row->later == NULL)
		return NULL;
	if (row->place == IN_RESOURCE && *whose == '\0')
		return take_format(reading, "crm_attribute --type rsc_defaults --name %s --update %s", row->name,
				   row->is_so("true") ? "true" : "false");
	return fill_command(reading, row->later, cib_shell_word(reading, whose));
}

/* Where the pair stands, and whose it is; "": everybody's, as in rsc_defaults. */
static bool is_in(const struct cib_element *pair, enum setting_place place, const char **whose)
{
	const struct cib_element *set = pair->parent, *owner = set->parent;

	*whose = cib_get(owner, "id");
	switch (place) {
	case IN_OPTIONS:
		*whose = "";
		return cib_is(set, "cluster_property_set");
	case IN_RESOURCE:
		return cib_is(set, "meta_attributes") && !cib_is(owner, "op") && !cib_is(owner, "op_defaults");
	case IN_NODE:
		*whose = cib_get(owner, "uname");
		return cib_is(owner, "node");
	}
	return false;
}

static void tell_pair(struct reading *reading, struct cib *cib, struct cib_element *pair)
{
	const char *name = cib_get(pair, "name"), *whose;

	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		const struct setting_row *row = &rows[i];
		bool all;

		if (strcmp(row->name, name) != 0 || !row->is_so(cib_get(pair, "value")) ||
		    !is_in(pair, row->place, &whose))
			continue;
		all = row->place == IN_RESOURCE && *whose == '\0';
		cib_note(reading, cib,
			 (struct cib_note){
				 .kind = CIB_SETTING,
				 .code = row->name,
				 .spelling = cib_user_spelling(reading, cib, row->name),
				 .id = whose,
				 .line = pair->line,
				 .text = fill_command(reading, row->words, all ? "any resource" : whose),
				 .pcs = row->pcs == NULL
						? NULL
						: fill_command(reading, cib_user_spelling(reading, cib, row->pcs),
							       cib_shell_word(reading, whose)),
				 .crmsh = row->crmsh == NULL
						  ? NULL
						  : fill_command(reading, cib_user_spelling(reading, cib, row->crmsh),
								 cib_shell_word(reading, whose)),
				 .temporary = row->pcs == NULL ? pair : NULL,
				 .set_command = set_later(reading, row, whose)});
	}
}

/* Scheduler and crm_verify of Pacemaker 2.1.5 end by a failed assertion, again and again. */
static void tell_misplaced(struct reading *reading, struct cib *cib, const struct cib_element *pair)
{
	const char *resource = cib_get(pair->parent->parent, "id"), *word = cib_shell_word(reading, resource);

	if (strcmp(cib_get(pair, "name"), "container-attribute-target") != 0 || cib_is_within(pair, "bundle"))
		return;
	cib_note(reading, cib,
		 (struct cib_note){
			 .kind = CIB_SETTING,
			 .code = "container-attribute-target",
			 .id = resource,
			 .line = pair->line,
			 .text = take_format(reading,
					     "This setting makes Pacemaker's scheduler crash: %s is in no bundle. "
					     "It is left out here.",
					     resource),
			 .pcs = take_format(reading, "pcs resource meta %s container-attribute-target=", word),
			 .crmsh = take_format(reading, "crm resource meta %s delete container-attribute-target",
					      word)});
}

/* The node that a rule names: "#uname eq alfa"; "": it names none. */
static const char *node_of_rule(const struct cib_element *constraint)
{
	for (const struct cib_element *at = constraint->first; at != NULL; at = cib_walk(at, constraint))
		if (cib_is(at, "expression") && strcmp(cib_get(at, "attribute"), "#uname") == 0 &&
		    strcmp(cib_get(at, "operation"), "eq") == 0)
			return cib_get(at, "value");
	return "";
}

/* A lifetime that is over. */
static bool is_over(struct reading *reading, const struct cib *cib, const struct cib_element *constraint)
{
	for (const struct cib_element *at = constraint->first; at != NULL; at = cib_walk(at, constraint))
		if (cib_is(at, "date_expression") && !cib_date_holds(reading, cib, at))
			return true;
	return false;
}

/* What "move" and "ban" leave behind. */
static void tell_constraint(struct reading *reading, struct cib *cib, struct cib_element *constraint)
{
	const char *id = cib_get(constraint, "id"), *resource = cib_get(constraint, "rsc"),
		   *node = cib_get(constraint, "node");
	bool prefers = strncmp(id, "cli-prefer-", 11) == 0, bans = strncmp(id, "cli-ban-", 8) == 0;

	if ((!prefers && !bans) || is_over(reading, cib, constraint))
		return;
	if (*node == '\0') /* a rule says which */
		node = *node_of_rule(constraint) == '\0' ? "its node" : node_of_rule(constraint);
	cib_note(reading, cib,
		 (struct cib_note){
			 .kind = CIB_SETTING,
			 .code = prefers ? "cli-prefer" : "cli-ban",
			 .id = id,
			 .line = constraint->line,
			 .text = prefers ? take_format(reading,
						       "Left by a \"move\": whenever %s returns, %s goes back to it.",
						       node, resource)
					 : take_format(reading, "Left by a \"ban\" or \"move\": %s never runs on %s.",
						       resource, node),
			 .pcs = take_format(reading, "pcs resource clear %s", cib_shell_word(reading, resource)),
			 .crmsh = take_format(reading, "crm resource clear %s", cib_shell_word(reading, resource)),
			 .temporary = constraint});
}

static bool is_end(const char *action)
{
	return strcmp(action, "stop") == 0 || strcmp(action, "demote") == 0;
}

/* "start ascs, then stop ers": without symmetrical=false Pacemaker turns it round, too, and may then wait for itself. */
static void tell_order(struct reading *reading, struct cib *cib, const struct cib_element *order)
{
	const char *id = cib_get(order, "id"), *kind = cib_get(order, "kind"), *first = cib_get(order, "first"),
		   *then = cib_get(order, "then"), *one = cib_get(order, "first-action"),
		   *other = cib_get(order, "then-action"), *word = cib_shell_word(reading, id);

	one = *one == '\0' ? "start" : one;
	other = *other == '\0' ? one : other;
	kind = *kind == '\0' ? "Mandatory" : kind;
	if (*first == '\0' || *then == '\0' || is_end(one) == is_end(other) || strcmp(kind, "Serialize") == 0 ||
	    cib_is_false(cib_get(order, "symmetrical")))
		return;
	first = cib_shell_word(reading, first);
	then = cib_shell_word(reading, then);
	cib_note(reading, cib,
		 (struct cib_note){
			 .kind = CIB_SETTING,
			 .code = "two-way-order",
			 .id = id,
			 .line = order->line,
			 .text = take_format(reading,
					     "%s also holds the other way round: %s stops only after %s has started. "
					     "Pacemaker may wait for itself, and move nothing.",
					     id, cib_get(order, "first"), cib_get(order, "then")),
			 .pcs = take_format(reading,
					    "pcs constraint delete %s && pcs constraint order %s %s then %s %s "
					    "kind=%s symmetrical=false id=%s",
					    word, one, first, other, then, kind, word),
			 .crmsh = take_format(reading,
					      "crm configure delete %s && crm configure order %s %s: %s:%s %s:%s "
					      "symmetrical=false",
					      word, word, kind, first, one, then, other)});
}

/* A node without the capacity that a resource asks for never runs it. */
static void tell_capacity(struct reading *reading, struct cib *cib, const struct cib_element *need)
{
	const struct cib_element *nodes = cib_child(cib_child(cib->root, "configuration"), "nodes");
	const struct cib_element *strategy = cib_property(cib, "placement-strategy");
	const char *name = cib_get(need, "name"), *resource = cib_get(need->parent->parent, "id");

	if (strategy == NULL || strcmp(cib_get(strategy, "value"), "default") == 0 ||
	    cib_is(need->parent->parent, "node"))
		return;
	for (const struct cib_element *node = nodes->first; node != NULL; node = node->next) {
		const char *uname = cib_get(node, "uname"), *word = cib_shell_word(reading, uname);

		if (cib_pair(cib, node, "utilization", name) != NULL)
			continue;
		cib_note(reading, cib,
			 (struct cib_note){
				 .kind = CIB_SETTING,
				 .code = "utilization",
				 .id = resource,
				 .line = need->line,
				 .text = take_format(reading,
						     "%s never runs on %s, which does not say how much %s it has.",
						     resource, uname, name),
				 .pcs = take_format(reading, "pcs node utilization %s %s=NUMBER", word, name),
				 .crmsh = take_format(reading, "crm node utilization %s set %s NUMBER", word, name)});
	}
}

#define NAMED_MAX 3u

/* All in one note: many files have none anywhere. */
static void tell_monitors(struct reading *reading, struct cib *cib, bool promoted)
{
	const struct cib_element *first = NULL;
	const char *names = "", *word;
	uint32_t count = 0;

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
	word = cib_shell_word(reading, cib_get(first, "id"));
	cib_note(reading, cib,
		 (struct cib_note){
			 .kind = CIB_SETTING,
			 .code = promoted ? "no-monitor-of-primary" : "no-monitor",
			 .id = cib_get(first, "id"),
			 .line = first->line,
			 .text = take_format(
				 reading,
				 promoted ? "Nobody notices when a primary fails, as it has no monitor of its "
					    "own, with role=%2$s: %1$s."
					  : "Nobody notices when one of these fails, as it has no monitor: "
					    "%1$s.",
				 names, cib_promoted_role(cib)),
			 .pcs = promoted ? take_format(reading, "pcs resource op add %s monitor interval=9s role=%s",
						       word, cib_promoted_role(cib))
					 : take_format(reading, "pcs resource op add %s monitor interval=10s", word),
			 .crmsh = take_format(reading,
					      promoted ? "crm configure monitor %s:Master 9s"
						       : "crm configure monitor %s 10s",
					      word)});
}

void cib_note_settings(struct reading *reading, struct cib *cib)
{
	for (struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		if (cib_is(at, "rsc_location"))
			tell_constraint(reading, cib, at);
		else if (cib_is(at, "rsc_order"))
			tell_order(reading, cib, at);
		else if (cib_is(at, "nvpair") && cib_is(at->parent, "utilization"))
			tell_capacity(reading, cib, at);
		else if (cib_is(at, "nvpair") && cib_is(at->parent, "meta_attributes"))
			tell_misplaced(reading, cib, at);
		if (cib_is(at, "nvpair"))
			tell_pair(reading, cib, at);
	}
	tell_monitors(reading, cib, false);
	tell_monitors(reading, cib, true);
}
