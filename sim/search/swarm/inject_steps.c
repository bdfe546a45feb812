/* Inserts the faults of a plan into the scenario, as steps. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/request_keys.h"
#include "sim/search/swarm/inject_builder.h"
#include "sim/search/swarm/inject_machine.h"
#include "sim/search/swarm/operator_events.h"

#define STEPS_PER_FAULT 8u /* at most, besides restarts of programs; one of them is half of a split step */
#define LINK_FAULT_NS (3000 * SCENARIO_MS)
#define LOSS_PPM 200000u
#define MTU 1200u
#define COMMAND_NAME_SIZE 32u

struct step *inject_add_step(struct inject_builder *builder, enum verb verb)
{
	struct step *step = &builder->steps[builder->count++];

	*step = (struct step){.verb = verb, .settle = true};
	return step;
}

struct index_list inject_node_list(uint32_t nodes)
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
	struct step *partition = inject_add_step(builder, VERB_PARTITION), *end;
	struct index_list *groups = allocate(2, sizeof *groups);
	const struct step *last = NULL;

	groups[0] = inject_node_list(fault->nodes);
	groups[1] = inject_node_list(~fault->nodes & (uint32_t)((1ull << builder->scenario->node_count) - 1));
	partition->group_count = 2;
	partition->groups = groups;
	for (uint32_t i = 0; i < fault->before; i++)
		if (builder->scenario->steps[i].verb == VERB_PARTITION ||
		    builder->scenario->steps[i].verb == VERB_HEAL)
			last = &builder->scenario->steps[i];
	end = inject_add_step(builder, VERB_HEAL);
	if (last && last->verb == VERB_PARTITION) { /* restore the scenario's own partition */
		*end = *last;
		end->name = NULL;
		end->expect = (struct expectation){0};
		end->has_at = false;
	} else if (inject_follows_link_step(builder->scenario, fault->before)) { /* `heal` would undo it */
		struct index_list *all = allocate(1, sizeof *all);

		*all = inject_node_list((uint32_t)((1ull << builder->scenario->node_count) - 1));
		*end = (struct step){.verb = VERB_PARTITION, .group_count = 1, .groups = all};
	}
	set_duration(end, fault);
}

static void set_paths(struct step *link, const struct inject_fault *fault)
{
	struct index_list *groups;

	link->link_from = (uint32_t)__builtin_ctz(fault->sender);
	link->link_to = (uint32_t)__builtin_ctz(fault->nodes);
	link->link_has_loss = fault->kind == INJECT_LOSS;
	link->link_has_mtu = fault->kind == INJECT_MTU;
	link->link_has_up = !link->link_has_loss && !link->link_has_mtu;
	link->both_ways = fault->kind == INJECT_PAIR_CUT;
	if (!link->both_ways && __builtin_popcount(fault->sender | fault->nodes) == 2)
		return;
	groups = allocate(2, sizeof *groups);
	groups[0] = inject_node_list(fault->sender);
	groups[1] = inject_node_list(fault->nodes);
	link->groups = groups;
	link->group_count = 2;
}

static void add_link_fault(struct inject_builder *builder, const struct inject_fault *fault)
{
	struct step *link = inject_add_step(builder, VERB_LINK), *end = inject_add_step(builder, VERB_LINK);

	set_paths(link, fault);
	set_paths(end, fault);
	link->link_loss_ppm = LOSS_PPM;
	link->link_mtu = MTU;
	end->link_up = true;
	end->link_loss_ppm = builder->scenario->network.loss_ppm;
	/* It needs a fixed time: until then, new rings may keep forming, and nothing settles. */
	end->has_after = true;
	end->after_ns = fault->duration_ns;
	if (builder->scenario->daemons && (!fault->duration_ns || fault->duration_ns >= 2 * LINK_FAULT_NS))
		end->after_ns = LINK_FAULT_NS;
	end->settle = false;
}

void inject_add_restarts(struct inject_builder *builder, const struct inject_fault *fault, uint32_t nodes)
{
	for (uint32_t i = 0; i < builder->scenario->program_count; i++) {
		const struct scenario_program *program = &builder->scenario->programs[i];

		if (program->trigger == PROGRAM_BY_STEP && !program->boots && (program->name || !fault->is_timed) &&
		    program->node != SERVER_INDEX && nodes >> program->node & 1 &&
		    inject_timeline_is_running(&builder->baseline->timeline, i, fault->before, fault->elapsed_ns))
			inject_add_step(builder, VERB_RUN)->program = i;
	}
}

