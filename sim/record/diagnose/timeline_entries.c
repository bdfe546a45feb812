#include <string.h>

#include "sim/record/diagnose/diagnosis_report.h"
#include "sim/record/statement.h"

#define SAME_ENTRY_MS (3 * SECOND_MS)
#define FLOOD_GAP_MS MINUTE_MS
#define BOOT_MS (30 * MINUTE_MS)
#define LOOKBACK 16u

/* What follows the name of the node that logged it. */
static const char *const predicates[FACT_KIND_COUNT] = {
	[FACT_BOOT] = "started corosync",
	[FACT_STOPPING] = "began to stop corosync",
	[FACT_ENDED] = "ended corosync with an error",
	[FACT_TOKEN] = "gave up waiting for the token",
	[FACT_LOST] = "gave up waiting for the token",
	[FACT_WAITING] = "waited for all nodes",
	[FACT_MTU_TROUBLE] = "suspected that large packets do not arrive",
	[FACT_BAD_PACKET] = "received packets that it cannot read",
	[FACT_REJECTED_PACKET] = "rejected packets from an unknown address",
	[FACT_OLD_CONFIG] = "found its corosync.conf outdated, and exited",
	[FACT_BAD_CONFIG] = "refused its configuration",
	[FACT_NO_RING] = "could not form a ring",
	[FACT_KILLED] = "lost its corosync, which was killed or crashed",
	[FACT_DEVICE_LOST] = "had no contact with the quorum device",

	[FACT_SHUTDOWN] = "began to shut down",
	[FACT_STALL] = "reported a stall in the kernel",
	[FACT_SBD_RESET] = "was reset by its sbd",
	[FACT_WATCHDOG_EXPIRED] = "let its watchdog expire",
};

static bool has_timed_boot(const struct log_timeline *timeline, const struct log_event *mark)
{
	const struct log_event *next =
		timeline_next(timeline, mark, (struct event_query){KINDS_ALL, mark->node, mark->ms, NO_TIME});

	return (next && next->fact->kind == FACT_MACHINE_BOOT && *next->fact->time.text) ||
	       timeline_next(timeline, mark,
			     (struct event_query){KIND(FACT_MACHINE_BOOT), mark->node, mark->ms, mark->ms + BOOT_MS});
}

static const char *describe_ring(struct diagnosis *diagnosis, const struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct fact *ring = event->fact;
	const char *members =
		ring->list.count ? timeline_labels(timeline, &ring->list) : timeline_label(timeline, event->node);

	if (ring->left.count && !ring->seq && !ring->list.count) /* the same nodes may have joined it */
		return diagnosis_text(diagnosis, "%s saw %s leave", members, timeline_labels(timeline, &ring->left));
	if (ring->left.count && !ring->joined.count)
		return diagnosis_text(diagnosis, "%s formed a ring without %s", members,
				      timeline_labels(timeline, &ring->left));
	if (!ring->list.count && ring->joined.count && !ids_have(&ring->joined, event->node->nodeid))
		return diagnosis_text(diagnosis, "%s formed a ring that %s joined", members,
				      timeline_labels(timeline, &ring->joined));
	if (ring->list.count == 1)
		return diagnosis_text(diagnosis, "%s formed a ring alone", members);
	return diagnosis_text(diagnosis, ring->joined.count ? "%s formed a ring" : "%s formed the same ring again",
			      members);
}

static const char *describe_link(struct diagnosis *diagnosis, const struct log_event *event)
{
	const struct log_node *peer = timeline_node(&diagnosis->timeline, event->fact->nodeid);

	return diagnosis_text(diagnosis, "%s saw link %u%s%s %s", timeline_label(&diagnosis->timeline, event->node),
			      event->fact->number, peer ? " to " : "",
			      peer ? timeline_label(&diagnosis->timeline, peer) : "",
			      event->fact->kind == FACT_LINK_DOWN ? "go down" : "come up");
}

static bool ends_failure(const struct log_timeline *timeline, const struct log_event *up)
{
	return up->is_explained && links_down_before(timeline, up) & LINK_BIT(up);
}

static bool follows_lost_lock(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct log_event *last =
		timeline_last(timeline, (struct event_query){KIND(FACT_HA_LOCK_LOST) | KIND(FACT_MACHINE_BOOT) |
								     KIND(FACT_WATCHDOG_EXPIRED),
							     event->node, event->ms - MINUTE_MS, event->ms});

	return last && last->fact->kind == FACT_HA_LOCK_LOST;
}

