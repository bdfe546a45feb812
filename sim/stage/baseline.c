#include "sim/stage/baseline.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/rules.h"
#include "sim/judge/verdict_policy.h"
#include "sim/stage/core_choice.h"

enum { BUILT_IN, OTHER_BUILD, BASELINE_COUNT };

struct baseline_verdict {
	uint64_t key;
	uint32_t step, defect;
};

struct baseline_progress { /* saved with the stage */
	bool is_over;
	uint32_t count, capacity;
	struct baseline_verdict *verdicts; /* of the steps that the real core has not left behind */
};

struct baseline {
	struct stage_plan plan;
	struct stage stage; /* opened at its first use */
	struct baseline_progress progress;
	uint64_t copy_number; /* of the copy that it equals; 0: none */
};

struct baselines {
	struct stage *stage;
	check_report *report;
	void *ctx;
	bool can_run;   /* false: the inputs come from programs or a session, and cannot be repeated */
	uint32_t count; /* 2 with --against */
	struct baseline list[BASELINE_COUNT];
	size_t reported_bytes;
	uint64_t copy_count;
	bool has_diverged;
	bool *reported; /* by told_bit: the invariants' violations that were passed on */
};

struct baselines_copy {
	struct stage_copy stages[BASELINE_COUNT];
	struct baseline_progress progress[BASELINE_COUNT];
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

/* ---- one baseline ---- */

static void add_verdict(struct baseline_progress *progress, struct baseline_verdict verdict)
{
	progress->verdicts = grown_memory(progress->verdicts, progress->count, &progress->capacity, sizeof verdict);
	progress->verdicts[progress->count++] = verdict;
}

static void keep_verdict(void *ctx, const struct verdict *verdict)
{
	struct baseline *baseline = ctx;

	if (is_compared(verdict))
		add_verdict(&baseline->progress, (struct baseline_verdict){verdict_identity(verdict, BY_PLACE),
									   verdict->step, verdict->defect});
	if (is_of_invariant(verdict))
		judge_allow_repeat(&baseline->stage.judge, verdict);
}

static void run_until(struct baseline *baseline, uint32_t step)
{
	if (!baseline->stage.world)
		stage_open(&baseline->stage, &baseline->plan);
	while (!baseline->progress.is_over && world_step(baseline->stage.world) < step) {
		baseline->progress.is_over = !stage_advance(&baseline->stage);
		baseline->copy_number = 0;
	}
}

static void forget_before(struct baseline_progress *progress, uint32_t step)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < progress->count; i++)
		if (progress->verdicts[i].step >= step)
			progress->verdicts[kept++] = progress->verdicts[i];
	progress->count = kept;
}

/* NULL: the baseline does not have it. */
static const struct baseline_verdict *find_verdict(struct baseline *baseline, const struct verdict *verdict)
{
	const uint64_t key = verdict_identity(verdict, BY_PLACE);

	run_until(baseline, verdict->step + 1);
	baseline->copy_number = 0;
	if (is_of_invariant(verdict))
		forget_before(&baseline->progress, verdict->step);
	for (uint32_t i = 0; i < baseline->progress.count; i++)
		if (baseline->progress.verdicts[i].key == key && baseline->progress.verdicts[i].step == verdict->step)
			return &baseline->progress.verdicts[i];
	return NULL;
}

/* ---- comparing ---- */

