#include "sim/search/swarm/client_findings.h"

#include "sim/judge/rules.h"
#include "sim/stage/findings/finding_ids.h"

static bool is_rule_of_corosync(uint32_t rule)
{
	return rule < RULE_ASAN || (rule > RULE_TSAN && rule < RULE_CLIENT_CRASH);
}

bool finding_is_of_corosync(const struct search_finding *finding)
{
	return finding->kind == FINDING_VIOLATION && is_rule_of_corosync(finding->rule);
}

bool finding_is_of_client(const struct search_finding *finding)
{
	return finding->kind == FINDING_VIOLATION && finding->rule >= RULE_CLIENT_CRASH &&
	       finding->rule <= RULE_CLIENT_STUCK;
}

/* The first that fails the run; NULL: there is none. */
static const struct verdict *find_violation_by_corosync(const struct run_result *result)
{
	for (const struct verdict *verdict = result->verdicts; verdict < result->verdicts + result->verdict_count;
	     verdict++)
		if (verdict->kind == VERDICT_BREACH && is_rule_of_corosync(verdict->rule))
			return verdict;
	return NULL;
}

void client_findings_assign(struct run_findings *findings, const struct run_result *result)
{
	const struct verdict *violation = find_violation_by_corosync(result);
	uint32_t kept = 0;

	for (uint32_t i = 0; i < findings->count; i++) {
		struct search_finding finding = findings->list[i];

		/* Some violations are noticed only when their step has settled, so the time does not tell the order. */
		if (violation && !finding_is_of_corosync(&finding) && finding.verdict.step >= violation->step) {
			if (kept)
				continue;
			finding = finding_of_verdict(violation);
		}
		if (finding.rule == RULE_CLIENT_CRASH && !*finding.subject)
			finding_crashed_function(result, &finding.verdict, finding.subject, sizeof finding.subject);
		findings->list[kept++] = finding;
	}
	findings->count = kept;
}
