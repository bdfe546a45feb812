/* Real programs as participants of a run: when they start and exit, what they print, and what steps wait for. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/tags.h"
#include "sim/world/totem/join_checks.h"
#include "sim/world/participant.h"
#include "sim/world/program_event.h"
#include "sim/world/races.h"
#include "sim/world/real/real_workload.h"

enum program_phase { PROGRAM_NEW, PROGRAM_REQUESTED, PROGRAM_RUNNING, PROGRAM_EXITED };

enum node_stop { STOP_NONE, STOP_PENDING = 1, STOP_WIPES = 2, STOP_GRANTED = 4 };

struct programs_layout { /* offsets in the block */
	size_t limits_at, programs_at, nodes_at, resources_at;
};

/* Boot programs start when corosync is ready, and Pacemaker when they are. */
enum boot_phase : uint8_t {
	BOOT_OVER,
	BOOT_AWAITS_COROSYNC,
	BOOT_AWAITS_PROGRAMS,
	BOOT_AWAITS_DEPENDENTS,
	BOOT_AWAITS_JOIN
};

enum programs_event { EVENT_REBOOT, EVENT_PROGRAM_READY, EVENT_JOIN_IS_OVERDUE };

struct program_state {
	uint8_t phase;
	uint8_t is_booting; /* it was started at boot, and does not count as ready yet */
	uint8_t lingers;    /* its first process has exited, but not its last */
};

struct node_programs {
	uint8_t busy;         /* the next step has to wait for its Pacemaker */
	uint8_t stop;         /* bits of enum node_stop */
	uint8_t is_off;       /* its machine has no power */
	uint8_t is_rebooting; /* it was fenced with a reboot, and has not booted yet */
	enum boot_phase boot;
	uint8_t is_frozen;
};

/* From a reboot by fencing until the node starts corosync. */
#define BOOT_NS (20000 * SCENARIO_MS)

/* The quorum server's machine follows the nodes, if programs run on it. */
static uint32_t machine_count(const struct world *world)
{
	return world->node_count + scenario_has_server_programs(world->scenario);
}

static uint32_t machine_of(const struct world *world, uint32_t program)
{
	uint32_t node = world->scenario->programs[program].node;

	return node == SERVER_INDEX ? world->node_count : node;
}

static struct program_state *program_of(const struct world *world, uint32_t program)
{
	const struct programs_layout *layout = participant_own(world, &real_programs);

	return (struct program_state *)(void *)(world->block + layout->programs_at) + program;
}

/* When a running command reaches its time limit, or a boot program counts as ready. */
static uint64_t *limit_of(const struct world *world, uint32_t program)
{
	const struct programs_layout *layout = participant_own(world, &real_programs);

	return (uint64_t *)(void *)(world->block + layout->limits_at) + program;
}

static struct node_programs *programs_on(const struct world *world, uint32_t node)
{
	const struct programs_layout *layout = participant_own(world, &real_programs);

	return (struct node_programs *)(void *)(world->block + layout->nodes_at) + node;
}

static size_t programs_join(struct world *world, size_t at, void **own)
{
	struct programs_layout *layout;

	if (!scenario_has_programs(world->scenario))
		return at;
	layout = allocate(1, sizeof *layout);
	layout->limits_at = at;
	at += world->scenario->program_count * sizeof(uint64_t);
	layout->programs_at = at;
	at += world->scenario->program_count * sizeof(struct program_state);
	layout->nodes_at = at;
	at += machine_count(world) * sizeof(struct node_programs);
	layout->resources_at = at;
	at += (size_t)world->scenario->located_count * world->node_count;
	*own = layout;
	return (at + 63) & ~(size_t)63;
}

/* ---- where resources run, for steps that select a node by its resource ---- */

/* enum resource_is */
static uint8_t *resource_at(const struct world *world, uint32_t resource, uint32_t node)
{
	const struct programs_layout *layout = participant_own(world, &real_programs);

	return world->block + layout->resources_at + (size_t)resource * world->node_count + node;
}

uint32_t programs_locate(const struct world *world, const struct located *located)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		if (*resource_at(world, located->number, node) &
		    (located->primary ? RESOURCE_IS_PRIMARY : RESOURCE_IS_RUNNING))
			return node;
	return NONE;
}

