#include "sim/search/swarm/inject.h"

#include <signal.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/programs/live_run.h"
#include "sim/search/findings/startup.h"
#include "sim/search/shrink/shrink.h"
#include "sim/search/swarm/client_findings.h"
#include "sim/search/swarm/exit_expectation.h"
#include "sim/search/swarm/inject_kinds.h"
#include "sim/search/swarm/inject_machine.h"
#include "sim/search/swarm/untested_claims.h"
#include "sim/stage/collect.h"

#define NONDETERMINISTIC_TRIES 3u /* runs of each candidate while shrinking */

/* ---- observing a run ---- */

#define RESOURCES_MAX 256u
#define LAST_LINE_SIZE 200u

struct observed_plan {
	const struct inject_baseline *baseline;
	const struct inject_plan *plan;
};

struct inject_observer {
	const struct scenario *scenario;
	const struct inject_baseline *baseline; /* NULL: this run is the baseline, and fills in `recorded` */
	struct search_finding finding;
	struct inject_baseline recorded;
	char (*last_lines)[LAST_LINE_SIZE]; /* by program */
	struct inject_resource resources[RESOURCES_MAX];
	uint32_t resource_count;
	bool is_over;
	bool is_of_version_1;
};

static void *watch_begin(const struct scenario *scenario, const void *settings)
{
	struct inject_observer *observer = allocate(1, sizeof *observer);
	const struct observed_plan *observed = settings;
	uint32_t programs = scenario->program_count;

	observer->scenario = scenario;
	observer->baseline = observed ? observed->baseline : NULL;
	observer->is_of_version_1 = observed && observed->plan->is_of_version_1;
	observer->last_lines = allocate(programs + 1, LAST_LINE_SIZE);
	if (observer->baseline)
		return observer;
	inject_timeline_init(&observer->recorded.timeline, scenario);
	observer->recorded.failures = allocate(programs + 1, sizeof(uint32_t));
	observer->recorded.clients = allocate(programs + 1, sizeof *observer->recorded.clients);
	observer->recorded.resources = allocate(RESOURCES_MAX, sizeof *observer->recorded.resources);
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

static bool was_ended_by_step(const struct instance_record *record)
{
	return record->has_lost_power || record->is_terminated ||
	       (record->signal && record->signal != SIGSTOP && record->signal != SIGCONT);
}

struct inject_life *inject_find_life(const struct inject_baseline *baseline, uint32_t program, uint32_t own_step)
{
	for (uint32_t i = baseline->life_count; i-- > 0;)
		if (baseline->lives[i].program == program && baseline->lives[i].first_step <= own_step)
			return &baseline->lives[i];
	return NULL;
}

static void record_life(struct inject_baseline *recorded, const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);
	struct inject_life *life;

	if (judge->seen->kind == OBSERVE_PROGRAM_STARTED) {
		recorded->lives = doubled(recorded->lives, recorded->life_count, sizeof *recorded->lives);
		recorded->lives[recorded->life_count++] =
			(struct inject_life){.program = program,
					     .first_step = count_own_steps(judge->scenario, judge->seen->step),
					     .status = STATUS_RUNNING};
	} else if (judge->seen->kind == OBSERVE_PROGRAM_ENDED &&
		   (life = inject_find_life(recorded, program, UINT32_MAX))) {
		life->duration_ns = judge->seen->time_ns - record->started_ns;
		life->status = record->first_status;
		life->was_ended_by_step = was_ended_by_step(record);
	}
}

static bool exits_so_without_faults(const struct inject_baseline *baseline, uint32_t program, uint32_t status)
{
	for (const struct inject_life *life = baseline->lives; life < baseline->lives + baseline->life_count; life++)
		if (life->program == program && life->status == status && !life->was_ended_by_step)
			return true;
	return baseline->failures[program] == status;
}

