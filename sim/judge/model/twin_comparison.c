/*
 * Each node beside its twin. What a core is told the twin is told, too, just before it; what the twin
 * would do in return is due then, and held against what the core does. The first difference at a node is
 * told as a breach, and its twin rests until the node starts anew.
 */
#include "sim/judge/model/twin_comparison.h"

#include <string.h>

#include "sim/base/ensure.h"

#define NAMELESS 20u /* bytes of a message without a name */

struct beside { /* a node */
	uint8_t awake;
	uint8_t follows; /* it has differed from a real core, whose state it now copies */
	uint8_t timers;  /* that run for its core, 1 << enum vq_timer */
};

struct twins {
	uint32_t first_at;       /* bytes to the first twin */
	uint32_t node;           /* whose acts are due */
	uint32_t refusal;        /* enum vq_refusal, of the start that is under way */
	uint32_t next;           /* of what is due */
	uint32_t trackers_told;  /* of the act that is next */
	uint32_t told;           /* enum observation_kind: what the node was told last */
	uint32_t timers;         /* that run for its twin since then: a node's twin is far away in memory */
	struct vq_message heard; /* the last one without a name */
	unsigned char heard_bytes[NAMELESS];
	struct twin_acts due;
	struct beside beside[];
};

static struct twins *all(const struct judge *judge)
{
	return (struct twins *)(void *)((char *)judge->check + judge->check->twins_at);
}

struct twin *twin_beside(const struct judge *judge, uint32_t node)
{
	return (struct twin *)(void *)((char *)all(judge) + all(judge)->first_at) + node;
}

bool twins_agree(const struct judge *judge, uint32_t node)
{
	return all(judge)->beside[node].awake || all(judge)->beside[node].follows;
}

void twins_diverge(const struct judge *judge, uint32_t node)
{
	struct beside *beside = &all(judge)->beside[node];

	beside->follows |= beside->awake && judge->check->has_real_core;
	beside->awake = 0;
}

bool twins_follow(const struct judge *judge, uint32_t node)
{
	return all(judge)->beside[node].follows;
}

void twins_wake(const struct judge *judge, uint32_t node, bool awake)
{
	all(judge)->beside[node].awake = awake;
}

const struct twin *twins_look(const struct judge *judge, uint32_t node)
{
	return twin_beside(judge, node);
}

static size_t first_at(const struct scenario *scenario)
{
	return (sizeof(struct twins) + scenario->node_count * sizeof(struct beside) + 7) & ~(size_t)7;
}

size_t twins_size(const struct scenario *scenario)
{
	return first_at(scenario) + twin_bytes(scenario);
}

void twins_init(const struct judge *judge)
{
	all(judge)->first_at = (uint32_t)first_at(judge->scenario);
	twin_init(twin_beside(judge, 0), judge->scenario);
}

/* ---- differences ---- */

/* False: it was told before. Either way the twin has gone another way, and rests. */
static bool twin_differs(const struct judge *judge, struct verdict *verdict, enum rule_number rule)
{
	struct twins *twins = all(judge);

	twins_diverge(judge, twins->node);
	if (!judge_breach(judge, verdict, rule, twins->node, NOBODY))
		return false;
	if (judge->check->has_real_core) /* --known may accept it, but not a later violation of a flag rule */
		judge_allow_repeat(judge, verdict);
	verdict->check = CHECK_REFERENCE_MODEL;
	return true;
}

static void differ(const struct judge *judge, enum rule_number rule, uint32_t variant, const char *expected,
		   const char *came)
{
	struct verdict verdict;

	if (!twin_differs(judge, &verdict, rule))
		return;
	verdict.variant = variant;
	say_text(verdict.expected, expected);
	say_text(verdict.came, came);
	judge_tell(judge, &verdict);
}

/* The kind of an act and of its message, notification or notice, in 15 bits; 0: there is no act. */
static uint32_t variant_of_act(const struct twin_act *act)
{
	return act ? (1u + act->kind) << 8 | (uint8_t)act->number : 0;
}

/* ---- what is due ---- */

