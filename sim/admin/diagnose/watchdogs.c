/* Nodes that sbd or the HA watchdog of Proxmox VE has reset, as far as no departure accounts for that. */
#include "sim/admin/diagnose/incident.h"

#define WATCHDOG_MS (90 * SECOND_MS) /* Proxmox VE's takes 60 s; sbd's usually less */
#define STALL_MS (3 * MINUTE_MS)     /* the kernel reports a blocked task every two minutes */
#define REBOOT_MS (20 * MINUTE_MS)

/* The state held so shortly before the event that a watchdog can have reacted to it. */
static struct log_event *state_before(const struct log_timeline *timeline, enum logged_state state,
				      const struct log_event *event)
{
	return node_state(timeline, state, event->node, event->ms - WATCHDOG_MS, event->ms);
}

static enum claim_id doubt_without_loss(struct incident *incident, const struct log_event *reset)
{
	EACH_EVENT(incident->timeline, change, KINDS_QUORUM, reset->node, reset->ms - WATCHDOG_MS, reset->ms)
		if (!change->fact->number) {
			incident_cite(incident, change);
			return NOTE_QUORUM_TOO_LATE;
		}
	return first_event(incident->timeline, KIND(FACT_STALL), reset->node, reset->ms - STALL_MS, reset->ms)
		       ? NOTE_SUSPECT_STALL
		       : NOTE_NO_QUORUM_LOSS;
}

static void note_slow_ring(struct incident *incident)
{
	const struct log_timeline *timeline = incident->timeline;
	const struct log_event *last = incident->event;
	struct log_event *lost = last_event(timeline, KIND(FACT_TOKEN), last->node, last->ms - WATCHDOG_MS, last->ms);
	const int64_t change_ms = lost ? (int64_t)lost->fact->number + lost->fact->other : 0;

	if (change_ms <= PROXMOX_CHANGE_MAX_MS)
		return;
	incident_cite(incident, lost);
	CLAIM(incident, NOTE_SLOW_NEW_RING, .ms = change_ms);
}

static void explain_watchdog(struct diagnosis *diagnosis, struct log_event *event, const struct log_event *last_line,
			     enum confidence confidence)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *loss = state_before(timeline, STATE_NO_QUORUM, last_line);
	struct incident *incident = incident_open(diagnosis, last_line);
	const struct event_query warnings = {KINDS_WATCHDOG_WARNING, event->node, last_line->ms - WATCHDOG_MS,
					     last_line->ms};
	const bool has_lost_disk = timeline_nearest(timeline, warnings, STATEMENT_SBD_DISK, last_line->ms);
	const bool is_unconfirmed = event->fact->kind == FACT_SBD_UNHEALTHY;
	const bool is_sbd =
		event->fact->kind == FACT_SBD_RESET || is_unconfirmed || (timeline->has_sbd && !timeline->is_proxmox);

	incident_add_node(incident, event->node);
	incident_cite(incident, loss);
	incident_cite(incident, timeline_last(timeline, warnings));
	incident_cite(incident, event);
	CLAIM(incident,
	      is_unconfirmed                           ? VARIANT_SBD_RESET_DUE
	      : is_sbd                                 ? VARIANT_SBD_RESET
	      : timeline->is_proxmox                   ? VARIANT_HA_RESET
	      : loss && confidence == CONFIDENCE_GUESS ? VARIANT_REBOOT_WITHOUT_QUORUM
						       : VARIANT_WATCHDOG_RESET,
	      .node = event->node, .n = loss != NULL);
	incident->confidence = confidence;
	incident->is_after_event = event != last_line;

	if (loss ? confidence != CONFIDENCE_GUESS : has_lost_disk)
		CLAIM(incident, loss ? NOTE_RESET_FOR_QUORUM : NOTE_RESET_FOR_DISK);
	if (incident->variant == VARIANT_HA_RESET && !loss)
		note_slow_ring(incident);
	if (is_sbd && !loss && !has_lost_disk &&
	    incident_cite(incident, state_before(timeline, STATE_WAITS_FOR_DEVICE, last_line)))
		CLAIM(incident, NOTE_WAITED_FOR_DEVICE);
	if (is_unconfirmed || (has_lost_disk && confidence == CONFIDENCE_CERTAIN))
		return;
	if (confidence != CONFIDENCE_CERTAIN)
		CLAIM(incident, NOTE_RESET_NOT_LOGGED);
	else if (incident_cite(incident, state_before(timeline, STATE_STOPPING, last_line)))
		CLAIM(incident, NOTE_RESET_AFTER_STOP);
	else if (!loss)
		CLAIM(incident, doubt_without_loss(incident, event));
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
	const struct log_event *mark = next_event(timeline, last, KIND(FACT_MACHINE_BOOT), last->node, NO_TIME);

	EACH_EVENT(timeline, sign, KIND(FACT_SIGN), last->node, last->ms - WATCHDOG_MS, last->ms)
		if (sign->fact->detail == SIGN_NO_QUORUM && sign->repeated_ms > WATCHDOG_MS)
			return true;
	return mark && mark->fact->time.after && mark->fact->time.ran_ms > WATCHDOG_MS;
}

