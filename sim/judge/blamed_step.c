/*
 * The judge keeps no history: which step did it is read from the scenario, whose steps come in their order. The last one
 * that can have done something has done it, for what it did is still so.
 */
#include "sim/judge/blamed_step.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/judge/twin_comparison.h"
#include "sim/conf/conf.h"

#define DOES(verb) (UINT64_C(1) << (verb))

__attribute__((format(printf, 2, 3))) static void tell(char why[WHY_MAX], const char *format, ...)
{
	size_t used = strlen(why);
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(why + used, WHY_MAX - used, format, arguments);
	va_end(arguments);
}

/* ---- which step did it ---- */

static bool has_node(const struct index_list *nodes, uint32_t node)
{
	for (uint32_t i = 0; i < nodes->count; i++)
		if (nodes->index[i] == node)
			return true;
	return false;
}

/* The last of the first `count` steps that does one of these to a node, or with a client; NOBODY: there was none. */
static uint32_t last_of(const struct judge *judge, uint32_t count, uint64_t verbs, uint32_t node, uint32_t client)
{
	for (uint32_t i = count; i-- > 0;) {
		const struct step *step = &judge->scenario->steps[i];

		if (!(verbs & DOES(step->verb)))
			continue;
		if (node != NOBODY ? has_node(&step->nodes, node) : step->client == client)
			return i;
	}
	return NOBODY;
}

/* How many steps have begun. */
static uint32_t so_far(const struct judge *judge)
{
	return judge->check->step < judge->scenario->step_count ? judge->check->step + 1
								: judge->scenario->step_count;
}

static uint32_t last_step(const struct judge *judge, uint64_t verbs, uint32_t node, uint32_t client)
{
	return last_of(judge, so_far(judge), verbs, node, client);
}

/* The same with any client at a node. */
static uint32_t last_step_of_client(const struct judge *judge, uint64_t verbs, uint32_t node)
{
	uint32_t last = NOBODY;

	for (uint32_t client = 0; client < judge->scenario->client_count; client++) {
		uint32_t step = judge->scenario->clients[client].node == node
					? last_step(judge, verbs, NOBODY, client)
					: NOBODY;

		if (step != NOBODY && (last == NOBODY || step > last))
			last = step;
	}
	return last;
}

/* The step that took the quorum devices' server down; NOBODY: the server is up. */
static uint32_t last_step_of_server(const struct judge *judge)
{
	uint32_t down = NOBODY;

	for (uint32_t i = 0; i <= judge->check->step && i < judge->scenario->step_count; i++) {
		const struct step *step = &judge->scenario->steps[i];

		if (step->server && (step->verb == VERB_STOP || step->verb == VERB_CRASH))
			down = i;
		else if (step->server && step->verb == VERB_START)
			down = NOBODY;
	}
	return down;
}

/* "step 2 (stop 1)" */
static void tell_step(const struct judge *judge, char why[WHY_MAX], uint32_t number, uint32_t node)
{
	char text[STEP_NUMBER_MAX];

	tell(why, "step %s (%s", step_number(judge->scenario, number, text),
	     verb_name(judge->scenario->steps[number].verb));
	if (node != NOBODY)
		tell(why, " " NODE_ID, judge->scenario->nodes[node].nodeid);
	tell(why, ")");
}

/* ---- nodes ---- */

bool why_down_as_told(const struct judge *judge, uint32_t node)
{
	uint32_t ended = last_step(judge, DOES(VERB_STOP) | DOES(VERB_CRASH), node, NOBODY);
	uint32_t started = last_step(judge, DOES(VERB_START) | DOES(VERB_RESTART), node, NOBODY);

	return !judge_node(judge, node)->up && (started == NOBODY || (ended != NOBODY && ended >= started));
}

