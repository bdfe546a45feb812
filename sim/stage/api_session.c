/*
 * A world and a checker are laid out for their whole scenario, which a session does not know in advance. When a step needs
 * more, such as another client, the session starts a new run and replays the earlier steps. Runs are deterministic, so the
 * replay reaches the same state; comparing the traces confirms it.
 */
#include "sim/stage/api_session.h"

#include <inttypes.h>

#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"
#include "sim/base/text.h"
#include "sim/scenario/step_schedule.h"
#include "sim/stage/core_choice.h"
#include "sim/world/stepping.h"

#define NO_TIME UINT64_MAX

struct session_run {
	struct api_session *session;
	struct run *run; /* NULL before the first step, and after the end */
	struct run_result result;
	struct trace trace;
	uint32_t steps_begun;
	uint64_t begin_ns;                     /* of the last step */
	bool has_waited;                       /* time or events have passed in session_wait() since then */
	bool has_ipc;                          /* it was laid out for this */
	const struct scenario_client *clients; /* and for these options */
	uint64_t output_count;                 /* of the services, since the start */
	struct outgoing *outputs;              /* those that have not been taken; they own their data */
	uint32_t outputs_kept, outputs_capacity;
};

struct api_session {
	struct open_scenario *source;
	struct real_core_build *core;
	struct observer observer;
	struct session_run *current;
	uint32_t first_new_step; /* events before its start were observed already, or belong to no call of the test */
	bool is_finished;
	uint64_t idle_ns;     /* the clock has run until then, although the world has had no event */
	bool is_interjection; /* the last step is a library call or a pause of the test, not one of its faults */
	uint64_t outputs_taken;
	struct step_schedule schedule;
	uint64_t schedule_began_ns; /* what the `after` of its first step counts from */
	char *schedule_error;       /* of a step that was rejected when it was due */
	/* The state before the last steps that start with a verb. A later `expect` step may look back at them. */
	struct {
		bool is_wanted, is_valid;
		struct stage_copy stage;
		struct session_run run;
	} mark;
};

static struct world *world_of(const struct session_run *run)
{
	return run_stage(run->run)->world;
}

static void observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct session_run *run = ctx;
	const struct observer *observer = &run->session->observer;

	trace_observe(&run->trace, view, observation);
	if (observation->kind == OBSERVE_STEP_BEGIN) {
		run->steps_begun = observation->step + 1;
		run->begin_ns = observation->time_ns;
		run->has_waited = false;
	}
	if (run->steps_begun > run->session->first_new_step)
		observer->observe(observer->ctx, view, observation);
}

static void keep_output(void *ctx, const struct outgoing *output)
{
	struct session_run *run = ctx;
	struct outgoing copy = *output;

	if (run->output_count++ < run->session->outputs_taken + run->outputs_kept) /* a replay */
		return;
	copy.data = output->size ? memcpy(allocate(output->size, 1), output->data, output->size) : NULL;
	run->outputs = grown_memory(run->outputs, run->outputs_kept, &run->outputs_capacity, sizeof copy);
	run->outputs[run->outputs_kept++] = copy;
}

static struct session_run *run_new(struct api_session *session, bool starts)
{
	const struct scenario *scenario = session_scenario(session);
	struct session_run *run = allocate(1, sizeof *run);

	run->session = session;
	run->result.scenario = scenario;
	trace_init(&run->trace, scenario, true, false, false);
	if (starts) {
		run->run = run_begin(
			scenario,
			&(struct run_options){.core = session->core, .tries_choices = true, .is_session = true},
			&run->result);
		stage_observe(run_stage(run->run), (struct observer){.ctx = run, .observe = observe});
		world_open(world_of(run), (struct outside){.ctx = run, .send = keep_output});
	}
	run->has_ipc = scenario->has_ipc;
	run->clients = scenario->clients;
	return run;
}

static void run_free(struct session_run *run)
{
	if (run->run)
		run_abandon(run->run);
	run_result_free(&run->result);
	trace_free(&run->trace);
	while (run->outputs_kept)
		free((void *)(uintptr_t)run->outputs[--run->outputs_kept].data);
	free(run->outputs);
	free(run);
}

/* Between two calls, a test framework may have replaced the signal handlers. */
static void guard_core(const struct api_session *session)
{
	if (session->core)
		signals_reclaim();
}

