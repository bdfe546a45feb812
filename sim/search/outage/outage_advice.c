/* Advice for findings, derived from the run and the CIB. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/cib/cib_values.h"
#include "sim/cib/what_if.h"
#include "sim/search/outage/outage_text.h"

#define BOTH_NODES 3u

static bool has_note(const struct outage_analysis *analysis, const char *code)
{
	return cib_find_note(&analysis->outcome->cib, code) != NULL;
}

static struct outage_advice text_only(const char *phrase)
{
	return (struct outage_advice){.text = phrase};
}

/* Advice with an optional command and --try argument. */
static struct outage_advice suggest(const char *phrase, const char *command, const char *change)
{
	return (struct outage_advice){.text = phrase, .command = command, .change = change};
}

/* A command that recovers from the failure once it has happened. */
static struct outage_advice manual_recovery(const char *phrase, const char *command)
{
	return (struct outage_advice){.text = phrase, .command = command, .recovers = true};
}

static struct outage_advice guess(struct outage_advice advice)
{
	advice.is_guess = true;
	return advice;
}

static const struct outcome_run *run_of(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	return &analysis->outcome->sequences[finding->sequence].runs[finding->run];
}

static bool was_fenced(const struct outage_analysis *analysis, const struct outage_finding *finding, uint32_t nodes)
{
	const struct outcome_run *run = run_of(analysis, finding);

	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].fenced && nodes >> run->power_offs[i].node & 1)
			return true;
	return false;
}

static bool is_down_at(const struct outcome_run *run, uint32_t service, uint64_t ns)
{
	for (uint32_t i = 0; i < run->downtime_count; i++)
		if (run->downtimes[i].service == service && run->downtimes[i].from_ns < ns &&
		    (run->downtimes[i].persists || run->downtimes[i].until_ns >= ns))
			return true;
	return false;
}

/* A sentence that quotes the scheduler on the finding, or "". Isolated and fenced nodes do not speak for the others. */
static const char *quote_scheduler(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[finding->sequence];
	const struct outage_event *event = &sequence->events[finding->event];
	const struct outcome_run *run = run_of(analysis, finding);

	for (uint32_t i = run->reason_count; i-- > 0;) {
		const struct outcome_reason *reason = &run->reasons[i];

		if (reason->event != finding->event || (event->kind == OUTAGE_ISOLATE && reason->node == event->node))
			continue;
		if (finding->problem == PROBLEM_STAYS_DOWN
			    ? !was_fenced(analysis, finding, 1u << reason->node) &&
				      is_down_at(run, reason->service,
						 outage_event_end_ns(sequence, run, finding->event))
			    : reason->service == OUTAGE_NONE)
			return analysis_format(analysis, " Pacemaker on %s logged \"%s\".",
					       analysis->nodes[reason->node], reason->text);
	}
	return "";
}

static struct outage_advice advise_unknown(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	return suggest(analysis_format(analysis,
				       "votesim does not know the cause.%s On a surviving node, ask Pacemaker:",
				       quote_scheduler(analysis, finding)),
		       "crm_resource --why", NULL);
}

/* The most likely first; the last one is the fallback. */
struct advice_list {
	uint32_t count;
	struct outage_advice list[ADVICE_MAX];
};

static void add_advice(struct advice_list *candidates, struct outage_advice advice)
{
	if (candidates->count < ADVICE_MAX)
		candidates->list[candidates->count++] = advice;
}

static struct outage_advice stop_without_quorum(const char *phrase)
{
	return suggest(phrase, "pcs property set no-quorum-policy=stop", "property no-quorum-policy=stop");
}

/* Whether each of two nodes may fence the other in a split. */
static bool both_can_fence(const struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;

	return outcome->node_count == 2 && !has_note(analysis, "not-fenced") &&
	       (outcome->pair_quorum == PAIR_TWO_NODE || has_note(analysis, "no-quorum-policy"));
}

/* The device of the trial has that delay. */
static struct outage_advice with_fencing(struct outage_analysis *analysis, const char *reason)
{
	return suggest(analysis_format(analysis, "%s%s Choose one of the available fence agents:", reason,
				       both_can_fence(analysis)
					       ? " Delay the fencing of one node (pcmk_delay_base), or both can go "
						 "down in a split."
					       : ""),
		       "pcs stonith list", "fencing");
}

