#include "sim/search/swarm/inject.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/choice_kind.h"
#include "sim/search/explore/startup.h"
#include "sim/search/shrink/shrink.h"
#include "sim/search/swarm/daemon_signatures.h"
#include "sim/world/rng.h"

#define STEPS_PER_FAULT 6u /* start, end, and a crash and restart during the rejoin */
#define REJOIN_PACKETS_MAX 200u
#define NONDETERMINISTIC_TRIES 3u /* runs of each candidate while shrinking */

/* ---- observing a run ---- */

#define RESOURCES_MAX 256u

struct inject_observer {
	char command_line[200]; /* the last line that the latest command has printed */
	const struct scenario *scenario;
	const struct inject_baseline *baseline; /* NULL: this run is the baseline, and fills in `recorded` */
	struct search_finding finding;
	struct inject_baseline recorded;
	uint8_t *running; /* by program */
	uint8_t *signalled;
	uint8_t *powered_off; /* by node */
	struct inject_resource resources[RESOURCES_MAX];
	uint32_t resource_count;
	bool is_over;
};

static void *watch_begin(const struct scenario *scenario, const void *settings)
{
	struct inject_observer *observer = allocate(1, sizeof *observer);
	uint32_t programs = scenario->program_count;

	observer->scenario = scenario;
	observer->baseline = settings;
	observer->running = allocate(programs + 1, 1);
	observer->signalled = allocate(programs + 1, 1);
	observer->powered_off = allocate(scenario->node_count, 1);
	if (observer->baseline)
		return observer;
	observer->recorded.running = allocate((size_t)scenario->step_count * programs + 1, 1);
	observer->recorded.statuses = allocate(programs + 1, sizeof(uint32_t));
	observer->recorded.resources = allocate(RESOURCES_MAX, sizeof *observer->recorded.resources);
	memset(observer->recorded.statuses, 0xff, programs * sizeof(uint32_t));
	return observer;
}

static bool wants_finding(const struct inject_observer *observer)
{
	return observer->baseline && observer->finding.kind == FINDING_NONE && !observer->is_over;
}

static const char *program_name(const struct scenario *scenario, uint32_t program)
{
	const char *name = scenario->programs[program].name;

	return name ? name : "the command";
}

static void program_ended(struct inject_observer *observer, const struct observation *observation)
{
	uint32_t program = (uint32_t)observation->context, status = (uint32_t)observation->number;
	struct search_finding *finding = &observer->finding;
	bool is_powered_off =
		observation->node < observer->scenario->node_count && observer->powered_off[observation->node];

	observer->running[program] = 0;
	if (observer->recorded.statuses && !observer->is_over)
		observer->recorded.statuses[program] = status;
	if (!wants_finding(observer) || status == 0 || is_powered_off || observer->signalled[program] ||
	    observer->baseline->statuses[program] == status)
		return;
	*finding = (struct search_finding){
		.kind = FINDING_EXIT, .rule = UINT32_MAX, .verdict.time_ns = observation->time_ns};
	(void)snprintf(finding->subject, sizeof finding->subject, "program %u, status %u", program, status);
	(void)snprintf(finding->verdict.came, sizeof finding->verdict.came, "%s exits with status %u",
		       program_name(observer->scenario, program), status);
	if (!observer->scenario->programs[program].name && *observer->command_line)
		(void)snprintf(finding->verdict.came, sizeof finding->verdict.came,
			       "the command exits with status %u, after the line \"%s\"", status,
			       observer->command_line);
}

/* NULL if there is no such resource. */
static struct inject_resource *find_resource(struct inject_resource *resources, uint32_t count, const char *name)
{
	for (uint32_t i = 0; i < count; i++)
		if (strcmp(resources[i].name, name) == 0)
			return &resources[i];
	return NULL;
}

static struct inject_resource *find_or_add_resource(struct inject_observer *observer, const char *name)
{
	struct inject_resource *known = find_resource(observer->resources, observer->resource_count, name);

	if (known || observer->resource_count == RESOURCES_MAX)
		return known;
	known = &observer->resources[observer->resource_count++];
	(void)snprintf(known->name, INJECT_RESOURCE_NAME_SIZE, "%s", name);
	return known;
}

