/* A stage with a trace, watchers, and what is counted of its verdicts. */
#include "sim/stage/run.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/memory.h"
#include "sim/judge/why_late.h"
#include "sim/stage/event_hash.h"
#include "sim/judge/known_ids.h"
#include "sim/judge/rules.h"
#include "sim/judge/verdict_policy.h"
#include "sim/scenario/session/step_memory.h"
#include "sim/scenario/stepwise.h"
#include "sim/stage/findings/finding_ids.h"
#include "sim/stage/findings/tracking_advice.h"
#include "sim/stage/node_warnings.h"
#include "sim/stage/result_counts.h"
#include "sim/stage/races/other_outcomes.h"
#include "sim/stage/races/seed_blame.h"
#include "sim/world/program_event.h"

#define RUN_WORDS_MAX 1024u

struct run {
	const struct scenario *scenario;
	struct stage stage;
	struct choice_marks marks;
	struct choice choice;
	struct trace trace;
	struct event_hash *all_events; /* NULL: they are not hashed */
	const struct inputs *inputs;   /* NULL: the run has no programs */
	const atomic_int *stop;        /* NULL where started programs end the run: their inputs so far come first */
	struct {
		bool are_watched, any_started, any_refused_unexpectedly;
		char refusal[RUN_WORDS_MAX / 2]; /* the first */
	} daemons;                               /* real ones */
	struct {
		const struct watcher *watcher;
		void *ctx;
	} watching[RUN_WATCHERS_MAX];
	struct run_result *result;
	const struct run_programs *programs; /* NULL: none are started */
	void *started;                       /* of theirs */
	char why_not[RUN_WORDS_MAX];         /* why they could not be; "": they were */
	struct verdict_policy policy;
	bool *shown; /* by rule: findings that have come */
	bool ends_at_storm, is_ended_early;
	bool has_accepted, has_synced; /* by `known`; any daemon */
	bool is_set_up;
	struct tracking_log *tracking;
	struct race_log races;
	bool has_gaps;             /* its scenario has forgotten steps */
	struct choice_recorder *recorder; /* not owned; NULL: the cluster's choices are not kept */
	struct run_options options;
	bool checks_outcomes;
	struct course_recorder course;
};

static const char without_memory[] = "memory ran out before the run ended; use fewer parallel runs (-j), omit "
				     "--trace and --report, shorten the scenario, or let its clients dispatch";

/* Each further second of a storm takes many real ones. The owner of a session decides when that ends. */
static void note_storm(struct run *run, struct verdict *storm)
{
	const size_t used = strlen(storm->came);

	if (run->ends_at_storm) {
		run->is_ended_early = true;
	} else if (verdict_fails(storm) && !run->scenario->is_open) {
		run->is_ended_early = true;
		(void)snprintf(storm->came + used, sizeof storm->came - used, "; the run ends here");
	}
}

static void keep_verdict(void *ctx, const struct verdict *given)
{
	struct run *run = ctx;
	struct verdict verdict = *given;

	tracking_advise(run->tracking, &run->stage.judge, run->result, &verdict);
	(void)verdict_decide(&run->policy, &verdict);
	if (given->kind == VERDICT_BREACH && given->rule == RULE_NO_STORM)
		note_storm(run, &verdict);
	/* A daemon may retry the request without a pause, which is as slow. */
	if (verdict.rule == RULE_REQUEST_HANGS && verdict_fails(&verdict) && !scenario_is_stepwise(run->scenario))
		run->is_ended_early = true;
	if (verdict.kind == VERDICT_FINDING && verdict.rule < check_rule_count) {
		run->shown[verdict.rule] = true;
		run->has_accepted = run->has_accepted || known_ids_accept(run->policy.known, given);
	}
	run_result_add(run->result, &verdict);
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX && run->watching[i].watcher; i++)
		if (run->watching[i].watcher->judged)
			run->watching[i].watcher->judged(run->watching[i].ctx, &verdict);
}

