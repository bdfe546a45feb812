#include "sim/judge/programs/lifecycle.h"

#include <fnmatch.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/judge.h"
#include "sim/scenario/command_line.h"

#define LIBQB_WAIT_NS (2000 * SCENARIO_MS) /* while libqb waits for a reply, it checks its connection this often */

/* It is followed by a byte of lasting_faults for each node, and one for the quorum server. */
struct lifecycle {
	uint64_t have_steps_ended;
	struct instance_record records[];
};

size_t lifecycle_size(const struct scenario *scenario)
{
	if (!scenario_has_programs(scenario))
		return 0;
	return sizeof(struct lifecycle) + scenario->program_count * sizeof(struct instance_record) +
	       scenario->node_count + 1;
}

static struct lifecycle *lifecycle_of(const struct judge *judge)
{
	ALWAYS(judge->check->instances_at);
	return (struct lifecycle *)(void *)((char *)judge->check + judge->check->instances_at);
}

struct instance_record *instance_record(const struct judge *judge, uint32_t program)
{
	ALWAYS(program < judge->scenario->program_count);
	return &lifecycle_of(judge)->records[program];
}

/* Any index that is no node's stands for the quorum server. */
static uint8_t *machine_faults(const struct judge *judge, uint32_t node)
{
	return (uint8_t *)&lifecycle_of(judge)->records[judge->scenario->program_count] +
	       (node < judge->check->node_count ? node : judge->check->node_count);
}

uint32_t instance_faults(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);
	const uint32_t node =
		record->phase == INSTANCE_NOT_STARTED ? judge->scenario->programs[program].node : record->node;

	return *machine_faults(judge, node) | (record->is_stopped ? FAULT_STOPPED : 0u) |
	       (record->is_frozen ? FAULT_FROZEN : 0u) | (record->delays ? FAULT_DELAYED : 0u) |
	       (record->is_throttled ? FAULT_THROTTLED : 0u);
}

uint64_t instance_held_ns(const struct judge *judge, uint32_t program)
{
	const uint64_t now_ns = judge->seen->time_ns, until_ns = instance_record(judge, program)->blocked_until_ns;

	return instance_is_held(judge, program) || until_ns > now_ns ? now_ns : until_ns;
}

uint64_t instance_slowed_ns(const struct judge *judge, uint32_t program)
{
	return instance_faults(judge, program) & FAULT_SLOW_DISK ? judge->seen->time_ns
								 : instance_held_ns(judge, program);
}

uint64_t instance_error_ns(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);

	return record->is_throttled ? judge->seen->time_ns : record->injected_ns;
}

bool instance_calls_are_observed(const struct judge *judge, uint32_t program)
{
	return !judge->scenario->daemons || instance_record(judge, program)->has_requested;
}

bool any_instance_lives(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (instance_lives(instance_record(judge, i)))
			return true;
	return false;
}

uint32_t observed_life_changes(const struct judge *judge)
{
	return is_about_instance(judge->seen) ? instance_record(judge, (uint32_t)judge->seen->context)->changes : 0;
}

void lifecycle_end_steps(const struct judge *judge)
{
	lifecycle_of(judge)->have_steps_ended = 1;
}

bool programs_are_ending(const struct judge *judge)
{
	return lifecycle_of(judge)->have_steps_ended;
}

/* A process's exit and the end of its connections are observed at one instant, in any order. */
bool instance_has_lost_clients(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);

	return record->gone_ns && record->gone_ns < judge->seen->time_ns && !(record->is_gone && record->connections);
}

/* ---- starts and ends ---- */

static void note_start(const struct judge *judge, struct instance_record *record)
{
	*record = (struct instance_record){.tree = record->tree,
					   .libraries = record->libraries,
					   .injected_ns = record->injected_ns,
					   .delays = record->delays,
					   .connections = record->connections,
					   .has_violation = record->has_violation,
					   .groups = record->groups,
					   .has_joined = record->has_joined,
					   .has_requested = record->has_requested,
					   .is_throttled = record->is_throttled,
					   .throttle_step = record->throttle_step,
					   .causes = {.seen_ns = judge->seen->time_ns,
						      .has_connected_before = record->causes.has_connected ||
									      record->causes.has_connected_before},
					   .phase = INSTANCE_RUNNING,
					   .started_ns = judge->seen->time_ns,
					   .connected_ns = judge->seen->time_ns,
					   .step_plus_one = 1 + judge->check->step,
					   .node = judge->seen->node,
					   .changes = LIFE_STARTS};
}

