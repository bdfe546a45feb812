/*
 * A run that is driven step by step, by a test instead of a file. It is always equivalent to the scenario of its steps so far:
 * running its text gives the same trace.
 */
#ifndef SIM_STAGE_SESSION_API_SESSION_H
#define SIM_STAGE_SESSION_API_SESSION_H

#include "sim/scenario/session/open_scenario.h"
#include "sim/stage/run.h"
#include "sim/stage/session/session_trace.h"

struct api_session;

enum session_until {
	UNTIL_SETTLED, /* the last step ends once the cluster has settled, and its expectations are checked */
	UNTIL_BEGUN,   /* the last step stays in progress; the next one decides when it ends, as in a file */
};

/* `observer` sees each event once. For `text` and *steps, see open_scenario_new(); `core` is as in stage_plan. NULL on error. */
struct api_session *session_open(const char *text, struct real_core_build *core, struct observer observer,
				 char **steps, char error[OPEN_ERROR_MAX]);
void session_close(struct api_session *session);

/*
 * Runs what is scheduled, then one step or a list of steps. A step with `during` is treated as a library
 * call instead. False: the steps were rejected, and nothing has changed.
 */
bool session_run(struct api_session *session, const char *steps, enum session_until until,
		 char error[OPEN_ERROR_MAX]);
/* Starts those of the steps that are due, and schedules the others. */
bool session_begin(struct api_session *session, const char *steps, char error[OPEN_ERROR_MAX]);
/* Runs the step of a library call now, even in the middle of a change. */
bool session_call(struct api_session *session, const char *step, char error[OPEN_ERROR_MAX]);
/* Runs events and scheduled steps until done() holds. False if none is left before the deadline. */
bool session_wait(struct api_session *session, uint64_t deadline_ns, bool (*done)(void *ctx), void *ctx);
/* The same, but the clock then runs on until that time. */
bool session_sleep(struct api_session *session, uint64_t until_ns, bool (*done)(void *ctx), void *ctx);
/* Why a scheduled step, or the one in which time passes, was rejected; or NULL. The caller frees it. */
char *session_take_error(struct api_session *session);
/* Passes on what the services have sent to the connections of `ipc` steps since the last call. */
void session_take_outputs(struct api_session *session, void (*take)(void *ctx, const struct outgoing *output),
			  void *ctx);
/* The test has seen the error of this step's call, so it needs no warning. The step counts as in session_step_count(). */
void session_accept_error(struct api_session *session, uint64_t step, int error);
/* Runs what is scheduled, and ends the run with its final checks. No step can follow. */
void session_finish(struct api_session *session, bool may_resume);
/* Undoes those checks, if that was allowed. */
void session_resume(struct api_session *session);
/* For tests: forgets old steps more often than usual. */
void session_tidy_every(struct api_session *session, uint32_t steps);

uint64_t session_now_ns(const struct api_session *session);
/* Is the last step still in progress? */
bool session_in_step(const struct api_session *session);
/* Including those that session_scenario() has forgotten. */
uint64_t session_step_count(const struct api_session *session);
const struct scenario *session_scenario(const struct api_session *session);
struct real_core_build *session_core(const struct api_session *session);
/* NULL before the first step, and after session_finish(). */
const struct world *session_world(const struct api_session *session);
/* The verdicts so far, and `stuck`; the rest only after session_finish(). */
const struct run_result *session_result(const struct api_session *session);
/* It is dropped when the text of the scenario is, unless the caller releases it piece by piece. */
const struct session_trace *session_trace(const struct api_session *session);
void session_release_trace(struct api_session *session, uint64_t end);
struct open_scenario *session_source(struct api_session *session);

#endif
