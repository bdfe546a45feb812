#include "sim/command/session/session_worker.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/command/backend/program_options.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/command/session/session_replies.h"
#include "sim/programs/session_backend.h"
#include "sim/report/coverage/cells_watch.h"
#include "sim/stage/findings/findings.h"
#include "sim/stage/session/session_nodes.h"

struct session_worker {
	const struct worker_plan *plan;
	struct program_options programs;
	struct code_counters counters;
	struct scenario_set first; /* the backend points into it */
	struct session_backend backend;
	struct open_scenario *source;
	struct live_session *session;
	struct json reply, events;      /* of the current request */
	uint64_t trace_sent, text_sent; /* bytes */
	struct sent_failures failures;
};

/* The checks of `votesim run`, which print their errors. */
static bool admit(void *ctx, struct scenario *scenario, char error[OPEN_ERROR_MAX])
{
	const struct session_worker *worker = ctx;

	*error = '\0';
	if (scenario->program_count && !worker->programs.live.programs_allowed)
		return fail_with(error, OPEN_ERROR_MAX, "run: create the cluster with programs={} to run commands");
	if (worker->session) /* they were found, and the backend may have cleared $PATH since */
		scenario->package_count = 0;
	return (!worker->plan->daemons || real_corosync_use(scenario, worker->plan->daemons) == 0) &&
	       real_core_option_require(scenario) == 0 && check_users(&(const struct scenario *){scenario}, 1) == 0;
}

static void observe(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct session_worker *worker = ctx;

	reply_event(&worker->events, open_scenario_get(worker->source), observation);
}

static void reply_part(struct json *json, const char *key, const char *text, size_t size)
{
	char *part = strndup(text, size);

	ALWAYS_GETS(part != NULL);
	json_text(json, key, part);
	free(part);
}

/* Of the trace and the scenario, only what is new. */
static void reply_state(struct session_worker *worker, const struct run_result *result)
{
	const struct world *world = live_session_world(worker->session);
	size_t size;
	const char *trace = session_trace_text(live_session_trace(worker->session), worker->trace_sent, &size);

	reply_part(&worker->reply, "trace", trace, size);
	worker->trace_sent += size;
	size = (size_t)(open_scenario_size(worker->source) - worker->text_sent);
	reply_part(&worker->reply, "scenario", open_scenario_text(worker->source) + worker->text_sent, size);
	worker->text_sent += size;
	json_number(&worker->reply, "now", world ? world_now_ns(world) : 0);
	session_write_nodes(&worker->reply, "nodes", result->scenario, world);
	reply_programs(&worker->reply, result->scenario);
	reply_failures(&worker->reply, result, &worker->failures);
}

/* ---- requests ---- */

static bool open_backend(struct session_worker *worker, const char *text, char *error)
{
	struct live_settings *settings = &worker->programs.live;

	worker->counters = CODE_COUNTERS_EMPTY;
	worker->programs = (struct program_options){.keep.directory = worker->plan->keep_directory};
	*settings = (struct live_settings){.foreground_program = BACKEND_NO_PROGRAM,
					   .keep = worker->plan->keep_directory ? &worker->programs.keep : NULL,
					   .counters = worker->plan->measures_coverage ? &worker->counters : NULL,
					   .session_owner = worker->plan->owner};
	if (scenario_parse(text, strlen(text), OPEN_SCENARIO_PATH, &worker->first, error, OPEN_ERROR_MAX) != 0 ||
	    findings_check(&worker->first, error, OPEN_ERROR_MAX) != 0)
		return false;
	settings->programs_allowed = scenario_has_programs(worker->first.scenarios);
	return admit(worker, worker->first.scenarios, error) &&
	       open_keep_directory(&worker->programs, &(const struct scenario *){worker->first.scenarios}, 1) == 0 &&
	       session_backend_open(&worker->backend, worker->first.scenarios, settings,
				    worker->plan->namespace_error, error, OPEN_ERROR_MAX);
}

static bool answer_open(struct session_worker *worker, const char *text, char *error)
{
	struct live_session_plan plan = {.observer = {.ctx = worker, .observe = observe},
					 .admit = admit,
					 .final_options = {.strict = worker->plan->strict}};
	char *steps, *whole;
	bool is_open;

	plan.source = worker->source = open_scenario_new(text, OPEN_LIVE, &steps, error);
	if (!plan.source)
		return false;
	whole = text_format("%s%s", open_scenario_text(plan.source), steps ? steps : "");
	is_open = open_backend(worker, whole, error);
	json_text(&worker->reply, "steps", steps);
	free(whole);
	free(steps);
	if (!is_open)
		return false;
	if (worker->plan->measures_coverage)
		run_watch(&plan.final_options, &coverage_watcher, NULL);
	plan.programs = worker->backend.programs;
	worker->session = live_session_open(&plan);
	json_text(&worker->reply, "warning", worker->backend.warning);
	reply_state(worker, live_session_result(worker->session));
	return true;
}