static bool suits_core(const struct real_core_build *core, const struct scenario *scenario, char *error)
{
	struct position at;
	const char *obstacle = core ? core_obstacle(core, scenario, &at) : NULL;

	if (obstacle)
		(void)snprintf(error, OPEN_ERROR_MAX, "not with the real core: %s", obstacle);
	return !obstacle;
}

static bool advance(struct session_run *run)
{
	if (run_advance(run->run))
		return true;
	run->result.stuck = world_stuck(world_of(run));
	run->result.stuck_step = world_step(world_of(run));
	return false;
}

static void run_steps(struct session_run *run, enum session_until until)
{
	const uint32_t count = run->result.scenario->step_count;

	world_set_ending(world_of(run), until == UNTIL_SETTLED ? ENDING_PAUSE : ENDING_NEVER);
	while ((until == UNTIL_SETTLED ? world_step(world_of(run)) : run->steps_begun) < count && advance(run))
		;
}

/* ---- timing ---- */

/* What the next step's `after` counts from. */
static uint64_t previous_start_ns(const struct api_session *session)
{
	return session->is_interjection && session->current->has_waited ? session_now_ns(session)
									: session->current->begin_ns;
}

/*
 * In a file, a step's timing decides when the previous step ends. Here that step may have ended already, or time may have
 * passed in it. Computes the timing with which a file starts `step` when the session does. False: that time has passed.
 */
static bool translate_timing(const struct api_session *session, const struct step *step, struct step_timing *timing,
			     bool *differs, char *error)
{
	const struct session_run *run = session->current;
	const uint64_t now_ns = session_now_ns(session);
	const bool has_time = step->has_at || step->has_after, in_step = session_in_step(session);
	const uint64_t start_ns = step->has_at                ? step->at_ns
				  : has_time || !step->during ? previous_start_ns(session) + step->after_ns
							      : now_ns;

	*timing = (struct step_timing){.settle = step->settle};
	*differs = false;
	if (in_step && !run->has_waited)
		return true;
	if (!in_step && step->settle && (!has_time || start_ns <= now_ns)) {
		*differs = has_time; /* on a lossy network, even a time in the past postpones settling */
		return true;
	}
	if (in_step && (!has_time || start_ns >= now_ns)) {
		/* at least 1 ns later, because a step starts before the other events of its instant */
		timing->has_at = *differs = true;
		timing->time_ns = has_time && start_ns > now_ns ? start_ns : now_ns + 1;
		return true;
	}
	if (!in_step && start_ns >= now_ns) {
		timing->has_wait = *differs = true;
		timing->wait_ns = start_ns - now_ns;
		return true;
	}
	(void)snprintf(
		error, OPEN_ERROR_MAX,
		"the step would start at %" PRIu64 ".%06" PRIu64 " s, but the cluster has already run until %" PRIu64
		".%06" PRIu64 " s: pass it in one list with the previous step, or start that step without waiting "
		"(votesim_begin)",
		start_ns / 1000000000, start_ns % 1000000000 / 1000, now_ns / 1000000000, now_ns % 1000000000 / 1000);
	return false;
}

static bool append(struct api_session *session, const char *steps, char *error)
{
	const uint32_t first = session_scenario(session)->step_count;
	struct step_timing timing;
	bool is_valid, differs;

	if (!open_scenario_append(session->source, steps, NULL, error))
		return false;
	if (!first)
		return true;
	is_valid = translate_timing(session, &session_scenario(session)->steps[first], &timing, &differs, error);
	if (is_valid && !differs)
		return true;
	open_scenario_undo(session->source);
	return is_valid && open_scenario_append(session->source, steps, &timing, error);
}

/* ---- replaying ---- */

/* Do the `expect` steps at `first` check what happened in the step before them? */
static bool looks_back(const struct scenario *scenario, uint32_t first)
{
	for (uint32_t i = first; first && i < scenario->step_count && scenario->steps[i].verb == VERB_NONE; i++) {
		const struct expectation *expect = &scenario->steps[i].expect;

		if (expect->callbacks_count || expect->log_count || expect->refused_count || expect->reply.at.line ||
		    expect->has_split_brain || expect->always || expect->within_at.line)
			return true;
	}
	return false;
}

static void set_mark(struct api_session *session)
{
	stage_save(run_stage(session->current->run), &session->mark.stage);
	session->mark.run = *session->current;
	session->mark.is_valid = true;
}

