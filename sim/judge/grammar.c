/*
 * The stream of one connection: what is queued comes out of dispatch, in order,
 * once, and nothing else does. At rest no call and no sync is left open.
 */
#include "sim/judge/judge.h"

#include <string.h>

#include "sim/judge/injected_faults.h"
#include "sim/judge/real/exemptions.h"

static uint64_t digest_of_entries(const struct vq_notification *n)
{
	uint64_t digest = n->count;

	for (uint32_t i = 0; i < n->count; i++)
		digest += digest_at(i, ((uint64_t)n->entries[i].nodeid << 8) + n->entries[i].state);
	return digest;
}

static uint64_t digest_of(const struct vq_notification *n)
{
	uint64_t digest = digest_add(n->kind, n->context);

	switch (n->kind) {
	case VQ_NODELIST:
		digest = digest_add(digest_add(digest, n->ring.seq), n->ring.nodeid);
		return digest_add(digest, digest_of_entries(n));
	case VQ_QUORUM:
		return digest_add(digest_add(digest, n->quorate), digest_of_entries(n));
	case VQ_EXTRA_INFO:
		return digest_add(digest, digest_of_entries(n));
	default:
		return digest_add(digest, n->expected_votes);
	}
}

/* ---- handles ---- */

bool may_consume_unseen(const struct judge *judge, uint32_t client)
{
	return !judge->check->sees_messages &&
	       judge->scenario->clients[client].callbacks != scenario_callbacks(judge->scenario);
}

void grammar_forget(struct seen_client *client)
{
	client->queued = client->taken = 0;
	client->queued_chain = client->taken_chain = 0;
	client->asked.verb = VERB_NONE;
	client->dispatching = 0;
	client->waiting_type = 0;
	client->lingers = 0;
	client->lost = 0;
	client->given_up = 0;
}

static void open_handle(const struct judge *judge, struct seen_client *client, uint32_t node)
{
	grammar_forget(client);
	client->handle = HANDLE_OPEN;
	client->own_context = 0;
	client->boot = judge_node(judge, node)->boot;
}

static uint32_t dispatch_type(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->seen->step);

	if (judge->seen->automatic)
		return VQ_DISPATCH_ALL;
	if (step && step->verb == VERB_DISPATCH && step->client == judge->seen->client)
		return step->dispatch_type;
	return VQ_DISPATCH_BLOCKING; /* of which nothing is said */
}

static bool waits_for_one(uint32_t type)
{
	return type == VQ_DISPATCH_ONE || type == VQ_DISPATCH_BLOCKING;
}

/* Must a call from inside the callback that comes next wait for the daemon? Then its dispatch waits, whatever its type. */
static bool waits_inside(const struct judge *judge, const struct seen_client *client, uint32_t node)
{
	return judge->scenario->clients[judge->seen->client].in_callback != VERB_NONE &&
	       client->queued != client->taken &&
	       (judge_node(judge, node)->paused || client->asked.verb != VERB_NONE);
}

/* Will a dispatch that is called now end with an error of the transport? */
static bool fault_ends_it(const struct judge *judge)
{
	const struct step *fault = injected_fault_for(judge, VERB_DISPATCH);

	return fault && fault->fault_error != VQ_ERR_TRY_AGAIN && fault->fault_error != VQ_ERR_NO_RESOURCES;
}

/* Of two dispatches that wait one goes on; beside one that answers at once the first waits still. */
static void dispatch_begins(const struct judge *judge, struct seen_client *client, uint32_t node)
{
	uint32_t type = dispatch_type(judge);
	bool at_once = !waits_for_one(type) || client->lingers || fault_ends_it(judge);

	if (client->dispatching && waits_for_one(client->dispatch_type) && at_once) {
		if (waits_inside(judge, client, node))
			return;
		client->waiting_type = client->dispatch_type;
	}
	client->dispatching = 1;
	client->dispatch_type = type;
	client->dispatch_taken = 0;
	client->dispatch_fault = 0;
}

void grammar_call(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct seen_client *client = judge_client(judge, seen->client);
	uint32_t node = judge->scenario->clients[seen->client].node;

	/* A handle that came by itself: opened at first use. */
	if (client->handle == HANDLE_NONE && seen->verb != VERB_INITIALIZE)
		open_handle(judge, client, node);
	if (seen->verb == VERB_DISPATCH)
		dispatch_begins(judge, client, node);
}

/* ---- dispatch ---- */

static void dispatch_miscounted(const struct judge *judge, const char *expected)
{
	const struct seen_client *client = judge_client(judge, judge->seen->client);
	struct verdict verdict;

	if (!judge_breach(judge, &verdict, RULE_DISPATCH_COUNT, judge->seen->node, judge->seen->client))
		return;
	verdict.variant = client->dispatch_type << 8 | (uint8_t)judge->seen->number;
	say_text(verdict.expected, expected);
	say(verdict.came, "%s, %u notifications were dispatched, %u reported, %u remain queued",
	    say_error((int)judge->seen->number), client->dispatch_taken, judge->seen->count,
	    client->queued - client->taken);
	judge_tell(judge, &verdict);
}

