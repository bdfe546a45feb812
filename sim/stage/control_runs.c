#include "sim/stage/control_runs.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/rules.h"
#include "sim/judge/verdict_policy.h"
#include "sim/stage/core_choice.h"

enum { BUILT_IN, OTHER_BUILD, CONTROL_COUNT };

struct control_verdict {
	uint64_t key;
	uint32_t step, defect;
};

struct control_progress { /* saved with the stage */
	bool is_over;
	uint32_t count, capacity;
	struct control_verdict *verdicts; /* of the steps that the real core has not left behind */
};

struct control_run {
	struct stage_plan plan;
	struct stage stage; /* opened at its first use */
	struct control_progress progress;
	uint64_t copy_number; /* of the copy that it equals; 0: none */
};

struct control_runs {
	struct stage *stage;
	check_report *report;
	void *ctx;
	bool can_run;   /* false: the inputs come from programs or a session, and cannot be repeated */
	uint32_t count; /* 2 with --against */
	struct control_run list[CONTROL_COUNT];
	size_t reported_bytes;
	uint64_t copy_count;
	bool has_diverged;
	bool *reported; /* by told_bit: the invariants' violations that were passed on */
};

struct control_runs_copy {
	struct stage_copy stages[CONTROL_COUNT];
	struct control_progress progress[CONTROL_COUNT];
	uint64_t number;
	bool has_diverged;
	bool reported[];
};

/* These are checked after each step, and hold between the nodes, whatever each of them computes. */
static bool is_of_invariant(const struct verdict *verdict)
{
	return (verdict->kind == VERDICT_BREACH || verdict->kind == VERDICT_HAZARD) &&
	       !verdict_is_difference(verdict) &&
	       rule_is_listed(RULE_LIST(RULE_I1, RULE_I2, RULE_I3, RULE_I7), verdict->rule);
}

static bool is_compared(const struct verdict *verdict)
{
	return verdict_fails(verdict) || verdict->kind == VERDICT_HAZARD;
}

/* ---- one control run ---- */

static void add_verdict(struct control_progress *progress, struct control_verdict verdict)
{
	progress->verdicts = grown_memory(progress->verdicts, progress->count, &progress->capacity, sizeof verdict);
	progress->verdicts[progress->count++] = verdict;
}

static void keep_verdict(void *ctx, const struct verdict *verdict)
{
	struct control_run *control = ctx;

	if (is_compared(verdict))
		add_verdict(&control->progress, (struct control_verdict){verdict_identity(verdict, BY_PLACE),
									 verdict->step, verdict->defect});
	if (is_of_invariant(verdict))
		judge_allow_repeat(&control->stage.judge, verdict);
}

static void run_until(struct control_run *control, uint32_t step)
{
	if (!control->stage.world)
		stage_open(&control->stage, &control->plan);
	while (!control->progress.is_over && world_step(control->stage.world) < step) {
		control->progress.is_over = !stage_advance(&control->stage);
		control->copy_number = 0;
	}
}

static void forget_before(struct control_progress *progress, uint32_t step)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < progress->count; i++)
		if (progress->verdicts[i].step >= step)
			progress->verdicts[kept++] = progress->verdicts[i];
	progress->count = kept;
}

/* NULL: the control run does not have it. */
static const struct control_verdict *find_verdict(struct control_run *control, const struct verdict *verdict)
{
	const uint64_t key = verdict_identity(verdict, BY_PLACE);

	run_until(control, verdict->step + 1);
	control->copy_number = 0;
	if (is_of_invariant(verdict))
		forget_before(&control->progress, verdict->step);
	for (uint32_t i = 0; i < control->progress.count; i++)
		if (control->progress.verdicts[i].key == key && control->progress.verdicts[i].step == verdict->step)
			return &control->progress.verdicts[i];
	return NULL;
}

/* ---- comparing ---- */