/* Only corosync was stopped: in a shutdown, the HA services stop before it. */
static bool loses_lock_after_stop(const struct log_timeline *timeline, const struct log_event *last)
{
	const struct log_event *latest = last_event(timeline, KIND(FACT_STOPPING) | KIND(FACT_HA_LOCK_LOST),
						    last->node, last->ms - WATCHDOG_MS, last->ms);

	return latest && latest->fact->kind == FACT_HA_LOCK_LOST;
}

/* The machine booted without a shutdown, and had no quorum or had been warned when its log ended. */
static void check_boot(struct diagnosis *diagnosis, struct log_event *boot)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct log_event *last =
		last_event(timeline, ~KIND(FACT_MACHINE_BOOT), boot->node, -NO_TIME, boot->ms - 1);
	const uint64_t explanations = (last && loses_lock_after_stop(timeline, last) ? 0 : KIND(FACT_STOPPING)) |
				      KIND(FACT_SHUTDOWN) | KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET);

	if (!last || !boots_soon(timeline, last, boot) || state_before(timeline, STATE_PACEMAKER_STOPPED, last) ||
	    has_outlived(timeline, last) ||
	    !(state_before(timeline, STATE_NO_QUORUM, last) || state_before(timeline, STATE_WATCHDOG_WARNED, last)) ||
	    first_event(timeline, explanations, boot->node, last->ms - WATCHDOG_MS, boot->ms) ||
	    (!timeline->is_proxmox &&
	     first_event(timeline, KIND(FACT_FENCED), NULL, last->ms - WATCHDOG_MS, boot->ms)))
		return;
	explain_watchdog(diagnosis, boot, last,
			 timeline->is_proxmox || timeline->has_sbd ? CONFIDENCE_LIKELY : CONFIDENCE_GUESS);
	explain_events(timeline, KIND(FACT_MACHINE_BOOT), boot->node, last->ms, boot->ms + REBOOT_MS);
}

/* The log of a node that sbd resets ends with its warnings. If a boot or a reset follows, that is the better evidence. */
static bool ends_log(const struct log_timeline *timeline, const struct log_event *warning)
{
	const uint64_t kinds = KIND(FACT_SBD_RESET) | KIND(FACT_MACHINE_BOOT) | KIND(FACT_BOOT) |
			       KIND(FACT_STOPPING) | KIND(FACT_SHUTDOWN);

	return warning->node->last_ms <= warning->ms + WATCHDOG_MS &&
	       warning == node_state(timeline, STATE_SBD_NOT_FEEDING, warning->node, warning->ms, NO_TIME) &&
	       !next_event(timeline, warning, kinds, warning->node, NO_TIME);
}

void find_watchdog_resets(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	EACH_LOGGED(timeline, event) {
		const enum fact_kind kind = event->is_explained ? FACT_NONE : event->fact->kind;

		if (kind == FACT_WATCHDOG_EXPIRED && event->fact->detail == SIGN_HA_CLIENT_DIED) {
			CLAIM(incident_open_at(diagnosis, event), VARIANT_HA_CLIENT_DIED, .node = event->node);
			incident_add_node(diagnosis->latest, event->node);
		} else if (kind == FACT_WATCHDOG_EXPIRED || kind == FACT_SBD_RESET) {
			explain_watchdog(diagnosis, event, event, CONFIDENCE_CERTAIN);
		} else if (kind == FACT_SBD_UNHEALTHY && ends_log(timeline, event)) {
			explain_watchdog(diagnosis, event, event, CONFIDENCE_LIKELY);
		} else if (kind == FACT_MACHINE_BOOT) {
			check_boot(diagnosis, event);
		}
	}
}
