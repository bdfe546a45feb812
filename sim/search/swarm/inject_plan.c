/* Draws the faults of a run, and inserts them into the scenario. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/choice_kind.h"
#include "sim/scenario/write_conf.h"
#include "sim/search/swarm/draw.h"
#include "sim/search/swarm/inject.h"
#include "sim/search/swarm/inject_machine.h"
#include "sim/world/rng.h"

#define STEPS_PER_FAULT 6u /* a wait, start, end, and two crashes and a restart during the rejoin */
#define REJOIN_PACKETS_PER_NODE 12u
#define LINK_FAULT_NS (3000 * SCENARIO_MS)
#define LOSS_PPM 200000u
#define MTU 1200u

/* ---- generating a plan ---- */

/* Bit mask of the nodes that are up when the step starts, judging by the earlier steps. */
static uint32_t up_nodes(const struct scenario *scenario, uint32_t before)
{
	uint32_t up = 0;

	for (uint32_t i = 0; i < before; i++) {
		const struct step *step = &scenario->steps[i];

		for (uint32_t k = 0; k < step->nodes.count; k++) {
			uint32_t bit = 1u << step->nodes.index[k];

			if (step->verb == VERB_START || step->verb == VERB_RESTART || step->verb == VERB_RESUME)
				up |= bit;
			else if (step->verb == VERB_STOP || step->verb == VERB_CRASH || step->verb == VERB_PAUSE)
				up &= ~bit;
		}
	}
	return up;
}

/* Nothing can be inserted before a step with a fixed start time. */
static bool can_inject_before(const struct scenario *scenario, uint32_t before)
{
	return scenario->steps[before].settle && !scenario->steps[before].has_at &&
	       !scenario->steps[before].has_after && up_nodes(scenario, before) != 0;
}

/* Is a `link` step of the scenario in effect? The end of a fault must not undo it. */
static bool has_link_step(const struct scenario *scenario, uint32_t before)
{
	while (before-- > 0 && scenario->steps[before].verb != VERB_HEAL)
		if (scenario->steps[before].verb == VERB_LINK)
			return true;
	return false;
}

bool inject_is_possible(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (can_inject_before(scenario, i))
			return true;
	return false;
}

static uint32_t random_below(uint64_t *random, uint32_t n)
{
	return (uint32_t)((rng_next(random) >> 32) * n >> 32);
}

static uint32_t random_node(uint64_t *random, uint32_t nodes)
{
	for (uint32_t skip = random_below(random, (uint32_t)__builtin_popcount(nodes)); skip; skip--)
		nodes &= nodes - 1;
	return nodes & -nodes;
}

/* With udpu, a link that fails one way is a known defect. */
static uint32_t kind_count(const struct scenario *scenario, uint32_t before)
{
	if (scenario->node_count < 2)
		return INJECT_PARTITION;
	if (!scenario->daemons || has_link_step(scenario, before))
		return INJECT_SIMULATED_COUNT;
	return scenario_transport(scenario) == TRANSPORT_KNET ? INJECT_REAL_COUNT : INJECT_ONE_WAY;
}

static struct inject_fault draw_fault(const struct scenario *scenario, uint32_t before, uint64_t *random)
{
	static const uint32_t durations_ms[] = {0, 0, 1, 300, 2000, 5000, 30000};
	uint32_t up = up_nodes(scenario, before);
	struct inject_fault fault = {
		.kind = (enum inject_kind)random_below(random, kind_count(scenario, before)),
		.before = before,
		.duration_ns =
			durations_ms[random_below(random, sizeof durations_ms / sizeof *durations_ms)] * SCENARIO_MS,
	};

	if (scenario->daemons && random_below(random, 2))
		fault.packet = 1 + random_below(random, (random_below(random, 3) ? 1 : 5) * REJOIN_PACKETS_PER_NODE *
								scenario->node_count);
	if (fault.kind != INJECT_PARTITION) {
		fault.nodes = random_node(random, up);
		if (fault.kind >= INJECT_LOSS)
			fault.sender =
				random_node(random, (uint32_t)((1ull << scenario->node_count) - 1) & ~fault.nodes);
		return fault;
	}
	do
		fault.nodes = random_below(random, UINT32_MAX) & (uint32_t)((1ull << scenario->node_count) - 1);
	while (fault.nodes == 0 || fault.nodes == (uint32_t)((1ull << scenario->node_count) - 1));
	if (!(fault.nodes & -fault.nodes & up)) /* its restart would start a node that the scenario has down */
		fault.packet = 0;
	return fault;
}

/*
 * Reorders a window of scheduling decisions. Early windows are more likely, since most races are between programs
 * that are starting.
 */
