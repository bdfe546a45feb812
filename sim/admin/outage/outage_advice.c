/* Collects the candidates of advice for a finding, and selects one. */
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/what_if.h"
#include "sim/admin/outage/advice_list.h"

struct outage_advice set_property(struct outage_analysis *analysis, const char *cause, const char *name,
				  const char *value)
{
	return configure(cause, analysis_format(analysis, "Set the cluster property %s=%s.", name, value),
			 analysis_format(analysis, "property %s=%s", name, value));
}

static void advise_requires(struct outage_analysis *analysis, const struct outage_finding *finding,
			    struct advice_list *candidates)
{
	for (uint32_t i = 0; i < analysis->outcome->services.count; i++) {
		const char *requires = outage_meta_attribute(analysis->outcome, i, "requires");

		if (!finding->services[i] || (strcmp(requires, "quorum") != 0 && strcmp(requires, "nothing") != 0))
			continue;
		add_advice(candidates,
			   text_only(analysis_format(
				   analysis, "With requires=%s, Pacemaker starts %s without waiting for fencing.",
				   requires, analysis->outcome->services.services[i].id)));
		return;
	}
}

/* A sentence on why quorum did not stop the resources, or "". */
static const char *describe_freeze(const struct outcome *outcome, const struct outage_event *event)
{
	if (!outage_is_split(event->kind) || (outcome->node_count == 2 && outcome->pair_quorum == PAIR_TWO_NODE) ||
	    strcmp(cib_property_value(&outcome->cib, "no-quorum-policy"), "freeze") != 0)
		return "";
	return "With no-quorum-policy=freeze, a partition without quorum keeps its resources running. ";
}

static void advise_multiple_active(struct outage_analysis *analysis, const struct outage_finding *finding,
				   struct advice_list *candidates)
{
	const struct outage_event *event = &analysis->outcome->sequences[finding->sequence].events[finding->event];
	const char *unfenced = analysis_format(
		analysis,
		"%sWithout fencing, nothing makes sure that a node is off before its resources start elsewhere.",
		describe_freeze(analysis->outcome, event));

	if (event->kind == OUTAGE_SERVICE_FAILS && event->times == 0 &&
	    stop_has_on_fail(analysis->outcome, event->service, "ignore")) {
		add_advice(candidates, text_only(STOP_IS_IGNORED));
		return;
	}
	if (!analysis->outcome->fences)
		add_advice(candidates, with_fencing(analysis, unfenced));
	if (has_note(analysis, "no-quorum-policy"))
		add_advice(
			candidates,
			respect_quorum(analysis,
				       "A node without quorum, such as one that has just rebooted, runs resources."));
	if (analysis->outcome->fences)
		advise_requires(analysis, finding, candidates);
	if (has_note(analysis, "fabric-fencing"))
		add_advice(candidates, text_only("Storage fencing protects the data but leaves IP addresses and "
						 "other resources running."));
	add_advice(candidates,
		   text_only(analysis->outcome->fences ? "Fencing is enabled but happened too late or not at all. "
							 "Check in the timeline which nodes were fenced, and when."
						       : unfenced));
}

/* Clones without interleave=true. */
static void advise_clone_restart(struct outage_analysis *analysis, const struct outage_finding *finding,
				 struct advice_list *candidates)
{
	const struct cib *cib = &analysis->outcome->cib;
	const char *name = "", *names = "";

	for (uint32_t group = 0; group < analysis->group_count; group++)
		for (uint32_t i = 0;
		     finding_affects(finding, &analysis->groups[group]) && i < analysis->groups[group].count; i++) {
			const struct cib_service *service =
				&analysis->outcome->services.services[analysis->groups[group].services[i]];
			const struct cib_element *clone = cib_by_id(cib->root, service->top);

			if (service->kind != CIB_CLONE || clone == NULL || strcmp(service->top, name) == 0 ||
			    cib_is_true(cib_value(cib, clone, "meta_attributes", "interleave")))
				continue;
			name = service->top;
			names = append_name(analysis, names, name);
		}
	if (*names != '\0')
		add_advice(
			candidates,
			configure(
				"Without interleave, each clone instance depends on the instances of other clones on "
				"all nodes.",
				analysis_format(
					analysis,
					"Set the meta attribute interleave=true on every clone, in particular on %s.",
					names),
				"interleave"));
	add_advice(candidates, ask("Ask Pacemaker what it would restart, and why:", "crm_simulate --live-check"));
}

