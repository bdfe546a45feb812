/* What a scenario expects, as values. The writers print them, and `run --update` compares them with those of a run. */
#ifndef SIM_SCENARIO_EXPECT_VALUES_H
#define SIM_SCENARIO_EXPECT_VALUES_H

#include "sim/scenario/expect_keys.h"
#include "sim/scenario/write/value_tree.h"

struct value_maker {
	struct arena *arena;
	const struct scenario *scenario;
	bool uses_names; /* for nodes; else ids */
	bool uses_words; /* for the fields that are numbers in C: true, member, QUORATE */
};

struct value_tree *node_value(struct value_maker maker, uint32_t nodeid);
struct value_tree *nodes_value(struct value_maker maker, const uint32_t *nodeids, uint32_t count);
/* Its key is the kind of callback. */
struct value_tree *pattern_value(struct value_maker maker, const struct callback_pattern *pattern);
struct value_tree *info_value(struct value_maker maker, const struct info_pattern *pattern);
struct value_tree *reply_value(struct value_maker maker, const struct reply_pattern *pattern);
struct value_tree *status_value(struct value_maker maker, uint32_t status);
/* Its key is the subject of the item: a node, client, program or resource; NULL if it has none. */
struct value_tree *expected_value(struct value_maker maker, const struct expectation *expect, enum expect_key key,
				  const struct expect_item *item);

#endif
