/* The impact table as a section of the document, with the notes that explain it. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/location_rules.h"
#include "sim/admin/services_report/services_report.h"

const char *impact_text(struct outage_analysis *analysis, uint32_t row, uint32_t group)
{
	return describe_impact(analysis, impact_at(analysis, row, group));
}

/* True if the result of a power loss is the same whichever node boots, so that one row is enough. */
static bool power_losses_agree(struct outage_analysis *analysis)
{
	uint32_t first = 0, count = 0;

	for (uint32_t row = 0; row < analysis->failure_count; row++) {
		if (analysis->failures[row].kind != OUTAGE_ONE_BACK)
			continue;
		first = count++ ? first : row;
		for (uint32_t group = 0; group < analysis->group_count; group++)
			if (strcmp(impact_text(analysis, first, group), impact_text(analysis, row, group)) != 0)
				return false;
	}
	return count > 1;
}

static bool same_impact(struct outage_analysis *analysis, uint32_t group, uint32_t other)
{
	for (uint32_t row = 0; row < analysis->failure_count; row++)
		if (strcmp(impact_text(analysis, row, group), impact_text(analysis, row, other)) != 0)
			return false;
	return true;
}

/* Groups with identical results share the column of the first. Returns the headings by group, NULL for the others. */
static const char **column_headings(struct outage_analysis *analysis)
{
	const char **headings = arena_take(&analysis->memory, analysis->group_count, sizeof(*headings));

	for (uint32_t group = 0; group < analysis->group_count; group++) {
		const char *name = analysis->groups[group].name;
		uint32_t first = 0;

		while (first < group && !(headings[first] && same_impact(analysis, first, group)))
			first++;
		headings[first] = first < group ? analysis_format(analysis, "%s, %s", headings[first], name) : name;
	}
	return headings;
}

/* The table shows only the sum of the two outages. A promoted role also follows promotion scores. */
static void add_failbacks(struct outage_analysis *analysis, struct doc_node *section)
{
	const char *names = "",
		   *rule = " A resource stays where it is if its resource-stickiness exceeds its preference for the "
			   "other node.";

	for (uint32_t group = 0; group < analysis->group_count; group++) {
		uint32_t failbacks = 0;

		for (uint32_t row = 0; row < analysis->failure_count; row++)
			failbacks += impact_at(analysis, row, group)->failbacks;
		if (failbacks == 0)
			continue;
		names = append_name(analysis, names, analysis->groups[group].name);
		if (outage_group_has_promotable(analysis, &analysis->groups[group]))
			rule = "";
	}
	if (*names)
		doc_paragraph(
			section, DOC_PLAIN,
			"Moves back when the crashed node has rebooted: %s. The downtime includes both moves.%s",
			names, rule);
}

static bool leaves_healthy_node(const struct outage_analysis *analysis, uint32_t group)
{
	for (uint32_t row = 0; row < analysis->failure_count; row++) {
		const struct outage_failure *failure = &analysis->failures[row];
		const struct impact_cell *cell = impact_at(analysis, row, group);

		if (failure->kind == OUTAGE_CRASH && failure->before == OUTAGE_NO_EVENT &&
		    (!failure->own_node || failure->recovery == OUTAGE_RETURN) && cell->downtime.count != 0 &&
		    cell->from != 0 && (cell->to & ~cell->from) != 0)
			return true;
	}
	return false;
}

static void add_moves(struct outage_analysis *analysis, struct doc_node *section)
{
	const char *names = "", *capacity = "";

	for (uint32_t group = 0; group < analysis->group_count; group++) {
		if (analysis->groups[group].everywhere || !leaves_healthy_node(analysis, group))
			continue;
		names = append_name(analysis, names, analysis->groups[group].name);
		if (outage_group_has_utilization(analysis, &analysis->groups[group]))
			capacity = " Whatever its stickiness, a resource can lose its node's capacity (utilization) "
				   "to one with a higher priority.";
	}
	if (*names)
		doc_paragraph(section, DOC_PLAIN,
			      "Moves off a healthy node when another node crashes or returns: %s.%s Constraints can "
			      "move a resource, and without resource-stickiness Pacemaker also moves resources to "
			      "balance the nodes.",
			      names, capacity);
}

