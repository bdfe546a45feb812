#include <stdcountof.h>
#include <string.h>

#include "sim/admin/diagnose/diagnosis_report.h"

#define SAME_ENTRY_MS (3 * SECOND_MS)
#define FLOOD_GAP_MS MINUTE_MS
#define BOOT_MS (30 * MINUTE_MS)
#define LOOKBACK 16u

/* journalctl's mark has no time; the kernel's first line has. */
static bool is_only_boot(const struct log_timeline *timeline, const struct log_event *mark)
{
	const struct log_event *next = next_event(timeline, mark, KINDS_ALL, mark->node, NO_TIME);

	return *mark->fact->time.text ||
	       !((next && next->fact->kind == FACT_MACHINE_BOOT && *next->fact->time.text) ||
		 next_event(timeline, mark, KIND(FACT_MACHINE_BOOT), mark->node, mark->ms + BOOT_MS));
}

static bool ends_failure(const struct log_timeline *, const struct log_event *up)
{
	return up->is_explained && up->links_down & LINK_BIT(up);
}

static bool follows_lost_lock(const struct log_timeline *timeline, const struct log_event *event)
{
	return node_state(timeline, STATE_HA_LOCK_LOST, event->node, event->ms - MINUTE_MS, event->ms);
}

static bool is_by_hand(const struct log_timeline *, const struct log_event *event)
{
	return is_manual_fencing(event);
}

/* The first row that fits counts. An event without one is not worth an entry. */
static const struct entry_row {
	uint64_t kinds;
	uint32_t detail; /* 0: any */
	bool (*holds)(const struct log_timeline *timeline, const struct log_event *event);
	const char *template;
} entry_rows[] = {
	{KIND(FACT_BOOT), 0, NULL, "{node} started corosync"},
	{KIND(FACT_STOPPING), 0, NULL, "{node} began to stop corosync"},
	{KIND(FACT_ENDED), 0, NULL, "{node} ended corosync with an error"},
	{KIND(FACT_TOKEN) | KIND(FACT_LOST), 0, NULL, "{node} gave up waiting for the token"},
	{KIND(FACT_WAITING), 0, NULL, "{node} waited for all nodes"},
	{KIND(FACT_LINK_DOWN), 0, NULL, "{node} saw link {n}[ to {peer}] go down"},
	{KIND(FACT_LINK_UP), 0, ends_failure, "{node} saw link {n}[ to {peer}] come up"},
	{KIND(FACT_QUORATE), 0, NULL, "{node} [gained{?n}|lost] quorum"},
	{KIND(FACT_NOT_SCHEDULED), 0, NULL, "{node} continued after a pause"},
	{KIND(FACT_PEER_STOPPED), 0, NULL, "node {m} announced its stop"},
	{KIND(FACT_PEER_LOST), 0, NULL, "Pacemaker marked {who} as lost"},
	{KIND(FACT_RETRANSMIT), SIGN_NEVER_RECEIVED, NULL, "{node} gave up on a message that never reached it"},
	{KIND(FACT_RETRANSMIT), 0, NULL, "{node} saw messages being sent again"},
	{KIND(FACT_MTU_TROUBLE), 0, NULL, "{node} suspected that large packets do not arrive"},
	{KIND(FACT_BAD_PACKET), 0, NULL, "{node} received packets that it cannot read"},
	{KIND(FACT_REJECTED_PACKET), 0, NULL, "{node} rejected packets from an unknown address"},
	{KIND(FACT_RELOAD), 0, NULL, "corosync.conf was reloaded"},
	{KIND(FACT_OLD_CONFIG), 0, NULL, "{node} found its corosync.conf outdated, and exited"},
	{KIND(FACT_BAD_CONFIG), 0, NULL, "{node} refused its configuration"},
	{KIND(FACT_NO_RING), 0, NULL, "{node} could not form a ring"},
	{KIND(FACT_KILLED), SIGN_ABORT, NULL, "{node} lost its corosync, which aborted"},
	{KIND(FACT_KILLED), 0, NULL, "{node} lost its corosync, which was killed or crashed"},
	{KIND(FACT_DEVICE_LOST), 0, NULL, "{node} had no contact with the quorum device"},
	{KIND(FACT_MACHINE_BOOT), 0, is_only_boot, "{node} booted"},
	{KIND(FACT_SHUTDOWN), 0, NULL, "{node} began to shut down"},
	{KIND(FACT_STALL), 0, NULL, "{node} reported a stall in the kernel"},
	{KIND(FACT_NIC_DOWN), SIGN_TAKEN_DOWN, NULL, "{node} took a network interface down"},
	{KIND(FACT_NIC_DOWN), SIGN_NO_ADDRESS, NULL, "{node} lost its ring address or interface"},
	{KIND(FACT_NIC_DOWN), 0, NULL, "{node} reported a failed network interface"},
	{KIND(FACT_FENCE_PLANNED), 0, is_by_hand, "stonith_admin asked to fence {who}"},
	{KIND(FACT_FENCE_PLANNED), 0, NULL, "the cluster decided to fence {who}"},
	{KIND(FACT_FENCED), STATEMENT_FENCED_ALIVE, NULL, "[{place}|{node}] was told that it had been fenced"},
	{KIND(FACT_FENCED), 0, NULL,
	 "[{name} was fenced|sbd on {place} received a fencing request|sbd on {node} received a fencing request]"},
	{KIND(FACT_FENCE_FAILED), 0, NULL, "fencing {who} failed"},
	{KIND(FACT_SBD_UNHEALTHY), STATEMENT_SBD_DISK, NULL, "sbd on {node} could not read a disk"},
	{KIND(FACT_SBD_UNHEALTHY), 0, NULL, "{node} was found unhealthy by its sbd"},
	{KIND(FACT_SBD_RESET), 0, NULL, "{node} was reset by its sbd"},
	{KIND(FACT_HA_LOCK_LOST), SIGN_WATCHDOG_WARNS, NULL, "the HA watchdog of {node} was about to expire"},
	{KIND(FACT_HA_LOCK_LOST), 0, NULL, "{node} stopped feeding its HA watchdog"},
	{KIND(FACT_CHANGE), CHANGE_WATCHDOG_FED, follows_lost_lock, "{node} fed its HA watchdog again"},
	{KIND(FACT_WATCHDOG_EXPIRED), 0, NULL, "{node} let its watchdog expire"},
};

