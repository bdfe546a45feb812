#include "sim/judge/why_clients.h"

#include "sim/base/amount.h"
#include "sim/judge/callback_text.h"
#include "sim/judge/injected_faults.h"
#include "sim/judge/model/twin_comparison.h"

#define TRACKS_CHANGES (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY)
#define OMITTED_NODES_NAMED 8u
#define GETS_SNAPSHOT (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES)

static const char *name_of(const struct judge *judge, uint32_t client)
{
	return judge->scenario->clients[client].name;
}

static uint32_t node_of(const struct judge *judge, uint32_t client)
{
	return judge->scenario->clients[client].node;
}

/* "app was killed in step 2 (kill)" */
static void blame(const struct judge *judge, uint32_t client, const char *what, uint32_t step, char why[WHY_MAX])
{
	const bool is_of_node = index_list_has(&judge->scenario->steps[step].nodes, node_of(judge, client));

	why_append(why, "%s %s ", name_of(judge, client), what);
	why_append_step(judge, why, step, is_of_node ? node_of(judge, client) : NOBODY);
}

static uint32_t daemon_ended(const struct judge *judge, uint32_t client)
{
	return later_step(last_at_node(judge, node_of(judge, client), DID_END),
			  last_at_node(judge, node_of(judge, client), DID_RESTART));
}

/* ---- a client that does not track ---- */

/* The client had its daemon in step `since`. */
static bool explain_lost_daemon(const struct judge *judge, uint32_t client, uint32_t since, char why[WHY_MAX])
{
	const struct seen_node *node = judge_node(judge, node_of(judge, client));
	const uint32_t ended = daemon_ended(judge, client), boot = judge_client(judge, client)->boot;

	if (step_is_after(ended, since))
		blame(judge, client, "lost its daemon in", ended, why);
	else if (boot && (!node->up || boot != node->boot))
		why_append(why, "%s lost its daemon when that exited on its own", name_of(judge, client));
	return *why;
}

static void explain_refused_trackstart(const struct judge *judge, uint32_t client, char why[WHY_MAX])
{
	char silent[WHY_MAX] = "";

	why_silent(judge, node_of(judge, client), silent);
	blame(judge, client, "got no OK from trackstart in", last_of_client(judge, client, DID_TRACKSTART), why);
	why_append(why, "%s%s", *silent ? ": " : "", silent);
}

/* stopped: the last step in which it stopped tracking, or NOBODY. */
static bool explain_untracked(const struct judge *judge, uint32_t client, uint32_t stopped, char why[WHY_MAX])
{
	const struct scenario_client *named = &judge->scenario->clients[client];
	const uint32_t called = last_of_client(judge, client, DID_TRACKSTART);
	const uint32_t tracked = last_of_client(judge, client, DID_TRACK),
		       killed = last_of_client(judge, client, DID_KILL);

	if (step_is_after(killed, called))
		blame(judge, client, "was killed in", killed, why);
	else if (called == NOBODY)
		why_append(why, "%s has not called trackstart yet", named->name);
	else if (step_is_after(stopped, called))
		blame(judge, client, "stopped tracking in", stopped, why);
	else if (tracked != called &&
		 (tracked == NOBODY ||
		  step_is_after(later_step(later_step(stopped, killed), daemon_ended(judge, client)), tracked)))
		explain_refused_trackstart(judge, client, why);
	else if (explain_lost_daemon(judge, client, tracked, why))
		why_append(why, " and did not track again");
	else if (!(judge->scenario->steps[tracked].request.flags & (VQ_TRACK_CURRENT | TRACKS_CHANGES)))
		blame(judge, client, "gave trackstart no tracking flag in", tracked, why);
	else if (!(judge->scenario->steps[tracked].request.flags & TRACKS_CHANGES))
		blame(judge, client, "tracks with CURRENT only, so it got a single snapshot, in", tracked, why);
	else if (named->in_callback == VERB_TRACKSTOP || named->in_callback == VERB_FINALIZE)
		why_append(why, "%s stops tracking in its first callback (in_callback: %s)", named->name,
			   verb_name(named->in_callback));
	return *why;
}