/* The resource's number, or NONE if no step selects a node by it. */
static uint32_t find_resource(const struct world *world, const char *name)
{
	const struct scenario *scenario = world->scenario;

	for (uint32_t i = 0; i < scenario->step_count && scenario->located_count; i++) {
		const struct step *step = &scenario->steps[i];
		const struct located *located =
			step->verb == VERB_RUN ? scenario->programs[step->program].located : step->located;

		if (located && strcmp(located->resource, name) == 0)
			return located->number;
	}
	return NONE;
}

static void update_resource(struct world *world, uint32_t node, enum resource_deed event, const char *name)
{
	uint32_t resource = find_resource(world, name);

	if (resource == NONE)
		return;
	*resource_at(world, resource, node) = (uint8_t)resource_after(*resource_at(world, resource, node), event);
}

/* ---- settling ---- */

/* A step waits for its command to exit; named programs are awaited only after the last step. */
static bool is_awaited(const struct world *world, uint32_t program)
{
	uint8_t phase = program_of(world, program)->phase;

	if (phase == PROGRAM_REQUESTED ||
	    (program_of(world, program)->lingers && state_of(world)->script.phase >= SCRIPT_ENDS))
		return true;
	if (phase == PROGRAM_RUNNING && !world->scenario->programs[program].located &&
	    programs_on(world, machine_of(world, program))->is_frozen && state_of(world)->script.phase < SCRIPT_ENDS)
		return false;
	if (program_of(world, program)->is_booting)
		return true;
	if (state_of(world)->script.is_concurrent && state_of(world)->script.phase < SCRIPT_ENDS &&
	    world->scenario->programs[program].is_concurrent) /* a rolling restart goes on beside it */
		return false;
	return phase == PROGRAM_RUNNING &&
	       (world->scenario->programs[program].name == NULL || state_of(world)->script.phase >= SCRIPT_ENDS);
}

bool command_is_running(const struct world *world, uint32_t program)
{
	return program_of(world, program)->phase == PROGRAM_REQUESTED ||
	       program_of(world, program)->phase == PROGRAM_RUNNING;
}

uint64_t commands_limit_ns(const struct world *world)
{
	uint64_t first_ns = NEVER_NS;

	for (uint32_t i = 0; i < world->scenario->program_count; i++)
		if (!world->scenario->programs[i].name && program_of(world, i)->phase == PROGRAM_RUNNING &&
		    *limit_of(world, i) < first_ns)
			first_ns = *limit_of(world, i);
	return first_ns;
}

static bool programs_have_settled(const struct world *world)
{
	for (uint32_t i = 0; i < world->scenario->program_count; i++)
		if (is_awaited(world, i))
			return false;
	for (uint32_t node = 0; node < world->node_count; node++)
		if (!programs_on(world, node)->is_frozen &&
		    (programs_on(world, node)->busy || programs_on(world, node)->is_rebooting ||
		     programs_on(world, node)->stop & STOP_PENDING ||
		     programs_on(world, node)->boot == BOOT_AWAITS_JOIN))
			return false;
	return true;
}

static void programs_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, program_of(world, 0),
			    world->scenario->program_count * sizeof(struct program_state));
	XXH3_128bits_update(hash, programs_on(world, 0), machine_count(world) * sizeof(struct node_programs));
	XXH3_128bits_update(hash, resource_at(world, 0, 0),
			    (size_t)world->scenario->located_count * world->node_count);
}

/* ---- starting programs ---- */

static void send_output(struct world *world, enum outgoing_kind kind, uint32_t node, uint32_t program,
			uint32_t number)
{
	world_put(world,
		  &(struct outgoing){
			  .kind = kind, .node = node, .connection = NONE, .program = program, .number = number});
}

static void start_program(struct world *world, uint32_t program)
{
	const struct located *located = world->scenario->programs[program].located;
	uint32_t node = located ? programs_locate(world, located) : machine_of(world, program);
	struct program_state *state = program_of(world, program);

	if (node == NONE || (state->lingers && program_is_service(&world->scenario->programs[program])))
		return;

	if (!world->outside.next || state->phase == PROGRAM_REQUESTED || state->phase == PROGRAM_RUNNING ||
	    programs_on(world, node)->is_off || programs_on(world, node)->is_frozen)
		return;
	state->phase = PROGRAM_REQUESTED;
	send_output(world, OUT_START, node, program, 0);
}