/* The member of the group that was made to fail, or OUTAGE_NONE. */
static uint32_t failed_member(const struct outage_analysis *analysis, uint32_t group)
{
	for (uint32_t i = 0; i < analysis->outcome->sequence_count; i++) {
		const struct outcome_sequence *sequence = &analysis->outcome->sequences[i];

		if (sequence->run_count != 0 && sequence->events[0].kind == OUTAGE_SERVICE_FAILS &&
		    !outage_hits_instance(&sequence->events[0]) &&
		    outage_group_has(&analysis->groups[group], sequence->events[0].service))
			return sequence->events[0].service;
	}
	return OUTAGE_NONE;
}

/* "here: 5". A count that has expired explains why a low threshold was not reached. */
static const char *describe_threshold(struct outage_analysis *analysis, uint32_t service)
{
	const char *threshold = outage_meta_attribute(analysis->outcome, service, "migration-threshold");
	const char *timeout = outage_meta_attribute(analysis->outcome, service, "failure-timeout");

	if (*threshold == '\0')
		return "default: 1000000";
	if (cib_number(threshold, 1) == 0)
		return "here: 0, which means no limit";
	return cib_time_ms(timeout) == 0
		       ? analysis_format(analysis, "here: %s", threshold)
		       : analysis_format(analysis, "here: %s; the failure-timeout of %s resets the count", threshold,
					 timeout);
}

/* With another on-fail, migration-threshold does not decide whether the resource stays or moves. */
static bool restarts_in_place(const struct outage_analysis *analysis, uint32_t service)
{
	const struct cib *cib = &analysis->outcome->cib;
	const struct cib_element *primitive = cib_by_id(cib->root, analysis->outcome->services.services[service].id);
	uint32_t line;
	const char *on_fail = primitive == NULL ? "" : cib_monitor_on_fail(cib, primitive, &line);

	return *on_fail == '\0' || strcmp(on_fail, "restart") == 0;
}

/* Users often expect a failed resource to move. */
static void add_restarts(struct outage_analysis *analysis, struct doc_node *section)
{
	for (uint32_t row = 0; row < analysis->failure_count; row++) {
		const struct outage_failure *failure = &analysis->failures[row];

		if (failure->kind != OUTAGE_SERVICE_FAILS || failure->times < 2 || failure->clone != NULL)
			continue;
		for (uint32_t group = 0; group < analysis->group_count; group++) {
			const struct impact_cell *cell = impact_at(analysis, row, group);
			uint32_t service;

			if (analysis->groups[group].everywhere || cell->downtime.count == 0 || cell->leaves)
				continue;
			service = failed_member(analysis, group);
			if (!restarts_in_place(analysis, service))
				continue;
			doc_paragraph(section, DOC_PLAIN,
				      "After %u failures, %s is still on the same node. Pacemaker restarts a failed "
				      "resource in place until its failures there reach its meta attribute "
				      "migration-threshold (%s).",
				      failure->times, describe_service(analysis, service),
				      describe_threshold(analysis, service));
			return;
		}
	}
}

/* Whether the service is placed relative to another one, and has a say in where that one runs. */
static bool influences_another(const struct outcome *outcome, uint32_t service)
{
	const struct cib *cib = &outcome->cib;
	const char *id = outcome->services.services[service].id;
	const struct cib_element *primitive = cib_by_id(cib->root, id);

	if (primitive == NULL || cib_is_cloned(primitive) || cib_is_false(cib_meta(cib, primitive, "critical")))
		return false;
	if (cib_is(primitive->parent, "group"))
		return cib_child(primitive->parent, "primitive") != primitive &&
		       !cib_is_scattered(cib, primitive->parent);
	for (const struct cib_element *at = cib_first_in(cib, "constraints"); at != NULL; at = at->next)
		if (cib_is(at, "rsc_colocation") && strcmp(cib_get(at, "rsc"), id) == 0 &&
		    !cib_has(at, "influence") && cib_number(cib_get(at, "score"), 0) >= CIB_INFINITY)
			return true;
	return false;
}

