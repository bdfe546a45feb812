/* What a run without faults, and one with a reboot of all nodes, show of --request and --state. */
#ifndef SIM_PROBE_REQUEST_SURVEY_H
#define SIM_PROBE_REQUEST_SURVEY_H

#include "sim/probe/cluster_survey.h"

#define NO_DISKS_TEXT \
	"the disks of the nodes need namespaces and system call interception, as votesim doctor explains"

/*
 * Switches a check off if the run shows a design to which it does not apply. Any other violation stays a finding.
 * True: the cast has changed, so the run must be repeated.
 */
bool request_survey_weaken(const struct run_result *result, enum cluster_size size, struct cluster_cast *cast);
/* Why the commands cannot test the program; NULL: they can. The caller frees it. */
char *request_survey_obstacle(const struct run_result *result, const struct cluster_cast *cast);
/* The value of `copies`; 0: words differ in it, or there are none. */
uint32_t request_survey_copies(const struct run_result *result);
/* These return false if the run must be repeated. The first sets an obstacle if a digest does not depend on the words. */
bool request_survey_conclude_digest(const struct run_result *result, struct cluster_survey *survey);
/* After a reboot of all nodes: lowers `keeps` if the daemon has forgotten by design, or sets an obstacle to --durable. */
bool request_survey_conclude_reboot(const struct run_result *result, struct cluster_survey *survey);

#endif