static void observe_resource(struct inject_observer *observer, const struct observation *observation)
{
	struct inject_resource *resource = find_or_add_resource(observer, observation->text);
	const struct inject_resource *before;
	bool promotes = observation->number == RESOURCE_PROMOTES;
	struct search_finding *finding = &observer->finding;
	uint32_t bit = 1u << observation->node, nodes, others, state;
	char ids[2][NODE_ROOM];

	if (!resource)
		return;
	state = resource_after((resource->active & bit ? RESOURCE_IS_ON : 0) |
				       (resource->promoted & bit ? RESOURCE_IS_PROMOTED : 0),
			       (enum resource_deed)observation->number);
	resource->active = state & RESOURCE_IS_ON ? resource->active | bit : resource->active & ~bit;
	resource->promoted = state & RESOURCE_IS_PROMOTED ? resource->promoted | bit : resource->promoted & ~bit;
	if (observation->number != RESOURCE_STARTS && !promotes)
		return;
	nodes = promotes ? resource->promoted : resource->active;
	others = nodes & ~bit;
	if ((uint32_t)__builtin_popcount(nodes) <= observation->context || !others)
		return;
	resource->was_multiple_active = true;
	if (!wants_finding(observer))
		return;
	before = find_resource(observer->baseline->resources, observer->baseline->resource_count, resource->name);
	if (before && before->was_multiple_active)
		return;
	*finding = (struct search_finding){
		.kind = FINDING_MULTIPLE_ACTIVE, .rule = UINT32_MAX, .verdict.time_ns = observation->time_ns};
	(void)snprintf(finding->subject, sizeof finding->subject, "%s", observation->text);
	(void)snprintf(finding->verdict.came, sizeof finding->verdict.came, "%s %s on nodes %s and %s at once",
		       observation->text, promotes ? "is promoted" : "runs",
		       node_called(observer->scenario, (uint32_t)__builtin_ctz(others), ids[0]),
		       node_called(observer->scenario, observation->node, ids[1]));
}

/* Called when all faults have ended and the cluster has settled. */
static void check_recovery(struct inject_observer *observer, uint64_t now_ns)
{
	struct search_finding *finding = &observer->finding;

	for (uint32_t i = 0; i < observer->baseline->resource_count && wants_finding(observer); i++) {
		const struct inject_resource *before = &observer->baseline->resources[i];
		const struct inject_resource *resource =
			find_resource(observer->resources, observer->resource_count, before->name);

		if (!before->active || (resource && resource->active))
			continue;
		*finding = (struct search_finding){
			.kind = FINDING_NOT_RECOVERED, .rule = UINT32_MAX, .verdict.time_ns = now_ns};
		(void)snprintf(finding->subject, sizeof finding->subject, "%s", before->name);
		(void)snprintf(finding->verdict.came, sizeof finding->verdict.came,
			       "%s does not recover: it runs on no node after all faults have ended", before->name);
	}
}

static void scenario_ended(struct inject_observer *observer, const struct observation *observation)
{
	if (observer->baseline && observation->number == 1)
		check_recovery(observer, observation->time_ns);
	observer->is_over = true;
	if (observer->baseline)
		return;
	observer->recorded.resource_count = observer->resource_count;
	memcpy(observer->recorded.resources, observer->resources,
	       observer->resource_count * sizeof *observer->resources);
}

static void step_started(struct inject_observer *observer, const struct observation *observation)
{
	const struct step *step = &observer->scenario->steps[observation->step];

	if (step->verb == VERB_SIGNAL)
		observer->signalled[step->program] = 1;
	if (observer->recorded.running && observer->scenario->program_count)
		memcpy(observer->recorded.running + (size_t)observation->step * observer->scenario->program_count,
		       observer->running, observer->scenario->program_count);
}