/* The end of a snapshot is one act for all nodes. trackers_told counts the nodes that are done. */
static bool next_extra(struct twins *twins, const struct twin *twin, const struct twin_act *due,
		       struct twin_act *told)
{
	while (twins->trackers_told < twin->known && !twin_extra_flag(twin, twin_list(twin)[twins->trackers_told]))
		twins->trackers_told++;
	if (twins->trackers_told == twin->known)
		return false;
	*told = twin_extra_act(twin, twin_list(twin)[twins->trackers_told], due->client, due->context);
	return true;
}

/* The act that must come next; NULL: none is due. What all trackers are told is told to one of them, in `told`. */
static const struct twin_act *next_due(const struct judge *judge, struct twins *twins, struct twin_act *told)
{
	for (; twins->next < twins->due.count; twins->next++, twins->trackers_told = 0) {
		const struct twin_act *due = &twins->due.all[twins->next];
		const struct twin *twin;

		if (due->kind == TWIN_TELLS && due->number == VQ_EXTRA_INFO && !due->about) {
			if (next_extra(twins, twin_beside(judge, twins->node), due, told))
				return told;
			continue;
		}
		if (due->kind != TWIN_TELLS || due->client != TWIN_NOBODY)
			return due;
		twin = twin_beside(judge, twins->node);
		if (twins->trackers_told == twin->tracker_count)
			continue;
		*told = *due;
		told->client = twin_trackers(twin)[twins->trackers_told].client;
		told->context = twin_trackers(twin)[twins->trackers_told].context;
		return told;
	}
	return NULL;
}

/* Whom the act that is next is for, if it tells something. */
static enum twins_audience audience(const struct twins *twins)
{
	if (twins->due.all[twins->next].client != TWIN_NOBODY)
		return TWINS_SNAPSHOT;
	return twins->trackers_told ? TWINS_REPEATED : TWINS_FIRST;
}

static inline void act_done(struct twins *twins)
{
	if (++twins->next == twins->due.count)
		twins->next = twins->due.count = 0;
}

static void tell_timers(const struct judge *judge, uint32_t runs, uint32_t due)
{
	uint32_t timer = (runs ^ due) & 1u << VQ_TIMER_DEVICE ? VQ_TIMER_DEVICE : VQ_TIMER_LAST_MAN_STANDING;
	char expected[512] = "", came[512] = "";

	say(expected, "%s %s", twins_say_timer(timer), due >> timer & 1 ? "runs" : "does not run");
	say(came, "%s %s", twins_say_timer(timer), runs >> timer & 1 ? "runs" : "does not run");
	differ(judge, twins_rule_of_timer(timer), 1 + 2 * timer + (runs >> timer & 1), expected, came);
}

/* Of an act that should have come, or of one that should not. */
static enum rule_number rule_of(const struct judge *judge, const struct twin_act *due, const struct twin_act *came)
{
	const struct twins *twins = all(judge);
	const struct twin *twin = twin_beside(judge, twins->node);

	if (due && due->kind == TWIN_PRIMARY && twins->told != OBSERVE_ACTIVATED)
		return (enum rule_number)twin->decided_by; /* quorate has changed, and not for it */
	return twins_rule(twin, due, came, audience(twins));
}

static void say_due(char text[512], const struct judge *judge, const struct twin_act *due)
{
	say(text, "node " NODE_ID " ", judge_id(judge, all(judge)->node));
	if (due)
		twins_say_act(text, judge, due);
	else
		say(text, "does nothing more");
	if (due && due->kind == TWIN_TELLS)
		twins_say_listed(text, twin_beside(judge, all(judge)->node), due);
}

static void tell_missing(const struct judge *judge, const struct twin_act *act)
{
	char expected[512] = "", came[512] = "";

	say_due(expected, judge, act);
	say_due(came, judge, NULL);
	differ(judge, rule_of(judge, act, NULL), variant_of_act(act) << 16, expected, came);
}

/* The node has answered what it was told last, and not with all that was due. */
static __attribute__((noinline)) void tell_rest(const struct judge *judge, const struct beside *beside)
{
	struct twins *twins = all(judge);
	const struct twin *twin = twin_beside(judge, twins->node);
	const struct twin_act *due;
	struct twin_act told;

	if (beside->awake && (due = next_due(judge, twins, &told)) != NULL)
		tell_missing(judge, due);
	else if (beside->awake && beside->timers != twin->timers)
		tell_timers(judge, beside->timers, twin->timers);
	twins->due.count = twins->next = twins->trackers_told = 0;
}