static void advise_multiple_active(struct outage_analysis *analysis, struct advice_list *candidates)
{
	if (!analysis->outcome->fences)
		add_advice(candidates, with_fencing(analysis, "Configure fencing, so that each partition makes sure "
							      "that the other is off before it starts anything."));
	if (has_note(analysis, "no-quorum-policy"))
		add_advice(candidates, stop_without_quorum("Allow only the quorate partition to run resources."));
	if (has_note(analysis, "fabric-fencing"))
		add_advice(candidates,
			   text_only("Storage fencing protects the data but leaves IP addresses and other resources "
				     "running. Add a power fencing device, or let the watchdog reset a node that has "
				     "lost its storage; fence_mpath and fence_scsi include a script for this."));
	add_advice(candidates,
		   text_only(analysis->outcome->fences ? "Fencing is enabled but happened too late or not at all. "
							 "Check in the timeline which nodes were fenced, and when."
						       : "votesim knows of no setting that prevents this."));
}

/* A random delay would sometimes cancel out a fixed one. */
static bool has_random_delay(const struct outcome *outcome, const char *device)
{
	const struct cib_element *element = device ? cib_by_id(outcome->cib.root, device) : NULL;

	return element && cib_pair(&outcome->cib, element, "instance_attributes", "pcmk_delay_max");
}

/* The user chooses the winner; as an example, use the first node that runs a single-instance service. */
static uint32_t winner_of(const struct outage_analysis *analysis)
{
	uint32_t initial_nodes = 0;

	for (uint32_t i = 0; i < analysis->group_count; i++)
		initial_nodes |= analysis->groups[i].everywhere ? 0 : analysis->groups[i].initial_nodes;
	return initial_nodes ? (uint32_t)__builtin_ctz(initial_nodes) : 0;
}

static bool can_fence_node(const struct cib *cib, const char *device, const char *node)
{
	const char *at = cib_fence_device(cib, node);

	while (at != NULL && strcmp(at, device) != 0)
		at = cib_next_fence_device(cib, at, node);
	return at != NULL;
}

/* A delay on the devices that fence the other nodes would use up the winner's head start. */
static const char *without_other_delays(struct outage_analysis *analysis, const char *winner, const char *command)
{
	const struct cib *cib = &analysis->outcome->cib;

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is(at, "primitive") && strcmp(cib_get(at, "class"), "stonith") == 0 &&
		    !can_fence_node(cib, cib_get(at, "id"), winner) &&
		    (has_random_delay(analysis->outcome, cib_get(at, "id")) ||
		     cib_pair(cib, at, "instance_attributes", "pcmk_delay_base")))
			command = analysis_format(
				analysis, "%s%spcs stonith update %s pcmk_delay_max= pcmk_delay_base=", command,
				" && ", cib_get(at, "id"));
	return command;
}

/* Delays every device that can fence the winner, because Pacemaker may use any of them. */
static const char *delay_command(struct outage_analysis *analysis, uint32_t winner)
{
	const struct outcome *outcome = analysis->outcome;
	const char *name = outcome->nodes[winner], *text = "";

	for (const char *device = cib_fence_device(&outcome->cib, name); device != NULL;
	     device = cib_next_fence_device(&outcome->cib, device, name))
		text = analysis_format(analysis,
				       can_fence_node(&outcome->cib, device, outcome->nodes[!winner])
					       ? "%s%spcs stonith update %s %s'pcmk_delay_base=%s:10s'"
					       : "%s%spcs stonith update %s %spcmk_delay_base=10s",
				       text, *text ? " && " : "", device,
				       has_random_delay(outcome, device) ? "pcmk_delay_max= " : "", name);
	return *text ? without_other_delays(analysis, name, text) : "pcs stonith update DEVICE pcmk_delay_base=10s";
}

/* pcmk_delay_base is one time, or a list such as "alfa:10s;bravo:0". */
static uint32_t base_delay_ms(const char *base, const char *node)
{
	size_t size = strlen(node);

	if (strchr(base, ':') == NULL)
		return cib_time_ms(base);
	for (; *(base += strspn(base, "; \t")) != '\0'; base += strcspn(base, "; \t"))
		if (strncasecmp(base, node, size) == 0 && base[size] == ':') {
			char time[32];

			(void)snprintf(time, sizeof time, "%.*s", (int)strcspn(base + size + 1, "; \t"),
				       base + size + 1);
			return cib_time_ms(time);
		}
	return 0;
}

