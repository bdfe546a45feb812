#include "sim/judge/requests/request_verdicts.h"

#include <string.h>

#include "sim/base/printable.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/requests/instance_words.h"

#define LINES_SHOWN 2u
#define LINE_SHOWN_BYTES 72u
#define LINE_CONTEXT_BYTES 24u

#define LOST_RANGES_MAX 12u

struct request_violation {
	const struct judge *judge;
	const struct request_history *history;
	const struct checked_reading *reading;
	struct verdict verdict;
};

/* It is about the first of the instances. `command` may be NULL. */
static struct verdict *begin_violation(struct request_violation *violation, enum rule_number rule, uint64_t instances,
				       const struct command_record *command)
{
	const struct scenario *scenario = violation->judge->scenario;
	const uint32_t program = first_program(violation->judge, instances);
	const bool is_of_agree =
		rule_is_listed(RULE_LIST(RULE_DISAGREE, RULE_LOST_WRITE, RULE_APPLIED_TWICE), rule) ||
		(command && command->kind == SENT_FOR_STATE);
	struct verdict *verdict = &violation->verdict;

	judge_begin_breach(violation->judge, verdict, rule, scenario->programs[program].node);
	verdict->at = is_of_agree ? scenario_state_command(scenario)->at : scenario->requests->at;
	verdict->programs[0] = program + 1;
	verdict->command_plus_one = command ? (uint32_t)(command - violation->history->commands) + 1 : 0;
	verdict->faults_from_plus_one = 1 + (command ? command->safe_step : violation->history->checked_step);
	return verdict;
}

static void report_violation(struct request_violation *violation, const char *why)
{
	(void)snprintf(violation->verdict.why, sizeof violation->verdict.why, "%s", why);
	client_violation_report(violation->judge, violation->verdict.programs[0] - 1, &violation->verdict);
}

/* ---- commands ---- */

static void append_last_line(char text[512], const char *line)
{
	if (*line)
		say(text, "; its last line was \"%s\"", line);
}

static void report_hang(struct request_violation *violation, const struct command_record *command,
			const struct request_findings *findings)
{
	const struct checked_reading *reading = violation->reading;
	const bool is_request = sent_is_request(command->kind), is_open = command->result == RESULT_OPEN;
	struct verdict *verdict =
		begin_violation(violation, RULE_REQUEST_HANGS, instance_bit(command->instance), command);

	say(verdict->expected, "in an undisturbed quorate partition, each %s command", sent_kind_name(command->kind));
	append_time(verdict->expected, " returns within ",
		    is_request ? reading->request_within_ns : reading->state_within_ns);
	if (is_request)
		say(verdict->came, "request " WORD_FORMAT " to ", verdict->command_plus_one - 1);
	else
		say(verdict->came, "the state command for ");
	append_instances(verdict->came, violation->judge, instance_bit(command->instance));
	append_time(verdict->came, " began at ", command->started_ns);
	append_time(verdict->came, is_open ? ", and has not returned at " : ", and returned only at ",
		    is_open ? reading->now_ns : command->ended_ns);
	if (findings->overdue_plus_one == verdict->command_plus_one) {
		append_last_line(verdict->came, findings->overdue_line);
		if (*findings->waits)
			say(verdict->came, "\nin the daemon, %s", findings->waits);
	}
	report_violation(violation, "after a change, a correct daemon completes or refuses each waiting request");
}

static void report_failure(struct request_violation *violation, const struct command_record *command,
			   uint64_t failing, const struct request_findings *findings)
{
	struct verdict *verdict = begin_violation(violation, RULE_REQUEST_FAILS, failing, command);

	say(verdict->expected, "in an undisturbed quorate partition, the %s command succeeds on %s node",
	    sent_kind_name(command->kind), violation->reading->is_served_by_all ? "every" : "some");
	say(verdict->came, "the %s command failed", sent_kind_name(command->kind));
	if (sent_is_request(command->kind))
		say(verdict->came, " %u times in a row", CHECK_TRIES);
	say(verdict->came, " for ");
	append_instances(verdict->came, violation->judge, failing);
	append_time(verdict->came, "; at ", command->ended_ns);
	say(verdict->came, " it exited with status %u", command->status);
	append_last_line(verdict->came, findings->errors[command->instance][command->kind == SENT_FOR_STATE]);
	report_violation(violation, "a correct daemon serves again once its node has quorum");
}

