#include "sim/search/findings/run_findings.h"

#include "sim/judge/programs/needs_quorum.h"
#include "sim/judge/rules.h"

bool verdict_blames_search(const struct verdict *verdict)
{
	return verdict->rule == RULE_NO_RESUME && verdict->variant == VACANCY_IS_UNNOTICED;
}

void run_findings_add(struct run_findings *findings, const struct search_finding *finding)
{
	if (!findings->count ||
	    (findings->count == 1 && findings->list[0].verdict.defect && !finding->verdict.defect))
		findings->list[findings->count++] = *finding;
}

/* Failure number `index`; the one after the last verdict is a run that did not finish. False: that is no failure. */
static bool failure_at(const struct run_result *result, uint32_t index, struct search_finding *finding)
{
	if (result->not_executed || result->interrupted)
		return false;
	if (index < result->verdict_count) {
		if (verdict_fails(&result->verdicts[index]))
			*finding = finding_of_verdict(&result->verdicts[index]);
		return verdict_fails(&result->verdicts[index]);
	}
	if (!result->stuck)
		return false;
	*finding = (struct search_finding){
		.kind = FINDING_UNSETTLED,
		.rule = UINT32_MAX,
		.verdict = {.kind = VERDICT_EXPECTATION, .rule = UINT32_MAX, .time_ns = result->virtual_ns}};
	(void)snprintf(finding->verdict.came, sizeof finding->verdict.came, "%s", result->stuck);
	return true;
}

void run_findings_collect(struct run_findings *findings, const struct run_result *result)
{
	struct search_finding finding;

	for (uint32_t i = 0; i <= result->verdict_count; i++)
		if (failure_at(result, i, &finding) && !verdict_blames_search(&finding.verdict))
			run_findings_add(findings, &finding);
}

bool run_shows_finding(const struct run_result *result, const struct search_finding *wanted,
		       struct search_finding *found)
{
	for (uint32_t i = 0; i <= result->verdict_count; i++)
		if (failure_at(result, i, found) && findings_match(found, wanted, BY_RULE))
			return true;
	return false;
}
