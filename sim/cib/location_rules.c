#include "sim/cib/location_rules.h"

#include <regex.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text.h"
#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

/* In this order, so that "and" is the minimum and "or" the maximum. */
enum rule_result { RULE_FALSE, RULE_UNKNOWN, RULE_TRUE };

uint32_t cib_node_count(const struct cib *cib)
{
	uint32_t count = 0;

	for (const struct cib_element *node = cib_first_in(cib, "nodes"); node != NULL; node = node->next)
		count++;
	return count;
}

struct cib_element *cib_find_resource(const struct cib *cib, const char *id)
{
	const struct cib_element *resources = cib_section(cib, "resources");

	return *id == '\0' || resources == NULL ? NULL : cib_by_id(resources, id);
}

const struct cib_element *cib_find_type(const struct cib *cib, const char *type, bool unless_cloned)
{
	EACH_ELEMENT(at, cib->root, "primitive")
		if (strncmp(cib_inherited(cib, at, "type"), type, strlen(type)) == 0 &&
		    !(unless_cloned && cib_is_cloned(at)))
			return at;
	return NULL;
}

bool cib_is_cloned(const struct cib_element *resource)
{
	return resource != cib_outermost(resource) && !cib_is(cib_outermost(resource), "group");
}

bool cib_is_scattered(const struct cib *cib, const struct cib_element *resource)
{
	return cib_is(resource, "group") && cib_is_false(cib_meta(cib, resource, "collocated"));
}

bool cib_has_promotable(const struct cib *cib, const struct cib_element *resource)
{
	const struct cib_element *primitive = cib_next(resource, NULL, "primitive");

	return primitive != NULL && cib_is_promotable(cib, primitive);
}

bool cib_is_service(const struct cib *cib, const struct cib_element *element)
{
	return cib_is(element, "group") || cib_is(element, "clone") || cib_is(element, "master") ||
	       cib_is(element, "bundle") || (cib_is(element, "primitive") && !cib_is_fence_device(cib, element));
}

const struct cib_element *cib_outermost(const struct cib_element *resource)
{
	while (resource->parent != NULL && !cib_is(resource->parent, "resources"))
		resource = resource->parent;
	return resource;
}

bool cib_is_promoted_role(const char *role)
{
	return strcasecmp(role, "Promoted") == 0 || strcasecmp(role, "Master") == 0;
}

bool cib_is_stop_or_demote(const char *action)
{
	return strcmp(action, "stop") == 0 || strcmp(action, "demote") == 0;
}

bool cib_is_temporary(const struct cib *cib, const struct cib_element *element)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (cib->notes[i].temporary == element)
			return true;
	return false;
}

/* ---- node attributes ---- */

bool cib_names_attribute(const struct cib_element *element, const char *name)
{
	return strcmp(cib_get(element, "attribute"), name) == 0 ||
	       strcmp(cib_get(element, "score-attribute"), name) == 0 ||
	       strcmp(cib_get(element, "node-attribute"), name) == 0;
}

bool cib_tests_attribute(const struct cib_element *within, const char *name)
{
	for (const struct cib_element *at = within; at != NULL; at = cib_walk(at, within))
		if (cib_names_attribute(at, name))
			return true;
	return false;
}

const struct cib_element *cib_saved_attributes(const struct cib *cib, const char *node)
{
	for (const struct cib_element *at = cib->saved ? cib->saved->first : NULL; at != NULL; at = at->next)
		if (cib_is(at, "node_state") && strcmp(cib_get(at, "uname"), node) == 0 && cib_was_online(at))
			return cib_child(at, "transient_attributes");
	return NULL;
}

/* Follows attributes_update() in sim/programs/agent. */
const char *cib_attribute_of(struct reading *reading, const struct cib *cib, const struct cib_element *primitive)
{
	const char *type = cib_inherited(cib, primitive, "type"), *fallback;
	const char *name = cib_value(cib, primitive, "instance_attributes", "name");

	if (strcmp(type, "ping") == 0 || strcmp(type, "pingd") == 0)
		fallback = "pingd";
	else if (strcmp(type, "ethmonitor") == 0)
		fallback = take_format(reading, "ethmonitor-%s",
				       cib_value(cib, primitive, "instance_attributes", "interface"));
	else if (strcmp(type, "diskd") == 0)
		fallback = "diskcheck_status";
	else if (strcmp(type, "attribute") == 0)
		fallback = take_format(reading, "opa-%s", cib_get(primitive, "id"));
	else
		return NULL;
	return *name != '\0' ? name : fallback;
}

bool cib_tests_connectivity(const struct cib *cib, const struct cib_element *primitive)
{
	static const char *const types[] = {"ping", "pingd", "ethmonitor", NULL};

	return text_is_in(cib_inherited(cib, primitive, "type"), types);
}