/* A scenario that does not show what it is there to show. */
static void findings_missing(struct run *run, uint64_t now_ns)
{
	const struct scenario *scenario = run->scenario;

	for (uint32_t i = 0; i < scenario->finding_count; i++) {
		const struct finding *finding = &scenario->findings[i];
		struct verdict verdict = verdict_of_scenario(finding->at, now_ns);

		verdict.rule = check_rule_find(finding->rule);
		for (uint32_t k = 0; k < run->result->verdict_count; k++) /* Another outcome may have added it. */
			run->shown[verdict.rule] |= run->result->verdicts[k].kind == VERDICT_FINDING &&
						    run->result->verdicts[k].rule == verdict.rule;
		if (run->shown[verdict.rule])
			continue;
		snprintf(verdict.expected, sizeof verdict.expected, "finding %s: a violation of that rule",
			 finding->rule);
		snprintf(verdict.came, sizeof verdict.came, "expected finding %s did not occur", finding->rule);
		run_result_add(run->result, &verdict);
	}
}

bool run_is_plain(const struct scenario *scenario, const struct run_options *options)
{
	return !options->has_seed && !scenario->has_seed && !scenario->network.jitter_ns &&
	       !scenario->network.loss_ppm;
}

/* ---- runs that do not reach their end ---- */

static void observe_daemons(struct run *run, const struct observation *observation)
{
	run->daemons.any_started = run->daemons.any_started || observation->kind == OBSERVE_NODE_UP;
	if (observation->kind != OBSERVE_NODE_REFUSED || run->daemons.any_refused_unexpectedly ||
	    run->scenario->steps[observation->step].expect.refused_count)
		return;
	run->daemons.any_refused_unexpectedly = true;
	snprintf(run->daemons.refusal, sizeof run->daemons.refusal, "%s", observation->text);
}

/* A refusal without a reason is a stop before the daemon served clients. If it hung, the run has failed already. */
static bool no_daemon_started(const struct run *run)
{
	return run->daemons.any_refused_unexpectedly && !run->daemons.any_started &&
	       (*run->daemons.refusal || !run->result->failures);
}

static enum lost_reason reason_of_loss(const struct inputs *inputs)
{
	for (uint32_t i = inputs ? inputs->count : 0; i-- > 0;)
		if (inputs->entries[i].incoming.kind == IN_LOST)
			return inputs->entries[i].incoming.lost_reason;
	return LOST_STUCK;
}

static void describe_interruption(const struct run *run, char *text, size_t size)
{
	const uint32_t step = world_step(run->stage.world);
	const uint64_t now_ms = world_now_ns(run->stage.world) / 1000000;
	char number[STEP_NUMBER_MAX];

	if (step >= run->scenario->step_count) {
		snprintf(text, size, "votesim was interrupted");
		return;
	}
	snprintf(text, size,
		 "votesim was interrupted at %" PRIu64 ".%03" PRIu64
		 " s of virtual time: step %s (%s) in line %u did not end",
		 now_ms / 1000, now_ms % 1000, step_number(run->scenario, step, number),
		 step_label(&run->scenario->steps[step]), run->scenario->steps[step].at.line);
}

static void note_end(struct run *run)
{
	struct run_result *result = run->result;
	const enum lost_reason lost = world_stuck(run->stage.world) ? reason_of_loss(run->inputs) : LOST_STUCK;
	char text[RUN_WORDS_MAX];

	result->stuck = world_stuck(run->stage.world);
	result->stuck_step = world_step(run->stage.world);
	result->interrupted = result->interrupted || lost == LOST_INTERRUPTED;
	result->not_executed = lost == LOST_ERROR;
	if (result->out_of_memory) {
		result->stuck = without_memory;
		return;
	}
	if (run->why_not[0]) {
		result->stuck = run->why_not;
		result->stuck_step = UINT32_MAX;
		result->not_executed = !result->interrupted;
	} else if (result->interrupted) {
		describe_interruption(run, text, sizeof text);
		result->stuck = text;
	} else if (!result->not_executed && no_daemon_started(run)) {
		snprintf(text, sizeof text, "no corosync daemon started: %s",
			 *run->daemons.refusal ? run->daemons.refusal : "a step stopped it first");
		result->stuck = text;
		result->stuck_step = UINT32_MAX;
		result->not_executed = true;
	} else if (!result->stuck || !run->inputs) {
		return;
	}
	result->words = text_copy(result->stuck); /* it outlives the world */
	result->stuck = result->words;
}