static void watch_observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct inject_observer *observer = ctx;

	(void)view;
	switch (observation->kind) {
	case OBSERVE_STEP_BEGIN:
		step_started(observer, observation);
		break;
	case OBSERVE_STEP_END:
		if (observation->step + 1 == observer->scenario->step_count)
			scenario_ended(observer, observation);
		break;
	case OBSERVE_PROGRAM_STARTED:
		observer->running[observation->context] = 1;
		observer->signalled[observation->context] = 0;
		if (!observer->scenario->programs[observation->context].name)
			*observer->command_line = '\0';
		break;
	case OBSERVE_PROGRAM_LINE:
		if (!observer->scenario->programs[observation->context].name)
			(void)snprintf(observer->command_line, sizeof observer->command_line, "%s",
				       observation->text);
		break;
	case OBSERVE_PROGRAM_ENDED:
		program_ended(observer, observation);
		break;
	case OBSERVE_POWER_LOST:
		observer->powered_off[observation->node] = 1;
		for (uint32_t i = 0; i < observer->resource_count; i++) {
			observer->resources[i].active &= ~(1u << observation->node);
			observer->resources[i].promoted &= ~(1u << observation->node);
		}
		break;
	case OBSERVE_NODE_UP:
		observer->powered_off[observation->node] = 0;
		break;
	case OBSERVE_RESOURCE:
		observe_resource(observer, observation);
		break;
	default:
		break;
	}
}

static void watch_verdict(void *ctx, const struct verdict *verdict)
{
	struct inject_observer *observer = ctx;
	struct search_finding *finding = &observer->finding;

	if (verdict_fails(verdict) && observer->baseline && finding->kind == FINDING_NONE)
		*finding = finding_of_verdict(verdict);
}

static void *watch_end(void *ctx)
{
	struct inject_observer *observer = ctx;

	free(observer->running);
	free(observer->signalled);
	free(observer->powered_off);
	return observer;
}

static const struct watcher watcher = {
	.begin = watch_begin,
	.observe = watch_observe,
	.judged = watch_verdict,
	.end = watch_end,
	.free = free,
};

void inject_run_baseline(struct inject_target *target, struct run_result *result)
{
	struct run_options options = target->options;
	const struct inject_observer *observer;

	run_watch(&options, &watcher, NULL);
	run_watch(&options, &startup_watcher, NULL);
	run_scenario(target->scenario, &options, result);
	observer = run_left(result, &watcher);
	target->baseline = observer ? observer->recorded : (struct inject_baseline){0};
}

void inject_baseline_free(struct inject_baseline *baseline)
{
	free(baseline->running);
	free(baseline->statuses);
	free(baseline->resources);
}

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

static struct inject_fault draw_fault(const struct scenario *scenario, uint32_t before, uint64_t *random)
{
	static const uint32_t durations_ms[] = {0, 0, 1, 300, 2000, 5000, 30000};
	uint32_t up = up_nodes(scenario, before);
	struct inject_fault fault = {
		.kind = (enum inject_kind)random_below(random, scenario->node_count < 2 ? INJECT_PARTITION
							       : scenario->daemons      ? INJECT_REAL_COUNT
											: INJECT_SIMULATED_COUNT),
		.before = before,
		.duration_ns =
			durations_ms[random_below(random, sizeof durations_ms / sizeof *durations_ms)] * SCENARIO_MS,
	};

	if (scenario->daemons && random_below(random, 2))
		fault.packet = 1 + random_below(random, REJOIN_PACKETS_MAX);
	if (fault.kind != INJECT_PARTITION) {
		fault.nodes = random_node(random, up);
		if (fault.kind == INJECT_ONE_WAY)
			fault.sender =
				random_node(random, (uint32_t)((1ull << scenario->node_count) - 1) & ~fault.nodes);
		return fault;
	}
	do
		fault.nodes = random_below(random, UINT32_MAX) & (uint32_t)((1ull << scenario->node_count) - 1);
	while (fault.nodes == 0 || fault.nodes == (uint32_t)((1ull << scenario->node_count) - 1));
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
	uint32_t wanted = 1 + random_below(&random, INJECT_FAULTS_MAX), slots = 0;

	plan->count = plan->choice_count = 0;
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

/* Each node that rejoins crashes after one of its first `packets` packets. */
static void draw_rejoin_crashes(const struct scenario *scenario, uint64_t seed, uint32_t packets, uint64_t run,
				struct inject_plan *plan)
{
	uint64_t random = rng_stream(seed + 3, (uint32_t)run);

	draw_random_plan(scenario, seed, run, plan);
	for (uint32_t i = 0; i < plan->count && packets; i++)
		plan->faults[i].packet = 1 + random_below(&random, packets);
}

void inject_draw(const struct scenario *scenario, uint64_t seed, const struct run_name *run, struct inject_plan *plan)
{
	if (run->count == 1)
		draw_random_plan(scenario, seed, run_number(run), plan);
	else
		draw_rejoin_crashes(scenario, seed, run->parts[run->count - 2].until, run_number(run), plan);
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
	}
	set_duration(end, fault);
}

