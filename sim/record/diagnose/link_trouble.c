/* Failed links, retransmissions and small MTUs that the membership survived. */
#include "sim/record/diagnose/link_ends.h"

#define RETRANSMIT_GAP_MS MINUTE_MS
#define MTU_GAP_MS (10 * MINUTE_MS)

/* An excerpt may leave out thousands of equal lines. */
static struct log_event *next_retransmit(const struct log_timeline *timeline, const struct log_event *last)
{
	struct log_event *next = timeline_next(
		timeline, last, (struct event_query){KIND(FACT_RETRANSMIT), NULL, last->ms, last->ms + SAME_LIST_MS});

	return next && (next->ms - last->ms <= RETRANSMIT_GAP_MS || is_same_retransmit(last, next)) ? next : NULL;
}

static void explain_retransmits(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *last = first;
	struct incident *incident, probe = {.begin_ms = first->ms};

	for (struct log_event *next = first; next; next = next_retransmit(timeline, last)) {
		last = next;
		last->is_explained = true;
	}
	if (!explain_by_bad_path(diagnosis, &probe, last->ms)) {
		if (find_mtu_trouble(timeline, first->ms - RETRANSMIT_GAP_MS, last->ms + RETRANSMIT_GAP_MS))
			return; /* which accounts for them */
		incident_cite(&probe, first);
		incident_conclude(diagnosis, &probe, CAUSE_PACKET_LOSS, CONFIDENCE_LIKELY,
				  "the network lost a few packets, which corosync sent again");
		probe.is_slight = true;
		probe.doubt = "A node that is briefly too busy looks the same. By themselves, a few such lines are "
			      "harmless.";
	}
	incident = incident_open(diagnosis, first);
	probe.next = incident->next;
	probe.event = first;
	probe.end_ms = last->ms;
	*incident = probe;
	incident_cite(incident, last);
	if (!incident->is_slight)
		incident_note(diagnosis, &incident->effects, "Retransmissions delay everything that uses corosync%s.",
			      timeline->is_proxmox ? ", such as /etc/pve" : "");
}

static void explain_mtu(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = incident_open(diagnosis, event);
	struct link_ends ends = {0};
	bool has_warning = false;

	add_failed_link(&diagnosis->timeline, &ends, event);
	incident_cite(incident, event);
	for (struct log_event *next = event, *last = event; next;
	     next = timeline_next(&diagnosis->timeline, next,
				  (struct event_query){KINDS_MTU, event->node, next->ms, last->ms + MTU_GAP_MS}))
		if (is_mtu_trouble(next) && next->fact->nodeid == event->fact->nodeid) {
			next->is_explained = true;
			has_warning |= next->fact->kind == FACT_MTU_TROUBLE;
			last = next;
		}
	if (!has_warning) {
		incident_conclude(
			diagnosis, incident, CAUSE_MTU, CONFIDENCE_LIKELY,
			"the path %s carries only smaller packets than before: knet lowered its MTU from %u to %u",
			name_ends(diagnosis, incident, &ends), event->fact->other, event->fact->number);
		incident->doubt =
			"That is normal if the MTU of an interface was lowered. Otherwise the path drops large "
			"packets, or lost knet's probes. ip link and ping -M do -s SIZE would settle it.";
		return;
	}
	incident_conclude(diagnosis, incident, CAUSE_MTU, CONFIDENCE_LIKELY,
			  "the path %s drops packets of the size that the interfaces allow",
			  name_ends(diagnosis, incident, &ends));
	incident_note(diagnosis, &incident->effects, "knet continues with smaller packets.");
	incident->doubt = "Packet loss, or a peer that is stopped during knet's probing, gives the same message. "
			  "ping -M do -s SIZE would settle it.";
	incident->remedy = "Give all interfaces and switches on the path the same MTU.";
}

void find_link_trouble(struct diagnosis *diagnosis)
{
	for (uint32_t i = 0; i < diagnosis->timeline.count; i++) {
		struct log_event *event = &diagnosis->timeline.events[i];

		if (event->is_explained)
			continue;
		if (event->fact->kind == FACT_LINK_DOWN && !is_peer_absent(&diagnosis->timeline, event, true))
			explain_link_failure(diagnosis, event);
		else if (is_real_retransmit(&diagnosis->timeline, event))
			explain_retransmits(diagnosis, event);
	}
	/* An absent peer acknowledges no probe of any size. */
	for (uint32_t i = 0; i < diagnosis->timeline.count; i++)
		if (!diagnosis->timeline.events[i].is_explained && is_mtu_trouble(&diagnosis->timeline.events[i]) &&
		    !is_peer_absent(&diagnosis->timeline, &diagnosis->timeline.events[i], false))
			explain_mtu(diagnosis, &diagnosis->timeline.events[i]);
}
