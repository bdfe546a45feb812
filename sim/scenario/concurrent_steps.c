#include "sim/scenario/concurrent_steps.h"

#include "sim/scenario/read/reader.h"

bool concurrent_group_defers(const struct step *steps, uint32_t index)
{
	return index && steps[index].is_in_group && !steps[index - 1].is_in_group &&
	       steps[index - 1].expect.at.line && !steps[index - 1].closes;
}

/* Only a call's own step can check its reply. */
static void move_expect(struct step *from, struct expectation *to)
{
	*to = from->expect;
	from->expect = (struct expectation){.at = to->reply.at.line ? to->at : to->reply.at, .reply = to->reply};
	to->reply = (struct reply_pattern){0};
}

static void close_group(struct step *steps, uint32_t first, uint32_t end)
{
	while (end > first && steps[end - 1].verb != VERB_WAIT)
		end--;
	if (end > first && concurrent_group_defers(steps, first) && !steps[end - 1].expect.at.line)
		move_expect(&steps[first - 1], &steps[end - 1].expect);
	for (uint32_t i = first; i < end; i++)
		steps[i].extends_period = steps[end - 1].expect.at.line != 0;
}

bool concurrent_groups_defer(struct reading *reading, struct step *steps, uint32_t count, bool may_grow)
{
	for (uint32_t first = 0, end = 0; first < count; first = ++end) {
		while (end < count && steps[end].is_in_group)
			end++;
		if (end == count && may_grow && concurrent_group_defers(steps, first)) {
			struct expectation *deferred = take(reading, 1, sizeof *deferred);

			move_expect(&steps[first - 1], deferred);
			steps[first - 1].deferred = deferred;
			return true;
		}
		close_group(steps, first, end);
	}
	return false;
}
