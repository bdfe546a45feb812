#include "sim/programs/corosync/totem_tracker.h"

#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/programs/corosync/totem_packet.h"
#include "sim/world/real/totem_event.h"

#define IDLE_ROTATIONS 2u
#define ANSWER_NS 1000000u /* a preempted daemon does not answer a packet in the same instant */

struct sent_token { /* the last token or commit token of a node */
	enum totem_packet_type type;
	uint32_t number;
	uint32_t copies; /* that no node has received; 0: one has arrived */
};

struct totem_node {
	uint32_t nodeid;
	enum srp_event state;       /* 0: it has sent nothing */
	struct vq_ring_id ring;     /* of its last commit token */
	struct totem_packet commit; /* that token */
	struct sent_token sent;
	struct totem_packet token; /* the newest of that ring that it has received, if has_token */
	/* The last packet that it has received; sender 0: that was routine, or it has sent one since. */
	enum totem_packet_type last_type;
	uint32_t last_sender;
	uint64_t last_received_ns;
	uint32_t tokens_sent;     /* on this ring, without copies */
	uint32_t clear_tokens;    /* the last so many had no recovery flag */
	uint32_t last_recovered;  /* the highest message at the second of them */
	uint32_t complete_tokens; /* the last so many since have shown that all members have it */
	uint32_t lost_tokens;     /* copies on its ring, since it last received one */
	bool has_token, holds_token;
	/* of a representative */
	bool rotation_is_idle, rotation_is_marked;
	uint32_t idle_rotations, marked_rotations;
};

struct totem_tracker {
	void (*report)(void *ctx, uint32_t node, const struct real_message *message);
	void *ctx;
	uint64_t now_ns;
	bool has_seen_token;
	uint32_t count;
	struct totem_node nodes[];
};

struct totem_tracker *totem_tracker_open(const uint32_t *nodeids, uint32_t count,
					 void (*report)(void *ctx, uint32_t node, const struct real_message *message),
					 void *ctx)
{
	struct totem_tracker *tracker = allocate(1, sizeof *tracker + count * sizeof *tracker->nodes);

	*tracker = (struct totem_tracker){.report = report, .ctx = ctx, .count = count};
	for (uint32_t i = 0; i < count; i++)
		tracker->nodes[i].nodeid = nodeids[i];
	return tracker;
}

void totem_tracker_close(struct totem_tracker *tracker)
{
	free(tracker);
}

void totem_tracker_restart(struct totem_tracker *tracker, uint32_t node)
{
	ALWAYS(node < tracker->count);
	tracker->nodes[node] = (struct totem_node){.nodeid = tracker->nodes[node].nodeid};
}

static bool is_on_ring(const struct totem_node *node, struct vq_ring_id ring)
{
	return ring.seq && node->ring.seq == ring.seq && node->ring.nodeid == ring.nodeid;
}

static bool is_later(uint32_t number, uint32_t other)
{
	return (int32_t)(number - other) > 0;
}

static void report_event(struct totem_tracker *tracker, struct totem_node *node, struct real_message *message)
{
	message->ring = node->ring;
	tracker->report(tracker->ctx, (uint32_t)(node - tracker->nodes), message);
}

/* ---- why a node gathers ---- */

static void describe_trigger(const struct totem_node *node, char *text, size_t size)
{
	if (node->last_type == PACKET_LEAVE)
		(void)snprintf(text, size, "node %u has left", node->last_sender);
	else
		(void)snprintf(text, size, "it has received a %s from node %u",
			       node->last_type == PACKET_JOIN           ? "join message"
			       : node->last_type == PACKET_MERGE_DETECT ? "merge detection message"
									: "message of another ring",
			       node->last_sender);
}

/* Has it received the join message of a member that gathers? Then that one has the cause. */
static bool follows_member(const struct totem_tracker *tracker, const struct totem_node *node)
{
	for (const struct totem_node *other = tracker->nodes; other < tracker->nodes + tracker->count; other++)
		if (other->nodeid == node->last_sender && node->last_type == PACKET_JOIN)
			return other->state == SRP_GATHER && is_on_ring(other, node->ring);
	return false;
}

static uint32_t successor_of(const struct totem_node *node)
{
	for (uint32_t i = 0; i + 1 < node->commit.count; i++)
		if (node->commit.list[i] == node->nodeid)
			return node->commit.list[i + 1];
	return node->ring.nodeid;
}

static void describe_loss(struct totem_tracker *tracker, const struct totem_node *node, char *text, size_t size)
{
	if (node->holds_token && node->token.all_received != node->token.highest) {
		(void)snprintf(text, size, "message %u has not reached all members", node->token.all_received + 1);
		return;
	}
	for (struct totem_node *other = tracker->nodes; other < tracker->nodes + tracker->count; other++) {
		const struct sent_token *sent = &other->sent;

		if (!is_on_ring(other, node->ring))
			continue;
		if (sent->copies)
			(void)snprintf(text, size, "%s %u from node %u did not reach node %u (sent %u time%s)",
				       sent->type == PACKET_TOKEN ? "token" : "commit token", sent->number,
				       other->nodeid, successor_of(other), sent->copies,
				       sent->copies == 1 ? "" : "s");
		else if (other->holds_token && other->state != SRP_GATHER && other != node)
			(void)snprintf(text, size, "node %u did not forward token %u", other->nodeid,
				       other->token.number);
	}
}

