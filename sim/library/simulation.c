/* The functions of votesim.h. */
#include "sim/library/simulation.h"

#include <errno.h>
#include <stdarg.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/json_text.h"
#include "sim/base/text.h"
#include "sim/library/client_calls.h"
#include "sim/library/connection.h"
#include "sim/library/selected_node.h"
#include "sim/library/session_end.h"
#include "sim/library/session_file.h"
#include "sim/library/waiting.h"
#include "sim/stage/core_choice.h"
#include "sim/stage/session/session_nodes.h"

static _Thread_local char thread_error[2 * OPEN_ERROR_MAX];

/* ---- errors and failures ---- */

static void set_thread_error(const char *text, unsigned int flags)
{
	(void)snprintf(thread_error, sizeof thread_error, "%s", text);
	if (!(flags & VOTESIM_QUIET))
		fprintf(stderr, "votesim: %s\n", text);
}

void simulation_error(struct votesim *sim, const char *format, ...)
{
	va_list arguments;

	free(sim->error);
	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&sim->error, format, arguments) >= 0);
	va_end(arguments);
	if (!(sim->flags & VOTESIM_QUIET))
		fprintf(stderr, "votesim: %s\n", sim->error);
}

void simulation_fail(struct votesim *sim)
{
	if (!sim->misuse)
		sim->misuse = text_copy(sim->error);
	sim->has_failed = true;
}

void simulation_warn(struct votesim *sim, const char *text)
{
	const bool strict = session_scenario(sim->session)->strict;

	if (sim->warning)
		return;
	sim->warning = text;
	simulation_error(sim, "%s %s", strict ? "FAILED" : "warning:", text);
	if (strict)
		simulation_fail(sim);
}

/* After simulation_error() for bad input. */
static int reject(struct votesim *sim)
{
	if (!sim->caller_raises)
		simulation_fail(sim);
	return VOTESIM_INVALID;
}

static int reject_null(struct votesim *sim, const char *function)
{
	simulation_error(sim, "%s(): an argument is NULL", function);
	return reject(sim);
}

/* The test has asked for something that a session of this length no longer has. */
static int fail_too_long(struct votesim *sim, const char *function, const char *consequence)
{
	simulation_error(sim, "FAILED %s: " TOO_LONG_TO_SAVE ", so %s", function, consequence);
	simulation_fail(sim);
	return VOTESIM_INVALID;
}

static void ignore_output(void *, const struct outgoing *)
{
}

/* After the session has advanced. Returns VOTESIM_FAILED if it has new failures. */
static int publish(struct votesim *sim)
{
	const struct run_result *result = session_result(sim->session);
	/* Being stuck counts among the failures only at the end. */
	const uint32_t failures = result->failures - (sim->is_finished && result->stuck);
	const bool is_new = failures > sim->failures_reported || (result->stuck && !sim->is_stuck_reported);
	char *rejected = session_take_error(sim->session);

	connections_update(sim);
	session_take_outputs(sim->session, ignore_output, NULL); /* no handle is open for them */
	waiting_update(sim);
	if (rejected) {
		simulation_error(sim, "FAILED %s", rejected);
		simulation_fail(sim);
	}
	if (is_new) {
		char *text = format_verdicts(sim->session, SELECT_FAILURES, sim->failures_reported);

		simulation_error(sim, "%s", *text ? text : "FAILED; too many failures to list");
		free(text);
		sim->has_failed = true;
	}
	sim->failures_reported = failures;
	sim->is_stuck_reported = result->stuck != NULL;
	if (!rejected)
		return is_new ? VOTESIM_FAILED : VOTESIM_OK;
	free(rejected);
	return VOTESIM_FAILED;
}

static int conclude(struct votesim *sim, bool is_valid, const char *error)
{
	const int status = publish(sim); /* scheduled steps may have run before one was rejected */

	if (is_valid)
		return status;
	simulation_error(sim, "%s", error);
	if (strncmp(error, TOO_LONG_TO_SAVE, strlen(TOO_LONG_TO_SAVE)) == 0)
		simulation_fail(sim);
	return reject(sim);
}

static int run(struct votesim *sim, const char *steps, enum session_until until)
{
	char error[OPEN_ERROR_MAX];

	return conclude(sim, session_run(sim->session, steps ? steps : "", until, error), error);
}