static void close_programs(struct run *run)
{
	if (run->programs)
		run->result->edges = run->programs->close(run->started);
	run->programs = NULL;
}

static void try_choices(struct run *run)
{
	struct run_result *result = run->result;
	const struct first_run first = {.options = &run->options,
					.policy = run->policy,
					.choice = run->choice,
					.inputs = run->inputs,
					.races = &run->races,
					.course = course_end(&run->course),
					.has_gaps = run->has_gaps,
					.has_ended_early = run->is_ended_early,
					.report = keep_verdict,
					.ctx = run};

	if (result->failures && !result->plain && !run->scenario->has_choices && !run->inputs && !run->has_gaps &&
	    !run->scenario->is_open)
		seed_blame(&(struct rerun_setup){run->scenario, run->options.core, run->options.stop, .policy = run->policy},
			   run->choice, result);
	close_programs(run);
	other_outcomes_check(&first, result);
}

void run_complete(struct run *run)
{
	struct run_result *result = run->result;

	note_end(run);
	result->boot_race = world_boot_race(run->stage.world);
	if (run->inputs)
		node_warnings_report(run->scenario, run->inputs, keep_verdict, run);
	if (run->has_accepted && !run->has_synced && !result->stuck) {
		const struct verdict verdict =
			verdict_of_nothing_checked(run->scenario, world_now_ns(run->stage.world));

		keep_verdict(run, &verdict);
	}
	if (run->checks_outcomes && !result->stuck && !result->interrupted)
		try_choices(run);
	finding_ids_assign(result);
	result->events = world_events(run->stage.world);
	result->virtual_ns = world_now_ns(run->stage.world);
	run_result_count_stuck(result);
	trace_hash(&run->trace, result->hash);
	if (run->all_events)
		event_hash_end(run->all_events, result->hash, result->events_hash);
	if (run->trace.text) {
		result->trace = run->trace.text;
		result->trace_size = run->trace.size;
		run->trace.text = NULL;
	}
	if (!result->not_executed && !result->out_of_memory && !result->interrupted && !run->scenario->outcome)
		findings_missing(run, result->virtual_ns);
	result->callbacks = check_callbacks(run->stage.check);
	result->expectations = check_expectations(run->stage.check);
	result->clients = check_client_evidence(run->stage.check);
	result->sometimes = check_sometimes(run->stage.check);
	result->exercised = allocate(check_rule_count, sizeof *result->exercised);
	for (uint32_t i = 0; i < check_rule_count; i++)
		result->exercised[i] = check_exercised(run->stage.check, i);
	for (uint32_t i = 0; i < check_waiver_count; i++)
		result->waived[i] = check_waived(run->stage.check, i);
}

/* A seed on the command line replaces only the scenario's own. Its choices stay, because it needs that order. */
struct choice run_choice(const struct scenario *scenario, const struct run_options *options,
			 struct choice_marks *marks)
{
	*marks = (struct choice_marks){
		.seed = options->has_seed ? options->seed : scenario->seed,
		.count = scenario->choice_count,
		.marks = scenario->choices};
	if (options->choice.choose)
		return options->choice;
	if (scenario->has_choices)
		return choice_from_marks(marks);
	if (run_is_plain(scenario, options))
		return choice_plain;
	if (!(options->has_seed ? options->seed : scenario->seed) && !scenario->pacemaker &&
	    (scenario->network.jitter_ns || scenario->network.loss_ppm))
		return choice_noisy;
	return scenario->pacemaker ? choice_with_pacemaker : choice_seeded;
}

