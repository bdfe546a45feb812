/* Nodes that sbd or the HA watchdog of Proxmox VE has reset, as far as no departure accounts for that. */
#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define WATCHDOG_MS (90 * SECOND_MS) /* Proxmox VE's takes 60 s; sbd's usually less */
#define STALL_MS (3 * MINUTE_MS)     /* the kernel reports a blocked task every two minutes */
#define REBOOT_MS (20 * MINUTE_MS)
#define KINDS_WARNING (KIND(FACT_HA_LOCK_LOST) | KIND(FACT_SBD_UNHEALTHY))

/* The loss of quorum that a watchdog reset at this time can have followed. */
static struct log_event *find_quorum_loss(const struct log_timeline *timeline, const struct log_node *node,
					  int64_t ms)
{
	struct log_event *change =
		timeline_last(timeline, (struct event_query){KINDS_QUORUM, node, ms - WATCHDOG_MS, ms});

	return change && !change->fact->number ? change : NULL;
}

static const char *doubt_without_loss(const struct log_timeline *timeline, struct incident *incident,
				      const struct log_event *reset)
{
	const struct event_query changes = {KINDS_QUORUM, reset->node, reset->ms - WATCHDOG_MS, reset->ms};

	EACH_EVENT(timeline, change, changes)
	if (!change->fact->number) {
		incident_cite(incident, change);
		return "It had lost quorum shortly before. Quorum returned, but perhaps too late for the watchdog.";
	}
	if (timeline_first(timeline,
			   (struct event_query){KIND(FACT_STALL), reset->node, reset->ms - STALL_MS, reset->ms}))
		return "These logs show no loss of quorum just before it, so suspect the stall. Slow or failing "
		       "storage is its usual cause.";
	return "These logs show no loss of quorum just before it. corosync's whole log would show one.";
}

/* NULL unless its corosync had been stopped shortly before. */
static struct log_event *find_stop_before(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct event_query before = {KIND(FACT_STOPPING) | KIND(FACT_BOOT), event->node,
					   event->ms - WATCHDOG_MS, event->ms};
	struct log_event *last = timeline_last(timeline, before);

	return last && last->fact->kind == FACT_STOPPING ? last : NULL;
}

static void note_stop(struct diagnosis *diagnosis, struct incident *incident, struct log_event *stop)
{
	incident_cite(incident, stop);
	incident->summary = diagnosis_text(diagnosis, "%s, after its corosync had been stopped", incident->summary);
	incident->doubt = "If this was a shutdown of the machine, it may have hung.";
	incident->remedy = diagnosis->timeline.is_proxmox
				   ? "Stop pve-ha-lrm and pve-ha-crm before corosync or pve-cluster."
				   : "Stop Pacemaker before corosync.";
}

static void note_device_wait(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_event *last = incident->event;
	struct log_event *wait =
		timeline_last(&diagnosis->timeline,
			      (struct event_query){KIND(FACT_HAS_DEVICE) | KIND(FACT_SYNCED) | KIND(FACT_MEMBERS),
						   last->node, last->ms - WATCHDOG_MS, last->ms});

	if (!wait || wait->fact->kind != FACT_HAS_DEVICE)
		return;
	incident_cite(incident, wait);
	incident_note(diagnosis, &incident->effects,
		      "corosync was waiting for the quorum device. Without a disk, sbd resets the node if the "
		      "device's sync_timeout exceeds the watchdog timeout.");
}

static void note_slow_ring(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct log_event *last = incident->event;
	struct log_event *lost = timeline_last(
		timeline, (struct event_query){KIND(FACT_TOKEN), last->node, last->ms - WATCHDOG_MS, last->ms});
	const int64_t change_ms = lost ? (int64_t)lost->fact->number + lost->fact->other : 0;

	if (change_ms <= PROXMOX_CHANGE_MAX_MS)
		return;
	incident_cite(incident, lost);
	incident_note(diagnosis, &incident->effects,
		      "The token had been lost. With these timeouts, a new ring takes %s, during which the HA "
		      "services hang.",
		      timeline_duration(timeline, change_ms));
	incident->remedy = "Lower token or token_coefficient, so that token and consensus together stay below 45 s.";
}

