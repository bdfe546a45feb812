/*
 * The shrinking loop. A caller supplies a predicate, a budget, and passes that propose smaller candidates:
 * shrink_simulated.c, shrink_real.c and ../swarm/inject.c.
 */
#ifndef SIM_SEARCH_SHRINK_SHRINK_H
#define SIM_SEARCH_SHRINK_SHRINK_H

#include <stdatomic.h>

#include "sim/scenario/scenario.h"

struct shrinker {
	/* Runs a candidate. Does it show the same finding? */
	bool (*still_fails)(void *ctx, const struct scenario *candidate);
	void *ctx; /* also for the passes */
	uint64_t runs, runs_max;
	const atomic_int *stop; /* shrinking ends once it is nonzero; may be NULL */
	uint64_t deadline_ms;   /* the first run sets it */
};

/* Proposes candidates with shrink_try(), and keeps each one that still fails. Returns whether it kept any. */
typedef bool shrink_pass(void *ctx);

enum shrink_rounds {
	SHRINK_ONE_ROUND,     /* each pass once: for runs that are slow */
	SHRINK_UNTIL_MINIMAL, /* until no pass makes progress */
};

/* `passes` ends with NULL. False: the budget ran out first, or shrinking was stopped. */
bool shrink(struct shrinker *shrinker, shrink_pass *const *passes, enum shrink_rounds rounds);
/*
 * The predicate, charged to the budget. False without a run once shrinking is over. If the runs have used too much
 * time, it ends shrinking and says so on standard error.
 */
bool shrink_try(struct shrinker *shrinker, const struct scenario *candidate);
bool shrink_is_over(const struct shrinker *shrinker);
/*
 * Delta debugging (Zeller and Hildebrandt, 2002): tries to remove chunks of a list, first of `chunk` items, then of half
 * as many, down to single items. When `try_without` succeeds it has reduced *length. Returns whether anything was removed.
 */
bool shrink_list(struct shrinker *shrinker, const uint32_t *length, uint32_t chunk,
		 bool (*try_without)(void *ctx, uint32_t first, uint32_t count));

#endif
