/* Whose fault a finding is, in a search of a program with `client_rules`. */
#ifndef SIM_SEARCH_SWARM_CLIENT_FINDINGS_H
#define SIM_SEARCH_SWARM_CLIENT_FINDINGS_H

#include "sim/search/findings/run_findings.h"

/* Does it violate a rule for corosync? */
bool finding_is_of_corosync(const struct search_finding *finding);
/* Does it violate one of `client_rules`? */
bool finding_is_of_client(const struct search_finding *finding);
/*
 * Drops the findings about programs that may follow from a violation by corosync. A crash gets its function as its subject,
 * so that two defects are two findings.
 */
void client_findings_assign(struct run_findings *findings, const struct run_result *result);

#endif