static void draw_turns(uint64_t random, struct inject_plan *plan)
{
	uint32_t first = random_below(&random, 2u << random_below(&random, 14));

	for (uint32_t i = 0; i < INJECT_CHOICES_MAX; i++)
		if (random_below(&random, 2))
			plan->choices[plan->choice_count++] =
				(struct choice_made){CHOOSE_PROGRAM, first + i, 1 + random_below(&random, 3)};
}

/* Disturbs some packets of a short window: a membership change takes only a few hundred packets. */
static void draw_packets(uint64_t random, struct inject_plan *plan)
{
	uint32_t first = random_below(&random, 2u << random_below(&random, 12)),
		 sparseness = 1 + random_below(&random, 8);

	for (uint32_t i = 0; i < INJECT_CHOICES_MAX / 2; i++)
		if (random_below(&random, sparseness) == 0 && plan->choice_count < INJECT_CHOICES_MAX)
			plan->choices[plan->choice_count++] = (struct choice_made){
				CHOOSE_PACKET, first + i, 1 + random_below(&random, PACKET_FATE_COUNT - 1)};
}

static void draw_random_plan(const struct scenario *scenario, uint64_t seed, uint64_t run, struct inject_plan *plan)
{
	uint64_t random = rng_stream(seed, (uint32_t)run);
	uint32_t wanted = 1 + random_below(&random, INJECT_RANDOM_FAULTS_MAX), slots = 0;

	*plan = (struct inject_plan){0};
	if (run % 2 && !scenario->has_seed &&
	    !scenario->has_choices) /* even runs keep the scenario's own scheduling */
		draw_turns(rng_stream(seed + 1, (uint32_t)run), plan);
	if (scenario->daemons && run % 4 < 2 && !scenario->has_seed && !scenario->has_choices)
		draw_packets(rng_stream(seed + 2, (uint32_t)run), plan);
	for (uint32_t i = 0; i < scenario->step_count; i++)
		slots += can_inject_before(scenario, i);
	/* Picks a random subset of the slots, in step order. */
	for (uint32_t i = 0; i < scenario->step_count && plan->count < wanted && slots; i++) {
		if (!can_inject_before(scenario, i))
			continue;
		if (random_below(&random, slots--) < wanted - plan->count)
			plan->faults[plan->count++] = draw_fault(scenario, i, &random);
	}
}

/* Keeps the first `kept` faults, and adds new ones at the same step as the last of them, or at later ones. */
static void branch_off(const struct scenario *scenario, uint64_t seed, uint32_t kept, uint64_t run,
		       struct inject_plan *plan)
{
	struct inject_plan other;

	draw_random_plan(scenario, seed, run, &other);
	plan->count = kept < plan->count ? kept : plan->count;
	for (uint32_t i = 0; i < other.count && plan->count < INJECT_FAULTS_MAX; i++) {
		uint64_t random = rng_stream(seed + 3 + i, (uint32_t)run);
		uint32_t earliest = plan->count ? plan->faults[plan->count - 1].before : 0;

		plan->faults[plan->count++] = other.faults[i].before >= earliest
						      ? other.faults[i]
						      : draw_fault(scenario, earliest, &random);
	}
}

void inject_draw(const struct inject_target *target, uint64_t seed, const struct run_name *run,
		 struct inject_plan *plan)
{
	draw_random_plan(target->scenario, seed, run->parts[0].run, plan);
	if (target->has_machine_faults)
		inject_draw_machine(target->scenario, rng_stream(seed + 7, (uint32_t)run->parts[0].run), plan);
	for (uint32_t i = 1; i < run->count; i++)
		branch_off(target->scenario, seed, run->parts[i - 1].until, run->parts[i].run, plan);
	plan->workload = (struct scenario_workload){0};
	if (target->adds_workload)
		plan->workload = draw_workload(rng_stream(seed + 6, (uint32_t)run->parts[0].run));
}

/* ---- inserting a plan into the scenario ---- */

struct inject_builder {
	const struct scenario *scenario;
	const struct inject_baseline *baseline;
	struct inject_scenario *built;
	struct step *steps;
	uint32_t *new_index; /* by original step: its index in the new scenario */
	uint32_t count;
};

static struct step *add_step(struct inject_builder *builder, enum verb verb)
{
	struct step *step = &builder->steps[builder->count];

	builder->built->is_injected[builder->count++] = true;
	*step = (struct step){.verb = verb, .settle = true};
	return step;
}

static struct index_list list_of(uint32_t nodes)
{
	struct index_list list = {0, allocate(INJECT_NODES_MAX, sizeof(uint32_t))};

	for (uint32_t node = 0; node < INJECT_NODES_MAX; node++)
		if (nodes >> node & 1)
			list.index[list.count++] = node;
	return list;
}