const char *crash_signal_name(uint32_t signal)
{
	static const char *const names[] = {[SIGILL] = "SIGILL", [SIGABRT] = "SIGABRT", [SIGBUS] = "SIGBUS",
					    [SIGFPE] = "SIGFPE", [SIGSEGV] = "SIGSEGV", [SIGTRAP] = "SIGTRAP"};

	return signal < countof(names) ? names[signal] : NULL;
}

static bool has_just_failed(const struct judge *judge, const struct process_end *end)
{
	return end->status && judge->seen->time_ns - end->time_ns <= PIPELINE_LAG_NS;
}

/* A crash is observed again as the status of its process, and of any wrapper. */
static void note_failure(const struct judge *judge, struct instance_record *record, struct process_end end)
{
	if (has_just_failed(judge, &record->failure) && record->failure.is_crash &&
	    record->failure.status == end.status)
		end.is_crash = 1;
	else if (end.is_crash)
		record->changes |= LIFE_CRASHES;
	end.time_ns = judge->seen->time_ns;
	record->failure = end;
}

static void fail_instance(struct instance_record *record)
{
	record->status = record->failure.status;
	record->changes |= LIFE_FAILS;
}

static bool is_first_process(const struct instance_record *record, uint32_t process)
{
	return process && record->tree.processes[process].serial == record->first_serial;
}

static void lose_clients(const struct judge *judge, struct instance_record *record)
{
	record->gone_from_ns = record->connected_ns;
	record->gone_ns = judge->seen->time_ns;
	record->is_gone = 1;
	record->changes |= LIFE_LOSES_CLIENTS;
}

static struct process_end describe_end(const struct judge *judge, const struct instance_record *record,
				       const struct program_event *event)
{
	const struct process_tree *tree = &record->tree;
	const struct process_record *ended = &tree->processes[event->process];
	const uint64_t own = process_mask(event->process), now_ns = judge->seen->time_ns;
	const bool was_signalled = record->signal && record->signal != SIGSTOP && record->signal != SIGCONT;
	struct process_end end = {
		.time_ns = now_ns,
		.lifetime_ns = now_ns - ended->started_ns,
		.client_ns = now_ns - record->causes.blocked_ns - ended->client_since_ns,
		.status = event->status == PROCESS_STATUS_UNKNOWN && was_signalled ? 128 + record->signal
										   : event->status,
		.is_crash = !event->is_exact && event->status == 128 + SIGSEGV,
		.is_of_oldest = process_tree_oldest(tree, tree->living | own) == event->process,
		.is_of_client = (tree->clients & own) != 0,
		.is_orphan = (tree->orphans & own) != 0,
		.feeds_pipe = event->feeds_pipe,
		.was_dismissed = event->was_dismissed,
		.is_line_command = ended->is_line_command,
		.is_from_start = ended->started_ns - record->started_ns <= PIPELINE_LAG_NS,
		.follows_exit = now_ns - record->process_ended_ns <= PIPELINE_LAG_NS,
	};

	memcpy(end.name, ended->name, sizeof end.name);
	return end;
}

static bool is_failure(const struct judge *judge, const struct process_end *end)
{
	return end_reason(judge, (uint32_t)judge->seen->context, end) != END_OF_HELPER;
}

/*
 * A supervisor or a helper that lives on hides that a daemon exits with 0. But a client may also be meant to
 * end after some time. So its exit counts only if a change has caused it: at once, or twice soon after the client has
 * learned of one, and never otherwise.
 */
static void note_success(const struct judge *judge, struct instance_record *record, uint32_t process,
			 const struct process_end *end)
{
	const struct process_record *ended = &record->tree.processes[process];
	const bool has_forked_anew =
		ended->heir && record->tree.processes[ended->heir].started_ns >= record->changed_ns;
	const bool follows_change = ended->learned_ns && end->time_ns - ended->learned_ns <= TOOL_LIFETIME_NS;
	const bool is_immediate = ended->learned_ns >= record->changed_ns &&
				  end->time_ns - record->changed_ns <= PIPELINE_LAG_NS && ended->is_notified;

	if (!end->is_of_client || has_forked_anew || end->client_ns <= TOOL_LIFETIME_NS ||
	    process_tree_has_client_ancestor(&record->tree, process) ||
	    end_reason(judge, (uint32_t)judge->seen->context, end) != END_WITHOUT_REASON)
		return;
	record->renews_clients |= !follows_change;
	if (follows_change && !record->renews_clients && (is_immediate || record->has_quit)) {
		record->quit = *end;
		record->changes |= LIFE_QUITS;
	}
	record->has_quit |= follows_change;
}

