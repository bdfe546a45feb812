/* Describes the problem of a finding. */
#include "sim/admin/outage/outage_text.h"

/* How many of the group's services are selected. */
static uint32_t count_in(const struct outage_group *group, const bool *services)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < group->count; i++)
		count += services[group->services[i]];
	return count;
}

static bool is_everything(const struct outage_analysis *analysis, const bool *services)
{
	for (uint32_t i = 0; i < analysis->group_count; i++)
		if (count_in(&analysis->groups[i], services) < analysis->groups[i].count)
			return false;
	return analysis->group_count > 1 && analysis->idle.count == 0;
}

/* Names a few services individually, and many by their groups. *many: the result is a plural. */
static const char *name_services(struct outage_analysis *analysis, const bool *services, bool *many)
{
	const char **names = arena_take(&analysis->memory, analysis->outcome->services.count + 1, sizeof(*names));
	uint32_t total = 0, count = 0;

	*many = false;
	if (is_everything(analysis, services))
		return "everything";
	for (uint32_t i = 0; i < analysis->group_count; i++)
		total += count_in(&analysis->groups[i], services);
	for (uint32_t i = 0; i < analysis->group_count; i++) {
		const struct outage_group *group = &analysis->groups[i];
		uint32_t selected = count_in(group, services);

		if (total <= SERVICES_NAMED || selected <= 1) {
			for (uint32_t j = 0; j < group->count; j++)
				if (services[group->services[j]])
					names[count++] = describe_service(analysis, group->services[j]);
		} else if (group->everywhere) {
			names[count++] = analysis_format(analysis, "%u cloned resources", selected);
			*many = true;
		} else {
			names[count++] = analysis_format(analysis, "%s%s", selected < group->count ? "part of " : "",
							 describe_group_name(analysis, group));
		}
	}
	*many |= count > 1;
	return join_names(analysis, names, count);
}

/* The ids of the selected services that are promotable, or of those that are not. */
static const char *list_ids(struct outage_analysis *analysis, const bool *services, bool promotable, uint32_t *count)
{
	const struct cib_services *all = &analysis->outcome->services;
	const char **ids = arena_take(&analysis->memory, all->count + 1, sizeof(*ids));

	*count = 0;
	for (uint32_t i = 0; i < all->count; i++)
		if (services[i] && (all->services[i].kind == CIB_PROMOTABLE) == promotable)
			ids[(*count)++] = analysis_format(analysis, "%s", all->services[i].id);
	return join_names(analysis, ids, *count);
}

/* "disk is promoted, and fs runs,": it is normal for a promotable clone to run on several nodes. */
static const char *describe_active(struct outage_analysis *analysis, const bool *services)
{
	uint32_t promoted_count, other_count;
	const char *promoted = list_ids(analysis, services, true, &promoted_count);
	const char *others = list_ids(analysis, services, false, &other_count);
	bool many = other_count > 1;

	if (promoted_count == 0)
		others = name_services(analysis, services, &many);
	promoted = analysis_format(analysis, "%s %s promoted", promoted, promoted_count > 1 ? "are" : "is");
	others = analysis_format(analysis, "%s run%s", others, many ? "" : "s");
	return promoted_count == 0 ? others
	       : other_count == 0  ? promoted
				   : analysis_format(analysis, "%s, and %s,", promoted, others);
}

const char *outage_problem_id(enum outage_problem problem)
{
	static const char *const ids[PROBLEM_COUNT] = {
		[PROBLEM_MULTIPLE_ACTIVE] = "twice", [PROBLEM_FENCE_RACE] = "duel",
		[PROBLEM_FENCE_LOOP] = "again",      [PROBLEM_STAYS_DOWN] = "nowhere",
		[PROBLEM_STALE_DATA] = "old-data",   [PROBLEM_CLONE_RESTART] = "restart"};

	return ids[problem];
}

/* "until the network heals", "for at least 90 s" */
static const char *how_long(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	uint64_t ns = finding->until_ns - finding->from_ns;

	if (finding->recovery == NULL)
		return analysis_format(analysis, "for %s%s", finding->persists ? "at least " : "",
				       describe_seconds(analysis, ns, ns));
	return analysis_format(analysis, "%s %s", finding->outlasts ? "even after" : "until",
			       finding->event == 0 && finding->recovery->kind == OUTAGE_RETURN
				       ? "the crashed node is restarted"
				       : describe_outage_event(analysis, finding->recovery));
}