/* The stub agent does not fail for a low score. */
bool cib_can_disconnect(const struct cib *cib, const struct cib_element *primitive)
{
	return cib_tests_connectivity(cib, primitive) && cib_is_cloned(primitive) &&
	       !cib_is_promotable(cib, primitive) && cib_monitor_ms(cib, primitive) != 0 &&
	       cib_pair(cib, primitive, "instance_attributes", "failure_score") == NULL;
}

bool cib_agent_sets(struct reading *reading, const struct cib *cib, const char *attribute)
{
	if (strncmp(attribute, "master-", 7) == 0 || strncmp(attribute, "#health", 7) == 0)
		return true;
	EACH_ELEMENT(at, cib_section(cib, "resources"), "primitive") {
		const char *name = cib_attribute_of(reading, cib, at);

		if (name != NULL && strcmp(name, attribute) == 0)
			return true;
	}
	return false;
}

/* Returns false if the value is only known in a running cluster. *value is NULL for an undefined attribute. */
static bool find_attribute_value(const struct location_query *query, const char *name, const char **value)
{
	const struct cib_element *saved = cib_saved_attributes(query->cib, cib_get(query->node, "uname"));
	const struct cib_element *pair = NULL;

	if (strcmp(name, "#uname") == 0 || strcmp(name, "#kind") == 0) {
		*value = name[1] == 'u' ? cib_get(query->node, "uname") : "cluster";
		return true;
	}
	if (query->failed != NULL && strcmp(name, query->failed) == 0) {
		*value = "0";
		return true;
	}
	if (query->as_saved && saved != NULL)
		pair = cib_pair(query->cib, saved, "instance_attributes", name);
	else if (cib_agent_sets(query->reading, query->cib, name))
		return false;
	if (pair == NULL && (*name == '#' || strchr(name, '%') != NULL))
		return false;
	pair = pair != NULL ? pair : cib_pair(query->cib, query->node, "instance_attributes", name);
	*value = pair == NULL ? NULL : cib_get(pair, "value");
	return pair == NULL || cib_is_certain(query->cib, pair);
}

const char *location_unset_attribute(struct reading *reading, const struct cib *cib,
				     const struct cib_element *constraint)
{
	EACH_ELEMENT(at, constraint, "expression") {
		struct location_query query = {.reading = reading, .cib = cib, .node = cib_first_in(cib, "nodes")};
		const char *name = cib_get(at, "attribute"), *value = NULL;

		while (query.node != NULL && find_attribute_value(&query, name, &value) && value == NULL)
			query.node = query.node->next;
		if (query.node == NULL)
			return name;
	}
	return NULL;
}

/* ---- rules ---- */

static enum rule_result result_of(bool holds)
{
	return holds ? RULE_TRUE : RULE_FALSE;
}

static bool parse_integer(const char *text, long long *number)
{
	char *end;

	*number = strtoll(text, &end, 10);
	return end != text && *end == '\0';
}

static enum rule_result compare_values(const char *operation, const char *type, const char *value, const char *other)
{
	bool is_equality = strcmp(operation, "eq") == 0 || strcmp(operation, "ne") == 0;
	long long left, right;
	int order;

	if (value == NULL)
		return is_equality ? result_of(*operation == 'n') : RULE_UNKNOWN;
	if (strcmp(type, "string") == 0 || (*type == '\0' && is_equality))
		order = strcasecmp(value, other);
	else if (strcmp(type, "version") != 0 && parse_integer(value, &left) && parse_integer(other, &right))
		order = (left > right) - (left < right);
	else
		return RULE_UNKNOWN;
	if (order == 0)
		return result_of(strcmp(operation, "eq") == 0 || strcmp(operation, "lte") == 0 ||
				 strcmp(operation, "gte") == 0);
	return result_of(*operation == 'n' || *operation == (order < 0 ? 'l' : 'g'));
}

static enum rule_result evaluate_expression(const struct location_query *query, const struct cib_element *expression)
{
	const char *operation = cib_get(expression, "operation"), *source = cib_get(expression, "value-source");
	const char *value;

	if (!find_attribute_value(query, cib_get(expression, "attribute"), &value) ||
	    (*source != '\0' && strcmp(source, "literal") != 0))
		return RULE_UNKNOWN;
	if (strstr(operation, "defined") != NULL)
		return result_of((value != NULL) == (*operation == 'd'));
	return compare_values(operation, cib_get(expression, "type"), value, cib_get(expression, "value"));
}

static enum rule_result evaluate_rule(const struct location_query *query, const struct cib_element *rule)
{
	bool is_or = strcmp(cib_get(rule, "boolean-op"), "or") == 0;
	enum rule_result all = result_of(!is_or);