/* The fixed delay before the node is fenced; 0 unless exactly one device can do that. */
static uint32_t fixed_delay_ms(const struct cib *cib, const char *node)
{
	const char *id = cib_fence_device(cib, node);
	const struct cib_element *device = id ? cib_by_id(cib->root, id) : NULL;

	if (device == NULL || cib_next_fence_device(cib, id, node) != NULL)
		return 0;
	return base_delay_ms(cib_value(cib, device, "instance_attributes", "pcmk_delay_base"), node) +
	       cib_time_ms(cib_value(cib, device, "instance_attributes", "delay"));
}

static const char *describe_equal_delays(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t ms = fixed_delay_ms(&outcome->cib, outcome->nodes[0]);

	if (outcome->node_count != 2 || ms < 1000 || ms != fixed_delay_ms(&outcome->cib, outcome->nodes[1]))
		return "";
	return analysis_format(analysis, "The same delay of %u s applies to both nodes, so it favors neither. ",
			       ms / 1000);
}

/* Whether the delay needs a value for one node, which the user's Pacemaker does not understand. */
static bool lacks_delay_by_node(const struct outcome *outcome, uint32_t winner)
{
	const struct cib_element *version = cib_property(&outcome->cib, "dc-version");
	const char *device = cib_fence_device(&outcome->cib, outcome->nodes[winner]);

	return version != NULL && *cib_get(version, "value") != '\0' &&
	       strverscmp(cib_get(version, "value"), "2.1.2") < 0 && device != NULL &&
	       can_fence_node(&outcome->cib, device, outcome->nodes[!winner]);
}

static struct outage_advice advise_delay(struct outage_analysis *analysis, uint32_t node)
{
	if (lacks_delay_by_node(analysis->outcome, node))
		return suggest(
			analysis_format(analysis,
					"Choose the node that should survive, for example %s, and delay only its "
					"fencing. Before Pacemaker 2.1.2 that needs a separate device for each "
					"node, with its own pcmk_host_list and no other delay. For the device that "
					"fences %s:",
					analysis->nodes[node], analysis->nodes[node]),
			"pcs stonith update DEVICE pcmk_delay_base=10s",
			analysis_format(analysis, "delay %s=10", analysis->outcome->nodes[node]));
	return suggest(analysis_format(analysis,
				       "%sChoose the node that should survive, for example %s, and delay the device "
				       "that fences it by 10 s, and no other. Use a longer delay if it takes longer "
				       "to fence the other node.",
				       describe_equal_delays(analysis), analysis->nodes[node]),
		       delay_command(analysis, node),
		       analysis_format(analysis, "delay %s=10", analysis->outcome->nodes[node]));
}

static void advise_wait_for_all(const struct outage_analysis *analysis, struct advice_list *candidates)
{
	if (analysis->outcome->lone_node == LONE_QUORATE)
		add_advice(candidates,
			   suggest("With two_node and wait_for_all: 0, a rebooted node is quorate alone and "
				   "fences the other. Set wait_for_all: 1 in corosync.conf, or stop the "
				   "cluster and run:",
				   "pcs quorum update wait_for_all=1", CIB_WAIT_FOR_ALL));
}

static void advise_fence_race(struct outage_analysis *analysis, struct advice_list *candidates)
{
	if (has_note(analysis, "no-quorum-policy"))
		add_advice(candidates,
			   stop_without_quorum("A fenced node reboots, ignores quorum and fences the other node, "
					       "repeatedly. Make inquorate nodes stop instead:"));
	advise_wait_for_all(analysis, candidates);
	add_advice(candidates, advise_delay(analysis, winner_of(analysis)));
	add_advice(candidates, text_only("votesim knows of no setting that prevents this. Check in the timeline "
					 "which nodes were fenced, and when."));
}

