/*
 * What the status section says that changes the results. Virtual nodes start with an empty one, so each such fact
 * becomes a temporary state, a permanent node attribute, or a note that it is not simulated.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/location_rules.h"
#include "sim/cib/rewrite.h"

struct saved_node {
	struct reading *reading;
	struct cib *cib;
	struct cib_element *node;
	const char *name;
	const struct cib_element *attributes;
};

bool cib_was_online(const struct cib_element *node_state)
{
	const char *controller = cib_get(node_state, "crmd"); /* a timestamp since Pacemaker 2.1.7 */

	return strcmp(controller, "offline") != 0 && strcmp(controller, "0") != 0;
}

static struct cib_note *note_state(const struct saved_node *saved, const char *code, const char *id, uint32_t line,
				   const char *text)
{
	struct cib_note *note = cib_note(saved->reading, saved->cib, CIB_SETTING, code, id, line, "%s", text);

	/* The state is in no element of the configuration, so there is nothing to remove. */
	note->temporary = cib_add(saved->reading, saved->cib->saved, "state", line);
	note->node = saved->name;
	return note;
}

static const char *command_to_update(const struct saved_node *saved, const char *name, const char *value)
{
	return take_format(saved->reading, "attrd_updater --node %s --name %s --update %s",
			   cib_shell_word(saved->reading, saved->name), cib_shell_word(saved->reading, name), value);
}

/* For attributes that the stub agents would overwrite, a ban has the same effect. */
static void simulate_as_ban(const struct saved_node *saved, struct cib_note *note, const struct cib_element *resource,
			    bool of_promotion)
{
	note->resource = cib_get(resource, "id");
	note->of_promotion = of_promotion;
	note->set_command =
		take_format(saved->reading, "crm_resource --ban --resource %s --node %s%s",
			    cib_shell_word(saved->reading, note->resource),
			    cib_shell_word(saved->reading, saved->name), of_promotion ? " --promoted" : "");
}

/* Whether the last operation on the node left the resource running. */
static bool was_active(const struct cib_element *node_state, const char *id)
{
	const struct cib_element *history = cib_child(node_state, "lrm"), *last = NULL;

	history = history == NULL ? NULL : cib_by_id(history, id);
	for (const struct cib_element *at = history == NULL ? NULL : history->first; at != NULL; at = at->next)
		if (last == NULL || atoll(cib_get(at, "call-id")) > atoll(cib_get(last, "call-id")))
			last = at;
	return last != NULL && strcmp(cib_get(last, "rc-code"), "0") == 0 &&
	       strcmp(cib_get(last, "operation"), "stop") != 0 &&
	       strcmp(cib_get(last, "operation"), "migrate_to") != 0;
}

static void note_active_twice(struct reading *reading, struct cib *cib, const struct cib_element *primitive)
{
	const char *id = cib_get(primitive, "id"), *first = NULL;

	for (const struct cib_element *at = cib->saved->first; at != NULL; at = at->next) {
		if (!cib_is(at, "node_state") || !cib_was_online(at) || !was_active(at, id))
			continue;
		if (first != NULL) {
			cib_note(
				reading, cib, CIB_NOT_SIMULATED, CIB_NOTE_ACTIVE_TWICE, id, at->line,
				"%s was active on %s and %s when the CIB was saved. Check that nothing but Pacemaker "
				"starts it, such as systemd at boot.",
				id, first, cib_get(at, "uname"));
			return;
		}
		first = cib_get(at, "uname");
	}
}

/* ---- fail counts and promotion scores ---- */

/* Whether the name is PREFIX ID, alone or followed by a clone instance or an operation. */
static bool is_attribute_of(const char *name, const char *prefix, const char *id)
{
	size_t skipped = strlen(prefix), size = strlen(id);

	return strncmp(name, prefix, skipped) == 0 && strncmp(name + skipped, id, size) == 0 &&
	       strchr(":#", name[skipped + size]) != NULL;
}

