/*
 * Shrinks a scenario with real daemons or programs. Steps, expectations, choices, settings and nodes are removed as long as
 * the same rule is violated, or the same expectation fails. Each attempt runs the real programs.
 */
#ifndef SIM_SEARCH_SHRINK_SHRINK_REAL_H
#define SIM_SEARCH_SHRINK_SHRINK_REAL_H

#include "sim/search/findings/search_finding.h"
#include "sim/search/shrink/shrink_edit.h"
#include "sim/stage/run.h"

struct shrunk_real {
	struct scenario scenario; /* may point into the original, and into `stages` */
	struct search_finding finding;
	uint32_t runs;
	char *error;           /* why the original did not start or did not finish; owned; NULL: it did both */
	bool misses_sometimes; /* of a run that does not fail otherwise */
	uint32_t stage_count;
	struct shrink_stage {
		struct draft draft;
		struct scenario_set set;
	} *stages; /* owned: the memory of each candidate that was accepted */
};

/* Preserves the first failure of `rule`, or of any rule if that is UINT32_MAX. options->stop ends it early. False: the
 * scenario has no such failure, or has an error. Free `shrunk` in either case. */
bool shrink_real(const struct scenario *scenario, const struct run_options *options, uint32_t rule,
		 struct shrunk_real *shrunk);
/* The same for a finding that the scenario is known to have, with at most `runs_max` runs. */
void shrink_real_finding(const struct scenario *scenario, const struct run_options *options,
			 const struct search_finding *finding, uint32_t runs_max, struct shrunk_real *shrunk);
void shrunk_real_free(struct shrunk_real *shrunk);

/* Writes a scenario and parses it again, for the same daemons. False: the language cannot express it. */
bool scenario_reparse(const struct scenario *scenario, struct scenario_set *set, char *message, size_t message_size);

#endif