void why_no_connection(const struct judge *judge, uint32_t client, char why[WHY_MAX])
{
	const uint32_t called = last_of_client(judge, client, DID_TRACKSTART);
	const uint32_t lost = later_step(
		later_step(last_of_client(judge, client, DID_KILL), last_of_client(judge, client, DID_FINALIZE)),
		daemon_ended(judge, client));

	if (called == NOBODY)
		why_append(why, "%s has not called trackstart yet", name_of(judge, client));
	else if (step_is_after(lost, called))
		blame(judge, client, "lost its connection in", lost, why);
	else
		blame(judge, client, "has had no tracking connection since", called, why);
}

/* ---- callbacks ---- */

struct callback_failure {
	const struct judge *judge;
	const struct callback_stream *stream;
	const struct callback_pattern *pattern; /* the first that was not met; NULL: all were, and more came */
	uint32_t client, node;
	uint32_t tracked;    /* the step of the trackstart behind these callbacks, or NOBODY */
	uint32_t first_step; /* whose callbacks the expectation covers */
	uint32_t rings;      /* that the node has formed since then */
};

static bool has_just_subscribed(const struct callback_failure *failure)
{
	return failure->tracked == failure->first_step;
}

static const struct vq_request *trackstart_of(const struct callback_failure *failure)
{
	return &failure->judge->scenario->steps[failure->tracked].request;
}

static bool explain_queued(const struct judge *judge, uint32_t client, char why[WHY_MAX])
{
	const struct scenario_client *named = &judge->scenario->clients[client];
	const uint32_t queued = judge_client(judge, client)->queued - judge_client(judge, client)->taken;
	const struct step *step = why_acting_step(judge);

	if (!queued || !judge->check->sees_messages)
		return false;
	if (step && step->verb == VERB_DISPATCH && step->client == client &&
	    (step->dispatch_type == VQ_DISPATCH_ONE || step->dispatch_type == VQ_DISPATCH_ONE_NONBLOCKING)) {
		why_append(why, "a dispatch of type %s delivers one callback, and %u more %s queued for %s",
			   step->dispatch_type == VQ_DISPATCH_ONE ? "ONE" : "ONE_NONBLOCKING", queued,
			   queued == 1 ? "is" : "are", named->name);
		return true;
	}
	why_append(why, "%u %s queued for %s, which %s", queued,
		   queued == 1 ? "notification is" : "notifications are", named->name,
		   named->manual    ? "dispatches only in a dispatch step (dispatch: manual)"
		   : named->slow_ns ? "has not read yet (slow)"
				    : "has not dispatched");
	return true;
}

/* A dispatch step has found nothing, because the client has had its callbacks. */
static bool explain_dispatched_before(const struct judge *judge, uint32_t client, char why[WHY_MAX])
{
	const struct step *step = why_acting_step(judge);
	const uint32_t received = last_of_client(judge, client, DID_RECEIVE);

	if (!step || step->verb != VERB_DISPATCH || step->client != client || !judge_client(judge, client)->taken ||
	    (received != NOBODY && received >= (uint32_t)(step - judge->scenario->steps)))
		return false;
	if (judge->scenario->clients[client].manual) {
		if (received != NOBODY)
			blame(judge, client, "has nothing queued: it got its last callback in", received, why);
		return *why;
	}
	why_append(why, "%s dispatches by itself, and got its callbacks earlier", name_of(judge, client));
	if (received != NOBODY) {
		why_append(why, ", the last in ");
		why_append_step(judge, why, received, NOBODY);
	}
	why_append(why, "; to hold them back, give its first call 'dispatch: manual'");
	return true;
}

/* A bare `expect` does not see the callbacks that the step before it checks. */
static bool explain_checked_before(const struct callback_failure *failure, char why[WHY_MAX])
{
	const struct judge *judge = failure->judge;

	for (uint32_t step = failure->first_step; step < judge->check->step; step++)
		if (expects_callbacks_of(&judge->scenario->steps[step].expect, failure->client)) {
			blame(judge, failure->client, "has received no callback beyond those that are expected in",
			      step, why);
			return true;
		}
	return false;
}

