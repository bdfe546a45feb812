/*
 * A world and a checker are laid out for their whole scenario, which a session does not know in advance. When a step needs
 * more, such as another client, the session starts a new run and replays the earlier steps. Runs are deterministic, so the
 * replay reaches the same state; comparing the traces confirms it.
 *
 * A long session cannot afford that. It replays once more, with a reserve for later steps, and from then on forgets its old
 * steps at intervals. A step that exceeds the reserve is replayed from the text, for as long as there is one.
 */
#include "sim/stage/session/api_session.h"

#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"
#include "sim/base/text.h"
#include "sim/judge/warnings.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/session/step_schedule.h"
#include "sim/stage/core_choice.h"
#include "sim/stage/session/old_steps.h"
#include "sim/stage/races/race_trials.h"
#include "sim/stage/session/session_timing.h"
#include "sim/stage/session/session_trace.h"
#include "sim/world/stepping.h"

#define NO_TIME UINT64_MAX
#define TIDY_STEPS 1024u
#define TIDY_BYTES (512u << 10)

struct session_run {
	struct api_session *session;
	struct run *run; /* NULL before the first step */
	struct run_result result;
	struct session_trace trace;
	uint32_t steps_begun;
	uint64_t begin_ns;                     /* of the last step */
	bool has_waited;                       /* time or events have passed in session_wait() since then */
	bool has_ipc;                          /* it was laid out for this */
	const struct scenario_client *clients; /* and for these options */
	uint64_t output_count;                 /* of the services, since the start */
	struct outgoing *outputs;              /* those that have not been taken; they own their data */
	uint32_t outputs_kept, outputs_capacity;
};

struct session_mark { /* a state to return to */
	bool is_valid;
	struct stage_copy stage;
	struct session_run run;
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
	char *own_error;            /* see session_take_error() */
	struct session_mark mark;   /* before some step with a verb; a later `expect` step may look back at that */
	struct session_mark end;    /* before the final checks */
	bool marks_each_step;
	bool cannot_reserve;
	uint32_t tidy_steps;                 /* the interval */
	uint64_t tidied_steps, tidied_bytes; /* the size of the text at the last time */
	bool has_trace_reader;
	uint64_t trace_read; /* by it */
};

static struct world *world_of(const struct session_run *run)
{
	return run_stage(run->run)->world;
}

static void observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct session_run *run = ctx;
	const struct observer *observer = &run->session->observer;
	const uint64_t shift = open_scenario_shift(run->session->source);

	if (shift) {
		struct observation as_in_text = *observation;

		as_in_text.step += (uint32_t)shift;
		trace_observe(&run->trace.rest, view, &as_in_text);
	} else {
		trace_observe(&run->trace.rest, view, observation);
	}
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
	trace_init(&run->trace.rest, scenario, true, false, false);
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
	session_trace_free(&run->trace);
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

/* The index of a step that is given by its place in the text. It must be one of the latest. */
static uint32_t index_of(const struct api_session *session, uint64_t step)
{
	return (uint32_t)(step - open_scenario_shift(session->source));
}

static bool append(struct api_session *session, const char *steps, bool recalls, char *error)
{
	const struct session_clock clock = {.now_ns = session_now_ns(session),
					    .begin_ns = session->current->begin_ns,
					    .previous_start_ns = previous_start_ns(session),
					    .in_step = session_in_step(session),
					    .has_waited = session->current->has_waited};

	return timing_append(session->source, &clock, steps, recalls, error);
}

/* ---- replaying ---- */

/* Do the `expect` steps at `first` check what happened in the step before them? */
static bool looks_back(const struct scenario *scenario, uint32_t first)
{
	for (uint32_t i = first; first && i < scenario->step_count && scenario->steps[i].verb == VERB_NONE; i++) {
		const struct expectation *expect = &scenario->steps[i].expect;

		if (expect_total(expect, SPAN_EVENTS | SPAN_THROUGHOUT) || expect->has_split_brain ||
		    expect->always || expect->within_at.line)
			return true;
	}
	return false;
}

static void set_mark(struct api_session *session, struct session_mark *mark)
{
	stage_save(run_stage(session->current->run), &mark->stage);
	mark->run = *session->current;
	mark->is_valid = true;
}

static void return_to_mark(struct api_session *session, const struct session_mark *mark)
{
	struct session_run *run = session->current;
	struct verdict *verdicts = run->result.verdicts;

	stage_restore(run_stage(run->run), &mark->stage);
	free(run->result.exercised);
	run->result = mark->run.result;
	run->result.verdicts = verdicts;
	run->trace.rest.size = mark->run.trace.rest.size;
	run->steps_begun = mark->run.steps_begun;
	run->output_count = mark->run.output_count;
}

static void clear_mark(struct session_mark *mark)
{
	mark->is_valid = false;
	stage_copy_free(&mark->stage);
}