void request_verdict_of_crash(const struct judge *judge, const struct request_history *history,
			      const struct command_record *command, struct request_findings *findings)
{
	const char *signal = command->status > 128 ? crash_signal_name(command->status - 128u) : NULL;
	struct request_violation violation = {judge, history, .reading = NULL};
	struct verdict *verdict;

	if (!signal || findings->has_crash)
		return;
	findings->has_crash = 1;
	verdict = begin_violation(&violation, RULE_CLIENT_CRASH, instance_bit(command->instance), command);
	verdict->variant = UINT8_MAX; /* it is another finding than any crash of the daemon */
	say(verdict->expected, "the %s command does not crash", sent_kind_name(command->kind));
	say(verdict->came, "the %s command for ", sent_kind_name(command->kind));
	append_instances(verdict->came, judge, instance_bit(command->instance));
	append_time(verdict->came, " began at ", command->started_ns);
	say(verdict->came, ", and was killed by %s", signal);
	append_time(verdict->came, " at ", command->ended_ns);
	append_last_line(verdict->came, findings->errors[command->instance][command->kind == SENT_FOR_STATE]);
	report_violation(&violation, "a correct client exits with an error if its daemon refuses it or goes away");
}

void request_verdicts_of_commands(const struct judge *judge, const struct request_history *history,
				  const struct checked_reading *reading, struct request_findings *findings)
{
	struct request_violation violation = {judge, history, .reading = reading};
	const struct command_record *command;
	uint64_t failing;

	if (!findings->has_hang && (command = rule_request_hangs(history, reading))) {
		findings->has_hang = 1;
		report_hang(&violation, command, findings);
	}
	if (!findings->has_failure && (command = rule_request_fails(history, reading, &failing))) {
		findings->has_failure = 1;
		report_failure(&violation, command, failing, findings);
	}
}

/* ---- restarts ---- */

void request_verdict_of_restarts(const struct judge *judge, const struct request_history *history, uint64_t present,
				 struct request_findings *findings)
{
	const uint64_t exited = power_failed_restarts(&findings->power, history->living);
	const uint64_t failed = exited ? exited : power_futile_supervisors(judge, &findings->power, present);
	struct request_violation violation = {judge, history, .reading = NULL};
	const struct instance_record *record;
	const struct restart_watch *watch;
	struct verdict *verdict;

	if (history->power_lost_ns)
		judge_exercise(judge, RULE_NO_RESTART);
	if (!failed || findings->has_no_restart)
		return;
	findings->has_no_restart = 1;
	record = instance_record(judge, first_program(judge, failed));
	watch = &findings->power.instances[__builtin_ctzll(failed)];
	verdict = begin_violation(&violation, RULE_NO_RESTART, failed, NULL);
	say(verdict->expected, "after a power loss, each instance starts again");
	append_instances(verdict->came, judge, failed & -failed);
	if (exited)
		say(verdict->came, " has exited after each of its %u starts, last with status %u", watch->starts,
		    record->status);
	else
		say(verdict->came, " has kept starting processes that exit before they connect to corosync, last");
	append_time(verdict->came, " at ", exited ? record->ended_ns : record->process_ended_ns);
	if (failed & (failed - 1)) {
		say(verdict->came, "; so did ");
		append_instances(verdict->came, judge, failed & (failed - 1));
	}
	if (*watch->last_error)
		say(verdict->came, "\nits last error was \"%s\"", watch->last_error);
	if (*watch->last_line)
		say(verdict->came, "\nits last line was \"%s\"", watch->last_line);
	power_describe_damage(verdict->power, judge, &findings->power, (uint32_t)__builtin_ctzll(failed));
	report_violation(&violation, "a power loss can leave a torn record, an empty file or a temporary file: a "
				     "correct daemon discards these when it starts");
}

/* ---- states ---- */

/* A long line is shown from just before its difference to `other`. */
static void append_state_line(char text[512], const char *line, const char *other)
{
	const size_t length = strlen(line);
	size_t start = 0, size;

	while (length > LINE_SHOWN_BYTES && line[start] && line[start] == other[start])
		start++;
	start = start > LINE_CONTEXT_BYTES ? utf8_cut(line, length, start - LINE_CONTEXT_BYTES) : 0;
	size = utf8_cut(line + start, length - start, LINE_SHOWN_BYTES);
	say(text, "\"%s%.*s%s\"", start ? "..." : "", (int)size, line + start, line[start + size] ? "..." : "");
}

