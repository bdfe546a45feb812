#include "sim/stage/seed_blame.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"

#define SHRINK_RUNS_MAX 128u
#define SHRINK_WORK_MAX 4000000u
#define RERUN_WORK_MAX 64000000u
#define CHOICES_TEXT_MAX 80u

struct blame {
	const struct rerun_setup *setup;
	uint64_t seed;
	const struct verdict *failure;
	struct mark_list needed; /* choices with which it still occurs */
	uint32_t runs;
	uint64_t work;
};

static bool has_failure(const struct rerun *rerun, const struct verdict *failure)
{
	for (uint32_t i = 0; i < rerun->failure_count; i++)
		if (verdicts_match(&rerun->failures[i], failure, BY_PLACE))
			return true;
	return false;
}

static struct mark_list record_choices(const struct blame *blame, struct choice source)
{
	struct choice_recorder recorder = {.source = source};
	struct rerun rerun;

	rerun_open_with(&rerun, blame->setup, choice_recorded(&recorder), blame->seed);
	rerun_run(&rerun, blame->setup, UINT64_MAX); /* the same run has ended once */
	rerun_close(&rerun);
	choice_recorder_sort(&recorder);
	return (struct mark_list){recorder.count, recorder.made};
}

/* Drops these marks if the failure does not need them. */
static bool drop_marks(struct blame *blame, uint32_t first, uint32_t end)
{
	struct mark_list rest;
	struct rerun rerun;
	bool still_fails;

	if (blame->runs++ >= SHRINK_RUNS_MAX || blame->work > SHRINK_WORK_MAX)
		return false;
	rest = mark_list_copy(blame->needed.marks, blame->needed.count, NULL);
	memmove(&rest.marks[first], &rest.marks[end], (rest.count - end) * sizeof *rest.marks);
	rest.count -= end - first;
	rerun_open(&rerun, blame->setup, rest, blame->seed);
	rerun_run(&rerun, blame->setup, RERUN_WORK_MAX);
	still_fails = has_failure(&rerun, blame->failure);
	blame->work += rerun.work;
	rerun_close(&rerun);
	free(still_fails ? blame->needed.marks : rest.marks);
	if (still_fails)
		blame->needed = rest;
	return still_fails;
}

/* Whole kinds first, then single choices. From the last on, since a dropped choice can renumber later ones. */
static void shrink(struct blame *blame)
{
	for (uint32_t end = blame->needed.count, first; end > 0; end = first) {
		for (first = end - 1;
		     first > 0 && blame->needed.marks[first - 1].kind == blame->needed.marks[first].kind;)
			first--;
		(void)drop_marks(blame, first, end);
	}
	for (uint32_t end = blame->needed.count; end > 0 && blame->needed.count > 1; end--)
		(void)drop_marks(blame, end - 1, end);
}

/* The others often only give it its number. */
static uint32_t most_unusual_kind(struct mark_list list)
{
	static const enum choice_kind kinds[] = {CHOOSE_OUTAGE, CHOOSE_CALLER, CHOOSE_ONE_WAY,
						 CHOOSE_MOVE,   CHOOSE_JOIN,   CHOOSE_CONTACT};

	for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++)
		for (uint32_t i = 0; i < list.count; i++)
			if (list.marks[i].kind == kinds[k])
				return kinds[k];
	return list.marks[0].kind;
}

static char *describe(struct blame *blame, struct choice source, bool passes)
{
	char *choices, *text = NULL;

	blame->needed = record_choices(blame, source);
	shrink(blame);
	choices = mark_list_text(blame->needed);
	if (blame->needed.count) {
		const bool is_short = strlen(choices) <= CHOICES_TEXT_MAX;

		text = text_format("the seed made an unusual choice: %s. Without it, %s%s%s",
				   choice_description(most_unusual_kind(blame->needed)),
				   passes ? "the run passes" : "only other checks fail", is_short ? "\n" : "",
				   is_short ? choices : "");
	}
	free(choices);
	free(blame->needed.marks);
	return text;
}

/* A reason that is known already stays in front if there is room for both. */
static void add_reason(struct verdict *verdict, const char *reason)
{
	if (strlen(verdict->why) + 2 + strlen(reason) >= sizeof verdict->why) {
		verdict->why[0] = '\0';
		memset(verdict->why_ids, 0, sizeof verdict->why_ids);
	}
	verdict_text_append(verdict->why, verdict->why_ids, sizeof verdict->why, *verdict->why ? "; " : "", NULL);
	verdict_text_append(verdict->why, verdict->why_ids, sizeof verdict->why, reason, NULL);
}

void seed_blame(const struct rerun_setup *setup, struct choice source, struct run_result *result)
{
	static const char blameless[] = "it also fails without the seed's choices";
	struct verdict *first = NULL, *blamed = NULL;
	struct rerun plain;

	rerun_open(&plain, setup, (struct mark_list){0}, result->seed);
	rerun_run(&plain, setup, RERUN_WORK_MAX);
	for (uint32_t i = 0; plain.is_complete && !blamed && i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];

		if (!verdict_fails(verdict) || verdict->warning || verdict->hazard)
			continue;
		first = first ? first : verdict;
		blamed = has_failure(&plain, verdict) ? NULL : verdict;
	}
	if (blamed) {
		char *reason = describe(&(struct blame){setup, result->seed, .failure = blamed}, source,
					!plain.failure_count);

		if (reason)
			add_reason(blamed, reason);
		free(reason);
	} else if (first && result->seed && strlen(first->why) + 2 + sizeof blameless <= sizeof first->why) {
		add_reason(first, blameless);
	}
	rerun_close(&plain);
}
