#include "sim/judge/programs/instance_history.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/judge.h"
#include "sim/world/log_flags.h"

size_t instance_history_size(const struct scenario *scenario)
{
	return scenario->program_count * sizeof(struct instance_history);
}

struct instance_history *instance_history(const struct judge *judge, uint32_t program)
{
	ALWAYS(program < judge->scenario->program_count);
	return (struct instance_history *)(void *)((char *)judge->check + judge->check->instances_at) + program;
}

bool instance_is_held(const struct judge *judge, uint32_t program)
{
	return instance_history(judge, program)->delays || program_is_suspended(judge, program);
}

/* A process's exit and the end of its connections are observed at one instant, in any order. */
bool instance_has_lost_clients(const struct judge *judge, uint32_t program)
{
	const struct instance_history *history = instance_history(judge, program);

	return history->gone_ns && history->gone_ns < judge->seen->time_ns &&
	       !(history->is_gone && history->connections);
}

/* ---- observations ---- */

static void note_request(struct instance_history *history, const struct request_event *request, uint64_t now_ns)
{
	if (request->phase == REQUEST_SENT) {
		if (!history->delays && !history->gap.change)
			memcpy(history->gap.before, history->last_function, FUNCTION_NAME_BYTES);
		memcpy(history->last_function, request->function, FUNCTION_NAME_BYTES);
		return;
	}
	history->injected_ns = now_ns;
	if (request->phase == REQUEST_DELAYED && !history->delays++ && !history->gap.change)
		memcpy(history->gap.after, request->function, FUNCTION_NAME_BYTES);
	if (request->phase == REQUEST_RELEASED) {
		ALWAYS(history->delays > 0);
		history->delays--;
	}
}

static void note_life(const struct judge *judge, struct instance_history *history)
{
	const struct observation *seen = judge->seen;
	const uint64_t flags = seen->kind == OBSERVE_LOG ? seen->number : 0;

	if (seen->kind == OBSERVE_PROGRAM_STARTED) {
		history->started_ns = history->connected_ns = seen->time_ns;
		history->gone_ns = 0;
		history->gap = (struct call_gap){0};
		memset(history->last_function, 0, FUNCTION_NAME_BYTES);
		history->is_gone = history->is_terminated = 0;
		history->lives = 1;
	}
	if (flags & LOG_CLIENTS_GONE) {
		history->gone_from_ns = history->connected_ns;
		history->gone_ns = seen->time_ns;
		history->is_gone = 1;
	}
	if (flags & LOG_CLIENTS_BEGIN) {
		history->connected_ns = seen->time_ns;
		history->is_gone = 0;
	}
	if (is_end_of_instance(judge))
		history->lives = 0;
}

static void note_step(struct instance_history *history, const struct step *step, bool is_on_node, bool is_addressed)
{
	history->is_terminated |=
		(is_addressed && step_terminates(step)) || (is_on_node && step->verb == VERB_CRASH && !step->process);
	if (step->verb == VERB_HEAL)
		history->has_slow_disk = history->has_full_disk = history->has_disk_error = 0;
	if (is_on_node && step->disk.has_slow)
		history->has_slow_disk = step->disk.slow_ns != 0;
	if (is_on_node && step->disk.has_full)
		history->has_full_disk = step->disk.is_full;
	if (is_on_node && step->disk.has_error)
		history->has_disk_error = step->disk.error != DISK_WORKS;
}

static void note_node(const struct judge *judge, struct instance_history *history)
{
	const struct observation *seen = judge->seen;
	enum gap_change change = seen->kind == OBSERVE_RING ? GAP_MEMBERSHIP : GAP_EMPTY;

	if (seen->kind == OBSERVE_PRIMARY && judge_node(judge, seen->node)->quorate != (seen->number != 0))
		change = seen->number ? GAP_QUORUM_GAINED : GAP_QUORUM_LOST;
	if (seen->kind == OBSERVE_NODE_DOWN) {
		change = GAP_OUTAGE;
		history->connections = 0;
	}
	/* The end of corosync releases a request before it is observed itself. */
	if (change > history->gap.change &&
	    (history->delays || (*history->gap.after && history->injected_ns == seen->time_ns)))
		history->gap.change = change;
}