static void watch_instance(void *ctx, const struct judge *judge)
{
	struct inject_observer *observer = ctx;
	const struct observation *observation = judge->seen;
	const uint32_t program = (uint32_t)observation->context;
	const struct instance_record *record = instance_record(judge, program);
	const uint32_t status = record->failure.status;
	struct search_finding *finding = &observer->finding;
	const bool is_recording = !observer->baseline && !observer->is_over;

	if (is_recording && record->changes & LIFE_ENDS)
		inject_timeline_end_program(&observer->recorded.timeline, observation);
	if (is_recording)
		record_life(&observer->recorded, judge, program);
	if (!(record->changes & (LIFE_CRASHES | LIFE_FAILS)))
		return;
	if ((!record->failure.is_of_first ||
	     (!(record->changes & LIFE_CRASHES) && warning_of_status(status) == WARNING_PROGRAM_FAILED)) &&
	    warning_is_accepted(judge->scenario, warning_of_status(status)))
		return;
	if (!record->failure.is_of_first && !record->failure.is_crash &&
	    end_reason(judge, program, &record->failure) != END_WITHOUT_REASON)
		return; /* the saved scenario would have no warning */
	if (is_recording && !record->failure.is_of_first)
		observer->recorded.failures[program] = status;
	if (!wants_finding(observer) || was_ended_by_step(record) ||
	    exits_so_without_faults(observer->baseline, program, status))
		return;
	if (judge->scenario->programs[program].grace_ns && !observer->is_of_version_1 &&
	    end_reason(judge, program, &record->failure) != END_WITHOUT_REASON)
		return; /* `client_rules` allow this exit, or report it themselves */
	*finding = (struct search_finding){.kind = FINDING_EXIT,
					   .rule = UINT32_MAX,
					   .verdict = {.step = observation->step, .time_ns = observation->time_ns}};
	finding->verdict.node = record->node;
	finding->exit_after_ns = observation->time_ns - judge->check->began_ns;
	finding->exit_age_ns = observation->time_ns - record->started_ns;
	(void)snprintf(finding->subject, sizeof finding->subject, "program %u, status %u%s",
		       inject_first_instance(judge->scenario, program), status,
		       record->failure.is_of_first ? "" : SUBJECT_OF_OTHER_PROCESS);
	say(finding->verdict.came, status == PROCESS_STATUS_UNKNOWN ? "%s%s is killed" : "%s%s exits with status %u",
	    record->failure.is_of_first ? "" : "a process of ", program_name(observer->scenario, program), status);
	if (*observer->last_lines[program])
		say(finding->verdict.came, ", after the line \"%s\"", observer->last_lines[program]);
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

static void watch_observe(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct inject_observer *observer = ctx;

	if (!observer->baseline && !observer->is_over)
		inject_timeline_observe(&observer->recorded.timeline, observer->scenario, observation);
	if (!observer->baseline) /* the sample of a step arrives after its end */
		client_habits_observe(observer->recorded.clients, observer->scenario, observation);
	switch (observation->kind) {
	case OBSERVE_STEP_END:
		if (observation->step + 1 == observer->scenario->step_count)
			scenario_ended(observer, observation);
		break;
	case OBSERVE_PROGRAM_STARTED:
		*observer->last_lines[observation->context] = '\0';
		break;
	case OBSERVE_PROGRAM_LINE:
		(void)snprintf(observer->last_lines[observation->context], LAST_LINE_SIZE, "%s", observation->text);
		break;
	case OBSERVE_POWER_LOST:
		for (uint32_t i = 0; i < observer->resource_count; i++) {
			observer->resources[i].active &= ~(1u << observation->node);
			observer->resources[i].promoted &= ~(1u << observation->node);
		}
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

	if (!verdict_blames_search(verdict) && verdict_fails(verdict) && observer->baseline &&
	    finding->kind == FINDING_NONE)
		*finding = finding_of_verdict(verdict);
}

static void *watch_end(void *ctx)
{
	struct inject_observer *observer = ctx;

	free(observer->last_lines);
	return observer;
}

static const struct watcher watcher = {
	.begin = watch_begin,
	.observe = watch_observe,
	.judged = watch_verdict,
	.follow = watch_instance,
	.end = watch_end,
	.free = free,
};

void inject_run_baseline(struct inject_target *target, struct run_result *result)
{
	struct run_options options = target->options;
	struct live_settings settings = *(const struct live_settings *)options.program_settings;
	const struct inject_observer *observer;

	settings.samples_programs = scenario_has_client_rules(target->scenario);
	options.program_settings = &settings;
	options.tries_choices = true;
	options.is_search = !is_scenario_name(basename(target->scenario->path));
	run_watch(&options, &watcher, NULL);
	run_watch(&options, &startup_watcher, NULL);
	run_scenario(target->scenario, &options, result);
	result->program_settings = target->options.program_settings; /* the result outlives the copy */
	observer = run_left(result, &watcher);
	target->baseline = observer ? observer->recorded : (struct inject_baseline){0};
	target->has_machine_faults = !result->limits && !result->may_differ;
	untested_claims_try(target, result);
}

void inject_baseline_free(struct inject_baseline *baseline)
{
	inject_timeline_free(&baseline->timeline);
	free(baseline->lives);
	free(baseline->failures);
	free(baseline->clients);
	free(baseline->resources);
}

/* ---- running ---- */

/* The step of the search that could not start its program; NOBODY: there is none. */
static uint32_t find_failed_restart(const struct run_result *result)
{
	for (const struct verdict *verdict = result->verdicts; verdict < result->verdicts + result->verdict_count;
	     verdict++)
		if (verdict->expectation == EXPECTED_PROGRAM_START && !verdict->at.line &&
		    verdict->step < result->scenario->step_count &&
		    result->scenario->steps[verdict->step].is_injected)
			return verdict->step;
	return NOBODY;
}

/* False: a step of the search has failed before any finding. What follows that is no finding either. */
static bool run_observed(const struct inject_target *target, const struct inject_plan *plan,
			 const struct scenario *scenario, const struct event_steps *events,
			 struct real_outcome *outcome)
{
	const struct observed_plan observed = {&target->baseline, plan};
	struct run_options options = target->options;
	const struct inject_observer *observer;
	struct run_result result;
	uint32_t failed_step;

	options.is_search = true;
	run_watch(&options, &watcher, &observed);
	run_scenario(scenario, &options, &result);
	observer = run_left(&result, &watcher);
	if (!result.not_executed && !result.interrupted && observer->finding.kind != FINDING_NONE)
		run_findings_add(&outcome->findings, &observer->finding);
	real_outcome_read(outcome, &result, events);
	failed_step = plan->is_of_version_1 ? NOBODY : find_failed_restart(&result);
	while (failed_step != NOBODY && outcome->findings.count &&
	       outcome->findings.list[outcome->findings.count - 1].verdict.step >= failed_step)
		outcome->findings.count--;
	if (scenario_has_client_rules(scenario) && !plan->is_of_version_1)
		client_findings_assign(&outcome->findings, &result);
	run_result_free(&result);
	return failed_step == NOBODY || outcome->findings.count;
}

static bool run_plan(const struct inject_target *target, const struct inject_plan *plan, bool learns,
		     struct real_outcome *outcome)
{
	const uint32_t capacity = plan->is_of_operator ? INJECT_PLAN_MAX : INJECT_FAULTS_MAX;
	struct inject_scenario built;
	const struct event_steps events = {built.fault_steps, plan->count - (plan->count == capacity)};
	uint32_t begun = 0;
	bool is_valid;

	inject_scenario_build(target->scenario, &target->baseline, plan, &built);
	is_valid = run_observed(target, plan, &built.scenario, learns ? &events : NULL, outcome);
	while (outcome->findings.count && begun < plan->count &&
	       built.fault_steps[begun] <= outcome->findings.list[outcome->findings.count - 1].verdict.step)
		begun++;
	outcome->features |= inject_causes(inject_plan_kinds(target, plan, begun)) << FEATURES_CAUSES_SHIFT;
	inject_scenario_free(&built);
	return is_valid;
}

void inject_run(const struct inject_target *target, struct inject_plan *plan, bool learns,
		struct real_outcome *outcome)
{
	const uint32_t features = outcome->features;

	if (run_plan(target, plan, learns, outcome) || plan->awaits_reboots || plan->is_of_operator)
		return;
	plan->awaits_reboots = true;
	outcome->features = features;
	(void)run_plan(target, plan, learns, outcome);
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
		struct real_outcome outcome = {0};

		(void)run_observed(shrinking->target, shrinking->plan, candidate, NULL, &outcome);
		if (shrink_is_over(&shrinking->shrinker)) /* the signal may also have hit the programs */
			break;
		for (uint32_t i = 0; i < outcome.findings.count; i++)
			if (findings_match(&outcome.findings.list[i], shrinking->finding, BY_RULE)) {
				*shrinking->finding = outcome.findings.list[i];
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

/* The fault that follows one that is removed keeps its time. */
static void close_gap(const struct inject_fault *removed, struct inject_fault *next)
{
	if (!removed->is_timed || removed->before != next->before ||
	    (removed->start == START_DURING && next->start != START_DURING))
		return;
	next->offset_ns += removed->offset_ns + (next->start == START_DURING ? 0 : removed->duration_ns);
	if (removed->start == START_SETTLED && !removed->offset_ns && next->start != START_SETTLED)
		next->offset_ns = 0; /* the step may allow no fault after its start */
	next->start = removed->start < next->start ? removed->start : next->start;
}

/* Even the last fault may go if there are choices left: a race may need no fault. */
static bool try_without_faults(void *ctx, uint32_t first, uint32_t count)
{
	struct inject_plan plan = *((struct plan_shrinking *)ctx)->plan;

	for (uint32_t i = first; i < first + count && i + 1 < plan.count; i++)
		close_gap(&plan.faults[i], &plan.faults[i + 1]);
	plan.count -= count;
	memmove(&plan.faults[first], &plan.faults[first + count], (plan.count - first) * sizeof *plan.faults);
	return (plan.count + plan.choice_count > 0 || plan.workload.is_on || plan.seed) && try_plan(ctx, &plan);
}

static bool try_without_choices(void *ctx, uint32_t first, uint32_t count)
{
	struct inject_plan plan = *((struct plan_shrinking *)ctx)->plan;

	plan.choice_count -= count;
	memmove(&plan.choices[first], &plan.choices[first + count],
		(plan.choice_count - first) * sizeof *plan.choices);
	return try_plan(ctx, &plan);
}

static bool remove_workload(void *ctx)
{
	struct inject_plan plan = *((struct plan_shrinking *)ctx)->plan;
	bool is_on = plan.workload.is_on;

	plan.workload = (struct scenario_workload){0};
	return is_on && try_plan(ctx, &plan);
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
		any |= plan->faults[i].duration_ns && !plan->faults[i].is_timed && try_plan(shrinking, &simpler);
	}
	return any;
}

/* Tries a timed fault at the start of its step, or else at a round time. */
static bool simplify_moment(struct plan_shrinking *shrinking, uint32_t index)
{
	static const uint64_t units_ns[] = {UINT64_MAX, 1000 * SCENARIO_MS, SCENARIO_MS};
	const struct inject_fault fault = shrinking->plan->faults[index];

	for (size_t i = 0; i < countof(units_ns) && fault.offset_ns % units_ns[i]; i++) {
		struct inject_plan simpler = *shrinking->plan;
		const uint64_t rounded_ns = i ? (fault.offset_ns / units_ns[i] + 1) * units_ns[i] : 0;

		simpler.faults[index].offset_ns = rounded_ns;
		simpler.faults[index].elapsed_ns += fault.elapsed_ns ? rounded_ns - fault.offset_ns : 0;
		if (try_plan(shrinking, &simpler))
			return true;
	}
	return false;
}

static bool shorten_fault(struct plan_shrinking *shrinking, uint32_t index)
{
	static const uint64_t durations_ms[] = {100, 1000, 2000, 5000, 10000, 20000, 30000, 60000};
	struct inject_plan simpler = *shrinking->plan;
	const uint64_t duration_ns = simpler.faults[index].duration_ns;

	for (size_t i = 0; i < countof(durations_ms) && durations_ms[i] * SCENARIO_MS < duration_ns; i++) {
		simpler.faults[index].duration_ns = durations_ms[i] * SCENARIO_MS;
		if (try_plan(shrinking, &simpler))
			return true;
	}
	return false;
}

/* An outage or a clock fault keeps only the nodes that it needs. */
static bool spare_nodes(struct plan_shrinking *shrinking, uint32_t index)
{
	const struct inject_fault *fault = &shrinking->plan->faults[index];
	bool any = false;

	for (uint32_t left = fault->sender ? 0 : fault->nodes; left && __builtin_popcount(fault->nodes) > 1;
	     left &= left - 1) {
		struct inject_plan simpler = *shrinking->plan;

		simpler.faults[index].nodes &= ~(left & -left);
		if (fault->kind == INJECT_OUTAGE && __builtin_popcount(fault->nodes) == 2)
			simpler.faults[index].kind = INJECT_CRASH;
		any |= try_plan(shrinking, &simpler);
	}
	return any;
}

static bool simplify_timed_faults(void *ctx)
{
	struct plan_shrinking *shrinking = ctx;
	bool any = false;

	for (uint32_t i = 0; i < shrinking->plan->count && shrinking->plan->faults[i].is_timed; i++) {
		any |= spare_nodes(shrinking, i);
		any |= simplify_moment(shrinking, i);
		any |= shorten_fault(shrinking, i);
	}
	return any;
}

static bool simplify_machine_faults(void *ctx)
{
	bool any = false;

	for (uint32_t n = 0; n < MACHINE_SIMPLIFICATIONS; n++) {
		struct inject_plan simpler = *((struct plan_shrinking *)ctx)->plan;

		any |= inject_simplify_machine(&simpler, n) && try_plan(ctx, &simpler);
	}
	return any;
}

/* Most events of such a plan are needless, so it is first cut in halves. */
static bool remove_events(void *ctx)
{
	struct plan_shrinking *shrinking = ctx;

	return shrink_list(&shrinking->shrinker, &shrinking->plan->count, (shrinking->plan->count + 1) / 2,
			   try_without_faults);
}

static bool simplify_events(void *ctx)
{
	struct plan_shrinking *shrinking = ctx;
	bool any = false;

	for (uint32_t i = 0; i < shrinking->plan->count; i++) {
		const struct inject_fault event = shrinking->plan->faults[i];
		struct inject_plan simpler = *shrinking->plan;

		simpler.faults[i].skipped = simpler.faults[i].repeats = 0;
		any |= (event.skipped || event.repeats) && try_plan(shrinking, &simpler);
		any |= spare_nodes(shrinking, i);
		any |= shorten_fault(shrinking, i);
	}
	return any;
}

void inject_shrink(const struct inject_target *target, struct inject_plan *plan, struct search_finding *finding)
{
	static shrink_pass *const passes[] = {remove_workload, simplify_machine_faults, remove_faults_and_choices,
					      simplify_faults, simplify_timed_faults,   NULL};
	static shrink_pass *const operator_passes[] = {remove_events, simplify_faults, simplify_events, NULL};
	struct plan_shrinking shrinking = {
		{.still_fails = still_fails, .ctx = &shrinking, .runs_max = UINT64_MAX, .stop = target->options.stop},
		target,
		plan,
		finding};

	if (plan->is_of_operator) /* an event becomes needless once those that depend on it are gone */
		shrink(&shrinking.shrinker, operator_passes, SHRINK_UNTIL_MINIMAL);
	else
		shrink(&shrinking.shrinker, passes, SHRINK_ONE_ROUND);
}