/* Starts the programs that have no `run` step. number: the node or the step that triggers them. */
static void start_triggered(struct world *world, enum program_trigger when, uint32_t number)
{
	for (uint32_t i = 0; i < world->scenario->program_count; i++) {
		const struct scenario_program *program = &world->scenario->programs[i];

		if (program->trigger == when && program_of(world, i)->phase == PROGRAM_NEW &&
		    number == (when == PROGRAM_WITH_NODE ? program->node : program->step))
			start_program(world, i);
	}
}

/* ---- booting ---- */

static bool boots_on(const struct world *world, uint32_t program, uint32_t machine)
{
	return world->scenario->programs[program].boots && machine_of(world, program) == machine;
}

/* The program that probe tests may need the others. Without `ready_after`, those are ready as soon as they start. */
static bool awaits_dependencies(const struct world *world, uint32_t program)
{
	const struct scenario *scenario = world->scenario;

	for (uint32_t i = 0; i < scenario->program_count && scenario->programs[program].grace_ns; i++)
		if (boots_on(world, i, machine_of(world, program)) && !scenario->programs[i].grace_ns &&
		    scenario->programs[i].has_ready_after)
			return scenario_has_effect(scenario, TAG_EFFECT_CLIENT_STARTS_LAST);
	return false;
}

/* A program that still runs, because only corosync was restarted, is left alone. */
static void begin_boot_phase(struct world *world, uint32_t machine, enum boot_phase phase)
{
	programs_on(world, machine)->boot = (uint8_t)phase;
	for (uint32_t i = 0; i < world->scenario->program_count; i++) {
		if (!boots_on(world, i, machine) || program_of(world, i)->lingers ||
		    awaits_dependencies(world, i) != (phase == BOOT_AWAITS_DEPENDENTS))
			continue;
		start_program(world, i);
		if (program_of(world, i)->phase == PROGRAM_REQUESTED)
			program_of(world, i)->is_booting = 1;
	}
}

static bool has_passed_boot_phase(const struct world *world, uint32_t machine, enum boot_phase phase)
{
	for (uint32_t i = 0; i < world->scenario->program_count; i++)
		if (boots_on(world, i, machine) && program_of(world, i)->is_booting)
			return false;
	return programs_on(world, machine)->boot == phase && !programs_on(world, machine)->is_frozen;
}

/* Starts Pacemaker once all boot programs are ready. The node is busy until an IN_BUSY clears that. */
static void finish_boot(struct world *world, uint32_t machine)
{
	struct node_programs *programs = programs_on(world, machine);

	if (has_passed_boot_phase(world, machine, BOOT_AWAITS_PROGRAMS) &&
	    state_of(world)->script.phase < SCRIPT_ENDS)
		begin_boot_phase(world, machine, BOOT_AWAITS_DEPENDENTS);
	if (!has_passed_boot_phase(world, machine, BOOT_AWAITS_DEPENDENTS))
		return;
	programs->boot = BOOT_OVER;
	if (!world->scenario->pacemaker || !world->outside.next || machine == world->node_count ||
	    state_of(world)->script.phase >= SCRIPT_ENDS)
		return;
	programs->busy = 1;
	send_output(world, OUT_START, machine, NONE, 0);
}

static void start_boot_programs(struct world *world, uint32_t machine)
{
	begin_boot_phase(world, machine, BOOT_AWAITS_PROGRAMS);
	finish_boot(world, machine);
}

/* probe has scenarios of its own for a program that starts in a running cluster. */
static bool boots_late(struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->scenario->program_count; i++)
		if (boots_on(world, i, node))
			return !scenario_has_effect(world->scenario, TAG_EFFECT_NO_BOOT_RACE) &&
			       race_for_boot(world, node);
	return false;
}

/* A fault may prevent the join, and the programs must start nevertheless. */
static void await_join(struct world *world, uint32_t node)
{
	const struct totem_times times = daemon_times(world, node);

	programs_on(world, node)->boot = BOOT_AWAITS_JOIN;
	participant_event(
		world, &real_programs, state_of(world)->now_ns + (times.token_ms + times.consensus_ms) * SCENARIO_MS,
		true, (struct event){.detail = EVENT_JOIN_IS_OVERDUE, .a = node, .b = node_of(world, node)->boots});
}

/* A frozen machine cannot start a program. */
static void await_or_boot(struct world *world, uint32_t node)
{
	if (programs_on(world, node)->is_frozen)
		await_join(world, node);
	else
		start_boot_programs(world, node);
}

