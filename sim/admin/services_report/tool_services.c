/*
 * For the Python tests: prints the report on made-up outcomes, without running anything.
 *
 * usage: tool_services page|fenced|compare|json|html
 */
#include <string.h>

#include "sim/admin/services_report/fake_outcomes.h"
#include "sim/admin/services_report/services_report.h"

int main(int count, char **arguments)
{
	const struct outcome outcomes[2] = {outcome_without_fencing(), outcome_with_fencing()};
	struct outage_analysis now, changed;

	if (count != 2)
		return 2;
	analysis_make(&now, &outcomes[0]);
	now.findings[0].trial = ADVICE_HELPS;
	analysis_make(&changed, &outcomes[1]);
	if (strcmp(arguments[1], "json") == 0) {
		services_json(&now, &changed, "fencing", stdout);
	} else if (strcmp(arguments[1], "html") == 0) {
		services_html(&now, &changed, "fencing", stdout);
	} else {
		struct doc_node *doc =
			strcmp(arguments[1], "compare") == 0 ? services_comparison(&now, &changed, "fencing")
			: strcmp(arguments[1], "brief") == 0
				? services_brief(&now, NULL)
				: services_document(strcmp(arguments[1], "fenced") == 0 ? &changed : &now);

		doc_write_text(doc, false, stdout);
		doc_free(doc);
	}
	analysis_free(&changed);
	analysis_free(&now);
	return 0;
}