static void follow_instance(void *ctx, const struct world_view *view, const struct observation *observation)
{
	const struct run *run = ctx;

	(void)view;
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX && run->watching[i].watcher; i++)
		if (run->watching[i].watcher->follow && is_about_instance(observation))
			run->watching[i].watcher->follow(run->watching[i].ctx, &run->stage.judge);
}

static void add_watchers(struct run *run, const struct run_options *options)
{
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX && options->watchers[i].watcher; i++) {
		const struct watcher *watcher = options->watchers[i].watcher;

		run->watching[i].ctx = watcher->begin(run->scenario, options->watchers[i].settings);
		run->watching[i].watcher = watcher;
	}
}

bool run_can_simulate(const struct scenario *scenario, char *why, size_t why_size)
{
	for (uint32_t i = 0; !scenario->daemons && i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if (!link_needs_real_daemons(step) && !step->file_links)
			continue;
		(void)snprintf(why, why_size, "line %u: the simulator cannot tell the effect of %s: run with --real",
			       step->at.line,
			       step->file_links        ? "a reload of links"
			       : step->link_has_mtu    ? "an mtu"
			       : link_is_to_self(step) ? "delaying a node's own packets"
						       : "loss on a single link");
		return false;
	}
	return true;
}

static struct outside open_programs(struct run *run, const struct run_options *options)
{
	struct outside outside = {0};

	run->inputs = options->inputs;
	if (options->inputs)
		return inputs_outside(options->inputs);
	if (!run_can_simulate(run->scenario, run->why_not, sizeof run->why_not) || !options->programs ||
	    !scenario_has_programs(run->scenario))
		return outside;
	run->started = options->programs->open(run->scenario, options, &run->result->inputs, &outside, run->why_not,
					       sizeof run->why_not);
	run->programs = run->started ? options->programs : NULL;
	run->inputs = &run->result->inputs;
	run->result->interrupted = !run->started && run->stop && atomic_load(run->stop);
	run->stop = NULL;
	if (run->started && run->why_not[0]) {
		run->result->limits = strdup(run->why_not);
		run->why_not[0] = '\0';
	}
	run->result->may_differ = run->started && !options->programs->repeats(run->scenario, options);
	return outside;
}

static void observe_run(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct run *run = ctx;

	trace_observe(&run->trace, view, observation);
	if (run->all_events)
		event_hash_add(run->all_events, observation);
	accounts_add(&run->result->accounts, &run->stage.judge, observation, run->result->verdict_count);
	tracking_log_observe(run->tracking, &run->stage.judge, observation);
	run->has_synced = run->has_synced || observation->kind == OBSERVE_ACTIVATED;
	if (run->result->failures)
		why_late(run->scenario, observation, run->result->verdicts, run->result->verdict_count);
	if (run->daemons.are_watched)
		observe_daemons(run, observation);
}

static void note_doubts(void *ctx, uint32_t step, struct step_doubts doubts)
{
	struct run *run = ctx;

	if (doubts.during)
		race_log_add(&run->races, step, doubts);
}

static void note_question(void *ctx, const struct race_question *question)
{
	course_add_question(&((struct run *)ctx)->course, question);
}