static void await_ready(struct world *world, uint32_t program)
{
	const struct scenario_program *declared = &world->scenario->programs[program];
	uint64_t default_ns = world->scenario->pacemaker ? READY_AFTER_NS : 0;

	*limit_of(world, program) =
		state_of(world)->now_ns + (declared->has_ready_after ? declared->ready_after_ns : default_ns);
	participant_event(world, &real_programs, *limit_of(world, program), true,
			  (struct event){.detail = EVENT_PROGRAM_READY, .a = program});
}

static void mark_ready(struct world *world, uint32_t program)
{
	if (!program_of(world, program)->is_booting)
		return;
	program_of(world, program)->is_booting = 0;
	finish_boot(world, machine_of(world, program));
}

/* ---- freezing ---- */

static bool runs_anything(const struct world *world, uint32_t machine)
{
	if (programs_on(world, machine)->is_off)
		return false;
	for (uint32_t i = 0; i < world->scenario->program_count; i++)
		if (machine_of(world, i) == machine && program_of(world, i)->phase != PROGRAM_NEW)
			return true;
	return machine == world->node_count || node_of(world, machine)->boots;
}

static void set_frozen(struct world *world, uint32_t machine, bool is_frozen)
{
	if (programs_on(world, machine)->is_frozen == is_frozen || !runs_anything(world, machine))
		return;
	programs_on(world, machine)->is_frozen = is_frozen;
	if (machine < world->node_count)
		observe(world, &(struct observation){.kind = OBSERVE_LOG,
						     .node = machine,
						     .client = NONE,
						     .context = is_frozen ? LOG_FROZEN : LOG_THAWED,
						     .text = is_frozen ? "votesim: the machine is frozen"
								       : "votesim: the machine resumes"});
	send_output(world, OUT_NODE, machine, NONE, is_frozen ? NODE_FREEZES : NODE_THAWS);
	finish_boot(world, machine);
}

static void freeze_or_thaw(struct world *world, const struct step *step)
{
	for (uint32_t i = 0; i < step->nodes.count; i++)
		set_frozen(world, step->nodes.index[i], step->freezes);
	if (step->server && scenario_has_server_programs(world->scenario))
		set_frozen(world, world->node_count, step->freezes);
	else if (step->server && participant_own(world, &real_devices))
		send_output(world, OUT_NODE, world->node_count, NONE, step->freezes ? NODE_FREEZES : NODE_THAWS);
}

/* ---- power ---- */

static void programs_on_node_event(struct world *world, enum node_news event, uint32_t node)
{
	if (event == NODE_BOOTS || event == NODE_DIES)
		programs_on(world, node)->boot = BOOT_OVER; /* Pacemaker must not start without corosync */
	if (event == NODE_BOOTS) {
		set_frozen(world, node, false);
		*programs_on(world, node) = (struct node_programs){.boot = BOOT_AWAITS_COROSYNC};
	}
	if (event == NODE_LOSES_POWER)
		*programs_on(world, node) = (struct node_programs){.is_off = 1};
	for (uint32_t i = 0; i < world->scenario->located_count && event == NODE_LOSES_POWER; i++)
		*resource_at(world, i, node) = 0;
	if (event == NODE_LOSES_POWER)
		observe_node(world, OBSERVE_POWER_LOST, node, 0, NULL);
	send_output(world, OUT_NODE, node, NONE, event);
}

/* daemon_crash() reports the power loss only for a node whose corosync is running. */
static void cut_power_without_daemon(struct world *world, uint32_t node)
{
	if (!node_of(world, node)->up && node_of(world, node)->boots && !programs_on(world, node)->is_off)
		programs_on_node_event(world, NODE_LOSES_POWER, node);
}

/* A power loss also cancels a pending reboot. */
static void crash_machines(struct world *world, const struct step *step)
{
	for (uint32_t i = 0; i < step->nodes.count; i++) {
		cut_power_without_daemon(world, step->nodes.index[i]);
		programs_on(world, step->nodes.index[i])->is_rebooting = 0;
	}
}