static void tell_ended(const struct judge *judge, uint32_t count, uint32_t node, char why[WHY_MAX])
{
	uint32_t ended = last_of(judge, count, DOES(VERB_STOP) | DOES(VERB_CRASH), node, NOBODY);
	uint32_t started = last_of(judge, count, DOES(VERB_START) | DOES(VERB_RESTART), node, NOBODY);

	if (started == NOBODY) {
		tell(why, "node " NODE_ID " was never started", judge_id(judge, node));
	} else if (ended != NOBODY && ended >= started) {
		tell(why, "node " NODE_ID " has been down since ", judge_id(judge, node));
		tell_step(judge, why, ended, node);
	} else if (judge->is_sampling && started == judge->check->step) {
		tell(why, "node " NODE_ID " is down during ", judge_id(judge, node));
		tell_step(judge, why, started, node);
		tell(why, "; name only the nodes that stay up");
	} else if (!judge_node(judge, node)->boot) {
		tell(why, "node " NODE_ID " refused to start in ", judge_id(judge, node));
		tell_step(judge, why, started, NOBODY);
		if (judge->scenario->refusal && judge->scenario->conf)
			tell(why, ": %s", judge->scenario->conf->refusals[0].words);
		else if (judge_node(judge, node)->refusal < VQ_REFUSAL_COUNT)
			tell(why, ": %s", vq_refusal_message((enum vq_refusal)judge_node(judge, node)->refusal));
	} else {
		tell(why, "the daemon of node " NODE_ID " exited on its own", judge_id(judge, node));
	}
}

/* The first `count` steps are those that may have done it. */
static void tell_silent(const struct judge *judge, uint32_t count, uint32_t node, char why[WHY_MAX])
{
	const struct seen_node *seen = judge_node(judge, node);
	uint32_t paused = last_of(judge, count, DOES(VERB_PAUSE), node, NOBODY);

	if (!seen->up) {
		tell_ended(judge, count, node, why);
	} else if (seen->paused && paused != NOBODY) {
		tell(why, "node " NODE_ID " has been paused since ", judge_id(judge, node));
		tell_step(judge, why, paused, node);
	}
}

void why_silent(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	tell_silent(judge, so_far(judge), node, why);
}

void why_silent_before(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	tell_silent(judge, judge->check->step, node, why);
}

static bool tell_sync(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	const struct seen_node *seen = judge_node(judge, node);

	if (!seen->in_sync)
		return false;
	tell(why, "the sync of node " NODE_ID " has not ended", judge_id(judge, node));
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (set_has(judge_ring(judge, node), i) && judge_node(judge, i)->held) {
			tell(why, ": the quorum device of node " NODE_ID " holds it until it is polled",
			     judge_id(judge, i));
			break;
		}
	return true;
}

/* Of a device that a scenario's clients play. */
static void tell_played_device(const struct judge *judge, uint32_t node, const struct vq_info *info,
			       char why[WHY_MAX])
{
	uint32_t ended = last_step_of_client(judge, DOES(VERB_QDEVICE_UNREGISTER), node);

	if (!(info->flags & VQ_INFO_QDEVICE_REGISTERED) && ended != NOBODY) {
		tell(why, "it was unregistered there in ");
		tell_step(judge, why, ended, NOBODY);
	} else if (!(info->flags & VQ_INFO_QDEVICE_REGISTERED)) {
		tell(why, "none is registered there. With 'qnetd: true' in cluster it votes automatically; otherwise "
			  "it needs qdevice_register and qdevice_poll steps");
	} else if (!(info->flags & VQ_INFO_QDEVICE_ALIVE)) {
		tell(why, "it is registered there and has not been polled in time (qdevice_poll)");
	} else {
		tell(why, "its last poll cast no vote");
	}
}

/* Whom the server votes for, when it is not this node. */
static void tell_favoured(const struct judge *judge, char why[WHY_MAX])
{
	for (uint32_t i = 0; i < judge->check->node_count; i++) {
		if (!judge_node(judge, i)->up || !judge_node(judge, i)->given.ring.nodeid)
			continue;
		tell(why, "its server votes for node " NODE_ID "'s partition", judge_id(judge, i));
		return;
	}
	tell(why, "its server has not given it the vote");
}