static inline void settle_twins(const struct judge *judge, const struct twins *twins)
{
	const struct beside *beside = &twins->beside[twins->node];

	if (twins->due.count || beside->timers != twins->timers)
		tell_rest(judge, beside);
}

/* ---- what the core does ---- */

/* Reads a message as the reference model takes it. */
static bool parse_message(const struct judge *judge, struct vq_message *message)
{
	const struct observation *seen = judge->seen;

	if (!vq_message_read_as(judge->scenario->version, message, seen->data, seen->size))
		return false;
	if (message->kind == VQ_MESSAGE_EXTRA_INFO)
		message->expected_votes =
			twin_digest_bytes((const char *)seen->data + VQ_MESSAGE_HEAD, message->votes);
	return true;
}

static struct twin_act seen_message(const struct judge *judge)
{
	enum twin_act_kind kind = judge->seen->kind == OBSERVE_CORE_UNSENT ? TWIN_CANNOT_SEND : TWIN_SENDS;
	struct vq_message message = {0};

	if (!parse_message(judge, &message))
		return (struct twin_act){.kind = TWIN_SENDS};
	return twin_message(&message, kind);
}

static struct twin_act seen_notification(const struct observation *seen)
{
	const struct vq_notification *notification = seen->notification;
	struct twin_act act = {
		.kind = TWIN_TELLS,
		.number = (uint16_t)notification->kind,
		.client = seen->client,
		.value = notification->kind == VQ_QUORUM ? notification->quorate : notification->expected_votes,
		.context = notification->context,
	};

	if (notification->kind == VQ_EXTRA_INFO) {
		const struct vq_extra_info info = vq_notification_extra_info(notification);

		act.about = info.nodeid;
		act.value = info.size;
		act.expected_votes = twin_digest_bytes(info.bytes, info.size);
	}
	return act;
}

static struct twin_act seen_answer(const struct observation *seen)
{
	return (struct twin_act){
		.kind = TWIN_ANSWERS,
		.number = (uint16_t)(seen->request ? seen->request->op : VQ_OP_QDEVICE_REGISTER),
		.client = seen->client,
		.value = seen->number == VQ_OK ? (uint32_t)seen->reply->error : (uint32_t)seen->number,
		.about = seen->request ? seen->request->nodeid : 0,
	};
}

static struct twin_act seen_act(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	uint32_t number = (uint32_t)seen->number;

	switch (seen->kind) {
	case OBSERVE_SENT:
	case OBSERVE_CORE_UNSENT:
		return seen_message(judge);
	case OBSERVE_QUEUED:
		return seen_notification(seen);
	case OBSERVE_PRIMARY:
		return (struct twin_act){.kind = TWIN_PRIMARY, .value = number};
	case OBSERVE_NOTICE:
		return (struct twin_act){.kind = TWIN_LOGS, .number = (uint16_t)number};
	case OBSERVE_STORED:
		return (struct twin_act){.kind = TWIN_STORES, .value = number};
	case OBSERVE_CORE_ANSWER:
		return seen_answer(seen);
	case OBSERVE_CORE_PROCESSED:
		return (struct twin_act){.kind = TWIN_PROCESSED};
	case OBSERVE_CORE_TIMER_START:
		return (struct twin_act){
			.kind = TWIN_STARTS_TIMER, .number = (uint16_t)number, .value = (uint32_t)seen->context};
	default:
		return (struct twin_act){.kind = TWIN_ABORTS};
	}
}

/* ---- what a notification lists ---- */

static bool is_listed(const struct vq_notification *notification, uint32_t at, uint32_t nodeid, uint32_t state)
{
	return at < notification->count && notification->entries[at].nodeid == nodeid &&
	       (notification->kind == VQ_NODELIST || notification->entries[at].state == state);
}

static bool lists_ring(const struct twin *twin, const struct vq_notification *notification)
{
	uint32_t at = 0;

	for (uint32_t i = 0; i < twin->record_count; i++) {
		if (twin_record(twin, i)->in_ring && !is_listed(notification, at++, twin_ids(twin)[i], 0))
			return false;
	}
	return at == notification->count && ring_equal(notification->ring, twin->ring);
}