static void return_to_mark(struct api_session *session)
{
	struct session_run *run = session->current;
	const struct session_run *mark = &session->mark.run;

	stage_restore(run_stage(run->run), &session->mark.stage);
	run->result.verdict_count = mark->result.verdict_count;
	run->result.failures = mark->result.failures;
	run->result.hazards = mark->result.hazards;
	run->result.warnings = mark->result.warnings;
	run->trace.size = mark->trace.size;
	run->steps_begun = mark->steps_begun;
	run->output_count = mark->output_count;
}

static bool replay_all(struct api_session *session, enum session_until until, char *error)
{
	struct session_run *old = session->current, *run = run_new(session, true);

	run_steps(run, until);
	if (old->trace.size &&
	    (run->trace.size < old->trace.size || memcmp(run->trace.text, old->trace.text, old->trace.size) != 0)) {
		(void)snprintf(error, OPEN_ERROR_MAX,
			       "this step changes how the whole run is simulated, and the earlier steps would then "
			       "give other "
			       "callbacks: put it in the `steps` that the session opens with, or make it before the "
			       "first client");
		run_free(run);
		return false;
	}
	run_free(old);
	session->current = run;
	session->mark.is_valid = false;
	stage_copy_free(&session->mark.stage);
	return true;
}

static bool fits(const struct session_run *run, const struct scenario *scenario, uint32_t first)
{
	return run->run && scenario == run->result.scenario && scenario->has_ipc == run->has_ipc &&
	       scenario->clients == run->clients && stage_fits(run_stage(run->run), first);
}

static bool has_ended(const struct api_session *session, char *error)
{
	const char *stuck = session->current->result.stuck;

	if (session->is_finished || stuck)
		(void)snprintf(error, OPEN_ERROR_MAX, "the run has ended%s%s", stuck ? ": " : "", stuck ? stuck : "");
	return session->is_finished || stuck;
}

/* After a library call, a settled cluster is settled again. In the middle of a change, no time passes. */
static enum session_until end_of_call(const struct api_session *session)
{
	const struct world *world = session_world(session);
	const bool is_changing =
		session_in_step(session) && (world_is_busy(world) || !world_view(world).settled(world));

	return is_changing || schedule_first(&session->schedule) ? UNTIL_BEGUN : UNTIL_SETTLED;
}

/* Do the steps from `first` on have `during`, apart from the `wait` that translate_timing() may have put before them? */
static bool are_interjected(const struct scenario *scenario, uint32_t first)
{
	const struct step *step = &scenario->steps[first];

	return scenario->steps[scenario->step_count - 1].during &&
	       (step->during || (step->verb == VERB_WAIT && !step->wait_ns));
}

/* Adds the steps to the scenario and runs them, whatever is scheduled. */
static bool run_now(struct api_session *session, const char *steps, enum session_until until, char *error)
{
	struct session_run *run = session->current;
	const uint32_t first = session_scenario(session)->step_count;
	const enum session_until after_call = end_of_call(session);
	const struct scenario *scenario;
	bool goes_back;

	if (has_ended(session, error))
		return false;
	if (!append(session, steps, error))
		return false;
	scenario = session_scenario(session);
	if (!suits_core(session->core, scenario, error)) {
		open_scenario_undo(session->source);
		return false;
	}
	guard_core(session);
	session->first_new_step = first;
	if (until == UNTIL_SETTLED && are_interjected(scenario, first))
		until = after_call;
	goes_back = looks_back(scenario, first);
	session->mark.is_wanted = session->mark.is_wanted || goes_back;
	if (!fits(run, scenario, first) || (goes_back && !session->mark.is_valid)) {
		if (!replay_all(session, until, error)) {
			open_scenario_undo(session->source);
			return false;
		}
	} else {
		if (goes_back)
			return_to_mark(session);
		else if (session->mark.is_wanted && scenario->steps[first].verb != VERB_NONE)
			set_mark(session);
		run_steps(run, until);
	}
	open_scenario_commit(session->source);
	session->is_interjection = are_interjected(scenario, first);
	return true;
}

/* ---- the schedule ---- */

/* The time that the first scheduled step names; 0 if it names none. */
static uint64_t scheduled_time_ns(const struct api_session *session)
{
	const struct step_timing *timing = &schedule_first(&session->schedule)->timing;

	return timing->time_ns + (timing->has_after ? session->schedule_began_ns : 0);
}

