/* What a library call answers: what the daemon has answered, unless the connection itself decides. */
#include "sim/judge/real/real_checks.h"

#include <string.h>

#include "sim/judge/model/twin.h"
#include "sim/judge/real/exemptions.h"

static enum rule_number rule_of(enum verb verb)
{
	if (verb_is_of_extra_info(verb))
		return RULE_EXTRA_INFO;
	return verb == VERB_GETINFO       ? RULE_GETINFO
	       : verb == VERB_SETEXPECTED ? RULE_SETEXPECTED
	       : verb == VERB_SETVOTES    ? RULE_SETVOTES
	       : verb == VERB_TRACKSTART  ? RULE_TRACKSTART_REPLY
	       : verb == VERB_TRACKSTOP   ? RULE_TRACKSTOP_REPLY
					  : RULE_QDEVICE;
}

static void demand(const struct judge *judge, enum rule_number rule, int must)
{
	const int error = (int)judge->seen->number;

	judge_exercise(judge, rule);
	if (error != must)
		judge_say_variant(judge, rule, variant_of_errors(must, error), judge->seen->node, judge->seen->client,
				  say_error(must), say_error(error));
}

/* ---- what must come ---- */

static bool handle_gone(const struct judge *judge, const struct seen_client *client, uint32_t number)
{
	return !judge_node(judge, number)->up || client->boot != judge_node(judge, number)->boot;
}

/* A real daemon that crashes after a packet may have sent a notification or a reply in the same instant. */
static bool was_answered_before_exit(const struct judge *judge, const struct seen_client *client, uint32_t number)
{
	return judge->check->real_at && client->boot == judge_node(judge, number)->boot &&
	       real_check_node(judge, number)->exit_ns == judge->seen->time_ns;
}

static bool bad_name(const char *name)
{
	return !*name || strnlen(name, VQ_NAME_MAX) >= VQ_NAME_MAX;
}

static uint64_t digest_of(const struct vq_info *info)
{
	uint64_t digest = digest_add(digest_add(info->node_id, info->node_state), info->flags);

	digest = digest_add(digest_add(digest, info->node_votes), info->node_expected_votes);
	digest = digest_add(digest_add(digest, info->highest_expected), info->total_votes);
	digest = digest_add(digest_add(digest, info->quorum), info->qdevice_votes);
	for (const char *name = info->qdevice_name; *name; name++)
		digest = digest_add(digest, (unsigned char)*name);
	return digest;
}

static void forget_extra_info(const struct judge *judge)
{
	if (judge->seen->verb == VERB_SET_EXTRA_INFO || judge->seen->verb == VERB_QDEVICE_UNREGISTER)
		judge_node(judge, judge->seen->node)->info_variant = 0;
}

void replies_call(const struct judge *judge)
{
	const struct vq_request *request = judge->seen->request;
	enum verb verb = judge->seen->verb;
	struct asked *asked = &judge_client(judge, judge->seen->client)->asked;

	forget_extra_info(judge);
	if (verb == VERB_CONTEXT_SET)
		asked->context = judge->seen->context;
	if (verb >= VERB_QDEVICE_REGISTER && verb <= VERB_QDEVICE_MASTER_WINS && request &&
	    (bad_name(request->name) || (verb == VERB_QDEVICE_UPDATE && bad_name(request->new_name))))
		asked->must = VQ_ERR_INVALID_PARAM;
}

void replies_answer(const struct judge *judge)
{
	const struct vq_reply *reply = judge->seen->reply;
	struct asked *asked;

	if (judge->seen->client >= judge->check->client_count)
		return;
	asked = &judge_client(judge, judge->seen->client)->asked;
	asked->must = reply ? reply->error : (int32_t)judge->seen->number;
	if (asked->must == VQ_OK && asked->verb == VERB_GETINFO)
		asked->info = digest_of(&reply->info);
}

/* ---- what came ---- */