static void note_fail_count(const struct saved_node *saved, const struct cib_element *primitive)
{
	struct reading *reading = saved->reading;
	const char *id = cib_get(primitive, "id"), *expiry = cib_meta(saved->cib, primitive, "failure-timeout");
	int32_t limit = cib_number(cib_meta(saved->cib, primitive, "migration-threshold"), CIB_INFINITY);
	const struct cib_element *last = NULL;
	struct cib_note *note;
	int64_t count = 0;

	for (const struct cib_element *at = saved->attributes; at != NULL; at = cib_walk(at, saved->attributes))
		if (is_attribute_of(cib_get(at, "name"), "fail-count-", id)) {
			count += cib_number(cib_get(at, "value"), 0);
			last = at;
		}
	if (count <= 0)
		return;
	if (!cib_is_service(saved->cib, primitive)) {
		cib_note(reading, saved->cib, CIB_NOT_SIMULATED, CIB_NOTE_FAILED_DEVICE, id, last->line,
			 "The fencing device %s has failed on %s; the simulation assumes that it works.", id,
			 saved->name);
		return;
	}
	if (limit <= 0 || count < limit) {
		cib_note(reading, saved->cib, CIB_NOT_SIMULATED, "earlier-failures", id, last->line,
			 "%s has a fail count of %lld on %s; the simulation starts from 0.", id, (long long)count,
			 saved->name);
		return;
	}
	note = note_state(
		saved, "fail-count", id, last->line,
		take_format(reading, "%s has failed on %s (fail count %s), and cannot run there until %s.", id,
			    saved->name, count >= CIB_INFINITY ? "INFINITY" : take_format(reading, "%d", (int)count),
			    cib_time_ms(expiry) ? take_format(reading, "its failure-timeout of %s ends", expiry)
						: "it is cleaned up"));
	note->set_command = command_to_update(saved, take_format(reading, "fail-count-%s#start_0", id), "INFINITY");
	note->resource = id;
	note->obstacle = take_format(reading, "the fail count of %s keeps it off %s", id, saved->name);
}

static const struct cib_element *find_score(const struct cib_element *within, const char *id)
{
	const struct cib_element *at = within;

	while (at != NULL && !is_attribute_of(cib_get(at, "name"), "master-", id))
		at = cib_walk(at, within);
	return at;
}

/* Such a preference can make up for a promotion score that is missing, or negative but finite. */
static bool has_promotion_preference(const struct cib *cib)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is_within(at, "rsc_location") && cib_is_promoted_role(cib_get(at, "role")) &&
		    cib_number(cib_get(at, "score"), 1) > 0)
			return true;
	return false;
}

/* Agents refuse a promotion with a negative score or, as DRBD's does, by deleting the score. */
static void note_promotion_score(const struct saved_node *saved, const struct cib_element *primitive)
{
	const char *id = cib_get(primitive, "id"), *why;
	const struct cib_element *score = find_score(saved->attributes, id);
	struct cib_note *note;
	int32_t value;

	score = score != NULL ? score : find_score(saved->node, id);
	if (score == NULL &&
	    (!was_active(saved->attributes->parent, id) || find_score(saved->cib->saved, id) == NULL))
		return;
	value = score == NULL ? -1 : cib_number(cib_get(score, "value"), 0);
	if (value >= 0 || (value > -CIB_INFINITY && has_promotion_preference(saved->cib)))
		return;
	why = take_format(saved->reading, "the promotion score on %s is %s", saved->name,
			  score != NULL ? cib_get(score, "value") : "not set");
	note = note_state(saved, "promotion-score", id, (score != NULL ? score : saved->attributes)->line,
			  take_format(saved->reading,
				      "The agent of %s refuses a promotion: %s. Check that replication to this node "
				      "works.",
				      id, why));
	note->obstacle = why;
	simulate_as_ban(saved, note, cib_outermost(primitive), true);
}

/* ---- other node attributes ---- */

static bool is_unhealthy(const struct cib *cib, const char *name, const char *value)
{
	const char *strategy = cib_property_value(cib, "node-health-strategy");

	if (strncmp(name, "#health", 7) != 0)
		return false;
	if (strcmp(strategy, "only-green") == 0)
		return strcmp(value, "red") == 0 || strcmp(value, "yellow") == 0;
	return (strcmp(strategy, "migrate-on-red") == 0 || strcmp(strategy, "progressive") == 0) &&
	       strcmp(value, "red") == 0 && cib_property(cib, "node-health-red") == NULL;
}

static void note_node_state(const struct saved_node *saved, const struct cib_element *pair)
{
	const char *name = cib_get(pair, "name"), *value = cib_get(pair, "value"), *clause;
	struct cib_note *note;

	if (strcmp(name, "maintenance") == 0 && cib_is_true(value)) {
		note = note_state(saved, name, saved->name, pair->line,
				  take_format(saved->reading,
					      "Pacemaker does not start, stop or move resources on node %s.",
					      saved->name));
		note->set_command = command_to_update(saved, name, "true");
		return;
	}
	if (strcmp(name, "standby") == 0 && cib_is_true(value))
		clause = take_format(saved->reading, "%s is in standby until it reboots", saved->name);
	else if (is_unhealthy(saved->cib, name, value))
		clause = take_format(saved->reading, "%s has %s=%s", saved->name, name, value);
	else
		return;
	note = note_state(saved, *name == '#' ? "node-health" : name, saved->name, pair->line,
			  take_format(saved->reading, "Node %s, so it runs no resources%s.", clause,
				      *name == '#' && cib_has_meta(saved->cib, "allow-unhealthy-nodes")
					      ? " but those with allow-unhealthy-nodes"
					      : ""));
	note->obstacle = clause;
	note->set_command = command_to_update(saved, "standby", "true");
}