/* "bravo takes over disk with older data than alfa has" */
static const char *describe_stale_data(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = finding_run(analysis, finding);
	const struct outcome_stale *first = NULL;
	const char *services = "", *nodes[2];
	uint32_t count = 0, left;

	for (uint32_t i = 0; i < run->stale_count; i++)
		count += run->stales[i].from_ns >= finding->from_ns && run->stales[i].from_ns < finding->until_ns;
	left = count;
	for (uint32_t i = 0; i < run->stale_count; i++) {
		const struct outcome_stale *stale = &run->stales[i];

		if (stale->from_ns < finding->from_ns || stale->from_ns >= finding->until_ns)
			continue;
		first = first ? first : stale;
		services = append_item(analysis, services, analysis->outcome->services.services[stale->service].id,
				       --left == 0, "and");
	}
	nodes[0] = first ? analysis->nodes[first->node] : "a node";
	nodes[1] = first ? analysis->nodes[first->newer] : "another";
	return finding->unavoidable ? analysis_format(analysis, "%s takes over %s without the latest writes of %s",
						      nodes[0], services, nodes[1])
				    : analysis_format(analysis, "%s takes over %s with older data than %s has",
						      nodes[0], services, nodes[1]);
}

/* Do the fenced nodes stay off, as with stonith-action=off? */
static bool stay_off(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = finding_run(analysis, finding);
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		nodes |= run->power_offs[i].fenced && run->power_offs[i].persists ? 1u << run->power_offs[i].node : 0;
	return (nodes & finding->nodes) == finding->nodes;
}

static uint32_t count_fencings(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = finding_run(analysis, finding);
	uint32_t count = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		count += run->power_offs[i].fenced && run->power_offs[i].from_ns >= finding->from_ns &&
			 run->power_offs[i].from_ns < finding->until_ns;
	return count;
}

static const char *describe_resets(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = finding_run(analysis, finding);
	uint32_t by_device = 0;
	const char *text;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].by != OUTAGE_NONE && run->power_offs[i].from_ns < finding->from_ns)
			by_device |= finding->nodes & 1u << run->power_offs[i].node;
	text = analysis_format(analysis, "sbd resets %s",
			       describe_nodes(analysis, finding->nodes & ~by_device, "and"));
	return by_device == 0 ? text
			      : analysis_format(analysis, "fencing takes down %s, %s",
						describe_nodes(analysis, by_device, "and"), text);
}

static const char *describe_no_recovery(struct outage_analysis *analysis, const struct outage_finding *finding,
					bool many)
{
	if (finding->retry_s != 0)
		return analysis_format(analysis, " at least until the failure-timeout of %u s expires",
				       finding->retry_s);
	if (finding->recovery != NULL && !finding->outlasts)
		return analysis_format(analysis, " %s", how_long(analysis, finding));
	return analysis_format(analysis, " and %s not recover automatically%s%s", many ? "do" : "does",
			       finding->outlasts ? ", " : "", finding->outlasts ? how_long(analysis, finding) : "");
}

const char *describe_problem(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	bool many;
	const char *groups = name_services(analysis, finding->services, &many);
	const char *nodes = describe_nodes(analysis, finding->nodes, "and");

	switch (finding->problem) {
	case PROBLEM_MULTIPLE_ACTIVE:
		return analysis_format(analysis, "%s on %s at the same time, %s%s",
				       describe_active(analysis, finding->services), nodes,
				       how_long(analysis, finding),
				       finding->loses_writes ? ", and the writes of one of them are lost" : "");
	case PROBLEM_FENCE_RACE:
		if (finding->by_watchdog)
			return analysis_format(analysis, "%s, and nothing runs %s",
					       describe_resets(analysis, finding), how_long(analysis, finding));
		if (finding->by_itself)
			return analysis_format(analysis, "%s lose quorum and fence themselves", nodes);
		if (finding->retaliates)
			return analysis_format(
				analysis,
				"%s fence each other, and a fence loop follows: a node that reboots fences "
				"again, for as long as the split lasts",
				nodes);
		if (stay_off(analysis, finding))
			return analysis_format(
				analysis, "%s fence each other and stay off: nothing runs until you power them on",
				nodes);
		return analysis_format(analysis, "%s fence each other, and nothing runs %s", nodes,
				       how_long(analysis, finding));
	case PROBLEM_FENCE_LOOP:
		if (finding->retaliates)
			return analysis_format(
				analysis,
				"%s are in a fence loop: a fenced node reboots and fences in turn, for as "
				"long as the split lasts (%u fencings in %s)",
				nodes, count_fencings(analysis, finding),
				describe_seconds(analysis, finding->until_ns - finding->from_ns,
						 finding->until_ns - finding->from_ns));
		return analysis_format(analysis, "%s %s fenced %u times%s%s", nodes,
				       finding->nodes & (finding->nodes - 1) ? "are" : "is",
				       count_fencings(analysis, finding),
				       finding->nodes & (finding->nodes - 1) ? " in total" : "",
				       finding->persists ? ", and the cycle continues" : "");
	case PROBLEM_CLONE_RESTART:
		return analysis_format(analysis, "%s restart%s on %s, which %s healthy", groups, many ? "" : "s",
				       nodes, finding->nodes & (finding->nodes - 1) ? "are" : "is");
	case PROBLEM_STAYS_DOWN:
		return analysis_format(analysis, "%s%s %s down%s",
				       finding->by_watchdog ? "sbd resets the remaining node, so " : "", groups,
				       many ? "are" : "is", describe_no_recovery(analysis, finding, many));
	default:
		return describe_stale_data(analysis, finding);
	}
}