static void advise_fence_loop(struct outage_analysis *analysis, const struct outage_finding *finding,
			      struct advice_list *candidates)
{
	if (has_note(analysis, "no-quorum-policy"))
		add_advice(candidates, stop_without_quorum("A rebooted node ignores quorum and fences the other "
							   "node. Make inquorate nodes stop instead:"));
	if (finding->retaliates) {
		advise_wait_for_all(analysis, candidates);
		add_advice(candidates,
			   suggest("Keep a fenced node from rejoining by itself: do not start the cluster at "
				   "boot, or make fencing power the node off:",
				   "pcs property set stonith-action=off", "property stonith-action=off"));
		add_advice(candidates,
			   text_only("Do not start the cluster at boot (pcs cluster disable --all), so that a "
				     "fenced node stays out until the network is repaired."));
		return;
	}
	add_advice(candidates, suggest(analysis_format(analysis,
						       "votesim does not know the cause.%s Keep the node out of the "
						       "cluster until it is fixed. To see what fails:",
						       quote_scheduler(analysis, finding)),
				       "crm_mon --one-shot --inactive --failcounts", NULL));
}

/* Clones without interleave=true. */
static void advise_clone_restart(struct outage_analysis *analysis, const struct outage_finding *finding,
				 struct advice_list *candidates)
{
	const struct cib *cib = &analysis->outcome->cib;
	const char *command = "", *name = "";

