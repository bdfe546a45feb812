/*
 * A world and a checker are laid out for their whole scenario, which a session does not know in advance. When a step needs
 * more, such as another client, the session starts a new run and replays the earlier steps. Runs are deterministic, so the
 * replay reaches the same state; comparing the traces confirms it.
 */
#include "sim/stage/api_session.h"

#include <inttypes.h>

#include "sim/base/ensure.h"

struct session_run {
	struct api_session *session;
	struct run *run; /* NULL before the first step, and after the end */
	struct run_result result;
	struct trace trace;
	uint32_t steps_begun;
	uint64_t begin_ns; /* of the last step */
	bool has_waited;   /* session_wait() has advanced the world since then */
};

struct api_session {
	struct open_scenario *source;
	struct observer observer;
	struct session_run *current;
	uint32_t first_new_step; /* events before its start were observed already, or belong to no call of the test */
	bool is_finished;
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

static struct session_run *run_new(struct api_session *session, bool starts)
{
	const struct scenario *scenario = session_scenario(session);
	struct session_run *run = allocate(1, sizeof *run);

	run->session = session;
	run->result.scenario = scenario;
	trace_init(&run->trace, scenario, true, false, false);
	if (starts) {
		run->run = run_begin(scenario, &(struct run_options){0}, &run->result);
		stage_observe(run_stage(run->run), (struct observer){.ctx = run, .observe = observe});
	}
	return run;
}

static void run_free(struct session_run *run)
{
	if (run->run)
		run_abandon(run->run);
	run_result_free(&run->result);
	trace_free(&run->trace);
	free(run);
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

/*
 * In a file, a step's timing decides when the previous step ends. Here that step may have ended already, or time may have
 * passed in it. Computes the timing with which a file starts `step` when the session does. False: that time has passed.
 */
static bool translate_timing(const struct api_session *session, const struct step *step, struct step_timing *timing,
			     bool *differs, char *error)
{
	const struct session_run *run = session->current;
	const uint64_t now_ns = world_now_ns(world_of(run));
	const bool has_time = step->has_at || step->has_after, in_step = session_in_step(session);
	const uint64_t start_ns = step->has_at ? step->at_ns : run->begin_ns + step->after_ns;

	*timing = (struct step_timing){.settle = step->settle};
	*differs = false;
	if (in_step && !run->has_waited)
		return true;
	if (!in_step && step->settle && (!has_time || start_ns <= now_ns)) {
		*differs = has_time; /* on a lossy network, even a time in the past postpones settling */
		return true;
	}
	if (in_step && (!has_time || start_ns > now_ns)) {
		/* 1 ns later, because a step starts before the other events of its instant */
		timing->has_after = *differs = !has_time;
		timing->after_ns = now_ns - run->begin_ns + 1;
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

/* ---- the interface ---- */

bool session_run(struct api_session *session, const char *steps, enum session_until until, char error[OPEN_ERROR_MAX])
{
	struct session_run *run = session->current;
	const uint32_t first = session_scenario(session)->step_count;
	const struct scenario *scenario;
	bool goes_back;

	if (session->is_finished || run->result.stuck) {
		(void)snprintf(error, OPEN_ERROR_MAX, "the run has ended%s%s", run->result.stuck ? ": " : "",
			       run->result.stuck ? run->result.stuck : "");
		return false;
	}
	if (!append(session, steps, error))
		return false;
	scenario = session_scenario(session);
	session->first_new_step = first;
	goes_back = looks_back(scenario, first);
	session->mark.is_wanted = session->mark.is_wanted || goes_back;
	if (!run->run || scenario != run->result.scenario || !stage_fits(run_stage(run->run), first) ||
	    (goes_back && !session->mark.is_valid)) {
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
	return true;
}

bool session_wait(struct api_session *session, uint64_t deadline_ns, bool (*done)(void *ctx), void *ctx)
{
	char error[OPEN_ERROR_MAX];

	if (done(ctx))
		return true;
	if (!session_in_step(session) && !session_run(session, "wait: 0s", UNTIL_BEGUN, error))
		return false;
	session->current->has_waited = true;
	while (!done(ctx) && session_now_ns(session) <= deadline_ns && advance(session->current))
		;
	/* The next step starts 1 ns from now. A file would order it differently among events of that instant. */
	while (world_next_event_ns(session_world(session)) <= session_now_ns(session) + 1 &&
	       advance(session->current))
		;
	return done(ctx);
}

void session_finish(struct api_session *session)
{
	char error[OPEN_ERROR_MAX];

	if (session->is_finished)
		return;
	/* Time that has passed in the last step must pass in the file too. */
	if (!session->current->run || session_in_step(session))
		(void)session_run(session, "wait: 0s", UNTIL_SETTLED, error);
	session->is_finished = true;
	if (!session->current->run)
		return;
	world_set_ending(world_of(session->current), ENDING_FINISH);
	while (!session->current->result.stuck && advance(session->current))
		;
	run_end(session->current->run);
	session->current->run = NULL;
}

struct api_session *session_open(const char *text, struct observer observer, char **steps, char error[OPEN_ERROR_MAX])
{
	struct open_scenario *source = open_scenario_new(text, steps, error);
	struct api_session *session;

	if (!source)
		return NULL;
	session = allocate(1, sizeof *session);
	session->source = source;
	session->observer = observer;
	session->current = run_new(session, false);
	return session;
}

void session_close(struct api_session *session)
{
	run_free(session->current);
	stage_copy_free(&session->mark.stage);
	open_scenario_free(session->source);
	free(session);
}

uint64_t session_now_ns(const struct api_session *session)
{
	return session->current->run ? world_now_ns(world_of(session->current)) : session->current->result.virtual_ns;
}

bool session_in_step(const struct api_session *session)
{
	return session->current->run && world_step(world_of(session->current)) < session->current->steps_begun;
}

const struct scenario *session_scenario(const struct api_session *session)
{
	return open_scenario_get(session->source);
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
