/*
 * What a run can learn about the races that it meets. A race is a choice that real daemons answer differently from run
 * to run. A doubt is a condition of the world under which the simulated outcome is not the only one.
 */
#ifndef SIM_WORLD_RACE_WATCHER_H
#define SIM_WORLD_RACE_WATCHER_H

#include <stdbool.h>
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
	/* The other outcomes are not simulated. */
	DOUBT_TANGLED_CUT,
	DOUBT_OUTAGE_AT_LIMIT,
	DOUBT_RELOAD_IN_SYNC,
	DOUBT_VOTE_IN_SYNC,
	DOUBT_LMS_ORDER,
	DOUBT_QUICK_RESTART,
	DOUBT_RELISTED_NODE,
	DOUBT_COUNT
};
#define DOUBTS_WITH_CHOICE ((1u << DOUBT_TANGLED_CUT) - 1)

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
	uint64_t stream; /* of its kind, before it was asked */
};

struct step_doubts {     /* a bit for each enum doubt */
	uint32_t during; /* at some time in the step: its events and their times are uncertain */
	uint32_t at_end; /* so is the state in which it ends */
	uint64_t end_ns;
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