static void enter_gather(struct totem_tracker *tracker, struct totem_node *node)
{
	struct real_message message = {.kind = REAL_MSG_GATHER, .value = node->lost_tokens};

	for (struct totem_node *other = tracker->nodes; other < tracker->nodes + tracker->count; other++)
		message.value += is_on_ring(other, node->ring) && other->sent.copies;
	if (node->state && (!node->last_sender || node->last_type == PACKET_COMMIT_TOKEN))
		describe_loss(tracker, node, message.text, sizeof message.text);
	else if (node->state && !follows_member(tracker, node))
		describe_trigger(node, message.text, sizeof message.text);
	node->state = SRP_GATHER;
	report_event(tracker, node, &message);
}

/* ---- sent packets ---- */

static void report_ring(struct totem_tracker *tracker, struct totem_node *node, enum real_message_kind kind)
{
	struct real_message message = {.kind = kind, .count = node->commit.count};

	ALWAYS(message.count <= countof(message.entries));
	for (uint32_t i = 0; i < message.count; i++)
		message.entries[i].nodeid = node->commit.list[i];
	report_event(tracker, node, &message);
}

static void enter_recovery(struct totem_tracker *tracker, struct totem_node *node, const struct totem_packet *commit)
{
	*node = (struct totem_node){
		.nodeid = node->nodeid, .state = SRP_RECOVERY, .ring = commit->ring, .commit = *commit};
	report_ring(tracker, node, REAL_MSG_RECOVERY);
}

static void enter_operational(struct totem_tracker *tracker, struct totem_node *node)
{
	ALWAYS(node->state == SRP_RECOVERY);
	node->state = SRP_OPERATIONAL;
	report_ring(tracker, node, REAL_MSG_OPERATIONAL);
}

/* Returns whether it is a copy of the last one. */
static bool count_copy(struct totem_tracker *tracker, struct totem_node *node, const struct totem_packet *token)
{
	if (!node->tokens_sent && token->type == PACKET_TOKEN)
		return false;
	if (node->sent.type != token->type || node->sent.number != token->number)
		return false;
	if (!node->sent.copies)
		return true;
	node->sent.copies++;
	for (struct totem_node *other = tracker->nodes; other < tracker->nodes + tracker->count; other++)
		other->lost_tokens += is_on_ring(other, node->ring);
	return true;
}

static bool ends_recovery(struct totem_node *node, const struct totem_packet *token)
{
	node->clear_tokens = token->is_recovering || !node->has_token ? 0 : node->clear_tokens + 1;
	if (node->clear_tokens == 2)
		node->last_recovered = token->highest;
	if (node->clear_tokens > 2 && !is_later(node->last_recovered, token->all_received))
		return ++node->complete_tokens == 2;
	node->complete_tokens = 0;
	return false;
}

static void send_token(struct totem_tracker *tracker, struct totem_node *node, const struct totem_packet *token)
{
	if (node->last_sender && node->last_type == PACKET_COMMIT_TOKEN && !token->number &&
	    tracker->now_ns < node->last_received_ns + ANSWER_NS)
		report_event(tracker, node,
			     &(struct real_message){.kind = REAL_MSG_TOKEN_START, .value = node->tokens_sent});
	if (count_copy(tracker, node, token))
		return;
	node->sent = (struct sent_token){PACKET_TOKEN, token->number, 1};
	node->tokens_sent++;
	node->holds_token = false;
	node->rotation_is_idle = node->rotation_is_marked = true;
	if (node->state == SRP_RECOVERY && ends_recovery(node, token))
		enter_operational(tracker, node);
}

static void end_idleness(struct totem_tracker *tracker, const struct totem_node *node)
{
	for (struct totem_node *other = tracker->nodes; other < tracker->nodes + tracker->count; other++)
		if (is_on_ring(other, node->ring)) {
			other->rotation_is_idle = false;
			other->idle_rotations = other->marked_rotations = 0;
		}
}

static bool is_called_for(const struct totem_node *node, const struct totem_packet *message)
{
	for (uint32_t i = 0; node->holds_token && i < node->token.count; i++)
		if (node->token.list[i] == message->number)
			return true;
	return node->holds_token && is_later(message->number, node->token.highest);
}