/* The quorum server's machine has no corosync, so nothing else reports its power. */
static void step_on_server(struct world *world, const struct step *step)
{
	bool is_crash = step->verb == VERB_CRASH && !step->process;

	if (!is_crash && step->verb != VERB_START)
		return;
	if (is_crash)
		*programs_on(world, world->node_count) = (struct node_programs){.boot = BOOT_AWAITS_COROSYNC};
	programs_on(world, world->node_count)->is_off = is_crash;
	if (!participant_own(world, &real_devices)) /* otherwise real_devices.c sends the event */
		send_output(world, OUT_NODE, world->node_count, NONE, is_crash ? NODE_LOSES_POWER : NODE_BOOTS);
	if (!is_crash && programs_on(world, world->node_count)->boot == BOOT_AWAITS_COROSYNC)
		start_boot_programs(world, world->node_count);
}

static void programs_step(struct world *world, const struct step *step)
{
	if (step == world->scenario->steps && scenario_has_server_programs(world->scenario))
		start_boot_programs(world, world->node_count); /* that machine has power from the beginning */
	if (step->server && scenario_has_server_programs(world->scenario))
		step_on_server(world, step);
	if (step->freezes || step->verb == VERB_RESUME)
		freeze_or_thaw(world, step);
	if (step->verb == VERB_CRASH && !step->process)
		crash_machines(world, step);
	start_triggered(world, PROGRAM_WITH_STEP, state_of(world)->script.step);
	for (uint32_t program = step->program; range_has_program(step_programs(step), program); program++)
		if (step->verb == VERB_RUN)
			start_program(world, program);
		else
			send_output(world, OUT_SIGNAL, machine_of(world, program), program, (uint32_t)step->signal);
}

static void programs_sync(struct world *world, enum sync_news phase, uint32_t node)
{
	if (phase != SYNC_ENDS)
		return;
	if (programs_on(world, node)->boot == BOOT_AWAITS_COROSYNC && boots_late(world, node))
		await_join(world, node);
	else if (programs_on(world, node)->boot == BOOT_AWAITS_COROSYNC ||
		 programs_on(world, node)->boot == BOOT_AWAITS_JOIN)
		start_boot_programs(world, node);
	start_triggered(world, PROGRAM_WITH_NODE, node);
}

static bool request_stop(struct world *world, uint32_t node, bool wipe)
{
	struct node_programs *programs = programs_on(world, node);

	if (!world->outside.next)
		return false;
	if (programs->stop & STOP_GRANTED) {
		programs->stop = STOP_NONE;
		return false;
	}
	if (programs->boot == BOOT_AWAITS_DEPENDENTS)
		programs->boot = BOOT_OVER;
	if (!(programs->stop & STOP_PENDING))
		send_output(world, OUT_STOP, node, NONE, 0);
	programs->stop |= STOP_PENDING | (wipe ? STOP_WIPES : STOP_NONE);
	return true;
}

static bool end_programs(struct world *world)
{
	send_output(world, OUT_END, NONE, NONE, 0);
	return world->outside.next != NULL;
}

/* ---- inputs ---- */

const char *power_name(enum power power)
{
	static const char *const names[] = {[POWER_OFF] = "off", [POWER_ON] = "on", [POWER_CYCLE] = "reboot"};

	return names[power];
}

const char *resource_deed_name(enum resource_deed event)
{
	static const char *const names[] = {
		[RESOURCE_STARTS] = "starts",     [RESOURCE_RUNS] = "runs",         [RESOURCE_STOPPED] = "stopped",
		[RESOURCE_PROMOTES] = "promotes", [RESOURCE_PROMOTED] = "promoted", [RESOURCE_DEMOTED] = "demoted",
		[RESOURCE_FAILS] = "fails",
	};

	return names[event];
}

static void observe_input(struct world *world, enum observation_kind kind, const struct incoming *input)
{
	char *text = input_text(input);
	struct observation observation = {
		.kind = kind,
		.node = input->node < world->node_count ? input->node : NONE,
		.client = NONE,
		.context = input->program,
		.number = input->number,
		.text = text,
	};
	struct program_event event;

	if (is_about_instance(&observation)) {
		event = program_event_decode(&observation);
		event.process = observation.process = (uint8_t)input->process;
		observation.data = &event;
	}
	observe(world, &observation);
	free(text);
}