static void describe_ring(const struct log_timeline *timeline, struct log_timeline_entry *entry)
{
	const struct fact *ring = entry->event->fact;
	const struct ids *others = ring->left.count && (!ring->joined.count || (!ring->seq && !ring->list.count))
					   ? &ring->left
					   : &ring->joined;

	entry->claim.nodes = ring->list;
	entry->claim.place = timeline_labels(timeline, others);
	if (others == &ring->left) /* without its line, the same nodes may have joined the ring */
		entry->template = ring->seq || ring->list.count ? "{who} formed a ring without {place}"
								: "{who} saw {place} leave";
	else if (!ring->list.count && ring->joined.count && !ids_have(&ring->joined, entry->event->node->nodeid))
		entry->template = "{who} formed a ring that {place} joined";
	else
		entry->template = ring->list.count == 1 ? "{who} formed a ring alone"
				  : ring->joined.count  ? "{who} formed a ring"
							: "{who} formed the same ring again";
}

static struct log_timeline_entry describe(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct fact *fact = event->fact;
	struct log_timeline_entry entry = {.event = event,
					   .claim = {.node = fact->name ? NULL : event->node,
						     .peer = timeline_node(timeline, fact->nodeid),
						     .name = fact->name,
						     .place = fact->name ? NULL : event->node->name,
						     .n = fact->number,
						     .m = fact->nodeid}};

	if (fact->kind == FACT_RING)
		describe_ring(timeline, &entry);
	for (const struct entry_row *row = entry_rows; !entry.template && row < entry_rows + countof(entry_rows);
	     row++)
		if (KIND(fact->kind) & row->kinds && (!row->detail || row->detail == fact->detail) &&
		    (!row->holds || row->holds(timeline, event)))
			entry.template = row->template;
	return entry;
}

static bool is_flood(enum fact_kind kind)
{
	return KIND(kind) & (KIND(FACT_RETRANSMIT) | KIND(FACT_BAD_PACKET) | KIND(FACT_REJECTED_PACKET) |
			     KIND(FACT_WAITING) | KIND(FACT_NO_RING) | KIND(FACT_NIC_DOWN) | KIND(FACT_STALL) |
			     KIND(FACT_SBD_UNHEALTHY) | KIND(FACT_DEVICE_LOST));
}

static bool is_in_entry(struct log_timeline_entry *entry, const struct log_timeline_entry *other)
{
	const struct fact *fact = other->event->fact, *first = entry->event->fact;
	const int64_t since_ms = other->event->ms - entry->event->ms;
	const bool is_same =
		entry->template == other->template && claims_agree(&entry->claim, &other->claim, entry->template);

	if (fact->kind == FACT_RING && first->kind == FACT_RING && fact->seq == first->seq &&
	    fact->nodeid == first->nodeid)
		return fact->seq || (since_ms <= SECOND_MS && is_same);
	if (!is_same)
		return false;
	if (is_flood(fact->kind) && since_ms <= FLOOD_GAP_MS) {
		entry->repeats += since_ms > SECOND_MS; /* two programs may log one event */
		return true;
	}
	return fact->kind != FACT_RING && fact->kind != FACT_QUORATE &&
	       since_ms <= (KIND(fact->kind) & KINDS_LINK ? SECOND_MS : SAME_ENTRY_MS);
}

/* Logs with whole seconds leave the order of rings open, but their numbers do not. */
static void add_entry(struct timeline_entries *entries, const struct log_timeline_entry *entry)
{
	const struct log_event *event = entry->event;
	uint32_t at = entries->count;

	for (uint32_t k = at; event->fact->seq && k-- > 0 && entries->count - k <= LOOKBACK &&
			      entries->list[k].event->ms == event->ms;)
		at = entries->list[k].event->fact->seq > event->fact->seq ? k : at;
	memmove(&entries->list[at + 1], &entries->list[at], (entries->count++ - at) * sizeof *entries->list);
	entries->list[at] = *entry;
}

struct timeline_entries timeline_entries_of(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct timeline_entries entries = {
		.list = take(&timeline->record->reading, timeline->count, sizeof *entries.list)};

	for (uint32_t i = 0; i < timeline->count; i++) {
		const struct log_timeline_entry entry = describe(timeline, &timeline->events[i]);
		bool is_new = entry.template;

		for (uint32_t k = entries.count; is_new && k-- > 0 && entries.count - k <= LOOKBACK;)
			is_new = !is_in_entry(&entries.list[k], &entry);
		if (is_new)
			add_entry(&entries, &entry);
	}
	return entries;
}
