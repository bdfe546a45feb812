/*
 * The `why` of a failure whose program has missed a change of quorum or membership. It follows from the program's own
 * calls, with or without `client_rules`, and names the one that is to blame.
 */
#ifndef SIM_STAGE_FINDINGS_TRACKING_ADVICE_H
#define SIM_STAGE_FINDINGS_TRACKING_ADVICE_H

#include "sim/stage/run.h"

struct tracking_log;

/* NULL if the scenario has no programs. The functions below accept that. */
struct tracking_log *tracking_log_new(const struct scenario *scenario);
void tracking_log_free(struct tracking_log *log);
/* Takes every observation of a run, before the checker does. */
void tracking_log_observe(struct tracking_log *log, const struct judge *judge, const struct observation *seen);
/* Replaces general advice in a new verdict, if its program's calls explain more. */
void tracking_advise(const struct tracking_log *log, const struct judge *judge, const struct run_result *result,
		     struct verdict *verdict);
/* Is this event of a program the call of a function that such advice names? */
bool tracking_advice_names(const struct scenario *scenario, const struct verdict *verdict,
			   const struct account_event *event);

#endif