static bool is_brief(const struct process_end *end)
{
	return end->lifetime_ns <= PIPELINE_LAG_NS;
}

/*
 * Of the brief failures in one pipeline, the first is the cause. If its last command fails too, the shell has learned of
 * a failure, as in `while ./status | grep -q ok`.
 */
static void follow_pipeline(const struct judge *judge, struct instance_record *record, const struct process_end *end,
			    const struct process_record *ended)
{
	if (!end->feeds_pipe) {
		if (is_brief(&record->piped_end))
			record->piped_end.status = 0;
	} else if (!is_brief(end) || !has_just_failed(judge, &record->piped_end)) {
		record->piped_end = *end;
		record->piped_serial = ended->serial;
		record->piped_parent = ended->parent;
		record->has_reader_ended = 0;
	}
}

/* A script that goes on to another command has only asked a tool, as in `count=$(grep word file | wc -l)`. */
static void note_next_command(struct instance_record *record, uint32_t child)
{
	if (!record->has_reader_ended || !is_brief(&record->piped_end) || record->piped_end.is_line_command)
		return;
	for (uint32_t i = 1; i < INSTANCE_PROCESSES; i++)
		if (i != child && record->tree.living & process_mask(i) &&
		    record->tree.processes[i].serial > record->piped_serial)
			return;
	record->piped_end.status = 0;
}

/* A parent that learns of the failure decides the instance's status itself. */
static void record_process_end(const struct judge *judge, struct instance_record *record,
			       const struct program_event *event)
{
	const struct process_end end = describe_end(judge, record, event);
	const struct process_tree *tree = &record->tree;

	record->process_ended_ns = end.time_ns;
	if (end.is_of_client && tree->living && !(tree->clients & tree->living))
		lose_clients(judge, record);
	if (!end.status && tree->living && judge->scenario->programs[judge->seen->context].grace_ns)
		note_success(judge, record, event->process, &end);
	if (is_first_process(record, event->process)) {
		record->knows_first_end = event->is_exact && event->status != PROCESS_STATUS_UNKNOWN;
		return;
	}
	record->has_reader_ended |= tree->processes[event->process].serial > record->piped_serial;
	/* In `./script | logger`, the script has learned the status of each of its commands. */
	if (!end.status && end.feeds_pipe && event->process == record->piped_parent && is_brief(&record->piped_end))
		record->piped_end.status = 0;
	if (!end.status || record->has_lost_power)
		return;
	follow_pipeline(judge, record, &end, &tree->processes[event->process]);
	if (!is_failure(judge, &end))
		return;
	note_failure(judge, record, end);
	record->changes |= LIFE_FAILS;
	if (end.is_orphan)
		record->status = end.status;
}

/* The first process executes the shell of its command line, and may then replace that by `exec`. */
static void note_executable(const struct judge *judge, struct instance_record *record, uint32_t process)
{
	const bool is_start = is_first_process(record, process) && !record->has_executed;

	record->has_executed |= is_start;
	record->tree.processes[process].is_line_shell =
		is_start && command_line_for_shell(judge->scenario->programs[judge->seen->context].arguments);
}

/* dash starts no process for a command that is not in PATH, so only its message shows that failure. */
static void note_missing_command(const struct judge *judge, struct instance_record *record, uint32_t writer)
{
	const struct process_record *shell = &record->tree.processes[writer];
	struct process_end end = {.status = 127, .is_line_command = 1};

	if (!shell->is_line_shell || fnmatch("/bin/sh: [0-9]*: *: not found", judge->seen->text, 0) != 0 ||
	    !is_failure(judge, &end))
		return;
	memcpy(end.name, shell->name, sizeof end.name);
	note_failure(judge, record, end);
	record->changes |= LIFE_FAILS;
}

