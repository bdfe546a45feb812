/*
 * An exit is blamed on a failure if the program has not carried on in between:
 *
 * 1. It has recovered once it has learned the state again, or has joined its group, after time has passed.
 * 2. It has not given up on a CS_ERR_TRY_AGAIN if it has repeated the call, or has learned something that may be its reason.
 * 3. Failed multicasts are not counted. A program gives up on one if it exits without a pause after its last request or event.
 * 4. A call that only releases something need not be repeated, because the exit releases that too.
 */
#include "sim/judge/programs/exit_rules.h"

#include <fnmatch.h>
#include <signal.h>
#include <string.h>

#include "sim/judge/judge.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/client_rules.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/scenario/program_clients.h"
#include "sim/scenario/program_faults.h"

#define SHORTEST_PAUSE_NS SCENARIO_MS

struct last_failure {
	uint64_t time_ns;
	uint64_t active_ns;                 /* its last request or event */
	char function[FUNCTION_NAME_BYTES]; /* "": the loss of corosync */
	uint32_t error;                     /* 0: it has had none, or has recovered */
	uint16_t is_single_try_again;
	uint8_t has_failed_multicast; /* during the current fault */
	uint8_t was_due;              /* in this or an earlier start */
};

size_t exit_rules_size(const struct scenario *scenario)
{
	return scenario_has_client_rules(scenario) ? scenario->program_count * sizeof(struct last_failure) : 0;
}

static struct last_failure *last_failure(const struct judge *judge, uint32_t program)
{
	return (struct last_failure *)(void *)((char *)judge->check + judge->check->exit_rules_at) + program;
}

static bool only_releases(const char *function)
{
	return fnmatch("*_@(finalize|leave|trackstop|track_delete|unregister|free)", function, FNM_EXTMATCH) == 0;
}

static void note_failure(const struct judge *judge, struct last_failure *last, const char *function, int error)
{
	if (only_releases(function)) {
		last->was_due = 1;
		return;
	}
	*last = (struct last_failure){.time_ns = judge->seen->time_ns,
				      .error = (uint32_t)error,
				      .is_single_try_again = error == VQ_ERR_TRY_AGAIN && !last->error,
				      .was_due = 1};
	(void)snprintf(last->function, sizeof last->function, "%s", function);
}

static void note_progress(const struct judge *judge, struct last_failure *last)
{
	last->is_single_try_again = 0;
	if (judge->seen->time_ns >= last->time_ns + SHORTEST_PAUSE_NS)
		last->error = 0;
}

static void follow_request(const struct judge *judge, struct last_failure *last, const struct request_event *request)
{
	if (request->phase == REQUEST_SENT && strcmp(request->function, last->function) == 0)
		last->is_single_try_again = 0;
	if (request->phase == REQUEST_FAILED && request->library > LIBRARY_QUORUM)
		note_failure(judge, last, request->function, judge_step(judge, request->step)->fault_error);
	if (request->phase == REQUEST_REFUSED)
		note_failure(judge, last, request->function, VQ_ERR_TRY_AGAIN);
	if (request->phase == REQUEST_JOINED)
		note_progress(judge, last);
	if (request->phase == REQUEST_THROTTLED || request->phase == REQUEST_READ)
		last->active_ns = judge->seen->time_ns;
}

static void follow_call(const struct judge *judge, struct last_failure *last)
{
	const struct observation *seen = judge->seen;
	char function[FUNCTION_NAME_BYTES];

	if (seen->kind == OBSERVE_REPLY &&
	    (is_call_failure((int)seen->number) || judge_client(judge, seen->client)->fault)) {
		(void)snprintf(function, sizeof function, "%s_%s",
			       client_library_name(judge->scenario->clients[seen->client].library),
			       verb_name(seen->verb));
		note_failure(judge, last, function, (int)seen->number);
	} else if (seen->kind == OBSERVE_READ ||
		   (seen->kind == OBSERVE_REPLY && (seen->verb == VERB_GETINFO || seen->verb == VERB_GETQUORATE))) {
		note_progress(judge, last);
	}
}

