#include "sim/stage/races/rerun.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/vocabulary.h"

#define FAILURES_KEPT 1000u

/* ---- marks ---- */

static bool precedes(const struct choice_made *one, const struct choice_made *other)
{
	return one->kind != other->kind ? one->kind < other->kind : one->number < other->number;
}

struct mark_list mark_list_copy(const struct choice_made *marks, uint32_t count, const struct choice_made *added)
{
	struct mark_list list = {0, allocate(count + 1, sizeof *marks)};
	uint32_t i = 0;

	while (i < count && (!added || precedes(&marks[i], added)))
		list.marks[list.count++] = marks[i++];
	if (!added)
		return list;
	list.marks[list.count++] = *added;
	for (; i < count; i++)
		if (precedes(added, &marks[i]))
			list.marks[list.count++] = marks[i];
	return list;
}

char *mark_list_text(struct mark_list list)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	fputs("choices: {", to);
	for (uint32_t i = 0; i < list.count; i++) {
		const struct choice_made *mark = &list.marks[i];

		ALWAYS(i == 0 || precedes(mark - 1, mark));
		if (i && mark[-1].kind == mark->kind)
			fputs(", ", to);
		else
			fprintf(to, "%s%s: {", i ? "}, " : "", words_choices.words[mark->kind].name);
		if (mark->number == CHOICE_ALL)
			fprintf(to, "all: %u", mark->picked);
		else
			fprintf(to, "%u: %u", mark->number, mark->picked);
	}
	fputs(list.count ? "}}" : "}", to);
	return text_close(&stream);
}

/* ---- runs ---- */

static void keep_failure(void *ctx, const struct verdict *given)
{
	struct rerun *rerun = ctx;
	struct verdict verdict = *given;

	if (!verdict_decide(rerun->policy, &verdict) || rerun->failure_count == FAILURES_KEPT)
		return;
	rerun->failures = doubled(rerun->failures, rerun->failure_count, sizeof verdict);
	rerun->failures[rerun->failure_count++] = verdict;
}

static void open_stage(struct rerun *rerun, const struct rerun_setup *setup, struct choice choice, uint64_t seed)
{
	rerun->policy = &setup->policy;
	stage_open(&rerun->stage, &(struct stage_plan){.scenario = setup->scenario,
						       .choice = choice,
						       .seed = seed,
						       .report = keep_failure,
						       .ctx = rerun,
						       .core = setup->core});
}

void rerun_open(struct rerun *rerun, const struct rerun_setup *setup, struct mark_list list, uint64_t seed)
{
	*rerun = (struct rerun){.marks = {.seed = seed, .count = list.count, .marks = list.marks}};
	open_stage(rerun, setup, choice_from_marks(&rerun->marks), seed);
}

void rerun_open_with(struct rerun *rerun, const struct rerun_setup *setup, struct choice choice, uint64_t seed)
{
	*rerun = (struct rerun){0};
	open_stage(rerun, setup, choice, seed);
}

void rerun_run(struct rerun *rerun, const struct rerun_setup *setup, uint64_t work_max)
{
	while (stage_advance(&rerun->stage)) {
		rerun->work += setup->scenario->node_count;
		if (rerun->work >= work_max ||
		    (setup->stop && atomic_load_explicit(setup->stop, memory_order_relaxed)))
			return;
	}
	rerun->is_complete = !world_stuck(rerun->stage.world);
}

void rerun_close(struct rerun *rerun)
{
	stage_close(&rerun->stage);
	free(rerun->failures);
}
