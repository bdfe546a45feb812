/*
 * Makes a scenario with real daemons smaller: steps, and what the others expect, are left out for as long as the same rule
 * is broken, or the same expectation missed. Each try is a run of the real daemons.
 */
#ifndef SIM_SEARCH_SHRINK_SHRINK_REAL_H
#define SIM_SEARCH_SHRINK_SHRINK_REAL_H

#include "sim/stage/run.h"

struct shrunk_real {
	struct scenario scenario; /* its steps are owned; all else is the whole one's */
	struct verdict verdict;   /* what both show first */
	uint32_t tests;
	char *error; /* why the scenario as given did not start, or did not end; owned; NULL: none */
};

/* rule: UINT32_MAX: any. options->stop ends it early. False: the scenario breaks none, or has an error. To be freed
 * in either case. */
bool shrink_real(const struct scenario *scenario, const struct run_options *options, uint32_t rule,
		 struct shrunk_real *shrunk);
void shrunk_real_free(struct shrunk_real *shrunk);

#endif