/* The member of the group whose failures reached its migration-threshold and moved it, or OUTAGE_NONE. */
static uint32_t moved_by_threshold(const struct outage_analysis *analysis, uint32_t group)
{
	uint32_t service = failed_member(analysis, group);

	for (uint32_t row = 0; service != OUTAGE_NONE && row < analysis->failure_count; row++) {
		const struct outage_failure *failure = &analysis->failures[row];

		if (failure->kind == OUTAGE_SERVICE_FAILS && failure->clone == NULL &&
		    impact_at(analysis, row, group)->leaves &&
		    outage_reaches_threshold(analysis->outcome, service, failure->times))
			return service;
	}
	return OUTAGE_NONE;
}

/* Users are surprised that the others move too, and that the resource comes back or does not. */
static void add_threshold_move(struct outage_analysis *analysis, struct doc_node *section, uint32_t group,
			       uint32_t service)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t timeout_s = cib_time_ms(outage_meta_attribute(outcome, service, "failure-timeout")) / 1000;
	bool drags = analysis->groups[group].count > 1 && influences_another(outcome, service);

	doc_paragraph(
		section, DOC_PLAIN,
		"%s leaves a node when its failures there reach its migration-threshold of %d. %s%s",
		analysis_format(analysis, "%s", outcome->services.services[service].id),
		cib_number(outage_meta_attribute(outcome, service, "migration-threshold"), 0),
		timeout_s == 0
			? "Without a failure-timeout, it may return only after a cleanup or a restart of that node."
			: analysis_format(analysis, "When its failure-timeout of %u s has expired, it %s.", timeout_s,
					  outage_group_has_promotable(analysis, &analysis->groups[group])
						  ? "may return"
						  : "moves back if it prefers that node by more than its "
						    "resource-stickiness"),
		drags ? " The resources that it must run with move too, because its meta attribute critical is not "
			"false."
		      : "");
}

static void add_threshold_moves(struct outage_analysis *analysis, struct doc_node *section)
{
	for (uint32_t group = 0; group < analysis->group_count; group++) {
		uint32_t service = moved_by_threshold(analysis, group);

		if (service != OUTAGE_NONE && !analysis->groups[group].everywhere &&
		    restarts_in_place(analysis, service)) {
			add_threshold_move(analysis, section, group, service);
			return;
		}
	}
}

static void add_stays(struct outage_analysis *analysis, struct doc_node *section, enum outage_kind kind,
		      const char *explanation)
{
	for (uint32_t row = 0; row < analysis->failure_count; row++)
		for (uint32_t group = 0; analysis->failures[row].kind == kind && group < analysis->group_count;
		     group++)
			if (impact_does_not_move(impact_at(analysis, row, group))) {
				doc_paragraph(section, DOC_PLAIN, "%s", explanation);
				return;
			}
}

static bool has_several_hangs(const struct outage_analysis *analysis)
{
	for (uint32_t row = 0; row < analysis->failure_count; row++)
		for (uint32_t group = 0; group < analysis->group_count; group++)
			if (analysis->failures[row].before == OUTAGE_STOP_FAILS &&
			    impact_at(analysis, row, group)->runs > 1)
				return true;
	return false;
}

/* The downtime depends on which member of a group fails. */
static void add_failed_members(struct outage_analysis *analysis, struct doc_node *section)
{
	const char *names = "";

	for (uint32_t group = 0; group < analysis->group_count; group++) {
		uint32_t service = failed_member(analysis, group);

		if (service != OUTAGE_NONE && analysis->groups[group].count > 1)
			names = append_name(analysis, names, analysis->outcome->services.services[service].id);
	}
	if (*names)
		doc_paragraph(section, DOC_PLAIN, "\"A resource fails\" was tested with: %s.%s", names,
			      has_several_hangs(analysis)
				      ? " \"A resource hangs\" covers other members too, one per run."
				      : "");
}

