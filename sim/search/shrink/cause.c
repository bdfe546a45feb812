/*
 * One more run, watched up to the end of the step that the expectation belongs to.
 *
 * Not everything that happened counts, or nothing could be left out: of calls only those
 * that the answer hangs on, of votes only what the node counts with.
 */
#include "sim/search/shrink/cause.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/expect_keys.h"

#define CALL(verb) (1u << ((verb)-VERB_INITIALIZE))
#define CALLS_OF_TRACKERS (CALL(VERB_TRACKSTART) | CALL(VERB_TRACKSTOP))
#define CALLS_OF_DEVICES                                                                           \
	(CALL(VERB_QDEVICE_REGISTER) | CALL(VERB_QDEVICE_UNREGISTER) | CALL(VERB_QDEVICE_UPDATE) | \
	 CALL(VERB_QDEVICE_POLL) | CALL(VERB_QDEVICE_MASTER_WINS))
#define LOST_ITS_DAEMON (1u << 30)
#define DIED (1u << 31)

#define VOTE_FIELDS                                                                             \
	(1u << INFO_NODE_VOTES | 1u << INFO_NODE_EXPECTED_VOTES | 1u << INFO_HIGHEST_EXPECTED | \
	 1u << INFO_TOTAL_VOTES | 1u << INFO_QUORUM | 1u << INFO_FLAGS | 1u << INFO_QDEVICE_VOTES)
#define KEYS_THAT_WITHHOLD VQ_KEY_WAIT_FOR_ALL /* quorum */
#define KEYS_THAT_GRANT                                                                                 \
	(VQ_KEY_EXPECTED_VOTES | VQ_KEY_TWO_NODE | VQ_KEY_AUTO_TIE_BREAKER | VQ_KEY_LAST_MAN_STANDING | \
	 VQ_KEY_ALLOW_DOWNSCALE | VQ_KEY_DEVICE_MODEL)
#define DEVICE_FLAGS (VQ_INFO_QDEVICE_REGISTERED | VQ_INFO_QDEVICE_ALIVE | VQ_INFO_QDEVICE_CAST_VOTE)

enum fate_how { FATE_NEVER_STARTED, FATE_RUNS, FATE_PAUSED, FATE_STOPPED, FATE_CRASHED, FATE_ABORTED, FATE_REFUSED };

/* ---- identity ---- */

static bool is_told(const void *ctx, const struct search_finding *found)
{
	const struct cause *wanted = ctx;

	return findings_match(found, &wanted->found, SAME_CAUSE | (wanted->person ? BY_VALUES : 0));
}

bool cause_told(const struct scenario *scenario, struct choice choice, uint64_t seed, const struct cause *wanted,
		struct search_finding *found)
{
	return find_first(scenario, choice, seed, is_told, wanted, found);
}

/* ---- what became of whom ---- */

struct cause_watch {
	const struct scenario *scenario;
	struct cause *cause;
	uint32_t *calls; /* by client */
	bool over;
};

static void take_reply(struct cause_watch *watch, const struct observation *seen)
{
	if (seen->automatic || seen->number != VQ_OK || !verb_is_call(seen->verb))
		return;
	watch->calls[seen->client] |= CALL(seen->verb);
	watch->cause->fates[seen->node].devices |= CALL(seen->verb) & CALLS_OF_DEVICES;
}

static void take_down(struct cause_watch *watch, const struct observation *seen)
{
	static const uint8_t fates[] = {
		[DOWN_STOP] = FATE_STOPPED, [DOWN_CRASH] = FATE_CRASHED, [DOWN_ABORT] = FATE_ABORTED};

	watch->cause->fates[seen->node].how = fates[seen->number];
	for (uint32_t i = 0; i < watch->scenario->client_count; i++)
		if (watch->scenario->clients[i].node == seen->node && watch->calls[i])
			watch->calls[i] |= LOST_ITS_DAEMON;
}

static bool about_votes(const struct expectation *expect)
{
	uint32_t fields = expect->reply.info.given;

	for (uint32_t i = 0; i < expect->info_count; i++)
		fields |= expect->info[i].given;
	return expect_total(expect, COMPARES_QUORUM) || fields & VOTE_FIELDS;
}