/* NULL: the event is not worth an entry. */
static const char *describe(struct diagnosis *diagnosis, const struct log_event *event)
{
	const struct fact *fact = event->fact;
	const char *who = timeline_label(&diagnosis->timeline, event->node), *target = fact->name ? fact->name : who;

	switch (fact->kind) {
	case FACT_RING:
		return describe_ring(diagnosis, event);
	case FACT_LINK_DOWN:
	case FACT_LINK_UP:
		return fact->kind == FACT_LINK_DOWN || ends_failure(&diagnosis->timeline, event)
			       ? describe_link(diagnosis, event)
			       : NULL;
	case FACT_QUORATE:
		return diagnosis_text(diagnosis, "%s %s quorum", who, fact->number ? "gained" : "lost");
	case FACT_NOT_SCHEDULED:
		return diagnosis_text(diagnosis, "%s continued after a pause", who);
	case FACT_PEER_STOPPED:
		return diagnosis_text(diagnosis, "node %u announced its stop", fact->nodeid);
	case FACT_PEER_LOST:
		return diagnosis_text(diagnosis, "Pacemaker marked %s as lost", target);
	case FACT_MACHINE_BOOT: /* journalctl's mark has no time; the kernel's first line has */
		if (!*fact->time.text && has_timed_boot(&diagnosis->timeline, event))
			return NULL;
		return diagnosis_text(diagnosis, "%s booted", who);
	case FACT_NIC_DOWN:
		return diagnosis_text(diagnosis,
				      fact->detail == SIGN_TAKEN_DOWN   ? "%s took a network interface down"
				      : fact->detail == SIGN_NO_ADDRESS ? "%s lost its ring address or interface"
									: "%s reported a failed network interface",
				      who);
	case FACT_CHANGE:
		return fact->detail == CHANGE_WATCHDOG_FED && follows_lost_lock(&diagnosis->timeline, event)
			       ? diagnosis_text(diagnosis, "%s fed its HA watchdog again", who)
			       : NULL;
	case FACT_RELOAD:
		return "corosync.conf was reloaded";
	case FACT_FENCE_PLANNED:
		return diagnosis_text(diagnosis,
				      is_manual_fencing(event) ? "stonith_admin asked to fence %s"
							       : "the cluster decided to fence %s",
				      target);
	case FACT_FENCED:
		return diagnosis_text(diagnosis,
				      fact->detail == STATEMENT_FENCED_ALIVE ? "%s was told that it had been fenced"
				      : !fact->name                          ? "sbd on %s received a fencing request"
									     : "%s was fenced",
				      fact->name || !event->node->name ? target : event->node->name);
	case FACT_FENCE_FAILED:
		return diagnosis_text(diagnosis, "fencing %s failed", target);
	case FACT_RETRANSMIT:
		return diagnosis_text(diagnosis,
				      fact->detail == SIGN_NEVER_RECEIVED
					      ? "%s gave up on a message that never reached it"
					      : "%s saw messages being sent again",
				      who);
	case FACT_HA_LOCK_LOST:
		return diagnosis_text(diagnosis,
				      fact->detail == SIGN_WATCHDOG_WARNS
					      ? "the HA watchdog of %s was about to expire"
					      : "%s stopped feeding its HA watchdog",
				      who);
	case FACT_SBD_UNHEALTHY:
		return diagnosis_text(diagnosis,
				      fact->detail == STATEMENT_SBD_DISK ? "sbd on %s could not read a disk"
									 : "%s was found unhealthy by its sbd",
				      who);
	default:
		return predicates[fact->kind] ? diagnosis_text(diagnosis, "%s %s", who, predicates[fact->kind])
					      : NULL;
	}
}

static bool is_flood(enum fact_kind kind)
{
	return KIND(kind) & (KIND(FACT_RETRANSMIT) | KIND(FACT_BAD_PACKET) | KIND(FACT_REJECTED_PACKET) |
			     KIND(FACT_WAITING) | KIND(FACT_NO_RING) | KIND(FACT_NIC_DOWN) | KIND(FACT_STALL) |
			     KIND(FACT_SBD_UNHEALTHY) | KIND(FACT_DEVICE_LOST));
}

static bool is_in_entry(struct log_timeline_entry *entry, const struct log_event *event, const char *text)
{
	const struct fact *fact = event->fact, *first = entry->event->fact;
	int64_t since_ms = event->ms - entry->event->ms;

	if (fact->kind == FACT_RING && first->kind == FACT_RING && fact->seq == first->seq &&
	    fact->nodeid == first->nodeid)
		return fact->seq || (since_ms <= SECOND_MS && strcmp(entry->text, text) == 0);
	if (strcmp(entry->text, text) != 0)
		return false;
	if (is_flood(fact->kind) && since_ms <= FLOOD_GAP_MS) {
		entry->repeats += since_ms > SECOND_MS; /* two programs may log one event */
		return true;
	}
	return fact->kind != FACT_RING && fact->kind != FACT_QUORATE &&
	       since_ms <= (KIND(fact->kind) & KINDS_LINK ? SECOND_MS : SAME_ENTRY_MS);
}

/* Logs with whole seconds leave the order of rings open, but their numbers do not. */
static void add_entry(struct timeline_entries *entries, const struct log_event *event, const char *text)
{
	uint32_t at = entries->count;

	for (uint32_t k = at; event->fact->seq && k-- > 0 && entries->count - k <= LOOKBACK &&
			      entries->list[k].event->ms == event->ms;)
		at = entries->list[k].event->fact->seq > event->fact->seq ? k : at;
	memmove(&entries->list[at + 1], &entries->list[at], (entries->count++ - at) * sizeof *entries->list);
	entries->list[at] = (struct log_timeline_entry){event, text, 0};
}

struct timeline_entries timeline_entries_of(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct timeline_entries entries = {
		.list = take(&timeline->record->reading, timeline->count, sizeof *entries.list)};

	for (uint32_t i = 0; i < timeline->count; i++) {
		const char *text = describe(diagnosis, &timeline->events[i]);

		for (uint32_t k = entries.count; text && k-- > 0 && entries.count - k <= LOOKBACK;)
			if (is_in_entry(&entries.list[k], &timeline->events[i], text))
				text = NULL;
		if (text)
			add_entry(&entries, &timeline->events[i], text);
	}
	return entries;
}
