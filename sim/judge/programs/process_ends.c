#include "sim/judge/programs/process_ends.h"

#include <signal.h>
#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/client_rules.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/quorum_readings.h"
#include "sim/scenario/command_line.h"
#include "sim/scenario/program_faults.h"
#include "sim/scenario/stepwise.h"

#define STATUS_TIMED_OUT 124u /* of timeout(1) */

/* ---- what an instance has met ---- */

bool is_role_daemon(const struct scenario *scenario, uint32_t program)
{
	return program_has_role(scenario, program) && scenario->programs[program].boots &&
	       scenario->programs[program].node < scenario->node_count;
}

static bool stops_corosync(const struct step *step, uint32_t node)
{
	return step && (step->verb == VERB_STOP || step->verb == VERB_RESTART) && index_list_has(&step->nodes, node);
}

/* corosync may ask its clients before it stops, and a real one disconnects them before its exit is observed. */
static bool is_corosync_stopping(const struct judge *judge, uint32_t node)
{
	return judge->check->in_step && stops_corosync(judge_step(judge, judge->check->step), node);
}

static bool is_error(const struct judge *judge, uint32_t program)
{
	const struct observation *seen = judge->seen;
	const uint32_t home = judge->scenario->programs[program].node;
	const struct seen_node *node = judge_node(judge, home);

	if (!node->up || is_corosync_stopping(judge, home) || node->paused ||
	    instance_faults(judge, program) & (FAULT_FULL_DISK | FAULT_DISK_ERROR))
		return true;
	if (seen->kind == OBSERVE_REQUEST)
		return seen->context == program &&
		       (request_is_injected(seen->data) ||
			((const struct request_event *)seen->data)->phase == REQUEST_REFUSED);
	if (program_event_of(seen, program)->kind == PROGRAM_FAILS_MULTICAST)
		return instance_record(judge, program)->is_throttled;
	return seen->kind == OBSERVE_REPLY && seen->program_plus_one == program + 1 &&
	       is_call_failure((int)seen->number);
}

static bool meets_lack_of_quorum(const struct judge *judge, uint32_t program)
{
	const struct observation *seen = judge->seen;
	const uint32_t home = judge->scenario->programs[program].node;

	if (judge_node(judge, home)->quorate)
		return seen->kind == OBSERVE_PRIMARY && seen->node == home && !seen->number;
	return program_event_of(seen, program)->kind == PROGRAM_CONNECTS ||
	       seen->time_ns == instance_record(judge, program)->started_ns;
}

static bool completes_connection(const struct observation *seen, uint32_t program)
{
	if (seen->kind == OBSERVE_REQUEST)
		return seen->context == program &&
		       ((const struct request_event *)seen->data)->phase == REQUEST_JOINED;
	return seen->kind == OBSERVE_REPLY && seen->program_plus_one == program + 1 && seen->verb == VERB_INITIALIZE;
}

static void follow_causes(const struct judge *judge, uint32_t program, struct instance_record *record)
{
	const struct observation *seen = judge->seen;
	const struct program_event *event = program_event_of(seen, program);
	const struct seen_node *node = judge_node(judge, record->node);
	struct end_causes *causes = &record->causes;

	if (!node->up || node->paused || node->in_sync || instance_is_held(judge, program))
		causes->blocked_ns += seen->time_ns - causes->seen_ns;
	causes->seen_ns = seen->time_ns;
	causes->has_connected |= completes_connection(seen, program);
	causes->has_had_client |= causes->has_connected || event->kind == PROGRAM_CONNECTS;
	if (seen->kind == OBSERVE_NODE_DOWN && seen->node == record->node)
		causes->has_lost_corosync = 1;
	else if (instance_calls_are_observed(judge, program) ? completes_connection(seen, program)
							     : event->has_reached_quorum || event->has_reached_cpg)
		causes->has_lost_corosync = 0;
	if (!judge->scenario->programs[program].grace_ns && !is_role_daemon(judge->scenario, program))
		return;
	if (is_error(judge, program))
		causes->error_ns = seen->time_ns;
	if (meets_lack_of_quorum(judge, program))
		causes->inquorate_ns = seen->time_ns;
	if (instance_is_held(judge, program))
		causes->held_ns = seen->time_ns;
}