static void append_extra_lines(struct request_violation *violation, const struct sorted_state *state,
			       const struct sorted_state *other)
{
	const char *lines[LINES_SHOWN], *others[LINES_SHOWN];
	const uint32_t count = state_extra_lines(state, other, lines, LINES_SHOWN);
	const uint32_t other_count = state_extra_lines(other, state, others, LINES_SHOWN);
	char *text = violation->verdict.came;

	if (!count)
		return;
	say(text, "\nonly %s has ",
	    violation->judge->scenario->programs[first_program(violation->judge, state->instances)].name);
	for (uint32_t i = 0; i < count && i < LINES_SHOWN; i++) {
		say_text(text, i ? ", " : "");
		append_state_line(text, lines[i], i < other_count ? others[i] : "");
	}
	if (count > LINES_SHOWN)
		say(text, " and %u more", count - LINES_SHOWN);
}

static void report_disagreement(struct request_violation *violation, const struct sorted_state *other)
{
	const struct scenario_program *programs = violation->judge->scenario->programs;
	const struct sorted_state *first = violation->reading->states.states;
	struct verdict *verdict = begin_violation(violation, RULE_DISAGREE, first->instances, NULL);

	verdict->programs[1] = first_program(violation->judge, other->instances) + 1;
	say(verdict->expected,
	    "in an undisturbed quorate partition, the state command prints the same lines on each node");
	say(verdict->came, "the states of %s and %s differ", programs[verdict->programs[0] - 1].name,
	    programs[verdict->programs[1] - 1].name);
	append_time(verdict->came, " at ", violation->reading->now_ns);
	say(verdict->came, ":");
	append_extra_lines(violation, first, other);
	append_extra_lines(violation, other, first);
	report_violation(violation, "correct instances reconcile their states after each join and each merge");
}

/* An instance that was away when a word was written lacks it, so a state without the word may be that instance's. */
static void append_winner(struct request_violation *violation, const struct command_record *request, uint64_t lacking)
{
	const uint64_t absent = lacking & ~request->keepers;
	char *text = violation->verdict.power;

	if (!request->keepers || lacking != violation->reading->states.readers)
		return;
	if (!absent) {
		say(text, "\nevery instance was present for the word, and the state that has won lacks it");
		return;
	}
	say(text, "\nthe state of ");
	append_instances(text, violation->judge, absent);
	say(text, " seems to have won: no other instance was absent for the word");
}

/* As ranges, so that a whole burst fits. */
static void append_later_losses(struct request_violation *violation, uint32_t first, enum loss_kind kind)
{
	const struct request_history *history = violation->history;
	char *text = violation->verdict.came;
	uint32_t ranges = 0;

	for (uint32_t number = first + 1, last; number < history->count; number = last + 1) {
		last = number;
		if (!word_is_lost_as(history, number, violation->reading, kind))
			continue;
		while (last + 1 < history->count && word_is_lost_as(history, last + 1, violation->reading, kind))
			last++;
		if (ranges++ == LOST_RANGES_MAX) {
			say(text, ", ...");
			return;
		}
		say(text, "%s" WORD_FORMAT, ranges > 1 ? ", " : ": ", number);
		if (last > number)
			say(text, "%s" WORD_FORMAT, last > number + 1 ? " to " : ", ", last);
	}
}

static void report_loss(struct request_violation *violation, const struct command_record *request, uint32_t count,
			enum loss_kind kind, const struct power_losses *power)
{
	static const struct {
		const char *expected, *why;
	} texts[LOSS_KIND_COUNT] = {
		[LOST_BY_WITNESSES] = {"each state has the word of every acknowledged request",
				       "a correct daemon replicates a write before it acknowledges it, and never "
				       "replaces a newer state with an older one"},
		[LOST_WITHOUT_QUORUM] =
			{"each state has the word of every acknowledged request",
			 "a correct daemon refuses writes without quorum, or keeps them in the merge"},
		[LOST_IN_POWER_LOSS] = {"a word that a check has shown survives a power loss",
					"a correct daemon flushes its state together with a version, loads both when "
					"it starts, and lets the newest state win"},
		[LOST_AFTER_RESTART] =
			{"a word that is acknowledged with quorum after a power loss stays",
			 "a correct daemon ranks states by the quorate membership that wrote them last, "
			 "and only then by their number of writes"},
		[LOST_UNFLUSHED] =
			{"a word that is acknowledged with quorum survives a power loss",
			 "a correct daemon acknowledges only after write() and fsync() have succeeded on a "
			 "majority, and cuts off a torn record before it appends"},
	};
	const struct state_reading *states = &violation->reading->states;
	const uint32_t number = (uint32_t)(request - violation->history->commands);
	const uint64_t own = instance_bit(request->instance), lacking = states->readers & ~states->holders[number];
	struct verdict *verdict = begin_violation(violation, RULE_LOST_WRITE, own, request);