bool simulation_call(struct votesim *sim, const char *step)
{
	char error[OPEN_ERROR_MAX];
	const bool is_valid = conclude(sim, session_call(sim->session, step, error), error) != VOTESIM_INVALID;

	/* The code under test would take the CS_ERR_LIBRARY that follows for the death of its daemon. */
	if (!is_valid && !sim->is_finished)
		simulation_fail(sim);
	return is_valid;
}

bool simulation_wait(struct votesim *sim, uint64_t deadline_ns, bool (*done)(void *ctx), void *ctx)
{
	const bool is_done = session_wait(sim->session, deadline_ns, done, ctx);

	(void)publish(sim);
	return is_done;
}

bool simulation_sleep(struct votesim *sim, uint64_t until_ns, bool (*done)(void *ctx), void *ctx)
{
	const bool is_done = session_sleep(sim->session, until_ns, done, ctx);

	(void)publish(sim);
	return is_done;
}

/* ---- opening and closing ---- */

static void select_node(struct votesim *sim, uint32_t nodeid)
{
	selection_set((struct node_selection){sim, nodeid});
	waiting_follow(sim);
}

static void destroy(struct votesim *sim)
{
	connections_detach(sim);
	waiting_detach(sim);
	selection_detach(sim);
	if (sim->session)
		session_close(sim->session);
	free(sim->call.entries);
	free(sim->misuse);
	free(sim->error);
	free(sim->returned);
	free(sim);
}

static bool choose_core(const char *choice, struct real_core_build **core, char error[OPEN_ERROR_MAX])
{
	const char *given = choice ? choice : getenv("VOTESIM_REAL_CORE");
	char reason[CORE_ERROR_MAX];

	*core = NULL;
	if (!given || !*given || strcmp(given, "0") == 0)
		return true;
	*core = core_load(strcmp(given, "1") == 0 ? NULL : given, reason);
	if (!*core)
		(void)snprintf(error, OPEN_ERROR_MAX, "%s: %.*s", choice ? "real core" : "VOTESIM_REAL_CORE",
			       (int)OPEN_ERROR_MAX - 32, reason);
	return *core != NULL;
}

struct votesim *votesim_open_core(const char *scenario, unsigned int flags, const char *real_core)
{
	struct real_core_build *core;
	struct votesim *sim = allocate(1, sizeof *sim);
	char error[OPEN_ERROR_MAX], *steps = NULL;

	library_lock();
	thread_error[0] = '\0';
	sim->flags = flags;
	sim->owner = pthread_self();
	if (choose_core(real_core, &core, error))
		sim->session = session_open(scenario ? scenario : "", core,
					    (struct observer){.ctx = sim, .observe = clients_observe}, &steps, error);
	if (!sim->session)
		set_thread_error(error, flags);
	else if (steps && run(sim, steps, UNTIL_SETTLED) == VOTESIM_INVALID)
		set_thread_error(sim->error, VOTESIM_QUIET);
	if (thread_error[0]) {
		destroy(sim);
		sim = NULL;
	} else {
		select_node(sim, session_scenario(sim->session)->nodes[0].nodeid);
	}
	library_unlock();
	free(steps);
	return sim;
}

struct votesim *votesim_open_flags(const char *scenario, unsigned int flags)
{
	return votesim_open_core(scenario, flags, NULL);
}

struct votesim *votesim_open(const char *scenario)
{
	return votesim_open_flags(scenario, 0);
}

/* Locks, unless the caller passes on the NULL of a failed votesim_open(). */
static bool enter(const struct votesim *sim)
{
	if (sim)
		library_lock();
	return sim != NULL;
}

static const char *leave_with(struct votesim *sim, char *text)
{
	free(sim->returned);
	sim->returned = text;
	library_unlock();
	return text;
}

static char *final_failures(struct votesim *sim)
{
	return format_final_failures(sim->session, session_scenario(sim->session)->strict);
}

/* Unlike a misuse, these failures end when a session resumes: a later step may still expect the hazard. */
static void report_warnings(struct votesim *sim)
{
	const struct run_result *result = session_result(sim->session);
	char *text;

	if (sim->has_failed || !(result->warnings || result->hazards))
		return;
	text = final_failures(sim);
	sim->has_failed = *text != '\0';
	if (!sim->has_failed && !(sim->flags & VOTESIM_QUIET)) {
		free(text);
		text = format_verdicts(sim->session, SELECT_WARNINGS, 0);
	}
	if (*text)
		simulation_error(sim, "%s", text);
	free(text);
}

