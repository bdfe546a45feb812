/*
 * Real runs, of which the judge is told one thing that is not so: it must tell exactly the rule that this
 * breaks. Of the same run as it was it tells nothing.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/judge/rules.h"
#include "sim/stage/play.h"

enum spoil {
	DROPPED,
	TWICE,
	NUMBER,       /* of the observation becomes value */
	COUNT,        /* likewise */
	CONTEXT,      /* likewise */
	ERROR,        /* of a reply */
	TOLD_KIND,    /* of a notification */
	TOLD_CONTEXT, /* likewise, and so on */
	TOLD_VALUE,   /* quorate or expected votes */
	TOLD_RING,
	TOLD_LESS,   /* the last node is not listed */
	TOLD_STATE,  /* of the first node */
	TOLD_ORDER,  /* the first two change places */
	TOLD_DEVICE, /* one more node, 0 */
	RING,        /* its sequence */
	MESSAGE,     /* one byte of it */
	BECOMES,     /* another kind of observation */
};

struct lie {
	const char *text;
	enum observation_kind kind;
	uint32_t nth; /* such observation of node 1, from 1 */
	enum spoil spoil;
	uint64_t value;
	enum rule_number rule;
};

struct liar {
	const struct lie *lie; /* NULL: tells the truth */
	struct judge judge;
	uint32_t seen, breaches, first;
	bool lied;
};

static void keep(void *ctx, const struct verdict *verdict)
{
	struct liar *liar = ctx;

	if (verdict->kind != VERDICT_BREACH)
		return;
	if (!liar->breaches++)
		liar->first = verdict->rule;
}

static void tell(struct liar *liar, const struct world_view *view, const struct observation *observation)
{
	struct observer judge = check_observe(&liar->judge);

	judge.observe(judge.ctx, view, observation);
}

static void spoil_notification(const struct lie *lie, struct vq_notification *told, struct vq_entry entries[9])
{
	struct vq_entry first;

	if (told->count)
		memcpy(entries, told->entries, told->count * sizeof *entries);
	told->entries = entries;
	first = entries[0];
	switch (lie->spoil) {
	case TOLD_KIND:
		told->kind = (uint32_t)lie->value;
		break;
	case TOLD_CONTEXT:
		told->context = lie->value;
		break;
	case TOLD_VALUE:
		told->quorate = told->expected_votes = (uint32_t)lie->value;
		break;
	case TOLD_RING:
		told->ring.seq = lie->value;
		break;
	case TOLD_LESS:
		told->count--;
		break;
	case TOLD_STATE:
		entries[0].state = (uint32_t)lie->value;
		break;
	case TOLD_ORDER:
		entries[0] = entries[1];
		entries[1] = first;
		break;
	case TOLD_DEVICE:
		entries[told->count++] = (struct vq_entry){0};
		break;
	default:
		break;
	}
}

static void lie(struct liar *liar, const struct world_view *view, struct observation observation)
{
	unsigned char bytes[VQ_MESSAGE_MAX];
	struct vq_notification told = {0};
	struct vq_entry entries[9] = {{0}};

	if (observation.notification) {
		told = *observation.notification;
		spoil_notification(liar->lie, &told, entries);
		observation.notification = &told;
	}
	switch (liar->lie->spoil) {
	case DROPPED:
		return;
	case TWICE:
		tell(liar, view, &observation);
		break;
	case NUMBER:
	case ERROR:
		observation.number = liar->lie->value;
		break;
	case COUNT:
		observation.count = (uint32_t)liar->lie->value;
		break;
	case CONTEXT:
		observation.context = liar->lie->value;
		break;
	case RING:
		observation.ring.seq = liar->lie->value;
		break;
	case MESSAGE:
		memcpy(bytes, observation.data, observation.size);
		bytes[liar->lie->value]++;
		observation.data = bytes;
		break;
	case BECOMES:
		observation.kind = (enum observation_kind)liar->lie->value;
		break;
	default:
		break;
	}
	tell(liar, view, &observation);
}

static void see(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct liar *liar = ctx;

	if (liar->lie && observation->kind == liar->lie->kind && observation->node == 0 &&
	    ++liar->seen == liar->lie->nth) {
		liar->lied = true;
		lie(liar, view, *observation);
	} else {
		tell(liar, view, observation);
	}
}

static struct liar run(const char *text, const struct lie *told)
{
	struct liar liar = {.lie = told};
	struct stage stage = {0};
	struct play play;