/* What keeps callbacks from reaching the client, whatever happens in the cluster. */
static bool explain_blocked(const struct judge *judge, uint32_t client, char why[WHY_MAX])
{
	const uint32_t node = node_of(judge, client);
	const bool tracks = judge->check->sees_messages && !is_of_libquorum(judge, client) &&
			    twin_tracks(twins_look(judge, node), client);
	const uint32_t stopped =
		later_step(last_of_client(judge, client, DID_TRACKSTOP), last_of_client(judge, client, DID_FINALIZE));

	return explain_queued(judge, client, why) || (!tracks && explain_untracked(judge, client, stopped, why)) ||
	       why_state(judge, (struct wanted_state){.node = node, .kind = WANTS_ANSWER}, why);
}

static bool explain_delivery(const struct callback_failure *failure, char why[WHY_MAX])
{
	const struct judge *judge = failure->judge;
	const uint32_t client = failure->client;

	if (explain_blocked(judge, client, why) || explain_checked_before(failure, why) ||
	    explain_dispatched_before(judge, client, why))
		return true;
	if (has_just_subscribed(failure) && !failure->rings && !(trackstart_of(failure)->flags & GETS_SNAPSHOT))
		why_append(why, "%s tracks with CHANGES_ONLY, so it gets no callback until the next change",
			   name_of(judge, client));
	return *why;
}

static const struct vq_entry *entry_of(const struct callback_pattern *pattern, uint32_t nodeid)
{
	for (uint32_t i = 0; i < pattern->count; i++)
		if (pattern->entries[i].nodeid == nodeid)
			return &pattern->entries[i];
	return NULL;
}

/* Does the pattern omit a node that a quorum callback of this client lists? */
static bool omits_node(const struct callback_failure *failure, uint32_t node)
{
	const struct judge *judge = failure->judge;
	struct vq_info info;

	return !entry_of(failure->pattern, judge_id(judge, node)) &&
	       (set_has(judge_ring(judge, failure->node), node) ||
		judge->view->getinfo(judge->view->world, failure->node, judge_id(judge, node), &info) == VQ_OK);
}

static void explain_omitted_nodes(const struct callback_failure *failure, char why[WHY_MAX])
{
	const struct judge *judge = failure->judge;
	uint32_t count = 0, named = 0;

	for (uint32_t i = 0; i < judge->scenario->node_count; i++)
		count += omits_node(failure, i);
	why_append(why, "'nodes' must list every node; ");
	for (uint32_t i = 0; i < judge->scenario->node_count && named < OMITTED_NODES_NAMED; i++)
		if (omits_node(failure, i)) {
			named++;
			why_append(why, "%s" NODE_ID,
				   named == 1       ? ""
				   : named == count ? " and "
						    : ", ",
				   judge_id(judge, i));
		}
	if (count > named)
		why_append(why, " and %u more", count - named);
	why_append(why, count == 1 ? " is missing" : " are missing");
}

static bool explain_members(const struct callback_failure *failure, char why[WHY_MAX])
{
	const struct judge *judge = failure->judge;
	const struct callback_pattern *pattern = failure->pattern;
	bool omits_member = false;

	for (uint32_t i = 0; i < judge->scenario->node_count && !*why; i++) {
		const struct vq_entry *entry = entry_of(pattern, judge_id(judge, i));
		const bool is_wanted = entry && (pattern->given & PATTERN_MEMBERS || entry->state == VQ_STATE_MEMBER);

		if (is_wanted == set_has(judge_ring(judge, failure->node), i))
			continue;
		if (!entry && !(pattern->given & PATTERN_MEMBERS))
			omits_member = true; /* `nodes` says "not a member" with `dead` */
		else
			(void)why_state(judge,
					(struct wanted_state){failure->node, WANTS_MEMBER, is_wanted, i, false}, why);
	}
	if (!*why && omits_member)
		explain_omitted_nodes(failure, why);
	return *why;
}

