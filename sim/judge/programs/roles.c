#include "sim/judge/programs/roles.h"

#include <string.h>

#include "sim/judge/judge.h"

static void warn_of_both_texts(const struct judge *judge, struct position at, const char *from, const char *until,
			       bool steps_down)
{
	struct verdict verdict;
	char quote[ROLE_QUOTE_BYTES];

	if (line_contains(until, from) || line_contains(from, until) ||
	    !judge_warning(judge, &verdict, WARNING_CANNOT_FAIL, at))
		return;
	say(verdict.came, "a line has both \"%s\" and \"%s\", and counts as %s the role: ", from, until,
	    steps_down ? "giving up" : "taking");
	copy_quote(quote, sizeof quote, judge->seen->text, from);
	append_quote(verdict.came, judge, (uint32_t)judge->seen->context, judge->seen->time_ns, quote);
	warning_report(judge, &verdict, "lengthen 'from' and 'until', so that each line has only one of them");
}

/* In a line with both texts, as with "leader" and "no longer leader", the longer one counts. */
enum role_change role_change_of(const struct exclusive_role *role, const char *line)
{
	const char *from = line_longest_text(line, role->from), *until = line_longest_text(line, role->until);

	if (until && (!from || strlen(until) >= strlen(from)))
		return ROLE_ENDS;
	return from ? ROLE_BEGINS : ROLE_STAYS;
}

enum role_change role_change_of_line(const struct judge *judge, const struct exclusive_role *role, const char **text)
{
	const char *line = judge->seen->text;
	const enum role_change change = role_change_of(role, line);
	const char *from = change == ROLE_STAYS ? NULL : line_longest_text(line, role->from);
	const char *until = change == ROLE_STAYS ? NULL : line_longest_text(line, role->until);

	if (from && until)
		warn_of_both_texts(judge, role->at, from, until, change == ROLE_ENDS);
	*text = change == ROLE_ENDS ? until : from;
	return change;
}

void role_take(const struct judge *judge, struct role_hold *hold, const char *text)
{
	hold->is_held = 1;
	hold->claimed_ns = judge->seen->time_ns;
	copy_quote(hold->line, sizeof hold->line, judge->seen->text, text);
}
