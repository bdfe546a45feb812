/* Advice on services that stay down. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text.h"
#include "sim/cib/cib_values.h"
#include "sim/admin/outage/advice_list.h"
#include "sim/admin/outage/reaction_delays.h"

#define AWAITS_FENCING "Pacemaker waits until fencing confirms that the node is off"

static uint64_t end_of(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	return outage_event_end_ns(&analysis->outcome->sequences[finding->sequence], finding_run(analysis, finding),
				   finding->event);
}

/* The nodes that a device or their watchdog has taken down by the end of the finding's event. */
static uint32_t fenced_nodes(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = finding_run(analysis, finding);
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].fenced && run->power_offs[i].from_ns < end_of(analysis, finding))
			nodes |= 1u << run->power_offs[i].node;
	return nodes;
}

/* The nodes that Pacemaker counts as fenced by then. */
static uint32_t confirmed_nodes(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = finding_run(analysis, finding);
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->confirmation_count; i++)
		if (run->confirmations[i].at_ns < end_of(analysis, finding))
			nodes |= 1u << run->confirmations[i].node;
	return nodes;
}

/* Isolated and fenced nodes do not speak for the others. */
const char *quote_scheduler(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[finding->sequence];
	const struct outage_event *event = &sequence->events[finding->event];
	const struct outcome_run *run = finding_run(analysis, finding);

	for (uint32_t i = run->reason_count; i-- > 0;) {
		const struct outcome_reason *reason = &run->reasons[i];

		if (reason->event != finding->event || (event->kind == OUTAGE_ISOLATE && reason->node == event->node))
			continue;
		if (finding->problem == PROBLEM_STAYS_DOWN
			    ? !(fenced_nodes(analysis, finding) >> reason->node & 1) &&
				      reason->service != OUTAGE_NONE && finding->services[reason->service]
			    : reason->service == OUTAGE_NONE)
			return analysis_format(analysis, " Pacemaker on %s logged \"%s\".",
					       analysis->nodes[reason->node], reason->text);
	}
	return "";
}

/* The nodes that have crashed or been isolated, up to and including the finding's event. */
static uint32_t hit_nodes(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[finding->sequence];
	uint32_t nodes = 0;

	for (uint32_t i = 0; i <= finding->event; i++)
		if (sequence->events[i].kind == OUTAGE_CRASH || sequence->events[i].kind == OUTAGE_ISOLATE)
			nodes |= 1u << sequence->events[i].node;
	return nodes;
}

static struct outage_advice advise_one_back(struct outage_analysis *analysis, const struct outage_finding *finding,
					    uint32_t node)
{
	const struct outcome *outcome = analysis->outcome;
	const uint32_t others = ((1u << outcome->node_count) - 1) & ~(1u << node);

	if (outcome->node_count > 2 && finding->lacks_quorum)
		return text_only(outcome->lone_node == LONE_WAITS
					 ? "With wait_for_all, a cluster that has been off has no quorum until all "
					   "nodes are up."
					 : analysis_format(analysis,
							   "One node out of %u has no quorum, so it starts nothing.",
							   outcome->node_count));
	if (finding->lacks_quorum)
		return text_only("A node that boots alone has no quorum, so it waits for the other.");
	if (outcome->node_count > 2)
		return text_only("A node that boots alone cannot know whether the others are running, so it waits.");
	return text_only(
		analysis_format(analysis, "%s waits until it has fenced the other node, and no device did so%s.",
				analysis->nodes[node],
				nodes_with_only_a_bmc(outcome) & others ? "; a BMC without power cannot" : ""));
}

bool outage_reaches_threshold(const struct outcome *outcome, uint32_t service, uint32_t failures)
{
	int32_t threshold = cib_number(outage_meta_attribute(outcome, service, "migration-threshold"), 0);

	return threshold > 0 && (uint32_t)threshold <= failures;
}