	play_read(&play, text);
	liar.judge = (struct judge){
		.check = malloc(check_size(play.scenario)), .scenario = play.scenario, .report = keep, .ctx = &liar};
	check_init(liar.judge.check, play.scenario);
	stage_open(&stage, &(struct stage_plan){
				   .scenario = play.scenario,
				   .choice = choice_plain,
				   .observers = &(struct observer){.ctx = &liar, .observe = see, .sees = SEES_CORE},
				   .observer_count = 1});
	stage_run(&stage);
	stage_close(&stage);
	free(liar.judge.check);
	play_close(&play);
	return liar;
}

static void expect_rules(const struct lie *lies, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		struct liar liar = run(lies[i].text, NULL);

		assert_int_equal(liar.breaches, 0);
		liar = run(lies[i].text, &lies[i]);
		if (!liar.lied || !liar.breaches || liar.first != (uint32_t)lies[i].rule)
			print_message("lie %zu, %s: %s\n", i, check_rules[lies[i].rule].id,
				      !liar.lied      ? "never told"
				      : liar.breaches ? check_rules[liar.first].id
						      : "not noticed");
		assert_true(liar.lied && liar.breaches);
		assert_int_equal(liar.first, lies[i].rule);
	}
}

#define EXPECT(lies) expect_rules(lies, sizeof(lies) / sizeof *(lies))

/* ---- what a node does ---- */

/* Two trackers at node 1, the second of them newer; then node 3 goes. */
#define TWO_TRACKERS                                                                        \
	CLUSTER(3)                                                                          \
	STEPS STEP("start: all") STEP("trackstart: {node: 1, client: a, flags: [CHANGES]}") \
		STEP("trackstart: {node: 1, client: b, flags: [CHANGES_ONLY], context: 7}") STEP("crash: 3")
#define VOTES_RISE                                                                               \
	CLUSTER(2)                                                                               \
	STEPS STEP("start: all") STEP("trackstart: {node: 1, client: a, flags: [CHANGES_ONLY]}") \
		STEP("trackstart: {node: 1, client: b, flags: [CHANGES_ONLY]}")                  \
			STEP("setexpected: {node: 1, client: c, votes: 3}") STEP("getinfo: {node: 1, client: c}")

static void notifications(void **state)
{
	static const struct lie lies[] = {
		/* queued at node 1: a's snapshot; nodelist to b, a; quorum to b, a */
		{TWO_TRACKERS, OBSERVE_QUEUED, 2, DROPPED, 0, RULE_SNAPSHOT},
		{TWO_TRACKERS, OBSERVE_QUEUED, 1, TOLD_CONTEXT, 9, RULE_CONTEXT},
		{TWO_TRACKERS, OBSERVE_QUEUED, 3, TOLD_CONTEXT, 9, RULE_CONTEXT},
		{TWO_TRACKERS, OBSERVE_QUEUED, 3, DROPPED, 0, RULE_NEWEST_FIRST},
		{TWO_TRACKERS, OBSERVE_QUEUED, 4, DROPPED, 0, RULE_EVERY_TRACKER},
		{TWO_TRACKERS, OBSERVE_QUEUED, 4, TWICE, 0, RULE_I9},
		{TWO_TRACKERS, OBSERVE_QUEUED, 3, TOLD_KIND, VQ_QUORUM, RULE_I9},
		{TWO_TRACKERS, OBSERVE_QUEUED, 3, TOLD_RING, 1, RULE_NODELIST},
		{TWO_TRACKERS, OBSERVE_QUEUED, 3, TOLD_LESS, 0, RULE_NODELIST},
		{TWO_TRACKERS, OBSERVE_QUEUED, 5, TOLD_VALUE, 0, RULE_I5},
		{TWO_TRACKERS, OBSERVE_QUEUED, 6, TOLD_VALUE, 0, RULE_SAME_NEWS},
		{TWO_TRACKERS, OBSERVE_QUEUED, 6, TWICE, 0, RULE_QUORUM_ON_CHANGE},
		{TWO_TRACKERS, OBSERVE_QUEUED, 5, TOLD_STATE, VQ_STATE_DEAD, RULE_NODE_STATES},
		{TWO_TRACKERS, OBSERVE_QUEUED, 5, TOLD_ORDER, 0, RULE_NODE_ORDER},
		{TWO_TRACKERS, OBSERVE_QUEUED, 5, TOLD_DEVICE, 0, RULE_DEVICE_LISTED},
		{VOTES_RISE, OBSERVE_QUEUED, 1, TOLD_VALUE, 9, RULE_EXPECTED_VOTES_TOLD},
		{VOTES_RISE, OBSERVE_QUEUED, 2, TOLD_VALUE, 9, RULE_SAME_NEWS},
	};

	(void)state;
	EXPECT(lies);
}