/* Of a device that asks a server by itself. */
static void tell_served_device(const struct judge *judge, uint32_t node, const struct vq_info *info,
			       char why[WHY_MAX])
{
	const char *refusal = judge->scenario->device->refusal;
	uint32_t ended = last_step(judge, DOES(VERB_QDEVICE_STOP) | DOES(VERB_QDEVICE_KILL), node, NOBODY);
	uint32_t started = last_step(judge, DOES(VERB_QDEVICE_START) | DOES(VERB_START), node, NOBODY);
	uint32_t server = last_step_of_server(judge);

	uint32_t paused = last_step(judge, DOES(VERB_QDEVICE_PAUSE), node, NOBODY);
	uint32_t resumed = last_step(judge, DOES(VERB_QDEVICE_RESUME) | DOES(VERB_QDEVICE_START), node, NOBODY);

	if (ended != NOBODY && (started == NOBODY || ended > started)) {
		tell(why, "it has been down since ");
		tell_step(judge, why, ended, node);
	} else if (paused != NOBODY && (resumed == NOBODY || paused > resumed)) {
		tell(why, "it has been hung since ");
		tell_step(judge, why, paused, node);
	} else if (refusal) {
		tell(why, "corosync-qdevice exited on that node: %s", refusal);
	} else if (!(info->flags & VQ_INFO_QDEVICE_REGISTERED)) {
		tell(why, "corosync-qdevice exited on that node");
	} else if (server != NOBODY) {
		tell(why, "its server has been down since ");
		tell_step(judge, why, server, NOBODY);
	} else if (!judge_node(judge, node)->given.connected) {
		tell(why, "it cannot reach its server");
	} else {
		tell_favoured(judge, why);
	}
}

/* Does this node go without a vote that its device could give? */
static bool tell_device(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	const struct seen_file *file = &judge_node(judge, node)->file;

	if (!file->has_device || info->flags & VQ_INFO_QDEVICE_CAST_VOTE || info->total_votes >= info->quorum ||
	    info->total_votes + file->device_votes < info->quorum)
		return false;
	tell(why, "no device votes at node " NODE_ID ": ", judge_id(judge, node));
	if (judge->scenario->device)
		tell_served_device(judge, node, info, why);
	else
		tell_played_device(judge, node, info, why);
	return true;
}

/* The file that a node runs with: it reads its own when it starts, and at each reload; a new one that is not for it
 * comes after that. */
static const struct vq_config *config_of(const struct judge *judge, uint32_t node)
{
	const struct vq_config *file = judge->scenario->nodes[node].config, *running = file;

	for (uint32_t i = 0; i <= judge->check->step && i < judge->scenario->step_count; i++) {
		const struct step *step = &judge->scenario->steps[i];
		bool is_reload = step->verb == VERB_RELOAD && !step->refused, is_named = has_node(&step->nodes, node);

		if (is_reload && !is_named)
			running = file;
		if (is_reload)
			file = step->configs[node];
		if (is_named && (is_reload || step->verb == VERB_START))
			running = file;
	}
	return running;
}

/* Does a feature that is on not do what one may think? Each condition is votequorum's own. */
static bool tell_feature(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	const struct vq_config *config = config_of(judge, node);
	uint32_t window = config->given & VQ_KEY_LAST_MAN_STANDING_WINDOW ? config->last_man_standing_window_ms
									  : VQ_LAST_MAN_STANDING_WINDOW_MS;

	if (info->flags & VQ_INFO_AUTO_TIE_BREAKER && info->total_votes * 2 == info->highest_expected)
		tell(why, "auto_tie_breaker: in an even split the half with the tie breaker stays quorate, and this "
			  "half does not have it");
	else if (info->flags & VQ_INFO_LAST_MAN_STANDING && info->total_votes == 1 && info->highest_expected == 2)
		tell(why, "last_man_standing lowers expected votes to 1 only with auto_tie_breaker");
	else if (info->flags & VQ_INFO_LAST_MAN_STANDING)
		tell(why,
		     "last_man_standing lowers expected votes only in a partition that stayed quorate, %u ms after "
		     "it lost nodes (last_man_standing_window)",
		     window);
	return *why;
}