/* Why no remaining node runs one of the services that stay down, or NULL if the CIB does not show it. */
static const char *why_pinned(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome *outcome = analysis->outcome;
	const struct outcome_sequence *sequence = &outcome->sequences[finding->sequence];
	const struct outage_event *event = &sequence->events[finding->event];
	uint32_t all = (1u << outcome->node_count) - 1;
	uint32_t lost = event->kind == OUTAGE_ONE_BACK ? all & ~(1u << event->node) : hit_nodes(analysis, finding);
	const char *dependency = NULL;

	lost |= fenced_nodes(analysis, finding) | (outage_hits_instance(event) ? 1u << event->node : 0);
	for (uint32_t i = 0; i < outcome->services.count && (lost != 0 || outage_is_split(event->kind)); i++) {
		const struct cib_service *service = &outcome->services.services[i];

		if (!finding->services[i])
			continue;
		if (service->barred_nodes != 0 && (service->barred_nodes | lost) == all)
			return analysis_format(
				analysis, "%s",
				service->confinement
					? service->confinement
					: analysis_format(analysis, "Constraints keep %s off %s.", service->id,
							  describe_nodes(analysis, all & ~lost, "and")));
		dependency = dependency ? dependency : service->dependency;
	}
	return dependency ? analysis_format(analysis, "%s", dependency) : NULL;
}

static struct outage_advice advise_placement(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const char *pinned = why_pinned(analysis, finding);

	if (pinned != NULL)
		return text_only(pinned);
	return ask(analysis_format(analysis, "votesim does not know the cause.%s On a surviving node, ask Pacemaker:",
				   quote_scheduler(analysis, finding)),
		   "crm_resource --why");
}

static struct outage_advice advise_monitor(struct outage_analysis *analysis, const struct cib_service *service)
{
	const bool is_promotable = service->kind == CIB_PROMOTABLE;

	return configure(
		analysis_format(analysis,
				service->new_monitor.is_second
					? "The failure goes undetected because the monitor of %s is disabled."
				: is_promotable
					? "The failure goes undetected because the promoted instance of %s has no "
					  "monitor; a monitor without a role checks only unpromoted instances."
					: "The failure goes undetected because %s has no monitor.",
				service->id),
		analysis_format(analysis, "Add a monitor operation with interval=%us%s%s to %s.",
				service->new_monitor.interval_s, is_promotable ? " and role=" : "",
				is_promotable ? cib_promoted_role(&analysis->outcome->cib) : "", service->id),
		analysis_format(analysis, "monitor %s=%u", service->id, service->new_monitor.interval_s));
}

bool stop_has_on_fail(const struct outcome *outcome, uint32_t service, const char *value)
{
	const struct cib_element *primitive = cib_by_id(outcome->cib.root, outcome->services.services[service].id);

	return primitive != NULL && strcasecmp(cib_stop_on_fail(&outcome->cib, primitive), value) == 0;
}

static const char *why_none_took_over(const struct outage_analysis *analysis, uint32_t service)
{
	const char *confinement = analysis->outcome->services.services[service].confinement;

	if (confinement != NULL)
		return confinement;
	return cib_is_false(outage_meta_attribute(analysis->outcome, service, "critical"))
		       ? "With critical=false, the resources that it must run with do not move for its sake."
		       : "votesim does not know why.";
}

static struct outage_advice advise_service_failure(struct outage_analysis *analysis,
						   const struct outage_finding *finding,
						   const struct outage_event *event)
{
	static const char *const without_restart[] = {"ignore", "block", "stop", NULL};
	const struct cib *cib = &analysis->outcome->cib;
	const struct cib_service *service = &analysis->outcome->services.services[event->service];
	const struct cib_element *primitive = cib_by_id(cib->root, service->id);
	uint32_t line = 0;
	const char *on_fail = primitive ? cib_monitor_on_fail(cib, primitive, &line) : "";
	bool hangs = event->times == 0;

	if (service->monitor_ms == 0)
		return advise_monitor(analysis, service);
	if (text_is_in(on_fail, without_restart))
		return text_only(analysis_format(
			analysis, "Pacemaker does not restart it because its monitor has on-fail=%s%s.", on_fail,
			line ? analysis_format(analysis, " (line %u)", line) : ""));
	if (hangs && stop_has_on_fail(analysis->outcome, event->service, "ignore"))
		return text_only(STOP_IS_IGNORED);
	if (hangs && stop_has_on_fail(analysis->outcome, event->service, "block"))
		return text_only("Its stop operation has on-fail=block, so Pacemaker neither fences the node nor "
				 "starts the resource elsewhere.");
	if (!outage_hits_instance(event) && outage_reaches_threshold(analysis->outcome, event->service, event->times))
		return text_only(analysis_format(
			analysis,
			"It has failed too often on one node (migration-threshold), and no other node took over. %s",
			why_none_took_over(analysis, event->service)));
	if (!hangs || (fenced_nodes(analysis, finding) | confirmed_nodes(analysis, finding)) != 0)
		return advise_placement(analysis, finding);
	if (!analysis->outcome->fences)
		return with_fencing(analysis,
				    "Without fencing, a resource that fails to stop is not started elsewhere.");
	return text_only(
		"A resource that fails to stop is not started elsewhere, and no device has fenced the node.");
}