static void note_crash(const struct judge *judge, struct instance_record *record, const struct program_event *event)
{
	struct process_end end = {.status = 128 + event->signal % NSIG,
				  .is_crash = crash_signal_name(event->signal) != NULL,
				  .is_of_first = is_first_process(record, event->process) && !event->was_handled};

	memcpy(end.name, event->name, sizeof end.name);
	note_failure(judge, record, end);
}

static void note_end(const struct judge *judge, struct instance_record *record)
{
	record->phase = INSTANCE_ENDED;
	record->ended_ns = judge->seen->time_ns;
	record->tree.living = 0;
	record->changes |= LIFE_ENDS;
	if (record->status)
		return;
	if (has_just_failed(judge, &record->failure) &&
	    (record->failure.is_crash || record->failure.is_of_instance)) {
		fail_instance(record);
	} else if (has_just_failed(judge, &record->piped_end) && is_failure(judge, &record->piped_end)) {
		note_failure(judge, record, record->piped_end);
		fail_instance(record);
	}
}

static void note_first_exit(const struct judge *judge, struct instance_record *record, uint32_t status)
{
	record->phase = INSTANCE_DETACHED;
	record->first_status = status;
	if (status) {
		note_failure(judge, record,
			     (struct process_end){.status = status,
						  .is_crash = !record->knows_first_end && status == 128 + SIGSEGV,
						  .is_of_first = 1});
		fail_instance(record);
	}
	if (!record->has_detached)
		note_end(judge, record);
}

static void note_life(const struct judge *judge, struct instance_record *record, const struct program_event *event)
{
	const bool was_client = record->tree.clients & process_mask(event->process);

	process_tree_apply(&record->tree, event, judge->seen->time_ns);
	if (event->kind == PROGRAM_FORKS || (event->kind == PROGRAM_CONNECTS && !was_client))
		record->tree.processes[event->process].client_since_ns =
			judge->seen->time_ns - record->causes.blocked_ns;
	switch (event->kind) {
	case PROGRAM_STARTS:
		note_start(judge, record);
		break;
	case PROGRAM_PRINTS:
		record->is_mute = 0;
		note_missing_command(judge, record, event->process);
		break;
	case PROGRAM_CLOSES_OUTPUT:
		record->is_mute = 1;
		break;
	case PROGRAM_EXECUTES:
		note_executable(judge, record, event->process);
		break;
	case PROGRAM_SPINS:
	case PROGRAM_RETRIES_HOT:
		record->has_looped = 1;
		break;
	case PROGRAM_DETACHES:
		record->has_detached = 1;
		break;
	case PROGRAM_FIRST_EXITS:
		note_first_exit(judge, record, event->status);
		break;
	case PROGRAM_LAST_EXITS:
		if (event->status && !record->first_serial)
			note_failure(judge, record,
				     (struct process_end){.status = event->status, .is_of_instance = 1});
		note_end(judge, record);
		break;
	case PROGRAM_FORKS:
		if (!record->first_serial && !event->parent)
			record->first_serial = record->tree.serials;
		note_next_command(record, event->process);
		break;
	case PROGRAM_LOSES_PROCESS:
		if (event->process)
			record_process_end(judge, record, event);
		break;
	case PROGRAM_CRASHES:
		note_crash(judge, record, event);
		break;
	case PROGRAM_CONNECTS:
		/* Where requests are not observed, a connection stands for a join. */
		record->has_joined |=
			event->has_reached_cpg && !instance_calls_are_observed(judge, (uint32_t)judge->seen->context);
		record->connected_ns = judge->seen->time_ns;
		record->is_gone = 0;
		break;
	case PROGRAM_LOSES_CLIENTS:
		lose_clients(judge, record);
		break;
	default:
		break;
	}
	ALWAYS(!(record->changes & LIFE_FAILS) || record->failure.status);
	ALWAYS(!(record->changes & LIFE_CRASHES) || crash_signal_name(record->failure.status - 128));
	ALWAYS(!(record->changes & LIFE_ENDS) || (!instance_lives(record) && !record->tree.living));
}

/* ---- faults ---- */

/* `node` is NOBODY for the quorum server. A program whose node is chosen at run time may be on any node. */
static void set_frozen(const struct judge *judge, uint32_t node, bool is_frozen)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		const struct scenario_program *declared = &judge->scenario->programs[i];

		if (declared->located ? node != NOBODY : declared->node == (node == NOBODY ? SERVER_INDEX : node))
			instance_record(judge, i)->is_frozen = is_frozen;
	}
}