static void open_stage(struct run *run, const struct run_options *options)
{
	struct observer observers[1 + RUN_WATCHERS_MAX];
	struct stage_plan plan = {
		.scenario = run->scenario,
		.choice = run_choice(run->scenario, options, &run->marks),
		.seed = run->result->seed,
		.report = keep_verdict,
		.ctx = run,
		.observers = observers,
		.core = options->core,
		.outside = open_programs(run, options),
	};
	const enum observer_sees sees = options->trace_all || options->hash_events ? SEES_MESSAGES : SEES_CLUSTER;

	run->daemons.are_watched = run->scenario->daemons != NULL;
	if (options->hash_events || run->daemons.are_watched || options->known || run->scenario->program_count)
		observers[plan.observer_count++] =
			(struct observer){.ctx = run, .observe = observe_run, .sees = sees};
	else
		observers[plan.observer_count++] =
			(struct observer){.ctx = &run->trace, .observe = trace_observe, .sees = sees};
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX && run->watching[i].watcher; i++)
		observers[plan.observer_count++] = (struct observer){.ctx = run->watching[i].ctx,
								     .observe = run->watching[i].watcher->observe,
								     .sees = run->watching[i].watcher->sees,
								     .is_passive = true};
	run->choice = plan.choice;
	if (run->recorder) {
		run->recorder->source = plan.choice;
		plan.choice = choice_recorded(run->recorder);
	}
	stage_open(&run->stage, &plan);
	if (run->scenario->program_count)
		stage_observe(&run->stage,
			      (struct observer){.ctx = run, .observe = follow_instance, .is_passive = true});
	run->stage.judge.warns = true;
	if (options->on_open.call)
		options->on_open.call(options->on_open.ctx, &run->stage);
	run->checks_outcomes = options->tries_choices && !run->scenario->daemons && !run->scenario->outcome;
	if (!run->checks_outcomes)
		return;
	if (run->inputs)
		course_follow(&run->course, &run->stage);
	world_watch_races(run->stage.world, (struct race_watcher){run, run->inputs ? note_question : NULL, note_doubts});
}

/* A session decides about its warnings and hazards at its end, when it knows all its steps. */
static enum strictness strictness_of(const struct scenario *scenario, const struct run_options *options)
{
	if (options->keeps_warnings || scenario->is_open)
		return STRICTNESS_NONE;
	if (options->strict || scenario->strict)
		return STRICTNESS_STRICT;
	return options->is_search ? STRICTNESS_SEARCH : STRICTNESS_DEFAULT;
}

static void set_up(struct run *run, const struct run_options *options)
{
	const struct scenario *scenario = run->scenario;
	struct run_result *result = run->result;

	result->plain = run_is_plain(scenario, options) || (scenario->has_choices && !options->has_seed);
	result->seed = options->has_seed ? options->seed : scenario->seed;
	result->known = options->known;
	result->programs = options->programs;
	result->program_settings = options->program_settings;
	run->shown = allocate(check_rule_count, sizeof *run->shown);
	run->tracking = tracking_log_new(scenario);
	run->options = *options;
	run->stop = options->stop;
	run->ends_at_storm = options->ends_at_storm;
	run->policy = (struct verdict_policy){scenario, options->known, strictness_of(scenario, options)};
	result->strict = run->policy.strictness == STRICTNESS_STRICT;
	trace_init(&run->trace, scenario, options->trace, options->trace_all, options->label);
	if (options->hash_events)
		run->all_events = event_hash_new();
	add_watchers(run, options);
	open_stage(run, options);
	run->is_set_up = true;
}

static struct run *make_run(const struct scenario *scenario, struct run_result *result)
{
	struct run *run = allocate(1, sizeof *run);

	memset(result, 0, sizeof *result);
	result->scenario = scenario;
	result->stuck_step = UINT32_MAX;
	run->scenario = scenario;
	run->result = result;
	return run;
}

struct run *run_begin(const struct scenario *scenario, const struct run_options *options, struct run_result *result)
{
	struct run *run = make_run(scenario, result);

	set_up(run, options);
	return run;
}

/* Nothing is played where its programs could not be started. */
bool run_advance(struct run *run)
{
	if (run->stop && atomic_load_explicit(run->stop, memory_order_relaxed)) {
		run->result->interrupted = true;
		return false;
	}
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX && run->watching[i].watcher; i++)
		if (run->watching[i].watcher->sample)
			run->watching[i].watcher->sample(run->watching[i].ctx, &run->stage.judge);
	return !run->why_not[0] && !run->is_ended_early && stage_advance(&run->stage);
}

struct stage *run_stage(struct run *run)
{
	return &run->stage;
}

const struct race_log *run_races(const struct run *run)
{
	return &run->races;
}

