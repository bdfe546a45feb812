/*
 * A world and a checker are laid out for their whole scenario, and the checker looks at later steps. So a step keeps the
 * programs, but replaces the run:
 *
 * 1. The whole scenario is parsed again, and gets a new world and checker.
 * 2. They replay the tape. No program runs meanwhile.
 * 3. If the new world has asked and sent the same as the old one, it takes over the programs, and runs the step.
 *
 * A wait, a common fault or a repeated command changes no layout, so the old run continues with it. The final checks are
 * one more replay, in which the checker knows that the last step is the last.
 *
 * Time passes in a concurrent `wait`. The programs then get the same queries as from the saved file, and real daemons report
 * their state.
 */
#include "sim/stage/session/live_session.h"

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/concurrent_steps.h"
#include "sim/stage/session/session_tape.h"
#include "sim/stage/session/session_timing.h"
#include "sim/stage/sometimes_tally.h"
#include "sim/world/stepping.h"

#define NO_ACTION UINT64_MAX
#define WAIT_TEXT (DURATION_TEXT + 32)

struct taped_run {
	struct live_session *session;
	struct run *run; /* NULL before the first step, and after run_end() */
	struct run_result result;
	struct tape_reader reader;
	struct session_trace trace;
	uint64_t begin_ns;  /* of the last step */
	uint64_t action_ns; /* the start of the last step but such a `wait`; NO_ACTION: that was a call or a pause */
	bool is_over;
};

struct live_session {
	struct live_session_plan plan;
	struct session_tape tape;
	struct taped_run *current;
	struct taped_run *checked; /* by live_session_check(); NULL: not since the last step */
	struct scenario closed;    /* of that run */
	bool has_stopped;          /* the programs */
};

/* ---- runs ---- */

static struct world *world_of(const struct taped_run *run)
{
	return run_stage(run->run)->world;
}

static void note_begin(struct taped_run *run, const struct step *step, uint64_t time_ns)
{
	run->begin_ns = time_ns;
	if (!step_is_concurrent_wait(step))
		run->action_ns = step->during || (step->verb == VERB_WAIT && !step->wait_ns) ? NO_ACTION : time_ns;
}

static void observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct taped_run *run = ctx;
	const struct observer *observer = &run->session->plan.observer;

	if (observation->kind == OBSERVE_STEP_BEGIN)
		note_begin(run, &run->result.scenario->steps[observation->step], observation->time_ns);
	if ((observation->kind == OBSERVE_CALLBACK || observation->kind == OBSERVE_REPLY) &&
	    observation->client < run->result.scenario->client_count &&
	    !run->result.scenario->clients[observation->client].real)
		trace_observe(&run->trace.rest, view, observation);
	if (run->reader.is_live)
		observer->observe(observer->ctx, view, observation);
}

static void run_free(struct taped_run *run)
{
	if (!run)
		return;
	if (run->run)
		run_abandon(run->run);
	run_result_free(&run->result);
	session_trace_free(&run->trace);
	free(run);
}

static void advance(struct taped_run *run)
{
	run->is_over = !run_advance(run->run);
	if (!run->is_over)
		return;
	run->result.stuck = world_stuck(world_of(run));
	run->result.stuck_step = world_step(world_of(run));
}

/* A new run that has got as far as the current one. NULL: it has taken another course. */
static struct taped_run *replay(struct live_session *session, const struct scenario *scenario,
				struct run_options options)
{
	const struct taped_run *old = session->current;
	struct taped_run *run = allocate(1, sizeof *run);

	options.inputs = &session->tape.inputs;
	options.tries_choices = options.is_session = true;
	run->session = session;
	trace_init(&run->trace.rest, scenario, true, false, false);
	run->run = run_begin(scenario, &options, &run->result);
	stage_observe(run_stage(run->run), (struct observer){.ctx = run, .observe = observe});
	tape_connect(&run->reader, &session->tape, world_of(run));
	world_set_ending(world_of(run), ENDING_PAUSE);
	while (run->reader.queries < old->reader.queries && !run->reader.has_diverged && !run->is_over)
		advance(run);
	if (tape_readers_agree(&run->reader, &old->reader) && run->is_over == old->is_over &&
	    session_trace_continues(&run->trace, &old->trace))
		return run;
	run_free(run);
	return NULL;
}

static void attach_programs(struct taped_run *run)
{
	const struct session_programs *programs = &run->session->plan.programs;

	programs->follow(programs->outside.ctx, run->result.scenario, world_view(world_of(run)));
	run->reader.is_live = true;
}

static void run_steps(struct taped_run *run, enum session_until until)
{
	const uint32_t count = run->result.scenario->step_count;

	attach_programs(run);
	while (!run->is_over &&
	       (until == UNTIL_SETTLED ? world_step(world_of(run)) : run->reader.steps_begun) < count)
		advance(run);
}

static bool is_in_concurrent_step(const struct taped_run *run)
{
	return !run->is_over && world_is_in_concurrent_step(world_of(run));
}