	for (uint32_t group = 0; group < analysis->group_count; group++)
		for (uint32_t i = 0; finding->groups[group] && i < analysis->groups[group].count; i++) {
			const struct cib_service *service =
				&analysis->outcome->services.services[analysis->groups[group].services[i]];
			const struct cib_element *clone = cib_by_id(cib->root, service->top);

			if (service->kind != CIB_CLONE || clone == NULL || strcmp(service->top, name) == 0 ||
			    cib_is_true(cib_value(cib, clone, "meta_attributes", "interleave")))
				continue;
			name = service->top;
			command = analysis_format(analysis, "%s%spcs resource meta %s interleave=true", command,
						  *command ? " && " : "", name);
		}
	if (*command != '\0')
		add_advice(candidates,
			   suggest("Make each clone instance depend only on the instances on its own node:", command,
				   "interleave"));
	add_advice(candidates,
		   suggest("Ask Pacemaker what it would restart, and why:", "crm_simulate --live-check", NULL));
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

/* The commands that confirm to Pacemaker that these nodes are off. */
static const char *confirm(struct outage_analysis *analysis, uint32_t nodes)
{
	const char *text = "";

	for (uint32_t node = 0; node < analysis->outcome->node_count; node++)
		if (nodes >> node & 1)
			text = analysis_format(analysis, "%s%sstonith_admin --confirm %s", text, *text ? " && " : "",
					       analysis->outcome->nodes[node]);
	return text;
}

static struct outage_advice advise_one_back(struct outage_analysis *analysis, const struct outage_finding *finding,
					    uint32_t node)
{
	static const char *const to_quorum[] = {[LONE_WAITS] = "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1",
						[LONE_QUORATE] = "",
						[LONE_ASKS_DEVICE] = "",
						[LONE_INQUORATE] = "corosync-quorumtool -e 1"};
	uint32_t others = ((1u << analysis->outcome->node_count) - 1) & ~(1u << node);
	const char *command = finding->lacks_quorum ? to_quorum[analysis->outcome->lone_node] : "";

	if (analysis->outcome->node_count > 2 && finding->lacks_quorum)
		return text_only(analysis_format(
			analysis,
			"One node out of %u has no quorum, so it starts nothing. Start more than half of the nodes.",
			analysis->outcome->node_count));
	if (analysis->outcome->fences)
		command = analysis_format(analysis, "%s%s%s", command, *command ? " && " : "",
					  confirm(analysis, others));
	if (analysis->outcome->fences && analysis->outcome->node_count == 2 && !finding->lacks_quorum &&
	    !was_fenced(analysis, finding, others))
		return manual_recovery(
			analysis_format(
				analysis,
				"%s starts nothing until it has fenced the other node, and no device did so; "
				"an IPMI board without power cannot. Start the other node too. Only if you are "
				"sure that it is off, run this on %s:",
				analysis->nodes[node], analysis->nodes[node]),
			command);
	if (*command == '\0')
		return suggest("Start the other node too, or ask Pacemaker why it does not start the resource:",
			       "crm_resource --why", NULL);
	return manual_recovery(
		analysis_format(
			analysis,
			analysis->outcome->node_count == 2
				? "A node that boots alone cannot know whether the other is running, so it waits. "
				  "Start the other node too. Only if you are sure that it is off, run this on %s:"
				: "A node that boots alone cannot know whether the others are running, so it waits. "
				  "Start them too. Only if you are sure that they are off, run this on %s:",
			analysis->nodes[node]),
		command);
}

/* Whether that many failures reach the migration-threshold of the resource, of a parent, or of rsc_defaults. */
static bool reaches_threshold(const struct cib *cib, const struct cib_element *resource, uint32_t failures)
{
	const struct cib_element *defaults = cib_child(cib_child(cib->root, "configuration"), "rsc_defaults");
	const char *value = "";
	int32_t threshold;

	for (; *value == '\0' && !cib_is(resource, "resources"); resource = resource->parent)
		value = cib_value(cib, resource, "meta_attributes", "migration-threshold");
	if (*value == '\0' && defaults != NULL)
		value = cib_value(cib, defaults, "meta_attributes", "migration-threshold");
	threshold = cib_number(value, 0);
	return threshold > 0 && (uint32_t)threshold <= failures;
}

static const char *why_pinned(struct outage_analysis *analysis, const struct outage_finding *finding);

static struct outage_advice advise_placement(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const char *pinned = why_pinned(analysis, finding);

	return pinned != NULL ? text_only(pinned) : advise_unknown(analysis, finding);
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

	if (service->monitor_ms == 0 && service->kind == CIB_PROMOTABLE)
		return suggest(analysis_format(
				       analysis,
				       "The failure goes undetected because the promoted instance of %s has no "
				       "monitor; a monitor without a role checks only unpromoted instances. Add one:",
				       service->id),
			       analysis_format(analysis, "pcs resource op add %s monitor interval=9s role=%s",
					       service->id, cib_promoted_role(&analysis->outcome->cib)),
			       analysis_format(analysis, "monitor %s=9", service->id));
	if (service->monitor_ms == 0)
		return suggest(analysis_format(analysis,
					       "The failure goes undetected because %s has no monitor. Add one:",
					       service->id),
			       analysis_format(analysis, "pcs resource op add %s monitor interval=10s", service->id),
			       analysis_format(analysis, "monitor %s=10", service->id));
	if (text_is_in(on_fail, without_restart))
		return manual_recovery(analysis_format(analysis,
						       "Pacemaker does not restart it because its monitor has "
						       "on-fail=%s%s. After fixing the cause, run:",
						       on_fail,
						       line ? analysis_format(analysis, " (line %u)", line) : ""),
				       "crm_resource --cleanup");
	if (!hangs && primitive != NULL && reaches_threshold(cib, primitive, event->times))
		return manual_recovery(
			analysis_format(
				analysis,
				"It has failed too often on one node (migration-threshold), and no other node "
				"took over. %s After fixing the cause, run:",
				service->confinement ? service->confinement : "votesim does not know why."),
			"crm_resource --cleanup");
	if (!hangs || was_fenced(analysis, finding, UINT32_MAX))
		return advise_placement(analysis, finding);
	if (!analysis->outcome->fences)
		return with_fencing(
			analysis,
			"A resource that fails to stop is not started elsewhere, until you stop it manually "
			"and run crm_resource --cleanup. Configure fencing, so that Pacemaker fences the "
			"node instead.");
	return suggest("A resource that fails to stop is not started elsewhere, and no device has fenced the node. "
		       "Stop the resource manually, then run:",
		       "crm_resource --cleanup", NULL);
}

/* Is there a temporary state, such as standby or maintenance, that is meant to hold things in place? */
static bool is_held_back(const struct outage_analysis *analysis)
{
	for (uint32_t i = 0; i < analysis->outcome->cib.note_count; i++) {
		const struct cib_note *note = &analysis->outcome->cib.notes[i];

		if (note->temporary != NULL && strncmp(note->code, "cli-", 4) != 0)
			return true;
	}
	return false;
}

static bool has_silent_devices(const struct outage_event *events, uint32_t count)
{
	while (count > 0 && events[count - 1].kind != OUTAGE_FENCING_SILENT)
		count--;
	return count > 0;
}

static bool has_second_level(const struct cib *cib)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is(at, "fencing-level") && atoi(cib_get(at, "index")) > 1)
			return true;
	return false;
}