void run_move_steps(struct run *run, const struct step_move *moves)
{
	const struct race_log old = run->races;

	run->races = (struct race_log){0};
	for (uint32_t i = 0; i < run->scenario->step_count; i++) {
		run->has_gaps = run->has_gaps || !moves[i].is_kept;
		if (i < old.step_count && old.steps[i].during)
			race_log_add(&run->races, moves[i].to, old.steps[i]);
	}
	free(old.steps);
}

static void end_watchers(struct run *run)
{
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX && run->watching[i].watcher; i++) {
		const struct watcher *watcher = run->watching[i].watcher;

		run->result->left[i] = (struct run_left){watcher, watcher->end(run->watching[i].ctx)};
	}
}

static bool is_about_a_program(const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (result->verdicts[i].programs[0])
			return true;
	return false;
}

void run_end(struct run *run)
{
	if (run->is_set_up)
		run_complete(run);
	end_watchers(run);
	if (!is_about_a_program(run->result))
		accounts_free(&run->result->accounts);
	close_programs(run);
	(void)course_end(&run->course);
	trace_free(&run->trace);
	event_hash_free(run->all_events);
	run->all_events = NULL;
	free(run->shown);
	tracking_log_free(run->tracking);
	free(run->races.steps);
	stage_close(&run->stage);
	free(run);
}

void run_abandon(struct run *run)
{
	run->is_set_up = false;
	run_end(run);
}

struct whole_run {
	struct run *run;
	const struct run_options *options;
};

static void play_on_stage(void *ctx)
{
	struct whole_run *whole = ctx;

	set_up(whole->run, whole->options);
	while (run_advance(whole->run))
		;
	run_end(whole->run);
}

static void end_run(void *ctx)
{
	const struct whole_run *whole = ctx;

	run_end(whole->run);
}

void run_scenario(const struct scenario *scenario, const struct run_options *options, struct run_result *result)
{
	struct whole_run whole = {make_run(scenario, result), options};
	struct choice_recorder recorder = {0};
	bool has_ended;

	if (seed_blame_needs_programs(scenario, options))
		whole.run->recorder = &recorder;
	has_ended = memory_lasts(play_on_stage, &whole);
	if (has_ended && recorder.count && result->failures && !result->stuck)
		seed_blame_programs(options, &recorder, result);
	free(recorder.made);
	if (has_ended) {
		if (options->tries_choices && scenario->daemons && !result->plain && !scenario->has_choices &&
		    !result->stuck && run_choice(scenario, options, &(struct choice_marks){0}).ctx != choice_noisy.ctx)
			seed_blame_packets(options, result);
		return;
	}
	result->out_of_memory = true;
	result->stuck = without_memory;
	memset(result->hash, '0', sizeof result->hash - 1);
	MAYBE(memory_lasts(end_run, &whole));
	result->not_executed = true;
	run_result_count_stuck(result);
}

const char *run_end_expected(const struct run_result *result)
{
	return result->out_of_memory || result->words ? "the run ends" : "the cluster settles";
}

void run_result_free(struct run_result *result)
{
	free(result->verdicts);
	free(result->trace);
	free(result->exercised);
	free(result->words);
	free(result->limits);
	inputs_free(&result->inputs);
	accounts_free(&result->accounts);
	free(result->edges.list);
	other_outcomes_free(result);
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX && result->left[i].watcher; i++)
		result->left[i].watcher->free(result->left[i].what);
	memset(result, 0, sizeof *result);
}

/* ---- watchers ---- */

void run_watch(struct run_options *options, const struct watcher *watcher, const void *settings)
{
	uint32_t i = 0;

	while (options->watchers[i].watcher && options->watchers[i].watcher != watcher)
		ALWAYS(++i < RUN_WATCHERS_MAX);
	options->watchers[i].watcher = watcher;
	options->watchers[i].settings = settings;
}

bool run_watches(const struct run_options *options, const struct watcher *watcher)
{
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX; i++)
		if (options->watchers[i].watcher == watcher)
			return true;
	return false;
}

void *run_left(const struct run_result *result, const struct watcher *watcher)
{
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX; i++)
		if (result->left[i].watcher == watcher)
			return result->left[i].what;
	return NULL;
}