#define DEVICE                                                                                                  \
	"scenario: t\ncluster: {nodes: 2, quorum: {device: {model: net, votes: 1}}}\n" STEPS STEP("start: all") \
		STEP("qdevice_register: {node: 1, client: d, name: disk}")                                      \
			STEP("qdevice_poll: {node: 1, client: d, name: disk}") STEP("crash: 2")                 \
				STEP("qdevice_poll: {node: 1, client: d, name: disk}")
#define LAST_MAN                                                                                                     \
	"scenario: t\ncluster: {nodes: 3, quorum: {last_man_standing: 1}}\n" STEPS STEP("start: all") STEP("crash: " \
													   "3")
#define REFUSED \
	"scenario: t\ncluster: {nodes: 1, quorum: {two_node: 1, device: {model: net}}}\n" STEPS STEP("start: all")
#define LOGS "scenario: t\ncluster: {nodes: 1, quorum: {auto_tie_breaker: 1}}\n" STEPS STEP("start: all")

static void acts(void **state)
{
	static const struct lie lies[] = {
		{TWO_TRACKERS, OBSERVE_PRIMARY, 1, DROPPED, 0, RULE_PRIMARY_TOLD},
		{TWO_TRACKERS, OBSERVE_PRIMARY, 1, NUMBER, 1, RULE_MAJORITY},
		{TWO_TRACKERS, OBSERVE_SENT, 1, DROPPED, 0, RULE_MESSAGES},
		{LAST_MAN, OBSERVE_CORE_TIMER_START, 1, DROPPED, 0, RULE_LAST_MAN},
		{LAST_MAN, OBSERVE_CORE_TIMER_START, 1, CONTEXT, 9999, RULE_LAST_MAN},
		{DEVICE, OBSERVE_CORE_TIMER_START, 2, CONTEXT, 10000, RULE_DEVICE_VOTES},
		{DEVICE, OBSERVE_CORE_ANSWER, 1, NUMBER, VQ_ERR_EXIST, RULE_QDEVICE},
		{REFUSED, OBSERVE_NODE_REFUSED, 1, NUMBER, VQ_REFUSED_DEVICE_VOTES_UNEVEN, RULE_CONFIGURATION},
		{REFUSED, OBSERVE_NODE_REFUSED, 1, BECOMES, OBSERVE_NODE_UP, RULE_CONFIGURATION},
		{LOGS, OBSERVE_NOTICE, 1, DROPPED, 0, RULE_CONFIGURATION},
		{LOGS, OBSERVE_NOTICE, 1, NUMBER, VQ_NOTICE_TIE_BREAKER_NODE_INVALID, RULE_CONFIGURATION},
	};

	(void)state;
	EXPECT(lies);
}

/* ---- rings, and what is left open ---- */

static void rings(void **state)
{
	static const struct lie lies[] = {
		{TWO_TRACKERS, OBSERVE_RING, 2, RING, 1, RULE_I8},
		{TWO_TRACKERS, OBSERVE_REPLY, 2, DROPPED, 0, RULE_ANSWERED},
	};

	(void)state;
	EXPECT(lies);
}

/* ---- the server of quorum devices ---- */

#define HALVES(net, more)                                                                  \
	"scenario: t\ncluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, " net \
	", heuristics: {mode: on, interval: 5s, exec_a: b}}}}\n" UDPU STEPS STEP("start: all") \
		STEP("partition: [[1], [2]]") more
/* Node 2 has the vote when the heuristics of node 1 fail, without a new ring. */
#define VOTE_MOVES HALVES("votes: 1", STEP("heuristics: {1: fail}"))
#define LAST_MAN_TIE HALVES("net: {algorithm: lms, tie_breaker: highest}", )
#define TWO_TIE HALVES("votes: 1, net: {algorithm: 2nodelms, tie_breaker: highest}", )

static void server(void **state)
{
	static const struct lie lies[] = {
		{VOTE_MOVES, OBSERVE_DEVICE, 12, DROPPED, 0, RULE_ONE_PART},
		{LAST_MAN_TIE, OBSERVE_DEVICE, 9, NUMBER, DEVICE_GETS_VOTE, RULE_ONE_PART},
		{TWO_TIE, OBSERVE_DEVICE, 9, NUMBER, DEVICE_GETS_VOTE, RULE_ONE_PART},
	};

	(void)state;
	EXPECT(lies);
}

