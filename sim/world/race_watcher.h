/*
 * What a run can learn about the races that it meets. A race is a choice that real daemons answer differently from run
 * to run. A doubt is a condition of the world under which the simulated outcome is not the only one.
 */
#ifndef SIM_WORLD_RACE_WATCHER_H
#define SIM_WORLD_RACE_WATCHER_H

#include <stdint.h>

#include "sim/scenario/choice_kind.h"

struct world;

enum doubt {
	/* The answers of a choice are the outcomes. */
	DOUBT_PARTIAL_CUT,
	DOUBT_ONE_WAY_CUT,
	DOUBT_INTERRUPTED_RINGS,
	DOUBT_OUTAGE_NEAR_LIMIT,
	DOUBT_OUTAGE_NEAR_TOKEN,
	DOUBT_OUTAGE_IN_MERGE,
	DOUBT_LATE_FAILOVER,
	DOUBT_PING_TIMERS,
	DOUBT_CHANGED_SIDES,
	DOUBT_REJOIN,
	DOUBT_SERVER_RETURNS,
	DOUBT_VOTE_ORDER,
	DOUBT_SHORT_RING,
	DOUBT_SYNC_ORDER,
	DOUBT_LINKS_COME_UP,
	DOUBT_LOSS_IN_JOIN,
	DOUBT_LOST_PING,
	DOUBT_TOKEN_IN_SOCKET,
	DOUBT_LMS_ORDER,
	DOUBT_CHANGE_IN_WINDOW,
	DOUBT_STEP_IN_WINDOW,
	DOUBT_DEADLINE_IN_WINDOW,
	/* The other outcomes are not simulated. */
	DOUBT_TANGLED_CUT,
	DOUBT_OUTAGE_AT_LIMIT,
	DOUBT_RELOAD_IN_SYNC,
	DOUBT_VOTE_IN_SYNC,
	DOUBT_LMS_IN_CHANGE,
	DOUBT_QUICK_RESTART,
	DOUBT_RELISTED_NODE,
	DOUBT_LOSS_IN_RESUME,
	DOUBT_START_IN_LOSS,
	DOUBT_COUNT
};

/* A set of doubts is a uint64_t. */
#define DOUBT_BIT(doubt) (UINT64_C(1) << (doubt))
_Static_assert(DOUBT_COUNT <= 64, "a set of doubts has a bit for each");
#define DOUBTS_WITH_CHOICE (DOUBT_BIT(DOUBT_TANGLED_CUT) - 1)
/* These concern only the moment at which something is observed, so they leave nothing behind. */
#define DOUBTS_OF_MOMENT (DOUBT_BIT(DOUBT_STEP_IN_WINDOW) | DOUBT_BIT(DOUBT_DEADLINE_IN_WINDOW))
#define DOUBTS_OF_WINDOW (DOUBTS_OF_MOMENT | DOUBT_BIT(DOUBT_CHANGE_IN_WINDOW))

struct doubt_text {
	const char *id;
	const char *condition;
	const char *outcome; /* what real daemons may do */
};
extern const struct doubt_text doubt_texts[DOUBT_COUNT];

struct race_question {
	enum doubt doubt;
	enum choice_kind kind;
	uint32_t answer_count, answer;
	uint64_t stream;         /* of its kind, before it was asked */
	uint32_t further_answer; /* not 0: the question has been reported, and this answer is to be tried too */
};

struct boot_race {              /* of boot programs and the join of their node */
	uint32_t step_plus_one; /* in which a run has first met it; 0: it has not */
	uint32_t has_early_start;
};
struct boot_race world_boot_race(const struct world *world);

/* The events whose time is a window: see time_windows.h. */
enum window_kind : uint16_t {
	WINDOW_LOSS,
	WINDOW_LEAVE,
	WINDOW_MERGE,
	WINDOW_LINKS,
	WINDOW_RETURN,
	WINDOW_DEVICE_LOST,
	WINDOW_SERVER_LOST,
	WINDOW_RECONNECTION,
	WINDOW_KIND_COUNT
};

struct window_note {                /* the window that a step or a deadline has fallen into */
	uint64_t from_ns, until_ns; /* since `step` began */
	uint64_t safe_ns;           /* the shortest safe `within`, or wait since `step` began; 0: there is no note */
	uint32_t step;
	enum window_kind kind;
	uint16_t is_deadline;
};

struct step_doubts {     /* a bit for each enum doubt */
	uint64_t during; /* at some time in the step: its events and their times are uncertain */
	uint64_t at_end; /* so is the state in which it ends */
	uint64_t end_ns;
	struct window_note window;
};

struct race_watcher {
	void *ctx;
	void (*asked)(void *ctx, const struct race_question *question); /* may be NULL */
	void (*step_ended)(void *ctx, uint32_t step, struct step_doubts doubts);
};
/* Call before the first step. Without a watcher, doubts are not worked out. */
void world_watch_races(struct world *world, struct race_watcher watcher);

/* A digest of each node's members, votes and flags. */
uint64_t world_outcome(const struct world *world);
/* The same, with the answers that are still in effect. 0: the cluster has not settled. */
uint64_t world_outcome_and_answers(const struct world *world);

#endif