static bool lists_known(const struct twin *twin, const struct vq_notification *notification)
{
	const uint16_t *list = twin_list(twin);
	uint32_t at = 0;

	for (; at < twin->known; at++) {
		if (!is_listed(notification, at, twin_ids(twin)[list[at]], twin_record(twin, list[at])->state))
			return false;
	}
	if (twin_own(twin)->flags & TWIN_DEVICE_REGISTERED &&
	    !is_listed(notification, at++, 0, twin_device_state(twin)))
		return false;
	return at == notification->count;
}

static void check_list(const struct judge *judge, const struct twin *twin, const struct twin_act *act)
{
	const struct vq_notification *notification = judge->seen->notification;
	bool right = notification->kind == VQ_NODELIST ? lists_ring(twin, notification)
		     : notification->kind == VQ_QUORUM
			     ? lists_known(twin, notification)
			     : notification->kind == VQ_EXTRA_INFO || notification->count == 0;
	struct verdict verdict;

	if (right || !twin_differs(judge, &verdict, twins_rule_of_list(twin, notification)))
		return;
	twins_say_listed(verdict.expected, twin, act);
	say_notification(verdict.came, judge, judge->seen->client, notification);
	judge_tell(judge, &verdict);
}

/* ---- both beside each other ---- */

static void check_info(const struct judge *judge, const struct twin *twin, uint32_t of, const struct vq_info *came)
{
	struct verdict verdict;
	struct vq_info info;

	twin_info(twin, of, &info);
	if (memcmp(&info, came, offsetof(struct vq_info, qdevice_name) + VQ_NAME_MAX) == 0 ||
	    !twin_differs(judge, &verdict, twins_rule_of_info(twin, &info, came)))
		return;
	twins_say_info(verdict.expected, &info);
	twins_say_info(verdict.came, came);
	judge_tell(judge, &verdict);
}

static void check_extra(const struct judge *judge, const struct twin *twin)
{
	const struct vq_request *request = judge->seen->request;
	const struct vq_extra_info *came = ((const struct vq_extra_request *)(const void *)request)->info;
	const struct twin_extra due = twin_extra_of(twin, request->nodeid);
	char brief[EXTRA_INFO_BRIEF];

	if (due.size != came->size || due.digest != twin_digest_bytes(came->bytes, came->size))
		differ(judge, RULE_EXTRA_INFO, 0, "the extra information that the node has received last",
		       extra_info_brief(*came, brief));
}

/* due: NULL: nothing is. */
static void tell_act(const struct judge *judge, const struct twin_act *due, struct twin_act came)
{
	enum rule_number rule = rule_of(judge, due, &came);
	char expected[512] = "", got[512] = "";

	say_due(expected, judge, due);
	say(got, "node " NODE_ID " ", judge_id(judge, all(judge)->node));
	twins_say_act(got, judge, &came);
	if (came.kind == TWIN_TELLS)
		say_notification(got, judge, judge->seen->client, judge->seen->notification);
	differ(judge, rule, variant_of_act(due) << 16 | variant_of_act(&came), expected, got);
}

/* Field by field: a structure that was just written is in no hurry to be read as a whole. */
static inline bool is_same_act(struct twin_act a, const struct twin_act *b)
{
	return a.kind == b->kind && a.number == b->number && a.value == b->value && a.client == b->client &&
	       a.about == b->about && a.expected_votes == b->expected_votes && a.flags == b->flags &&
	       a.context == b->context;
}

/* A tracker is told what is due: the same nodes must be listed, too. */
static void agree_on_news(const struct judge *judge, struct twins *twins, const struct twin_act *due)
{
	enum twins_audience who = audience(twins);

	twins_exercise_news(judge, due, who);
	if (who == TWINS_SNAPSHOT && due->number != VQ_EXTRA_INFO)
		act_done(twins);
	else
		twins->trackers_told++;
	check_list(judge, twin_beside(judge, twins->node), due);
}