/*
 * The node crashes while it rejoins, and is started again. If it has not sent that packet by the time the cluster settles,
 * it crashes then: a crash that stayed armed would hit one of the scenario's own steps.
 */
static void add_rejoin_crash(struct inject_builder *builder, const struct inject_fault *fault)
{
	uint32_t node = fault->nodes & -fault->nodes;
	struct step *step = inject_add_step(builder, VERB_CRASH);

	step->nodes = inject_node_list(node);
	step->packet = fault->packet;
	step->has_after = true;
	step->settle = false;
	inject_add_step(builder, VERB_CRASH)->nodes = inject_node_list(node);
	inject_add_step(builder, VERB_START)->nodes = inject_node_list(node);
	inject_add_restarts(builder, fault, node);
}

/* With knet, a quick restart of a daemon that has only just joined is a known defect. */
static void avoid_quick_restart(struct inject_builder *builder, const struct inject_fault *fault)
{
	const struct scenario *scenario = builder->scenario;
	const uint64_t token_ns = totem_times(&scenario->totem, scenario->node_count).token_ms * SCENARIO_MS;

	if (scenario->daemons && scenario_transport(scenario) == TRANSPORT_KNET && fault->kind != INJECT_PAUSE &&
	    fault->kind != INJECT_FREEZE && fault->duration_ns && fault->duration_ns < token_ns)
		inject_add_step(builder, VERB_WAIT)->wait_ns = token_ns;
}

static void add_machine_fault(struct inject_builder *builder, const struct inject_fault *fault)
{
	struct step steps[MACHINE_STEPS_MAX];
	const uint32_t count = inject_machine_steps(fault, steps);

	for (uint32_t i = 0; i < count; i++) {
		steps[i].nodes = inject_node_list(fault->nodes);
		*inject_add_step(builder, steps[i].verb) = steps[i];
	}
	if (fault->kind == INJECT_CRASH_IN_FLUSH)
		inject_add_restarts(builder, fault, fault->nodes);
}

static void add_program_fault(struct inject_builder *builder, const struct inject_fault *fault)
{
	const bool kills = fault->kind == INJECT_KILL_PROGRAM;
	struct step *begin = inject_add_step(builder, VERB_SIGNAL),
		    *end = inject_add_step(builder, kills ? VERB_RUN : VERB_SIGNAL);

	begin->program = end->program = fault->program;
	begin->signal = kills ? SIGKILL : SIGSTOP;
	end->signal = kills ? 0 : SIGCONT;
	set_duration(end, fault);
	if (!kills || !builder->awaits_reboots)
		return;
	end->verb = VERB_WAIT;
	inject_add_step(builder, VERB_RUN)->program = fault->program;
}

/* The network is whole again before the node starts. */
static void add_isolated_crash(struct inject_builder *builder, const struct inject_fault *fault)
{
	struct step *crash, *heal, *start;

	add_partition(builder, fault);
	crash = &builder->steps[builder->count - 1];
	heal = inject_add_step(builder, VERB_HEAL);
	*heal = *crash;
	*crash = (struct step){.verb = VERB_CRASH,
			       .nodes = inject_node_list(fault->nodes),
			       .unsynced = fault->unsynced,
			       .has_after = true,
			       .after_ns = (uint64_t)fault->amount};
	start = inject_add_step(builder, VERB_START);
	start->nodes = inject_node_list(fault->nodes);
	inject_add_restarts(builder, fault, fault->nodes);
}