/* A core that has never differed from the reference model has made the built-in core's run, so that need not be repeated. */
static bool is_in_built_in(struct control_runs *controls, struct verdict *verdict)
{
	const struct control_verdict *same;

	if (verdict_is_difference(verdict))
		return false;
	if (!controls->has_diverged && (is_of_invariant(verdict) || verdict->kind == VERDICT_EXPECTATION))
		return true;
	if (!controls->can_run)
		return !controls->has_diverged && verdict->defect;
	same = find_verdict(&controls->list[BUILT_IN], verdict);
	if (same && verdict->kind == VERDICT_BREACH && same->defect != verdict->defect) {
		verdict->defect = same->defect;
		*verdict->why = '\0';
	}
	return same != NULL;
}

/*
 * What would explain the violation in corosync 3.1.7 does not explain it in this build. Between two builds a known
 * defect keeps its id: the old cases need no --known there, so that accepts only new ones, and on purpose.
 */
static void blame_build(const struct scenario *scenario, struct verdict *verdict)
{
	if (verdict->defect && verdict->kind == VERDICT_BREACH && verdict->comparison & VERDICT_OF_TWO_BUILDS)
		return;
	if (verdict->kind == VERDICT_HAZARD && (!verdict->hazard || hazard_is_expected(scenario, verdict)))
		return;
	if (verdict->hazard && strstr(verdict->came, " (hazard H"))
		*strstr(verdict->came, " (hazard H") = '\0';
	if (verdict->kind == VERDICT_HAZARD)
		verdict->kind = VERDICT_BREACH;
	if (verdict->defect || is_of_invariant(verdict)) {
		strcpy(verdict->why, "the built-in core does not violate this rule in the same step");
		memset(verdict->why_ids, 0, sizeof verdict->why_ids);
	}
	verdict->defect = verdict->hazard = 0;
}

static void compare(struct control_runs *controls, struct verdict *verdict)
{
	verdict->comparison = VERDICT_OF_REAL_CORE | (controls->count > OTHER_BUILD ? VERDICT_OF_TWO_BUILDS : 0);
	if (controls->count > OTHER_BUILD && !find_verdict(&controls->list[OTHER_BUILD], verdict))
		verdict->comparison |= VERDICT_IS_NEW;
	if (is_in_built_in(controls, verdict)) {
		verdict->comparison |= VERDICT_IN_BUILT_IN;
		return;
	}
	blame_build(controls->stage->scenario, verdict);
	controls->has_diverged = true;
}

/* The checker reports a rule once in a run. A violation that a control run has too must not hide a later one that it lacks. */
static bool is_repetition(struct control_runs *controls, const struct verdict *verdict)
{
	const bool is_shared = controls->count > OTHER_BUILD ? !(verdict->comparison & VERDICT_IS_NEW)
							     : verdict->comparison & VERDICT_IN_BUILT_IN;
	bool was_reported;

	if (!is_of_invariant(verdict) || (!is_shared && verdict->kind == VERDICT_BREACH))
		return false;
	judge_allow_repeat(&controls->stage->judge, verdict);
	ALWAYS(verdict->told_bit < controls->reported_bytes);
	was_reported = controls->reported[verdict->told_bit];
	controls->reported[verdict->told_bit] = true;
	return was_reported;
}

void control_runs_report(void *ctx, const struct verdict *given)
{
	struct control_runs *controls = ctx;
	struct verdict verdict = *given;

	if (is_compared(&verdict))
		compare(controls, &verdict);
	if (!is_repetition(controls, &verdict))
		controls->report(controls->ctx, &verdict);
}

static bool gets_stuck(struct control_run *control)
{
	run_until(control, UINT32_MAX);
	return world_stuck(control->stage.world) != NULL;
}

void control_runs_compare_stuck(struct control_runs *controls, struct verdict *verdict)
{
	verdict->comparison = VERDICT_OF_REAL_CORE | (controls->count > OTHER_BUILD ? VERDICT_OF_TWO_BUILDS : 0);
	if (controls->can_run && gets_stuck(&controls->list[BUILT_IN]))
		verdict->comparison |= VERDICT_IN_BUILT_IN;
	if (controls->count > OTHER_BUILD && !gets_stuck(&controls->list[OTHER_BUILD]))
		verdict->comparison |= VERDICT_IS_NEW;
}