static uint32_t votes_configured(const struct vq_config *config)
{
	uint32_t votes = 0;

	for (uint32_t i = 0; config && i < config->node_count; i++)
		votes += config->nodes[i].votes;
	return votes;
}

/* Of all its files. */
static uint32_t keys_given(const struct scenario *scenario, uint32_t node)
{
	uint32_t keys = scenario->nodes[node].config ? scenario->nodes[node].config->given : 0;

	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if (step->verb == VERB_RELOAD && step->configs[node])
			keys |= step->configs[node]->given;
	}
	return keys;
}

/* What the votes are that a node counts with. Who has been up before matters to one that has them and waits for all. */
static void take_votes(struct cause_watch *watch, const struct world_view *view, uint32_t node)
{
	uint32_t *votes = watch->cause->votes;
	struct vq_info info;
	int error = view->getinfo(view->world, node, 0, &info);

	votes[0] = votes_configured(watch->scenario->nodes[node].config);
	for (uint32_t i = 0; i < watch->scenario->node_count; i++)
		if (error != VQ_OK || info.total_votes < info.quorum || info.flags & VQ_INFO_QUORATE)
			watch->cause->fates[i].starts = 0;
	if (error != VQ_OK)
		return;
	if (watch->scenario->steps[watch->cause->found.verdict.step].expect.quorate_count)
		watch->cause->keys = keys_given(watch->scenario, node) &
				     (info.flags & VQ_INFO_QUORATE ? KEYS_THAT_WITHHOLD : KEYS_THAT_GRANT);
	votes[1] = info.node_expected_votes;
	votes[2] = info.highest_expected;
	votes[3] = info.flags & DEVICE_FLAGS;
}

static void take_cluster(struct cause_watch *watch, uint32_t node)
{
	watch->cause->cluster = watch->scenario->node_count;
	watch->cause->keys = keys_given(watch->scenario, node);
	for (uint32_t i = 0; i < watch->scenario->step_count; i++)
		watch->cause->waited_ns += watch->scenario->steps[i].wait_ns;
}

/* The calls that an answer hangs on. */
static uint32_t calls_that_count(const struct step *step)
{
	uint32_t counted = LOST_ITS_DAEMON | DIED | CALL(VERB_FINALIZE);

	if (step->expect.callbacks_count || step->verb == VERB_DISPATCH || step->verb == VERB_TRACKSTART ||
	    step->verb == VERB_TRACKSTOP)
		counted |= CALLS_OF_TRACKERS;
	if (step->verb == VERB_CONTEXT_GET)
		counted |= CALL(VERB_CONTEXT_SET);
	return counted;
}

/* It has lost its daemon, or does not track: then it is told nothing, whatever the others do. */
static bool is_cut_off(const struct step *step, uint32_t calls)
{
	return calls & (LOST_ITS_DAEMON | DIED | CALL(VERB_FINALIZE)) ||
	       (step->expect.callbacks_count && (calls & CALLS_OF_TRACKERS) != CALL(VERB_TRACKSTART));
}

static bool asks_a_device(const struct step *step)
{
	return step->expect.reply.at.line && step->verb >= VERB_QDEVICE_REGISTER &&
	       step->verb <= VERB_QDEVICE_MASTER_WINS;
}

static void take_fate(struct cause_watch *watch, const struct world_view *view, uint32_t number, uint32_t node)
{
	const struct step *step = &watch->scenario->steps[watch->cause->found.verdict.step];
	struct fate *fate = &watch->cause->fates[number];
	struct vq_info info;

	if (number != node && step->expect.refused_count) { /* a file is refused by itself */
		*fate = (struct fate){.nodeid = fate->nodeid};
		return;
	}
	if (!is_cut_off(step, watch->cause->calls)) {
		fate->quorate = view->getinfo(view->world, number, 0, &info) == VQ_OK && info.flags & VQ_INFO_QUORATE;
		fate->with_it = view->getinfo(view->world, node, fate->nodeid, &info) == VQ_OK &&
				info.node_state == VQ_STATE_MEMBER;
	}
	if (about_votes(&step->expect))
		return;
	fate->starts = 0;
	if (number != node || !asks_a_device(step))
		fate->devices = 0;
}

