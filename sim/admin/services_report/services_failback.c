/* The settings that make a group move back to a returning node. */
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/admin/services_report/services_report.h"

#define STICKINESS "resource-stickiness"
#define UNKNOWN_STICKINESS (-1)

/* Fencing reboots a crashed node at once; without it, the return is a row of its own. */
static bool moves_back(const struct outage_analysis *analysis, uint32_t group)
{
	uint32_t home = analysis->groups[group].initial_nodes;

	if (analysis->groups[group].everywhere || __builtin_popcount(home) != 1)
		return false;
	for (uint32_t row = 0; row < analysis->failure_count; row++) {
		const struct outage_failure *failure = &analysis->failures[row];
		const struct impact_cell *cell = impact_at(analysis, row, group);

		if (cell->failbacks != 0 ||
		    (failure->recovery == OUTAGE_RETURN && failure->own_node && !cell->already_down &&
		     cell->from != 0 && !(cell->from & home) && cell->to == home))
			return true;
	}
	return false;
}

/* The service of the group to which the location constraint applies, or NULL. */
static const struct cib_service *placed_by(const struct outage_analysis *analysis, const struct outage_group *group,
					   const struct cib_element *constraint)
{
	const char *id = cib_get(constraint, "rsc");

	for (uint32_t i = 0; cib_is(constraint, "rsc_location") && i < group->count; i++) {
		const struct cib_service *service = &analysis->outcome->services.services[group->services[i]];

		if (strcmp(id, service->id) == 0 || strcmp(id, service->top) == 0)
			return service;
	}
	return NULL;
}

static int32_t score_of(const struct cib_element *constraint)
{
	return constraint == NULL ? 0 : cib_number(cib_get(constraint, "score"), 0);
}

/* The constraint with the highest score for the group's initial node; NULL if another node has as high a one. */
static const struct cib_element *find_preference(const struct outage_analysis *analysis,
						 const struct outage_group *group)
{
	const char *home = analysis->outcome->nodes[__builtin_ctz(group->initial_nodes)];
	const struct cib_element *root = analysis->outcome->cib.root, *best = NULL, *rival = NULL;

	for (const struct cib_element *at = root; at != NULL; at = cib_walk(at, root)) {
		const struct cib_element **highest = strcmp(cib_get(at, "node"), home) == 0 ? &best : &rival;

		if (placed_by(analysis, group, at) != NULL && score_of(at) > score_of(*highest))
			*highest = at;
	}
	return score_of(best) > score_of(rival) ? best : NULL;
}

/* The members' values add up. A promoted role also follows promotion scores, which the CIB does not set. */
static int32_t stickiness_of(const struct outage_analysis *analysis, const struct outage_group *group)
{
	const struct cib *cib = &analysis->outcome->cib;
	int32_t sum = 0;

	for (uint32_t i = 0; i < group->count; i++) {
		const struct cib_service *service = &analysis->outcome->services.services[group->services[i]];
		const struct cib_element *primitive = cib_by_id(cib->root, service->id);
		int32_t value = UNKNOWN_STICKINESS;

		if (primitive != NULL && service->kind == CIB_SINGLE)
			value = cib_meta_pair(cib, primitive, STICKINESS) == NULL
					? 0
					: cib_number(cib_meta(cib, primitive, STICKINESS), UNKNOWN_STICKINESS);
		if (value < 0)
			return UNKNOWN_STICKINESS;
		sum += value;
	}
	return sum;
}

static void add_cause(struct outage_analysis *analysis, struct doc_node *section, const struct outage_group *group)
{
	const struct cib_element *constraint = find_preference(analysis, group);
	const int32_t score = score_of(constraint), stickiness = stickiness_of(analysis, group);
	const char *name = describe_group_name(analysis, group);
	const char *lack = stickiness == 0 ? analysis_format(analysis, "%s has no " STICKINESS ".", name)
					   : analysis_format(analysis, "the " STICKINESS " of %s %s only %d.", name,
							     group->count > 1 ? "adds up to" : "is", stickiness);

	if (score >= CIB_INFINITY)
		doc_paragraph(
			section, DOC_PLAIN, "%s",
			analysis_format(
				analysis,
				"No finite stickiness exceeds the INFINITY with which the constraint %s prefers %s.",
				cib_get(constraint, "id"), cib_get(constraint, "node")));
	if (stickiness != UNKNOWN_STICKINESS && stickiness < score && score < CIB_INFINITY)
		doc_paragraph(section, DOC_PLAIN, "%s",
			      analysis_format(analysis, "The constraint %s prefers %s with a score of %d, and %s",
					      cib_get(constraint, "id"), cib_get(constraint, "node"), score, lack));
	else if (stickiness == 0)
		doc_paragraph(section, DOC_PLAIN, "%s", lack);
}

void services_add_failback_causes(struct outage_analysis *analysis, struct doc_node *section)
{
	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (moves_back(analysis, group))
			add_cause(analysis, section, &analysis->groups[group]);
}