/* Why no remaining node runs one of the services that stay down, or NULL if the CIB does not show it. */
static const char *why_pinned(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome *outcome = analysis->outcome;
	const struct outcome_sequence *sequence = &outcome->sequences[finding->sequence];
	const struct outcome_run *run = &sequence->runs[finding->run];
	const struct outage_event *event = &sequence->events[finding->event];
	uint32_t all = (1u << outcome->node_count) - 1;
	uint32_t lost = event->kind == OUTAGE_ONE_BACK ? all & ~(1u << event->node) : hit_nodes(analysis, finding);
	uint64_t end_ns = outage_event_end_ns(sequence, run, finding->event);
	const char *dependency = NULL;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].fenced && run->power_offs[i].from_ns < end_ns)
			lost |= 1u << run->power_offs[i].node;
	for (uint32_t i = 0; i < run->downtime_count && lost != 0; i++) {
		const struct outcome_downtime *downtime = &run->downtimes[i];
		const struct cib_service *service = &outcome->services.services[downtime->service];

		if (downtime->from_ns >= end_ns || (!downtime->persists && downtime->until_ns < end_ns))
			continue;
		if (service->barred_nodes != 0 && (service->barred_nodes | lost) == all)
			return analysis_format(
				analysis, "%s Allow it on another node.",
				service->confinement
					? service->confinement
					: analysis_format(analysis, "Constraints keep %s off %s.", service->id,
							  describe_nodes(analysis, all & ~lost, "and")));
		dependency = dependency ? dependency : service->dependency;
	}
	return dependency ? analysis_format(analysis, "%s", dependency) : NULL;
}

/* Why no device can fence one of these nodes, or NULL. */
static const char *why_unfenced(const struct outage_analysis *analysis, uint32_t nodes)
{
	const struct outcome *outcome = analysis->outcome;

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
	const struct outcome_run *run = run_of(analysis, finding);
	uint64_t end_ns = outage_event_end_ns(&analysis->outcome->sequences[finding->sequence], run, finding->event);

	for (uint32_t i = 0; i < run->placement_count; i++)
		if (run->placements[i].from_ns >= run->event_ns[finding->event] &&
		    run->placements[i].from_ns < end_ns)
			return true;
	return false;
}

static struct outage_advice advise_stays_down(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outage_event *events = analysis->outcome->sequences[finding->sequence].events;
	const struct outage_event *event = &events[finding->event];
	uint32_t hit = hit_nodes(analysis, finding);
	const char *unfenced = why_unfenced(analysis, hit);
	bool awaits_fencing = analysis->outcome->fences && hit != 0 && !was_fenced(analysis, finding, hit);

	if (event->kind == OUTAGE_ONE_BACK)
		return analysis->outcome->node_count > 2 && starts_anything(analysis, finding)
			       ? advise_placement(analysis, finding)
			       : advise_one_back(analysis, finding, event->node);
	if (finding->lacks_quorum)
		return text_only(describe_missing_quorum(analysis, finding));
	if (is_held_back(analysis) && !finding->unavoidable)
		return text_only("Pacemaker is configured to leave resources alone: see \"Temporary states\". Until "
				 "these are lifted, recovery is manual.");
	if (event->kind == OUTAGE_SERVICE_FAILS)
		return advise_service_failure(analysis, finding, event);
	if (analysis->outcome->fences && unfenced != NULL)
		return manual_recovery(
			analysis_format(analysis,
					"Pacemaker waits until fencing confirms that the node is off, but no device "
					"can fence it. "
					"%s If you are sure that the node is off, confirm it manually:",
					unfenced),
			confirm(analysis, hit));
	if (awaits_fencing && !has_silent_devices(events, finding->event))
		return manual_recovery(
			"Pacemaker waits until fencing confirms that the node is off, and no device did so. "
			"Check the devices' timeouts, the fencing levels, and that the remaining nodes reach the "
			"devices. If you are sure that "
			"the node is off, confirm it manually:",
			confirm(analysis, hit));
	if (awaits_fencing)
		return manual_recovery(has_second_level(&analysis->outcome->cib)
					       ? "Pacemaker waits until fencing confirms that the node is off, and "
						 "here the devices of all fencing levels fail to respond. If you are "
						 "sure that the node is off, confirm it manually:"
					       : "Pacemaker waits until fencing confirms that the node is off. A "
						 "device that loses power together with the node never does, so add "
						 "an independently powered device as a second fencing level. If you "
						 "are sure that the node is off, confirm it manually:",
				       confirm(analysis, hit));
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
				   guess(suggest(
					   analysis_format(analysis,
							   "Pacemaker schedules the move but deadlocks, because the "
							   "ordering constraint %s also applies in reverse.",
							   cib->notes[i].id),
					   cib->notes[i].pcs,
					   analysis_format(analysis, "one-way %s", cib->notes[i].id))));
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