static void report_exit(const struct judge *judge, uint32_t program, enum rule_number rule)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];
	const struct last_failure *last = last_failure(judge, program);
	const bool gives_up = rule == RULE_GIVES_UP;
	struct verdict verdict;

	judge->check->evidence.has_given_up |= gives_up;
	judge->check->evidence.has_exited_zero |= !gives_up;
	if (!declared->checks_exits)
		return;
	judge_begin_breach(judge, &verdict, rule, declared->node);
	for (const char *at = last->function; *at && gives_up; at++) /* each call needs its own retry */
		verdict_add_mode(&verdict, (uint8_t)*at);
	say(verdict.expected, "%s %s", declared->name,
	    gives_up ? "repeats a call that returns CS_ERR_TRY_AGAIN" : "reports an error by its exit status");
	say(verdict.came, "it exited with status %u after ", instance_record(judge, program)->status);
	if (*last->function)
		say(verdict.came, "%s() returned CS_ERR_%s%s at ", last->function, say_error((int)last->error),
		    gives_up ? " once," : "");
	else
		say(verdict.came, "it was without corosync at ");
	say_seconds(verdict.came, last->time_ns / SCENARIO_MS);
	(void)snprintf(verdict.why, sizeof verdict.why, "%s",
		       gives_up ? "corosync is busy for a moment at its start and at each change of membership: a "
				  "correct client sleeps, and calls again"
				: "a supervisor takes status 0 for a regular end, and does not restart the program");
	client_violation_report(judge, program, &verdict);
}

static void blame_last_failure(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);
	const struct scenario_program *declared = &judge->scenario->programs[program];
	const struct seen_node *node = judge_node(judge, declared->node);
	struct last_failure *last = last_failure(judge, program);

	if (instance_end_reason(judge, program) == END_BY_STEP || crash_signal_name(record->failure.status - 128) ||
	    record->status == 128 + SIGKILL)
		return;
	if (last->has_failed_multicast && !last->error && node->quorate) {
		const bool has_paused = record->ended_ns >= last->active_ns + SHORTEST_PAUSE_NS;

		note_failure(judge, last, "cpg_mcast_joined", VQ_ERR_TRY_AGAIN);
		last->is_single_try_again = !has_paused;
	}
	if (!last->error || (node->up && record->ended_ns > last->time_ns + declared->grace_ns + RETRY_SLACK_NS))
		return;
	if (last->is_single_try_again)
		report_exit(judge, program, RULE_GIVES_UP);
	if (!record->status)
		report_exit(judge, program, RULE_EXIT_ZERO);
}

static void follow_failures(const struct judge *judge, uint32_t program)
{
	const struct observation *seen = judge->seen;
	const struct instance_record *record = instance_record(judge, program);
	struct last_failure *last = last_failure(judge, program);

	if (record->changes & LIFE_STARTS)
		*last = (struct last_failure){.was_due = last->was_due};
	if (record->changes & LIFE_ENDS)
		blame_last_failure(judge, program);
	if (!instance_lives(record) || record->is_terminated)
		return;
	if (!record->is_throttled)
		last->has_failed_multicast = 0;
	else if (program_event_of(seen, program)->kind == PROGRAM_FAILS_MULTICAST)
		last->has_failed_multicast = last->was_due = 1;
	if (seen->kind == OBSERVE_REQUEST && seen->context == program)
		follow_request(judge, last, seen->data);
	else if (seen->program_plus_one == program + 1)
		follow_call(judge, last);
	else if ((seen->kind == OBSERVE_NODE_DOWN && seen->node == record->node) ||
		 program_event_of(seen, program)->kind == PROGRAM_IS_REFUSED)
		note_failure(judge, last, "", VQ_ERR_LIBRARY);
}

void exit_rules_observe(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->program_count && !programs_are_ending(judge); i++) {
		const struct scenario_program *declared = &judge->scenario->programs[i];
		const struct last_failure *last = last_failure(judge, i);
		const bool was_due = last->was_due;

		if (declared->grace_ns && declared->node < judge->check->node_count)
			follow_failures(judge, i);
		if (!declared->checks_exits || was_due == last->was_due)
			continue;
		judge_exercise(judge, RULE_EXIT_ZERO);
		if (last->is_single_try_again)
			judge_exercise(judge, RULE_GIVES_UP);
	}
}

uint32_t exit_rules_count(const struct scenario *scenario)
{
	return scenario->program_count;
}

/* One instance of a program is enough. */
bool exit_rules_were_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim)
{
	const struct scenario_program *programs = judge->scenario->programs, *declared = &programs[number];

	if (!declared->checks_exits)
		return true;
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (last_failure(judge, i)->was_due &&
		    program_declared_name(&programs[i]) == program_declared_name(declared))
			return true;
	claim->at = declared->at;
	say(claim->reason, "check_exits was never due: no call of %s failed, and it never lost corosync",
	    program_declared_name(declared));
	claim->fix = "add a 'fault' for the program, or stop its corosync while it runs";
	return false;
}