static void add_one_way_failure(struct inject_builder *builder, const struct inject_fault *fault)
{
	struct step *link = add_step(builder, VERB_LINK), *end;

	link->link_from = (uint32_t)__builtin_ctz(fault->sender);
	link->link_to = (uint32_t)__builtin_ctz(fault->nodes);
	link->link_has_up = true;
	end = add_step(builder,
		       VERB_HEAL); /* needs a fixed time: until then, new rings keep forming and nothing settles */
	end->has_after = true;
	end->after_ns = fault->duration_ns ? fault->duration_ns : 3000 * SCENARIO_MS;
	end->settle = false;
}

/* Restarts the programs that a power loss has ended, as a supervisor would. */
static void add_restarts(struct inject_builder *builder, const struct inject_fault *fault)
{
	const uint8_t *running =
		builder->baseline->running + (size_t)fault->before * builder->scenario->program_count;

	for (uint32_t i = 0; i < builder->scenario->program_count; i++) {
		const struct scenario_program *program = &builder->scenario->programs[i];

		if (running[i] && program->trigger == PROGRAM_BY_STEP && !program->boots &&
		    program->node != SERVER_INDEX && fault->nodes >> program->node & 1)
			add_step(builder, VERB_RUN)->program = i;
	}
}

/* The node crashes while it rejoins, and is started again. */
static void add_rejoin_crash(struct inject_builder *builder, const struct inject_fault *fault)
{
	uint32_t node = fault->nodes & -fault->nodes;
	struct step *step = add_step(builder, VERB_CRASH);

	step->nodes = list_of(node);
	step->packet = fault->packet;
	step->has_after = true;
	step->settle = false;
	add_step(builder, VERB_START)->nodes = list_of(node);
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

	if (fault->kind == INJECT_ONE_WAY) {
		add_one_way_failure(builder, fault);
		return;
	}
	if (fault->kind == INJECT_PARTITION) {
		add_partition(builder, fault);
		if (fault->packet)
			add_rejoin_crash(builder, fault);
		return;
	}
	step = add_step(builder, verbs[fault->kind]);
	step->nodes = list_of(fault->nodes);
	step->process = fault->kind == INJECT_KILL;
	step = add_step(builder, fault->kind == INJECT_PAUSE ? VERB_RESUME : VERB_START);
	step->nodes = list_of(fault->nodes);
	set_duration(step, fault);
	if (fault->packet)
		add_rejoin_crash(builder, fault);
	if (fault->kind == INJECT_CRASH)
		add_restarts(builder, fault);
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
				built->last_fault = builder.count;
				add_fault(&builder, &plan->faults[k]);
			}
		builder.new_index[i] = builder.count;
		builder.steps[builder.count++] = scenario->steps[i];
	}
	built->scenario.steps = built->steps = builder.steps;
	built->scenario.step_count = builder.count;
	built->scenario.programs = renumber_program_steps(&builder);
	free(builder.new_index);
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

/* ---- running ---- */

/* `result` is to be freed. */
static bool run_observed(const struct inject_target *target, const struct scenario *scenario,
			 struct run_result *result, struct search_finding *finding)
{
	struct run_options options = target->options;
	bool is_executed;

	run_watch(&options, &watcher, &target->baseline);
	run_scenario(scenario, &options, result);
	is_executed = !result->not_executed && !result->interrupted;
	*finding = is_executed ? ((struct inject_observer *)run_left(result, &watcher))->finding
			       : (struct search_finding){0};
	if (finding->kind == FINDING_NONE && result->stuck) {
		*finding = (struct search_finding){.kind = is_executed ? FINDING_UNSETTLED : FINDING_NONE,
						   .rule = UINT32_MAX,
						   .verdict.time_ns = result->virtual_ns};
		(void)snprintf(finding->verdict.came, sizeof finding->verdict.came, "%s", result->stuck);
	}
	return is_executed;
}

bool inject_run(const struct inject_target *target, const struct inject_plan *plan, struct search_finding *finding,
		struct discoveries *discoveries)
{
	const struct inject_fault *last = plan->count ? &plan->faults[plan->count - 1] : NULL;
	struct inject_scenario built;
	struct run_result result;
	bool is_executed;