	verdict->variant = kind;
	if (lacking & ~own)
		verdict->programs[1] = first_program(violation->judge, lacking & ~own) + 1;
	say_text(verdict->expected, texts[kind].expected);
	append_instances(verdict->came, violation->judge, own);
	say(verdict->came, " acknowledged " WORD_FORMAT, number);
	append_time(verdict->came, request->lacked_quorum ? " without quorum at " : " at ", request->ended_ns);
	if (request->shown_ns)
		append_time(verdict->came, ", and a check saw it at ", request->shown_ns);
	append_time(verdict->came, "; at ", violation->reading->now_ns);
	say(verdict->came, " it is missing from ");
	append_instances(verdict->came, violation->judge, lacking);
	if (count > 1)
		say(verdict->came, "; %u more %s lost", count - 1, count == 2 ? "word is" : "words are");
	append_later_losses(violation, number, kind);
	if (kind > LOST_WITHOUT_QUORUM) {
		power_describe_loss(verdict->power, violation->judge, power,
				    request->shown_ns ? request->shown_ns : request->ended_ns);
		append_winner(violation, request, lacking);
	}
	report_violation(violation, texts[kind].why);
}

static void report_copies(struct request_violation *violation, const struct command_record *request, uint32_t count)
{
	const uint32_t number = (uint32_t)(request - violation->history->commands);
	const uint32_t allowed = scenario_state_command(violation->judge->scenario)->copies;
	const struct word_copies *copies = &violation->reading->states.copies[number];
	struct verdict *verdict =
		begin_violation(violation, RULE_APPLIED_TWICE, instance_bit(request->instance), request);

	if (allowed == 1)
		say(verdict->expected, "a state has each word only once");
	else
		say(verdict->expected, "a state has each word at most %u times", allowed);
	say(verdict->came, "request " WORD_FORMAT " was sent to ", number);
	append_instances(verdict->came, violation->judge, instance_bit(request->instance));
	append_time(verdict->came, " once, at ", request->started_ns);
	append_time(verdict->came, "; at ", violation->reading->now_ns);
	say(verdict->came, " the state of ");
	append_instances(verdict->came, violation->judge, copies->instances);
	say(verdict->came, " has it %u times", copies->most);
	if (count > 1)
		say(verdict->came, "; %u more %s repeated", count - 1, count == 2 ? "word is" : "words are");
	report_violation(violation,
			 "a correct daemon recognises a write that it has already applied, when that is sent "
			 "again after a change or replayed from a log");
}

void request_verdicts_of_states(const struct judge *judge, const struct request_history *history,
				const struct checked_reading *reading, struct request_findings *findings)
{
	struct request_violation violation = {judge, history, .reading = reading};
	const struct agreement *state = scenario_state_command(judge->scenario);
	const struct command_record *request;
	const struct sorted_state *other;
	uint32_t count;

	for (enum loss_kind kind = 0; kind < LOSS_KIND_COUNT && state->has_requests; kind++)
		if (!findings->has_loss[kind] && (request = rule_lost_write(history, reading, kind, &count))) {
			findings->has_loss[kind] = 1;
			report_loss(&violation, request, count, kind, &findings->power);
		}
	if (state->copies && !findings->has_copy &&
	    (request = rule_applied_twice(history, reading, state->copies, &count))) {
		findings->has_copy = 1;
		report_copies(&violation, request, count);
	}
	if (!findings->has_difference && (other = rule_disagree(reading))) {
		findings->has_difference = 1;
		report_disagreement(&violation, other);
	}
}