/* When that step starts unless an event comes first; NO_TIME if it waits for one, or if there is no such step. */
static uint64_t scheduled_start_ns(const struct api_session *session)
{
	const struct scheduled_step *step = schedule_first(&session->schedule);
	struct world *world = session->current->run ? world_of(session->current) : NULL;
	const uint64_t now_ns = session_now_ns(session);

	if (!step || session->current->result.stuck)
		return NO_TIME;
	if (world && session_in_step(session) && !step->during &&
	    (step->timing.settle ? !world_has_settled(world) : world_is_busy(world)))
		return NO_TIME;
	return scheduled_time_ns(session) > now_ns ? scheduled_time_ns(session) : now_ns;
}

/* Runs until the first scheduled step has begun. */
static void start_scheduled(struct api_session *session)
{
	struct step_timing timing = schedule_first(&session->schedule)->timing;
	const uint64_t time_ns = scheduled_time_ns(session), now_ns = session_now_ns(session);
	char error[OPEN_ERROR_MAX], *text;

	if (time_ns <= now_ns && (session_in_step(session) || timing.settle))
		timing = (struct step_timing){.settle = timing.settle};
	else if (session->schedule_began_ns != previous_start_ns(session) || time_ns <= now_ns)
		timing = (struct step_timing){
			.has_at = true, .time_ns = time_ns > now_ns ? time_ns : now_ns, .settle = timing.settle};
	text = schedule_pop(&session->schedule, &timing);
	if (!run_now(session, text, UNTIL_BEGUN, error) && !session->schedule_error)
		session->schedule_error = text_copy(error);
	session->schedule_began_ns = session->current->begin_ns;
	free(text);
}

static void run_schedule(struct api_session *session)
{
	while (schedule_first(&session->schedule) && !session->current->result.stuck)
		start_scheduled(session);
}

/* ---- steps ---- */

bool session_run(struct api_session *session, const char *steps, enum session_until until, char error[OPEN_ERROR_MAX])
{
	bool during;

	if (!schedule_first(&session->schedule))
		return run_now(session, steps, until, error);
	if (!schedule_accepts(&session->schedule, session->source, steps, session_now_ns(session), &during, error))
		return false;
	if (!during)
		run_schedule(session);
	return run_now(session, steps, until, error);
}

static bool start_first(struct api_session *session, char *error)
{
	const struct step_timing timing = schedule_first(&session->schedule)->timing;
	char *text = schedule_pop(&session->schedule, &timing);
	const bool is_started = run_now(session, text, UNTIL_BEGUN, error);

	free(text);
	session->schedule_began_ns = session->current->begin_ns;
	if (!is_started)
		schedule_clear(&session->schedule);
	return is_started;
}

bool session_begin(struct api_session *session, const char *steps, char error[OPEN_ERROR_MAX])
{
	const bool was_empty = !schedule_first(&session->schedule);
	bool during;

	if (has_ended(session, error) ||
	    !schedule_accepts(&session->schedule, session->source, steps, session_now_ns(session), &during, error))
		return false;
	if (during)
		return run_now(session, steps, UNTIL_BEGUN, error);
	schedule_add(&session->schedule, steps);
	if (!was_empty)
		return true;
	session->schedule_began_ns = previous_start_ns(session);
	if (scheduled_time_ns(session) <= session_now_ns(session) && !start_first(session, error))
		return false;
	while (scheduled_start_ns(session) == session_now_ns(session))
		start_scheduled(session);
	return true;
}

bool session_call(struct api_session *session, const char *step, char error[OPEN_ERROR_MAX])
{
	char *text = session_in_step(session)
			     ? text_format("%s\n%s", step,
					   world_is_busy(session_world(session)) ? "during: true" : "settle: false")
			     : NULL;
	const bool is_valid = run_now(session, text ? text : step, end_of_call(session), error);

	free(text);
	session->is_interjection = session->is_interjection || is_valid;
	return is_valid;
}

/* ---- waiting ---- */

/* Time passes only inside a step. */
static bool enter_step(struct api_session *session)
{
	char error[OPEN_ERROR_MAX];

	if (session_in_step(session))
		return !session->current->result.stuck;
	if (!run_now(session, "wait: 0s", UNTIL_BEGUN, error))
		return false;
	session->is_interjection = true;
	return true;
}

static bool take_event(struct api_session *session)
{
	session->current->has_waited = true;
	return advance(session->current);
}

/* The next step starts 1 ns from now. A file would order it differently among events of that instant. */
static void take_events_of_this_instant(struct api_session *session)
{
	while (session->current->has_waited &&
	       world_next_event_ns(session_world(session)) <= session_now_ns(session) + 1 && take_event(session))
		;
}

