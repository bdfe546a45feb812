/*
 * Expectations that nothing can break, or that were met a moment ago.
 */
#include <string.h>

#include "sim/judge/warn_expectations.h"
#include "sim/scenario/expect_keys.h"
#include "sim/writing/lint/lint.h"

/* Nothing that this step does can change quorum, members, or what getinfo answers. */
static bool only_looks(const struct step *step)
{
	switch (step->verb) {
	case VERB_NONE:
	case VERB_GETINFO:
	case VERB_FD_GET:
	case VERB_CONTEXT_GET:
	case VERB_CONTEXT_SET:
		return step->settle && !step->has_at && !step->has_after;
	default:
		return false;
	}
}

static bool same_truth(const struct node_truth *a, const struct node_truth *b)
{
	return a->node == b->node && a->quorate == b->quorate && a->count == b->count &&
	       (a->count == 0 || memcmp(a->members, b->members, a->count * sizeof *a->members) == 0);
}

static bool same_info(const struct info_pattern *a, const struct info_pattern *b)
{
	return a->given && a->node == b->node && a->of == b->of && a->given == b->given &&
	       memcmp(&a->info, &b->info, sizeof a->info) == 0;
}

static bool same_item(enum expect_key key, const void *a, const void *b)
{
	return key == EXPECT_INFO ? same_info(a, b)
				  : (key == EXPECT_QUORATE || key == EXPECT_MEMBERS) && same_truth(a, b);
}

/* The latest of the steps up to `step` that expects the same, with no change between them; NULL: there is none. */
static const struct expect_item *find_earlier(const struct step *steps, uint32_t step, enum expect_key key,
					      const void *item)
{
	while (step > 0 && only_looks(&steps[step])) {
		const struct expectation *before = &steps[--step].expect;

		for (uint32_t i = 0; i < expect_count(before, key); i++)
			if (same_item(key, item, expect_item_at(before, key, i)))
				return expect_item_at(before, key, i);
	}
	return NULL;
}

/* An expectation is looked at when the step after it begins: that one must have waited for rest, too. */
static bool ends_settled(const struct scenario *scenario, uint32_t step)
{
	const struct step *next = &scenario->steps[step + 1];

	return step + 1 == scenario->step_count || (next->settle && !next->has_at && !next->has_after);
}

static void repeated(struct lint *lint, const struct scenario *scenario, uint32_t step)
{
	const struct expectation *now = &scenario->steps[step].expect;

	if (!ends_settled(scenario, step) || now->within_at.line)
		return;
	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++)
		for (uint32_t i = 0; expect_key_is(key, ABOUT_NODE) && i < expect_count(now, key); i++) {
			const struct expect_item *item = expect_item_at(now, key, i),
						 *earlier = find_earlier(scenario->steps, step, key, item);

			if (earlier)
				lint_add(lint, LINT_REPEATED, item->at, "remove it",
					 "%s repeats the expectation on line %u, and no step since can change it",
					 expect_key_name(key), earlier->at.line);
		}
}

/* One entry in the file may be about several instances, of which one is enough. */
static bool is_any_started(const struct scenario *scenario, uint32_t step, struct position entry)
{
	const struct expectation *expect = &scenario->steps[step].expect;

	for (uint32_t i = 0; i < expect->output_exclude_count; i++)
		if (memcmp(&expect->output_excludes[i].at, &entry, sizeof entry) == 0 &&
		    first_start_of_program(scenario, expect->output_excludes[i].program) <= step)
			return true;
	return false;
}

static void find_early_exclusions(struct lint *lint, const struct scenario *scenario, uint32_t step)
{
	const struct expectation *expect = &scenario->steps[step].expect;

	for (uint32_t i = 0; i < expect->output_exclude_count; i++) {
		const struct output_pattern *excluded = &expect->output_excludes[i];
		const char *name = scenario->programs[excluded->program].name;

		if (name && !is_any_started(scenario, step, excluded->at))
			lint_add(lint, lint_check_of(WARNING_CANNOT_FAIL), excluded->at,
				 "start the program first, or remove the expectation",
				 "output_exclude cannot fail: no step so far starts %s", name);
	}
}

static void add_weakness(void *lint, const struct weakness *weakness)
{
	lint_add(lint, lint_check_of(weakness->kind), weakness->at, weakness->fix, "%s", weakness->what);
}

/* The run reports the weaknesses too, but only if it can be simulated to its end. */
void lint_expectations(struct lint *lint, const struct scenario *scenario)
{
	weaknesses_find(scenario, add_weakness, lint);
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].expect.at.line) {
			repeated(lint, scenario, i);
			find_early_exclusions(lint, scenario, i);
		}
}