static void note_sent(struct totem_tracker *tracker, struct totem_node *node, const struct totem_packet *packet)
{
	if (packet->type == PACKET_JOIN && node->state != SRP_GATHER)
		enter_gather(tracker, node);
	else if (packet->type == PACKET_LEAVE)
		report_event(tracker, node, &(struct real_message){.kind = REAL_MSG_LEAVE});
	else if (packet->type == PACKET_MESSAGE || packet->type == PACKET_HOLD_CANCEL)
		end_idleness(tracker, node);
	else if (packet->type == PACKET_TOKEN && is_on_ring(node, packet->ring))
		send_token(tracker, node, packet);
	if (packet->type == PACKET_MESSAGE && node->state == SRP_RECOVERY && !packet->is_recovering &&
	    packet->sender == node->nodeid && is_on_ring(node, packet->ring))
		enter_operational(tracker, node); /* too early, as in the known defect short-recovery */
	if (packet->type == PACKET_COMMIT_TOKEN && !is_on_ring(node, packet->ring))
		enter_recovery(tracker, node, packet);
	if (packet->type == PACKET_COMMIT_TOKEN && !count_copy(tracker, node, packet))
		node->sent = (struct sent_token){PACKET_COMMIT_TOKEN, packet->number, 1};
	node->last_sender = 0;
}

/* ---- received packets ---- */

static void receive_token(struct totem_node *node, const struct totem_packet *token)
{
	const bool is_idle = node->rotation_is_idle && node->state == SRP_OPERATIONAL && !token->count &&
			     !token->backlog && token->all_received == token->highest;

	if (node->has_token && !is_later(token->number, node->token.number))
		return;
	node->idle_rotations = is_idle ? node->idle_rotations + 1 : 0;
	node->marked_rotations = is_idle && node->rotation_is_marked ? node->marked_rotations + 1 : 0;
	node->token = *token;
	node->has_token = node->holds_token = true;
	node->lost_tokens = 0;
}

static void note_received(struct totem_tracker *tracker, struct totem_node *node, const struct totem_packet *packet)
{
	if (packet->type == PACKET_TOKEN || packet->type == PACKET_COMMIT_TOKEN)
		for (struct totem_node *other = tracker->nodes; other < tracker->nodes + tracker->count; other++)
			if (is_on_ring(other, packet->ring) && other->sent.type == packet->type &&
			    other->sent.number == packet->number)
				other->sent.copies = 0;
	if (packet->type == PACKET_TOKEN && is_on_ring(node, packet->ring))
		receive_token(node, packet);
	tracker->has_seen_token |= node->has_token;
	node->last_type = packet->type;
	node->last_received_ns = tracker->now_ns;
	node->last_sender = packet->sender;
	if (packet->type == PACKET_TOKEN || packet->type == PACKET_HOLD_CANCEL ||
	    (packet->type != PACKET_COMMIT_TOKEN && is_on_ring(node, packet->ring)))
		node->last_sender = 0;
}

/* These hold whatever a faulty build sends. */
static void assert_invariants(const struct totem_node *node)
{
	ALWAYS(node->ring.seq == node->commit.ring.seq && node->ring.nodeid == node->commit.ring.nodeid);
	ALWAYS(node->has_token || !node->holds_token);
	ALWAYS(node->complete_tokens <= node->clear_tokens && node->clear_tokens <= node->tokens_sent);
	ALWAYS(node->marked_rotations <= node->idle_rotations);
}

bool totem_tracker_packet(struct totem_tracker *tracker, uint64_t now_ns, uint32_t node, bool is_sent,
			  const uint8_t *bytes, size_t size)
{
	struct totem_packet packet;

	if (node >= tracker->count || !totem_packet_decode(&packet, bytes, size))
		return false;
	tracker->now_ns = now_ns;
	(is_sent ? note_sent : note_received)(tracker, &tracker->nodes[node], &packet);
	assert_invariants(&tracker->nodes[node]);
	return is_sent && packet.type == PACKET_MESSAGE && is_called_for(&tracker->nodes[node], &packet);
}

bool totem_tracker_has_seen_token(const struct totem_tracker *tracker)
{
	return tracker->has_seen_token;
}

/* ---- delivery ---- */

void totem_tracker_mark(struct totem_tracker *tracker)
{
	for (struct totem_node *node = tracker->nodes; node < tracker->nodes + tracker->count; node++) {
		node->rotation_is_marked = false;
		node->marked_rotations = 0;
	}
}

bool totem_tracker_has_delivered(const struct totem_tracker *tracker, uint64_t nodes, bool needs_rotation)
{
	for (uint32_t i = 0; i < tracker->count; i++) {
		const struct totem_node *node = &tracker->nodes[i];
		const bool is_held = node->holds_token && node->idle_rotations >= IDLE_ROTATIONS;

		if (!(nodes >> i & 1))
			continue;
		if (node->state != SRP_OPERATIONAL)
			return false;
		if (node->nodeid == node->ring.nodeid &&
		    node->marked_rotations < (is_held ? needs_rotation : IDLE_ROTATIONS))
			return false;
	}
	return true;
}