static void explain_watchdog(struct diagnosis *diagnosis, struct log_event *event, const struct log_event *last_line,
			     enum confidence confidence)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *loss = find_quorum_loss(timeline, event->node, last_line->ms);
	struct log_event *stop = find_stop_before(timeline, last_line);
	struct incident *incident = incident_open(diagnosis, last_line);
	const struct event_query warnings = {KINDS_WARNING, event->node, last_line->ms - WATCHDOG_MS, last_line->ms};
	bool has_lost_disk = false, is_unconfirmed = event->fact->kind == FACT_SBD_UNHEALTHY;
	bool is_sbd =
		event->fact->kind == FACT_SBD_RESET || is_unconfirmed || (timeline->has_sbd && !timeline->is_proxmox);

	incident_add_node(diagnosis, incident, event->node);
	incident_cite(incident, loss);
	incident_cite(incident, timeline_last(timeline, warnings));
	EACH_EVENT(timeline, warning, warnings)
	has_lost_disk |= warning->fact->detail == STATEMENT_SBD_DISK;
	incident_cite(incident, event);
	incident_conclude(diagnosis, incident, CAUSE_WATCHDOG, confidence, "%s %s through %s%s",
			  timeline_label(timeline, event->node),
			  is_unconfirmed ? "was about to reset itself" : "reset itself",
			  is_sbd                 ? "sbd"
			  : timeline->is_proxmox ? "the HA watchdog of Proxmox VE"
						 : "a watchdog",
			  loss            ? ", because it had lost quorum"
			  : has_lost_disk ? ", because sbd could not read its disk"
					  : "");
	if (confidence == CONFIDENCE_GUESS && loss)
		incident->summary = diagnosis_text(
			diagnosis, "%s lost quorum and then rebooted: a watchdog reset it, or it was fenced",
			timeline_label(timeline, event->node));
	incident->is_after_event = event != last_line;
	incident->names_sbd_disk = has_lost_disk && !loss;
	if (!is_sbd && timeline->is_proxmox)
		incident_note(diagnosis, &incident->effects,
			      loss ? "A node with HA guests does that after about 60 s without quorum."
				   : "A node with HA guests does that after about 60 s without quorum, or if its HA "
				     "services hang that long.");
	if (!is_sbd && timeline->is_proxmox && !loss)
		note_slow_ring(diagnosis, incident);
	if (is_sbd && !loss && !has_lost_disk)
		note_device_wait(diagnosis, incident);
	if (is_unconfirmed)
		incident->doubt =
			"sbd had stopped feeding the watchdog, and the log shows neither a recovery nor a boot. "
			"journalctl --list-boots on that node would settle it.";
	else if (confidence != CONFIDENCE_CERTAIN)
		incident->doubt = diagnosis_text(
			diagnosis,
			"A watchdog's last message rarely reaches the disk. The node may instead have %s. The event "
			"log of its BMC, and the logs of the other nodes, would settle it.",
			timeline->is_proxmox ? "crashed, or been reset by hand" : "crashed, or been fenced");
	else if (!has_lost_disk && stop)
		note_stop(diagnosis, incident, stop);
	else if (!has_lost_disk && !loss)
		incident->doubt = doubt_without_loss(timeline, incident, event);
}

/* A watchdog resets the machine within a minute or so. journalctl's mark of a boot has no time; the next line has. */
static bool boots_soon(const struct log_timeline *timeline, const struct log_event *last,
		       const struct log_event *boot)
{
	const struct event_query later = {KINDS_ALL, boot->node, boot->ms, NO_TIME};
	const struct log_event *timed = *boot->fact->time.text ? boot : timeline_next(timeline, boot, later);

	return !timed || timed->ms - last->ms <= REBOOT_MS;
}

/* Its journal continues for longer than a watchdog would have let it. */
static bool has_outlived(const struct log_timeline *timeline, const struct log_event *last)
{
	const struct log_event *mark = timeline_next(
		timeline, last, (struct event_query){KIND(FACT_MACHINE_BOOT), last->node, last->ms, NO_TIME});
	const struct event_query signs = {KIND(FACT_SIGN), last->node, last->ms - WATCHDOG_MS, last->ms};

	EACH_EVENT(timeline, sign, signs)
	if (sign->fact->detail == SIGN_NO_QUORUM && sign->repeated_ms > WATCHDOG_MS)
		return true;
	return mark && mark->fact->time.after && mark->fact->time.ran_ms > WATCHDOG_MS;
}