static void advise_stale_data(struct outage_analysis *analysis, const struct outage_finding *finding,
			      struct advice_list *candidates)
{
	if (finding->had_no_replica) {
		add_advice(candidates,
			   text_only("The new primary ran no instance of the clone before the failure, so its copy "
				     "was not kept up to date. Do clone-max and the location constraints allow an "
				     "instance on exactly the nodes that have a copy?"));
		return;
	}
	/* A fenced node came back, needed no quorum, and fenced the node with the newer data. */
	if (has_note(analysis, "no-quorum-policy") && !finding->unavoidable)
		add_advice(candidates,
			   respect_quorum(analysis,
					  "A lone node ignores quorum, although the others may have newer data."));
	if (finding->unavoidable)
		add_advice(candidates,
			   text_only("Pacemaker cannot prevent this. It depends on the replication: whether the "
				     "primary acknowledges a write before the other node has it."));
	else if (analysis->outcome->lone_node != LONE_WAITS && !has_note(analysis, "no-quorum-policy"))
		add_advice(
			candidates,
			configure("A node that boots alone does not wait for the others, which may have newer data.",
				  "Set wait_for_all: 1 in corosync.conf.", CIB_WAIT_FOR_ALL));
	add_advice(candidates,
		   text_only("A node with older data can be promoted while the most recent primary is away."));
}

uint32_t advice_candidates(struct outage_analysis *analysis, const struct outage_finding *finding,
			   struct outage_advice *list)
{
	static void (*const advisers[PROBLEM_COUNT])(struct outage_analysis *, const struct outage_finding *,
						     struct advice_list *) = {
		[PROBLEM_MULTIPLE_ACTIVE] = advise_multiple_active, [PROBLEM_FENCE_RACE] = advise_fence_race,
		[PROBLEM_FENCE_LOOP] = advise_fence_loop,           [PROBLEM_STAYS_DOWN] = advise_downtime,
		[PROBLEM_STALE_DATA] = advise_stale_data,           [PROBLEM_CLONE_RESTART] = advise_clone_restart,
	};
	struct advice_list candidates = {0};

	if (finding->by_watchdog &&
	    (finding->problem == PROBLEM_FENCE_RACE || finding->problem == PROBLEM_STAYS_DOWN))
		add_advice(&candidates, text_only(describe_watchdog_reset(analysis, finding)));
	else if (finding->by_itself)
		add_advice(&candidates, text_only(describe_missing_quorum(analysis, finding)));
	else
		advisers[finding->problem](analysis, finding, &candidates);
	memcpy(list, candidates.list, candidates.count * sizeof(*list));
	return candidates.count;
}

struct outage_advice advice_combine(struct outage_analysis *analysis, const struct outage_advice *list,
				    uint32_t count)
{
	struct outage_advice all = list[0];
	uint32_t changes = list[0].changes[1] != NULL ? 2 : 1;

	for (const struct outage_advice *part = list + 1; part < list + count && part->setting != NULL; part++) {
		if (strcmp(part[-1].text, part->text) != 0)
			all.text = analysis_format(analysis, "%s %s", all.text, part->text);
		all.setting = analysis_format(analysis, "%s %s", all.setting, part->setting);
		for (const char *const *change = part->changes; *change != NULL; change++)
			all.changes[changes++] = *change;
	}
	return all;
}

struct outage_advice advice_selected(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	struct outage_advice list[ADVICE_MAX];
	uint32_t count = advice_candidates(analysis, finding, list);

	if (finding->trial != ADVICE_HELPS)
		return list[count - 1];
	return finding->advice == ADVICE_COMBINED ? advice_combine(analysis, list, count) : list[finding->advice];
}

const char *describe_trial(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	if (finding->trial != ADVICE_HELPS)
		return NULL;
	return finding->still_down == NULL
		       ? "the same failure does not have this effect"
		       : analysis_format(analysis, "the same failure does less harm: %s", finding->still_down);
}

const char *describe_lack_of_advice(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	struct outage_advice list[ADVICE_MAX];

	if (finding->trial == ADVICE_HELPS || advice_candidates(analysis, finding, list) == 1)
		return NULL;
	return finding->trial == ADVICE_FAILS
		       ? "None of the changes that votesim tried prevents this without causing another problem."
		       : "No change is recommended, because no trial of one was completed.";
}

bool analysis_recommends(const struct outage_analysis *analysis)
{
	for (uint32_t i = 0; i < analysis->finding_count; i++)
		if (analysis->findings[i].trial == ADVICE_HELPS)
			return true;
	return false;
}
