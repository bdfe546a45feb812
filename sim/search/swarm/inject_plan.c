/* Draws the faults of a run. */
#include <stdcountof.h>
#include <string.h>

#include "sim/scenario/choice_kind.h"
#include "sim/scenario/write_conf.h"
#include "sim/search/swarm/draw.h"
#include "sim/search/swarm/inject.h"
#include "sim/search/swarm/inject_machine.h"
#include "sim/search/swarm/inject_timed.h"
#include "sim/world/rng.h"

#define REJOIN_PACKETS_PER_NODE 12u

uint32_t inject_up_nodes(const struct scenario *scenario, uint32_t before)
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

uint32_t inject_first_instance(const struct scenario *scenario, uint32_t program)
{
	const struct scenario_program *programs = scenario->programs;

	for (uint32_t i = 0; i < program && programs[program].instance_of; i++)
		if (programs[i].instance_of && strcmp(programs[i].instance_of, programs[program].instance_of) == 0)
			return i;
	return program;
}

/* Nothing can be inserted before a step with a fixed start time. */
bool inject_can_precede(const struct scenario *scenario, uint32_t step)
{
	return scenario->steps[step].settle && !scenario->steps[step].has_at && !scenario->steps[step].has_after &&
	       inject_up_nodes(scenario, step) != 0;
}

bool inject_follows_link_step(const struct scenario *scenario, uint32_t before)
{
	while (before-- > 0 && scenario->steps[before].verb != VERB_HEAL)
		if (scenario->steps[before].verb == VERB_LINK)
			return true;
	return false;
}

bool inject_is_possible(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (inject_can_precede(scenario, i))
			return true;
	return false;
}

static uint32_t random_below(uint64_t *random, uint32_t n)
{
	return (uint32_t)((rng_next(random) >> 32) * n >> 32);
}

uint32_t inject_random_node(uint64_t *random, uint32_t nodes)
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
	if (!scenario->daemons || inject_follows_link_step(scenario, before))
		return INJECT_SIMULATED_COUNT;
	return scenario_transport(scenario) == TRANSPORT_KNET ? INJECT_REAL_COUNT : INJECT_ONE_WAY;
}

static struct inject_fault draw_fault(const struct scenario *scenario, uint32_t before, uint64_t *random)
{
	static const uint32_t durations_ms[] = {0, 0, 1, 300, 2000, 5000, 30000};
	uint32_t up = inject_up_nodes(scenario, before);
	struct inject_fault fault = {
		.kind = (enum inject_kind)random_below(random, kind_count(scenario, before)),
		.before = before,
		.duration_ns = durations_ms[random_below(random, countof(durations_ms))] * SCENARIO_MS,
	};

	if (scenario->daemons && random_below(random, 2))
		fault.packet = 1 + random_below(random, (random_below(random, 3) ? 1 : 5) * REJOIN_PACKETS_PER_NODE *
								scenario->node_count);
	if (fault.kind != INJECT_PARTITION) {
		fault.nodes = inject_random_node(random, up);
		if (fault.kind >= INJECT_LOSS)
			fault.sender = inject_random_node(random, (uint32_t)((1ull << scenario->node_count) - 1) &
									  ~fault.nodes);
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
		slots += inject_can_precede(scenario, i);
	/* Picks a random subset of the slots, in step order. */
	for (uint32_t i = 0; i < scenario->step_count && plan->count < wanted && slots; i++) {
		if (!inject_can_precede(scenario, i))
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

static void draw_between_steps(const struct inject_target *target, uint64_t seed, const struct run_name *run,
			       struct inject_plan *plan)
{
	draw_random_plan(target->scenario, seed, run->parts[0].run, plan);
	if (target->has_machine_faults)
		inject_draw_machine(target, rng_stream(seed + 7, (uint32_t)run->parts[0].run), plan);
	for (uint32_t i = 1; i < run->count; i++)
		branch_off(target->scenario, seed, run->parts[i - 1].until, run->parts[i].run, plan);
	plan->is_of_version_1 = run->is_of_version_1;
	plan->workload = (struct scenario_workload){0};
	if (target->adds_workload)
		plan->workload = draw_workload(rng_stream(seed + 6, (uint32_t)run->parts[0].run));
}

/* With properties, four runs of five have timed faults. */
void inject_draw(const struct inject_target *target, uint64_t seed, const struct run_name *run,
		 struct inject_plan *plan)
{
	*plan = (struct inject_plan){.is_of_version_1 = run->is_of_version_1};
	if (scenario_has_properties(target->scenario) && run->parts[0].run % 5 != 4)
		inject_draw_timed(target, seed, run->parts[0].run, plan);
	if (!plan->count) {
		draw_between_steps(target, seed, run, plan);
		return;
	}
	for (uint32_t i = 1; i < run->count; i++) {
		plan->count = run->parts[i - 1].until < plan->count ? run->parts[i - 1].until : plan->count;
		inject_draw_timed(target, seed, run->parts[i].run, plan);
	}
}

bool inject_draw_second(const struct inject_target *target, uint64_t seed, const struct run_name *run,
			struct inject_plan *plan)
{
	*plan = (struct inject_plan){.is_of_version_1 = run->is_of_version_1};
	if (!scenario_has_properties(target->scenario) && run->count == 1 && run->parts[0].run % 4 >= 2)
		inject_draw_timed(target, seed, run->parts[0].run, plan);
	if (run->count == 1 && run->parts[0].run % 4 == 1)
		inject_draw_kill(target, seed, run->parts[0].run / 4, plan);
	return plan->count > 0;
}