void end_causes_observe(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		struct instance_record *record = instance_record(judge, i);

		if (instance_lives(record) && record->node < judge->check->node_count)
			follow_causes(judge, i, record);
	}
}

/* ---- expected statuses ---- */

const struct exit_pattern *exit_expected(const struct step *step, uint32_t program)
{
	for (uint32_t i = 0; i < step->expect.exit_count; i++)
		if (step->expect.exits[i].program == program)
			return &step->expect.exits[i];
	return NULL;
}

/* Only up to the step that restarts the program. NULL: there is none. */
static const struct exit_pattern *next_exit_expected(const struct judge *judge, uint32_t program)
{
	for (uint32_t i = judge->check->step; i < judge->scenario->step_count; i++) {
		const struct step *step = &judge->scenario->steps[i];

		if (i > judge->check->step && step->verb == VERB_RUN &&
		    range_has_program(step_programs(step), program))
			return NULL;
		if (exit_expected(step, program))
			return exit_expected(step, program);
	}
	return NULL;
}

enum warning_kind warning_of_status(uint32_t status)
{
	return status == PROCESS_STATUS_UNKNOWN || (status > 128 && status < 128 + NSIG) ? WARNING_PROGRAM_KILLED
											 : WARNING_PROGRAM_FAILED;
}

bool program_failure_is_expected(const struct judge *judge, uint32_t program)
{
	const struct process_end *failure = &instance_record(judge, program)->failure;
	const struct exit_pattern *pattern = next_exit_expected(judge, program);

	return pattern && pattern->status == failure->status;
}

/* For the first process, `exit` itself reports any other status. */
static bool is_end_expected(const struct judge *judge, uint32_t program, const struct process_end *end)
{
	const struct exit_pattern *pattern = next_exit_expected(judge, program);

	return pattern && (end->is_of_first ||
			   (!end->is_of_instance &&
			    (pattern->status == STATUS_ANY
				     ? !end->is_crash
				     : pattern->status == end->status && end->status != PROCESS_STATUS_UNKNOWN)));
}

/* ---- the reason ---- */

static bool is_terminated(const struct process_end *end)
{
	return end->was_dismissed || end->status == 128 + SIGTERM || end->status == 128 + SIGINT ||
	       end->status == PROCESS_STATUS_UNKNOWN;
}

/* The scenario then decides whether the program has done its job, as with `corosync-quorumtool -s | grep -q No`. */
static bool is_result_expected(const struct judge *judge, uint32_t program)
{
	const struct exit_pattern *pattern = next_exit_expected(judge, program);
	const struct step *step = judge_step(judge, judge->check->step);

	if (pattern && pattern->status != STATUS_RUNNING && !judge->scenario->programs[program].boots)
		return true;
	if (judge->scenario->programs[program].name)
		return false;
	for (uint32_t i = 0; step && i < step->expect.output_count; i++)
		if (step->expect.outputs[i].program == program)
			return true;
	return scenario_is_stepwise(judge->scenario);
}

/*
 * A shell drops the status of most commands, so a program that never ran would satisfy each claim that forbids something.
 * However short its life, these are failures:
 *
 * 1. A command of the command line cannot be executed.
 * 2. A command of the command line fails in the background.
 * 3. A process fails before a pipe, and the instance ends with it. But a later call of a tool such as
 *    corosync-quorumtool has given an answer, on which a loop may end.
 */
static bool is_hidden_by_shell(const struct judge *judge, uint32_t program, const struct process_end *end)
{
	const char *line = command_line_for_shell(judge->scenario->programs[program].arguments);
	const bool is_unexecuted = end->is_line_command && (end->status == 126 || end->status == 127);

	if (is_unexecuted && end->feeds_pipe)
		return true;
	if (!end->status || is_terminated(end) || end->status == 128 + SIGPIPE || is_result_expected(judge, program))
		return false;
	if (is_unexecuted || (end->is_line_command && end->status != STATUS_TIMED_OUT &&
			      command_line_has_in_background(line, end->name)))
		return true;
	return end->feeds_pipe && !instance_lives(instance_record(judge, program)) &&
	       (!end->is_of_client || end->is_from_start);
}