static bool needs_capacity(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (finding->groups[group] && outage_group_has_utilization(analysis, &analysis->groups[group]))
			return true;
	return false;
}

/* A trial shows whether capacity is the cause: the default strategy ignores utilization. */
static void advise_capacity(const struct outage_analysis *analysis, const struct outage_finding *finding,
			    struct advice_list *candidates)
{
	if (!finding->unavoidable && !finding->lacks_quorum && needs_capacity(analysis, finding))
		add_advice(candidates,
			   guess(suggest("The remaining nodes lack the capacity for all resources. Increase "
					 "their capacity or run fewer resources; priority decides which are "
					 "placed first. Only if a node can in fact carry the extra load, make "
					 "Pacemaker ignore utilization:",
					 "pcs property set placement-strategy=default",
					 "property placement-strategy=default")));
}

/* For a recovery command whose trial has failed: the reason for the command still holds. */
static struct outage_advice with_too_little_capacity(struct outage_analysis *analysis, struct outage_advice recovery)
{
	return suggest(analysis_format(analysis,
				       "The command below was not enough in the simulation; the remaining nodes may "
				       "lack the capacity (utilization). %s",
				       recovery.text),
		       recovery.command, NULL);
}

/* For a recovery command whose trial has failed: if fencing cannot work, another node would wait for it too. */
static struct outage_advice with_pinned_service(struct outage_analysis *analysis,
						const struct outage_finding *finding, struct outage_advice recovery)
{
	const struct outage_event *events = analysis->outcome->sequences[finding->sequence].events;
	const char *pinned = why_pinned(analysis, finding);

	if (events[finding->event].kind == OUTAGE_SERVICE_FAILS || events[finding->event].kind == OUTAGE_ONE_BACK ||
	    (!has_silent_devices(events, finding->event) &&
	     why_unfenced(analysis, hit_nodes(analysis, finding)) == NULL))
		return text_only(pinned);
	return suggest(analysis_format(analysis, "%s That alone is not enough: %s", pinned, recovery.text),
		       recovery.command, NULL);
}

static void advise_stale_data(const struct outage_analysis *analysis, const struct outage_finding *finding,
			      struct advice_list *candidates)
{
	/* A fenced node came back, needed no quorum, and fenced the node with the newer data. */
	if (has_note(analysis, "no-quorum-policy") && !finding->unavoidable)
		add_advice(candidates,
			   stop_without_quorum("Make a lone node wait for the others, which may have newer data."));
	if (finding->unavoidable)
		add_advice(candidates,
			   text_only("Pacemaker cannot prevent this: the primary must not acknowledge a write until "
				     "the other node has it. For DRBD, use protocol C and fencing "
				     "resource-and-stonith. For PostgreSQL, set synchronous_standby_names."));
	else if (analysis->outcome->lone_node == LONE_WAITS)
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
		advise_multiple_active(analysis, &candidates);
		break;
	case PROBLEM_FENCE_RACE:
		advise_fence_race(analysis, &candidates);
		break;
	case PROBLEM_FENCE_LOOP:
		advise_fence_loop(analysis, finding, &candidates);
		break;
	case PROBLEM_STAYS_DOWN:
		advise_capacity(analysis, finding, &candidates);
		advise_ordering(analysis, finding, &candidates);
		add_advice(&candidates, advise_stays_down(analysis, finding));
		/* No command brings back what may not run on the remaining nodes. */
		if (candidates.list[candidates.count - 1].recovers && why_pinned(analysis, finding) != NULL)
			add_advice(&candidates,
				   with_pinned_service(analysis, finding, candidates.list[candidates.count - 1]));
		else if (candidates.list[candidates.count - 1].recovers && needs_capacity(analysis, finding))
			add_advice(&candidates,
				   with_too_little_capacity(analysis, candidates.list[candidates.count - 1]));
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
	struct outage_advice all = {.text = "Several changes are needed.", .command = ""};
	uint32_t also = 0;