static const struct step *last_step(const struct scenario *scenario)
{
	return &scenario->steps[scenario->step_count - 1];
}

/* ---- steps ---- */

static bool is_in_step(const struct taped_run *run)
{
	return run->run && world_step(world_of(run)) < run->reader.steps_begun;
}

static bool is_changing(const struct taped_run *run)
{
	return is_in_step(run) && (world_is_busy(world_of(run)) || !world_view(world_of(run)).settled(world_of(run)));
}

static struct session_clock clock_of(const struct taped_run *run)
{
	struct session_clock clock = {.now_ns = run->run ? world_now_ns(world_of(run)) : 0,
				      .begin_ns = run->begin_ns,
				      .previous_start_ns = run->begin_ns,
				      .in_step = is_in_step(run)};

	clock.is_concurrent = clock.in_step && step_is_concurrent(last_step(run->result.scenario));
	if (clock.is_concurrent)
		clock.previous_start_ns = run->action_ns == NO_ACTION ? clock.now_ns : run->action_ns;
	return clock;
}

/* The scenario stays that of the current run only if this run can continue with the steps. */
static bool append(struct live_session *session, const char *steps, char *error)
{
	struct open_scenario *source = session->plan.source;
	const struct taped_run *run = session->current;
	const struct scenario *old = open_scenario_get(source);
	const uint32_t first = old->step_count, program_count = old->program_count;
	const struct session_clock clock = clock_of(run);
	const bool follows_link = first && old->steps[first - 1].verb == VERB_LINK; /* a `wait` may end that early */

	if (!timing_append(source, &clock, steps, follows_link, error))
		return false;
	if (open_scenario_get(source) != old || (old->program_count == program_count && open_scenario_text(source) &&
						 stage_fits(run_stage(run->run), first)))
		return true;
	open_scenario_undo(source);
	return timing_append(source, &clock, steps, true, error);
}

static bool replace_run(struct live_session *session, struct session_restart *restart, char *error)
{
	const struct live_session_plan *plan = &session->plan;
	struct scenario *scenario = (struct scenario *)(uintptr_t)open_scenario_get(plan->source);
	struct taped_run *run;
	const char *lack;

	if (!open_scenario_text(plan->source))
		return fail_with(error, OPEN_ERROR_MAX, "%s", TOO_LONG_TO_SAVE);
	if (!plan->admit(plan->observer.ctx, scenario, error) || !run_can_simulate(scenario, error, OPEN_ERROR_MAX))
		return false;
	lack = plan->programs.find_lack(plan->programs.outside.ctx, scenario);
	run = lack ? NULL : replay(session, scenario, (struct run_options){0});
	if (!run) {
		restart->scenario = text_copy(open_scenario_text(plan->source));
		(void)fail_with(error, OPEN_ERROR_MAX, "this step needs %s",
				lack ? lack : "another simulation of the earlier steps");
		return false;
	}
	run_free(session->current);
	session->current = run;
	return true;
}

static void forget_checks(struct live_session *session)
{
	run_free(session->checked);
	session->checked = NULL;
}

/* A concurrent last step only begins. */
static bool add_steps(struct live_session *session, const char *steps, enum session_until until,
		      struct session_restart *restart, char *error)
{
	struct open_scenario *source = session->plan.source;
	const uint32_t first = open_scenario_get(source)->step_count;
	const char *stuck = session->current->result.stuck;

	*restart = (struct session_restart){.until = until};
	if (session->has_stopped || session->current->is_over)
		return fail_with(error, OPEN_ERROR_MAX, "the run has ended%s%s", stuck ? ": " : "",
				 stuck ? stuck : "");
	forget_checks(session);
	if (!append(session, steps, error))
		return false;
	if (last_step(open_scenario_get(source))->is_in_group ||
	    (timing_is_interjection(open_scenario_get(source), first) && is_changing(session->current)))
		restart->until = UNTIL_BEGUN;
	if (open_scenario_get(source) != session->current->result.scenario && !replace_run(session, restart, error)) {
		open_scenario_undo(source);
		return false;
	}
	run_steps(session->current, restart->until);
	open_scenario_commit(source);
	return true;
}

/* A `wait` needs no restart. */
static bool begin_wait(struct live_session *session, const char *step, char *error)
{
	struct session_restart restart;
	const bool has_begun = add_steps(session, step, UNTIL_BEGUN, &restart, error);

	free(restart.scenario);
	return has_begun;
}

static const char *concurrent_wait(uint64_t duration_ns, char text[WAIT_TEXT])
{
	char duration[DURATION_TEXT];

	duration_text(duration_ns, duration);
	(void)snprintf(text, WAIT_TEXT, "{wait: %s, during: true}", duration);
	return text;
}