/* The node is not in the state that the callback should report. */
static bool explain_state(const struct callback_failure *failure, uint32_t fields, char why[WHY_MAX])
{
	const struct callback_pattern *pattern = failure->pattern;
	const struct wanted_state quorate = {.node = failure->node, .kind = WANTS_QUORATE, .value = pattern->quorate};
	const struct wanted_state votes = {
		.node = failure->node, .kind = WANTS_EXPECTED, .value = pattern->expected_votes};

	if (failure->stream && why_acting_step(failure->judge)->for_ns) /* that is the state after the fault */
		return false;
	return (fields & PATTERN_QUORATE && why_state(failure->judge, quorate, why)) ||
	       (fields & (PATTERN_MEMBERS | PATTERN_NODES | PATTERN_NODES_ORDERED) &&
		explain_members(failure, why)) ||
	       (fields & PATTERN_EXPECTED_VOTES && why_state(failure->judge, votes, why));
}

static bool explain_rings(const struct callback_failure *failure, char why[WHY_MAX])
{
	const uint32_t nodeid = judge_id(failure->judge, failure->node);

	if (failure->rings == 1)
		why_append(why, "node " NODE_ID " has formed one ring since this step began", nodeid);
	else if (failure->rings)
		why_append(why,
			   "node " NODE_ID " has formed %u rings since this step began, each with its own callbacks",
			   nodeid, failure->rings);
	return *why;
}

static bool explain_manual(const struct callback_failure *failure, char why[WHY_MAX])
{
	if (failure->judge->scenario->clients[failure->client].manual)
		why_append(why, "%s receives what was queued for it in earlier steps (dispatch: manual)",
			   name_of(failure->judge, failure->client));
	return *why;
}

/* A callback of the right kind came, with other values. The node's state explains only its latest callback. */
static void explain_fields(const struct callback_failure *failure, char why[WHY_MAX])
{
	const struct judge *judge = failure->judge;
	const struct callback_stream *stream = failure->stream;
	const struct seen_client *client = judge_client(judge, failure->client);
	const uint32_t fields = stream->differs;
	const bool lists_nodes = fields & (PATTERN_NODES | PATTERN_NODES_ORDERED);

	if (!stream->is_superseded && client->queued <= client->taken && explain_state(failure, fields, why))
		return;
	if (fields & PATTERN_CONTEXT && failure->tracked != NOBODY &&
	    trackstart_of(failure)->context != failure->pattern->context) {
		why_append(why, "%s gave trackstart the context %llu in ", name_of(judge, failure->client),
			   (unsigned long long)trackstart_of(failure)->context);
		why_append_step(judge, why, failure->tracked, NOBODY);
	} else if (lists_nodes && stream->node_list == LISTS_SAME_STATES) {
		why_append(why, "only the order differs; a mapping, as in 'nodes: {1: member}', accepts any order");
	} else if (lists_nodes && (stream->node_list == LISTS_OTHER_NODES || !stream->is_superseded)) {
		why_append(why,
			   "a quorum callback lists each node that its daemon has seen, as member or dead, and a "
			   "registered quorum device as node 0");
	} else if (failure->rings > 1) {
		(void)explain_rings(failure, why);
	} else if (fields & (PATTERN_JOINED | PATTERN_LEFT)) {
		why_append(why, "joined and left list the changes since the node's previous ring");
	} else if (fields & PATTERN_RING_NODEID) {
		why_append(why, "a ring has the node id of its lowest member");
	} else {
		(void)explain_manual(failure, why);
	}
}

