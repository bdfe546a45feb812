#include "sim/judge/programs/lifecycle.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/judge.h"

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
	       (record->is_frozen ? FAULT_FROZEN : 0u) | (record->delays ? FAULT_DELAYED : 0u);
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
	*record = (struct instance_record){.injected_ns = record->injected_ns,
					   .delays = record->delays,
					   .connections = record->connections,
					   .has_violation = record->has_violation,
					   .phase = INSTANCE_RUNNING,
					   .started_ns = judge->seen->time_ns,
					   .connected_ns = judge->seen->time_ns,
					   .step_plus_one = 1 + judge->check->step,
					   .node = judge->seen->node,
					   .changes = LIFE_STARTS};
}

static void note_crash(struct instance_record *record, uint32_t signal)
{
	record->crash_signal = signal;
	record->changes |= LIFE_CRASHES;
}

static void note_end(const struct judge *judge, struct instance_record *record, uint32_t status)
{
	record->phase = INSTANCE_ENDED;
	record->ended_ns = judge->seen->time_ns;
	record->status = status ? status : record->first_status;
	record->changes |= LIFE_ENDS;
}

static void note_first_exit(const struct judge *judge, struct instance_record *record, uint32_t status)
{
	record->phase = INSTANCE_DETACHED;
	record->status = record->first_status = status;
	if (status == 128 + SIGSEGV) /* no handler runs on a full stack */
		note_crash(record, SIGSEGV);
	if (!record->has_detached)
		note_end(judge, record, status);
}

static void note_life(const struct judge *judge, struct instance_record *record, const struct program_event *event)
{
	switch (event->kind) {
	case PROGRAM_STARTS:
		note_start(judge, record);
		break;
	case PROGRAM_PRINTS:
	case PROGRAM_CLOSES_OUTPUT:
		record->is_mute = event->kind == PROGRAM_CLOSES_OUTPUT;
		break;
	case PROGRAM_DETACHES:
		record->has_detached = 1;
		break;
	case PROGRAM_FIRST_EXITS:
		note_first_exit(judge, record, event->status);
		break;
	case PROGRAM_LAST_EXITS:
		note_end(judge, record, event->status);
		break;
	case PROGRAM_CRASHES:
		note_crash(record, event->signal);
		break;
	case PROGRAM_CONNECTS:
		record->connected_ns = judge->seen->time_ns;
		record->is_gone = 0;
		break;
	case PROGRAM_LOSES_CLIENTS:
		record->gone_from_ns = record->connected_ns;
		record->gone_ns = judge->seen->time_ns;
		record->is_gone = 1;
		record->changes |= LIFE_LOSES_CLIENTS;
		break;
	default:
		break;
	}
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

static void note_request(struct instance_record *record, const struct request_event *request, uint64_t now_ns)
{
	if (request->phase == REQUEST_SENT) {
		if (!record->delays && !record->gap.change)
			memcpy(record->gap.before, record->last_function, FUNCTION_NAME_BYTES);
		memcpy(record->last_function, request->function, FUNCTION_NAME_BYTES);
		return;
	}
	record->injected_ns = now_ns;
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
	if (seen->kind == OBSERVE_NODE_DOWN) {
		change = GAP_OUTAGE;
		record->connections = 0;
	}
	/* The end of corosync releases a request before it is observed itself. */
	if (change > record->gap.change &&
	    (record->delays || (*record->gap.after && record->injected_ns == seen->time_ns)))
		record->gap.change = change;
}

static void note_connection(struct instance_record *record, const struct observation *reply)
{
	record->connections += reply->verb == VERB_INITIALIZE && reply->number == VQ_OK;
	record->connections -= reply->verb == VERB_FINALIZE && record->connections;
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
		if (seen->kind == OBSERVE_REQUEST && seen->context == i)
			note_request(record, seen->data, seen->time_ns);
		else if (seen->kind == OBSERVE_REPLY && seen->program_plus_one == i + 1)
			note_connection(record, seen);
		else if (is_about_instance(seen) && seen->context == i)
			note_life(judge, record, seen->data);
		else if (seen->node == node && node < judge->check->node_count)
			note_node(judge, record);
	}
}
