/*
 * A session with real programs or real daemons, which stand still between its steps. Like that of api_session.h, it is
 * always equivalent to the scenario of its steps so far. It lasts as long as its process.
 */
#ifndef SIM_STAGE_SESSION_LIVE_SESSION_H
#define SIM_STAGE_SESSION_LIVE_SESSION_H

#include "sim/stage/session/api_session.h"

/* What runs the programs. The functions get outside.ctx. */
struct session_programs {
	struct outside outside;
	struct observer observer;
	/* What the scenario's new steps need that the running machines lack; NULL: nothing. */
	const char *(*find_lack)(void *ctx, const struct scenario *scenario);
	/* This scenario and this world drive the programs from now on. */
	void (*follow)(void *ctx, const struct scenario *scenario, struct world_view view);
};

struct live_session_plan {
	struct open_scenario *source; /* OPEN_LIVE, without steps */
	struct session_programs programs;
	struct observer observer; /* sees each event once */
	/* Chooses the daemons of a scenario that has just been parsed. False: it cannot run. Gets observer.ctx. */
	bool (*admit)(void *ctx, struct scenario *scenario, char error[OPEN_ERROR_MAX]);
	struct run_options final_options; /* `strict` and the watchers, for the final checks */
};

/* New programs could run the rejected steps, if they ran the earlier ones again. */
struct session_restart {
	char *scenario; /* with those steps; owned; NULL: the steps are invalid */
	enum session_until until;
};

enum test_run {
	TEST_ONLY_ONCE,      /* The other outcomes of its races stay unchecked. */
	TEST_TO_BE_REPEATED, /* The result of a check lists them, and the test will run again in each. */
	TEST_IN_OUTCOME,     /* This is such a run. */
};

struct live_session;

struct live_session *live_session_open(const struct live_session_plan *plan);
/* Runs one step or a list of steps. False: they were rejected, and nothing has changed. */
bool live_session_run(struct live_session *session, const char *steps, enum session_until until,
		      struct session_restart *restart, char error[OPEN_ERROR_MAX]);
/* Lets exactly this time pass, while the last step goes on. To stop at a callback or a reply costs a replay. */
bool live_session_advance(struct live_session *session, uint64_t duration_ns, bool stops_at_client_event,
			  char error[OPEN_ERROR_MAX]);
/*
 * Ends the last step, and runs the final checks. If it stops the programs, no step can follow; otherwise they notice
 * nothing. The result is valid until the next step or check. NULL on error.
 */
const struct run_result *live_session_check(struct live_session *session, bool stops_programs, enum test_run test_run,
					    char error[OPEN_ERROR_MAX]);

/* The verdicts, the accounts and `stuck`, as of the last step. */
const struct run_result *live_session_result(const struct live_session *session);
/* As of the last step; NULL before the first. */
const struct world *live_session_world(const struct live_session *session);
/* Only the callbacks and replies of the steps' own clients. */
const struct session_trace *live_session_trace(const struct live_session *session);

#endif