/* Most nodes are here, and most votes are not. */
static bool tell_heavy_node(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	const struct vq_config *config = config_of(judge, node);
	const struct vq_config_node *heavy = NULL;
	uint32_t here = 0;

	for (uint32_t i = 0; i < config->node_count; i++) {
		const struct vq_config_node *listed = &config->nodes[i];
		uint32_t index = judge_index(judge, listed->nodeid);

		if (index != NOBODY && set_has(judge_ring(judge, node), index))
			here++;
		else if (listed->votes > 1 && (heavy == NULL || listed->votes > heavy->votes))
			heavy = listed;
	}
	if (heavy == NULL || here * 2 <= config->node_count)
		return false;
	tell(why, "node " NODE_ID ", which is absent, has %u votes", heavy->nodeid, heavy->votes);
	return true;
}

/* Would the votes be enough for the file that the node has started with? */
static void tell_more_expected(const struct judge *judge, uint32_t node, const struct vq_info *info,
			       char why[WHY_MAX])
{
	uint32_t reload = last_step(judge, DOES(VERB_RELOAD), node, NOBODY);
	const struct vq_config *config = judge->scenario->nodes[node].config;
	struct seen_file first = config ? judge_file(config, judge_id(judge, node)) : (struct seen_file){0};

	if (reload == NOBODY || !config || first.expected_votes >= info->highest_expected ||
	    info->total_votes * 2 <= first.expected_votes)
		return;
	tell(why, "expected votes have been %u since ", info->highest_expected);
	tell_step(judge, why, reload, NOBODY);
}

/* Fewer votes than quorum. */
static void tell_votes(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	if (config_of(judge, node) && !tell_feature(judge, node, info, why) && !tell_heavy_node(judge, node, why))
		tell_more_expected(judge, node, info, why);
}

void why_quorate(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	if (!info) {
		why_silent(judge, node, why);
		return;
	}
	if (info->flags & VQ_INFO_QUORATE) {
		if (info->flags & VQ_INFO_TWONODE && info->quorum == 1)
			tell(why, "two_node: one vote is enough");
		else if (info->flags & VQ_INFO_AUTO_TIE_BREAKER && info->total_votes < info->quorum)
			tell(why, "auto_tie_breaker: half of the votes are enough for its side");
		return;
	}
	if (tell_device(judge, node, info, why))
		return;
	if (info->total_votes < info->quorum)
		tell_votes(judge, node, info, why);
	if (info->total_votes < info->quorum || tell_sync(judge, node, why))
		return;
	if (info->flags & VQ_INFO_WAIT_FOR_ALL)
		tell(why, "wait_for_all: node " NODE_ID " has not seen all nodes at once since it started",
		     judge_id(judge, node));
}

static bool tell_unlisted(const struct judge *judge, uint32_t node, uint32_t missing, char why[WHY_MAX])
{
	const struct vq_config *config = config_of(judge, node);

	if (!config || !config->node_count)
		return false;
	for (uint32_t i = 0; i < config->node_count; i++)
		if (config->nodes[i].nodeid == judge_id(judge, missing))
			return false;
	tell(why,
	     "node " NODE_ID " does not know node " NODE_ID ": it has read no corosync.conf that lists that node",
	     judge_id(judge, node), judge_id(judge, missing));
	return true;
}

void why_no_member(const struct judge *judge, uint32_t node, uint32_t missing, char why[WHY_MAX])
{
	why_silent(judge, node, why);
	if (!*why)
		why_silent(judge, missing, why);
	if (!*why && !tell_unlisted(judge, node, missing, why))
		(void)tell_unlisted(judge, missing, node, why);
	if (!*why && !judge->view->reaches(judge->view->world, node, missing))
		tell(why, "the network between nodes " NODE_ID " and " NODE_ID " is cut", judge_id(judge, node),
		     judge_id(judge, missing));
	if (!*why)
		(void)tell_sync(judge, node, why);
}

