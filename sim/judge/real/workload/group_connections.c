/*
 * What each libcpg connection has done, and whether corosync can be trusted to tell the others. In two cases every released
 * version cannot (reports/manual/defects.md), so the rules make an exception for the process concerned.
 *
 * A connection ends during a sync:
 *   1. Its join and its messages may still be queued behind the sync, and other nodes may not know it yet.
 *   2. Its PROCDOWN travels with the sync's messages, and overtakes them. It may then join after its end, as a ghost.
 *
 * A node joins a ring while another has sent only the first frames of a message:
 *   1. The new node gets a frame that continues nothing, and discards it.
 *   2. It also discards the next frames, up to one that ends with a whole message. They may hold joins and leaves.
 */
#include "sim/judge/real/workload/workload_checks.h"

static struct connection_record *records_end(struct workload_check_node *own)
{
	return own->records + RECORDS_PER_NODE;
}

static struct workload_check_node *node_with_id(const struct judge *judge, uint32_t nodeid)
{
	uint32_t node = judge_index(judge, nodeid);

	return node == NOBODY ? NULL : workload_node(judge, node);
}

/* ---- queries ---- */

const struct connection_record *record_find(const struct judge *judge, uint32_t nodeid, uint32_t client)
{
	struct workload_check_node *own = node_with_id(judge, nodeid);

	if (!own || !client)
		return NULL;
	for (struct connection_record *record = own->records; record < records_end(own); record++)
		if (record->client == client)
			return record;
	return NULL;
}

static bool is_of_process(const struct connection_record *record, uint32_t pid, uint32_t group)
{
	return record->client && record->pid == pid && record->group == group;
}

/* A daemon that stops closes its connections, and the others may hear of that before its exit is observed. */
static bool stop_may_end_in_sync(const struct judge *judge, uint32_t node, const struct connection_record *record)
{
	return workload_node(judge, node)->is_stopping && !record->is_gone &&
	       ring_history_may_be_in_sync(judge, node);
}

struct process_past process_past(const struct judge *judge, uint32_t nodeid, uint32_t pid, uint32_t group)
{
	struct workload_check_node *own = node_with_id(judge, nodeid);
	struct process_past past = {0};

	if (!own)
		return past;
	for (struct connection_record *record = own->records; record < records_end(own); record++) {
		if (!is_of_process(record, pid, group))
			continue;
		past.is_complete = !own->lost_records;
		if (record->boot > past.last_boot)
			past.last_boot = record->boot;
		if (record->gone_ns > past.gone_ns)
			past.gone_ns = record->gone_ns;
		past.is_connected |= !record->is_gone;
		past.has_ended |= record->is_ending || record->is_gone;
		past.called_leave |= record->calls_leave;
		past.misinformed |= record->misinformed;
		if (stop_may_end_in_sync(judge, judge_index(judge, nodeid), record))
			past.misinformed = UINT64_MAX;
		if (record->misinformed && record->ghost_until_seq > past.ghost_until_seq)
			past.ghost_until_seq = record->ghost_until_seq;
	}
	return past;
}

bool process_is_waived(const struct judge *judge, uint32_t node, uint32_t nodeid, uint32_t pid, uint32_t group)
{
	return subject_is_waived(
		judge,
		(struct check_subject){
			.check = CHECK_PROCESS_EVENTS, .node = node, .nodeid = nodeid, .pid = pid, .group = group});
}

/* ---- what a connection reports of itself ---- */

/* Overwrites the oldest that is gone. */
static struct connection_record *add_record(struct workload_check_node *own, const struct workload_report *report)
{
	struct connection_record *oldest = own->records;

	for (struct connection_record *record = own->records; record < records_end(own); record++)
		if ((record->is_gone || !record->client) &&
		    (record->client < oldest->client || (oldest->client && !oldest->is_gone)))
			oldest = record;
	own->lost_records |= oldest->client != 0;
	*oldest = (struct connection_record){.client = report->client,
					     .pid = report->pid,
					     .group = report->group,
					     .boot = own->exits,
					     .ghost_until_seq = UINT64_MAX};
	return oldest;
}

static struct connection_record *open_record(struct workload_check_node *own, uint32_t pid)
{
	for (struct connection_record *record = own->records; record < records_end(own); record++)
		if (record->client && record->pid == pid && !record->is_gone)
			return record;
	return NULL;
}

static void end_record(const struct judge *judge, struct connection_record *record, bool has_finalized)
{
	record->is_gone = 1;
	record->gone_ns = judge->seen->time_ns;
	record->has_finalized = has_finalized;
	record->may_join_late = !record->join_is_seen;
	if (!record->calls_leave && ring_history_may_be_in_sync(judge, judge->seen->node))
		record->misinformed = UINT64_MAX;
}