static int fault_becomes(int fault)
{
	switch (fault) {
	case VQ_ERR_TRY_AGAIN:
	case VQ_ERR_INTERRUPT:
	case VQ_ERR_NO_MEMORY:
	case VQ_ERR_ACCESS:
	case VQ_ERR_NOT_SUPPORTED:
	case VQ_ERR_MESSAGE_ERROR:
	case VQ_ERR_INVALID_PARAM:
	case VQ_ERR_BAD_HANDLE:
	case VQ_ERR_NOT_EXIST:
	case VQ_ERR_EXIST:
	case VQ_ERR_TIMEOUT:
	case VQ_ERR_BUSY:
	case VQ_ERR_NAME_TOO_LONG:
	case VQ_ERR_NO_SPACE:
	case VQ_ERR_FAILED_OPERATION:
	case VQ_ERR_TOO_BIG:
		return fault;
	default:
		return VQ_ERR_LIBRARY;
	}
}

/* A dispatch that waited when its handle was finalized tells one notification, and nothing else ends it but its
 * connection's end. */
static void lingering_ends(const struct judge *judge, const struct seen_client *client, uint32_t number)
{
	if (client->dispatch_taken ||
	    (judge->seen->number == VQ_ERR_BAD_HANDLE && may_consume_unseen(judge, judge->seen->client)))
		demand(judge, RULE_HANDLE, VQ_ERR_BAD_HANDLE);
	else if (client->dispatch_fault && client->dispatch_fault != VQ_ERR_TRY_AGAIN)
		demand(judge, RULE_FAULT_PASSED_ON,
		       client->dispatch_fault == VQ_ERR_BAD_HANDLE ? VQ_OK : fault_becomes(client->dispatch_fault));
	else if (handle_gone(judge, client, number))
		demand(judge, RULE_HANDLE, VQ_ERR_LIBRARY);
	else
		judge_say(judge, RULE_HANDLE, judge->seen->node, judge->seen->client,
			  "a blocked dispatch stays blocked after its handle is finalized, until a notification "
			  "arrives",
			  say_error((int)judge->seen->number));
}

/* True when the connection itself decides the answer. */
static bool connection_decides(const struct judge *judge, struct seen_client *client, uint32_t number)
{
	enum verb verb = judge->seen->verb;
	int error = (int)judge->seen->number;
	int fault =
		client->fault == VQ_ERR_NO_RESOURCES ? 0 : client->fault; /* totem's queue is the daemon's concern */

	if (verb == VERB_INITIALIZE) {
		if (fault)
			demand(judge, RULE_FAULT_PASSED_ON, fault_becomes(fault));
		else if (!judge_node(judge, number)->up &&
			 (error != VQ_ERR_NO_MEMORY || client->handle != HANDLE_OPEN))
			demand(judge, RULE_HANDLE, VQ_ERR_LIBRARY);
		return true;
	}
	if (verb == VERB_DISPATCH && error == VQ_ERR_INVALID_PARAM)
		return true; /* its type is looked at before the handle */
	if (verb == VERB_DISPATCH && client->lingers && !client->waiting_type) {
		lingering_ends(judge, client, number);
		return true;
	}
	if (client->handle == HANDLE_FINALIZED) {
		demand(judge, RULE_HANDLE, VQ_ERR_BAD_HANDLE);
		return true;
	}
	if (fault) {
		demand(judge, RULE_FAULT_PASSED_ON, fault_becomes(fault));
		return true;
	}
	if (verb == VERB_CONTEXT_GET || verb == VERB_CONTEXT_SET || verb == VERB_FD_GET || verb == VERB_FINALIZE) {
		demand(judge, RULE_HANDLE, VQ_OK);
		return false;
	}
	if (verb == VERB_DISPATCH && client->dispatch_fault) {
		if (client->dispatch_fault == VQ_ERR_BAD_HANDLE) /* it takes that for the end of its work */
			demand(judge, RULE_FAULT_PASSED_ON, VQ_OK);
		else if (client->dispatch_fault != VQ_ERR_TRY_AGAIN)
			demand(judge, RULE_FAULT_PASSED_ON, fault_becomes(client->dispatch_fault));
		return true;
	}
	if (handle_gone(judge, client, number)) {
		if (!was_answered_before_exit(judge, client, number))
			demand(judge, RULE_HANDLE, VQ_ERR_LIBRARY);
		return true;
	}
	if (error == VQ_ERR_LIBRARY || error == VQ_ERR_BAD_HANDLE)
		judge_say_variant(judge, RULE_HANDLE, variant_of_errors(VQ_OK, error), judge->seen->node,
				  judge->seen->client, "an answer: the handle is open and the daemon runs",
				  say_error(error));
	return false;
}