static void switch_power(struct world *world, const struct incoming *input)
{
	static const struct step crash = {.verb = VERB_CRASH};
	bool reboots = node_of(world, input->node)->up || input->reboot_mode == REBOOT_ALWAYS;
	char *cause = input_text(input);

	observe(world, &(struct observation){.kind = OBSERVE_FENCED,
					     .node = input->node,
					     .client = NONE,
					     .context = input->requester_plus_one,
					     .number = input->power,
					     .text = cause});
	free(cause);
	if (input->power == POWER_ON) {
		daemon_start(world, input->node);
		return;
	}
	daemon_crash(world, input->node, &crash);
	cut_power_without_daemon(world, input->node);
	if (input->power != POWER_CYCLE || !reboots)
		return;
	programs_on(world, input->node)->is_rebooting = 1;
	participant_event(world, &real_programs, state_of(world)->now_ns + BOOT_NS, false,
			  (struct event){.a = input->node, .b = node_of(world, input->node)->boots});
}

static bool is_stale(const struct world *world, struct event event)
{
	if ((uint8_t)event.detail == EVENT_PROGRAM_READY)
		return !program_of(world, event.a)->is_booting;
	if ((uint8_t)event.detail == EVENT_JOIN_IS_OVERDUE)
		return programs_on(world, event.a)->boot != BOOT_AWAITS_JOIN ||
		       node_of(world, event.a)->boots != event.b;
	return !programs_on(world, event.a)->is_rebooting || node_of(world, event.a)->boots != event.b;
}

static void programs_event(struct world *world, struct event event)
{
	if (is_stale(world, event))
		return;
	if ((uint8_t)event.detail == EVENT_REBOOT)
		daemon_start(world, event.a);
	else if ((uint8_t)event.detail == EVENT_JOIN_IS_OVERDUE)
		await_or_boot(world, event.a);
	else if (state_of(world)->now_ns >= *limit_of(world, event.a)) /* otherwise it is from an earlier boot */
		mark_ready(world, event.a);
}

static void grant_stop(struct world *world, uint32_t node)
{
	bool wipe = programs_on(world, node)->stop & STOP_WIPES;

	if (!(programs_on(world, node)->stop & STOP_PENDING))
		return;
	programs_on(world, node)->stop = STOP_GRANTED;
	daemon_stop(world, node, wipe);
}

static void handle_resource(struct world *world, const struct incoming *input)
{
	char *name = input_text(input);

	update_resource(world, input->node, input->resource_event, name);
	free(name);
	observe_input(world, OBSERVE_RESOURCE, input);
}

static void programs_input(struct world *world, const struct incoming *input)
{
	world_reserve(world, world->for_event.events, world->for_event.pool_bytes);
	switch (input->kind) {
	case IN_STARTED:
		program_of(world, input->program)->phase = PROGRAM_RUNNING;
		program_of(world, input->program)->lingers = 0;
		*limit_of(world, input->program) =
			state_of(world)->now_ns + command_timeout_ns(&world->scenario->programs[input->program]);
		if (program_of(world, input->program)->is_booting)
			await_ready(world, input->program);
		observe_input(world, OBSERVE_PROGRAM_STARTED, input);
		break;
	case IN_LINE:
		observe_input(world, OBSERVE_PROGRAM_LINE, input);
		break;
	case IN_EXITED:
		program_of(world, input->program)->phase = PROGRAM_EXITED;
		observe_input(world, OBSERVE_PROGRAM_ENDED, input);
		mark_ready(world, input->program);
		break;
	case IN_BUSY:
		programs_on(world, input->node)->busy = input->is_busy != 0;
		break;
	case IN_STOPPED:
		grant_stop(world, input->node);
		break;
	case IN_POWER:
		switch_power(world, input);
		break;
	case IN_RESOURCE:
		handle_resource(world, input);
		break;
	case IN_LOG:
		if (input->is_notable & (LOG_LINGERS | LOG_LAST_EXIT))
			program_of(world, input->program)->lingers = (input->is_notable & LOG_LINGERS) != 0;
		observe_input(world, OBSERVE_LOG, input);
		if (join_check_log(world, input->node, input->data, input->size))
			workload_daemon_stops(world, input->node);
		break;
	case IN_LOST:
		free(world->lost);
		world->lost = input_text(input);
		state_of(world)->stuck = STUCK_LOST;
		break;
	default:
		break;
	}
}

const struct participant real_programs = {
	.place = PLACE_REAL_PROGRAMS,
	.join = programs_join,
	.free = free,
	.rests = programs_have_settled,
	.hash = programs_hash,
	.hear = programs_on_node_event,
	.step = programs_step,
	.event = programs_event,
	.is_stale = is_stale,
	.input = programs_input,
	.sync = programs_sync,
	.stop = request_stop,
	.end = end_programs,
};