void connections_report(const struct judge *judge, const struct workload_report *report)
{
	struct workload_check_node *own = workload_node(judge, judge->seen->node);
	struct connection_record *record =
		report->kind == WORKLOAD_JOINING ? add_record(own, report) : open_record(own, report->pid);

	if (!record)
		return;
	if (report->kind == WORKLOAD_SENT) {
		record->sent = report->seq;
		record->is_sending = report->flags != 0;
		own->sent_bytes += report->size;
		if (report->size > own->largest_burst)
			own->largest_burst = report->size;
		return;
	}
	record->misinformed |= own->discarders;
	if (report->kind == WORKLOAD_ENDING) {
		record->is_ending = 1;
		record->calls_leave = report->flags != 0;
	} else if (report->kind == WORKLOAD_GONE) {
		end_record(judge, record, report->flags != 0);
	}
}

void connections_node_down(const struct judge *judge, uint32_t node)
{
	struct workload_check_node *own = workload_node(judge, node);

	for (struct connection_record *record = own->records; record < records_end(own); record++) {
		/* A daemon that stops still serves cpg after votequorum, when reports no longer count. */
		record->calls_leave |= own->is_stopping && !record->is_gone;
		if (stop_may_end_in_sync(judge, node, record))
			record->misinformed = UINT64_MAX;
		record->is_gone = record->end_is_seen = record->join_is_seen = 1;
		record->ghost_until_seq = 0;
	}
	own->discarders = 0;
}

/* ---- what receivers report of it ---- */

void connections_note_event(const struct judge *judge, struct group_receiver *receiver,
			    const struct group_event *event)
{
	const uint32_t node = judge->seen->node;
	struct workload_check_node *sender = node_with_id(judge, event->nodeid);
	const struct logged_ring *ring = ring_history_at(judge, node, 0);
	const struct view_member *sender_view = view_find(receiver, event->nodeid, event->pid);

	if (!sender)
		return;
	if (!event->reason && ring_history_is_current(judge, node, receiver->ring))
		sender->discarders &= ~node_bit(node);
	for (struct connection_record *record = sender->records; record < records_end(sender); record++) {
		if (!is_of_process(record, event->pid, receiver->group) || record->end_is_seen)
			continue;
		if (event->reason == CPG_JOIN)
			record->join_is_seen = 1;
		if (event->reason == CPG_JOIN && !record->is_ending)
			record->misinformed &= ~node_bit(node);
		if (!event->reason && sender_view && sender_view->client == record->client &&
		    sender_view->seq > record->delivered)
			record->delivered = sender_view->seq;
		if (event->reason <= CPG_JOIN || !record->is_ending)
			continue;
		/* A slow receiver reports the end of the process's previous connection only now. */
		if (sender_view && sender_view->client && sender_view->client != record->client)
			continue;
		record->end_is_seen = 1;
		if (ring && !record->may_join_late)
			record->ghost_until_seq = ring->id.seq;
	}
}

/* ---- rings ---- */

static bool is_in_transit(const struct connection_record *record)
{
	return record->client && !record->end_is_seen && (!record->join_is_seen || record->is_ending);
}

bool connections_have_backlog(const struct judge *judge, uint32_t node)
{
	struct workload_check_node *own = workload_node(judge, node);

	for (struct connection_record *record = own->records; record < records_end(own); record++)
		if (!record->end_is_seen && (record->is_sending || record->sent > record->delivered))
			return true;
	return false;
}

/* The nodes that do not pass from `from` to `to`, whether or not they have logged `to` yet. */
static uint64_t nodes_from_elsewhere(const struct judge *judge, struct vq_ring_id from, struct vq_ring_id to)
{
	uint64_t nodes = 0;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (!ring_history_is_current(judge, node, from) && !ring_history_is_direct(judge, node, from, to))
			nodes |= node_bit(node);
	return nodes;
}

uint64_t connections_new_ring(const struct judge *judge, struct vq_ring_id ring)
{
	const uint32_t node = judge->seen->node;
	struct workload_check_node *own = workload_node(judge, node);
	const struct logged_ring *last = ring_history_at(judge, node, 0);
	const uint64_t newcomers = last ? nodes_from_elsewhere(judge, last->id, ring) : 0;

	own->discarders =
		connections_have_backlog(judge, node) ? own->discarders | newcomers : own->discarders & ~newcomers;
	for (struct connection_record *record = own->records; record < records_end(own); record++) {
		if (is_in_transit(record))
			record->misinformed |= own->discarders;
		if (is_in_transit(record) && record->gone_ns == judge->seen->time_ns)
			record->misinformed = UINT64_MAX;
	}
	return own->discarders;
}
