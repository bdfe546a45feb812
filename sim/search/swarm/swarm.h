/*
 * Random search: very many drawn scenarios under the judge, and what they found, each
 * kind once, with how often it was found and the first run that shows it.
 *
 * What comes of a seed and a range of runs is the same on any machine and with any
 * number of threads.
 */
#ifndef SIM_SEARCH_SWARM_SWARM_H
#define SIM_SEARCH_SWARM_SWARM_H

#include <stdatomic.h>

#include "sim/search/shrink/cause.h"
#include "sim/search/swarm/draw.h"
#include "sim/search/swarm/features.h"
#include "sim/search/swarm/learning.h"
#include "sim/search/swarm/run_ranges.h"

struct swarm_options {
	struct draw_options draw;
	uint64_t seed;
	uint64_t first, count;          /* runs */
	uint32_t jobs;                  /* threads; >= 1 */
	const struct run_name *only;    /* play this one, whatever `first` says; may be NULL */
	const struct learning *learned; /* the runs are some of its next generation; NULL: each is drawn blindly */
	const atomic_int *stop;         /* no new runs are begun when this is no more 0; NULL: never */
	/* Called now and then by one thread at a time; may be NULL. */
	void (*progress)(void *ctx, uint64_t done);
	void *ctx;
};

struct swarm_finding {
	struct search_finding found; /* of its first run */
	uint32_t features;           /* that it needs, one way to it at least */
	uint64_t runs;               /* that show it */
	struct run_name run;         /* the first of these */
};

struct swarm_error { /* a run that could not be executed */
	uint64_t run;
	char reason[256];
};

struct swarm {
	uint64_t identity;              /* of the search: sim/command/swarm_identity.h */
	struct run_ranges wanted, done; /* runs that were asked for, and those that were run and checked */
	uint32_t error_count;
	struct swarm_error *errors; /* owned, by run */
	uint64_t runs;              /* from the first on; fewer than asked for when it was stopped */
	bool starved;               /* because memory ran out */
	struct find_totals totals;  /* exercised: owned */
	enum learning_kind begins;  /* it has the first run of such a search; LEARNING_NONE: it has not */
	struct discoveries
		sightings; /* owned, sorted: what its runs showed that was not known; only where one learns */
	uint32_t finding_count;
	struct swarm_finding *findings; /* owned; defects first, then by kind, rule, hazard, fewest features;
					   * those of a path cut in one direction behind the others */
};

/* A search is swarm_play(), then swarm_conclude(). In between, swarm_add() merges the findings of other processes. */
void swarm_play(const struct swarm_options *options, struct swarm *swarm);
/* Likewise, but generation after generation, each of which learns from those before. before: what the runs before
 * options.first showed. */
void swarm_learn(const struct swarm_options *options, const struct discoveries *before, struct swarm *swarm);
void swarm_add(struct swarm *swarm, const struct swarm_finding *finding);
/* One for each run. */
void swarm_add_error(struct swarm *swarm, const struct swarm_error *error);
void swarm_conclude(const struct swarm_options *options, struct swarm *swarm);
void swarm_free(struct swarm *swarm);

#endif
