/* What a run without faults shows of --request and --state. */
#ifndef SIM_PROBE_REQUEST_SURVEY_H
#define SIM_PROBE_REQUEST_SURVEY_H

#include "sim/probe/cluster_survey.h"

/*
 * Switches a check off if the run shows a design to which it does not apply. Any other violation stays a finding.
 * True: the cast has changed, so the run must be repeated.
 */
bool request_survey_weaken(const struct run_result *result, enum cluster_size size, struct cluster_cast *cast);
/* Why the commands cannot test the program; NULL: they can. The caller frees it. */
char *request_survey_obstacle(const struct run_result *result, const struct cluster_cast *cast);

#endif