/* ---- the library ---- */

#define MANUAL                                                                                         \
	"scenario: t\ncluster: {nodes: 1}\n" STEPS STEP("start: all")                                  \
		STEP("initialize: {node: 1, client: a, dispatch: manual}")                             \
			STEP("trackstart: {node: 1, client: a, flags: [CHANGES]}")                     \
				STEP("dispatch: {node: 1, client: a, type: ALL}")                      \
					STEP("context_set: {node: 1, client: a, context: 5}")          \
						STEP("context_get: {node: 1, client: a}")              \
							STEP("getinfo: {node: 1, client: a}")          \
								STEP("finalize: {node: 1, client: a}") \
									STEP("fd_get: {node: 1, client: a}")
#define FAULT                                                             \
	CLUSTER(1)                                                        \
	STEPS STEP("start: all") STEP("initialize: {node: 1, client: a}") \
		STEP("fault: {node: 1, client: a, error: INTERRUPT}") STEP("getinfo: {node: 1, client: a}")

static void library(void **state)
{
	static const struct lie lies[] = {
		{MANUAL, OBSERVE_CALLBACK, 1, DROPPED, 0, RULE_IN_ORDER},
		{MANUAL, OBSERVE_CALLBACK, 2, TWICE, 0, RULE_IN_ORDER},
		{MANUAL, OBSERVE_CALLBACK, 2, TOLD_VALUE, 0, RULE_IN_ORDER},
		{MANUAL, OBSERVE_CALLBACK, 1, BECOMES, OBSERVE_CONSUMED, RULE_NULL_CALLBACK},
		{MANUAL, OBSERVE_REPLY, 3, COUNT, 1, RULE_DISPATCH_COUNT},
		{MANUAL, OBSERVE_CALL, 3, DROPPED, 0, RULE_IN_DISPATCH},
		{MANUAL, OBSERVE_REPLY, 5, CONTEXT, 6, RULE_LIBRARY_CONTEXT},
		{MANUAL, OBSERVE_REPLY, 6, ERROR, VQ_ERR_NOT_EXIST, RULE_GETINFO},
		{MANUAL, OBSERVE_REPLY, 6, ERROR, VQ_ERR_LIBRARY, RULE_HANDLE},
		{MANUAL, OBSERVE_REPLY, 8, ERROR, VQ_OK, RULE_HANDLE},
		{FAULT, OBSERVE_REPLY, 2, ERROR, VQ_ERR_TRY_AGAIN, RULE_FAULT_PASSED_ON},
	};

	(void)state;
	EXPECT(lies);
}

#define LIBQUORUM                                                                                     \
	CLUSTER(3)                                                                                    \
	STEPS STEP("start: all")                                                                      \
		STEP("trackstart: {node: 1, client: a, library: quorum, model: 1, dispatch: manual}") \
			STEP("crash: 3") STEP("start: 3") STEP("getquorate: {node: 1, client: a}")    \
				STEP("trackstart: {node: 1, client: a}") STEP("trackstop: {node: 1, client: a}")

static void libquorum(void **state)
{
	static const struct lie lies[] = {
		{LIBQUORUM, OBSERVE_QUEUED, 1, TOLD_STATE, ENTRY_JOINED, RULE_LIBQUORUM_LISTS},
		{LIBQUORUM, OBSERVE_QUEUED, 3, TOLD_LESS, 0, RULE_LIBQUORUM_LISTS},
		{LIBQUORUM, OBSERVE_QUEUED, 3, TOLD_STATE, ENTRY_JOINED, RULE_LIBQUORUM_LISTS},
		{LIBQUORUM, OBSERVE_QUEUED, 4, TOLD_VALUE, 0, RULE_LIBQUORUM_QUORATE},
		{LIBQUORUM, OBSERVE_QUEUED, 4, TOLD_LESS, 0, RULE_LIBQUORUM_QUORATE},
		{LIBQUORUM, OBSERVE_REPLY, 4, ERROR, VQ_OK, RULE_LIBQUORUM_REPLY},
		{LIBQUORUM, OBSERVE_REPLY, 5, ERROR, VQ_ERR_EXIST, RULE_LIBQUORUM_REPLY},
	};

	(void)state;
	EXPECT(lies);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(notifications), cmocka_unit_test(acts),    cmocka_unit_test(rings),
		cmocka_unit_test(server),        cmocka_unit_test(library), cmocka_unit_test(libquorum),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
