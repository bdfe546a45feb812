#include "sim/judge/programs/roles.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"

/* Then the longer one is meant to count. */
static bool is_one_part_of_other(const char *line, const char *from, const char *until)
{
	struct text_span one, other;

	if (!line_text_regex(from) && !line_text_regex(until))
		return line_contains(until, from) || line_contains(from, until);
	ALWAYS(line_find(line, from, &one) && line_find(line, until, &other));
	if (one.start == other.start || one.end == other.end)
		return one.start != other.start || one.end != other.end;
	return (one.start < other.start) == (one.end > other.end);
}

static void warn_of_both_texts(const struct judge *judge, struct position at, const char *from, const char *until,
			       bool steps_down)
{
	struct verdict verdict;
	char quote[ROLE_QUOTE_BYTES];

	if (is_one_part_of_other(judge->seen->text, from, until) ||
	    !judge_warning(judge, &verdict, WARNING_CANNOT_FAIL, at))
		return;
	say(verdict.came,
	    "a line has both " LINE_TEXT " and " LINE_TEXT ", and counts as %s the role: ", LINE_TEXT_ARGUMENTS(from),
	    LINE_TEXT_ARGUMENTS(until), steps_down ? "giving up" : "taking");
	copy_quote(quote, sizeof quote, judge->seen->text, from);
	append_quote(verdict.came, judge, (uint32_t)judge->seen->context, judge->seen->time_ns, quote);
	warning_report(judge, &verdict, "lengthen 'from' and 'until', so that each line has only one of them");
}

/* In a line with both texts, as with "leader" and "no longer leader", the longer one counts. */
enum role_change role_change_of(const struct exclusive_role *role, const char *line)
{
	const char *from = line_longest_text(line, role->from), *until = line_longest_text(line, role->until);

	if (until && (!from || line_text_length(line, until) >= line_text_length(line, from)))
		return ROLE_ENDS;
	return from ? ROLE_BEGINS : ROLE_STAYS;
}

static void note_longer_word(const struct judge *judge, const char *text)
{
	struct instance_record *record = instance_record(judge, (uint32_t)judge->seen->context);
	struct text_span span;
	char *word;

	if (*record->longer_word || !line_has_only_inside_word(judge->seen->text, text, &span))
		return;
	word = text_format("%.*s", (int)(span.end - span.start), judge->seen->text + span.start);
	copy_quote(record->longer_word, sizeof record->longer_word, word, text);
	free(word);
}

void role_explain_longer_word(const struct judge *judge, const struct exclusive_role *role, struct verdict *verdict)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		const char *word = instance_record(judge, i)->longer_word;
		const char *text =
			line_longest_text(word, role_change_of(role, word) == ROLE_ENDS ? role->until : role->from);

		if (!text || !role_has_program(role, i) ||
		    !line_has_only_inside_word(word, text, &(struct text_span){0}))
			continue;
		(void)snprintf(verdict->why, sizeof verdict->why,
			       "\"%s\" has matched inside a longer word, \"%s\": if that is not meant, use a longer "
			       "text, or a regex in a scenario",
			       text, word);
		return;
	}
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
	if (*text)
		note_longer_word(judge, *text);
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

static bool is_living_descendant(const struct process_tree *tree, uint32_t process, uint32_t ancestor)
{
	while (process && tree->living & process_mask(process))
		if ((process = tree->processes[process].parent) == ancestor)
			return ancestor != 0;
	return false;
}

void role_confirm(const struct judge *judge, struct role_hold *hold)
{
	const uint32_t program = (uint32_t)judge->seen->context;
	const struct process_tree *tree = &instance_record(judge, program)->tree;
	const uint32_t writer = program_event_of(judge->seen, program)->process, taker = find_taker(tree, writer);

	if (!hold->is_held || hold->process != taker) {
		hold->owned_ns = judge->seen->time_ns;
		hold->is_orphaned = false;
	}
	/* Of several that print it, the end of one does not end the role. */
	hold->has_other_writers = hold->is_held && (hold->has_other_writers || hold->worker != writer);
	hold->process = taker;
	hold->worker = (uint8_t)(is_living_descendant(tree, writer, taker) ? writer : 0);
}

/* A hook exits by itself, whereas a worker runs until it is killed. */
static bool loses_worker(const struct process_tree *tree, struct role_hold *hold, uint64_t now_ns)
{
	const struct process_record *worker = &tree->processes[hold->worker];

	if (!hold->worker || tree->living & process_mask(hold->worker))
		return false;
	hold->worker = 0;
	return !hold->has_other_writers && worker->status > 128 && worker->started_ns < now_ns;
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
	if (loses_worker(&record->tree, hold, judge->seen->time_ns))
		return true;
	if (!hold->process || record->tree.living & process_mask(hold->process))
		return false;
	if (owner->heir || (!hold->is_orphaned && was_helper(&record->tree, hold, judge->seen->time_ns))) {
		hold->process = owner->heir ? owner->heir : owner->parent;
		return false;
	}
	if (!hold->worker)
		return true;
	hold->process = hold->worker;
	hold->worker = 0;
	hold->is_orphaned = true;
	return false;
}
