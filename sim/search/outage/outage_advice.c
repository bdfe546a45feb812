/* Collects the candidates of advice for a finding, and selects one. */
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/search/outage/advice_list.h"

void append_commands(struct outage_analysis *analysis, struct outage_advice *advice, struct advice row)
{
	char *pcs = advice_commands(&row, ADVICE_PCS), *crmsh = advice_commands(&row, ADVICE_CRMSH);

	advice->row = row;
	advice->command = and_then(analysis, advice->command, pcs);
	advice->crmsh = and_then(analysis, advice->crmsh, crmsh);
	free(pcs);
	free(crmsh);
}

struct outage_advice configure(struct outage_analysis *analysis, const char *phrase, struct advice row,
			       const char *change)
{
	struct outage_advice advice = {.text = phrase, .change = change};

	append_commands(analysis, &advice, row);
	return advice;
}

struct outage_advice set_property(struct outage_analysis *analysis, const char *phrase, enum advice_id id,
				  const char *name, const char *value)
{
	return configure(analysis, phrase, ADVICE(id, "NAME", name, "VALUE", value),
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
			   text_only(analysis_format(analysis,
						     "With requires=%s, Pacemaker starts %s without waiting for "
						     "fencing. Remove that meta attribute.",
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

	if (event->kind == OUTAGE_SERVICE_FAILS && event->times == 0 &&
	    stop_has_on_fail(analysis->outcome, event->service, "ignore")) {
		add_advice(candidates, text_only(STOP_IS_IGNORED));
		return;
	}
	if (!analysis->outcome->fences)
		add_advice(candidates,
			   with_fencing(analysis, describe_freeze(analysis->outcome, event),
					"each partition makes sure that the other is off before it starts anything"));
	if (has_note(analysis, "no-quorum-policy"))
		add_advice(
			candidates,
			respect_quorum(analysis,
				       "A node without quorum, such as one that has just rebooted, runs resources."));
	if (analysis->outcome->fences)
		advise_requires(analysis, finding, candidates);
	if (has_note(analysis, "fabric-fencing"))
		add_advice(candidates,
			   text_only("Storage fencing protects the data but leaves IP addresses and other resources "
				     "running. Add a power fencing device, or let the watchdog reset a node that has "
				     "lost its storage; fence_mpath and fence_scsi include a script for this."));
	add_advice(candidates,
		   text_only(analysis->outcome->fences ? "Fencing is enabled but happened too late or not at all. "
							 "Check in the timeline which nodes were fenced, and when."
						       : NO_CHANGE_HELPS));
}

/* Clones without interleave=true. */
static void advise_clone_restart(struct outage_analysis *analysis, const struct outage_finding *finding,
				 struct advice_list *candidates)
{
	const struct cib *cib = &analysis->outcome->cib;
	struct outage_advice advice = {
		.text = "Make each clone instance depend only on the instances on its own node:",
		.change = "interleave"};
	const char *name = "";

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
			append_commands(
				analysis, &advice,
				ADVICE(ADVICE_SET_META, "RESOURCE", name, "NAME", "interleave", "VALUE", "true"));
		}
	if (advice.command != NULL)
		add_advice(candidates, advice);
	add_advice(candidates, ask("Ask Pacemaker what it would restart, and why:", QUERY_NEXT_ACTIONS));
}

static void advise_stale_data(struct outage_analysis *analysis, const struct outage_finding *finding,
			      struct advice_list *candidates)
{
	if (finding->had_no_replica) {
		add_advice(candidates,
			   text_only("The new primary ran no instance of the clone before the failure, so its copy "
				     "was not kept up to date. Make clone-max and the location constraints allow an "
				     "instance on exactly the nodes that have a copy."));
		return;
	}
	/* A fenced node came back, needed no quorum, and fenced the node with the newer data. */
	if (has_note(analysis, "no-quorum-policy") && !finding->unavoidable)
		add_advice(candidates,
			   respect_quorum(analysis,
					  "A lone node ignores quorum, although the others may have newer data."));
	if (finding->unavoidable)
		add_advice(candidates,
			   text_only("Pacemaker cannot prevent this: the primary must not acknowledge a write until "
				     "the other node has it. For DRBD, use protocol C and fencing "
				     "resource-and-stonith. For PostgreSQL, set synchronous_standby_names."));
	else if (analysis->outcome->lone_node == LONE_WAITS || has_note(analysis, "no-quorum-policy"))
		add_advice(candidates,
			   text_only("When starting nodes manually, start the most recent primary first."));
	else
		add_advice(candidates, text_only("Make a node that boots alone wait for the others: set "
						 "wait_for_all: 1 in the quorum section of corosync.conf. When "
						 "starting nodes manually, start the most recent primary first."));
}

uint32_t advice_candidates(struct outage_analysis *analysis, const struct outage_finding *finding,
			   struct outage_advice *list)
{
	struct advice_list candidates = {0};

	if (finding->by_watchdog &&
	    (finding->problem == PROBLEM_FENCE_RACE || finding->problem == PROBLEM_STAYS_DOWN)) {
		list[0] = text_only(describe_watchdog_reset(analysis, finding));
		return 1;
	}
	if (finding->by_itself) {
		list[0] = text_only(describe_missing_quorum(analysis, finding));
		return 1;
	}
	switch (finding->problem) {
	case PROBLEM_MULTIPLE_ACTIVE:
		advise_multiple_active(analysis, finding, &candidates);
		break;
	case PROBLEM_FENCE_RACE:
		advise_fence_race(analysis, finding, &candidates);
		break;
	case PROBLEM_FENCE_LOOP:
		advise_fence_loop(analysis, finding, &candidates);
		break;
	case PROBLEM_STAYS_DOWN:
		advise_downtime(analysis, finding, &candidates);
		break;
	case PROBLEM_CLONE_RESTART:
		advise_clone_restart(analysis, finding, &candidates);
		break;
	default:
		advise_stale_data(analysis, finding, &candidates);
		break;
	}
	memcpy(list, candidates.list, candidates.count * sizeof(*list));
	return candidates.count;
}

/* Appends `phrase`, replacing its last character (a colon, if a command follows) with a period. */
static const char *append_sentences(struct outage_analysis *analysis, const char *before, const char *phrase)
{
	size_t size = strlen(phrase);

	return analysis_format(analysis, "%s %.*s.", before, (int)(size - 1), phrase);
}

struct outage_advice advice_combine(struct outage_analysis *analysis, const struct outage_advice *list,
				    uint32_t count)
{
	struct outage_advice *parts = analysis_alloc(analysis, ADVICE_MAX, sizeof(*parts));
	struct outage_advice all = {.text = ADVICE_HAS_PARTS, .command = "", .crmsh = "", .parts = parts};
	uint32_t also = 0;

	for (const struct outage_advice *part = list; part < list + count; part++) {
		if (part->change == NULL)
			continue;
		if (all.part_count == 0)
			all.change = part->change;
		else
			all.also[also++] = part->change;
		if (part->also[0] != NULL)
			all.also[also++] = part->also[0];
		parts[all.part_count++] = *part;
		all.needs_devices |= part->needs_devices;
		all.text = append_sentences(analysis, all.text, part->text);
		if (part->needs_stopped_cluster)
			continue;
		all.command = and_then(analysis, all.command, part->command);
		all.crmsh = and_then(analysis, all.crmsh, part->crmsh ? part->crmsh : part->command);
	}
	if (all.part_count < 2)
		all.change = NULL;
	return all;
}

struct outage_advice advice_selected(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	struct outage_advice list[ADVICE_MAX];
	uint32_t count = advice_candidates(analysis, finding, list);

	if (finding->advice == ADVICE_COMBINED)
		return advice_combine(analysis, list, count);
	if (finding->advice >= count)
		return advise_unknown(analysis, finding);
	if (list[finding->advice].is_guess && finding->trial != ADVICE_HELPS)
		list[finding->advice].text = analysis_format(analysis, "This cause is a guess, not verified. %s",
							     list[finding->advice].text);
	return list[finding->advice];
}

static const char *name_change(const struct outage_advice *advice)
{
	if (!advice->needs_devices)
		return advice->also[0] != NULL ? "these changes" : "this change";
	return advice->also[0] != NULL ? "working fencing devices and the other changes" : "working fencing devices";
}

const char *describe_trial(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outage_advice advice = advice_selected(analysis, finding);
	const char *all = analysis_all_ran(analysis) ? "everything" : "what ran before";

	if (finding->trial != ADVICE_HELPS)
		return NULL;
	if (advice.change == NULL)
		return finding->still_down == NULL
			       ? analysis_format(analysis, "after this command, %s runs again", all)
			       : analysis_format(analysis, "after this command, %s runs again except %s", all,
						 finding->still_down);
	return finding->still_down == NULL
		       ? analysis_format(analysis, "with %s, the same failure does not have this effect",
					 name_change(&advice))
		       : analysis_format(analysis, "with %s, the same failure does less harm: %s",
					 name_change(&advice), finding->still_down);
}