/* Pacemaker runs a monitor as soon as a resource has started, and that is the one which fails next. */
static void add_repetitions(struct outage_analysis *analysis, struct doc_node *section)
{
	for (uint32_t row = 0; row < analysis->failure_count; row++)
		for (uint32_t group = 0; analysis->failures[row].times > 1 && group < analysis->group_count; group++)
			if (impact_at(analysis, row, group)->downtime.count != 0) {
				doc_paragraph(section, DOC_PLAIN,
					      "Repeated failures come right after a restart, so they are detected at "
					      "once. A later failure stays undetected for up to a monitor interval.");
				return;
			}
}

/* The stub agents know nothing of locks. */
static void add_dlm(struct outage_analysis *analysis, struct doc_node *section)
{
	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (outage_group_has_dlm(analysis, &analysis->groups[group])) {
			doc_paragraph(section, DOC_PLAIN,
				      "Until a lost node is fenced, DLM grants no locks, so GFS2, OCFS2 and whatever "
				      "uses them hang on all nodes. This is not simulated, and not part of any "
				      "downtime above.");
			return;
		}
}

void services_add_impact(struct outage_analysis *analysis, struct doc_node *doc, const char *heading)
{
	const char **headings = column_headings(analysis);
	bool agree = power_losses_agree(analysis), has_gaps = false;
	struct doc_node *table;

	if (analysis->failure_count == 0 || analysis->group_count == 0)
		return;
	table = doc_table(doc_section(doc, "impact", "%s", heading), 0, 0, 0);
	doc_row(table, DOC_HEADER, "", NULL);
	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (headings[group])
			doc_cell(table->last, DOC_PLAIN, headings[group]);
	for (uint32_t row = 0; row < analysis->failure_count; row++) {
		bool merged = agree && analysis->failures[row].kind == OUTAGE_ONE_BACK;

		if (merged && row > 0 && analysis->failures[row - 1].kind == OUTAGE_ONE_BACK)
			continue;
		doc_row(table, DOC_PLAIN,
			merged ? "power outage, only one node boots"
			       : describe_failure(analysis, &analysis->failures[row]),
			NULL);
		for (uint32_t group = 0; group < analysis->group_count; group++) {
			const struct impact_cell *cell = impact_at(analysis, row, group);

			has_gaps = has_gaps || cell->runs == 0;
			if (headings[group])
				doc_cell(table->last, impact_is_bad(cell) ? DOC_BAD : DOC_PLAIN,
					 describe_impact(analysis, cell));
		}
	}
	if (has_gaps)
		doc_paragraph(doc->last, DOC_PLAIN, "-: not applicable to these resources, or not tested.");
	if (describe_random_delay(analysis) != NULL)
		doc_paragraph(
			doc->last, DOC_PLAIN,
			"A random delay decides which node a split fences, so another split can end differently.");
	add_failed_members(analysis, doc->last);
	add_repetitions(analysis, doc->last);
	add_dlm(analysis, doc->last);
	add_failbacks(analysis, doc->last);
	add_moves(analysis, doc->last);
	services_add_failback_causes(analysis, doc->last);
	add_restarts(analysis, doc->last);
	add_threshold_moves(analysis, doc->last);
	add_stays(analysis, doc->last, OUTAGE_SERVICE_FAILS,
		  "By default, a resource leaves a failed clone instance only if it is colocated with the clone, and "
		  "the instance is not restarted in place; see the clone's migration-threshold.");
	add_stays(analysis, doc->last, OUTAGE_DISCONNECT,
		  "A resource leaves a node without connectivity only if a location rule tests the attribute of ping "
		  "or ethmonitor, with a score that outweighs its stickiness and its other preferences.");
}
