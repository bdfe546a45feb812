/* The table of checkers. check.c lays out their state, routes the observations, and asks for their evidence. */
#ifndef SIM_JUDGE_CHECKERS_H
#define SIM_JUDGE_CHECKERS_H

#include "sim/judge/check.h"
#include "sim/judge/claims.h"

/* An event is an enum observation_kind, or this: an OBSERVE_LOG about a program, which no daemon has written. */
#define EVENT_INSTANCE_LOG 0
#define EVENT_COUNT OBSERVE_KIND_COUNT

/* In a row's mask, each event has the bit of its number. Those inside a daemon, from OBSERVE_SENT on, share two. */
enum { EVENT_BIT_INTERNAL = OBSERVE_SENT, EVENT_BIT_CORE_ANSWER, EVENT_BIT_COUNT };
_Static_assert(EVENT_BIT_COUNT <= 64, "a row's events are a uint64_t");

static inline uint32_t event_bit(uint32_t event)
{
	if (event < OBSERVE_SENT)
		return event;
	return event == OBSERVE_CORE_ANSWER ? EVENT_BIT_CORE_ANSWER : EVENT_BIT_INTERNAL;
}

enum run_trait {
	WITH_REAL_DAEMONS = 1,
	WITH_REAL_CORE = 2,
	WITH_PROPERTIES = 4,
	WITH_SAMPLING = 8, /* `always`, `within` or `sometimes` */
	WITH_CALLBACKS = 16,
	WITH_CALLBACKS_LAST = 32,
};

/* Why something that the scenario claims could not have failed in this run. */
struct untested_claim {
	struct position at;
	char reason[512];
	const char *fix;
};

/* A checker that acts at several points of the order has several rows, with the same `state`. The first has the size. */
struct checker {
	uint64_t events; /* see event_bit() */
	void (*observe)(const struct judge *judge);
	uint32_t state;  /* where struct check has the offset of its state; 0: it has none of its own */
	uint32_t traits; /* enum run_trait: it takes part only in runs that have these */
	size_t (*size)(const struct scenario *scenario); /* 0: it does not take part */
	void (*init)(const struct judge *judge);         /* NULL: zeros will do */
	/* For claims about programs that have a deadline, a window or an excuse. If false, it has filled in `claim`. */
	uint32_t (*count_claims)(const struct scenario *scenario);
	bool (*was_tested)(const struct judge *judge, uint32_t number, struct untested_claim *claim);
	enum claim_kind claim;
};

extern const struct checker checkers[];
extern const uint32_t checker_count;

/* Notes in the evidence which claims were tested, and warns of each that was never due. */
void checkers_report_untested(const struct judge *judge);

#endif