static void add_fault(struct inject_builder *builder, const struct inject_fault *fault)
{
	static const enum verb verbs[] = {
		[INJECT_CRASH] = VERB_CRASH, [INJECT_KILL] = VERB_CRASH,   [INJECT_STOP] = VERB_STOP,
		[INJECT_PAUSE] = VERB_PAUSE, [INJECT_FREEZE] = VERB_PAUSE, [INJECT_OUTAGE] = VERB_CRASH,
	};
	struct step *step;

	if (fault->kind == INJECT_SUSPEND || fault->kind == INJECT_KILL_PROGRAM) {
		add_program_fault(builder, fault);
		return;
	}
	if (fault->kind == INJECT_ISOLATED_CRASH) {
		add_isolated_crash(builder, fault);
		return;
	}
	if (fault->kind >= INJECT_JUMP && fault->kind <= INJECT_CRASH_IN_FLUSH) {
		add_machine_fault(builder, fault);
		return;
	}
	if (fault->sender) {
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
	step = inject_add_step(builder, verbs[fault->kind]);
	step->nodes = inject_node_list(fault->nodes);
	step->process = fault->kind == INJECT_KILL;
	step->freezes = fault->kind == INJECT_FREEZE;
	step->unsynced = fault->unsynced;
	step = inject_add_step(builder, step->verb == VERB_PAUSE ? VERB_RESUME : VERB_START);
	step->nodes = inject_node_list(fault->nodes);
	step->together = fault->kind == INJECT_OUTAGE;
	set_duration(step, fault);
	if (fault->packet)
		add_rejoin_crash(builder, fault);
	else if (inject_cuts_power(fault->kind))
		inject_add_restarts(builder, fault, fault->nodes);
}

/*
 * Moves the steps from `first` on to their times among the steps from `at` on. Both lists count their times from the
 * step before `at`. A step without a time stays behind its predecessor. Returns the new place of the first.
 */
static uint32_t interleave_steps(struct inject_builder *builder, uint32_t at, uint32_t first)
{
	struct step *steps = builder->steps;
	uint32_t place = 0;

	for (uint32_t from = first; from < builder->count; from++, at++) {
		struct step moved = steps[from];

		for (; at < from && moved.has_after && steps[at].after_ns <= moved.after_ns; at++)
			moved.after_ns -= steps[at].after_ns;
		if (at < from)
			steps[at].after_ns -= moved.after_ns;
		memmove(&steps[at + 1], &steps[at], (from - at) * sizeof *steps);
		steps[at] = moved;
		place = from == first ? at : place;
	}
	return place;
}

static bool starts_with_wait(const struct inject_fault *fault)
{
	return fault->start == START_SETTLED && fault->offset_ns;
}

/* A plan says which of its power losses discard something, so that a finding can name its cause. */
static void keep_unsynced(const struct scenario *scenario, struct step *step)
{
	if (step->verb == VERB_CRASH && !step->process && !step->unsynced && !scenario->unsynced &&
	    scenario_has_user_programs(scenario))
		step->unsynced = UNSYNCED_KEPT;
}

void inject_mark_steps(struct inject_builder *builder, uint32_t first)
{
	for (uint32_t i = first; i < builder->count; i++) {
		builder->steps[i].is_injected = true;
		keep_unsynced(builder->scenario, &builder->steps[i]);
	}
}

static void add_injected_steps(struct inject_builder *builder, const struct inject_fault *fault)
{
	const uint32_t first = builder->count, begin = first + starts_with_wait(fault);

	if (starts_with_wait(fault))
		inject_add_step(builder, VERB_WAIT)->wait_ns = fault->offset_ns;
	add_fault(builder, fault);
	inject_mark_steps(builder, first);
	if (fault->offset_ns || fault->start != START_SETTLED) /* the moment matters, whatever the cluster is doing */
		builder->steps[begin].settle = false;
	if (fault->start != START_SETTLED) {
		builder->steps[begin].has_after = true;
		builder->steps[begin].after_ns = fault->offset_ns;
	}
	builder->fault_step =
		fault->start == START_DURING ? interleave_steps(builder, builder->fault_step + 1, begin) : begin;
}

/* ---- the scenario's own steps ---- */

void *inject_allocate(struct inject_builder *builder, size_t count, size_t size)
{
	void *memory = arena_alloc(&builder->built->arena, count, size);

	ALWAYS_GETS(memory != NULL);
	return memory;
}

/* Only a program with a name can be awaited by a later step. */
static void name_command(struct inject_builder *builder, uint32_t program, struct expectation *expect,
			 struct position at)
{
	struct exit_pattern *exits = inject_allocate(builder, expect->exit_count + 1, sizeof *exits);
	char *name = inject_allocate(builder, COMMAND_NAME_SIZE, 1);
	uint32_t count = 0;
	bool is_awaited = false;

	(void)snprintf(name, COMMAND_NAME_SIZE, "swarm-command-%u", program + 1);
	builder->programs[program].name = name;
	for (; count < expect->exit_count; count++) {
		exits[count] = expect->exits[count];
		is_awaited |= exits[count].program == program;
	}
	if (!is_awaited)
		exits[count++] = (struct exit_pattern){at, program, STATUS_ANY};
	expect->exits = exits;
	expect->exit_count = count;
	expect->at = expect->at.line ? expect->at : at;
	if (expect->within_at.line)
		return;
	expect->within_at = at;
	expect->within_ns = command_timeout_ns(&builder->programs[program]);
}

/* Adds a `run` step without its expectations, and leaves them in `step`, as a bare `expect`. */
static void split_run_step(struct inject_builder *builder, struct step *step)
{
	struct step *run = &builder->steps[builder->count++];

	*run = *step;
	run->expect = (struct expectation){0};
	*step = (struct step){
		.verb = VERB_NONE, .at = run->at, .round = run->round, .settle = true, .expect = step->expect};
	if (!builder->programs[run->program].name)
		name_command(builder, run->program, &step->expect, run->at);
}

/* `progress` lets a node recover for one period, and needs another to fail. The step may be too short for that. */
static void await_progress(struct inject_builder *builder, uint32_t index)
{
	const uint64_t needed_ns = 2 * builder->scenario->progress->every_ns + 1000 * SCENARIO_MS;
	const uint64_t step_ns = builder->baseline->timeline.durations_ns[index];

	if (step_ns < needed_ns)
		*inject_add_step(builder, VERB_WAIT) = (struct step){
			.verb = VERB_WAIT, .settle = true, .is_injected = true, .wait_ns = needed_ns - step_ns};
}

/* Only a check can find a violation, and the scenario's own wait may be too short for one. A check prolongs this wait. */
static void await_check(struct inject_builder *builder)
{
	const uint64_t needed_ns = sender_grace_ns(builder->scenario) + 2000 * SCENARIO_MS;
	const struct step *last = &builder->steps[builder->count - 1];

	if (last->verb != VERB_WAIT || last->wait_ns < needed_ns)
		*inject_add_step(builder, VERB_WAIT) =
			(struct step){.verb = VERB_WAIT, .settle = true, .is_injected = true, .wait_ns = needed_ns};
}

static void add_own_step(struct inject_builder *builder, const struct inject_plan *plan, uint32_t index)
{
	const uint32_t first = builder->count;
	struct step step = builder->scenario->steps[index];

	for (uint32_t k = 0; k < plan->count; k++) {
		if (plan->faults[k].before != index)
			continue;
		if (step.verb == VERB_RUN && starts_with_wait(&plan->faults[k]))
			split_run_step(builder, &step);
		add_injected_steps(builder, &plan->faults[k]);
		builder->built->fault_steps[k] = builder->fault_step;
	}
	if (builder->count > first && builder->scenario->progress && plan->faults[0].is_timed)
		await_progress(builder, index);
	for (uint32_t i = first; i < builder->count && plan->faults[0].is_timed; i++)
		builder->inserted_ns +=
			builder->steps[i].is_injected ? builder->steps[i].wait_ns + builder->steps[i].after_ns : 0;
	for (uint32_t i = 0; i < builder->scenario->program_count; i++)
		if (builder->programs[i].trigger == PROGRAM_WITH_STEP && builder->scenario->programs[i].step == index)
			builder->programs[i].step = builder->count;
	/* A line that a program prints once may come during the fault; one that recurs must still come after it. */
	step.spans_injected = builder->count && builder->steps[builder->count - 1].is_injected &&
			      (step.verb == VERB_NONE ||
			       (step.verb == VERB_WAIT && !builder->baseline->timeline.has_recurring_output[index]));
	step.at_ns += step.has_at ? builder->inserted_ns : 0;
	builder->steps[builder->count++] = step;
}

void inject_scenario_build(const struct scenario *scenario, const struct inject_baseline *baseline,
			   const struct inject_plan *plan, struct inject_scenario *built)
{
	size_t capacity = scenario->step_count +
			  (size_t)plan->count * (1 + plan->repetitions) * (STEPS_PER_FAULT + scenario->program_count);
	struct inject_builder builder = {
		.scenario = scenario, .baseline = baseline, .built = built, .awaits_reboots = plan->awaits_reboots};

	*built = (struct inject_scenario){.scenario = *scenario};
	builder.steps = allocate(capacity + OPERATOR_STEPS_MAX + 2, sizeof *builder.steps);
	builder.programs = inject_allocate(&builder, scenario->program_count + 1, sizeof *builder.programs);
	if (scenario->program_count)
		memcpy(builder.programs, scenario->programs, scenario->program_count * sizeof *builder.programs);
	for (uint32_t i = 0; i < scenario->step_count; i++)
		add_own_step(&builder, plan, i);
	if (plan->is_of_operator)
		operator_add_steps(&builder, plan);
	if (plan->count && scenario_has_sender(&built->scenario))
		await_check(&builder);
	built->scenario.programs = builder.programs;
	built->scenario.steps = built->steps = builder.steps;
	built->scenario.step_count = built->fault_steps[plan->count] = builder.count;
	if (plan->workload.is_on)
		built->scenario.workload = plan->workload;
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
	arena_free(built->arena.blocks);
}