bool control_runs_have_diverged(const struct control_runs *controls)
{
	return controls->has_diverged;
}

/* ---- opening and closing ---- */

struct control_runs *control_runs_open(struct stage *stage, const struct stage_plan *plan)
{
	const struct scenario *scenario = plan->scenario;
	struct control_runs *controls = allocate(1, sizeof *controls);

	*controls = (struct control_runs){.stage = stage, .report = plan->report, .ctx = plan->ctx};
	controls->can_run = !plan->outside.next && !scenario->is_open;
	controls->count = !controls->can_run ? 0 : core_other() ? CONTROL_COUNT : 1;
	for (uint32_t i = 0; i < controls->count; i++)
		controls->list[i].plan = (struct stage_plan){.scenario = scenario,
							     .choice = choice_for_second_world(plan->choice),
							     .seed = plan->seed,
							     .report = keep_verdict,
							     .ctx = &controls->list[i],
							     .core = i == OTHER_BUILD ? core_other() : NULL,
							     .is_control = true,
							     .steady = plan->steady};
	controls->reported_bytes = 1 + (RULE_I7 + 1) * ((size_t)scenario->node_count + scenario->client_count + 1);
	controls->reported = allocate(1, controls->reported_bytes);
	return controls;
}

void control_runs_close(struct control_runs *controls)
{
	for (uint32_t i = 0; i < controls->count; i++) {
		stage_close(&controls->list[i].stage);
		free(controls->list[i].progress.verdicts);
	}
	free(controls->reported);
	free(controls);
}

/* ---- snapshots ---- */

static void copy_progress(struct control_progress *to, const struct control_progress *from)
{
	to->is_over = from->is_over;
	to->count = 0;
	for (uint32_t i = 0; i < from->count; i++)
		add_verdict(to, from->verdicts[i]);
}

/* Control runs catch up now, because a search replaces the steps that have led here. */
void control_runs_save(struct control_runs *controls, struct control_runs_copy **copy)
{
	const uint32_t step = world_step(controls->stage->world);

	if (!*copy)
		*copy = allocate(1, sizeof **copy + controls->reported_bytes);
	(*copy)->number = ++controls->copy_count;
	for (uint32_t i = 0; i < controls->count; i++) {
		struct control_run *control = &controls->list[i];

		run_until(control, step);
		forget_before(&control->progress, step);
		stage_save(&control->stage, &(*copy)->stages[i]);
		copy_progress(&(*copy)->progress[i], &control->progress);
		control->copy_number = (*copy)->number;
	}
	(*copy)->has_diverged = controls->has_diverged;
	memcpy((*copy)->reported, controls->reported, controls->reported_bytes);
}

void control_runs_restore(struct control_runs *controls, const struct control_runs_copy *copy)
{
	for (uint32_t i = 0; i < controls->count; i++) {
		if (controls->list[i].copy_number == copy->number)
			continue;
		controls->list[i].copy_number = copy->number;
		stage_restore(&controls->list[i].stage, &copy->stages[i]);
		copy_progress(&controls->list[i].progress, &copy->progress[i]);
	}
	controls->has_diverged = copy->has_diverged;
	memcpy(controls->reported, copy->reported, controls->reported_bytes);
}

size_t control_runs_copy_bytes(const struct control_runs *controls, const struct control_runs_copy *copy)
{
	size_t bytes = sizeof *copy + controls->reported_bytes;

	for (uint32_t i = 0; i < controls->count; i++)
		bytes += stage_copy_bytes(&controls->list[i].stage, &copy->stages[i]);
	return bytes;
}

void control_runs_copy_free(struct control_runs_copy *copy)
{
	for (uint32_t i = 0; i < CONTROL_COUNT; i++) {
		stage_copy_free(&copy->stages[i]);
		free(copy->progress[i].verdicts);
	}
	free(copy);
}
