/*
 * Shrinks a scenario with real daemons or programs. Steps and expectations are removed as long as the same rule is violated,
 * or the same expectation fails. Each attempt runs the real programs.
 */
#ifndef SIM_SEARCH_SHRINK_SHRINK_REAL_H
#define SIM_SEARCH_SHRINK_SHRINK_REAL_H

#include "sim/stage/run.h"

struct shrunk_real {
	struct scenario scenario; /* owns its steps, and shares all else with the original */
	uint32_t runs;
	char *error; /* why the original did not start or did not finish; owned; NULL: it did both */
};

/* Preserves the first failure of `rule`, or of any rule if that is UINT32_MAX. options->stop ends it early. False: the
 * scenario has no such failure, or has an error. Free `shrunk` in either case. */
bool shrink_real(const struct scenario *scenario, const struct run_options *options, uint32_t rule,
		 struct shrunk_real *shrunk);
void shrunk_real_free(struct shrunk_real *shrunk);

#endif
