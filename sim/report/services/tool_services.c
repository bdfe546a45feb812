/*
 * For tests in Python: the page of outcomes made by hand, without any run.
 *
 * usage: tool_tell FORM
 * FORM: page, fenced (the page with fencing), compare, json, html
 */
#include <string.h>

#include "sim/report/services/fake_outcomes.h"
#include "sim/report/services/services_report.h"

int main(int count, char **arguments)
{
	const struct outcome outcomes[2] = {outcome_without_fencing(), outcome_with_fencing()};
	const struct paper paper = {stdout, false};
	struct tell now, mended;

	if (count != 2)
		return 2;
	tell_make(&now, &outcomes[0]);
	tell_make(&mended, &outcomes[1]);
	if (strcmp(arguments[1], "page") == 0)
		tell_print(&now, &paper);
	else if (strcmp(arguments[1], "fenced") == 0)
		tell_print(&mended, &paper);
	else if (strcmp(arguments[1], "compare") == 0)
		tell_compare(&now, &mended, "fencing", &paper);
	else if (strcmp(arguments[1], "json") == 0)
		tell_json(&now, &mended, "fencing", stdout);
	else if (strcmp(arguments[1], "html") == 0)
		tell_html(&now, &mended, "fencing", stdout);
	tell_free(&mended);
	tell_free(&now);
	return 0;
}
