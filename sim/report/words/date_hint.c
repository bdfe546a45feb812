#include "sim/report/words/date_hint.h"

#include <stdio.h>
#include <string.h>

bool mentions_validity(const char *line)
{
	return strcasestr(line, "expired") || strcasestr(line, "not yet valid");
}

const char *date_hint(const struct scenario *scenario, char text[DATE_HINT_SIZE])
{
	char date[DATE_TEXT_SIZE];

	(void)snprintf(text, DATE_HINT_SIZE,
		       "the nodes start on %s; if that date is the cause, set another with 'cluster: {date: ...}'",
		       scenario_date_text(scenario, date));
	return text;
}