/* A temporary state that makes Pacemaker leave resources alone, or NULL. */
static const struct cib_note *find_hold(const struct cib *cib)
{
	static const char *const codes[] = {"maintenance-mode", "maintenance", "is-managed", NULL};

	for (uint32_t i = 0; i < cib->note_count; i++)
		if (text_is_in(cib->notes[i].code, codes))
			return &cib->notes[i];
	return NULL;
}

static bool has_silent_devices(const struct outage_event *events, uint32_t count)
{
	while (count > 0 && events[count - 1].kind != OUTAGE_FENCING_SILENT)
		count--;
	return count > 0;
}

static bool has_second_level(const struct cib *cib)
{
	EACH_ELEMENT(at, cib->root, "fencing-level")
		if (atoi(cib_get(at, "index")) > 1)
			return true;
	return false;
}

static const char *describe_fallback(const struct outcome *outcome, uint32_t nodes)
{
	if (nodes_with_only_a_bmc(outcome) & nodes)
		return "Its BMC cannot do that if it shares the node's power supply, and no other device can fence "
		       "it.";
	return has_second_level(&outcome->cib)
		       ? "Here the devices of all fencing levels fail to respond."
		       : "Here the devices fail to respond, and there is no second fencing level.";
}

const char *why_unfenced(const struct outcome *outcome, uint32_t nodes)
{
	for (uint32_t i = 0; i < outcome->cib.note_count; i++)
		for (uint32_t node = 0; node < outcome->node_count; node++)
			if (nodes >> node & 1 && strcmp(outcome->cib.notes[i].code, "not-fenced") == 0 &&
			    strcmp(outcome->cib.notes[i].id, outcome->nodes[node]) == 0)
				return outcome->cib.notes[i].cause;
	return NULL;
}

/* If so, a lack of quorum does not explain what stays down. */
static bool starts_anything(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = finding_run(analysis, finding);
	uint64_t end_ns = end_of(analysis, finding);

	for (uint32_t i = 0; i < run->placement_count; i++)
		if (run->placements[i].from_ns >= run->event_ns[finding->event] &&
		    run->placements[i].from_ns < end_ns)
			return true;
	return false;
}

/* Whether the only node that has booted has quorum, and has nobody left to fence. */
static bool may_start_alone(const struct outage_analysis *analysis, const struct outage_finding *finding,
			    uint32_t node)
{
	const struct outcome *outcome = analysis->outcome;

	if (outcome->node_count > 2 && starts_anything(analysis, finding))
		return true;
	return !finding->lacks_quorum &&
	       (!outcome->fences || has_note(analysis, "startup-fencing") ||
		(confirmed_nodes(analysis, finding) | 1u << node) == (1u << outcome->node_count) - 1);
}

static const char *also_pinned(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const char *pinned = why_pinned(analysis, finding);

	return pinned != NULL ? analysis_format(analysis, " That is not the only obstacle: %s", pinned) : "";
}

static struct outage_advice advise_stays_down(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outage_event *events = analysis->outcome->sequences[finding->sequence].events;
	const struct outage_event *event = &events[finding->event];
	uint32_t hit = hit_nodes(analysis, finding) & ~confirmed_nodes(analysis, finding);
	const char *unfenced = why_unfenced(analysis->outcome, hit);
	const struct cib_note *hold = find_hold(&analysis->outcome->cib);
	bool awaits_fencing = analysis->outcome->fences && hit != 0;

	if (event->kind == OUTAGE_ONE_BACK)
		return may_start_alone(analysis, finding, event->node)
			       ? advise_placement(analysis, finding)
			       : advise_one_back(analysis, finding, event->node);
	if (finding->lacks_quorum)
		return text_only(describe_missing_quorum(analysis, finding));
	if (hold != NULL && !finding->unavoidable)
		return text_only(analysis_format(
			analysis,
			"A temporary state may be the cause (%s): %s --try resume shows the results without it.",
			hold->code, hold->text));
	if (event->kind == OUTAGE_SERVICE_FAILS)
		return advise_service_failure(analysis, finding, event);
	if (analysis->outcome->fences && unfenced != NULL)
		return text_only(analysis_format(analysis, AWAITS_FENCING ", but no device can fence it. %s%s",
						 unfenced, also_pinned(analysis, finding)));
	if (awaits_fencing && has_silent_devices(events, finding->event))
		return text_only(analysis_format(analysis, AWAITS_FENCING ". %s%s",
						 describe_fallback(analysis->outcome, hit),
						 also_pinned(analysis, finding)));
	if (awaits_fencing && why_pinned(analysis, finding) == NULL)
		return text_only(AWAITS_FENCING ", and no device did so. Check the devices' timeouts, the fencing "
						"levels, and that the remaining nodes reach the devices.");
	return advise_placement(analysis, finding);
}