/* A callback came in the place of another kind, or after the last expected one. */
static void explain_surplus(const struct callback_failure *failure, char why[WHY_MAX])
{
	const struct judge *judge = failure->judge;
	const struct callback_stream *stream = failure->stream;
	const uint32_t kind = stream->wrong_kind;

	if (kind == VQ_EXPECTED_VOTES)
		why_append(why, "every tracker gets an expected_votes callback when expected votes change");
	else if (kind == VQ_EXTRA_INFO)
		return;
	else if (!failure->pattern && !stream->matched && has_just_subscribed(failure) &&
		 trackstart_of(failure)->flags & GETS_SNAPSHOT)
		why_append(
			why,
			"%s tracks with %s, so trackstart delivers a snapshot at once; with CHANGES_ONLY it does not",
			name_of(judge, failure->client),
			trackstart_of(failure)->flags & VQ_TRACK_CURRENT ? "CURRENT" : "CHANGES");
	else if (kind == VQ_NODELIST ? failure->pattern && failure->pattern->kind == VQ_QUORUM
				     : stream->kind_before == VQ_NODELIST)
		why_append(why, "a snapshot or a membership change is two callbacks, nodelist and then quorum; "
				"'callbacks' lists all callbacks, 'callbacks_include' only some");
	else if (!explain_manual(failure, why) && !explain_rings(failure, why) && kind == VQ_QUORUM &&
		 !has_just_subscribed(failure))
		why_append(why, "a change of quorum without a new ring is a quorum callback alone");
}

/* The step before this `wait` has lasted until the cluster settled. */
static bool explain_early(const struct callback_failure *failure, char why[WHY_MAX])
{
	const struct judge *judge = failure->judge;
	const uint32_t received = last_of_client(judge, failure->client, DID_RECEIVE);
	enum verb verb;

	if (why_acting_step(judge)->verb != VERB_WAIT || received == NOBODY || received + 1 != failure->first_step ||
	    received == failure->tracked)
		return false;
	verb = judge->scenario->steps[received].verb;
	if ((failure->pattern->kind == VQ_EXPECTED_VOTES) != (verb == VERB_SETEXPECTED || verb == VERB_SETVOTES))
		return false; /* they were of other kinds */
	blame(judge, failure->client, "got its callbacks before this wait, in", received, why);
	why_append(why, ": expect them there");
	return true;
}

static bool explain_short_fault(const struct callback_failure *failure, char why[WHY_MAX])
{
	const struct step *step = why_acting_step(failure->judge);
	char duration[DURATION_TEXT];

	if (!step->for_ns)
		return false;
	duration_text(step->for_ns, duration);
	why_append(why, "'for' undid the %s after %s, before node " NODE_ID " had formed a new ring",
		   step_label(step), duration, judge_id(failure->judge, failure->node));
	return true;
}

static void explain_no_votes_callback(const struct callback_failure *failure, char why[WHY_MAX])
{
	const struct judge *judge = failure->judge;
	struct vq_info info;

	if (judge->view->getinfo(judge->view->world, failure->node, 0, &info) == VQ_OK &&
	    info.flags & VQ_INFO_LAST_MAN_STANDING)
		why_append(why, "last_man_standing lowers expected votes without an expected_votes callback");
	else if (!explain_early(failure, why))
		why_append(why, "an expected_votes callback comes only when expected votes change");
}

static void explain_absence(const struct callback_failure *failure, bool is_exact, char why[WHY_MAX])
{
	const uint32_t kind = failure->pattern->kind;

	if (explain_state(failure, failure->pattern->given, why) || kind == VQ_EXTRA_INFO)
		return;
	if (kind == VQ_EXPECTED_VOTES)
		explain_no_votes_callback(failure, why);
	else if (why_no_ring_yet(failure->judge, failure->node, why) ||
		 (!failure->rings && (explain_short_fault(failure, why) || explain_early(failure, why))))
		return;
	else if (!failure->rings && has_just_subscribed(failure))
		why_append(why, "trackstart delivers one snapshot, and node " NODE_ID " has formed no ring since",
			   judge_id(failure->judge, failure->node));
	else if (!failure->rings)
		why_append(why, "node " NODE_ID " has formed no ring since this step began",
			   judge_id(failure->judge, failure->node));
	else if (is_exact)
		(void)explain_rings(failure, why);
}

