/* What a search makes of the result of a run with real programs. */
#ifndef SIM_SEARCH_FINDINGS_RUN_FINDINGS_H
#define SIM_SEARCH_FINDINGS_RUN_FINDINGS_H

#include "sim/search/findings/search_finding.h"
#include "sim/stage/run.h"

/*
 * The first failure of a run; later ones mostly follow from it. But a known defect must not hide a new one, so it is
 * followed by the first failure that is not a known defect.
 */
struct run_findings {
	uint32_t count;
	struct search_finding list[2];
};

/* A client of quorum alone relies on a supervisor, so a search that kills an instance for long has found nothing. */
bool verdict_blames_search(const struct verdict *verdict);
/* Ignores the finding if an earlier one hides it. */
void run_findings_add(struct run_findings *findings, const struct search_finding *finding);
/* Adds the run's failures in their order, and then that it did not finish. */
void run_findings_collect(struct run_findings *findings, const struct run_result *result);
/* Does the run have this finding, even behind others? Then *found is how it shows there. */
bool run_shows_finding(const struct run_result *result, const struct search_finding *wanted,
		       struct search_finding *found);

#endif