static void dispatch_over(const struct judge *judge, struct seen_client *client)
{
	uint32_t left = client->queued - client->taken;
	int error = (int)judge->seen->number;
	uint32_t type = client->dispatch_type;

	if (client->handle != HANDLE_OPEN || client->dispatch_fault || error == VQ_ERR_LIBRARY ||
	    type == VQ_DISPATCH_BLOCKING || may_consume_unseen(judge, judge->seen->client))
		return; /* finalized inside, or the connection broke: other rules */
	judge_exercise(judge, RULE_DISPATCH_COUNT);
	if (judge->seen->count != client->dispatch_taken)
		dispatch_miscounted(judge, "dispatch reports how many notifications it delivered");
	else if (type == 0 || type > VQ_DISPATCH_ONE_NONBLOCKING)
		error == VQ_ERR_INVALID_PARAM && !client->dispatch_taken
			? (void)0
			: dispatch_miscounted(judge, "INVALID_PARAM for a dispatch type that does not exist");
	else if (type == VQ_DISPATCH_ALL && (error != VQ_OK || left))
		dispatch_miscounted(judge, "CS_DISPATCH_ALL delivers all queued notifications");
	else if (type == VQ_DISPATCH_ONE && (error != VQ_OK || client->dispatch_taken != 1))
		dispatch_miscounted(judge, "CS_DISPATCH_ONE delivers one notification");
	else if (type == VQ_DISPATCH_ONE_NONBLOCKING &&
		 (client->dispatch_taken != (error == VQ_OK) || (error == VQ_ERR_TRY_AGAIN && left) ||
		  (error != VQ_OK && error != VQ_ERR_TRY_AGAIN)))
		dispatch_miscounted(judge, "CS_DISPATCH_ONE_NONBLOCKING delivers one notification, or returns "
					   "TRY_AGAIN if none is queued");
}

/* Of a finalized handle: a dispatch that waits keeps the connection, unless it is the one that calls. */
static bool outlives(const struct judge *judge, const struct seen_client *client)
{
	bool waits = judge->seen->inside ? client->waiting_type != 0
					 : client->dispatching && waits_for_one(client->dispatch_type);

	return waits && quirk_on(judge, VQ_QUIRK_DISPATCH_OUTLIVES_FINALIZE);
}

/* The dispatch that was made last is over: what is left is the one that waits. */
static void dispatch_returns(struct seen_client *client)
{
	if (client->lingers && !client->waiting_type)
		grammar_forget(client);
	client->dispatching = client->waiting_type != 0;
	client->dispatch_type = client->waiting_type;
	client->dispatch_taken = 0;
	client->dispatch_fault = 0;
	client->waiting_type = 0;
}

/* A dispatch that waits may outlive its handle. */
static void handle_over(const struct judge *judge, uint32_t number)
{
	struct seen_client *client = judge_client(judge, number);

	client->handle = HANDLE_FINALIZED;
	if (outlives(judge, client)) {
		client->lingers = 1;
		client->dispatch_taken = 0;
	} else {
		grammar_forget(client);
	}
}

/* Who has met LIBRARY gives up the connection, and makes another. */
static void give_up(const struct judge *judge, uint32_t number)
{
	struct seen_client *client = judge_client(judge, number);

	client->given_up = 0;
	handle_over(judge, number);
	if (!client->lingers)
		client->handle = HANDLE_NONE;
}

void grammar_step(const struct judge *judge, const struct step *step)
{
	struct seen_client *client;

	if (!verb_is_call(step->verb))
		return;
	client = judge_client(judge, step->client);
	/* its next call ends the old connection at once, though the daemon may not answer for a new one yet */
	if (client->given_up && client->asked.verb == VERB_NONE &&
	    judge_node(judge, judge->scenario->clients[step->client].node)->up)
		give_up(judge, step->client);
}

void grammar_reply(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct seen_client *client = judge_client(judge, seen->client);
	uint32_t node = judge->scenario->clients[seen->client].node;

	if (seen->verb != VERB_INITIALIZE && seen->number == VQ_ERR_LIBRARY && client->handle == HANDLE_OPEN)
		client->given_up = 1;
	switch (seen->verb) {
	case VERB_INITIALIZE:
		if (client->given_up)
			give_up(judge, seen->client);
		if (seen->number == VQ_OK) {
			open_handle(judge, client, node);
		}
		break;
	case VERB_FINALIZE:
		if (seen->number != VQ_OK)
			break;
		handle_over(judge, seen->client);
		break;
	case VERB_DISPATCH:
		if (client->dispatching)
			dispatch_over(judge, client);
		dispatch_returns(client);
		break;
	default:
		break;
	}
}

/* ---- queued is delivered ---- */

void grammar_queued(const struct judge *judge)
{
	uint64_t digest = digest_of(judge->seen->notification);
	struct seen_client *client = judge_client(judge, judge->seen->client);

	judge_exercise(judge, RULE_I10);
	if (client->handle != HANDLE_OPEN && !client->lingers)
		judge_say(judge, RULE_I10, judge->seen->node, judge->seen->client,
			  "nothing is queued for a connection that is gone", "a notification was queued for it");
	client->recent[client->queued % RECENT] = (uint32_t)digest;
	client->queued_chain = digest_add(client->queued_chain, digest);
	client->queued++;
}