void why_callbacks(const struct judge *judge, const struct callbacks_expected *expected,
		   const struct callback_stream *stream, char why[WHY_MAX])
{
	const struct scenario_client *named = &judge->scenario->clients[expected->client];
	const uint32_t rings = judge_node(judge, named->node)->rings;
	struct callback_failure failure = {
		.judge = judge,
		.stream = stream,
		.pattern = stream->matched < expected->count ? &expected->patterns[stream->matched] : NULL,
		.client = expected->client,
		.node = named->node,
		.tracked = last_of_client(judge, expected->client, DID_TRACK),
		.first_step = judge->check->step,
		.rings = rings >= stream->rings ? rings - stream->rings : rings, /* a restart counts from 0 */
	};

	if (named->is_program) /* no step makes its calls: the failure quotes them */
		return;
	while (is_bare_expect(judge->scenario, failure.first_step))
		failure.first_step--;
	if (last_of_client(judge, expected->client, DID_TRACKSTART) == failure.first_step)
		failure.tracked = failure.first_step; /* a refused call delivers its snapshot too */
	if (failure.pattern && !(named->callbacks & 1u << failure.pattern->kind))
		why_append(why, "%s has no %s callback", named->name, callback_name(failure.pattern->kind));
	else if (!failure.pattern || stream->differs == DIFFERENT_KIND)
		explain_surplus(&failure, why);
	else if (stream->differs && (expected->key == EXPECT_CALLBACKS || has_just_subscribed(&failure) ||
				     !explain_delivery(&failure, why)))
		explain_fields(&failure, why);
	else if (!stream->differs && !explain_delivery(&failure, why))
		explain_absence(&failure, expected->key == EXPECT_CALLBACKS, why);
}

/* The node's state explains only its latest callback. */
void why_excluded(const struct judge *judge, const struct callbacks_expected *expected,
		  const struct callback_stream *stream, char why[WHY_MAX])
{
	const struct callback_pattern *pattern = &expected->patterns[stream->matched];
	const struct seen_client *client = judge_client(judge, expected->client);
	const uint32_t node = node_of(judge, expected->client);

	if (pattern->given & PATTERN_QUORATE && !stream->is_superseded && client->queued <= client->taken &&
	    judge_node(judge, node)->up && client->boot == judge_node(judge, node)->boot)
		(void)why_state(
			judge, (struct wanted_state){.node = node, .kind = WANTS_QUORATE, .value = !pattern->quorate},
			why);
}

void why_latest(const struct judge *judge, uint32_t client, const struct callback_pattern *pattern, uint32_t differs,
		char why[WHY_MAX])
{
	const struct scenario_client *named = &judge->scenario->clients[client];
	const struct callback_failure failure = {
		.judge = judge, .pattern = pattern, .client = client, .node = named->node};

	if (!(named->callbacks & 1u << pattern->kind))
		why_append(why, "%s has no %s callback", named->name, callback_name(pattern->kind));
	else if (!named->is_program && !explain_blocked(judge, client, why) && differs != DIFFERENT_KIND)
		(void)explain_state(&failure, differs, why);
}

/* ---- replies ---- */

static void explain_trackstop(const struct judge *judge, uint32_t client, char why[WHY_MAX])
{
	const uint32_t added = last_at_node(judge, node_of(judge, client), DID_ADD_TRACKER);
	const uint32_t other = added != NOBODY ? judge->scenario->steps[added].client : client;

	if (other != client && last_of_client(judge, client, DID_TRACKSTART) == NOBODY)
		why_append(why, "the tracker on this node is 'client: %s', and it is still tracking",
			   name_of(judge, other));
	else /* not counting the call that was refused */
		(void)explain_untracked(judge, client, judge_client(judge, client)->last[DID_TRACKSTOP] - 1, why);
}

static void explain_setexpected(const struct judge *judge, const struct step *step, char why[WHY_MAX])
{
	const uint32_t quorum = step->request.votes / 2 + 1;
	struct vq_info info;

	if (judge->view->getinfo(judge->view->world, node_of(judge, step->client), 0, &info) != VQ_OK)
		return;
	if (step->request.votes < info.total_votes)
		why_append(why, "expected votes cannot be lower than the votes present, %u now", info.total_votes);
	else if (info.flags & VQ_INFO_QUORATE && quorum > info.total_votes)
		why_append(why,
			   "setexpected cannot make the cluster inquorate: quorum would be %u, with %u votes present",
			   quorum, info.total_votes);
}

