/* Runs the interleaving that `explain` has found once more, with the checker. The search itself checks nothing. */
#ifndef SIM_REPLAY_EXPLAIN_EXPLAINED_RUN_H
#define SIM_REPLAY_EXPLAIN_EXPLAINED_RUN_H

#include "sim/replay/explain/explain.h"
#include "sim/stage/run.h"

/* The explanation must have been found. `stop` may be NULL. Free the result with run_result_free(). */
void explained_run_check(const struct scenario *scenario, const struct recording *recording,
			 const struct explanation *explanation, const atomic_int *stop, struct run_result *result);

#endif
