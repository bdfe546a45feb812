/* Checks the notifications and replies that libquorum clients get from the quorum service. Real daemons: real_libquorum.c. */
#include "sim/judge/judge.h"

#include <string.h>

struct libquorum_node { /* what votequorum last reported; followed by a node set, the ring's members at that time */
	uint32_t quorate;
	uint32_t reserved;
};

struct libquorum_client { /* followed by a node set, the members in its last nodelist, and each node's boot count then */
	uint8_t tracks;
	uint8_t has_baseline; /* it has had a nodelist that later changes are relative to */
	uint8_t has_quorate;  /* it has had a quorum notification */
	uint8_t quorate;
	uint8_t awaits_quorum;    /* votequorum has reported, and it has not been notified yet */
	uint8_t asks_for_changes; /* its last trackstart, which may have waited until a later step */
	uint16_t rings;           /* that its node had installed at its last nodelist */
};

/* ---- state ---- */

static size_t node_size(uint32_t node_count)
{
	return sizeof(struct libquorum_node) + (node_count + 63) / 64 * 8;
}

static size_t client_size(uint32_t node_count)
{
	return sizeof(struct libquorum_client) + (node_count + 63) / 64 * 8 + (node_count + 1) / 2 * 8;
}

size_t libquorum_size(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->client_count && !scenario->daemons; i++)
		if (scenario->clients[i].library == LIBRARY_QUORUM)
			return scenario->node_count * node_size(scenario->node_count) +
			       scenario->client_count * client_size(scenario->node_count);
	return 0;
}

static struct libquorum_node *node_state(const struct judge *judge, uint32_t node)
{
	return (struct libquorum_node *)(void *)((char *)judge->check + judge->check->libquorum_at +
						 node * node_size(judge->check->node_count));
}

static struct libquorum_client *client_state(const struct judge *judge, uint32_t client)
{
	uint32_t nodes = judge->check->node_count;

	return (struct libquorum_client *)(void *)((char *)judge->check + judge->check->libquorum_at +
						   nodes * node_size(nodes) + client * client_size(nodes));
}

static uint64_t *reported_ring(struct libquorum_node *node)
{
	return (uint64_t *)(void *)(node + 1);
}

static uint64_t *last_members(struct libquorum_client *client)
{
	return (uint64_t *)(void *)(client + 1);
}

static uint32_t *last_boots(const struct judge *judge, struct libquorum_client *client)
{
	return (uint32_t *)(void *)(last_members(client) + judge->check->words);
}

/* ---- nodelists ---- */

/* The state that the node's entry in a nodelist must have; UINT32_MAX if more than one state is acceptable. */
static uint32_t expected_entry_state(const struct judge *judge, struct libquorum_client *client, uint32_t node,
				     bool snapshot)
{
	bool is_member = set_has(judge_ring(judge, judge->seen->node), node),
	     was_member = set_has(last_members(client), node);

	if (snapshot)
		return 0;
	if (!client->has_baseline)
		return UINT32_MAX;
	/* A node that restarted meanwhile is listed as both left and joined. An interrupted sync loses that. If the
	 * node is in another ring, this ring can still have its previous instance. */
	if (is_member && was_member)
		return last_boots(judge, client)[node] == judge_node(judge, node)->boot ||
				       !judge_same_ring(judge, node, judge->seen->node) ||
				       (uint16_t)(judge_node(judge, judge->seen->node)->rings - client->rings) > 1
			       ? UINT32_MAX
			       : ENTRY_JOINED | ENTRY_LEFT;
	return is_member ? ENTRY_JOINED : was_member ? ENTRY_LEFT | ENTRY_GONE : 0;
}

static bool is_entry_correct(const struct judge *judge, struct libquorum_client *client, uint32_t node, bool snapshot)
{
	const struct vq_notification *notification = judge->seen->notification;
	uint32_t nodeid = judge->scenario->nodes[node].nodeid,
		 expected = expected_entry_state(judge, client, node, snapshot), i = 0;
	bool is_member = set_has(judge_ring(judge, judge->seen->node), node);

	while (i < notification->count && notification->entries[i].nodeid != nodeid)
		i++;
	if (i == notification->count)
		return !is_member && (expected == 0 || expected == UINT32_MAX);
	if (is_member == ((notification->entries[i].state & ENTRY_GONE) != 0))
		return false;
	if (expected != UINT32_MAX)
		return notification->entries[i].state == expected;
	return !client->has_baseline || notification->entries[i].state == 0 ||
	       notification->entries[i].state == (ENTRY_JOINED | ENTRY_LEFT);
}

