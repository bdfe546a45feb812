/* Everything else that is expected has no say in what comes, but it would be another thing to miss. */
#include "sim/search/shrink/missed.h"

#include <string.h>

static bool here(const struct verdict *missed, struct position at)
{
	return at.line == missed->at.line && at.column == missed->at.column;
}

static void keep_truth(const struct verdict *missed, uint32_t *count, const struct node_truth **truths)
{
	for (uint32_t i = 0; i < *count; i++)
		if (here(missed, (*truths)[i].at) && (*truths)[i].node == missed->node) {
			*truths += i;
			*count = 1;
			return;
		}
	*count = 0;
}

static bool is_missed(const struct verdict *missed, const struct callbacks_expected *callbacks)
{
	bool found = here(missed, callbacks->at);

	for (uint32_t i = 0; i < callbacks->count; i++)
		found = found || here(missed, callbacks->patterns[i].at);
	return found && callbacks->client == missed->client;
}

/* The one of `count` things of `size` whose position stands first in it. */
static const void *keep_one(const struct verdict *missed, uint32_t *count, const void *things, size_t size)
{
	const char *thing = things;

	for (uint32_t i = 0; i < *count; i++, thing += size) {
		struct position at;

		memcpy(&at, thing, sizeof at);
		if (here(missed, at)) {
			*count = 1;
			return thing;
		}
	}
	*count = 0;
	return things;
}

static void keep_missed(const struct verdict *missed, struct expectation *expect)
{
	uint32_t callbacks = 0;

	keep_truth(missed, &expect->quorate_count, &expect->quorate);
	keep_truth(missed, &expect->members_count, &expect->members);
	expect->info = keep_one(missed, &expect->info_count, expect->info, sizeof *expect->info);
	expect->refused = keep_one(missed, &expect->refused_count, expect->refused, sizeof *expect->refused);
	expect->logs = keep_one(missed, &expect->log_count, expect->logs, sizeof *expect->logs);
	while (callbacks < expect->callbacks_count && !is_missed(missed, &expect->callbacks[callbacks]))
		callbacks++;
	expect->callbacks_count = callbacks < expect->callbacks_count;
	if (expect->callbacks_count)
		expect->callbacks += callbacks;
	if (!here(missed, expect->reply.at))
		expect->reply.at.line = 0;
	expect->has_split_brain = expect->has_split_brain && here(missed, expect->split_brain_at);
}

/* Of an `always` the condition that was violated; NULL: it is not there. `all` at the top level keeps its neighbours,
 * which it would otherwise stand for. */
static const struct expectation *only_violated(struct draft *draft, const struct verdict *missed,
					       const struct expectation *always)
{
	struct expectation *left;

	if (!always)
		return NULL;
	left = copy_draft(draft, always, 1, sizeof *left);
	keep_missed(missed, left);
	if ((left->quorate_count && left->quorate->if_started) || (left->members_count && left->members->if_started))
		return always;
	return expectation_can_come_true(left) ? left : NULL;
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
		keep_missed(missed, expect);
	if (!expectation_can_come_true(expect))
		*expect = (struct expectation){.at = always ? always->at : (struct position){0}};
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
