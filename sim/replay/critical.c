/*
 * One stage walks to the state before a step, and each continuation goes on
 * from a copy of the two. Other choices: each single one of the run's that falls before
 * the next step, then all drawn anew, as often as the budget goes.
 */
#include "sim/replay/critical.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/check.h"
#include "sim/replay/show.h"
#include "sim/scenario/expect_keys.h"
#include "sim/world/look_inside.h"
#include "sim/world/rng.h"

struct question {
	uint32_t n, picked, what;
	uint32_t step;
	uint64_t time_ns;
};

struct critical_search {
	const struct replay *replay;
	struct critical *critical;
	struct scenario scenario; /* with steps of its own, some of which are left out at times */
	struct step *steps;
	bool *failed; /* by step: its expectations failed in the run */
	struct stage stage;
	struct stage_copy start, before; /* of the run; of the step */
	struct choice base;              /* the run's own */
	bool drawn;                      /* all choices are drawn anew, from these streams */
	uint64_t streams[CHOOSE_KIND_COUNT];
	uint32_t asked;     /* questions so far */
	uint32_t deviate;   /* the question that is answered otherwise; UINT32_MAX: none */
	uint32_t otherwise; /* 1 .. n-1: how far from the run's own answer */
	bool noting;
	struct question *questions;
	uint32_t question_count, question_room;
	uint64_t cost; /* of the continuations from the step at hand */
	uint64_t cost_max;
	uint32_t bad; /* verdicts */
};

/* ---- choices ---- */

static void note_question(struct critical_search *search, uint32_t n, uint32_t picked, enum choice_kind what)
{
	search->questions = grown_memory(search->questions, search->question_count, &search->question_room,
					 sizeof *search->questions);
	search->questions[search->question_count++] = (struct question){
		n, picked, what, world_step(search->stage.world), world_now_ns(search->stage.world)};
}

static uint32_t choose_as_before(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	struct critical_search *search = ctx;
	uint32_t picked;

	if (search->drawn)
		return choice_seeded.choose(choice_seeded.ctx, search->streams, n, what);
	picked = search->base.choose(search->base.ctx, streams, n, what);
	if (what == CHOOSE_JITTER || what == CHOOSE_LOSS)
		return picked;
	if (search->noting)
		note_question(search, n, picked, what);
	if (search->asked++ == search->deviate)
		picked = (uint32_t)(((uint64_t)picked + search->otherwise) % n);
	return picked;
}

/* ---- one continuation ---- */

static void take_verdict(void *ctx, const struct verdict *verdict)
{
	struct critical_search *search = ctx;

	if (verdict->kind == VERDICT_EXPECTATION)
		search->bad += verdict->step < search->scenario.step_count && search->failed[verdict->step];
	else
		search->bad += verdict->kind == VERDICT_BREACH || verdict->kind == VERDICT_HAZARD;
}

static bool any_node(const struct critical_search *search, bool quorate)
{
	for (uint32_t node = 0; node < search->scenario.node_count; node++) {
		const struct vq *vq = look_core(search->stage.world, node);

		if (vq && (!quorate || vq_quorate(vq)))
			return true;
	}
	return false;
}

static bool is_over_well(const struct critical_search *search)
{
	if (search->critical->options.quorate)
		return any_node(search, true);
	return search->bad == 0 && !world_stuck(search->stage.world) && any_node(search, false);
}

static bool is_given_up(const struct critical_search *search)
{
	return search->bad && !search->critical->options.quorate;
}

static void go_back(struct critical_search *search)
{
	stage_restore(&search->stage, &search->before);
	search->bad = 0;
	search->asked = 0;
}

/* From the state before the step to the end. */
static bool goes_on_well(struct critical_search *search)
{
	uint64_t before;

	go_back(search);
	before = world_events(search->stage.world);
	while (stage_advance(&search->stage) && !is_given_up(search))
		;
	search->cost += (world_events(search->stage.world) - before + 1) * search->scenario.node_count;
	return is_over_well(search);
}

/* ---- the state before a step ---- */

static void walk_to(struct critical_search *search, uint32_t step)
{
	stage_restore(&search->stage, &search->start);
	if (step)
		stage_take_step(&search->stage, step - 1);
	stage_save(&search->stage, &search->before);
}

/* ---- steps left out ---- */