/* Its watchdog was not being fed, as far as the log shows. */
static bool ends_with_warning(const struct log_timeline *timeline, const struct log_event *last)
{
	const struct event_query before = {KINDS_WARNING | KIND(FACT_SBD_HEALTHY) | KIND(FACT_CHANGE), last->node,
					   last->ms - WATCHDOG_MS, last->ms};
	bool is_warned = false;

	EACH_EVENT(timeline, event, before)
	if (event->fact->kind != FACT_CHANGE || event->fact->detail == CHANGE_WATCHDOG_FED)
		is_warned = KIND(event->fact->kind) & KINDS_WARNING;
	return is_warned;
}

/* Only corosync was stopped: in a shutdown, the HA services stop before it. */
static bool loses_lock_after_stop(const struct log_timeline *timeline, const struct log_event *last)
{
	const struct log_event *latest =
		timeline_last(timeline, (struct event_query){KIND(FACT_STOPPING) | KIND(FACT_HA_LOCK_LOST),
							     last->node, last->ms - WATCHDOG_MS, last->ms});

	return latest && latest->fact->kind == FACT_HA_LOCK_LOST;
}

/* The machine booted without a shutdown, and had no quorum or had been warned when its log ended. */
static void check_boot(struct diagnosis *diagnosis, struct log_event *boot)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct log_event *last = timeline_last(
		timeline, (struct event_query){~KIND(FACT_MACHINE_BOOT), boot->node, -NO_TIME, boot->ms - 1});
	const uint64_t explanations = (last && loses_lock_after_stop(timeline, last) ? 0 : KIND(FACT_STOPPING)) |
				      KIND(FACT_SHUTDOWN) | KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET);

	if (!last || !boots_soon(timeline, last, boot) || has_outlived(timeline, last) ||
	    !(find_quorum_loss(timeline, boot->node, last->ms) || ends_with_warning(timeline, last)) ||
	    timeline_first(timeline,
			   (struct event_query){explanations, boot->node, last->ms - WATCHDOG_MS, boot->ms}) ||
	    (!timeline->is_proxmox &&
	     timeline_first(timeline,
			    (struct event_query){KIND(FACT_FENCED), NULL, last->ms - WATCHDOG_MS, boot->ms})))
		return;
	explain_watchdog(diagnosis, boot, last,
			 timeline->is_proxmox || timeline->has_sbd ? CONFIDENCE_LIKELY : CONFIDENCE_GUESS);
	timeline_explain(timeline,
			 (struct event_query){KIND(FACT_MACHINE_BOOT), boot->node, last->ms, boot->ms + REBOOT_MS});
}

struct log_event *find_last_sbd_warning(const struct log_timeline *timeline, const struct log_node *node,
					int64_t from_ms, int64_t to_ms)
{
	const struct event_query query = {KIND(FACT_SBD_UNHEALTHY) | KIND(FACT_SBD_HEALTHY), node, from_ms, to_ms};
	struct log_event *last = NULL;

	EACH_EVENT(timeline, event, query)
	if (event->fact->kind == FACT_SBD_HEALTHY)
		last = NULL;
	else if (event->fact->detail == SIGN_NO_LIVENESS)
		last = event;
	return last;
}

/* The log of a node that sbd resets ends with its warnings. If a boot or a reset follows, that is the better evidence. */
static bool ends_log(const struct log_timeline *timeline, const struct log_event *warning)
{
	const uint64_t kinds = KIND(FACT_SBD_RESET) | KIND(FACT_MACHINE_BOOT) | KIND(FACT_BOOT) | KIND(FACT_STOPPING);

	return warning->node->last_ms <= warning->ms + WATCHDOG_MS &&
	       warning == find_last_sbd_warning(timeline, warning->node, warning->ms, NO_TIME) &&
	       !timeline_next(timeline, warning, (struct event_query){kinds, warning->node, warning->ms, NO_TIME});
}

void find_watchdog_resets(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (struct log_event *event = timeline->events; event < timeline->events + timeline->count; event++) {
		const enum fact_kind kind = event->is_explained ? FACT_NONE : event->fact->kind;

		if (kind == FACT_WATCHDOG_EXPIRED || kind == FACT_SBD_RESET)
			explain_watchdog(diagnosis, event, event, CONFIDENCE_CERTAIN);
		else if (kind == FACT_SBD_UNHEALTHY && ends_log(timeline, event))
			explain_watchdog(diagnosis, event, event, CONFIDENCE_LIKELY);
		else if (kind == FACT_MACHINE_BOOT)
			check_boot(diagnosis, event);
	}
}