static int finish(struct votesim *sim, bool may_resume)
{
	if (!sim->is_finished) {
		session_finish(sim->session, may_resume);
		sim->is_finished = true;
		(void)publish(sim);
		report_warnings(sim);
	}
	if (!sim->has_failed)
		return VOTESIM_OK;
	free(sim->error);
	sim->error = session_result(sim->session)->failures ? format_verdicts(sim->session, SELECT_FAILURES, 0)
		     : sim->misuse                          ? text_copy(sim->misuse)
							    : final_failures(sim);
	return VOTESIM_FAILED;
}

static int save_if_wanted(struct votesim *sim, int status)
{
	const char *directory = getenv("VOTESIM_SAVE"), *problem;
	const char *text = open_scenario_text(session_source(sim->session));

	if (!directory || !*directory)
		return status;
	if (!text) {
		(void)fail_too_long(sim, "VOTESIM_SAVE", "it cannot be saved");
		return VOTESIM_FAILED;
	}
	problem = session_file_save_in(text, directory);
	if (!problem)
		return status;
	simulation_error(sim, "VOTESIM_SAVE: cannot save the session in %s: %s", directory, problem);
	return status == VOTESIM_OK ? VOTESIM_INVALID : status;
}

int votesim_finish(struct votesim *sim)
{
	return enter(sim) ? library_unlock_with(finish(sim, true)) : VOTESIM_INVALID;
}

int votesim_close(struct votesim *sim)
{
	int status;

	if (!enter(sim))
		return VOTESIM_INVALID;
	status = save_if_wanted(sim, finish(sim, false));
	set_thread_error(status ? sim->error : "", VOTESIM_QUIET);
	destroy(sim);
	return library_unlock_with(status);
}

void votesim_discard(struct votesim *sim)
{
	if (!enter(sim))
		return;
	destroy(sim);
	library_unlock();
}

/* ---- steps ---- */

int votesim_step(struct votesim *sim, const char *step)
{
	int status;

	if (!enter(sim))
		return VOTESIM_INVALID;
	waiting_yield(sim);
	status = run(sim, step, UNTIL_SETTLED);
	waiting_yield(sim);
	return library_unlock_with(status);
}

int votesim_stepf(struct votesim *sim, const char *format, ...)
{
	va_list arguments;
	char *step;
	int status;

	if (!format)
		return votesim_step(sim, NULL);
	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&step, format, arguments) >= 0);
	va_end(arguments);
	status = votesim_step(sim, step);
	free(step);
	return status;
}

int votesim_begin(struct votesim *sim, const char *step)
{
	char error[OPEN_ERROR_MAX];

	if (!enter(sim))
		return VOTESIM_INVALID;
	waiting_yield(sim);
	if (sim->flags & VOTESIM_NO_SCHEDULE)
		return library_unlock_with(run(sim, step, UNTIL_BEGUN));
	return library_unlock_with(conclude(sim, session_begin(sim->session, step ? step : "", error), error));
}

struct callback_watch {
	struct votesim *sim;
	uint64_t trace_size;
};

static bool has_news(void *ctx)
{
	const struct callback_watch *watch = ctx;

	return session_trace_size(session_trace(watch->sim->session)) != watch->trace_size ||
	       connections_have_changed(watch->sim);
}

int votesim_advance(struct votesim *sim, uint64_t duration_ns)
{
	struct callback_watch watch = {.sim = sim};

	if (!enter(sim))
		return VOTESIM_INVALID;
	if (sim->is_finished || duration_ns > DURATION_MAX_NS) {
		simulation_error(sim,
				 sim->is_finished ? "the run has ended" : "votesim_advance(): the limit is 365 days");
		return library_unlock_with(reject(sim));
	}
	watch.trace_size = session_trace_size(session_trace(sim->session));
	(void)session_sleep(sim->session, session_now_ns(sim->session) + duration_ns, has_news, &watch);
	return library_unlock_with(publish(sim));
}

/* ---- nodes ---- */

static int node_index(struct votesim *sim, uint32_t nodeid)
{
	const int node = scenario_node_index(session_scenario(sim->session), nodeid);

	if (node < 0)
		simulation_error(sim, "the cluster has no node with id %u", nodeid);
	return node;
}

int votesim_on_node(struct votesim *sim, uint32_t nodeid)
{
	if (!enter(sim))
		return VOTESIM_INVALID;
	if (node_index(sim, nodeid) < 0)
		return library_unlock_with(reject(sim));
	select_node(sim, nodeid);
	return library_unlock_with(VOTESIM_OK);
}

