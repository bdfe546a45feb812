/* Real programs as participants of a run: when they start and end, what they print, what steps wait for. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/participant.h"

enum program_phase { PROGRAM_NEW, PROGRAM_ASKED /* to start */, PROGRAM_RUNS, PROGRAM_ENDED };

enum node_stop { STOP_NONE, STOP_ASKED = 1, STOP_WIPES = 2, STOP_GRANTED = 4 };

struct places { /* what does not change: where things lie in the block */
	size_t limits_at, programs_at, nodes_at, resources_at;
};

struct program_state {
	uint8_t phase;
};

struct node_programs {
	uint8_t busy;  /* they do what the next step waits for */
	uint8_t stop;  /* enum node_stop */
	uint8_t dark;  /* its machine has no power */
	uint8_t boots; /* it was fenced, and will be back */
	uint8_t has_pacemaker;
};

/* How long a machine takes that fencing has turned off and on again. */
#define BOOT_NS (20000 * SCENARIO_MS)

/* That of the quorum devices' server comes behind the nodes', where programs run on it. */
static uint32_t program_machines(const struct world *world)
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
	const struct places *places = participant_own(world, &real_programs);

	return (struct program_state *)(void *)(world->block + places->programs_at) + program;
}

/* When a command that runs reaches its time limit. */
static uint64_t *limit_of(const struct world *world, uint32_t program)
{
	const struct places *places = participant_own(world, &real_programs);

	return (uint64_t *)(void *)(world->block + places->limits_at) + program;
}

static struct node_programs *on_node(const struct world *world, uint32_t node)
{
	const struct places *places = participant_own(world, &real_programs);

	return (struct node_programs *)(void *)(world->block + places->nodes_at) + node;
}

static size_t programs_join(struct world *world, size_t at, void **own)
{
	struct places *places;

	if (!scenario_has_programs(world->scenario))
		return at;
	places = allocate(1, sizeof *places);
	places->limits_at = at;
	at += world->scenario->program_count * sizeof(uint64_t);
	places->programs_at = at;
	at += world->scenario->program_count * sizeof(struct program_state);
	places->nodes_at = at;
	at += program_machines(world) * sizeof(struct node_programs);
	places->resources_at = at;
	at += (size_t)world->scenario->located_count * world->node_count;
	*own = places;
	return (at + 63) & ~(size_t)63;
}

/* ---- where resources are, for steps that mean the node that has one ---- */

/* enum resource_is */
static uint8_t *resource_at(const struct world *world, uint32_t resource, uint32_t node)
{
	const struct places *places = participant_own(world, &real_programs);

	return world->block + places->resources_at + (size_t)resource * world->node_count + node;
}

uint32_t programs_locate(const struct world *world, const struct located *located)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		if (*resource_at(world, located->number, node) &
		    (located->primary ? RESOURCE_IS_PRIMARY : RESOURCE_IS_RUNNING))
			return node;
	return NONE;
}

/* By its name in any step; NONE: no step asks for it. */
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

static void place_resource(struct world *world, uint32_t node, enum resource_deed deed, const char *name)
{
	uint32_t resource = find_resource(world, name);

	if (resource == NONE)
		return;
	*resource_at(world, resource, node) = (uint8_t)resource_after(*resource_at(world, resource, node), deed);
}

/* ---- do they rest? ---- */

/* A command of a step ends by itself, and the step waits for that. */
static bool is_awaited(const struct world *world, uint32_t program)
{
	uint8_t phase = program_of(world, program)->phase;

	if (phase == PROGRAM_ASKED)
		return true;
	return phase == PROGRAM_RUNS &&
	       (world->scenario->programs[program].name == NULL || state_of(world)->script.phase >= SCRIPT_ENDS);
}

uint64_t commands_limit_ns(const struct world *world)
{
	uint64_t first_ns = NEVER_NS;

	for (uint32_t i = 0; i < world->scenario->program_count; i++)
		if (!world->scenario->programs[i].name && program_of(world, i)->phase == PROGRAM_RUNS &&
		    *limit_of(world, i) < first_ns)
			first_ns = *limit_of(world, i);
	return first_ns;
}

static bool programs_rest(const struct world *world)
{
	for (uint32_t i = 0; i < world->scenario->program_count; i++)
		if (is_awaited(world, i))
			return false;
	for (uint32_t node = 0; node < world->node_count; node++)
		if (on_node(world, node)->busy || on_node(world, node)->boots ||
		    on_node(world, node)->stop & STOP_ASKED)
			return false;
	return true;
}

