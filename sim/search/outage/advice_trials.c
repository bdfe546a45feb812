/* Advice is verified before it is given: the finding's fault sequence is run again with the advice applied. */
#include "sim/search/outage/outage_analysis.h"

#include "sim/search/outage/outage_sequences.h"
#include "sim/search/outage/outage_text.h"

#define TRIALS_MAX 6u           /* findings; each trial takes about as long as the original runs */
#define TRIALS_BUDGET_MS 40000u /* CPU budget in quick mode */
#define EXPENSIVE_RUN_MS 8000u  /* above this cost per run, stop at the seed that showed the finding */

/* Was the service running before the first failure? */
static bool was_running(const struct outage_analysis *analysis, uint32_t service)
{
	for (uint32_t i = 0; i < analysis->group_count; i++)
		if (outage_group_has(&analysis->groups[i], service))
			return analysis->groups[i].initial_nodes != 0;
	return false;
}

/* Is at least one service up at the end of every event? */
static bool keeps_serving(const struct outage_analysis *analysis, const struct outcome_sequence *sequence)
{
	for (uint32_t run = 0; run < sequence->run_count; run++)
		for (uint32_t event = 0; event < sequence->event_count; event++) {
			const struct outcome_run *current = &sequence->runs[run];
			uint64_t until_ns = outage_event_end_ns(sequence, current, event);
			uint32_t down = 0, all = 0;

			for (uint32_t i = 0; i < current->downtime_count; i++)
				down += was_running(analysis, current->downtimes[i].service) &&
					current->downtimes[i].from_ns < until_ns &&
					(current->downtimes[i].persists ||
					 current->downtimes[i].until_ns >= until_ns);
			for (uint32_t i = 0; i < analysis->group_count; i++)
				all += analysis->groups[i].initial_nodes ? analysis->groups[i].count : 0;
			if (down >= all)
				return false;
		}
	return true;
}

/* Were several of these nodes fenced in one run? A delay may only turn a fence race into a fence loop. */
static bool fenced_in_turn(const struct outcome_sequence *sequence, uint32_t nodes)
{
	for (uint32_t run = 0; run < sequence->run_count; run++) {
		uint32_t fenced = 0;

		for (uint32_t i = 0; i < sequence->runs[run].power_off_count; i++)
			if (sequence->runs[run].power_offs[i].fenced)
				fenced |= nodes & 1u << sequence->runs[run].power_offs[i].node;
		if (fenced & (fenced - 1))
			return true;
	}
	return false;
}

/*
 * A partial improvement counts: one node may lack the capacity for everything that ran on two, and it is better to be
 * down than to run twice.
 */
static enum advice_result compare_harm(struct outage_analysis *analysis, struct outage_finding *finding,
				       struct outage_analysis *tried)
{
	const struct outage_finding *left = NULL;

	for (uint32_t i = 0; i < tried->finding_count; i++) {
		if (tried->findings[i].problem == finding->problem)
			return ADVICE_FAILS;
		if (!finding_is_fixable(&tried->findings[i]))
			continue;
		if (left != NULL || tried->findings[i].problem != PROBLEM_STAYS_DOWN ||
		    finding->problem > PROBLEM_STAYS_DOWN)
			return ADVICE_FAILS;
		left = &tried->findings[i];
	}
	for (uint32_t i = 0; finding->problem == PROBLEM_FENCE_RACE && i < tried->outcome->sequence_count; i++)
		if (fenced_in_turn(&tried->outcome->sequences[i], finding->nodes))
			return ADVICE_FAILS;
	finding->still_down = NULL;
	if (left == NULL)
		return ADVICE_HELPS;
	finding->still_down = analysis_format(analysis, "%s", describe_problem(tried, left));
	return finding->problem == PROBLEM_MULTIPLE_ACTIVE ||
			       keeps_serving(tried, &tried->outcome->sequences[left->sequence])
		       ? ADVICE_HELPS
		       : ADVICE_FAILS;
}

/* Runs the finding's sequence again with the advice's changes applied to the CIB. */
static enum advice_result try_changes(const struct outage_plan *plan, struct outage_analysis *now,
				      struct outage_finding *finding, const struct outage_advice *advice)
{
	const struct outcome_sequence *sequence = &now->outcome->sequences[finding->sequence];
	struct outage_plan tried = *plan;
	const char *changes[OUTAGE_CHANGES_MAX];
	enum advice_result trial = ADVICE_UNVERIFIED;
	struct outcome outcome;
	struct outage_analysis analysis;
	char why[2048];

	if (plan->change_count + ADVICE_MAX > OUTAGE_CHANGES_MAX)
		return ADVICE_UNVERIFIED;
	for (uint32_t i = 0; i < plan->change_count; i++)
		changes[i] = plan->changes[i];
	changes[tried.change_count++] = advice->change;
	for (uint32_t i = 0; advice->also[i] != NULL; i++)
		changes[tried.change_count++] = advice->also[i];
	tried.changes = changes;
	tried.only = sequence->name;
	tried.is_quick = tried.is_brief = false;
	tried.seeds = plan->is_quick && sequences_run_ms(now->outcome) > EXPENSIVE_RUN_MS ? finding->run + 1
											  : sequence->run_count;
	if (!outage_run_all(&tried, &outcome, why, sizeof why))
		return ADVICE_UNVERIFIED;
	analysis_make(&analysis, &outcome);
	if (!outcome.stopped && analysis.run_count > analysis.unfinished)
		trial = compare_harm(now, finding, &analysis);
	analysis_free(&analysis);
	outcome_free(&outcome);
	return trial;
}

