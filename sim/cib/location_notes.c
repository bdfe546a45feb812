/* Notes the resources that location constraints leave with no node to fail over to. */
#include <string.h>
#include <strings.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

#define SCORE_NEVER (-1000000)

static bool is_ban(const struct cib_element *element)
{
	const char *role = cib_get(element, "role");

	return cib_number(cib_get(element, "score"), 0) <= SCORE_NEVER &&
	       (*role == '\0' || strcasecmp(role, "Started") == 0);
}

/* Only rules that consist of node names are evaluated: other attributes change while the cluster runs. */
static bool rule_selects(const struct cib_element *rule, const char *node)
{
	bool any = false, all = true;

	for (const struct cib_element *at = rule->first; at != NULL; at = at->next) {
		const char *operation = cib_get(at, "operation");
		bool is_equal = strcasecmp(cib_get(at, "value"), node) == 0;
		bool holds = strcmp(cib_get(at, "attribute"), "#uname") == 0 &&
			     strcmp(operation, is_equal ? "eq" : "ne") == 0;

		any = any || holds;
		all = all && holds;
	}
	return any && (all || strcmp(cib_get(rule, "boolean-op"), "or") == 0);
}

bool cib_bans(const struct cib_element *constraint, const char *resource, const char *node)
{
	if (!cib_is(constraint, "rsc_location") || strcmp(cib_get(constraint, "rsc"), resource) != 0)
		return false;
	for (const struct cib_element *rule = constraint->first; rule != NULL; rule = rule->next)
		if (cib_is(rule, "rule") && is_ban(rule) && rule_selects(rule, node))
			return true;
	return is_ban(constraint) && strcasecmp(cib_get(constraint, "node"), node) == 0;
}

static void note_resource(struct reading *reading, struct cib *cib, const char *resource)
{
	const struct cib_element *configuration = cib_child(cib->root, "configuration");
	const struct cib_element *nodes = cib_child(configuration, "nodes"),
				 *constraints = cib_child(configuration, "constraints");
	const char *allowed = NULL, *reasons = "";
	uint32_t line = 0;

	if (nodes == NULL || constraints == NULL)
		return;
	for (const struct cib_element *node = nodes->first; node != NULL; node = node->next) {
		const struct cib_element *ban = constraints->first;
		const char *name = cib_get(node, "uname");

		/* The constraints of "move" and "ban" have their own note. */
		while (ban != NULL && (!cib_bans(ban, resource, name) || strncmp(cib_get(ban, "id"), "cli-", 4) == 0))
			ban = ban->next;
		if (ban == NULL && allowed != NULL)
			return;
		if (ban == NULL) {
			allowed = name;
			continue;
		}
		line = *reasons ? line : ban->line;
		reasons = take_format(reading, "%s%s%s bans it from %s", reasons, *reasons ? ", " : "",
				      cib_get(ban, "id"), name);
	}
	if (*reasons)
		cib_note(reading, cib, CIB_SETTING, CIB_NOTE_CONFINED, resource, line,
			 "%s can run %s%s: the constraint %s.", resource, allowed ? "only on " : "on no node",
			 allowed ? allowed : "", reasons);
}

void cib_note_locations(struct reading *reading, struct cib *cib)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is(at, "group") || cib_is(at, "clone") || cib_is(at, "master") || cib_is(at, "bundle") ||
		    (cib_is(at, "primitive") && strcmp(cib_inherited(cib, at, "class"), "stonith") != 0))
			note_resource(reading, cib, cib_get(at, "id"));
}
