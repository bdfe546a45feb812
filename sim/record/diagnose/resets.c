/* Fencing and watchdogs, as far as no departure accounts for them; and the quorum device. */
#include <string.h>

#include "sim/record/diagnose/incident.h"

#define SAME_FENCE_MS (30 * SECOND_MS) /* several daemons on several nodes log each fencing */
#define LOOP_GAP_MS (20 * MINUTE_MS)
#define LOOP_FENCES_MIN 3u
#define WATCHDOG_MS (90 * SECOND_MS) /* Proxmox VE's takes 60 s; sbd's usually less */
#define KINDS_WARNING (KIND(FACT_HA_LOCK_LOST) | KIND(FACT_SBD_UNHEALTHY))
#define KINDS_FENCE (KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED) | KIND(FACT_FENCE_FAILED))

static const char *target_of(const struct log_timeline *timeline, const struct log_event *fence)
{
	return fence->fact->name   ? fence->fact->name
	       : fence->node->name ? fence->node->name
				   : timeline_label(timeline, fence->node);
}

/* Returns the last fencing of the series. */
static struct log_event *find_fence_loop(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *fences[LOOP_FENCES_MIN] = {first}, *last = first, *seen = first;
	struct incident *incident;
	uint32_t count = 1;
	bool has_repeat = false;

	while ((seen = timeline_next(
			timeline, seen,
			(struct event_query){KIND(FACT_FENCED), NULL, seen->ms, seen->ms + LOOP_GAP_MS}))) {
		if (seen->ms - last->ms <= SAME_FENCE_MS)
			continue;
		has_repeat |= strcmp(target_of(timeline, seen), target_of(timeline, first)) == 0;
		last = seen;
		if (count++ < LOOP_FENCES_MIN)
			fences[count - 1] = seen;
	}
	if (count < LOOP_FENCES_MIN || !has_repeat)
		return last;
	incident = incident_open(diagnosis, first);
	for (uint32_t i = 0; i < LOOP_FENCES_MIN; i++) {
		incident_cite(incident, fences[i]);
		incident_add_node(diagnosis, incident, timeline_node_named(timeline, target_of(timeline, fences[i])));
	}
	timeline_explain(timeline, (struct event_query){KINDS_FENCE, NULL, first->ms - SAME_FENCE_MS,
							last->ms + SAME_FENCE_MS});
	incident_conclude(diagnosis, incident, CAUSE_FENCE_LOOP, CONFIDENCE_LIKELY,
			  "a fence loop: nodes were fenced %u times in %s", count,
			  timeline_duration(timeline, last->ms - first->ms));
	incident->doubt =
		"It happens when a node that has rebooted gets quorum alone, or fails in the same way again. "
		"votesim explore corosync.conf --cib cib.xml shows whether the configuration allows that.";
	incident->remedy = "Keep the cluster software from starting at boot until the cause is repaired.";
	return last;
}

static void explain_fencing(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query query = {KINDS_FENCE, NULL, first->ms, first->ms + 5 * MINUTE_MS};
	const char *target = target_of(timeline, first);
	struct incident *incident = incident_open(diagnosis, first);
	enum fact_kind result = FACT_FENCE_PLANNED;

	incident_cite(incident, first);
	EACH_EVENT(timeline, fence, query)
	{
		if (strcmp(target_of(timeline, fence), target) != 0)
			continue;
		fence->is_explained = true;
		if (fence->fact->kind == FACT_FENCE_PLANNED || result == FACT_FENCED || result == fence->fact->kind)
			continue;
		result = fence->fact->kind;
		incident_cite(incident, fence);
	}
	incident_add_node(diagnosis, incident, timeline_node_named(timeline, target));
	incident_conclude(diagnosis, incident, CAUSE_FENCING, CONFIDENCE_CERTAIN,
			  result == FACT_FENCED         ? "%s was fenced"
			  : result == FACT_FENCE_FAILED ? "fencing %s failed"
							: "%s was to be fenced",
			  target);
	incident->doubt =
		"These logs show no departure from corosync's membership that led to it. The line \"will be "
		"fenced\" on Pacemaker's DC gives the reason; corosync's log of that minute shows whether the node "
		"had left.";
}

/* The loss of quorum that a watchdog reset at this time can have followed. */
static struct log_event *find_quorum_loss(const struct log_timeline *timeline, const struct log_node *node,
					  int64_t ms)
{
	struct log_event *change =
		timeline_last(timeline, (struct event_query){KIND(FACT_QUORATE), node, ms - WATCHDOG_MS, ms});

	return change && !change->fact->number ? change : NULL;
}

