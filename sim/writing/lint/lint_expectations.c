/*
 * Expectations that nothing can break, or that were met a moment ago.
 */
#include <string.h>

#include "sim/judge/warn_expectations.h"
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

static void repeated_truths(struct lint *lint, const char *key, const struct node_truth *now, uint32_t now_count,
			    const struct node_truth *before, uint32_t before_count)
{
	for (uint32_t i = 0; i < now_count; i++)
		for (uint32_t j = 0; j < before_count; j++)
			if (same_truth(&now[i], &before[j]))
				lint_add(lint, LINT_REPEATED, now[i].at, "remove it",
					 "%s repeats the expectation on line %u, and no step since can change it",
					 key, before[j].at.line);
}

static bool same_info(const struct info_pattern *a, const struct info_pattern *b)
{
	return a->given && a->node == b->node && a->of == b->of && a->given == b->given &&
	       memcmp(&a->info, &b->info, sizeof a->info) == 0;
}

static void repeated_infos(struct lint *lint, const struct expectation *now, const struct expectation *before)
{
	for (uint32_t i = 0; i < now->info_count; i++)
		for (uint32_t j = 0; j < before->info_count; j++)
			if (same_info(&now->info[i], &before->info[j]))
				lint_add(lint, LINT_REPEATED, now->info[i].at, "remove it",
					 "info repeats the expectation on line %u, and no step since can change it",
					 before->info[j].at.line);
}

/* An expectation is looked at when the step after it begins: that one must have waited for rest, too. */
static bool ends_settled(const struct scenario *scenario, uint32_t step)
{
	const struct step *next = &scenario->steps[step + 1];

	return step + 1 == scenario->step_count || (next->settle && !next->has_at && !next->has_after);
}

static bool has_unreported(const struct lint *lint, const struct expectation *expect)
{
	bool has = false;

	for (uint32_t i = 0; i < expect->quorate_count; i++)
		has = has || !lint_has(lint, LINT_REPEATED, expect->quorate[i].at);
	for (uint32_t i = 0; i < expect->members_count; i++)
		has = has || !lint_has(lint, LINT_REPEATED, expect->members[i].at);
	for (uint32_t i = 0; i < expect->info_count; i++)
		has = has || (expect->info[i].given && !lint_has(lint, LINT_REPEATED, expect->info[i].at));
	return has;
}

static void repeated(struct lint *lint, const struct scenario *scenario, uint32_t step)
{
	const struct expectation *now = &scenario->steps[step].expect;

	if (!ends_settled(scenario, step) || now->within_at.line)
		return;
	while (step > 0 && only_looks(&scenario->steps[step]) && has_unreported(lint, now)) {
		const struct expectation *before = &scenario->steps[--step].expect;

		repeated_truths(lint, "quorate", now->quorate, now->quorate_count, before->quorate,
				before->quorate_count);
		repeated_truths(lint, "members", now->members, now->members_count, before->members,
				before->members_count);
		repeated_infos(lint, now, before);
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
		if (scenario->steps[i].expect.at.line)
			repeated(lint, scenario, i);
}
