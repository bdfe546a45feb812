#include "sim/judge/programs/call_gaps.h"

#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"

void delayed_check(const struct judge *judge, const struct delayed_pattern *pattern)
{
	const struct instance_record *record = instance_record(judge, pattern->program);
	const bool was_delayed = *record->gap.after != '\0';
	struct verdict verdict;

	if (record->delays)
		return;
	judge_expectation(judge, &verdict, EXPECTED_DELAYED, pattern->at, NOBODY, NOBODY);
	verdict.programs[0] = pattern->program + 1;
	verdict_add_mode(&verdict, was_delayed);
	say(verdict.expected, "a request of %s is delayed", judge->scenario->programs[pattern->program].name);
	if (was_delayed)
		say(verdict.came, "the delay of %s() has ended", record->gap.after);
	else
		say(verdict.came, "none of its requests has matched a fault with 'delay'");
	(void)snprintf(
		verdict.why, sizeof verdict.why, "%s",
		was_delayed ? "a step lasts until the cluster has settled: lengthen 'delay'"
			    : "put the fault before the step that causes the request, and wait for it with 'within'");
	judge_tell(judge, &verdict);
}

static void describe_gap(struct verdict *verdict, const struct call_gap *gap)
{
	static const char *const changes[] = {[GAP_MEMBERSHIP] = "the membership changed",
					      [GAP_QUORUM_GAINED] = "its node gained quorum",
					      [GAP_QUORUM_LOST] = "its node lost quorum",
					      [GAP_OUTAGE] = "corosync exited"};

	if (*gap->before)
		say(verdict->came, ";\n%s between %s() and %s()", changes[gap->change], gap->before, gap->after);
	else
		say(verdict->came, ";\n%s just before %s()", changes[gap->change], gap->after);
}

void client_violation_report(const struct judge *judge, uint32_t program, struct verdict *verdict)
{
	struct instance_record *record = instance_record(judge, program);

	record->has_violation = 1;
	verdict->programs[0] = program + 1;
	if (record->gap.change)
		describe_gap(verdict, &record->gap);
	if (scenario_has_effect(judge->scenario, TAG_EFFECT_CLIENT_RULES_WARN)) {
		if (!judge->warns || warning_is_accepted(judge->scenario, WARNING_CLIENT_RULE))
			return;
		verdict->kind = VERDICT_WARNING;
		verdict->warning = WARNING_CLIENT_RULE;
	}
	judge_tell(judge, verdict);
}
