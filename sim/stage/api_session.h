/*
 * A run that is driven step by step, by a test instead of a file. It is always equivalent to the scenario of its steps so far:
 * running session_text() gives the same trace.
 */
#ifndef SIM_STAGE_API_SESSION_H
#define SIM_STAGE_API_SESSION_H

#include "sim/scenario/open_scenario.h"
#include "sim/stage/run.h"

struct api_session;

enum session_until {
	UNTIL_SETTLED, /* the last step ends once the cluster has settled, and its expectations are checked */
	UNTIL_BEGUN,   /* the last step stays in progress; the next one decides when it ends, as in a file */
};

/* `observer` sees each event once. For `text` and *steps, see open_scenario_new(). NULL on error. */
struct api_session *session_open(const char *text, struct observer observer, char **steps,
				 char error[OPEN_ERROR_MAX]);
void session_close(struct api_session *session);

/* Runs one step or a list of steps. False: they were rejected, and nothing has changed. */
bool session_run(struct api_session *session, const char *steps, enum session_until until,
		 char error[OPEN_ERROR_MAX]);
/* Advances virtual time until done() holds. False if no event is left, or after the deadline. */
bool session_wait(struct api_session *session, uint64_t deadline_ns, bool (*done)(void *ctx), void *ctx);
/* Ends the run, with its final checks. No step can follow. */
void session_finish(struct api_session *session);

uint64_t session_now_ns(const struct api_session *session);
/* Is the last step still in progress? */
bool session_in_step(const struct api_session *session);
const struct scenario *session_scenario(const struct api_session *session);
/* NULL before the first step, and after session_finish(). */
const struct world *session_world(const struct api_session *session);
/* The verdicts so far, and `stuck`; the rest only after session_finish(). */
const struct run_result *session_result(const struct api_session *session);
const char *session_trace(struct api_session *session, size_t *size);
struct open_scenario *session_source(struct api_session *session);

#endif
