#include "sim/search/swarm/inject_machine.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/search/swarm/inject_kinds.h"
#include "sim/world/rng.h"

#define SECOND_NS (1000 * SCENARIO_MS)
#define SEED_MAX 1000000u

#define DRAW_FROM(random, list) ((list)[rng_below(random, countof(list))])

/* ---- drawing ---- */

/* A cluster that says what a power loss does has the last word. */
static enum unsynced draw_unsynced(const struct scenario *scenario, uint64_t *random)
{
	static const enum unsynced modes[] = {UNSYNCED_LOST, UNSYNCED_LOST, UNSYNCED_SOME};

	return scenario->unsynced ? UNSYNCED_NOT_GIVEN : DRAW_FROM(random, modes);
}

/* Drifts are small: a correct program may assume a bound. A slow flush is the only time at which a crash can split an update. */
static struct inject_fault draw_fault(const struct scenario *scenario, uint64_t *random)
{
	static const enum inject_kind kinds[] = {INJECT_CRASH,          INJECT_CRASH,        INJECT_CRASH_IN_FLUSH,
						 INJECT_CRASH_IN_FLUSH, INJECT_SLOW_DISK,    INJECT_JUMP,
						 INJECT_LASTING_JUMP,   INJECT_LASTING_JUMP, INJECT_DRIFT};
	static const int64_t jumps_s[] = {3, 30, 600, 86400}, drifts_ppm[] = {500, INJECT_DRIFT_MAX_PPM},
			     flushes_ms[] = {50, 400, 3000};
	static const uint64_t durations_ms[] = {300, 2000, 5000, 30000};
	const int64_t sign = rng_below(random, 2) ? 1 : -1;
	struct inject_fault fault = {.kind = DRAW_FROM(random, kinds)};

	fault.duration_ns = fault.kind == INJECT_CRASH ? 0 : DRAW_FROM(random, durations_ms) * SCENARIO_MS;
	if (fault.kind == INJECT_CRASH || fault.kind == INJECT_CRASH_IN_FLUSH)
		fault.unsynced = draw_unsynced(scenario, random);
	if (fault.kind == INJECT_JUMP || fault.kind == INJECT_LASTING_JUMP)
		fault.amount = sign * DRAW_FROM(random, jumps_s) * (int64_t)SECOND_NS;
	else if (fault.kind == INJECT_DRIFT)
		fault.amount = sign * DRAW_FROM(random, drifts_ppm);
	else if (fault.kind != INJECT_CRASH)
		fault.amount = DRAW_FROM(random, flushes_ms) * (int64_t)SCENARIO_MS;
	if (fault.kind == INJECT_CRASH_IN_FLUSH)
		fault.duration_ns = (1 + rng_below(random, 3000)) * SCENARIO_MS;
	return fault;
}

/* It hits a node that another fault hits at that step, which is known to be up. */
static void add_fault(const struct inject_target *target, uint64_t *random, struct inject_plan *plan)
{
	const uint32_t at = (uint32_t)rng_below(random, plan->count);
	const struct inject_fault neighbour = plan->faults[at];
	struct inject_fault fault = draw_fault(target->scenario, random);

	if (neighbour.kind == INJECT_PARTITION || inject_obstacle(target, fault.kind))
		return;
	fault.before = neighbour.before;
	fault.nodes = neighbour.nodes;
	memmove(&plan->faults[at + 1], &plan->faults[at], (plan->count++ - at) * sizeof *plan->faults);
	plan->faults[at] = fault;
}

void inject_draw_machine(const struct inject_target *target, uint64_t random, struct inject_plan *plan)
{
	const struct scenario *scenario = target->scenario;
	const bool is_pinned = scenario->has_seed || scenario->has_choices;
	bool needs_seed;

	if (!scenario->program_count && !scenario->daemons) /* Pacemaker alone, as with --cib */
		return;
	for (uint32_t i = 0; i < plan->count; i++)
		if (plan->faults[i].kind == INJECT_CRASH && rng_below(&random, 3))
			plan->faults[i].unsynced = draw_unsynced(scenario, &random);
	if (plan->count && rng_below(&random, 4))
		add_fault(target, &random, plan);
	plan->preempts = !scenario->preemption && !is_pinned && rng_below(&random, 2);
	needs_seed = plan->preempts || scenario->unsynced == UNSYNCED_SOME;
	for (uint32_t i = 0; i < plan->count; i++)
		needs_seed |= plan->faults[i].unsynced == UNSYNCED_SOME;
	if ((needs_seed && !is_pinned) || scenario_preempts(scenario))
		plan->seed = 1 + rng_below(&random, SEED_MAX);
}

/* ---- building ---- */

static struct step after(uint64_t after_ns, struct step step)
{
	step.has_after = after_ns > 0;
	step.after_ns = after_ns;
	step.settle = !after_ns;
	return step;
}

uint32_t inject_machine_steps(const struct inject_fault *fault, struct step steps[MACHINE_STEPS_MAX])
{
	const bool is_drift = fault->kind == INJECT_DRIFT;
	const struct step fast_disk = {.verb = VERB_DISK, .disk.has_slow = true};

	if (fault->kind == INJECT_SLOW_DISK || fault->kind == INJECT_CRASH_IN_FLUSH) {
		steps[0] = after(0, fast_disk);
		steps[0].disk.slow_ns = (uint64_t)fault->amount;
		steps[1] = after(fault->duration_ns, fast_disk);
		if (fault->kind == INJECT_SLOW_DISK)
			return 2;
		steps[1] = after(fault->duration_ns, (struct step){.verb = VERB_CRASH, .unsynced = fault->unsynced});
		steps[2] = after(0, fast_disk);
		steps[3] = after(0, (struct step){.verb = VERB_START});
		return 4;
	}
	steps[0] = after(0, (struct step){.verb = VERB_CLOCK, .clock.has_drift = is_drift});
	steps[1] = after(fault->duration_ns, steps[0]);
	if (is_drift) {
		steps[0].clock.drift_ppm = (int32_t)fault->amount;
	} else {
		steps[0].clock.jump_ns = fault->amount;
		steps[1].clock.jump_ns = -fault->amount;
	}
	return fault->kind == INJECT_LASTING_JUMP ? 1 : 2;
}

/* With `choices`, a seed leaves the order of the cluster's events alone. */
void inject_apply_schedule(const struct inject_plan *plan, struct scenario *scenario)
{
	scenario_assume_writeback(scenario);
	if (plan->preempts)
		scenario->preemption = PREEMPT_ON;
	if (!plan->seed)
		return;
	scenario->has_choices |= !scenario->has_seed;
	scenario->has_seed = true;
	scenario->seed = plan->seed;
}

/* ---- shrinking ---- */

bool inject_simplify_machine(struct inject_plan *plan, uint32_t n)
{
	const struct inject_plan old = *plan;
	const uint32_t index = n / 2;

	if (index == INJECT_FAULTS_MAX) {
		plan->preempts = false;
		plan->seed = n % 2 ? 0 : plan->seed;
		return old.preempts || old.seed != plan->seed;
	}
	if (index >= plan->count || !old.faults[index].unsynced)
		return false;
	plan->faults[index].unsynced = n % 2 ? UNSYNCED_LOST : UNSYNCED_NOT_GIVEN;
	return plan->faults[index].unsynced != old.faults[index].unsynced;
}