static void set_duration(struct step *end, const struct inject_fault *fault)
{
	end->has_after = fault->duration_ns > 0;
	end->after_ns = fault->duration_ns;
	end->settle = fault->duration_ns == 0;
}

static void add_partition(struct inject_builder *builder, const struct inject_fault *fault)
{
	struct step *partition = add_step(builder, VERB_PARTITION), *end;
	struct index_list *groups = allocate(2, sizeof *groups);
	const struct step *last = NULL;

	groups[0] = list_of(fault->nodes);
	groups[1] = list_of(~fault->nodes & (uint32_t)((1ull << builder->scenario->node_count) - 1));
	partition->group_count = 2;
	partition->groups = groups;
	for (uint32_t i = 0; i < fault->before; i++)
		if (builder->scenario->steps[i].verb == VERB_PARTITION ||
		    builder->scenario->steps[i].verb == VERB_HEAL)
			last = &builder->scenario->steps[i];
	end = add_step(builder, VERB_HEAL);
	if (last && last->verb == VERB_PARTITION) { /* restore the scenario's own partition */
		*end = *last;
		end->name = NULL;
		end->expect = (struct expectation){0};
		end->has_at = false;
	} else if (has_link_step(builder->scenario, fault->before)) { /* `heal` would undo it */
		struct index_list *all = allocate(1, sizeof *all);

		*all = list_of((uint32_t)((1ull << builder->scenario->node_count) - 1));
		*end = (struct step){.verb = VERB_PARTITION, .group_count = 1, .groups = all};
	}
	set_duration(end, fault);
}

static void add_link_fault(struct inject_builder *builder, const struct inject_fault *fault)
{
	struct step *link = add_step(builder, VERB_LINK), *end = add_step(builder, VERB_LINK);

	link->link_from = (uint32_t)__builtin_ctz(fault->sender);
	link->link_to = (uint32_t)__builtin_ctz(fault->nodes);
	link->link_has_up = fault->kind == INJECT_ONE_WAY;
	link->link_has_loss = fault->kind == INJECT_LOSS;
	link->link_has_mtu = fault->kind == INJECT_MTU;
	*end = *link;
	link->link_loss_ppm = LOSS_PPM;
	link->link_mtu = MTU;
	end->link_up = true;
	end->link_loss_ppm = builder->scenario->network.loss_ppm;
	/* It needs a fixed time: until then, new rings may keep forming, and nothing settles. */
	end->has_after = true;
	end->after_ns =
		fault->duration_ns && fault->duration_ns < 2 * LINK_FAULT_NS ? fault->duration_ns : LINK_FAULT_NS;
	end->settle = false;
}

/* Restarts the programs that a power loss has ended, as a supervisor would. */
static void add_restarts(struct inject_builder *builder, const struct inject_fault *fault, uint32_t nodes)
{
	const uint8_t *running =
		builder->baseline->running + (size_t)fault->before * builder->scenario->program_count;

	for (uint32_t i = 0; i < builder->scenario->program_count; i++) {
		const struct scenario_program *program = &builder->scenario->programs[i];

		if (running[i] && program->trigger == PROGRAM_BY_STEP && !program->boots &&
		    program->node != SERVER_INDEX && nodes >> program->node & 1)
			add_step(builder, VERB_RUN)->program = i;
	}
}

/*
 * The node crashes while it rejoins, and is started again. If it has not sent that packet by the time the cluster settles,
 * it crashes then: a crash that stayed armed would hit one of the scenario's own steps.
 */
static void add_rejoin_crash(struct inject_builder *builder, const struct inject_fault *fault)
{
	uint32_t node = fault->nodes & -fault->nodes;
	struct step *step = add_step(builder, VERB_CRASH);

	step->nodes = list_of(node);
	step->packet = fault->packet;
	step->has_after = true;
	step->settle = false;
	add_step(builder, VERB_CRASH)->nodes = list_of(node);
	add_step(builder, VERB_START)->nodes = list_of(node);
	add_restarts(builder, fault, node);
}

/* With knet, a quick restart of a daemon that has only just joined is a known defect. */
static void avoid_quick_restart(struct inject_builder *builder, const struct inject_fault *fault)
{
	const struct scenario *scenario = builder->scenario;
	const uint64_t token_ns = totem_times(&scenario->totem, scenario->node_count).token_ms * SCENARIO_MS;

	if (scenario->daemons && scenario_transport(scenario) == TRANSPORT_KNET && fault->kind != INJECT_PAUSE &&
	    fault->duration_ns && fault->duration_ns < token_ns)
		add_step(builder, VERB_WAIT)->wait_ns = token_ns;
}

