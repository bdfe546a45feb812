/* Queries and edits that treat all keys of an expectation alike, by the table SCENARIO_CHECKS of scenario.h. */
#ifndef SIM_SCENARIO_EXPECT_KEYS_H
#define SIM_SCENARIO_EXPECT_KEYS_H

#include "sim/base/arena.h"
#include "sim/scenario/scenario.h"

/* clang-format off */
enum expect_trait {
	SPAN_MOMENT = 1 << 0,     /* a condition that can be sampled at any time, so `always` accepts it */
	SPAN_END = 1 << 1,        /* the state when the step ends */
	SPAN_EVENTS = 1 << 2,     /* what has happened since the step started */
	SPAN_THROUGHOUT = 1 << 3, /* every moment of the step */

	ABOUT_NODE = 1 << 4,      /* its state; this and the next two make `owner` valid */
	ABOUT_DAEMON = 1 << 5,    /* what the corosync of a node prints */
	ABOUT_CLIENT = 1 << 6,
	ABOUT_CALL = 1 << 7,      /* the step's own */
	ABOUT_PROGRAM = 1 << 8,
	ABOUT_RESOURCE = 1 << 9,
	ABOUT_CLUSTER = 1 << 10,

	COMPARES_QUORUM = 1 << 11, /* `shrink` preserves the votes */
	COMPARES_IDS = 1 << 12,    /* `shrink` does not renumber the nodes */
	COMPARES_OTHER = 1 << 13,

	WITHIN_WAITS = 1 << 14,    /* it can become true */
	WITHIN_IGNORES = 1 << 15,

	RACE_AT_END = 1 << 16,      /* undecided by a race whose effect lasts until the step ends */
	RACE_DURING = 1 << 17,      /* by any race in the step */
	RACE_VIA_PROGRAM = 1 << 18, /* like RACE_DURING, if a program uses corosync */
	RACE_NEVER = 1 << 19,
};
/* clang-format on */

struct expect_item { /* how the items of every key begin */
	struct position at;
	uint32_t owner; /* a node, a client or a program, if the key is about one */
};

struct expect_node_item { /* the same for ABOUT_NODE */
	struct position at;
	uint32_t node;
	enum node_scope scope;
};

const char *expect_key_name(enum expect_key key);
/* EXPECT_KEY_COUNT: there is none of that name. */
enum expect_key expect_key_named(const char *name);
/* Does `run --update` write its value? Not if that is a limit or forbids something. */
bool expect_key_is_updated(enum expect_key key);
/* Has the key, in each column that `traits` mentions, one of the traits mentioned? */
bool expect_key_is(enum expect_key key, uint32_t traits);
/* The number of its items: nodes, clients, resources and so on. */
uint32_t expect_count(const struct expectation *expect, enum expect_key key);
/* The same of all keys with these traits. */
uint32_t expect_total(const struct expectation *expect, uint32_t traits);
const struct expect_item *expect_item_at(const struct expectation *expect, enum expect_key key, uint32_t index);

/* Replaces the items by copies in `arena`, and removes those that `keep` rejects. `keep` may change the copy. */
void expect_filter(struct expectation *expect, struct arena *arena,
		   bool (*keep)(const void *ctx, enum expect_key key, void *item), const void *ctx);

/* Has it an `expect`, an `always`, or a property of one of these scopes? */
bool scenario_checks_something(const struct scenario *scenario, uint32_t scopes);

#endif