/* The node does something: it must be what is due. */
static __attribute__((noinline)) void compare_with_twin(const struct judge *judge, struct twins *twins)
{
	struct twin_act came, told;
	const struct twin_act *due;

	if (!twins->beside[judge->seen->node].awake)
		return;
	came = seen_act(judge);
	due = next_due(judge, twins, &told);
	if (!due || !is_same_act(came, due)) {
		tell_act(judge, due, came);
		return;
	}
	if (came.kind == TWIN_TELLS) {
		agree_on_news(judge, twins, due);
		return;
	}
	act_done(twins);
	twins_exercise(judge, twin_beside(judge, twins->node), due);
	if (came.kind == TWIN_ANSWERS && came.number == VQ_OP_GETINFO && came.value == VQ_OK)
		check_info(judge, twin_beside(judge, twins->node), judge->seen->request->nodeid,
			   &judge->seen->reply->info);
	if (came.kind == TWIN_ANSWERS && came.number == VQ_OP_GET_EXTRA_INFO && came.value == VQ_OK)
		check_extra(judge, twin_beside(judge, twins->node));
}

/* An abort that is not due is reported once, when the node goes down, with its place. */
static void compare_abort(const struct judge *judge, struct twins *twins)
{
	struct twin_act told;
	const struct twin_act *due = twins->node == judge->seen->node ? next_due(judge, twins, &told) : NULL;

	judge->check->aborted_while_quorate = strncmp(judge->seen->text, "quorate", strlen("quorate")) == 0;
	if (due && due->kind == TWIN_ABORTS)
		compare_with_twin(judge, twins);
	else
		twins->beside[judge->seen->node].awake = 0;
}

/* ---- what both are told ---- */

static void start_twin(const struct judge *judge, struct twin *twin)
{
	struct twins *twins = all(judge);

	twins->beside[twins->node] = (struct beside){.awake = 1};
	twins->refusal = twin_start(twin, &twins->due, judge->seen->config, (uint32_t)judge->seen->number);
}

/* What an administrator has changed explains much of what comes later. */
static void ask_twin(const struct judge *judge, struct twin *twin, struct twin_acts *acts)
{
	const struct vq_request *request = judge->seen->request;
	uint32_t expected_votes = twin_own(twin)->expected_votes, error;

	twin_request(twin, acts, judge->seen->client, request, judge->seen->number);
	if (request->op != VQ_OP_SETEXPECTED && request->op != VQ_OP_SETVOTES)
		return;
	error = acts->all[acts->count - 1].value;
	if (error != VQ_OK && error != VQ_ERR_NO_RESOURCES)
		return;
	judge->check->administered = judge->check->vote_history.has_changed = 1;
	judge->check->has_set_votes |= request->op == VQ_OP_SETVOTES;
	/* What a full queue has kept from the others is set on one side only. */
	judge->check->lowered |=
		request->op == VQ_OP_SETEXPECTED ? request->votes < expected_votes : error == VQ_ERR_NO_RESOURCES;
}

void twins_reload(const struct judge *judge, struct twin *twin, struct twin_acts *acts)
{
	const uint32_t expected_votes = twin_own(twin)->expected_votes, votes = twin_own(twin)->votes;
	struct vote_history *history = &judge->check->vote_history;
	const struct seen_file file = judge_file(judge->seen->config, twin->nodeid);
	const bool lowers = file.expected_votes && file.expected_votes < expected_votes;

	twin_reload(twin, acts, judge->seen->config);
	/* If votequorum refuses the new votes, the files no longer say what a majority is. */
	judge->check->administered |= twin_own(twin)->expected_votes != expected_votes ||
				      (file.expected_votes && twin_own(twin)->votes != file.votes);
	judge->check->lowered |= lowers;
	history->has_changed |= lowers || twin_own(twin)->expected_votes != expected_votes;
	history->reload_gave_votes |= twin_own(twin)->votes > votes;
	history->reload_took_votes |= twin_own(twin)->votes < votes;
}

static void reload_twin(const struct judge *judge, struct twin *twin, struct twin_acts *acts)
{
	uint32_t votes = twin_own(twin)->votes;

	twins_reload(judge, twin, acts);
	judge->check->administered |= twin_own(twin)->votes != votes;
}

