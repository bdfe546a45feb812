/* The rules that scenarios name: do they exist? */
#include "sim/stage/findings/findings.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/known_ids.h"
#include "sim/base/printable.h"

static void tell_unknown(const struct scenario *scenario, const struct finding *finding, char *message, size_t size)
{
	char shown[PRINTABLE_MAX];
	const char *near = known_ids_nearest(finding->rule, true);
	FILE *to = fmemopen(message, size, "w");

	ALWAYS_GETS(to != NULL);
	printable(finding->rule, strlen(finding->rule), shown);
	fprintf(to, "%s:%u:%u: unknown rule '%s': ", scenario_path_at(scenario, finding->at), finding->at.line,
		position_column(finding->at), shown);
	if (near)
		fprintf(to, "did you mean '%s'?", near);
	else
		fputs("expected one of ", to);
	for (uint32_t i = 0; i < check_rule_count && !near; i++)
		fprintf(to, "%s%s", i ? ", " : "", check_rules[i].id);
	if (scenario->variant[0])
		fprintf(to, " [%s]", scenario->variant);
	fclose(to);
}

int findings_check(struct scenario_set *set, char *message, size_t message_size)
{
	for (uint32_t i = 0; i < set->count; i++) {
		const struct scenario *scenario = &set->scenarios[i];

		for (uint32_t j = 0; j < scenario->finding_count; j++) {
			if (check_rule_find(scenario->findings[j].rule) < check_rule_count)
				continue;
			tell_unknown(scenario, &scenario->findings[j], message, message_size);
			set->mistake = scenario->findings[j].at;
			return -1;
		}
	}
	return 0;
}