static void lose_power(const struct judge *judge, uint32_t node)
{
	set_frozen(judge, node, false);
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (instance_lives(instance_record(judge, i)) && instance_record(judge, i)->node == node)
			instance_record(judge, i)->has_lost_power = 1;
}

static void set_fault(uint8_t *faults, uint32_t fault, bool is_present)
{
	*faults = (uint8_t)(is_present ? *faults | fault : *faults & ~fault);
}

static void note_machine_step(uint8_t *faults, const struct step *step)
{
	if (step->disk.has_slow)
		set_fault(faults, FAULT_SLOW_DISK, step->disk.slow_ns != 0);
	if (step->disk.has_full)
		set_fault(faults, FAULT_FULL_DISK, step->disk.is_full);
	if (step->disk.has_error)
		set_fault(faults, FAULT_DISK_ERROR, step->disk.error != DISK_WORKS);
	if (step->clock.has_drift)
		set_fault(faults, FAULT_DRIFT, step->clock.drift_ppm != 0);
}

static void note_signal(struct instance_record *record, const struct step *step)
{
	record->signal = (uint32_t)step->signal;
	record->is_terminated |= step_terminates(step);
	if (step->signal == SIGSTOP || step->signal == SIGCONT)
		record->is_stopped = step->signal == SIGSTOP;
}

static void note_step(const struct judge *judge, const struct step *step)
{
	for (uint32_t i = 0; step->verb == VERB_SIGNAL && i < step_programs(step).count; i++)
		note_signal(instance_record(judge, step->program + i), step);
	for (uint32_t i = 0; step->verb == VERB_CRASH && !step->process && i < judge->scenario->program_count; i++)
		instance_record(judge, i)->is_terminated |=
			index_list_has(&step->nodes, judge->scenario->programs[i].node);
	for (uint32_t i = 0; step->verb == VERB_HEAL && i <= judge->check->node_count; i++)
		set_fault(machine_faults(judge, i), FAULTS_OF_DISK, false);
	for (uint32_t i = 0; i < step->nodes.count; i++)
		note_machine_step(machine_faults(judge, step->nodes.index[i]), step);
	if (!step->server)
		return;
	note_machine_step(machine_faults(judge, NOBODY), step);
	if (step->verb == VERB_CRASH)
		lose_power(judge, NOBODY);
	if (step->freezes || step->verb == VERB_RESUME)
		set_frozen(judge, NOBODY, step->freezes && !step->for_ns);
}

/* ---- calls ---- */

static void note_group(struct instance_record *record, enum request_phase phase)
{
	record->connections += phase == REQUEST_CONNECTED;
	record->connections -= phase == REQUEST_CLOSED && record->connections;
	record->groups += phase == REQUEST_JOINED;
	record->groups -= phase == REQUEST_LEFT && record->groups;
	record->has_joined |= phase == REQUEST_JOINED;
}

static void note_request(struct instance_record *record, const struct request_event *request, uint64_t now_ns)
{
	record->has_requested = 1;
	if (request->library == LIBRARY_CPG)
		note_group(record, request->phase);
	if (request->phase == REQUEST_SENT) {
		if (!record->delays && !record->gap.change)
			memcpy(record->gap.before, record->last_function, FUNCTION_NAME_BYTES);
		memcpy(record->last_function, request->function, FUNCTION_NAME_BYTES);
		return;
	}
	if (!request_is_injected(request))
		return;
	record->injected_ns = now_ns;
	if (request->phase == REQUEST_THROTTLED && !record->is_throttled)
		record->throttle_step = request->step;
	if (request->phase == REQUEST_THROTTLED || request->phase == REQUEST_UNTHROTTLED)
		record->is_throttled = request->phase == REQUEST_THROTTLED;
	if (request->phase == REQUEST_DELAYED && !record->delays++ && !record->gap.change)
		memcpy(record->gap.after, request->function, FUNCTION_NAME_BYTES);
	if (request->phase == REQUEST_RELEASED) {
		ALWAYS(record->delays > 0);
		record->delays--;
	}
}