static void programs_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, program_of(world, 0), world->scenario->program_count);
	XXH3_128bits_update(hash, on_node(world, 0), program_machines(world) * sizeof(struct node_programs));
	XXH3_128bits_update(hash, resource_at(world, 0, 0),
			    (size_t)world->scenario->located_count * world->node_count);
}

/* ---- what the story does to them ---- */

static void put_to_programs(struct world *world, enum outgoing_kind kind, uint32_t node, uint32_t program,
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

	if (node == NONE)
		return;

	if (!world->outside.next || state->phase == PROGRAM_ASKED || state->phase == PROGRAM_RUNS ||
	    on_node(world, node)->dark)
		return;
	state->phase = PROGRAM_ASKED;
	put_to_programs(world, OUT_START, node, program, 0);
}

/* Those that no step starts. */
static void start_others(struct world *world, enum program_trigger when, uint32_t number)
{
	for (uint32_t i = 0; i < world->scenario->program_count; i++) {
		const struct scenario_program *program = &world->scenario->programs[i];

		if (program->trigger == when && program_of(world, i)->phase == PROGRAM_NEW &&
		    number == (when == PROGRAM_WITH_NODE ? program->node : program->step))
			start_program(world, i);
	}
}

static void programs_hear(struct world *world, enum node_news news, uint32_t node)
{
	if (news == NODE_BOOTS || news == NODE_LOSES_POWER)
		*on_node(world, node) = (struct node_programs){.dark = news == NODE_LOSES_POWER};
	for (uint32_t i = 0; i < world->scenario->located_count && news == NODE_LOSES_POWER; i++)
		*resource_at(world, i, node) = 0;
	if (news == NODE_LOSES_POWER)
		observe_node(world, OBSERVE_POWER_LOST, node, 0, NULL);
	put_to_programs(world, OUT_NODE, node, NONE, news);
}

/* Of a machine whose corosync has ended before, nobody else tells. */
static void end_without_corosync(struct world *world, uint32_t node)
{
	if (!node_of(world, node)->up && node_of(world, node)->boots && !on_node(world, node)->dark)
		programs_hear(world, NODE_LOSES_POWER, node);
}

/* Without power no machine comes up that was fenced a moment ago. */
static void end_machines(struct world *world, const struct step *step)
{
	for (uint32_t i = 0; i < step->nodes.count; i++) {
		end_without_corosync(world, step->nodes.index[i]);
		on_node(world, step->nodes.index[i])->boots = 0;
	}
}

/* The server of quorum devices has no daemon that would tell. */
static void step_on_server(struct world *world, const struct step *step)
{
	bool is_crash = step->verb == VERB_CRASH && !step->process;

	if (!is_crash && step->verb != VERB_START)
		return;
	on_node(world, world->node_count)->dark = is_crash;
	if (!participant_own(world, &real_devices)) /* otherwise real_devices.c sends the event */
		put_to_programs(world, OUT_NODE, world->node_count, NONE, is_crash ? NODE_LOSES_POWER : NODE_BOOTS);
}

static void programs_step(struct world *world, const struct step *step)
{
	if (step->server && scenario_has_server_programs(world->scenario))
		step_on_server(world, step);
	if (step->verb == VERB_CRASH && !step->process)
		end_machines(world, step);
	start_others(world, PROGRAM_WITH_STEP, state_of(world)->script.step);
	if (step->verb == VERB_RUN)
		start_program(world, step->program);
	else if (step->verb == VERB_SIGNAL)
		put_to_programs(world, OUT_SIGNAL, machine_of(world, step->program), step->program,
				(uint32_t)step->signal);
}

/* On each boot; the node is busy until it is told otherwise. */
static void start_pacemaker(struct world *world, uint32_t node)
{
	struct node_programs *programs = on_node(world, node);

	if (!world->scenario->pacemaker || !world->outside.next || programs->has_pacemaker)
		return;
	programs->has_pacemaker = programs->busy = 1;
	put_to_programs(world, OUT_START, node, NONE, 0);
}

static void programs_sync(struct world *world, enum sync_news news, uint32_t node)
{
	if (news != SYNC_ENDS)
		return;
	start_pacemaker(world, node);
	start_others(world, PROGRAM_WITH_NODE, node);
}

static bool stop(struct world *world, uint32_t node, bool wipe)
{
	struct node_programs *programs = on_node(world, node);

	if (!world->outside.next)
		return false;
	if (programs->stop & STOP_GRANTED) {
		programs->stop = STOP_NONE;
		return false;
	}
	if (!(programs->stop & STOP_ASKED))
		put_to_programs(world, OUT_STOP, node, NONE, 0);
	programs->stop |= STOP_ASKED | (wipe ? STOP_WIPES : STOP_NONE);
	return true;
}

