/* Everything else that is expected has no say in what comes, but it would be another thing to miss. */
#include "sim/search/shrink/missed.h"

#include <string.h>

#include "sim/scenario/expect_keys.h"

static bool here(const struct verdict *missed, struct position at)
{
	return at.line == missed->at.line && at.column == missed->at.column;
}

static bool is_missed(const void *ctx, enum expect_key key, void *item)
{
	const struct verdict *missed = ctx;
	const struct expect_item *head = item;
	const struct callbacks_expected *callbacks = item;
	bool found = here(missed, *(const struct position *)item);

	if (!expect_key_is(key, ABOUT_CLIENT))
		return found && (!expect_key_is(key, ABOUT_NODE | ABOUT_DAEMON) || head->owner == missed->node);
	for (uint32_t i = 0; i < callbacks->count; i++)
		found = found || here(missed, callbacks->patterns[i].at);
	return found && callbacks->client == missed->client;
}

/* At the end of a step, one of the `others` can be named. */
static bool is_missed_at_end(const void *missed, enum expect_key key, void *item)
{
	if (expect_key_is(key, ABOUT_NODE))
		((struct expect_node_item *)item)->scope = NODE_NAMED;
	return is_missed(missed, key, item);
}

/* Of an `always` the condition that was violated; NULL: it is not there. `all` and `others` keep their neighbours,
 * which they would otherwise stand for. */
static const struct expectation *only_violated(struct draft *draft, const struct verdict *missed,
					       const struct expectation *always)
{
	struct expectation *left;

	if (!always)
		return NULL;
	left = copy_draft(draft, always, 1, sizeof *left);
	expect_filter(left, &draft->arena, is_missed, missed);
	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++)
		if (expect_key_is(key, ABOUT_NODE) && expect_count(left, key) &&
		    ((const struct expect_node_item *)(const void *)expect_item_at(left, key, 0))->scope !=
			    NODE_NAMED)
			return always;
	return expect_total(left, WITHIN_WAITS) ? left : NULL;
}

/* The `always` of a repeat or of a later bare `expect` moves to the step in which it was violated. */
static void keep_missed_of_step(struct draft *draft, const struct verdict *missed)
{
	struct expectation *expect = &draft->steps[missed->step].expect;
	const struct expectation *always = NULL;

	draft->steps[0].always_after = only_violated(draft, missed, draft->steps[0].always_after);
	for (uint32_t i = missed->step; i < draft->scenario.step_count && !always; i++)
		always = only_violated(draft, missed, draft->steps[i].expect.always);
	if (!here(missed, expect->within_at))
		expect_filter(expect, &draft->arena, is_missed_at_end, missed);
	if (!expect_total(expect, 0))
		*expect = (struct expectation){.at = always ? always->at : (struct position){0}};
	if (!expect_total(expect, WITHIN_WAITS))
		expect->within_at.line = 0;
	expect->always = always;
}

/* A bare `expect` covers what the steps before it leave unchecked, and `within` makes a step last longer. */
static bool bears_on(const struct draft *draft, uint32_t step, uint32_t missed)
{
	uint32_t last = step;

	while (last < missed && draft->steps[last + 1].verb == VERB_NONE)
		last++;
	return last == missed || draft->steps[step].expect.within_at.line;
}

void edit_only_missed(struct draft *draft, const struct verdict *verdict)
{
	keep_missed_of_step(draft, verdict);
	draft->scenario.step_count = verdict->step + 1;
	for (uint32_t i = 0; i < verdict->step; i++) {
		struct step *step = &draft->steps[i];

		if (bears_on(draft, i, verdict->step))
			continue;
		memset(&step->expect, 0, sizeof step->expect);
		if (step->verb == VERB_NONE)
			step->verb = VERB_WAIT; /* of no time: the moments of those behind it hang on it */
	}
}