/* What a step expects of its own call cannot be asked once it is left out. */
static bool can_leave_out(const struct critical_search *search, uint32_t step)
{
	const struct expectation *expect = &search->replay->scenario->steps[step].expect;

	return !search->failed[step] || !expect_total(expect, ABOUT_CALL | ABOUT_DAEMON);
}

static void leave_out(struct critical_search *search, uint32_t step)
{
	struct step *left = &search->steps[step];

	left->verb = VERB_NONE;
	left->configs = NULL;
	left->expect.refused_count = 0;
	left->expect.log_count = 0;
	memset(&left->expect.reply, 0, sizeof left->expect.reply);
}

static void put_back(struct critical_search *search, uint32_t first)
{
	memcpy(&search->steps[first], &search->replay->scenario->steps[first],
	       (search->scenario.step_count - first) * sizeof *search->steps);
}

static bool without_steps(struct critical_search *search, uint32_t first, uint32_t from, uint32_t to)
{
	bool well;

	leave_out(search, first);
	for (uint32_t step = from; step < to; step++)
		leave_out(search, step);
	well = goes_on_well(search);
	put_back(search, first);
	return well;
}

static void try_without_others(struct critical_search *search, struct critical_from *from, uint32_t step)
{
	uint32_t count = search->scenario.step_count;

	if (!from->left_out_tried || step + 1 == count)
		return;
	from->rest_left_out_tried = true;
	from->rest_left_out_well = without_steps(search, step, step + 1, count);
	for (uint32_t other = step + 1; other < count && search->cost < search->cost_max; other++) {
		if (!can_leave_out(search, other))
			continue;
		from->with_another.tried++;
		if (without_steps(search, step, other, other + 1) && from->with_another.well++ == 0)
			from->another = other;
	}
}

static void try_without(struct critical_search *search, struct critical_from *from, uint32_t step)
{
	if (!can_leave_out(search, step))
		return;
	from->left_out_tried = true;
	from->left_out_well = without_steps(search, step, 0, 0);
	search->critical->averts[step] = from->left_out_well;
}

/* ---- other choices ---- */

static bool has_budget(const struct critical_search *search, const struct critical_from *from, uint32_t tries_max)
{
	return from->choices.tried < tries_max && search->cost < search->cost_max;
}

static void note_questions(struct critical_search *search)
{
	search->question_count = 0;
	search->noting = true;
	search->deviate = UINT32_MAX;
	goes_on_well(search);
	search->noting = false;
}

static void count_choice(struct critical_from *from, const struct question *question, bool well)
{
	from->choices.tried++;
	from->choices.well += well;
	if (well && question && !from->choice.found)
		from->choice = (struct critical_choice){true, question->what, question->step, question->time_ns};
}

/* Each choice by itself that falls while the step is under way: later ones were tried from a later step. False:
 * the budget was used up. */
static bool try_single_choices(struct critical_search *search, struct critical_from *from, uint32_t step,
			       uint32_t tries_max)
{
	for (uint32_t i = 0; i < search->question_count; i++) {
		const struct question question = search->questions[i];

		for (uint32_t k = 1; k < question.n && question.step == step; k++) {
			if (!has_budget(search, from, tries_max))
				return false;
			search->deviate = i;
			search->otherwise = k;
			count_choice(from, &question, goes_on_well(search));
		}
	}
	return true;
}

static void try_drawn_choices(struct critical_search *search, struct critical_from *from, uint32_t tries_max)
{
	search->drawn = true;
	for (uint32_t seed = 1; has_budget(search, from, tries_max); seed++) {
		for (uint32_t i = 0; i < CHOOSE_KIND_COUNT; i++)
			search->streams[i] = rng_choices(seed, (enum choice_kind)i);
		count_choice(from, NULL, goes_on_well(search));
	}
	search->drawn = false;
}

static void try_choices(struct critical_search *search, struct critical_from *from, uint32_t step)
{
	struct critical *critical = search->critical;
	const uint32_t tries_max = critical->options.continuations_max;

	note_questions(search);
	if (search->question_count == 0)
		return;
	/* two choices together make more than can be tried one by one */
	if (!try_single_choices(search, from, step, tries_max / 2) || search->question_count > 1)
		critical->cut = true;
	search->deviate = UINT32_MAX;
	try_drawn_choices(search, from, tries_max);
	if (from->choices.well) {
		critical->by_choices_found = true;
		critical->by_choices_step = step;
		critical->by_choices = *from;
	} else {
		critical->by_choices_tried += from->choices.tried;
	}
}