static void tell_difference(const struct judge *judge, struct twin *twin)
{
	const struct observation *seen = judge->seen;
	struct twins *twins = all(judge);

	switch (seen->kind) {
	case OBSERVE_RING:
		twin_ring(twin, &twins->due, seen->ring, seen->nodes, seen->count);
		break;
	case OBSERVE_ACTIVATED:
		twin_activate(twin, &twins->due);
		break;
	case OBSERVE_TIMER:
		twins->beside[seen->node].timers &= (uint8_t) ~(1u << seen->number);
		twin_timer(twin, &twins->due, (enum vq_timer)seen->number);
		break;
	case OBSERVE_CORE_TURN:
		twin_turn(twin, &twins->due);
		break;
	case OBSERVE_CORE_LEAVE:
		twin_leave(twin, &twins->due);
		break;
	case OBSERVE_CORE_RELOAD:
		reload_twin(judge, twin, &twins->due);
		break;
	case OBSERVE_CORE_CANCEL_WFA:
		twin_cancel_wait_for_all(twin, &twins->due);
		break;
	case OBSERVE_CORE_CLOSE:
		twin_close(twin, seen->client);
		break;
	case OBSERVE_CORE_REQUEST:
		ask_twin(judge, twin, &twins->due);
		break;
	default:
		break;
	}
}

/* Another message than the last one. False: no vq sends such bytes. */
static __attribute__((noinline)) bool read_message(const struct judge *judge, struct twins *twins)
{
	const struct observation *seen = judge->seen;

	memset(twins->heard_bytes, 0, NAMELESS);
	if (!parse_message(judge, &twins->heard))
		return false;
	if (seen->size == NAMELESS)
		memcpy(twins->heard_bytes, seen->data, NAMELESS);
	return true;
}

/* Each member hears the same message, so it is read once; but one with a name is where its bytes are. */
static void hear_message(const struct judge *judge, struct twins *twins, struct twin *twin)
{
	const struct observation *seen = judge->seen;
	bool is_same = seen->size == NAMELESS && memcmp(seen->data, twins->heard_bytes, NAMELESS) == 0;

	if (is_same || read_message(judge, twins))
		twin_deliver(twin, &twins->due, (uint32_t)seen->number, &twins->heard);
	if (!is_same)
		twins->heard.name = twins->heard.new_name = NULL;
}

/* Of the node whose core is told something. */
static inline struct twin *next_twin(const struct judge *judge, struct twins *twins)
{
	settle_twins(judge, twins);
	twins->node = judge->seen->node;
	twins->told = judge->seen->kind;
	return twin_beside(judge, judge->seen->node);
}

/* The invariants' hazards depend on these. */
static bool is_administrative(const struct observation *seen)
{
	return seen->kind == OBSERVE_CORE_RELOAD ||
	       (seen->kind == OBSERVE_CORE_REQUEST &&
		(seen->request->op == VQ_OP_SETEXPECTED || seen->request->op == VQ_OP_SETVOTES));
}

/* What a node's core is told, or is about to be. */
static __attribute__((noinline)) void tell_twin(const struct judge *judge, struct twins *twins)
{
	const struct observation *seen = judge->seen;
	struct twin *twin = next_twin(judge, twins);

	if (seen->kind == OBSERVE_CORE_START)
		start_twin(judge, twin);
	else if (twins->beside[seen->node].awake || (twins->beside[seen->node].follows && is_administrative(seen)))
		tell_difference(judge, twin);
	twins->timers = twin->timers;
}

/* The same of a message, which is told most. */
static __attribute__((noinline)) void deliver_to_twin(const struct judge *judge, struct twins *twins)
{
	const struct observation *seen = judge->seen;
	struct twin *twin = next_twin(judge, twins);

	if (twins->beside[seen->node].awake)
		hear_message(judge, twins, twin);
	twins->timers = twin->timers;
}

static void note_timer(const struct judge *judge, struct twins *twins)
{
	struct beside *beside = &twins->beside[judge->seen->node];
	uint8_t bit = (uint8_t)(1u << judge->seen->number);

	if (judge->seen->kind == OBSERVE_CORE_TIMER_START)
		beside->timers |= bit;
	else
		beside->timers &= (uint8_t)~bit;
}