	inject_scenario_build(target->scenario, &target->baseline, plan, &built);
	is_executed = run_observed(target, &built.scenario, &result, finding);
	/* The node rejoins in the step after the one that starts the fault. */
	if (is_executed && discoveries && last && last->kind != INJECT_ONE_WAY && !last->packet)
		daemon_signature_add(&result.inputs, (uint32_t)__builtin_ctz(last->nodes), built.last_fault + 1,
				     last->kind, discoveries);
	run_result_free(&result);
	inject_scenario_free(&built);
	return is_executed;
}

/* ---- shrinking ---- */

struct plan_shrinking {
	struct shrinker shrinker;
	const struct inject_target *target;
	struct inject_plan *plan;
	struct search_finding *finding;
};

static bool still_fails(void *ctx, const struct scenario *candidate)
{
	struct plan_shrinking *shrinking = ctx;

	for (uint32_t tries = shrinking->target->is_deterministic ? 1 : NONDETERMINISTIC_TRIES; tries; tries--) {
		struct search_finding finding;
		struct run_result result;

		(void)run_observed(shrinking->target, candidate, &result, &finding);
		run_result_free(&result);
		if (shrink_is_over(&shrinking->shrinker)) /* the signal may also have hit the programs */
			break;
		if (finding_same(&finding, shrinking->finding)) {
			*shrinking->finding = finding;
			return true;
		}
	}
	return false;
}

static bool try_plan(struct plan_shrinking *shrinking, const struct inject_plan *plan)
{
	struct inject_scenario built;
	bool fails;

	inject_scenario_build(shrinking->target->scenario, &shrinking->target->baseline, plan, &built);
	fails = shrink_try(&shrinking->shrinker, &built.scenario);
	inject_scenario_free(&built);
	if (fails)
		*shrinking->plan = *plan;
	return fails;
}

/* Even the last fault may go if there are choices left: a race may need no fault. */
static bool try_without_faults(void *ctx, uint32_t first, uint32_t count)
{
	struct inject_plan plan = *((struct plan_shrinking *)ctx)->plan;

	plan.count -= count;
	memmove(&plan.faults[first], &plan.faults[first + count], (plan.count - first) * sizeof *plan.faults);
	return plan.count + plan.choice_count > 0 && try_plan(ctx, &plan);
}

static bool try_without_choices(void *ctx, uint32_t first, uint32_t count)
{
	struct inject_plan plan = *((struct plan_shrinking *)ctx)->plan;

	plan.choice_count -= count;
	memmove(&plan.choices[first], &plan.choices[first + count],
		(plan.choice_count - first) * sizeof *plan.choices);
	return try_plan(ctx, &plan);
}

static bool remove_faults_and_choices(void *ctx)
{
	struct plan_shrinking *shrinking = ctx;
	bool any = shrink_list(&shrinking->shrinker, &shrinking->plan->count, 1, try_without_faults);

	return shrink_list(&shrinking->shrinker, &shrinking->plan->choice_count, 1, try_without_choices) || any;
}

/* A fault is easier to follow without a crash during the rejoin, and when the cluster settles before it ends. */
static bool simplify_faults(void *ctx)
{
	struct plan_shrinking *shrinking = ctx;
	const struct inject_plan *plan = shrinking->plan;
	bool any = false;

	for (uint32_t i = 0; i < plan->count; i++) {
		struct inject_plan simpler = *plan;

		simpler.faults[i].packet = 0;
		any |= plan->faults[i].packet && try_plan(shrinking, &simpler);
		simpler = *plan;
		simpler.faults[i].duration_ns = 0;
		any |= plan->faults[i].duration_ns && try_plan(shrinking, &simpler);
	}
	return any;
}

void inject_shrink(const struct inject_target *target, struct inject_plan *plan, struct search_finding *finding)
{
	static shrink_pass *const passes[] = {remove_faults_and_choices, simplify_faults, NULL};
	struct plan_shrinking shrinking = {
		{.still_fails = still_fails, .ctx = &shrinking, .runs_max = UINT64_MAX, .stop = target->options.stop},
		target,
		plan,
		finding};

	shrink(&shrinking.shrinker, passes, SHRINK_ONE_ROUND);
}