/*
 * 1. A process that soon ends is a tool, whose status is an answer.
 * 2. One that is terminated, or that the instance itself ends by any signal, is a helper, as in `timeout 5 ./monitor`, or in `sleep 99 & ./daemon; kill $!`.
 * 3. Any other client is a daemon, however it was started.
 * 4. A process that is no client is a daemon if no parent learns its status: in the background, or before a pipe.
 */
static bool is_of_daemon(const struct instance_record *record, const struct process_end *end)
{
	const bool is_lasting = end->lifetime_ns > PIPELINE_LAG_NS;

	if (end->feeds_pipe && end->status == 128 + SIGPIPE && !end->is_of_oldest) /* its reader has had enough */
		return false;
	if (end->feeds_pipe && end->status == PROCESS_STATUS_UNKNOWN && !is_lasting) /* the same, noticed late */
		return false;
	if (end->is_orphan && end->is_of_client)
		return end->is_of_oldest ||
		       (!end->was_dismissed && /* its parent may end it, and exit first */
			(record->tree.clients & record->tree.living ? end->client_ns > PIPELINE_LAG_NS : is_lasting));
	if (end->is_of_oldest)
		return !(is_lasting && is_terminated(end) && end->follows_exit &&
			 end->status != 128 + record->signal);
	if (!is_lasting)
		return false;
	if (end->feeds_pipe && !instance_lives(record))
		return end->status != PROCESS_STATUS_UNKNOWN;
	if (end->is_of_client)
		return !is_terminated(end) && end->client_ns > TOOL_LIFETIME_NS;
	return !is_terminated(end) && end->is_orphan && !record->causes.has_had_client;
}

/* Without `client_rules`, it is their default, or a longer deadline of the program's role. */
static uint64_t exit_grace_ns(const struct scenario *scenario, uint32_t program)
{
	uint64_t grace_ns = CLIENT_GRACE_NS;

	if (scenario->programs[program].grace_ns)
		return scenario->programs[program].grace_ns;
	for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
		if (role_has_program(&scenario->quorum_needs[i].role, program))
			grace_ns = MAX(grace_ns, quorum_need_deadline_ns(&scenario->quorum_needs[i]));
	return grace_ns;
}

static bool is_recent(const struct judge *judge, uint32_t program, uint64_t time_ns)
{
	return time_ns && judge->seen->time_ns <= time_ns + exit_grace_ns(judge->scenario, program) + RETRY_SLACK_NS;
}

static uint64_t knows_of_quorum_ns(const struct judge *judge, uint32_t program)
{
	const struct quorum_reading *reading;

	if (judge->scenario->programs[program].grace_ns)
		return client_knows_of_quorum_ns(judge, program);
	reading = quorum_reading_of(judge, program);
	return reading->value == READING_HAS_QUORUM &&
			       reading->since_ns >= instance_record(judge, program)->causes.inquorate_ns
		       ? reading->since_ns
		       : 0;
}

/* It may take its time to stop. But once it has learned that quorum is back, and has waited again, it has gone on. */
static bool may_react_to_lack_of_quorum(const struct judge *judge, uint32_t program)
{
	const uint64_t known_ns = knows_of_quorum_ns(judge, program);

	return is_recent(judge, program, instance_record(judge, program)->causes.inquorate_ns) &&
	       !(known_ns && judge->seen->time_ns > known_ns + PIPELINE_LAG_NS);
}

/* probe stops the corosync of the other programs too, and does not know which of them need it. */
static bool has_lost_corosync(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);

	return (record->causes.has_had_client ||
		scenario_has_effect(judge->scenario, TAG_EFFECT_ANY_PROGRAM_MAY_EXIT)) &&
	       (record->causes.has_lost_corosync || is_corosync_stopping(judge, record->node));
}

