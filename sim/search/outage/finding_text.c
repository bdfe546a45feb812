/* Describes the problem of a finding. */
#include "sim/search/outage/outage_text.h"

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
	uint32_t groups = 0;

	for (uint32_t i = 0; i < analysis->group_count; i++) {
		if (analysis->groups[i].initial_nodes == 0)
			continue;
		if (count_in(&analysis->groups[i], services) < analysis->groups[i].count)
			return false;
		groups++;
	}
	return groups > 1;
}

/* Names a few services individually, and many by their groups. *many: the result is a plural. */
static const char *name_services(struct outage_analysis *analysis, const bool *services, bool *many)
{
	const struct cib_services *all = &analysis->outcome->services;
	uint32_t count = 0, left = 0, more;
	const char *text = "";

	for (uint32_t i = 0; i < analysis->group_count; i++) {
		count += count_in(&analysis->groups[i], services);
		left += count_in(&analysis->groups[i], services) != 0;
	}
	*many = false;
	if (is_everything(analysis, services))
		return "everything";
	left = count > SERVICES_NAMED ? left : count;
	*many = left > 1;
	more = left > SERVICES_NAMED ? left - SERVICES_NAMED + 1 : 0;
	left -= more;
	for (uint32_t i = 0; i < analysis->group_count && left > 0; i++) {
		const struct outage_group *group = &analysis->groups[i];
		const char *name = group->everywhere ? "every clone" : group->name;

		if (count_in(group, services) == 0)
			continue;
		if (count > SERVICES_NAMED)
			text = append_item(analysis, text,
					   count_in(group, services) == group->count
						   ? name
						   : analysis_format(analysis, "part of %s", name),
					   --left == 0 && more == 0, "and");
		for (uint32_t j = 0; count <= SERVICES_NAMED && j < group->count; j++)
			if (services[group->services[j]])
				text = append_item(analysis, text, all->services[group->services[j]].id, --left == 0,
						   "and");
	}
	return more ? analysis_format(analysis, "%s and %u more", text, more) : text;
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
	const struct outcome_run *run = &analysis->outcome->sequences[finding->sequence].runs[finding->run];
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
	const struct outcome_run *run = &analysis->outcome->sequences[finding->sequence].runs[finding->run];
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		nodes |= run->power_offs[i].fenced && run->power_offs[i].persists ? 1u << run->power_offs[i].node : 0;
	return (nodes & finding->nodes) == finding->nodes;
}

static uint32_t count_fencings(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = &analysis->outcome->sequences[finding->sequence].runs[finding->run];
	uint32_t count = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		count += run->power_offs[i].fenced && run->power_offs[i].from_ns >= finding->from_ns &&
			 run->power_offs[i].from_ns < finding->until_ns;
	return count;
}

static const char *describe_resets(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = &analysis->outcome->sequences[finding->sequence].runs[finding->run];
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
		return analysis_format(analysis, "%s run%s on %s at the same time, %s%s", groups, many ? "" : "s",
				       nodes, how_long(analysis, finding),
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
