/* A change is tried before it is recommended: on the finding's fault sequence, and on the network splits. */
#include "sim/admin/outage/outage_analysis.h"

#include "sim/admin/outage/outage_sequences.h"
#include "sim/admin/outage/outage_text.h"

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
static bool fenced_in_turn(const struct outcome *outcome, uint32_t nodes)
{
	EACH_RUN(outcome, sequence, run) {
		uint32_t fenced = 0;

		for (uint32_t i = 0; i < run->power_off_count; i++)
			if (run->power_offs[i].fenced)
				fenced |= nodes & 1u << run->power_offs[i].node;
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
	if (finding->problem == PROBLEM_FENCE_RACE && fenced_in_turn(tried->outcome, finding->nodes))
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

static bool runs_twice(const struct outcome_sequence *sequence, uint32_t service)
{
	for (const struct outcome_run *run = sequence->runs; run < sequence->runs + sequence->run_count; run++)
		for (uint32_t i = 0; i < run->overlap_count; i++)
			if (run->overlaps[i].service == service)
				return true;
	return false;
}

/* Does a service run twice that did not in the same sequence without the change? */
static bool adds_overlap(const struct outcome_sequence *before, const struct outcome *changed)
{
	EACH_RUN(changed, sequence, run)
		for (uint32_t i = 0; i < run->overlap_count; i++)
			if (!runs_twice(before, run->overlaps[i].service))
				return true;
	return false;
}

/* Runs one sequence with the plan's changes. finding: that they must cure; NULL: they must only do no harm. */
static enum advice_result try_sequence(struct outage_plan plan, struct outage_analysis *now,
				       const struct outcome_sequence *sequence, struct outage_finding *finding)
{
	enum advice_result result;
	struct outcome outcome;
	struct outage_analysis tried;
	char why[2048];

	plan.only = sequence->name;
	plan.is_quick = plan.is_brief = false;
	if (!outage_run_all(&plan, &outcome, why, sizeof why))
		return ADVICE_UNVERIFIED;
	analysis_make(&tried, &outcome);
	if (outcome.stopped || tried.run_count == 0 || tried.unfinished != 0)
		result = ADVICE_UNVERIFIED;
	else if (adds_overlap(sequence, &outcome) ||
		 tried.idle.count + tried.late.count > now->idle.count + now->late.count)
		result = ADVICE_FAILS;
	else
		result = finding != NULL ? compare_harm(now, finding, &tried) : ADVICE_HELPS;
	analysis_free(&tried);
	outcome_free(&outcome);
	return result;
}

static bool is_lasting_split(const struct outcome_sequence *sequence)
{
	return sequence->run_count != 0 && sequence->event_count == 2 && sequence->events[1].kind == OUTAGE_HEAL &&
	       (sequence->events[0].kind == OUTAGE_ISOLATE || sequence->events[0].kind == OUTAGE_EVEN_SPLIT);
}

static enum advice_result try_changes(const struct outage_plan *plan, struct outage_analysis *now,
				      struct outage_finding *finding, const struct outage_advice *advice)
{
	const struct outcome *outcome = now->outcome;
	const struct outcome_sequence *own = &outcome->sequences[finding->sequence];
	struct outage_plan tried = *plan;
	const char *changes[OUTAGE_CHANGES_MAX];
	enum advice_result result;

	for (uint32_t i = 0; i < plan->change_count; i++)
		changes[i] = plan->changes[i];
	for (const char *const *change = advice->changes; *change != NULL; change++) {
		if (tried.change_count == OUTAGE_CHANGES_MAX)
			return ADVICE_UNVERIFIED;
		changes[tried.change_count++] = *change;
	}
	tried.changes = changes;
	tried.seeds =
		plan->is_quick && sequences_run_ms(outcome) > EXPENSIVE_RUN_MS ? finding->run + 1 : own->run_count;
	result = try_sequence(tried, now, own, finding);
	tried.seeds = 1;
	for (uint32_t i = 0; i < outcome->sequence_count && result == ADVICE_HELPS; i++)
		if (i != finding->sequence && is_lasting_split(&outcome->sequences[i]))
			result = try_sequence(tried, now, &outcome->sequences[i], NULL);
	return result;
}

/* If no single change helps, they may depend on each other. False: there is no change to try. */
static bool try_all(const struct outage_plan *plan, struct outage_analysis *analysis, struct outage_finding *finding)
{
	struct outage_advice list[ADVICE_MAX];
	const uint32_t count = advice_candidates(analysis, finding, list) - 1;

	for (finding->advice = 0; finding->advice < count; finding->advice++) {
		finding->trial = try_changes(plan, analysis, finding, &list[finding->advice]);
		if (finding->trial != ADVICE_FAILS)
			return true;
	}
	if (count < 2)
		return count != 0;
	list[0] = advice_combine(analysis, list, count);
	finding->advice = ADVICE_COMBINED;
	finding->trial = try_changes(plan, analysis, finding, list);
	return true;
}

void advice_verify(const struct outage_plan *plan, struct outage_analysis *analysis)
{
	uint32_t tried = 0, spent_ms = 0;

	for (uint32_t i = 0; i < analysis->finding_count && tried < TRIALS_MAX; i++) {
		const struct outcome_sequence *sequence =
			&analysis->outcome->sequences[analysis->findings[i].sequence];

		if ((plan->stop && *plan->stop) || (plan->is_quick && spent_ms >= TRIALS_BUDGET_MS))
			return;
		if (!try_all(plan, analysis, &analysis->findings[i]))
			continue;
		spent_ms += sequence->run_count * sequences_run_ms(analysis->outcome);
		tried++;
	}
}
