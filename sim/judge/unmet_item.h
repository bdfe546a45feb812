/* The item of a step's `expect` for which its `within` is still waiting. */
#ifndef SIM_JUDGE_UNMET_ITEM_H
#define SIM_JUDGE_UNMET_ITEM_H

#include "sim/judge/check.h"

struct unmet_item {
	uint32_t key;   /* enum expect_key; EXPECT_KEY_COUNT: it is not known */
	uint32_t index; /* in the list that stores the key */
	uint32_t line;  /* of `output`: how many of its texts have come */
	uint32_t reserved;
};

/* Returns false, which is the result of the check that has found it. */
static inline bool note_unmet(struct unmet_item *unmet, enum expect_key key, uint32_t index, uint32_t line)
{
	*unmet = (struct unmet_item){key, index, line, 0};
	return false;
}

/* Begins the failure of a `within` whose item has come true too late: its place, its subject and `expected`. */
void unmet_item_describe(const struct judge *judge, const struct expectation *expect, struct unmet_item unmet,
			 struct verdict *verdict);

#endif
