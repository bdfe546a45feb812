/*
 * Agreed order and extended virtual synchrony. What a receiver gets between two ring callbacks is a segment. When one ends, it
 * is compared with the segments of the other members of its group for the same ring:
 *
 *   - While both daemons are on that ring, they deliver the same events in the same order.
 *   - If they pass to the same next ring, that also holds for what they deliver in the transition, and neither delivers more.
 *   - If they do not, each may skip what it cannot recover, but common messages keep their order.
 *
 * Besides the exceptions of group_connections.c there is one: libcpg drops the rest of a message that it has fragmented if
 * the receiver has joined after its start.
 */
#include "sim/judge/real/workload/workload_checks.h"

#include <stdlib.h>

#include "sim/base/ensure.h"

/* One side of a comparison. */
struct segment_reader {
	const struct group_segment *segment;
	struct group_event *events;
	uint32_t count, at;
	uint64_t discarded; /* nodes whose events it may have missed so far */
	bool has_start;
};

/* ---- recording ---- */

static struct group_segment *open_segment(const struct judge *judge, const struct group_receiver *receiver)
{
	struct workload_checks *checks = workload_checks(judge);

	if (!receiver->segment || checks->segment_count - receiver->segment >= SEGMENTS_KEPT)
		return NULL;
	return &checks->segments[(receiver->segment - 1) % SEGMENTS_KEPT];
}

void segment_open(const struct judge *judge, struct group_receiver *receiver, bool has_start)
{
	struct workload_checks *checks = workload_checks(judge);

	checks->segments[checks->segment_count++ % SEGMENTS_KEPT] = (struct group_segment){
		.ring = receiver->ring,
		.node = judge->seen->node,
		.pid = receiver->pid,
		.group = receiver->group,
		.has_start = has_start,
	};
	receiver->segment = checks->segment_count;
}

static uint64_t nodes_cut_off(const struct judge *judge, uint32_t sender)
{
	const struct ring_clock *clock = &real_checks(judge)->clock;
	uint64_t nodes = 0;

	if (had_fault_within(judge, clock->longest.rotation_ns))
		return UINT64_MAX;
	/* knet sends over a link that is cut until it notices, and over none that it holds to be down. */
	if (clock->cut_links || judge->seen->time_ns < clock->links_up_ns)
		return UINT64_MAX;
	for (uint32_t node = 0; sender != NOBODY && node < judge->check->node_count; node++)
		if (judge_node(judge, node)->paused || !judge->view->way(judge->view->world, sender, node).is_open)
			nodes |= node_bit(node);
	return nodes;
}

void segment_add(const struct judge *judge, struct group_receiver *receiver, struct group_event event)
{
	struct workload_checks *checks = workload_checks(judge);
	struct group_segment *segment = open_segment(judge, receiver);

	connections_note_event(judge, receiver, &event);
	if (!segment)
		return;
	event.previous = segment->last;
	event.time_ns = judge->seen->time_ns;
	event.cut_off = nodes_cut_off(judge, judge_index(judge, event.nodeid));
	event.is_late = real_checks(judge)->has_packets
				? !ring_equal(real_check_node(judge, segment->node)->totem.ring, segment->ring)
				: !ring_history_is_current(judge, segment->node, segment->ring);
	checks->events[checks->event_count++ % GROUP_EVENTS_KEPT] = event;
	segment->last = checks->event_count;
}

void segments_forget_leader(const struct judge *judge, uint32_t nodeid)
{
	struct group_segment *segments = workload_checks(judge)->segments;

	for (uint32_t i = 0; i < SEGMENTS_KEPT; i++)
		segments[i].is_void |= segments[i].ring.nodeid == nodeid;
}

/* ---- reading ---- */

/* NULL: there is none, or it has been overwritten. */
static const struct group_event *stored_event(const struct workload_checks *checks, uint32_t number)
{
	return number && checks->event_count - number < GROUP_EVENTS_KEPT
		       ? &checks->events[(number - 1) % GROUP_EVENTS_KEPT]
		       : NULL;
}

/* The caller frees `events`. */
static struct segment_reader read_segment(const struct judge *judge, const struct group_segment *segment)
{
	const struct workload_checks *checks = workload_checks(judge);
	struct segment_reader reader = {.segment = segment,
					.discarded = ring_history_discarded(judge, segment->node, segment->ring)};
	uint32_t number = segment->last;

	for (const struct group_event *event; (event = stored_event(checks, number)); number = event->previous)
		reader.count++;
	reader.has_start = segment->has_start && !number;
	reader.events = allocate(reader.count + 1, sizeof *reader.events);
	number = segment->last;
	for (uint32_t i = reader.count; i-- > 0; number = reader.events[i].previous)
		reader.events[i] = *stored_event(checks, number);
	return reader;
}

static const struct group_event *current(const struct segment_reader *reader)
{
	return reader->at < reader->count ? &reader->events[reader->at] : NULL;
}

static void advance(const struct judge *judge, struct segment_reader *reader)
{
	if (current(reader)->reason != CPG_PROCDOWN)
		reader->discarded &= ~nodeid_bit(judge, current(reader)->nodeid);
	reader->at++;
}