static void out_of_order(const struct judge *judge, const char *expected)
{
	judge_say_notification(judge, RULE_IN_ORDER, judge->seen->node, expected);
}

static void take_from_queue(const struct judge *judge, struct seen_client *client, uint64_t digest)
{
	judge_exercise(judge, RULE_IN_ORDER);
	if (client->taken == client->queued) {
		out_of_order(judge, "nothing: the queue is empty");
		return;
	}
	if (client->queued - client->taken <= RECENT && !client->lost &&
	    client->recent[client->taken % RECENT] != (uint32_t)digest) {
		out_of_order(judge, "the oldest notification that is queued");
		client->lost = 1;
	}
	client->taken++;
	client->taken_chain = digest_add(client->taken_chain, digest);
	if (client->taken != client->queued)
		return;
	if (client->taken_chain != client->queued_chain && !client->lost)
		out_of_order(judge, "the queued notifications in order, ending with");
	client->taken_chain = client->queued_chain;
	client->lost = 0;
}

void grammar_taken(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct seen_client *client = judge_client(judge, seen->client);
	uint32_t wanted = (judge->scenario->clients[seen->client].callbacks >> seen->notification->kind) & 1;

	if (client->handle != HANDLE_OPEN && !(client->lingers && !client->dispatch_taken)) {
		judge_say_variant(judge, RULE_I10, 1u + client->lingers, seen->node, seen->client,
				  client->lingers ? "one notification at most is delivered after the handle is gone"
						  : "nothing is delivered after the handle is gone",
				  "a notification was delivered");
		return;
	}
	judge_exercise(judge, RULE_IN_DISPATCH);
	if (!client->dispatching && judge->scenario->clients[seen->client].manual)
		judge_say(judge, RULE_IN_DISPATCH, seen->node, seen->client,
			  "callbacks are called from inside votequorum_dispatch()",
			  "a callback was called outside it");
	judge_exercise(judge, RULE_NULL_CALLBACK);
	if ((seen->kind == OBSERVE_CALLBACK) != wanted)
		judge_say_variant(judge, RULE_NULL_CALLBACK, wanted, seen->node, seen->client,
				  wanted ? "the application's callback is called" : "a NULL callback is not called",
				  wanted ? "the notification was consumed" : "the callback was called");
	client->dispatch_taken++;
	take_from_queue(judge, client, digest_of(seen->notification));
}

/* ---- at rest ---- */

static bool held_somewhere(const struct judge *judge, uint32_t number)
{
	uint32_t i;

	for (i = 0; i < judge->check->node_count; i++) {
		const struct seen_node *node = judge_node(judge, i);

		/* a member that is out holds it as well */
		if (set_has(judge_ring(judge, number), i) && (node->held || judge_is_out(judge, i)))
			return true;
	}
	return false;
}

/* The others went on without it, and it is never told, since a reload took it off the nodelist: what it sends goes
 * nowhere, and what waits for that waits for ever. */
static bool left_behind(const struct judge *judge, uint32_t number)
{
	const uint64_t *members = judge_ring(judge, number);

	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (set_has(members, i) && (!judge_node(judge, i)->up || !judge_same_ring(judge, i, number)))
			return true;
	return false;
}

static void calls_are_answered(const struct judge *judge)
{
	uint32_t i;

	for (i = 0; i < judge->check->client_count; i++) {
		const struct seen_client *client = judge_client(judge, i);
		uint32_t number = judge->scenario->clients[i].node;
		const struct seen_node *node = judge_node(judge, number);

		if (client->handle != HANDLE_OPEN || client->asked.verb == VERB_NONE)
			continue;
		/* The quorum service answers after a sync, and so does a registration whose message was still queued. */
		if (node->in_sync && (is_of_libquorum(judge, i) || client->asked.verb == VERB_QDEVICE_REGISTER))
			continue;
		judge_exercise(judge, RULE_ANSWERED);
		if (node->up && !judge_is_out(judge, number) && client->boot == node->boot &&
		    !left_behind(judge, number))
			judge_say(judge, RULE_ANSWERED, number, i, "an answer to the call that waits",
				  "none has come");
	}
}

/* Every sync has ended, unless a device holds one. */
void grammar_settled(const struct judge *judge)
{
	uint32_t i;

	if (!check_is_waived(judge, CHECK_PENDING_CALLS))
		calls_are_answered(judge);
	if (check_is_waived(judge, CHECK_SETTLED_RINGS))
		return;
	for (i = 0; i < judge->check->node_count; i++) {
		const struct seen_node *node = judge_node(judge, i);

		if (!node->up || judge_is_out(judge, i) || !node->rings)
			continue;
		judge_exercise(judge, RULE_SYNC_ENDS);
		if (node->in_sync && !held_somewhere(judge, i))
			judge_say(judge, RULE_SYNC_ENDS, i, NOBODY,
				  "when the cluster is at rest every sync has ended that no device holds",
				  "the sync of this node's last ring never ended");
	}
}