static void note_node(const struct judge *judge, struct instance_record *record)
{
	const struct observation *seen = judge->seen;
	enum gap_change change = seen->kind == OBSERVE_RING ? GAP_MEMBERSHIP : GAP_EMPTY;

	if (seen->kind == OBSERVE_PRIMARY && judge_node(judge, seen->node)->quorate != (seen->number != 0))
		change = seen->number ? GAP_QUORUM_GAINED : GAP_QUORUM_LOST;
	if (change != GAP_EMPTY)
		record->changed_ns = seen->time_ns;
	if (seen->kind == OBSERVE_NODE_DOWN) {
		change = GAP_OUTAGE;
		record->connections = record->groups = record->is_throttled = 0;
	}
	/* The end of corosync releases a request before it is observed itself. */
	if (!record->delays && !(*record->gap.after && record->injected_ns == seen->time_ns))
		return;
	if (change > record->gap.change)
		record->gap.change = change;
	if (change == GAP_OUTAGE)
		record->blocked_until_ns = seen->time_ns + LIBQB_WAIT_NS;
}

static void note_connection(const struct judge *judge, struct instance_record *record)
{
	const struct observation *reply = judge->seen;

	record->libraries |= (uint16_t)(1u << judge->scenario->clients[reply->client].library);
	record->connections += reply->verb == VERB_INITIALIZE && reply->number == VQ_OK;
	record->connections -= reply->verb == VERB_FINALIZE && record->connections;
}

/* Does the observation show this program reading an event, or getting an answer about the cluster? */
static bool is_news_for(const struct observation *seen, uint32_t program)
{
	if (seen->kind == OBSERVE_REQUEST)
		return seen->context == program && ((const struct request_event *)seen->data)->phase == REQUEST_READ;
	return seen->program_plus_one == program + 1 &&
	       (seen->kind == OBSERVE_READ ||
		(seen->kind == OBSERVE_REPLY && (seen->verb == VERB_GETINFO || seen->verb == VERB_GETQUORATE)));
}

/* The changes of its first second may be those that a process has waited for. */
static void note_reader(const struct judge *judge, struct instance_record *record)
{
	const struct observation *seen = judge->seen;
	struct process_record *reader = &record->tree.processes[seen->process % INSTANCE_PROCESSES];

	if (!reader->assured_ns && judge_node(judge, seen->node)->quorate)
		reader->assured_ns = seen->time_ns;
	if (!reader->assured_ns || record->changed_ns <= reader->assured_ns + TOOL_LIFETIME_NS ||
	    reader->learned_ns >= record->changed_ns)
		return;
	reader->learned_ns = seen->time_ns;
	reader->is_notified = seen->kind != OBSERVE_REPLY;
}

void lifecycle_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct step *step = seen->kind == OBSERVE_STEP_BEGIN ? judge_step(judge, seen->step) : NULL;

	if (step)
		note_step(judge, step);
	if (seen->kind == OBSERVE_POWER_LOST)
		lose_power(judge, seen->node);
	if (is_freeze_or_thaw(seen))
		set_frozen(judge, seen->node, seen->context == LOG_FROZEN);
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		struct instance_record *record = instance_record(judge, i);
		const uint32_t node = judge->scenario->programs[i].node;

		if (record->is_gone && record->connections && record->gone_ns < seen->time_ns)
			record->gone_ns = record->is_gone = 0;
		record->changes = 0;
		if (is_news_for(seen, i))
			note_reader(judge, record);
		if (seen->kind == OBSERVE_REQUEST && seen->context == i)
			note_request(record, seen->data, seen->time_ns);
		else if (seen->kind == OBSERVE_REPLY && seen->program_plus_one == i + 1)
			note_connection(judge, record);
		else if (is_about_instance(seen) && seen->context == i)
			note_life(judge, record, seen->data);
		else if (seen->node == node && node < judge->check->node_count)
			note_node(judge, record);
	}
}

bool instance_lines_are_lost(const struct judge *judge, uint32_t program)
{
	const struct scenario_program *programs = judge->scenario->programs;
	const struct instance_record *own = instance_record(judge, program);

	for (uint32_t i = 0; own->is_mute && programs[program].instance_of && i < judge->scenario->program_count;
	     i++) {
		const struct instance_record *other = instance_record(judge, i);

		if (programs[i].instance_of == programs[program].instance_of && instance_lives(other) &&
		    !other->is_mute && other->has_detached == own->has_detached)
			return false;
	}
	return own->is_mute;
}