/* ---- all steps ---- */

static bool any_well(const struct critical_from *from)
{
	return from->left_out_well || from->rest_left_out_well || from->with_another.well || from->choices.well;
}

static void look_for_step(struct critical_search *search, uint32_t step)
{
	struct critical *critical = search->critical;
	struct critical_from from = {0};

	search->cost = 0;
	search->cost_max = CRITICAL_COST_MAX;
	try_without(search, &from, step);
	try_without_others(search, &from, step);
	try_choices(search, &from, step);
	if (any_well(&from)) {
		critical->found = true;
		critical->step = step;
		critical->from = from;
	} else {
		critical->after_tried +=
			from.left_out_tried + from.rest_left_out_tried + from.with_another.tried + from.choices.tried;
	}
	if (critical->found)
		search->cost = 0; /* what lies beyond has a budget of its own */
}

/* Beyond the critical step. */
static void look_further(struct critical_search *search, uint32_t step)
{
	struct critical *critical = search->critical;
	struct critical_from from = {0};

	search->cost_max = CRITICAL_COST_BEYOND_MAX;
	try_without(search, &from, step);
	if (critical->by_choices_found)
		return;
	if (search->cost >= search->cost_max)
		critical->cut = true;
	else
		try_choices(search, &from, step);
}

static void search_back(struct critical_search *search, uint32_t last)
{
	for (uint32_t step = last + 1; step-- > 0;) {
		walk_to(search, step);
		if (search->critical->found)
			look_further(search, step);
		else
			look_for_step(search, step);
	}
}

/* ---- the run that ended badly ---- */

/* The first bad verdict, and the steps whose expectations failed. */
static void read_run(struct critical_search *search)
{
	const struct run_result *result = &search->replay->result;
	struct critical *critical = search->critical;

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];

		if (!show_is_bad(verdict) || verdict->step >= search->scenario.step_count)
			continue;
		if (verdict->kind == VERDICT_EXPECTATION)
			search->failed[verdict->step] = true;
		if (!critical->bad.kind && !critical->options.quorate)
			critical->bad = *verdict;
	}
	critical->ended_badly = critical->bad.kind != 0 || (!critical->options.quorate && result->stuck);
}

static bool ends_without_quorum(struct critical_search *search)
{
	stage_run(&search->stage);
	return !any_node(search, true);
}

static void open_search(struct critical_search *search)
{
	const struct scenario *scenario = search->replay->scenario;
	const struct run_result *result = &search->replay->result;

	search->scenario = *scenario;
	search->steps = allocate(scenario->step_count, sizeof *search->steps);
	search->scenario.steps = search->steps;
	put_back(search, 0);
	search->failed = allocate(scenario->step_count, sizeof *search->failed);
	search->base = search->replay->choice;
	search->deviate = UINT32_MAX;
	stage_open(&search->stage, &(struct stage_plan){.scenario = &search->scenario,
							.choice = {search, choose_as_before},
							.seed = result->seed,
							.report = take_verdict,
							.ctx = search});
	stage_save(&search->stage, &search->start);
}

static void close_search(struct critical_search *search)
{
	stage_close(&search->stage);
	stage_copy_free(&search->start);
	stage_copy_free(&search->before);
	free(search->steps);
	free(search->failed);
	free(search->questions);
}

void critical_find(const struct replay *replay, const struct critical_options *options, struct critical *critical)
{
	struct critical_search search = {.replay = replay, .critical = critical};
	uint32_t last = replay->scenario->step_count - 1;

	memset(critical, 0, sizeof *critical);
	critical->options = *options;
	critical->step_count = replay->scenario->step_count;
	critical->averts = allocate(critical->step_count, sizeof *critical->averts);
	if (replay->scenario->step_count == 0)
		return;
	open_search(&search);
	read_run(&search);
	if (options->quorate)
		critical->ended_badly = ends_without_quorum(&search);
	if (critical->bad.kind)
		last = critical->bad.step;
	if (critical->ended_badly)
		search_back(&search, last);
	close_search(&search);
}

void critical_free(struct critical *critical)
{
	free(critical->averts);
	memset(critical, 0, sizeof *critical);
}