/* A tracker's second trackstart may be waiting for the end of a sync, whose list of changes comes first. */
static bool is_snapshot(const struct judge *judge, const struct libquorum_client *client)
{
	const struct vq_notification *notification = judge->seen->notification;

	for (uint32_t i = 0;
	     i < notification->count && client->tracks && judge_node(judge, judge->seen->node)->in_sync; i++)
		if (notification->entries[i].state)
			return false;
	return judge_client(judge, judge->seen->client)->asked.verb == VERB_TRACKSTART;
}

static void check_nodelist(const struct judge *judge, struct libquorum_client *client)
{
	const struct observation *seen = judge->seen;
	bool snapshot = is_snapshot(judge, client);
	struct verdict verdict;
	bool correct = true;

	judge_exercise(judge, RULE_LIBQUORUM_LISTS);
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		correct = correct && is_entry_correct(judge, client, node, snapshot);
		last_boots(judge, client)[node] = judge_node(judge, node)->boot;
	}
	memcpy(last_members(client), judge_ring(judge, seen->node), judge->check->words * 8);
	client->rings = (uint16_t)judge_node(judge, seen->node)->rings;
	/* a snapshot during a sync may arrive before or after that sync's list of changes */
	client->has_baseline = !snapshot || !judge_node(judge, seen->node)->in_sync;
	if (correct || !judge_breach(judge, &verdict, RULE_LIBQUORUM_LISTS, seen->node, seen->client))
		return;
	say(verdict.expected, "members ");
	say_set(verdict.expected, judge, judge_ring(judge, seen->node));
	say(verdict.expected, snapshot ? ", with empty joined and left lists"
				       : ", and the nodes that joined or left since the last nodelist");
	say_notification(verdict.came, judge, seen->client, seen->notification);
	judge_tell(judge, &verdict);
}

/* ---- quorum ---- */

static void check_quorum_notification(const struct judge *judge, struct libquorum_client *client)
{
	const struct vq_notification *notification = judge->seen->notification;
	struct libquorum_node *node = node_state(judge, judge->seen->node);
	bool correct = notification->quorate == node->quorate;
	struct verdict verdict;
	uint32_t members = 0;

	judge_exercise(judge, RULE_LIBQUORUM_QUORATE);
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		members += set_has(reported_ring(node), i);
	for (uint32_t i = 0; i < notification->count; i++) {
		uint32_t index = judge_index(judge, notification->entries[i].nodeid);

		correct = correct && index != NOBODY && set_has(reported_ring(node), index);
	}
	client->has_quorate = 1;
	client->awaits_quorum = 0;
	client->quorate = notification->quorate != 0;
	if ((correct && notification->count == members) ||
	    !judge_breach(judge, &verdict, RULE_LIBQUORUM_QUORATE, judge->seen->node, judge->seen->client))
		return;
	say(verdict.expected, "quorate %u, members ", node->quorate);
	say_set(verdict.expected, judge, reported_ring(node));
	say_notification(verdict.came, judge, judge->seen->client, notification);
	judge_tell(judge, &verdict);
}

static void record_quorate(const struct judge *judge)
{
	struct libquorum_node *node = node_state(judge, judge->seen->node);

	node->quorate = judge->seen->number != 0;
	memcpy(reported_ring(node), judge_ring(judge, judge->seen->node), judge->check->words * 8);
	for (uint32_t i = 0; i < judge->check->client_count; i++)
		if (judge->scenario->clients[i].node == judge->seen->node)
			client_state(judge, i)->awaits_quorum = client_state(judge, i)->tracks;
}

static void forget_clients(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->check->client_count; i++)
		if (judge->scenario->clients[i].node == judge->seen->node)
			*client_state(judge, i) = (struct libquorum_client){0};
}

/* A finalized connection is still notified while a dispatch waits on it. */
static void check_is_subscribed(const struct judge *judge, const struct libquorum_client *client)
{
	const struct seen_client *seen = judge_client(judge, judge->seen->client);

	if (!client->tracks && seen->asked.verb != VERB_TRACKSTART && !seen->lingers)
		judge_say_notification(judge, RULE_I10, judge->seen->node,
				       "no notification: the client is not tracking");
}