/* Does the next thing. False: nothing happens by the deadline. */
static bool advance_until(struct api_session *session, uint64_t deadline_ns)
{
	struct world *world = world_of(session->current);
	uint64_t event_ns, start_ns;

	if (world_act(world))
		return true;
	event_ns = world_next_event_ns(world);
	start_ns = scheduled_start_ns(session);
	if (start_ns == NO_TIME || start_ns > deadline_ns)
		return event_ns != NO_TIME && event_ns <= deadline_ns && take_event(session);
	if (event_ns <= start_ns || event_ns <= session_now_ns(session) + 1)
		return take_event(session);
	start_scheduled(session);
	return !session->current->result.stuck;
}

bool session_wait(struct api_session *session, uint64_t deadline_ns, bool (*done)(void *ctx), void *ctx)
{
	if (done(ctx))
		return true;
	if (!enter_step(session))
		return false;
	guard_core(session);
	while (!done(ctx) && advance_until(session, deadline_ns))
		;
	take_events_of_this_instant(session);
	return done(ctx);
}

bool session_sleep(struct api_session *session, uint64_t until_ns, bool (*done)(void *ctx), void *ctx)
{
	if (session_wait(session, until_ns, done, ctx))
		return true;
	if (session_now_ns(session) >= until_ns)
		return false;
	session->idle_ns = until_ns;
	session->current->has_waited = true;
	if (session_in_step(session))
		take_events_of_this_instant(session);
	return done(ctx);
}

/* ---- the rest ---- */

char *session_take_error(struct api_session *session)
{
	char *error = session->schedule_error;

	session->schedule_error = NULL;
	return error;
}

void session_take_outputs(struct api_session *session, void (*take)(void *ctx, const struct outgoing *output),
			  void *ctx)
{
	struct session_run *run = session->current;

	for (uint32_t i = 0; i < run->outputs_kept; i++) {
		take(ctx, &run->outputs[i]);
		free((void *)(uintptr_t)run->outputs[i].data);
	}
	session->outputs_taken += run->outputs_kept;
	run->outputs_kept = 0;
}

void session_finish(struct api_session *session)
{
	char error[OPEN_ERROR_MAX];

	if (session->is_finished)
		return;
	run_schedule(session);
	/* Time that has passed in the last step must pass in the file too. */
	if (!session->current->run || session_in_step(session))
		(void)run_now(session, "wait: 0s", UNTIL_SETTLED, error);
	session->is_finished = true;
	if (!session->current->run)
		return;
	guard_core(session);
	world_set_ending(world_of(session->current), ENDING_FINISH);
	while (!session->current->result.stuck && advance(session->current))
		;
	run_end(session->current->run);
	session->current->run = NULL;
}

struct api_session *session_open(const char *text, struct real_core_build *core, struct observer observer,
				 char **steps, char error[OPEN_ERROR_MAX])
{
	struct open_scenario *source = open_scenario_new(text, steps, error);
	struct api_session *session;

	if (!source)
		return NULL;
	if (!suits_core(core, open_scenario_get(source), error)) {
		open_scenario_free(source);
		return NULL;
	}
	session = allocate(1, sizeof *session);
	session->source = source;
	session->core = core;
	session->observer = observer;
	session->current = run_new(session, false);
	return session;
}

void session_close(struct api_session *session)
{
	run_free(session->current);
	stage_copy_free(&session->mark.stage);
	open_scenario_free(session->source);
	schedule_clear(&session->schedule);
	free(session->schedule_error);
	free(session);
}

uint64_t session_now_ns(const struct api_session *session)
{
	const struct session_run *run = session->current;
	const uint64_t world_ns = run->run ? world_now_ns(world_of(run)) : run->result.virtual_ns;

	return world_ns > session->idle_ns ? world_ns : session->idle_ns;
}

bool session_in_step(const struct api_session *session)
{
	return session->current->run && world_step(world_of(session->current)) < session->current->steps_begun;
}

const struct scenario *session_scenario(const struct api_session *session)
{
	return open_scenario_get(session->source);
}

struct real_core_build *session_core(const struct api_session *session)
{
	return session->core;
}

const struct world *session_world(const struct api_session *session)
{
	return session->current->run ? world_of(session->current) : NULL;
}

const struct run_result *session_result(const struct api_session *session)
{
	return &session->current->result;
}

const char *session_trace(struct api_session *session, size_t *size)
{
	*size = session->current->trace.size;
	return *size ? session->current->trace.text : "";
}

struct open_scenario *session_source(struct api_session *session)
{
	return session->source;
}