	for (uint32_t i = 0; i < count; i++) {
		if (list[i].change == NULL)
			continue;
		if (all.change == NULL)
			all.change = list[i].change;
		else
			all.also[also++] = list[i].change;
		all.text = append_sentences(analysis, all.text, list[i].text);
		all.command =
			analysis_format(analysis, "%s%s%s", all.command, *all.command ? " && " : "", list[i].command);
	}
	if (also == 0)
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

const char *describe_trial(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	bool in_place = advice_selected(analysis, finding).change != NULL;

	if (finding->trial != ADVICE_HELPS)
		return NULL;
	if (finding->still_down == NULL)
		return in_place ? "with this change, the same failure does no harm"
				: "after this command, everything runs again";
	return analysis_format(analysis,
			       in_place ? "with this change, the same failure does less harm: %s"
					: "after this command, everything runs again except %s",
			       finding->still_down);
}

/* The nodes that were the only survivor of a lasting split in some run. */
static uint32_t split_winners(const struct outage_analysis *analysis)
{
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < analysis->split_count; i++)
		if (analysis->splits[i].kind != OUTAGE_BRIEF_SPLIT && analysis->splits[i].fenced != 0)
			nodes |= BOTH_NODES & ~analysis->splits[i].fenced;
	return nodes;
}

/* The first device that fences the node after a random delay, or NULL. */
static const char *random_device(const struct outcome *outcome, uint32_t node)
{
	const char *device = cib_fence_device(&outcome->cib, outcome->nodes[node]);

	while (device != NULL && !has_random_delay(outcome, device))
		device = cib_next_fence_device(&outcome->cib, device, outcome->nodes[node]);
	return device;
}

static bool has_priority_delay(const struct cib *cib)
{
	const struct cib_element *delay = cib_property(cib, "priority-fencing-delay");

	return delay != NULL && cib_time_ms(cib_get(delay, "value")) != 0;
}

/* A few runs may all have the same winner by chance. */
static bool favors_neither(const struct outcome *outcome)
{
	return random_device(outcome, 0) != NULL && random_device(outcome, 1) != NULL &&
	       !has_priority_delay(&outcome->cib) &&
	       fixed_delay_ms(&outcome->cib, outcome->nodes[0]) == fixed_delay_ms(&outcome->cib, outcome->nodes[1]);
}

const char *describe_random_delay(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t winners = split_winners(analysis), node;
	const char *device;

	if (!both_can_fence(analysis) || winners == 0 || (winners != BOTH_NODES && !favors_neither(outcome)))
		return NULL;
	node = random_device(outcome, 0) == NULL;
	device = random_device(outcome, node);
	if (device == NULL)
		return NULL;
	return analysis_format(
		analysis,
		"Either node may survive, because %s has a random delay (pcmk_delay_max); both can go down if their "
		"delays are nearly equal. To choose the survivor, %s.",
		device,
		can_fence_node(&outcome->cib, device, outcome->nodes[!node])
			? "replace it with pcmk_delay_base=NODE:10s. That needs Pacemaker 2.1.2; before, use a "
			  "device for each node. A value without a node delays both equally"
			: "remove the random delays, and set pcmk_delay_base only on the device that fences it");
}

const char *describe_fixed_delay(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t winners = split_winners(analysis), winner = winners >> 1, ms;

	if (!both_can_fence(analysis) || winners == 0 || winners == BOTH_NODES || has_priority_delay(&outcome->cib) ||
	    describe_random_delay(analysis) != NULL)
		return NULL;
	ms = fixed_delay_ms(&outcome->cib, outcome->nodes[winner]);
	if (ms < 1000 || ms <= fixed_delay_ms(&outcome->cib, outcome->nodes[!winner]))
		return NULL;
	return analysis_format(analysis,
			       "%s has a head start, because %s waits %u s before it fences %s. A delay protects the "
			       "node that is to be fenced; for %s to survive, delay its fencing instead.",
			       analysis->nodes[winner], cib_fence_device(&outcome->cib, outcome->nodes[winner]),
			       ms / 1000, analysis->nodes[winner], analysis->nodes[!winner]);
}