static bool replay_all(struct api_session *session, enum session_until until, char *error)
{
	struct session_run *old = session->current, *run = run_new(session, true);

	run_steps(run, until);
	if (!session_trace_continues(&run->trace, &old->trace)) {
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
	clear_mark(&session->mark);
	clear_mark(&session->end);
	return true;
}

static bool fits(const struct session_run *run, const struct scenario *scenario, uint32_t first)
{
	return run->run && scenario == run->result.scenario && scenario->has_ipc == run->has_ipc &&
	       (scenario->has_reserve || scenario->clients == run->clients) && stage_fits(run_stage(run->run), first);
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

	return is_changing || schedule_first(&session->schedule) || open_scenario_defers_expect(session->source)
		       ? UNTIL_BEGUN
		       : UNTIL_SETTLED;
}

/* ---- adding steps ---- */

static bool has_reload(const struct scenario *scenario, uint32_t first)
{
	while (first < scenario->step_count && scenario->steps[first].verb != VERB_RELOAD)
		first++;
	return first < scenario->step_count;
}

/* Also before a reload, since the steps before that keep their places for good. */
static bool is_time_to_tidy(const struct api_session *session, uint32_t first)
{
	const struct scenario *scenario = session_scenario(session);

	return first && scenario->steps[first].verb != VERB_NONE &&
	       (session_step_count(session) >= session->tidied_steps + session->tidy_steps ||
		open_scenario_size(session->source) >= session->tidied_bytes + TIDY_BYTES ||
		(session->tidied_steps && has_reload(scenario, first)));
}

static void note_tidied(struct api_session *session)
{
	session->tidied_steps = session_step_count(session);
	session->tidied_bytes = open_scenario_size(session->source);
}

/* Returns the new index of the step. */
static uint32_t tidy(struct api_session *session, uint32_t first)
{
	struct session_run *run = session->current;
	const uint32_t moved = old_steps_forget(session->source, run->run, &run->result, first);

	run->steps_begun -= first - moved;
	if (session->has_trace_reader)
		session_trace_drop(&run->trace, session->trace_read);
	else if (!open_scenario_text(session->source))
		session_trace_drop(&run->trace, UINT64_MAX);
	note_tidied(session);
	return moved;
}

/* Commits the steps from `first` on, and continues the current run with them. */
static void continue_run(struct api_session *session, uint32_t first, enum session_until until)
{
	const struct scenario *scenario = session_scenario(session);
	const bool tidies = is_time_to_tidy(session, first);

	open_scenario_commit(session->source);
	if (tidies)
		session->first_new_step = first = tidy(session, first);
	if (looks_back(scenario, first))
		return_to_mark(session, &session->mark);
	else if (tidies || (session->marks_each_step && scenario->steps[first].verb != VERB_NONE))
		set_mark(session, &session->mark);
	world_use_reserve(world_of(session->current), first);
	run_steps(session->current, until);
}

enum addition { ADD_DONE, ADD_REJECTED, ADD_NEEDS_OLD_STEPS, ADD_CANNOT_RESERVE };

/* After an append, which the caller undoes unless the result is ADD_DONE. */
static enum addition run_appended(struct api_session *session, uint32_t first, enum session_until until, char *error)
{
	const struct scenario *scenario = session_scenario(session);
	const bool goes_back = looks_back(scenario, first);
	const bool reserves = !scenario->has_reserve && !session->cannot_reserve &&
			      (session->tidied_steps || is_time_to_tidy(session, first));

	guard_core(session);
	session->first_new_step = first;
	session->marks_each_step = session->marks_each_step || goes_back;
	if (!reserves && fits(session->current, scenario, first) && (!goes_back || session->mark.is_valid)) {
		continue_run(session, first, until);
		return ADD_DONE;
	}
	if (open_scenario_has_gaps(session->source))
		return ADD_NEEDS_OLD_STEPS;
	if ((reserves && !open_scenario_reserve(session->source)) || !replay_all(session, until, error))
		return reserves ? ADD_CANNOT_RESERVE : ADD_REJECTED;
	open_scenario_commit(session->source);
	if (reserves)
		note_tidied(session);
	return ADD_DONE;
}

static enum addition add_steps(struct api_session *session, const char *steps, enum session_until until, bool recalls,
			       char *error)
{
	const uint64_t count = session_step_count(session);
	const enum session_until after_call = end_of_call(session);
	enum addition result = ADD_REJECTED;
	bool is_interjection;

	if (!append(session, steps, recalls, error))
		return ADD_REJECTED;
	is_interjection = timing_is_interjection(session_scenario(session), index_of(session, count));
	if (suits_core(session->core, session_scenario(session), error))
		result = run_appended(session, index_of(session, count),
				      until == UNTIL_SETTLED && is_interjection ? after_call : until, error);
	if (result == ADD_DONE)
		session->is_interjection = is_interjection;
	else
		open_scenario_undo(session->source);
	return result;
}

/* Adds the steps to the scenario and runs them, whatever is scheduled. */
static bool run_now(struct api_session *session, const char *steps, enum session_until until, char *error)
{
	const bool could_reserve = !session->cannot_reserve;
	enum addition result;
	bool recalls = false;

	if (has_ended(session, error))
		return false;
	while ((result = add_steps(session, steps, until, recalls, error)) > ADD_REJECTED) {
		recalls = recalls || result == ADD_NEEDS_OLD_STEPS;
		session->cannot_reserve = session->cannot_reserve || result == ADD_CANNOT_RESERVE;
	}
	if (result == ADD_REJECTED && could_reserve) /* the steps were to blame, not the reserve */
		session->cannot_reserve = false;
	return result == ADD_DONE;
}

/* ---- the schedule ---- */

static void keep_error(struct api_session *session, const char *what, const char *error)
{
	if (!session->own_error)
		session->own_error = text_format("%s: %s", what, error);
}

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
	struct world *world = session_world(session) ? world_of(session->current) : NULL;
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
		timing = timing_at(time_ns > now_ns ? time_ns : now_ns, previous_start_ns(session), timing.settle);
	text = schedule_pop(&session->schedule, &timing);
	if (!run_now(session, text, UNTIL_BEGUN, error))
		keep_error(session, "a scheduled step could not start", error);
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
	if (has_ended(session, error))
		return false;
	if (!run_now(session, "wait: 0s", UNTIL_BEGUN, error)) {
		keep_error(session, "virtual time cannot advance", error);
		return false;
	}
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
	char *error = session->own_error;

	session->own_error = NULL;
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

void session_accept_error(struct api_session *session, uint64_t step, int error)
{
	struct run_result *result = &session->current->result;
	const uint32_t marked = session->mark.is_valid ? session->mark.run.result.verdict_count : 0;

	open_scenario_accept_error(session->source, step, error);
	for (uint32_t i = result->verdict_count; i-- > 0;) {
		struct verdict *verdict = &result->verdicts[i];

		if (verdict->warning != WARNING_REFUSED_CALL || verdict->step != index_of(session, step))
			continue;
		memmove(verdict, verdict + 1, (--result->verdict_count - i) * sizeof *verdict);
		result->warnings--;
		session->mark.run.result.verdict_count -= i < marked;
		session->mark.run.result.warnings -= i < marked;
	}
}

void session_finish(struct api_session *session, bool may_resume)
{
	char error[OPEN_ERROR_MAX];

	if (session->is_finished)
		return;
	run_schedule(session);
	/* Time that has passed in the last step must pass in the file too. */
	if (!session->current->run || session_in_step(session))
		(void)run_now(session, "wait: 0s", UNTIL_SETTLED, error);
	/* A replay finds the races as a file does, knowing each next step. It also brings back the steps that trials need. */
	if (!has_ended(session, error) && session->current->run && run_races(session->current->run)->step_count &&
	    open_scenario_text(session->source))
		(void)add_steps(session, "wait: 0s", UNTIL_SETTLED, true, error);
	session->is_finished = true;
	if (!session->current->run)
		return;
	guard_core(session);
	if (may_resume)
		set_mark(session, &session->end);
	world_set_ending(world_of(session->current), ENDING_FINISH);
	while (!session->current->result.stuck && advance(session->current))
		;
	run_complete(session->current->run);
}

void session_resume(struct api_session *session)
{
	if (session->end.is_valid)
		return_to_mark(session, &session->end);
	session->is_finished = session->end.is_valid = false;
}

void session_tidy_every(struct api_session *session, uint32_t steps)
{
	session->tidy_steps = steps;
}

struct api_session *session_open(const char *text, struct real_core_build *core, struct observer observer,
				 char **steps, char error[OPEN_ERROR_MAX])
{
	struct open_scenario *source = open_scenario_new(text, OPEN_SIMULATED, steps, error);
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
	session->tidy_steps = TIDY_STEPS;
	session->current = run_new(session, false);
	return session;
}

void session_close(struct api_session *session)
{
	run_free(session->current);
	clear_mark(&session->mark);
	clear_mark(&session->end);
	open_scenario_free(session->source);
	schedule_clear(&session->schedule);
	free(session->own_error);
	free(session);
}

uint64_t session_now_ns(const struct api_session *session)
{
	const struct session_run *run = session->current;
	const uint64_t world_ns = run->run ? world_now_ns(world_of(run)) : 0;

	return world_ns > session->idle_ns ? world_ns : session->idle_ns;
}

bool session_in_step(const struct api_session *session)
{
	return session_world(session) && world_step(world_of(session->current)) < session->current->steps_begun;
}

uint64_t session_step_count(const struct api_session *session)
{
	return open_scenario_shift(session->source) + session_scenario(session)->step_count;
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
	return session->current->run && !session->is_finished ? world_of(session->current) : NULL;
}

const struct run_result *session_result(const struct api_session *session)
{
	return &session->current->result;
}

const struct session_trace *session_trace(const struct api_session *session)
{
	return &session->current->trace;
}

void session_release_trace(struct api_session *session, uint64_t end)
{
	session->has_trace_reader = true;
	session->trace_read = end;
}

struct open_scenario *session_source(struct api_session *session)
{
	return session->source;
}