/* A node that is up and not isolated after the failure, where an administrator could run a command. */
static uint32_t surviving_node(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[finding->sequence];
	const struct outcome_run *run = &sequence->runs[finding->run];
	uint64_t now_ns = outage_event_end_ns(sequence, run, finding->event) - 1;
	uint32_t node = 0, down = outcome_nodes_off(run, now_ns);

	if (sequence->events[finding->event].kind == OUTAGE_ISOLATE)
		down |= 1u << sequence->events[finding->event].node;
	while (node + 1 < analysis->outcome->node_count && down >> node & 1)
		node++;
	return node;
}

/* Did the command bring services back? One node may lack the capacity for all of them. */
static enum advice_result check_recovery(struct outage_analysis *analysis, struct outage_finding *finding,
					 const struct outcome_run *run)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[finding->sequence];
	const struct outcome_run *before = &sequence->runs[finding->run];
	/* The command takes the place of the next event. */
	uint64_t next_ns =
		finding->event + 1 < sequence->event_count ? before->event_ns[finding->event + 1] : before->end_ns;
	uint64_t command_ns = run->event_ns[finding->event] + next_ns - before->event_ns[finding->event];
	struct outage_group still = {.services =
					     analysis_alloc(analysis, run->downtime_count, sizeof(*still.services))};
	bool any_back = false;

	for (uint32_t i = 0; i < run->downtime_count; i++) {
		const struct outcome_downtime *downtime = &run->downtimes[i];

		if (downtime->persists && was_running(analysis, downtime->service))
			still.services[still.count++] = downtime->service;
		any_back |= !downtime->persists && downtime->from_ns < command_ns && downtime->until_ns > command_ns;
	}
	finding->still_down = still.count == 0 ? NULL : describe_services(analysis, &still);
	return still.count == 0 || any_back ? ADVICE_HELPS : ADVICE_FAILS;
}

static enum advice_result try_command(const struct outage_plan *plan, struct outage_analysis *analysis,
				      struct outage_finding *finding, const char *command)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[finding->sequence];
	struct outage_plan tried = *plan;
	enum advice_result trial = ADVICE_UNVERIFIED;
	struct outcome outcome;
	char why[2048];

	tried.only = sequence->name;
	tried.is_quick = tried.is_brief = false;
	tried.seeds = 1;
	tried.skipped_seeds = (uint32_t)sequence->runs[finding->run].seed - 1;
	tried.command = command;
	tried.command_event = finding->event;
	tried.command_node = surviving_node(analysis, finding);
	if (!outage_run_all(&tried, &outcome, why, sizeof why))
		return ADVICE_UNVERIFIED;
	for (uint32_t i = 0; i < outcome.sequence_count && !outcome.stopped; i++) {
		const struct outcome_run *run = outcome.sequences[i].runs;

		if (outcome.sequences[i].run_count == 0 || run->error)
			continue;
		trial = check_recovery(analysis, finding, run);
	}
	outcome_free(&outcome);
	return trial;
}

/* No single change helped, but they may depend on each other. */
static bool combination_helps(const struct outage_plan *plan, struct outage_analysis *analysis,
			      struct outage_finding *finding, const struct outage_advice *list, uint32_t count)
{
	const struct outage_advice all = advice_combine(analysis, list, count);

	if (all.change == NULL || try_changes(plan, analysis, finding, &all) != ADVICE_HELPS)
		return false;
	finding->advice = ADVICE_COMBINED;
	finding->trial = ADVICE_HELPS;
	return true;
}

static void try_all(const struct outage_plan *plan, struct outage_analysis *analysis, struct outage_finding *finding)
{
	struct outage_advice list[ADVICE_MAX];
	uint32_t count = advice_candidates(analysis, finding, list);

	for (finding->advice = 0; finding->advice < count; finding->advice++) {
		const struct outage_advice *advice = &list[finding->advice];

		if (advice->change == NULL && combination_helps(plan, analysis, finding, list, finding->advice))
			return;
		if (advice->change == NULL && !advice->recovers) {
			finding->trial = ADVICE_UNVERIFIED;
			return;
		}
		finding->trial = advice->change ? try_changes(plan, analysis, finding, advice)
						: try_command(plan, analysis, finding, advice->command);
		if (finding->trial != ADVICE_FAILS)
			return;
	}
	finding->trial = ADVICE_UNVERIFIED; /* the fallback advice cannot be verified */
}

void advice_verify(const struct outage_plan *plan, struct outage_analysis *analysis)
{
	uint32_t tried = 0, spent_ms = 0;

	for (uint32_t i = 0; i < analysis->finding_count && tried < TRIALS_MAX; i++) {
		const struct outcome_sequence *sequence =
			&analysis->outcome->sequences[analysis->findings[i].sequence];

		if ((plan->stop && *plan->stop) || (plan->is_quick && spent_ms >= TRIALS_BUDGET_MS))
			return;
		spent_ms += sequence->run_count * sequences_run_ms(analysis->outcome);
		try_all(plan, analysis, &analysis->findings[i]);
		tried++;
	}
}