/* Once the cluster has settled, every tracker must have the current quorum state. */
static void check_settled_trackers(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->check->client_count; i++) {
		const struct libquorum_client *client = client_state(judge, i);
		uint32_t node = judge->scenario->clients[i].node;

		if (client->tracks && client->awaits_quorum)
			judge_say(judge, RULE_EVERY_TRACKER, node, i, "the tracker gets a quorum notification",
				  "the tracker gets no quorum notification");
		if (!is_of_libquorum(judge, i) || !client->tracks || !client->has_quorate ||
		    !judge_node(judge, node)->up || judge_node(judge, node)->in_sync)
			continue;
		judge_exercise(judge, RULE_LIBQUORUM_QUORATE);
		if (client->quorate != node_state(judge, node)->quorate)
			judge_say_variant(judge, RULE_LIBQUORUM_QUORATE, 1, node, i,
					  "a tracker is notified whenever quorate changes",
					  "its last notification is out of date");
	}
}

/* ---- replies ---- */

static void check_reply(const struct judge *judge, struct libquorum_client *client)
{
	const struct observation *seen = judge->seen;
	int error = (int)seen->number, expected = VQ_OK;
	bool quorate = seen->reply && seen->reply->info.flags & VQ_INFO_QUORATE;

	if ((seen->verb == VERB_FINALIZE || seen->verb == VERB_INITIALIZE) && error == VQ_OK)
		*client = (struct libquorum_client){0};
	if ((seen->verb != VERB_TRACKSTART && seen->verb != VERB_TRACKSTOP && seen->verb != VERB_GETQUORATE) ||
	    (error != VQ_OK && error != VQ_ERR_EXIST) || judge_client(judge, seen->client)->fault)
		return; /* replies.c checks connection errors */
	judge_exercise(judge, RULE_LIBQUORUM_REPLY);
	if (seen->verb == VERB_TRACKSTART && client->tracks)
		expected = VQ_ERR_EXIST;
	if (error != expected)
		judge_say_variant(judge, RULE_LIBQUORUM_REPLY, variant_of_errors(expected, error), seen->node,
				  seen->client, say_error(expected), say_error(error));
	else if (seen->verb == VERB_GETQUORATE && quorate != node_state(judge, seen->node)->quorate)
		judge_say(judge, RULE_LIBQUORUM_REPLY, seen->node, seen->client, "votequorum's latest quorum state",
			  quorate ? "quorate" : "not quorate");
	if (seen->verb == VERB_TRACKSTOP)
		client->tracks = 0;
	else if (seen->verb == VERB_TRACKSTART && error == VQ_OK && client->asks_for_changes)
		client->tracks = 1;
}

static void note_trackstart(const struct judge *judge, struct libquorum_client *client)
{
	const struct step *step = judge_step(judge, judge->seen->step);
	const struct vq_request *request = judge->seen->request ? judge->seen->request : step ? &step->request : NULL;

	if (!client->tracks) /* an earlier snapshot may be out of date */
		client->has_quorate = client->has_baseline = 0;
	client->asks_for_changes = request && request->flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY);
}

void libquorum_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct libquorum_client *client;

	if (seen->kind == OBSERVE_PRIMARY)
		record_quorate(judge);
	else if (seen->kind == OBSERVE_NODE_DOWN)
		forget_clients(judge);
	else if (seen->kind == OBSERVE_STEP_END && seen->number == 1)
		check_settled_trackers(judge);
	if (!is_of_libquorum(judge, seen->client))
		return;
	client = client_state(judge, seen->client);
	if (seen->kind == OBSERVE_QUEUED)
		check_is_subscribed(judge, client);
	if (seen->kind == OBSERVE_QUEUED && seen->notification->kind == VQ_NODELIST)
		check_nodelist(judge, client);
	else if (seen->kind == OBSERVE_QUEUED)
		check_quorum_notification(judge, client);
	else if (seen->kind == OBSERVE_CALL && seen->verb == VERB_TRACKSTART)
		note_trackstart(judge, client);
	else if (seen->kind == OBSERVE_REPLY)
		check_reply(judge, client);
	else if (seen->kind == OBSERVE_CLIENT_DIED)
		*client = (struct libquorum_client){0};
}