/* A core that has never differed from the reference model has made the built-in core's run, so that need not be repeated. */
static bool is_in_built_in(struct baselines *baselines, struct verdict *verdict)
{
	const struct baseline_verdict *same;

	if (verdict_is_difference(verdict))
		return false;
	if (!baselines->has_diverged && (is_of_invariant(verdict) || verdict->kind == VERDICT_EXPECTATION))
		return true;
	if (!baselines->can_run)
		return !baselines->has_diverged && verdict->defect;
	same = find_verdict(&baselines->list[BUILT_IN], verdict);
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

static void compare(struct baselines *baselines, struct verdict *verdict)
{
	verdict->comparison = VERDICT_OF_REAL_CORE | (baselines->count > OTHER_BUILD ? VERDICT_OF_TWO_BUILDS : 0);
	if (baselines->count > OTHER_BUILD && !find_verdict(&baselines->list[OTHER_BUILD], verdict))
		verdict->comparison |= VERDICT_IS_NEW;
	if (is_in_built_in(baselines, verdict)) {
		verdict->comparison |= VERDICT_IN_BUILT_IN;
		return;
	}
	blame_build(baselines->stage->scenario, verdict);
	baselines->has_diverged = true;
}

/* The checker reports a rule once in a run. A violation that a baseline has too must not hide a later one that it lacks. */
static bool is_repetition(struct baselines *baselines, const struct verdict *verdict)
{
	const bool is_shared = baselines->count > OTHER_BUILD ? !(verdict->comparison & VERDICT_IS_NEW)
							      : verdict->comparison & VERDICT_IN_BUILT_IN;
	bool was_reported;

	if (!is_of_invariant(verdict) || (!is_shared && verdict->kind == VERDICT_BREACH))
		return false;
	judge_allow_repeat(&baselines->stage->judge, verdict);
	ALWAYS(verdict->told_bit < baselines->reported_bytes);
	was_reported = baselines->reported[verdict->told_bit];
	baselines->reported[verdict->told_bit] = true;
	return was_reported;
}

void baselines_report(void *ctx, const struct verdict *given)
{
	struct baselines *baselines = ctx;
	struct verdict verdict = *given;

	if (is_compared(&verdict))
		compare(baselines, &verdict);
	if (!is_repetition(baselines, &verdict))
		baselines->report(baselines->ctx, &verdict);
}

static bool gets_stuck(struct baseline *baseline)
{
	run_until(baseline, UINT32_MAX);
	return world_stuck(baseline->stage.world) != NULL;
}

void baselines_compare_stuck(struct baselines *baselines, struct verdict *verdict)
{
	verdict->comparison = VERDICT_OF_REAL_CORE | (baselines->count > OTHER_BUILD ? VERDICT_OF_TWO_BUILDS : 0);
	if (baselines->can_run && gets_stuck(&baselines->list[BUILT_IN]))
		verdict->comparison |= VERDICT_IN_BUILT_IN;
	if (baselines->count > OTHER_BUILD && !gets_stuck(&baselines->list[OTHER_BUILD]))
		verdict->comparison |= VERDICT_IS_NEW;
}

bool baselines_have_diverged(const struct baselines *baselines)
{
	return baselines->has_diverged;
}

/* ---- opening and closing ---- */

struct baselines *baselines_open(struct stage *stage, const struct stage_plan *plan)
{
	const struct scenario *scenario = plan->scenario;
	struct baselines *baselines = allocate(1, sizeof *baselines);

	*baselines = (struct baselines){.stage = stage, .report = plan->report, .ctx = plan->ctx};
	baselines->can_run = !plan->outside.next && !scenario->is_open;
	baselines->count = !baselines->can_run ? 0 : core_other() ? BASELINE_COUNT : 1;
	for (uint32_t i = 0; i < baselines->count; i++)
		baselines->list[i].plan = (struct stage_plan){.scenario = scenario,
							      .choice = choice_for_second_world(plan->choice),
							      .seed = plan->seed,
							      .report = keep_verdict,
							      .ctx = &baselines->list[i],
							      .core = i == OTHER_BUILD ? core_other() : NULL,
							      .is_baseline = true,
							      .steady = plan->steady};
	baselines->reported_bytes = 1 + (RULE_I7 + 1) * ((size_t)scenario->node_count + scenario->client_count + 1);
	baselines->reported = allocate(1, baselines->reported_bytes);
	return baselines;
}

void baselines_close(struct baselines *baselines)
{
	for (uint32_t i = 0; i < baselines->count; i++) {
		stage_close(&baselines->list[i].stage);
		free(baselines->list[i].progress.verdicts);
	}
	free(baselines->reported);
	free(baselines);
}

/* ---- snapshots ---- */

static void copy_progress(struct baseline_progress *to, const struct baseline_progress *from)
{
	to->is_over = from->is_over;
	to->count = 0;
	for (uint32_t i = 0; i < from->count; i++)
		add_verdict(to, from->verdicts[i]);
}

/* Baselines catch up now, because a search replaces the steps that have led here. */
void baselines_save(struct baselines *baselines, struct baselines_copy **copy)
{
	const uint32_t step = world_step(baselines->stage->world);

	if (!*copy)
		*copy = allocate(1, sizeof **copy + baselines->reported_bytes);
	(*copy)->number = ++baselines->copy_count;
	for (uint32_t i = 0; i < baselines->count; i++) {
		struct baseline *baseline = &baselines->list[i];

		run_until(baseline, step);
		forget_before(&baseline->progress, step);
		stage_save(&baseline->stage, &(*copy)->stages[i]);
		copy_progress(&(*copy)->progress[i], &baseline->progress);
		baseline->copy_number = (*copy)->number;
	}
	(*copy)->has_diverged = baselines->has_diverged;
	memcpy((*copy)->reported, baselines->reported, baselines->reported_bytes);
}

void baselines_restore(struct baselines *baselines, const struct baselines_copy *copy)
{
	for (uint32_t i = 0; i < baselines->count; i++) {
		if (baselines->list[i].copy_number == copy->number)
			continue;
		baselines->list[i].copy_number = copy->number;
		stage_restore(&baselines->list[i].stage, &copy->stages[i]);
		copy_progress(&baselines->list[i].progress, &copy->progress[i]);
	}
	baselines->has_diverged = copy->has_diverged;
	memcpy(baselines->reported, copy->reported, baselines->reported_bytes);
}

size_t baselines_copy_bytes(const struct baselines *baselines, const struct baselines_copy *copy)
{
	size_t bytes = sizeof *copy + baselines->reported_bytes;

	for (uint32_t i = 0; i < baselines->count; i++)
		bytes += stage_copy_bytes(&baselines->list[i].stage, &copy->stages[i]);
	return bytes;
}

void baselines_copy_free(struct baselines_copy *copy)
{
	for (uint32_t i = 0; i < BASELINE_COUNT; i++) {
		stage_copy_free(&copy->stages[i]);
		free(copy->progress[i].verdicts);
	}
	free(copy);
}
