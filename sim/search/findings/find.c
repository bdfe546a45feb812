/*
 * What follows a breach is not told as a lack of quorum: the cluster is no longer to be trusted.
 */
#include "sim/search/findings/find.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/known_ids.h"
#include "sim/stage/control_runs.h"

struct finding_run {
	const struct scenario *scenario;
	struct stage stage;
	find_report *report;
	void *ctx;
	const bool *enough; /* the run ends as soon as this is true; NULL: at its end */
	bool breached, has_differed, has_synced;
	uint8_t refusals[VQ_PROCESSORS_MAX]; /* by node: enum vq_refusal, of its last start */
};

/* Is it the step's own expectation of quorum? No reason excuses the same condition under `always`. */
static bool wants_quorum(const struct finding_run *run, const struct verdict *verdict)
{
	const struct expectation *expect;

	if (verdict->expectation != EXPECTED_QUORATE || verdict->step >= run->scenario->step_count)
		return false;
	expect = &run->scenario->steps[verdict->step].expect;
	for (uint32_t i = 0; i < expect->quorate_count; i++)
		if (expect->quorate[i].node == verdict->node && expect->quorate[i].quorate &&
		    expect->quorate[i].at.line == verdict->at.line && expect->quorate[i].at.column == verdict->at.column)
			return true;
	return false;
}

static void take_verdict(void *ctx, const struct verdict *verdict)
{
	struct finding_run *run = ctx;
	const struct world_view view = world_view(run->stage.world);
	struct search_finding found = finding_without_subject(verdict);

	switch (verdict->kind) {
	case VERDICT_BREACH:
	case VERDICT_HAZARD:
		run->breached = run->breached || verdict_ends_sequence(verdict);
		run->has_differed = run->has_differed || verdict_is_changed_behaviour(verdict);
		if (verdict_is_changed_behaviour(verdict)) /* one change shows in many places of a rule */
			found.verdict.variant = 0;
		break;
	case VERDICT_EXPECTATION:
		if (!wants_quorum(run, verdict))
			break;
		if (run->breached)
			return;
		found.kind = FINDING_NO_QUORUM;
		found.verdict.variant = 0; /* `why` is its failure mode */
		found.why = why_not_quorate(run->scenario, &view, verdict->node, run->refusals, &found.refusal,
					    found.reason);
		if (found.why == WHY_REFUSED && run->refusals[verdict->node])
			found.verdict.why[0] = '\0'; /* the reason says why that node does not start */
		break;
	default:
		return;
	}
	run->report(run->ctx, &found);
}

static void observe_run(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct finding_run *run = ctx;

	(void)view;
	if (observation->kind == OBSERVE_NODE_REFUSED)
		run->refusals[observation->node] =
			observation->number == VQ_ACCEPTED ? WHY_REFUSED_FILE : (uint8_t)observation->number;
	else if (observation->kind == OBSERVE_NODE_UP)
		run->refusals[observation->node] = VQ_ACCEPTED;
	else if (observation->kind == OBSERVE_ACTIVATED)
		run->has_synced = true;
}

static void restless(struct finding_run *run, const struct world *world)
{
	struct search_finding found = {.kind = FINDING_UNSETTLED, .rule = UINT32_MAX};

	found.verdict.step = world_step(world);
	found.verdict.time_ns = world_now_ns(world);
	found.verdict.node = found.verdict.client = UINT32_MAX;
	strcpy(found.verdict.expected, "the cluster settles");
	strcpy(found.verdict.came, world_stuck(world));
	if (run->stage.controls)
		control_runs_compare_stuck(run->stage.controls, &found.verdict);
	run->report(run->ctx, &found);
}

static void play_for_findings(struct finding_run *run, struct choice choice, uint64_t seed,
			      const struct observer *watcher)
{
	const struct observer observers[] = {{.ctx = run, .observe = observe_run},
					     watcher ? *watcher : (struct observer){0}};

	stage_open(&run->stage, &(struct stage_plan){.scenario = run->scenario,
						     .choice = choice,
						     .seed = seed,
						     .report = take_verdict,
						     .ctx = run,
						     .observers = observers,
						     .observer_count = watcher ? 2 : 1});
	while (!(run->enough && *run->enough) && stage_advance(&run->stage))
		;
	if (world_stuck(run->stage.world))
		restless(run, run->stage.world);
	if ((run->breached || run->has_differed) && !run->has_synced)
		run->report(run->ctx,
			    &(struct search_finding){.kind = FINDING_NOTHING_CHECKED,
						     .rule = UINT32_MAX,
						     .verdict = verdict_of_nothing_checked(
							     run->scenario, world_now_ns(run->stage.world))});
}

void find(const struct scenario *scenario, struct choice choice, uint64_t seed, find_report *report, void *ctx,
	  struct find_totals *totals)
{
	find_watched(scenario, choice, seed, report, ctx, totals, NULL);
}

void find_watched(const struct scenario *scenario, struct choice choice, uint64_t seed, find_report *report,
		  void *ctx, struct find_totals *totals, const struct observer *watcher)
{
	struct finding_run run = {.scenario = scenario, .report = report, .ctx = ctx};

	play_for_findings(&run, choice, seed, watcher);
	if (totals) {
		totals->events += world_events(run.stage.world);
		totals->callbacks += check_callbacks(run.stage.check);
		totals->virtual_ns += world_now_ns(run.stage.world);
		sometimes_tally_add(&totals->sometimes, check_sometimes(run.stage.check));
		for (uint32_t i = 0; totals->exercised && i < check_rule_count; i++)
			totals->exercised[i] += check_exercised(run.stage.check, i);
	}
	stage_close(&run.stage);
}

struct looking {
	find_wanted *is_wanted;
	const void *ctx;
	struct search_finding *first;
	bool shown;
};

static void look_for_wanted(void *ctx, const struct search_finding *found)
{
	struct looking *looking = ctx;

	if (looking->shown || !looking->is_wanted(looking->ctx, found))
		return;
	looking->shown = true;
	*looking->first = *found;
}

bool find_first(const struct scenario *scenario, struct choice choice, uint64_t seed, find_wanted *is_wanted,
		const void *ctx, struct search_finding *first)
{
	struct looking looking = {is_wanted, ctx, first, false};
	struct finding_run run = {
		.scenario = scenario, .report = look_for_wanted, .ctx = &looking, .enough = &looking.shown};

	play_for_findings(&run, choice, seed, NULL);
	stage_close(&run.stage);
	return looking.shown;
}