static bool end_program_runs(struct world *world)
{
	put_to_programs(world, OUT_END, NONE, NONE, 0);
	return world->outside.next != NULL;
}

/* ---- what they do ---- */

const char *power_name(enum power power)
{
	static const char *const names[] = {[POWER_OFF] = "off", [POWER_ON] = "on", [POWER_CYCLE] = "reboot"};

	return names[power];
}

const char *resource_deed_name(enum resource_deed deed)
{
	static const char *const names[] = {
		[RESOURCE_STARTS] = "starts",     [RESOURCE_RUNS] = "runs",         [RESOURCE_STOPPED] = "stopped",
		[RESOURCE_PROMOTES] = "promotes", [RESOURCE_PROMOTED] = "promoted", [RESOURCE_DEMOTED] = "demoted",
		[RESOURCE_FAILS] = "fails",
	};

	return names[deed];
}

char *input_text(const struct incoming *input)
{
	char *text = allocate(input->size + 1, 1);

	if (input->size)
		memcpy(text, input->data, input->size);
	return text;
}

static void tell_of_program(struct world *world, enum observation_kind kind, const struct incoming *input)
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

	observe(world, &observation);
	free(text);
}

static void cut_power(struct world *world, const struct incoming *input)
{
	static const struct step crash = {.verb = VERB_CRASH};
	bool wakes = node_of(world, input->node)->up || input->program == NONE;

	observe(world, &(struct observation){.kind = OBSERVE_FENCED,
					     .node = input->node,
					     .client = NONE,
					     .context = input->connection,
					     .number = input->number});
	if (input->number == POWER_ON) {
		daemon_start(world, input->node);
		return;
	}
	daemon_crash(world, input->node, &crash);
	end_without_corosync(world, input->node);
	if (input->number != POWER_CYCLE || !wakes)
		return;
	on_node(world, input->node)->boots = 1;
	participant_event(world, &real_programs, state_of(world)->now_ns + BOOT_NS, false,
			  (struct event){.a = input->node, .b = node_of(world, input->node)->boots});
}

static void programs_event(struct world *world, struct event event)
{
	if (on_node(world, event.a)->boots && node_of(world, event.a)->boots == event.b)
		daemon_start(world, event.a);
}

static bool event_is_old(const struct world *world, struct event event)
{
	return !on_node(world, event.a)->boots || node_of(world, event.a)->boots != event.b;
}

static void may_stop(struct world *world, uint32_t node)
{
	bool wipe = on_node(world, node)->stop & STOP_WIPES;

	if (!(on_node(world, node)->stop & STOP_ASKED))
		return;
	on_node(world, node)->stop = STOP_GRANTED;
	daemon_stop(world, node, wipe);
}

static void resource_acts(struct world *world, const struct incoming *input)
{
	char *name = input_text(input);

	place_resource(world, input->node, (enum resource_deed)input->number, name);
	free(name);
	tell_of_program(world, OBSERVE_RESOURCE, input);
}

static void programs_input(struct world *world, const struct incoming *input)
{
	world_reserve(world, world->for_event.events, world->for_event.pool_bytes);
	switch (input->kind) {
	case IN_STARTED:
		program_of(world, input->program)->phase = PROGRAM_RUNS;
		*limit_of(world, input->program) =
			state_of(world)->now_ns + command_timeout_ns(&world->scenario->programs[input->program]);
		tell_of_program(world, OBSERVE_PROGRAM_STARTED, input);
		break;
	case IN_LINE:
		tell_of_program(world, OBSERVE_PROGRAM_LINE, input);
		break;
	case IN_EXITED:
		program_of(world, input->program)->phase = PROGRAM_ENDED;
		tell_of_program(world, OBSERVE_PROGRAM_ENDED, input);
		break;
	case IN_BUSY:
		on_node(world, input->node)->busy = input->number != 0;
		break;
	case IN_STOPPED:
		may_stop(world, input->node);
		break;
	case IN_POWER:
		cut_power(world, input);
		break;
	case IN_RESOURCE:
		resource_acts(world, input);
		break;
	case IN_LOG:
		tell_of_program(world, OBSERVE_LOG, input);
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

/* ---- they have no clients of their own ---- */

static bool programs_own(const struct world *world, uint32_t client)
{
	(void)world;
	(void)client;
	return false;
}

const struct participant real_programs = {
	.place = PLACE_REAL_PROGRAMS,
	.join = programs_join,
	.free = free,
	.rests = programs_rest,
	.hash = programs_hash,
	.hear = programs_hear,
	.step = programs_step,
	.event = programs_event,
	.is_stale = event_is_old,
	.owns = programs_own,
	.input = programs_input,
	.sync = programs_sync,
	.stop = stop,
	.end = end_program_runs,
};