/* Nothing in the simulation would set an attribute that comes from a script or from a real agent. */
static void keep_attribute(const struct saved_node *saved, const struct cib_element *pair)
{
	const struct cib_element *constraint = cib_first_in(saved->cib, "constraints");
	const char *name = cib_get(pair, "name");

	if (*name == '\0' || constraint == NULL || !cib_tests_attribute(constraint->parent, name) ||
	    cib_agent_sets(saved->reading, saved->cib, name))
		return;
	cib_set_pair(saved->reading, saved->node, "instance_attributes", name, cib_get(pair, "value"));
	cib_note(saved->reading, saved->cib, CIB_CHANGED, "node-attribute", saved->name, pair->line,
		 "The node attribute %s of %s always keeps its saved value, %s.", name, saved->name,
		 cib_get(pair, "value"));
}

/* A rule that bans the resource because of what an agent had measured, such as a failed ping. */
static void note_saved_ban(const struct saved_node *saved, const struct cib_element *resource,
			   const struct cib_element *constraint)
{
	struct location_query query = {
		.reading = saved->reading, .cib = saved->cib, .node = saved->node, .promoted = true};
	const char *id = cib_get(constraint, "id"), *name = cib_get(resource, "id");
	struct cib_note *note;

	if (location_bans(&query, constraint, resource))
		return;
	query.as_saved = true;
	if (!location_bans(&query, constraint, resource))
		return;
	note = note_state(saved, "saved-attribute", id, constraint->line,
			  take_format(saved->reading,
				      "With the node attributes in the status section, the constraint %s bans %s "
				      "from %s. crm_mon -A1 shows them.",
				      id, name, saved->name));
	note->obstacle = take_format(saved->reading, "the constraint %s bans %s from %s", id, name, saved->name);
	query.promoted = false;
	simulate_as_ban(saved, note, cib_is(cib_outermost(resource), "group") ? resource : cib_outermost(resource),
			!location_bans(&query, constraint, resource));
}

static void note_saved_node(const struct saved_node *saved)
{
	struct cib *cib = saved->cib;

	for (const struct cib_element *at = saved->attributes; at != NULL; at = cib_walk(at, saved->attributes)) {
		note_node_state(saved, at);
		keep_attribute(saved, at);
	}
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		if (cib_is(at, "primitive") && cib_is_within(at, "resources"))
			note_fail_count(saved, at);
		if (!cib_is_service(cib, at) || !cib_is_within(at, "resources"))
			continue;
		if (cib_is(at, "primitive") && cib_is_promotable(cib, at))
			note_promotion_score(saved, at);
		for (const struct cib_element *rule = cib_first_in(cib, "constraints"); rule; rule = rule->next)
			note_saved_ban(saved, at, rule);
	}
}

void cib_note_status(struct reading *reading, struct cib *cib)
{
	if (cib->saved == NULL)
		return;
	EACH_ELEMENT(at, cib->root, "primitive")
		if (cib_is_service(cib, at) && !cib_is_within(at, "clone") && !cib_is_within(at, "master") &&
		    !cib_is_within(at, "bundle"))
			note_active_twice(reading, cib, at);
	for (struct cib_element *node = cib_first_in(cib, "nodes"); node != NULL; node = node->next) {
		const char *name = cib_get(node, "uname");
		const struct saved_node saved = {reading, cib, node, name, cib_saved_attributes(cib, name)};

		if (saved.attributes != NULL)
			note_saved_node(&saved);
		for (const struct cib_element *at = cib->saved->first; at != NULL; at = at->next)
			if (cib_is(at, "node_state") && strcmp(cib_get(at, "uname"), name) == 0 &&
			    !cib_was_online(at))
				cib_note(reading, cib, CIB_NOT_SIMULATED, CIB_NOTE_OFFLINE, name, at->line,
					 "Node %s was offline when the CIB was saved; the simulation starts with all "
					 "nodes online.",
					 name);
	}
}