/* ---- clients ---- */

/* The client had its daemon since step `since`; what has taken it away? */
static bool tell_lost(const struct judge *judge, uint32_t client, uint32_t since, char why[WHY_MAX])
{
	const struct scenario_client *named = &judge->scenario->clients[client];
	const struct seen_node *node = judge_node(judge, named->node);
	uint32_t ended =
		last_step(judge, DOES(VERB_STOP) | DOES(VERB_CRASH) | DOES(VERB_RESTART), named->node, NOBODY);

	if (ended != NOBODY && ended > since) {
		tell(why, "%s lost its daemon in ", named->name);
		tell_step(judge, why, ended, named->node);
		return true;
	}
	if (judge_client(judge, client)->boot && (!node->up || judge_client(judge, client)->boot != node->boot)) {
		tell(why, "%s lost its daemon, which exited on its own,", named->name);
		return true;
	}
	return false;
}

static void tell_untracked(const struct judge *judge, uint32_t client, uint32_t tracked, char why[WHY_MAX])
{
	const struct scenario_client *named = &judge->scenario->clients[client];
	bool once = judge->scenario->steps[tracked].request.flags == VQ_TRACK_CURRENT;
	uint32_t ended = last_step(judge, DOES(VERB_TRACKSTOP) | DOES(VERB_FINALIZE), NOBODY, client);

	if (ended != NOBODY && ended > tracked) {
		tell(why, "%s stopped tracking in ", named->name);
		tell_step(judge, why, ended, NOBODY);
	} else if (tell_lost(judge, client, tracked, why)) {
		tell(why, " and did not track again");
	} else if (once && tracked != judge->check->step) {
		tell(why, "%s tracks with CURRENT only, so it got a single snapshot, in ", named->name);
		tell_step(judge, why, tracked, NOBODY);
	} else if (named->in_callback == VERB_TRACKSTOP || named->in_callback == VERB_FINALIZE) {
		tell(why, "%s stops tracking in its first callback (in_callback: %s)", named->name,
		     verb_name(named->in_callback));
	} else {
		char silent[WHY_MAX] = "";

		why_silent(judge, named->node, silent);
		tell(why, "%s got no OK from trackstart in ", named->name);
		tell_step(judge, why, tracked, NOBODY);
		tell(why, "%s%s", *silent ? ": " : "", silent);
	}
}

static bool tell_waiting(const struct judge *judge, uint32_t client, char why[WHY_MAX])
{
	const struct scenario_client *named = &judge->scenario->clients[client];
	const struct seen_client *seen = judge_client(judge, client);
	uint32_t waiting = seen->queued - seen->taken;

	if (!waiting)
		return false;
	tell(why, "%u %s for %s, which ", waiting,
	     waiting == 1 ? "notification is queued" : "notifications are queued", named->name);
	if (named->manual)
		tell(why, "dispatches only in a dispatch step (dispatch: manual)");
	else if (named->slow_ns)
		tell(why, "has not read yet (slow)");
	else
		tell(why, "has not dispatched");
	return true;
}

/* It tracks, and yet. */
static void tell_tracking(const struct judge *judge, const struct callback_stream *stream, uint32_t client,
			  uint32_t kind, uint32_t tracked, char why[WHY_MAX])
{
	const struct scenario_client *named = &judge->scenario->clients[client];
	uint32_t flags = judge->scenario->steps[tracked].request.flags;
	bool just_now = tracked == judge->check->step;

	if (tell_waiting(judge, client, why))
		return;
	why_silent(judge, named->node, why);
	if (*why || tell_sync(judge, named->node, why))
		return;
	if (just_now && !(flags & (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES)))
		tell(why, "%s tracks with CHANGES_ONLY, so it gets no callback until the next change", named->name);
	else if (!just_now && kind < VQ_EXPECTED_VOTES && stream->rings == judge_node(judge, named->node)->rings)
		tell(why, "node " NODE_ID " has formed no ring since this step began", judge_id(judge, named->node));
}