	if (cib_is(rule, "expression"))
		return evaluate_expression(query, rule);
	if (cib_is(rule, "date_expression"))
		return result_of(cib_date_holds(query->reading, query->cib, rule));
	if (!cib_is(rule, "rule") || rule->first == NULL)
		return RULE_UNKNOWN;
	for (const struct cib_element *at = rule->first; at != NULL; at = at->next) {
		enum rule_result one = evaluate_rule(query, at);

		all = (one > all) == is_or ? one : all;
	}
	return all;
}

/* ---- constraints ---- */

bool cib_stands_for(const struct cib *cib, const char *id, const struct cib_element *resource)
{
	if (*id == '\0')
		return false;
	for (const struct cib_element *tag = cib_first_in(cib, "tags"); tag != NULL; tag = tag->next)
		if (strcmp(cib_get(tag, "id"), id) == 0)
			return cib_by_id(tag, cib_get(resource, "id")) != NULL;
	return strcmp(id, cib_get(resource, "id")) == 0 || strcmp(id, cib_get(resource, "template")) == 0;
}

/* regcomp() expands counted repetitions, which can take any amount of memory. */
static bool is_safe_pattern(const char *pattern)
{
	return strchr(pattern, '{') == NULL;
}

bool cib_matches_pattern(const char *pattern, const char *name)
{
	bool is_inverted = *pattern == '!', matches;
	regex_t compiled;

	if (!is_safe_pattern(pattern) || regcomp(&compiled, pattern + is_inverted, REG_EXTENDED | REG_NOSUB) != 0)
		return false;
	matches = regexec(&compiled, name, 0, NULL, 0) == 0;
	regfree(&compiled);
	return matches != is_inverted;
}

/* The constraint or its resource set, whichever names the resource and has the role; NULL if neither does. */
static const struct cib_element *selector_of(const struct cib *cib, const struct cib_element *constraint,
					     const struct cib_element *resource)
{
	if (!cib_is(constraint, "rsc_location"))
		return NULL;
	if (cib_has(constraint, "rsc-pattern") && cib_is(resource->parent, "resources") &&
	    cib_matches_pattern(cib_get(constraint, "rsc-pattern"), cib_get(resource, "id")))
		return constraint;
	EACH_ELEMENT(at, constraint, "resource_ref")
		if (cib_stands_for(cib, cib_get(at, "id"), resource))
			return at->parent;
	return cib_stands_for(cib, cib_get(constraint, "rsc"), resource) ? constraint : NULL;
}

static bool is_ban(const struct location_query *query, const struct cib_element *scored, const char *role)
{
	role = cib_has(scored, "role") ? cib_get(scored, "role") : role;
	if (cib_is(scored, "rule") && cib_has(scored, "role") && !cib_is_promoted_role(role))
		return false; /* Pacemaker 2.1.5 does not apply a rule with role=Started to a stopped resource */
	return cib_number(cib_get(scored, "score"), 0) <= -CIB_INFINITY &&
	       (*role == '\0' || strcasecmp(role, "Started") == 0 || (query->promoted && cib_is_promoted_role(role)));
}

static bool names_node(const struct location_query *query, const struct cib_element *constraint)
{
	return strcasecmp(cib_get(constraint, "node"), cib_get(query->node, "uname")) == 0;
}

bool location_bans(const struct location_query *query, const struct cib_element *constraint,
		   const struct cib_element *resource)
{
	const struct cib_element *selector = selector_of(query->cib, constraint, resource);

	if (selector == NULL || cib_is_cloned(resource) || cib_child(constraint, "lifetime") != NULL)
		return false;
	for (const struct cib_element *rule = constraint->first; rule != NULL; rule = rule->next)
		if (cib_is(rule, "rule") && is_ban(query, rule, cib_get(selector, "role")) &&
		    evaluate_rule(query, rule) == RULE_TRUE)
			return true;
	return is_ban(query, constraint, cib_get(selector, "role")) && names_node(query, constraint);
}

static bool may_allow(const struct location_query *query, const struct cib_element *constraint)
{
	for (const struct cib_element *rule = constraint->first; rule != NULL; rule = rule->next)
		if (cib_is(rule, "rule") && evaluate_rule(query, rule) != RULE_FALSE)
			return true;
	return names_node(query, constraint);
}

bool location_is_missing(const struct location_query *query, const struct cib_element *resource)
{
	if (!cib_is_false(cib_property_value(query->cib, "symmetric-cluster")))
		return false;
	resource = cib_outermost(resource);
	for (const struct cib_element *at = cib_first_in(query->cib, "constraints"); at != NULL; at = at->next)
		for (const struct cib_element *part = resource; part != NULL; part = cib_walk(part, resource))
			if ((selector_of(query->cib, at, part) != NULL ||
			     !is_safe_pattern(cib_get(at, "rsc-pattern"))) &&
			    may_allow(query, at))
				return false;
	return true;
}