static bool is_caused_by_signal(const struct instance_record *record, const struct process_end *end)
{
	return (record->signal && end->status == 128 + record->signal) ||
	       (record->is_terminated && end->feeds_pipe && end->status == 128 + SIGPIPE); /* its reader was faster */
}

/* probe and swarm do not know what a signal means to the program. */
static bool may_exit_at_signal(const struct judge *judge, const struct instance_record *record)
{
	return record->signal && record->signal != SIGSTOP && record->signal != SIGCONT &&
	       (scenario_has_effect(judge->scenario, TAG_EFFECT_MAY_EXIT_AT_SIGNAL) ||
		scenario_has_effect(judge->scenario, TAG_EFFECT_ENDS_AT_SIGNAL));
}

/* A program that is not made for two nodes may demand a majority of its own. */
static bool may_exit_alone(const struct judge *judge, uint32_t node)
{
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (i != node && set_has(judge_ring(judge, node), i))
			return false;
	return scenario_has_effect(judge->scenario, TAG_EFFECT_MAY_EXIT_ALONE);
}

static enum end_reason find_end_reason(const struct judge *judge, uint32_t program, const struct process_end *end,
				       bool has_rules)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];
	const struct instance_record *record = instance_record(judge, program);
	const struct end_causes *causes = &record->causes;

	if (!end->is_crash && !end->is_of_first && !end->is_of_instance &&
	    !(declared->name && is_of_daemon(record, end)) && !is_hidden_by_shell(judge, program, end))
		return END_OF_HELPER;
	if (programs_are_ending(judge) || record->has_lost_power || is_caused_by_signal(record, end) ||
	    (has_rules && record->is_terminated))
		return END_BY_STEP;
	if (is_end_expected(judge, program, end))
		return END_EXPECTED;
	if (has_rules && record->has_violation)
		return END_AFTER_ERROR;
	if (!has_rules || end->is_crash || end->status == PROCESS_STATUS_UNKNOWN)
		return declared->name && warning_of_status(end->status) == WARNING_PROGRAM_FAILED &&
				       has_lost_corosync(judge, program)
			       ? END_AFTER_ERROR
			       : END_WITHOUT_REASON;
	if (causes->has_lost_corosync || is_recent(judge, program, causes->error_ns))
		return END_AFTER_ERROR;
	if (!(causes->has_connected || causes->has_connected_before) || !judge_node(judge, declared->node)->quorate ||
	    is_recent(judge, program, causes->held_ns) || may_react_to_lack_of_quorum(judge, program) ||
	    may_exit_at_signal(judge, record) || may_exit_alone(judge, declared->node))
		return END_OUT_OF_SERVICE;
	return END_WITHOUT_REASON;
}

enum end_reason end_reason(const struct judge *judge, uint32_t program, const struct process_end *end)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];

	return find_end_reason(judge, program, end, declared->grace_ns && declared->node < judge->check->node_count);
}

static struct process_end end_of_instance(const struct judge *judge, uint32_t program)
{
	return (struct process_end){.is_of_instance = 1,
				    .is_of_first = !instance_record(judge, program)->has_detached};
}

enum end_reason instance_end_reason(const struct judge *judge, uint32_t program)
{
	const struct process_end end = end_of_instance(judge, program);

	return end_reason(judge, program, &end);
}

/* A program that is no client cannot know that its node began without quorum, but may depend on one that sees a loss. */
bool role_daemon_lacks_reason(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);
	const struct end_causes *causes = &record->causes;
	const struct process_end end = end_of_instance(judge, program);
	const enum end_reason reason = find_end_reason(judge, program, &end, true);

	ALWAYS(is_role_daemon(judge->scenario, program));
	if (reason != END_OUT_OF_SERVICE || causes->has_had_client)
		return reason == END_WITHOUT_REASON;
	return !is_recent(judge, program, causes->held_ns) && !may_exit_at_signal(judge, record) &&
	       !(causes->inquorate_ns > record->started_ns && is_recent(judge, program, causes->inquorate_ns));
}