/* A symmetrical ordering constraint can deadlock a move. */
static void advise_ordering(struct outage_analysis *analysis, const struct outage_finding *finding,
			    struct advice_list *candidates)
{
	const struct cib *cib = &analysis->outcome->cib;

	for (uint32_t i = 0; !finding->unavoidable && i < cib->note_count; i++)
		if (strcmp(cib->notes[i].code, "two-way-order") == 0)
			add_advice(candidates,
				   configure(analysis_format(analysis,
							     "Pacemaker schedules the move but deadlocks, because "
							     "the ordering constraint %s also applies in reverse.",
							     cib->notes[i].id),
					     analysis_format(analysis, "Set symmetrical=false on the constraint %s.",
							     cib->notes[i].id),
					     analysis_format(analysis, "one-way %s", cib->notes[i].id)));
}

bool outage_group_has_utilization(const struct outage_analysis *analysis, const struct outage_group *group)
{
	const struct cib *cib = &analysis->outcome->cib;
	const struct cib_element *strategy = cib_property(cib, "placement-strategy");

	if (strategy == NULL || strcmp(cib_get(strategy, "value"), "default") == 0)
		return false;
	for (uint32_t i = 0; i < group->count; i++) {
		const struct cib_element *service =
			cib_by_id(cib->root, analysis->outcome->services.services[group->services[i]].id);

		if (service != NULL && cib_child(service, "utilization") != NULL)
			return true;
	}
	return false;
}

/* A trial shows whether capacity is the cause: the default strategy ignores utilization. */
static void advise_capacity(struct outage_analysis *analysis, const struct outage_finding *finding,
			    struct advice_list *candidates)
{
	bool needs_capacity = false;

	for (const struct outage_group *group = analysis->groups; group < analysis->groups + analysis->group_count;
	     group++)
		needs_capacity |= finding_affects(finding, group) && outage_group_has_utilization(analysis, group);
	if (needs_capacity && !finding->unavoidable && !finding->lacks_quorum)
		add_advice(candidates, set_property(analysis,
						    "By their utilization attributes, the remaining nodes lack the "
						    "capacity for all resources. The default strategy ignores these, "
						    "so the nodes must really be able to carry the load.",
						    "placement-strategy", "default"));
}

/* Pacemaker 2.1.5 gives up a fencing after 1.2 times stonith-timeout, even while it waits for a watchdog. */
static void advise_watchdog_wait(struct outage_analysis *analysis, const struct outage_finding *finding,
				 struct advice_list *candidates)
{
	const struct cib *cib = &analysis->outcome->cib;
	uint32_t wait_s = property_ms(cib, "stonith-watchdog-timeout") / 1000;
	uint32_t timeout_s = property_ms(cib, "stonith-timeout") / 1000, enough_s = wait_s + (wait_s + 4) / 5;
	const char *name = cib->has_new_names ? "fencing" : "stonith";

	timeout_s = timeout_s != 0 ? timeout_s : CIB_FENCING_TIMEOUT_MS / 1000;
	if (finding->unavoidable || finding->lacks_quorum || !analysis->outcome->fences ||
	    wait_s < timeout_s + timeout_s / 5)
		return;
	add_advice(candidates,
		   set_property(analysis,
				analysis_format(analysis,
						"Fencing by watchdog takes %s-watchdog-timeout (%u s), but Pacemaker "
						"gives up earlier, because %s-timeout is %u s.",
						name, wait_s, name, timeout_s),
				analysis_format(analysis, "%s-timeout", name),
				analysis_format(analysis, "%u", enough_s)));
}

void advise_downtime(struct outage_analysis *analysis, const struct outage_finding *finding,
		     struct advice_list *candidates)
{
	struct outage_advice advice = advise_stays_down(analysis, finding);

	advise_watchdog_wait(analysis, finding, candidates);
	advise_capacity(analysis, finding, candidates);
	advise_ordering(analysis, finding, candidates);
	add_advice(candidates, advice);
	add_advice(candidates, text_only(advice.text));
}
