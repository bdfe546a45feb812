/* The rules that scenarios name: do they exist? */
#include "sim/stage/findings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/rules.h"
#include "sim/base/printable.h"
#include "sim/base/nearest_word.h"

static void tell_unknown(const struct scenario *scenario, const struct finding *finding, char *message, size_t size)
{
	const char **ids = calloc(check_rule_count, sizeof *ids);
	char shown[PRINTABLE_MAX];
	const char *near;
	FILE *to = fmemopen(message, size, "w");

	ALWAYS_GETS(ids != NULL && to != NULL);
	for (uint32_t i = 0; i < check_rule_count; i++)
		ids[i] = check_rules[i].id;
	near = nearest_word(finding->rule, ids, check_rule_count);
	printable(finding->rule, strlen(finding->rule), shown);
	fprintf(to, "%s:%u:%u: unknown rule '%s': ", scenario->path, finding->at.line, finding->at.column, shown);
	if (near)
		fprintf(to, "did you mean '%s'?", near);
	else
		fputs("expected one of ", to);
	for (uint32_t i = 0; i < check_rule_count && !near; i++)
		fprintf(to, "%s%s", i ? ", " : "", ids[i]);
	if (scenario->variant[0])
		fprintf(to, " [%s]", scenario->variant);
	fclose(to);
	free(ids);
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