static void add_machine_fault(struct inject_builder *builder, const struct inject_fault *fault)
{
	struct step steps[MACHINE_STEPS_MAX];
	const uint32_t count = inject_machine_steps(fault, steps);

	for (uint32_t i = 0; i < count; i++) {
		steps[i].nodes = list_of(fault->nodes);
		*add_step(builder, steps[i].verb) = steps[i];
	}
	if (fault->kind == INJECT_CRASH_IN_FLUSH)
		add_restarts(builder, fault, fault->nodes);
}

static void add_fault(struct inject_builder *builder, const struct inject_fault *fault)
{
	static const enum verb verbs[] = {
		[INJECT_CRASH] = VERB_CRASH,
		[INJECT_KILL] = VERB_CRASH,
		[INJECT_STOP] = VERB_STOP,
		[INJECT_PAUSE] = VERB_PAUSE,
	};
	struct step *step;

	if (fault->kind >= INJECT_JUMP) {
		add_machine_fault(builder, fault);
		return;
	}
	if (fault->kind >= INJECT_LOSS) {
		add_link_fault(builder, fault);
		return;
	}
	if (fault->kind == INJECT_PARTITION) {
		add_partition(builder, fault);
		if (fault->packet)
			add_rejoin_crash(builder, fault);
		return;
	}
	avoid_quick_restart(builder, fault);
	step = add_step(builder, verbs[fault->kind]);
	step->nodes = list_of(fault->nodes);
	step->process = fault->kind == INJECT_KILL;
	step->unsynced = fault->unsynced;
	step = add_step(builder, fault->kind == INJECT_PAUSE ? VERB_RESUME : VERB_START);
	step->nodes = list_of(fault->nodes);
	set_duration(step, fault);
	if (fault->packet)
		add_rejoin_crash(builder, fault);
	else if (fault->kind == INJECT_CRASH)
		add_restarts(builder, fault, fault->nodes);
}

/* Programs that start with a step must follow that step to its new index. */
static const struct scenario_program *renumber_program_steps(const struct inject_builder *builder)
{
	const struct scenario *scenario = builder->scenario;
	struct scenario_program *programs = allocate(scenario->program_count + 1, sizeof *programs);

	if (scenario->program_count)
		memcpy(programs, scenario->programs, scenario->program_count * sizeof *programs);
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (programs[i].trigger == PROGRAM_WITH_STEP)
			programs[i].step = builder->new_index[programs[i].step];
	return programs;
}

void inject_scenario_build(const struct scenario *scenario, const struct inject_baseline *baseline,
			   const struct inject_plan *plan, struct inject_scenario *built)
{
	size_t capacity = scenario->step_count + (size_t)plan->count * (STEPS_PER_FAULT + scenario->program_count);
	struct inject_builder builder = {.scenario = scenario, .baseline = baseline, .built = built};

	built->scenario = *scenario;
	built->is_injected = allocate(capacity, sizeof *built->is_injected);
	builder.steps = allocate(capacity, sizeof *builder.steps);
	builder.new_index = allocate(scenario->step_count, sizeof *builder.new_index);
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		for (uint32_t k = 0; k < plan->count; k++)
			if (plan->faults[k].before == i) {
				built->fault_steps[k] = builder.count;
				add_fault(&builder, &plan->faults[k]);
			}
		builder.new_index[i] = builder.count;
		builder.steps[builder.count++] = scenario->steps[i];
	}
	built->scenario.steps = built->steps = builder.steps;
	built->scenario.step_count = built->fault_steps[plan->count] = builder.count;
	if (plan->count) /* the top-level `always` would also cover the faults, which it was not written for */
		builder.steps[0].always_after = NULL;
	if (plan->workload.is_on)
		built->scenario.workload = plan->workload;
	built->scenario.programs = renumber_program_steps(&builder);
	free(builder.new_index);
	inject_apply_schedule(plan, &built->scenario);
	if (!plan->choice_count)
		return;
	built->scenario.has_choices = true;
	built->scenario.choice_count = plan->choice_count;
	built->scenario.choices = plan->choices;
}

void inject_scenario_free(struct inject_scenario *built)
{
	struct step *steps = built->steps;

	for (uint32_t i = 0; i < built->scenario.step_count; i++) {
		if (steps[i].at.line) /* an original step, or a copy of one: it owns nothing */
			continue;
		free(steps[i].nodes.index);
		for (uint32_t k = 0; k < steps[i].group_count; k++)
			free(steps[i].groups[k].index);
		free((void *)(uintptr_t)steps[i].groups);
	}
	free(steps);
	free((void *)(uintptr_t)built->scenario.programs);
	free(built->is_injected);
}