static void check_context(const struct judge *judge, struct seen_client *client)
{
	struct verdict verdict;

	if (judge->seen->verb == VERB_CONTEXT_SET) {
		client->own_context = client->asked.context;
		return;
	}
	judge_exercise(judge, RULE_LIBRARY_CONTEXT);
	if (judge->seen->context == client->own_context ||
	    !judge_breach(judge, &verdict, RULE_LIBRARY_CONTEXT, judge->seen->node, judge->seen->client))
		return;
	say(verdict.expected, "context %llu", (unsigned long long)client->own_context);
	say(verdict.came, "context %llu", (unsigned long long)judge->seen->context);
	judge_tell(judge, &verdict);
}

/* Is the node on the caller's ring, and had that delivered all messages when the step began? */
static bool is_at_rest(const struct judge *judge, const struct step *step, uint32_t node)
{
	const struct seen_node *seen = judge_node(judge, node), *caller = judge_node(judge, judge->seen->node);

	return step->settle && seen->up && !seen->in_sync && !caller->in_sync && !judge_is_out(judge, node) &&
	       ring_equal(seen->ring, caller->ring) && !check_is_waived(judge, CHECK_TRACKERS);
}

/* What was set can be read. The calls of programs and real quorum devices are not all observed, so they rule this out. */
static void check_extra_info(const struct judge *judge, const struct step *step)
{
	const struct observation *seen = judge->seen;
	const uint32_t publisher =
		seen->verb == VERB_GET_EXTRA_INFO ? judge_index(judge, step->request.nodeid) : seen->node;
	const struct vq_extra_info got = {.size = (uint32_t)seen->size, .bytes = seen->data};
	struct seen_node *node = publisher == NOBODY ? NULL : judge_node(judge, publisher);
	char brief[EXTRA_INFO_BRIEF];

	if (!node || step->verb != seen->verb || step->client != seen->client || judge->scenario->program_count ||
	    judge->scenario->device)
		return;
	if (seen->verb == VERB_SET_EXTRA_INFO && step->extra.size) {
		node->info_digest = twin_digest_bytes(step->extra.bytes, step->extra.size);
		node->info_variant = is_at_rest(judge, step, publisher) ? INFO_SET_AT_REST : INFO_SET_AMID_MESSAGES;
	} else if (node->info_variant && is_at_rest(judge, step, publisher) &&
		   twin_digest_bytes(got.bytes, got.size) != node->info_digest) {
		judge_say_variant(judge, RULE_EXTRA_INFO, node->info_variant, seen->node, seen->client,
				  "get_extra_info returns what was last set on that node",
				  extra_info_brief(got, brief));
	}
}

void replies_reply(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct seen_client *client = judge_client(judge, seen->client);
	const struct asked *asked = &client->asked;

	forget_extra_info(judge); /* again, since an earlier call may have been served later */
	if (connection_decides(judge, client, judge->scenario->clients[seen->client].node))
		return;
	if (seen->number == VQ_OK && verb_is_of_extra_info(seen->verb) && !client->fault &&
	    asked->step == judge->check->step)
		check_extra_info(judge, judge_step(judge, asked->step));
	if (seen->number == VQ_OK && (seen->verb == VERB_CONTEXT_GET || seen->verb == VERB_CONTEXT_SET))
		check_context(judge, client);
	if (asked->verb != seen->verb || asked->must == VQ_PENDING)
		return;
	demand(judge, rule_of(seen->verb), asked->must);
	if (seen->verb == VERB_GETINFO && asked->must == VQ_OK && seen->reply &&
	    digest_of(&seen->reply->info) != asked->info)
		judge_say(judge, RULE_GETINFO, seen->node, seen->client, "the daemon's reply", "something else");
}