static void explain_watchdog(struct diagnosis *diagnosis, struct log_event *event, const struct log_event *last_line,
			     enum confidence confidence)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *loss = find_quorum_loss(timeline, event->node, last_line->ms);
	struct incident *incident = incident_open(diagnosis, last_line);
	bool is_sbd = event->fact->kind == FACT_SBD_RESET || (timeline->has_sbd && !timeline->is_proxmox);

	incident_add_node(diagnosis, incident, event->node);
	incident_cite(incident, loss);
	incident_cite(incident,
		      timeline_last(timeline, (struct event_query){KINDS_WARNING, event->node,
								   last_line->ms - WATCHDOG_MS, last_line->ms}));
	incident_cite(incident, event);
	incident_conclude(diagnosis, incident, CAUSE_WATCHDOG, confidence, "%s reset itself through %s%s",
			  timeline_label(timeline, event->node),
			  is_sbd                 ? "sbd"
			  : timeline->is_proxmox ? "the HA watchdog of Proxmox VE"
						 : "a watchdog",
			  loss ? ", because it had lost quorum" : "");
	if (!is_sbd && timeline->is_proxmox)
		incident_note(diagnosis, &incident->effects,
			      "A node with HA guests does that after 60 s without quorum.");
	if (confidence != CONFIDENCE_CERTAIN)
		incident->doubt =
			"A watchdog's last message rarely reaches the disk, and another node may have fenced this "
			"one "
			"instead. The event log of its BMC, and the logs of the other nodes, would settle it.";
	else if (!loss)
		incident->doubt = "These logs show no loss of quorum before it. corosync's log of the minute before "
				  "would show one.";
}

/* The machine booted without a shutdown, and had no quorum when its log ended. */
static void check_boot(struct diagnosis *diagnosis, struct log_event *boot)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct log_event *last = timeline_last(
		timeline, (struct event_query){~KIND(FACT_MACHINE_BOOT), boot->node, -NO_TIME, boot->ms - 1});
	const uint64_t explanations =
		KIND(FACT_STOPPING) | KIND(FACT_SHUTDOWN) | KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET);

	if (!last || !find_quorum_loss(timeline, boot->node, last->ms) ||
	    timeline_first(timeline,
			   (struct event_query){explanations, boot->node, last->ms - WATCHDOG_MS, boot->ms}) ||
	    (!timeline->is_proxmox &&
	     timeline_first(timeline,
			    (struct event_query){KIND(FACT_FENCED), NULL, last->ms - WATCHDOG_MS, boot->ms})))
		return;
	explain_watchdog(diagnosis, boot, last,
			 timeline->is_proxmox || timeline->has_sbd ? CONFIDENCE_LIKELY : CONFIDENCE_GUESS);
	timeline_explain(timeline, (struct event_query){KIND(FACT_MACHINE_BOOT), boot->node, last->ms,
							boot->ms + 10 * MINUTE_MS});
}

static void explain_device(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct incident *incident = incident_open(diagnosis, event);

	incident_add_node(diagnosis, incident, event->node);
	incident_cite(incident, event);
	incident_conclude(diagnosis, incident, CAUSE_DEVICE_LOST, CONFIDENCE_CERTAIN,
			  "%s lost contact with its quorum device or that device's server",
			  timeline_label(timeline, event->node));
	incident->doubt =
		"corosync-qdevice-tool -s on the node, and the log of corosync-qnetd on the server, would show why.";
	timeline_explain(timeline, (struct event_query){KIND(FACT_DEVICE_LOST), event->node, event->ms,
							event->ms + 10 * MINUTE_MS});
}

void find_resets(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (uint32_t i = 0; i < timeline->count; i++)
		if (timeline->events[i].fact->kind == FACT_FENCED)
			i = (uint32_t)(find_fence_loop(diagnosis, &timeline->events[i]) - timeline->events);
	for (uint32_t i = 0; i < timeline->count; i++) {
		struct log_event *event = &timeline->events[i];
		uint64_t kind = event->is_explained ? 0 : KIND(event->fact->kind);

		if (kind & KINDS_FENCE)
			explain_fencing(diagnosis, event);
		else if (kind & (KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET)))
			explain_watchdog(diagnosis, event, event, CONFIDENCE_CERTAIN);
		else if (kind & KIND(FACT_MACHINE_BOOT))
			check_boot(diagnosis, event);
		else if (kind & KIND(FACT_DEVICE_LOST))
			explain_device(diagnosis, event);
	}
}