static bool is_same_event(const struct group_event *a, const struct group_event *b)
{
	return a->nodeid == b->nodeid && a->pid == b->pid && a->client == b->client && a->seq == b->seq &&
	       a->size == b->size && a->reason == b->reason;
}

/* Where a message with a header is, from `from` on; NOBODY: it is not there, or has no header. */
static uint32_t find_message(const struct segment_reader *reader, uint32_t from, const struct group_event *message)
{
	for (uint32_t i = from; message && message->client && i < reader->count; i++)
		if (is_same_event(&reader->events[i], message))
			return i;
	return NOBODY;
}

/* ---- verdicts ---- */

static void say_event(char text[512], const struct group_event *event)
{
	if (event->reason)
		say(text, "the confchg for ");
	else if (event->client)
		say(text, "message %u (%u bytes) of ", event->seq, event->size);
	else
		say(text, "a message (%u bytes) of ", event->size);
	say_process(text, event->nodeid, event->pid);
}

static void say_reader(char text[512], const struct judge *judge, const struct segment_reader *reader)
{
	say_process(text, judge_id(judge, reader->segment->node), reader->segment->pid);
}

static void report_order(const struct judge *judge, const struct segment_reader *one,
			 const struct segment_reader *other, const struct group_event *first,
			 const struct group_event *second)
{
	struct verdict verdict;

	if (!workload_violation(judge, &verdict, RULE_CPG_AGREED_ORDER, one->segment->node))
		return;
	say(verdict.expected, "all members of a group deliver its messages in the same order");
	say(verdict.came, "on ");
	say_ring_id(verdict.came, one->segment->ring);
	say(verdict.came, ", ");
	say_reader(verdict.came, judge, one);
	say(verdict.came, " got ");
	say_event(verdict.came, first);
	say(verdict.came, " before ");
	say_event(verdict.came, second);
	say(verdict.came, ", and ");
	say_reader(verdict.came, judge, other);
	say(verdict.came, " after it");
	workload_report_violation(judge, &verdict);
}

/*
 * Totem frees a message once two tokens have confirmed it, but takes a retransmitted token for the second:
 *
 *   1. Node 2 sends a message and the token to node 3. Node 1 gets neither, so the token stops.
 *   2. Node 2 retransmits the token, and node 3 frees the message.
 *   3. Node 2 leaves. Nodes 1 and 3 form a ring, and neither has the message to recover.
 */
static bool was_released_early(const struct judge *judge, const struct segment_reader *has,
			       const struct segment_reader *lacks)
{
	const struct group_segment *segment = has->segment;
	const struct group_event *event = current(has);
	const uint32_t sender = judge_index(judge, event->nodeid);
	const struct vq_ring_id next = ring_history_next(judge, segment->node, segment->ring);
	uint64_t exit_ns;

	if (sender == NOBODY || event->is_late || !(event->cut_off & node_bit(lacks->segment->node)) || !next.seq ||
	    (current(lacks) && !current(lacks)->is_late) ||
	    ring_history_is_direct(judge, sender, segment->ring, next))
		return false;
	/* Half of the timeout, because the sender's timer started before the delivery. */
	exit_ns = real_check_node(judge, sender)->exit_ns;
	return exit_ns < event->time_ns ||
	       exit_ns - event->time_ns >= real_checks(judge)->clock.longest.retransmit_ns / 2;
}

static void report_missed(const struct judge *judge, const struct segment_reader *has,
			  const struct segment_reader *lacks)
{
	struct verdict verdict;

	if (!workload_violation(judge, &verdict, RULE_CPG_VIRTUAL_SYNCHRONY, lacks->segment->node))
		return;
	say(verdict.expected,
	    "members that stay on a ring together, or pass from it to the same next ring, get the same "
	    "messages and confchgs on it");
	say(verdict.came, "on ");
	say_ring_id(verdict.came, has->segment->ring);
	say(verdict.came, ", ");
	say_reader(verdict.came, judge, has);
	say(verdict.came, " got ");
	say_event(verdict.came, current(has));
	say(verdict.came, " at a point where ");
	say_reader(verdict.came, judge, lacks);
	say(verdict.came, " did not");
	if (was_released_early(judge, has, lacks))
		verdict.variant = MISSED_WHILE_CUT_OFF;
	workload_report_violation(judge, &verdict);
}

/* ---- comparing ---- */

static void check_common_order(const struct judge *judge, const struct segment_reader *one,
			       const struct segment_reader *other)
{
	const struct group_event *previous = NULL;
	uint32_t previous_at = 0;

	for (uint32_t i = 0; i < one->count; i++) {
		uint32_t at = find_message(other, previous_at, &one->events[i]);

		if (at != NOBODY) {
			judge_exercise(judge, RULE_CPG_AGREED_ORDER);
			previous = &one->events[i];
			previous_at = at;
		} else if (previous && find_message(other, 0, &one->events[i]) != NOBODY) {
			report_order(judge, one, other, previous, &one->events[i]);
			return;
		}
	}
}