int votesim_thread_on_node(struct votesim *sim, uint32_t nodeid)
{
	if (!enter(sim))
		return VOTESIM_INVALID;
	if (node_index(sim, nodeid) < 0)
		return library_unlock_with(reject(sim));
	selection_bind_thread((struct node_selection){sim, nodeid});
	return library_unlock_with(VOTESIM_OK);
}

struct votesim *simulation_selected(uint32_t *nodeid)
{
	const struct node_selection selected = selection_get();

	if (!selected.sim)
		set_thread_error("there is no cluster to connect to: call votesim_open() or votesim_on_node() first",
				 0);
	*nodeid = selected.nodeid;
	return selected.sim;
}

int votesim_quorate(struct votesim *sim, uint32_t nodeid)
{
	struct vq_info info;
	int node;

	if (!enter(sim))
		return -1;
	node = node_index(sim, nodeid);
	if (node < 0)
		(void)reject(sim);
	return library_unlock_with(
		node < 0 ? -1
			 : session_peek_info(session_world(sim->session), (uint32_t)node, 0, &info) &&
				   info.flags & VQ_INFO_QUORATE);
}

const char *votesim_nodes(struct votesim *sim)
{
	struct json json = {0};
	struct text_stream stream;

	if (!enter(sim))
		return "[]";
	json.to = text_open(&stream);
	session_write_nodes(&json, NULL, session_scenario(sim->session), session_world(sim->session));
	return leave_with(sim, text_close(&stream));
}

uint64_t votesim_now_ns(struct votesim *sim)
{
	uint64_t now_ns;

	if (!enter(sim))
		return 0;
	now_ns = session_now_ns(sim->session);
	library_unlock();
	return now_ns;
}

/* ---- text ---- */

const char *votesim_error(struct votesim *sim)
{
	if (!enter(sim))
		return thread_error;
	return leave_with(sim, text_copy(sim->error ? sim->error : ""));
}

const char *votesim_notes(struct votesim *sim)
{
	char *verdicts, *notes;

	if (!enter(sim))
		return "";
	verdicts = format_verdicts(sim->session, SELECT_OTHER_THAN_FAILURES, 0);
	if (!sim->warning)
		return leave_with(sim, verdicts);
	notes = text_format("%s%swarning: %s", verdicts, *verdicts ? "\n" : "", sim->warning);
	free(verdicts);
	return leave_with(sim, notes);
}

const char *votesim_scenario(struct votesim *sim)
{
	const char *text;

	if (!enter(sim))
		return "";
	text = open_scenario_text(session_source(sim->session));
	if (!text)
		(void)fail_too_long(sim, "votesim_scenario()", "its text was not kept");
	return leave_with(sim, text_copy(text ? text : ""));
}

int votesim_save(struct votesim *sim, const char *path)
{
	const char *text, *problem;

	if (!enter(sim))
		return VOTESIM_INVALID;
	if (!path)
		return library_unlock_with(reject_null(sim, __func__));
	text = open_scenario_text(session_source(sim->session));
	if (!text)
		return library_unlock_with(fail_too_long(sim, "votesim_save()", "it cannot be saved"));
	problem = session_file_save(text, path);
	if (!problem)
		return library_unlock_with(VOTESIM_OK);
	simulation_error(sim, "%s: %s", path, problem);
	return library_unlock_with(reject(sim));
}

int votesim_save_text(const char *scenario, const char *path)
{
	const char *problem = "votesim_save_text(): an argument is NULL";
	int error = EINVAL;

	library_lock();
	if (scenario && path) {
		problem = session_file_save(scenario, path);
		error = errno;
	}
	set_thread_error(problem ? problem : "", VOTESIM_QUIET);
	library_unlock();
	errno = error;
	return problem ? VOTESIM_INVALID : VOTESIM_OK;
}

const char *votesim_trace(struct votesim *sim, size_t *size)
{
	const char *trace = "";

	if (size)
		*size = 0;
	if (!enter(sim))
		return trace;
	if (size)
		trace = session_trace_text(session_trace(sim->session), 0, size);
	else
		(void)reject_null(sim, __func__);
	if (!trace)
		(void)fail_too_long(sim, "votesim_trace()", "its trace was not kept");
	library_unlock();
	return trace ? trace : "";
}
