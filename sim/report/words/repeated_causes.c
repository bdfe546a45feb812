#include "sim/report/words/repeated_causes.h"

bool repeated_causes_add(struct repeated_causes *causes, const struct run_result *result)
{
	const struct verdict *first = NULL;

	for (uint32_t i = 0; !first && i < result->verdict_count; i++)
		if (verdict_fails(&result->verdicts[i]))
			first = &result->verdicts[i];
	if (!first || first->kind != VERDICT_BREACH || !verdict_blames_build(first))
		return false;
	return causes->runs[first->rule][verdict_is_difference(first)]++ > 0;
}

void repeated_causes_print(const struct repeated_causes *causes, FILE *to)
{
	for (uint32_t rule = 0; rule < RULE_COUNT; rule++) {
		const uint32_t *runs = causes->runs[rule];
		const uint32_t more = runs[0] - (runs[0] > 0) + runs[1] - (runs[1] > 0);

		if (more)
			fprintf(to,
				"FAILED %u more run%s, first under the rule %s as above; --junit, --json and "
				"--report have each\n",
				more, more == 1 ? "" : "s", check_rules[rule].id);
	}
	(void)fflush(to);
}
