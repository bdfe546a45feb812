#include "sim/judge/programs/roles.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"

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
	role_confirm(judge, hold);
	hold->is_held = 1;
	hold->claimed_ns = judge->seen->time_ns;
	copy_quote(hold->line, sizeof hold->line, judge->seen->text, text);
}

/* ---- the process that holds a role ---- */

/* A hook or `logger` prints for the client that has started it, and a supervisor copies the lines of its client. */
static uint32_t find_taker(const struct process_tree *tree, uint32_t writer)
{
	const uint64_t clients = tree->clients & tree->living;

	if (!(tree->living & process_mask(writer)))
		return process_tree_oldest(tree, clients);
	for (uint32_t process = writer; process; process = tree->processes[process].parent) {
		ALWAYS(tree->living & process_mask(process));
		if (clients & process_mask(process))
			return process;
	}
	return clients ? process_tree_oldest(tree, clients) : writer;
}

void role_confirm(const struct judge *judge, struct role_hold *hold)
{
	const uint32_t program = (uint32_t)judge->seen->context;
	const uint32_t taker =
		find_taker(&instance_record(judge, program)->tree, program_event_of(judge->seen, program)->process);

	if (!hold->is_held || hold->process != taker)
		hold->owned_ns = judge->seen->time_ns;
	hold->process = taker;
}

/*
 * Has this process printed the line for its parent?
 *
 * 1. A client has, if it is a tool such as corosync-quorumtool: it exits with 0 as soon as it has printed.
 * 2. Any other process has, if it is a hook: it exits with 0, or as soon as it has started.
 */
static bool was_helper(const struct process_tree *tree, const struct role_hold *hold, uint64_t now_ns)
{
	const struct process_record *ended = &tree->processes[hold->process];

	if (tree->clients & process_mask(hold->process))
		return !ended->status && hold->owned_ns == now_ns;
	return !ended->status || (ended->status < 128 && ended->started_ns == now_ns);
}

bool role_loses_process(const struct judge *judge, struct role_hold *hold)
{
	const uint32_t program = (uint32_t)judge->seen->context;
	const struct instance_record *record = instance_record(judge, program);
	const struct process_record *owner = &record->tree.processes[hold->process];

	if (!hold->is_held || record->changes & LIFE_ENDS)
		return hold->is_held;
	if (!hold->process || record->tree.living & process_mask(hold->process))
		return false;
	if (!owner->heir && !was_helper(&record->tree, hold, judge->seen->time_ns))
		return true;
	hold->process = owner->heir ? owner->heir : owner->parent;
	return false;
}