/* If one of them joined during the ring, skips to their first common message. False: there is none. */
static bool align(const struct judge *judge, struct segment_reader *one, struct segment_reader *other)
{
	uint32_t at = NOBODY;

	if (one->has_start && other->has_start)
		return true;
	while (current(one) && (at = find_message(other, 0, current(one))) == NOBODY)
		advance(judge, one);
	while (at != NOBODY && other->at < at)
		advance(judge, other);
	return at != NOBODY;
}

static bool has_heard_from(const struct segment_reader *reader, const struct group_event *message)
{
	for (uint32_t i = 0; i < reader->at; i++)
		if (reader->events[i].nodeid == message->nodeid && reader->events[i].pid == message->pid)
			return true;
	return false;
}

/* Skips the current event of `has` if `lacks` need not have got it. */
static bool skip_excused(const struct judge *judge, struct segment_reader *has, const struct segment_reader *lacks,
			 enum ring_path path)
{
	const struct group_event *event = current(has);
	bool is_excused;

	if (!event || find_message(lacks, lacks->at, event) != NOBODY)
		return false;
	/* Without a header it may be the twin of an event that was skipped on the other side. */
	is_excused =
		subject_is_waived(judge, (struct check_subject){.check = CHECK_FIRST_MESSAGES,
								.nodeid = event->nodeid,
								.discarded = lacks->discarded |
									     (event->client ? 0 : has->discarded)}) ||
		process_is_waived(judge, has->segment->node, event->nodeid, event->pid, has->segment->group) ||
		process_is_waived(judge, lacks->segment->node, event->nodeid, event->pid, has->segment->group) ||
		(event->size > WORKLOAD_ATOMIC_BYTES && !has_heard_from(lacks, event)) ||
		/* the next sync removes processes that ended while their node was away */
		(event->reason == CPG_PROCDOWN && event->is_late && path != PATH_SHARED);
	has->at += is_excused;
	return is_excused;
}

static bool have_same_next_ring(const struct judge *judge, const struct group_segment *a,
				const struct group_segment *b)
{
	return ring_history_is_direct(judge, b->node, b->ring, ring_history_next(judge, a->node, a->ring));
}

/* Did both get everything that their daemons delivered for the ring, and must that be the same? */
static bool have_same_end(const struct judge *judge, const struct group_segment *a, const struct group_segment *b)
{
	return a->end == b->end &&
	       (a->end == SEGMENT_AT_AUDIT || (a->end == SEGMENT_AT_RING && have_same_next_ring(judge, a, b)));
}

/* Does the other's current event follow soon? Then it has probably missed this one's. */
static bool is_ahead(const struct segment_reader *one, const struct segment_reader *other)
{
	for (uint32_t skipped = 1; one->at + skipped < one->count; skipped++) {
		if (is_same_event(&one->events[one->at + skipped], current(other)))
			return true;
		if (other->at + skipped < other->count &&
		    is_same_event(&other->events[other->at + skipped], current(one)))
			return false;
	}
	return false;
}

static void check_same_events(const struct judge *judge, struct segment_reader *one, struct segment_reader *other)
{
	const struct group_segment *a = one->segment, *b = other->segment;
	const enum ring_path path = ring_history_compare(judge, a->node, b->node, a->ring, a->next_ring);

	judge_exercise(judge, RULE_CPG_VIRTUAL_SYNCHRONY);
	for (;;) {
		if (current(one) && current(other) && is_same_event(current(one), current(other))) {
			advance(judge, one);
			advance(judge, other);
		} else if (!skip_excused(judge, one, other, path) && !skip_excused(judge, other, one, path)) {
			break;
		}
	}
	if (!current(one) && !current(other))
		return;
	if (!current(one) || !current(other)) {
		if (!have_same_end(judge, a, b))
			return;
	} else if ((current(one)->is_late || current(other)->is_late) && !have_same_next_ring(judge, a, b)) {
		return;
	}
	if (!current(other) || (current(one) && is_ahead(one, other)))
		report_missed(judge, one, other);
	else
		report_missed(judge, other, one);
}

static void compare_segments(const struct judge *judge, const struct group_segment *a, const struct group_segment *b)
{
	struct segment_reader one = read_segment(judge, a);
	struct segment_reader other = read_segment(judge, b);

	check_common_order(judge, &one, &other);
	if (align(judge, &one, &other))
		check_same_events(judge, &one, &other);
	free(one.events);
	free(other.events);
}

void segment_close(const struct judge *judge, struct group_receiver *receiver, enum segment_end end,
		   struct vq_ring_id next_ring)
{
	const struct workload_checks *checks = workload_checks(judge);
	struct group_segment *segment = open_segment(judge, receiver);

	receiver->segment = 0;
	if (!segment || segment->is_void || checks->has_failed)
		return;
	segment->next_ring = next_ring;
	segment->end = (uint8_t)end;
	for (const struct group_segment *other = checks->segments; other < checks->segments + SEGMENTS_KEPT; other++)
		if (other != segment && other->end != SEGMENT_OPEN && !other->is_void &&
		    other->group == segment->group && ring_equal(other->ring, segment->ring))
			compare_segments(judge, segment, other);
}
