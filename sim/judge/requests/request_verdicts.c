#include "sim/judge/requests/request_verdicts.h"

#include <string.h>

#include "sim/base/printable.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/lifecycle.h"

#define NAMES_SHOWN 5u
#define LINES_SHOWN 2u
#define LINE_SHOWN_BYTES 72u
#define LINE_CONTEXT_BYTES 24u

struct request_violation {
	const struct judge *judge;
	const struct request_history *history;
	const struct checked_reading *reading;
	struct verdict verdict;
};

static uint32_t first_program(const struct judge *judge, uint64_t instances)
{
	return sender_instances(judge->scenario).first + (uint32_t)__builtin_ctzll(instances);
}

static void append_instances(char text[512], const struct judge *judge, uint64_t instances)
{
	for (uint32_t shown = 0; instances && shown < NAMES_SHOWN; shown++, instances &= instances - 1)
		say(text, "%s%s", shown ? ", " : "", judge->scenario->programs[first_program(judge, instances)].name);
	if (instances)
		say(text, " and %d more", __builtin_popcountll(instances));
}

static void append_time(char text[512], const char *before, uint64_t time_ns)
{
	say_text(text, before);
	say_seconds(text, time_ns / SCENARIO_MS);
}

/* It is about the first of the instances. `command` may be NULL. */
static struct verdict *begin_violation(struct request_violation *violation, enum rule_number rule, uint64_t instances,
				       const struct command_record *command)
{
	const struct scenario *scenario = violation->judge->scenario;
	const uint32_t program = first_program(violation->judge, instances);
	const bool is_of_agree = !command || command->kind == SENT_FOR_STATE || rule == RULE_LOST_WRITE;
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

static void report_loss(struct request_violation *violation, const struct command_record *request, uint32_t count)
{
	const struct state_reading *states = &violation->reading->states;
	const uint32_t number = (uint32_t)(request - violation->history->commands);
	const uint64_t own = instance_bit(request->instance), lacking = states->readers & ~states->holders[number];
	struct verdict *verdict = begin_violation(violation, RULE_LOST_WRITE, own, request);

	verdict->variant = request->lacked_quorum ? LOST_WITHOUT_QUORUM : 0;
	if (lacking & ~own)
		verdict->programs[1] = first_program(violation->judge, lacking & ~own) + 1;
	say(verdict->expected, "each state has the word of every acknowledged request");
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
	report_violation(violation,
			 request->lacked_quorum
				 ? "a correct daemon refuses writes without quorum, or keeps them in the merge"
				 : "a correct daemon replicates a write before it acknowledges it, and never "
				   "replaces a newer state with an older one");
}

void request_verdicts_of_states(const struct judge *judge, const struct request_history *history,
				const struct checked_reading *reading, struct request_findings *findings)
{
	struct request_violation violation = {judge, history, .reading = reading};
	const struct command_record *request;
	const struct sorted_state *other;
	uint32_t count;

	for (uint32_t lacked_quorum = 0; lacked_quorum < 2 && scenario_state_command(judge->scenario)->has_requests;
	     lacked_quorum++)
		if (!findings->has_loss[lacked_quorum] &&
		    (request = rule_lost_write(history, reading, lacked_quorum, &count))) {
			findings->has_loss[lacked_quorum] = 1;
			report_loss(&violation, request, count);
		}
	if (!findings->has_difference && (other = rule_disagree(reading))) {
		findings->has_difference = 1;
		report_disagreement(&violation, other);
	}
}