/* Does the node start where its twin does not, or the other way round, or for another reason? */
static void tell_start(const struct judge *judge, uint32_t refusal)
{
	const struct twins *twins = all(judge);
	char expected[512] = "", came[512] = "";

	say_text(expected, twins->refusal ? vq_refusal_message((enum vq_refusal)twins->refusal) : "it starts");
	say_text(came, refusal ? judge->seen->text : "it starts");
	differ(judge, RULE_CONFIGURATION, (uint32_t)twins->refusal << 8 | refusal, expected, came);
}

static void check_start(const struct judge *judge, const struct twins *twins)
{
	uint32_t refusal = judge->seen->kind == OBSERVE_NODE_UP ? VQ_ACCEPTED : (uint32_t)judge->seen->number;

	if (judge->seen->kind == OBSERVE_NODE_REFUSED && !refusal) /* for a reason that the model does not know */
		refusal = VQ_REFUSAL_COUNT;
	judge_exercise(judge, RULE_CONFIGURATION);
	if (twins->beside[judge->seen->node].awake && twins->refusal != refusal)
		tell_start(judge, refusal);
}

static __attribute__((noinline)) void end_or_start(const struct judge *judge, struct twins *twins)
{
	if (judge->seen->kind != OBSERVE_NODE_DOWN)
		check_start(judge, twins);
	settle_twins(judge, twins);
	if (judge->seen->kind != OBSERVE_NODE_UP)
		twins->beside[judge->seen->node].awake = 0;
}

void twins_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct twins *twins = all(judge);

	if (seen->kind == OBSERVE_DELIVERED) {
		deliver_to_twin(judge, twins);
		return;
	}
	if (!judge->check->sees_messages) {
		real_model_observe(judge);
		return;
	}
	switch (seen->kind) {
	case OBSERVE_CORE_START:
	case OBSERVE_RING:
	case OBSERVE_ACTIVATED:
	case OBSERVE_TIMER:
	case OBSERVE_CORE_TURN:
	case OBSERVE_CORE_LEAVE:
	case OBSERVE_CORE_RELOAD:
	case OBSERVE_CORE_FAILED_RELOAD:
	case OBSERVE_CORE_CANCEL_WFA:
	case OBSERVE_CORE_CLOSE:
	case OBSERVE_CORE_REQUEST:
		tell_twin(judge, twins);
		break;
	case OBSERVE_CORE_TIMER_CANCEL:
		note_timer(judge, twins);
		break;
	case OBSERVE_QUEUED:
		if (!is_of_libquorum(judge, seen->client)) /* else no core has told it */
			compare_with_twin(judge, twins);
		break;
	case OBSERVE_SENT:
		if (seen->number != 1) /* else a step says so, and no core */
			compare_with_twin(judge, twins);
		break;
	case OBSERVE_CORE_TIMER_START:
		note_timer(judge, twins);
		/* fallthrough */
	case OBSERVE_PRIMARY:
	case OBSERVE_NOTICE:
	case OBSERVE_STORED:
	case OBSERVE_CORE_ANSWER:
	case OBSERVE_CORE_UNSENT:
	case OBSERVE_CORE_PROCESSED:
		compare_with_twin(judge, twins);
		break;
	case OBSERVE_CORE_ABORT:
		compare_abort(judge, twins);
		break;
	case OBSERVE_NODE_UP:
	case OBSERVE_NODE_REFUSED:
	case OBSERVE_NODE_DOWN:
		end_or_start(judge, twins);
		break;
	case OBSERVE_STEP_END:
		settle_twins(judge, twins);
		break;
	default:
		break;
	}
}

void twins_ask(const struct judge *judge, uint32_t node, uint32_t of)
{
	const struct twin *twin = twin_beside(judge, node);
	uint32_t nodeid = judge->scenario->nodes[of].nodeid;
	struct vq_info info;
	int error;

	if (!all(judge)->beside[node].awake || !twin_record(twin, of)->state)
		return;
	all(judge)->node = node;
	error = judge->view->getinfo(judge->view->world, node, nodeid, &info);
	judge_exercise(judge, RULE_GETINFO);
	judge_exercise(judge, RULE_I4);
	judge_exercise(judge, RULE_I6);
	if (error == VQ_OK)
		check_info(judge, twin, nodeid, &info);
	else
		differ(judge, RULE_GETINFO, variant_of_errors(VQ_OK, error), "getinfo succeeds for a known node",
		       say_error(error));
}