static bool has_invalid_flags(const struct step *trackstart)
{
	const uint32_t defined = VQ_TRACK_CURRENT | TRACKS_CHANGES;

	return !trackstart->request.flags || trackstart->request.flags & ~defined;
}

/* What votequorum itself answers. */
static void explain_answer(const struct judge *judge, const struct step *step, int error, char why[WHY_MAX])
{
	const uint32_t tracked = last_of_client(judge, step->client, DID_TRACK);

	if (step->verb == VERB_TRACKSTART && error == VQ_ERR_EXIST && tracked != NOBODY)
		blame(judge, step->client, "has been tracking since", tracked, why);
	else if (step->verb == VERB_TRACKSTART && error == VQ_OK && has_invalid_flags(step))
		why_append(why, "corosync %s, although the man page requires one or more of the three flags",
			   step->request.flags ? "ignores undefined bits of the flags" : "accepts 0 as flags");
	else if (step->verb == VERB_TRACKSTOP && error == VQ_OK && tracked != NOBODY)
		blame(judge, step->client, "had been tracking since", tracked, why);
	else if (step->verb == VERB_TRACKSTOP && error == VQ_ERR_NOT_EXIST)
		explain_trackstop(judge, step->client, why);
	else if (step->verb == VERB_SETEXPECTED && error == VQ_ERR_INVALID_PARAM)
		explain_setexpected(judge, step, why);
	else if (step->verb == VERB_GETINFO && error == VQ_ERR_NOT_EXIST && step->request.nodeid)
		why_unknown_node(judge, node_of(judge, step->client), step->request.nodeid, why);
}

void why_reply(const struct judge *judge, const struct step *step, int error, char why[WHY_MAX])
{
	const uint32_t client = step->client, fault = last_of_client(judge, client, DID_FAULT);
	const uint32_t finalized = judge_client(judge, client)->last[DID_FINALIZE] - 1; /* not in this step */
	const struct step *waiting = injected_fault_waiting(judge, step->expect.reply.error);

	if (!error) {
		(void)why_state(judge, (struct wanted_state){.node = node_of(judge, client), .kind = WANTS_ANSWER},
				why);
	} else if (fault != NOBODY && fault + 1 == judge->check->step &&
		   judge->scenario->steps[fault].fault_error == error) {
		blame(judge, client, "had this error injected in", fault, why);
	} else if (waiting && error != waiting->fault_error && fault_lacks_client(judge->scenario, waiting, step)) {
		why_append_step(judge, why, (uint32_t)(waiting - judge->scenario->steps), NOBODY);
		why_append(why, " waits for the client named '%s': add 'client: %s' to it",
			   name_of(judge, waiting->client), name_of(judge, client));
	} else if (error == VQ_ERR_BAD_HANDLE && finalized != NOBODY) {
		blame(judge, client, "closed its handle in", finalized, why);
	} else if (error == VQ_OK && step->verb == VERB_DISPATCH) {
		if (step->expect.reply.dispatched && !judge->check->answer.count)
			(void)explain_dispatched_before(judge, client, why);
	} else if (error == VQ_ERR_LIBRARY || error == VQ_ERR_TRY_AGAIN) {
		why_silent(judge, node_of(judge, client), why);
		if (!*why && !explain_lost_daemon(judge, client, 0, why) && error == VQ_ERR_TRY_AGAIN &&
		    !judge_client(judge, client)->dispatch_fault)
			(void)explain_dispatched_before(judge, client, why);
		if (!*why && error == VQ_ERR_TRY_AGAIN && step->verb == VERB_DISPATCH &&
		    step->dispatch_type == VQ_DISPATCH_ONE_NONBLOCKING &&
		    !judge_client(judge, client)->dispatch_fault)
			why_append(
				why,
				"a dispatch of type ONE_NONBLOCKING returns TRY_AGAIN if no notification is queued");
	} else {
		explain_answer(judge, step, error, why);
	}
}