static bool answer_steps(struct session_worker *worker, const char *steps, enum session_until until, char *error)
{
	struct session_restart restart;

	if (live_session_run(worker->session, steps, until, &restart, error)) {
		reply_state(worker, live_session_result(worker->session));
		return true;
	}
	json_text(&worker->reply, "restart", restart.scenario);
	json_bool(&worker->reply, "begin", restart.until == UNTIL_BEGUN);
	free(restart.scenario);
	return false;
}

static bool answer_advance(struct session_worker *worker, const char *text, bool stops_at_client_event, char *error)
{
	if (!live_session_advance(worker->session, strtoull(text, NULL, 10), stops_at_client_event, error))
		return false;
	reply_state(worker, live_session_result(worker->session));
	return true;
}

static bool answer_accept(struct session_worker *worker, const char *text)
{
	char *rest;
	const uint64_t step = strtoull(text, &rest, 10);

	open_scenario_accept_error(worker->source, step, (int)strtol(rest, NULL, 10));
	return true;
}

static bool answer_check(struct session_worker *worker, const char *text, bool stops_programs, char *error)
{
	const enum test_run test_run = strcmp(text, "first") == 0     ? TEST_TO_BE_REPEATED
				       : strcmp(text, "outcome") == 0 ? TEST_IN_OUTCOME
								      : TEST_ONLY_ONCE;
	const struct run_result *result = live_session_check(worker->session, stops_programs, test_run, error);

	if (!result || real_core_option_finish(0) != 0)
		return false;
	reply_state(worker, result);
	reply_notes(&worker->reply, result);
	reply_outcomes(&worker->reply, result);
	json_text(&worker->reply, "hash", result->hash);
	return true;
}

static bool answer_coverage(struct session_worker *worker, char *error)
{
	const struct run_result *result = live_session_check(worker->session, false, TEST_IN_OUTCOME, error);

	if (!result)
		return false;
	worker->backend.read_counters(worker->backend.programs.outside.ctx);
	reply_coverage(&worker->reply, result, &worker->counters);
	return true;
}

static bool dispatch(struct session_worker *worker, char *text, char *error)
{
	const char *word = strsep(&text, "\n");

	if (!text || (strcmp(word, "open") == 0) == (worker->session != NULL))
		return fail_with(error, OPEN_ERROR_MAX, "unexpected request '%s'", word);
	if (!worker->session)
		return answer_open(worker, text, error);
	if (strcmp(word, "step") == 0 || strcmp(word, "begin") == 0)
		return answer_steps(worker, text, strcmp(word, "step") == 0 ? UNTIL_SETTLED : UNTIL_BEGUN, error);
	if (strcmp(word, "advance") == 0 || strcmp(word, "await") == 0)
		return answer_advance(worker, text, strcmp(word, "await") == 0, error);
	if (strcmp(word, "accept") == 0)
		return answer_accept(worker, text);
	if (strcmp(word, "check") == 0 || strcmp(word, "end") == 0)
		return answer_check(worker, text, strcmp(word, "end") == 0, error);
	if (strcmp(word, "coverage") == 0 && worker->plan->measures_coverage)
		return answer_coverage(worker, error);
	if (strcmp(word, "close") == 0)
		return worker->backend.release_files(worker->backend.programs.outside.ctx, error, OPEN_ERROR_MAX);
	if (strcmp(word, "explain") != 0)
		return fail_with(error, OPEN_ERROR_MAX, "unknown request '%s'", word);
	reply_accounts(&worker->reply, live_session_result(worker->session), strtoull(text, NULL, 10));
	return true;
}

static void answer(struct session_worker *worker, char *request, FILE *to, char *denial)
{
	struct text_stream reply, events;
	char error[OPEN_ERROR_MAX] = "";

	worker->reply = (struct json){.to = text_open(&reply), .comma = true};
	worker->events = (struct json){.to = text_open(&events)};
	if (!dispatch(worker, request, error))
		json_text(&worker->reply, "error", error);
	text_close(&reply);
	text_close(&events);
	if (worker->backend.namespaces_denied && !worker->plan->namespace_error)
		memcpy(denial, error, sizeof error);
	else
		(void)fprintf(to, "{\"events\":[%s]%s}\n", events.text, reply.text);
	(void)fflush(to);
	free(reply.text);
	free(events.text);
}

void session_worker_serve(const struct worker_plan *plan, char denial[OPEN_ERROR_MAX])
{
	struct session_worker worker = {.plan = plan};
	FILE *from = fdopen(plan->socket, "r"), *to = fdopen(plan->socket, "w");
	char *request = NULL;
	size_t capacity = 0;

	ALWAYS_GETS(from && to);
	answer(&worker, plan->first_request, to, denial);
	while (worker.session && getdelim(&request, &capacity, '\0', from) > 0)
		answer(&worker, request, to, denial);
	free(request);
}