static void take_end(struct cause_watch *watch, const struct world_view *view)
{
	const struct verdict *verdict = &watch->cause->found.verdict;
	const struct step *step = &watch->scenario->steps[verdict->step];
	const struct expectation *expect = &step->expect;
	uint32_t node = verdict->node < watch->scenario->node_count ? verdict->node : 0;

	if (verdict->client < watch->scenario->client_count)
		watch->cause->calls = watch->calls[verdict->client] & calls_that_count(step);
	for (uint32_t i = 0; i < watch->scenario->node_count; i++)
		take_fate(watch, view, i, node);
	if (about_votes(expect))
		take_votes(watch, view, node);
	if (expect_total(expect, ABOUT_DAEMON) || (expect->callbacks_count && !is_cut_off(step, watch->cause->calls)))
		take_cluster(watch, node);
	watch->over = true;
}

static void observe_cause(void *ctx, const struct world_view *view, const struct observation *seen)
{
	struct cause_watch *watch = ctx;
	struct fate *fates = watch->cause->fates;

	if (watch->over)
		return;
	switch (seen->kind) {
	case OBSERVE_NODE_UP:
		fates[seen->node].starts = fates[seen->node].starts ? 2 : 1;
		/* fallthrough */
	case OBSERVE_NODE_RESUMED:
		fates[seen->node].how = FATE_RUNS;
		break;
	case OBSERVE_NODE_PAUSED:
		fates[seen->node].how = FATE_PAUSED;
		break;
	case OBSERVE_NODE_REFUSED:
		fates[seen->node].how = FATE_REFUSED;
		break;
	case OBSERVE_NODE_DOWN:
		take_down(watch, seen);
		break;
	case OBSERVE_RING:
		watch->cause->moved |= seen->node == watch->cause->found.verdict.node &&
				       seen->step == watch->cause->found.verdict.step;
		break;
	case OBSERVE_REPLY:
		take_reply(watch, seen);
		break;
	case OBSERVE_CLIENT_DIED:
		watch->calls[seen->client] |= DIED;
		break;
	case OBSERVE_STEP_END:
		if (seen->step == watch->cause->found.verdict.step)
			take_end(watch, view);
		break;
	default:
		break;
	}
}

void cause_read(const struct scenario *scenario, struct choice choice, uint64_t seed,
		const struct search_finding *found, bool person, struct cause *cause)
{
	struct cause_watch watch = {.scenario = scenario, .cause = cause};
	struct stage stage = {0};

	memset(cause, 0, sizeof *cause);
	cause->found = *found;
	cause->person = person && (found->kind == FINDING_EXPECTATION || found->kind == FINDING_NO_QUORUM);
	if (!cause->person)
		return;
	cause->node_count = scenario->node_count;
	for (uint32_t i = 0; i < scenario->node_count; i++)
		cause->fates[i].nodeid = scenario->nodes[i].nodeid;
	watch.calls = allocate(scenario->client_count, sizeof *watch.calls);
	stage_open(&stage,
		   &(struct stage_plan){.scenario = scenario,
					.choice = choice,
					.seed = seed,
					.observers = &(struct observer){.ctx = &watch, .observe = observe_cause},
					.observer_count = 1});
	while (!watch.over && stage_advance(&stage))
		;
	stage_close(&stage);
	free(watch.calls);
}

/* Nodes that are left keep their order; those that are numbered anew are all there. */
static const struct fate *fate_before(const struct cause *cause, const struct cause *left, uint32_t node)
{
	if (left->node_count == cause->node_count)
		return &cause->fates[node];
	for (uint32_t i = 0; i < cause->node_count; i++)
		if (cause->fates[i].nodeid == left->fates[node].nodeid)
			return &cause->fates[i];
	return NULL;
}

bool cause_same_way(const struct cause *cause, const struct cause *left)
{
	if (!cause->person)
		return true;
	for (uint32_t i = 0; i < left->node_count; i++) {
		const struct fate *before = fate_before(cause, left, i), *now = &left->fates[i];

		if (!before || before->how != now->how || before->with_it != now->with_it ||
		    before->quorate != now->quorate || before->starts != now->starts ||
		    before->devices != now->devices)
			return false;
	}
	return cause->moved == left->moved && cause->calls == left->calls && cause->keys == left->keys &&
	       cause->cluster == left->cluster && cause->waited_ns == left->waited_ns &&
	       memcmp(cause->votes, left->votes, sizeof cause->votes) == 0;
}