/* A deferred `expect` moves to the last `wait`. No time may have passed in that, or its `within` would change the tape. */
static bool complete_concurrent_step(struct live_session *session, char *error)
{
	const struct step *last = last_step(session->current->result.scenario);
	char text[WAIT_TEXT];

	while (is_in_concurrent_step(session->current))
		advance(session->current);
	if (session->current->is_over || !open_scenario_defers_expect(session->plan.source) ||
	    (last->verb == VERB_WAIT && !last->wait_ns && !last->expect.at.line))
		return true;
	return begin_wait(session, concurrent_wait(0, text), error) && complete_concurrent_step(session, error);
}

bool live_session_run(struct live_session *session, const char *steps, enum session_until until,
		      struct session_restart *restart, char error[OPEN_ERROR_MAX])
{
	return add_steps(session, steps, until, restart, error) && complete_concurrent_step(session, error);
}

/* ---- letting time pass ---- */

/* Shortens the `wait` that begins at this offset of the text. It ends 1 ns later, after the events of that instant. */
static void end_wait_at_client_event(struct live_session *session, uint64_t offset, uint64_t trace_size)
{
	struct open_scenario *source = session->plan.source;
	struct taped_run *run = session->current;
	char text[WAIT_TEXT], error[OPEN_ERROR_MAX];
	uint64_t duration_ns;

	while (is_in_concurrent_step(run) && session_trace_size(&run->trace) == trace_size)
		advance(run);
	duration_ns = world_now_ns(world_of(run)) + 1 - run->begin_ns;
	if (run->is_over || duration_ns >= last_step(run->result.scenario)->wait_ns)
		return;
	open_scenario_truncate(source, offset);
	ALWAYS(open_scenario_append(source, concurrent_wait(duration_ns, text), NULL, error));
	ALWAYS(replace_run(session, &(struct session_restart){0}, error));
	attach_programs(session->current);
	open_scenario_commit(source);
}

bool live_session_advance(struct live_session *session, uint64_t duration_ns, bool stops_at_client_event,
			  char error[OPEN_ERROR_MAX])
{
	const uint64_t trace_size = session_trace_size(&session->current->trace);
	char text[WAIT_TEXT];
	uint64_t offset;

	if (!is_in_step(session->current) && !begin_wait(session, "wait: 0s", error))
		return false;
	offset = open_scenario_size(session->plan.source);
	if (!begin_wait(session, concurrent_wait(duration_ns, text), error))
		return false;
	if (stops_at_client_event)
		end_wait_at_client_event(session, offset, trace_size);
	return complete_concurrent_step(session, error);
}

/* ---- the end ---- */

static void run_to_end(struct taped_run *run, bool stops_programs)
{
	struct sometimes_tally tally = {0};

	if (stops_programs)
		attach_programs(run);
	else
		world_open(world_of(run), (struct outside){0});
	world_set_ending(world_of(run), ENDING_FINISH);
	while (!run->is_over)
		advance(run);
	run_end(run->run);
	run->run = NULL;
	sometimes_tally_add(&tally, run->result.sometimes);
	if (stops_programs) /* until then, a later step may reach it */
		sometimes_fail_unreached(&tally, 1, &run->result);
}

const struct run_result *live_session_check(struct live_session *session, bool stops_programs, enum test_run test_run,
					    char error[OPEN_ERROR_MAX])
{
	const bool needs_step = !session->current->run ||
				(open_scenario_defers_expect(session->plan.source) && !session->current->is_over);

	if (session->has_stopped)
		return &session->checked->result;
	if (needs_step && !begin_wait(session, "wait: 0s", error))
		return NULL;
	run_steps(session->current, UNTIL_SETTLED);
	forget_checks(session);
	session->closed = *open_scenario_get(session->plan.source);
	session->closed.is_open = false;
	session->closed.outcome = test_run == TEST_IN_OUTCOME ? "" : NULL; /* Its `choices` select that. */
	session->plan.final_options.is_test_repeated = test_run == TEST_TO_BE_REPEATED;
	session->checked = replay(session, &session->closed, session->plan.final_options);
	ALWAYS(session->checked != NULL);
	session->has_stopped = stops_programs;
	run_to_end(session->checked, stops_programs);
	return &session->checked->result;
}

/* ---- the rest ---- */

struct live_session *live_session_open(const struct live_session_plan *plan)
{
	struct live_session *session = allocate(1, sizeof *session);

	session->plan = *plan;
	session->tape =
		(struct session_tape){.programs = plan->programs.outside, .observer = plan->programs.observer};
	session->current = allocate(1, sizeof *session->current);
	session->current->result.scenario = open_scenario_get(plan->source);
	trace_init(&session->current->trace.rest, session->current->result.scenario, true, false, false);
	return session;
}

const struct run_result *live_session_result(const struct live_session *session)
{
	return &session->current->result;
}

const struct world *live_session_world(const struct live_session *session)
{
	return session->current->run ? world_of(session->current) : NULL;
}

const struct session_trace *live_session_trace(const struct live_session *session)
{
	return &(session->has_stopped ? session->checked : session->current)->trace;
}