static void note_connection(struct instance_history *history, const struct observation *reply)
{
	history->connections += reply->verb == VERB_INITIALIZE && reply->number == VQ_OK;
	history->connections -= reply->verb == VERB_FINALIZE && history->connections;
}

void instance_history_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct step *step = seen->kind == OBSERVE_STEP_BEGIN ? judge_step(judge, seen->step) : NULL;

	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		struct instance_history *history = instance_history(judge, i);
		const uint32_t node = judge->scenario->programs[i].node;

		if (history->is_gone && history->connections && history->gone_ns < seen->time_ns)
			history->gone_ns = history->is_gone = 0;
		if (step)
			note_step(history, step, index_list_has(&step->nodes, node),
				  range_has_program(step_programs(step), i));
		else if (seen->kind == OBSERVE_REQUEST && seen->context == i)
			note_request(history, seen->data, seen->time_ns);
		else if (seen->kind == OBSERVE_REPLY && seen->program_plus_one == i + 1)
			note_connection(history, seen);
		else if (is_about_instance(seen) && seen->context == i)
			note_life(judge, history);
		else if (seen->node == node && node < judge->check->node_count)
			note_node(judge, history);
	}
}

/* ---- verdicts ---- */

void delayed_check(const struct judge *judge, const struct delayed_pattern *pattern)
{
	const struct instance_history *history = instance_history(judge, pattern->program);
	const bool was_delayed = *history->gap.after != '\0';
	struct verdict verdict;

	if (history->delays)
		return;
	judge_expectation(judge, &verdict, EXPECTED_DELAYED, pattern->at, NOBODY, NOBODY);
	verdict.programs[0] = pattern->program + 1;
	verdict_add_mode(&verdict, was_delayed);
	say(verdict.expected, "a request of %s is delayed", judge->scenario->programs[pattern->program].name);
	if (was_delayed)
		say(verdict.came, "the delay of %s() has ended", history->gap.after);
	else
		say(verdict.came, "none of its requests has matched a fault with 'delay'");
	(void)snprintf(
		verdict.why, sizeof verdict.why, "%s",
		was_delayed ? "a step lasts until the cluster has settled: lengthen 'delay'"
			    : "put the fault before the step that causes the request, and wait for it with 'within'");
	judge_tell(judge, &verdict);
}

static void explain_gap(struct verdict *verdict, const struct call_gap *gap)
{
	static const char *const changes[] = {[GAP_MEMBERSHIP] = "the membership changed",
					      [GAP_QUORUM_GAINED] = "its node gained quorum",
					      [GAP_QUORUM_LOST] = "its node lost quorum",
					      [GAP_OUTAGE] = "corosync exited"};
	const bool has_missed_change = verdict->expectation == EXPECTED_NEEDS_QUORUM ||
				       verdict->rule == RULE_CLIENT_DEAF || verdict->rule == RULE_NO_RESUME;

	if (*gap->before)
		say(verdict->came, ";\n%s between %s() and %s()", changes[gap->change], gap->before, gap->after);
	else
		say(verdict->came, ";\n%s just before %s()", changes[gap->change], gap->after);
	if (has_missed_change && gap->change != GAP_OUTAGE)
		(void)snprintf(verdict->why, sizeof verdict->why, "%s",
			       strstr(gap->after, "_initialize") || strstr(gap->after, "_trackstart")
				       ? "a correct client tracks with CS_TRACK_CHANGES, or asks for the state after "
					 "its trackstart"
				       : "a correct client expects a change between any two calls: it lets no older "
					 "answer replace a newer one, and "
					 "handles the events that have arrived meanwhile");
}

void client_violation_report(const struct judge *judge, uint32_t program, struct verdict *verdict)
{
	struct instance_history *history = instance_history(judge, program);

	history->has_violation = 1;
	verdict->programs[0] = program + 1;
	if (history->gap.change)
		explain_gap(verdict, &history->gap);
	if (scenario_has_tag(judge->scenario, UNLIKELY_ERROR_TAG)) {
		if (!judge->warns || warning_is_accepted(judge->scenario, WARNING_CLIENT_RULE))
			return;
		verdict->kind = VERDICT_WARNING;
		verdict->warning = WARNING_CLIENT_RULE;
	}
	judge_tell(judge, verdict);
}
