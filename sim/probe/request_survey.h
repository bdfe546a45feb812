/* What a run without faults shows of --request and --state: which claims the program makes, or why it cannot be checked. */
#ifndef SIM_PROBE_REQUEST_SURVEY_H
#define SIM_PROBE_REQUEST_SURVEY_H

#include "sim/probe/cluster_survey.h"

/* Drops the claims that the run has violated. True: it must be repeated with the remaining ones. */
bool request_survey_weaken(const struct run_result *result, struct cluster_cast *cast);
/* NULL: the commands work. The caller frees it. */
char *request_survey_obstacle(const struct run_result *result);

#endif
