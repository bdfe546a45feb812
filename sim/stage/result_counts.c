#include "sim/stage/result_counts.h"

#include "sim/base/ensure.h"
#include "sim/judge/verdict_policy.h"

#define VERDICTS_KEPT 1000u

/* `change` is 1 or -1. A hazard that fails the run counts as both. */
static void count_verdict(struct run_result *result, const struct verdict *verdict, int change)
{
	const uint32_t one = (uint32_t)change;
	const uint32_t reported = verdict->reported_kind ? verdict->reported_kind : verdict->kind;
	const bool is_accepted = verdict->kind == VERDICT_FINDING;

	result->failures += one * verdict_fails(verdict);
	result->findings += one * is_accepted;
	result->hazards += one * (reported == VERDICT_HAZARD && !is_accepted);
	result->warnings += one * (verdict->kind == VERDICT_WARNING);
	result->inert += one * (verdict->kind == VERDICT_INERT);
	result->remarks += one * (verdict->kind == VERDICT_REMARK);
	result->vacuous |= verdict->kind == VERDICT_VACUOUS;
	result->unheard |= verdict->kind == VERDICT_UNHEARD;
}

/* Failures have a limit of their own, so that none is lost among remarks. */
static void append_verdict(struct run_result *result, const struct verdict *verdict)
{
	uint32_t failures = result->failures < VERDICTS_KEPT ? result->failures : VERDICTS_KEPT;
	/* A session decides about its warnings at its end, so other notes leave space for what may then fail. */
	const bool is_minor =
		result->scenario->is_open && verdict->kind != VERDICT_WARNING && verdict->kind != VERDICT_HAZARD;

	if (verdict_fails(verdict) ? result->failures > VERDICTS_KEPT
				   : result->verdict_count - failures >= VERDICTS_KEPT / (is_minor ? 2 : 1))
		return;
	result->verdicts = doubled(result->verdicts, result->verdict_count, sizeof *verdict);
	result->verdicts[result->verdict_count++] = *verdict;
}

void run_result_add(struct run_result *result, const struct verdict *verdict)
{
	count_verdict(result, verdict, 1);
	append_verdict(result, verdict);
}

void run_result_accept(struct run_result *result, struct verdict *verdict, enum acceptance reason)
{
	count_verdict(result, verdict, -1);
	verdict_accept(verdict, reason);
	count_verdict(result, verdict, 1);
}

void run_result_count_stuck(struct run_result *result)
{
	if (!result->stuck || result->is_stuck_counted)
		return;
	result->is_stuck_counted = true;
	count_verdict(result, &(struct verdict){.kind = VERDICT_EXPECTATION}, 1);
}