void why_no_connection(const struct judge *judge, uint32_t client, char why[WHY_MAX])
{
	const char *name = judge->scenario->clients[client].name;
	uint32_t tracked = last_step(judge, DOES(VERB_TRACKSTART), NOBODY, client);
	uint32_t closed = last_step(judge, DOES(VERB_KILL) | DOES(VERB_FINALIZE), NOBODY, client);
	uint32_t node = judge->scenario->clients[client].node;
	uint32_t ended = last_step(judge, DOES(VERB_STOP) | DOES(VERB_CRASH) | DOES(VERB_RESTART), node, NOBODY);

	if (tracked == NOBODY) {
		tell(why, "%s has not called trackstart yet", name);
	} else if (closed != NOBODY && closed > tracked) {
		tell(why, "%s lost its connection in ", name);
		tell_step(judge, why, closed, NOBODY);
	} else if (ended != NOBODY && ended > tracked) {
		tell(why, "%s lost its connection in ", name);
		tell_step(judge, why, ended, node);
	} else {
		tell(why, "%s has had no tracking connection since ", name);
		tell_step(judge, why, tracked, NOBODY);
	}
}

void why_no_callback(const struct judge *judge, const struct callbacks_expected *expected,
		     const struct callback_stream *stream, char why[WHY_MAX])
{
	static const char *const names[] = {[VQ_NODELIST] = "nodelist",
					    [VQ_QUORUM] = "quorum",
					    [VQ_EXPECTED_VOTES] = "expected_votes",
					    [VQ_EXTRA_INFO] = "extra_info"};
	uint32_t client = expected->client, kind = expected->patterns[stream->matched].kind;
	const struct scenario_client *named = &judge->scenario->clients[client];
	uint32_t tracked = last_step(judge, DOES(VERB_TRACKSTART), NOBODY, client);
	uint32_t killed = last_step(judge, DOES(VERB_KILL), NOBODY, client);

	if (!(named->callbacks & 1u << kind)) {
		tell(why, "%s has no %s callback", named->name, names[kind]);
	} else if (!expected->subsequence && stream->came >= expected->count) {
		return; /* something else came for it */
	} else if (killed != NOBODY && (tracked == NOBODY || killed > tracked)) {
		tell(why, "%s was killed in ", named->name);
		tell_step(judge, why, killed, NOBODY);
	} else if (tracked == NOBODY) {
		tell(why, "%s has not called trackstart yet", named->name);
	} else if (!judge->check->sees_messages) {
		return; /* no twin knows what a real one does */
	} else if (twin_tracks(twins_look(judge, named->node), client)) {
		tell_tracking(judge, stream, client, kind, tracked, why);
	} else {
		tell_untracked(judge, client, tracked, why);
	}
}

void why_reply(const struct judge *judge, uint32_t client, int error, char why[WHY_MAX])
{
	const struct scenario_client *named = &judge->scenario->clients[client];
	uint32_t fault = last_step(judge, DOES(VERB_FAULT), NOBODY, client);
	uint32_t finalized = last_step(judge, DOES(VERB_FINALIZE), NOBODY, client);

	if (!error) {
		why_silent(judge, named->node, why);
		if (!*why)
			(void)tell_sync(judge, named->node, why);
		return;
	}
	if (error == VQ_OK)
		return;
	if (fault != NOBODY && fault + 1 == judge->check->step &&
	    judge->scenario->steps[fault].fault_error == error) {
		tell(why, "%s had this error injected in ", named->name);
		tell_step(judge, why, fault, NOBODY);
	} else if (error == VQ_ERR_BAD_HANDLE && finalized != NOBODY) {
		tell(why, "%s closed its handle in ", named->name);
		tell_step(judge, why, finalized, NOBODY);
	} else if (error == VQ_ERR_LIBRARY || error == VQ_ERR_TRY_AGAIN) {
		why_silent(judge, named->node, why);
		if (!*why)
			(void)tell_lost(judge, client, 0, why);
	}
}
