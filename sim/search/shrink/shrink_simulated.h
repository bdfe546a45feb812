/*
 * Makes a scenario that shows something smaller, until nothing single can be left out
 * of it, nor two nodes: steps, nodes, clients, keys of the configuration, unusual
 * choices, moments.
 *
 * Every accepted form was written as YAML, read again and run, so what is left is a
 * file that shows the same thing by itself.
 */
#ifndef SIM_SEARCH_SHRINK_SHRINK_SIMULATED_H
#define SIM_SEARCH_SHRINK_SHRINK_SIMULATED_H

#include <stdatomic.h>

#include "sim/search/shrink/cause.h"

struct shrunk {
	struct scenario_set set;     /* of one scenario */
	struct search_finding found; /* what it shows, as its run tells it */
	uint64_t tests;              /* forms that were run */
	bool minimal;                /* false: the budget of tests was used up first, or it was stopped */
};

struct shrink_options {
	const char *name;        /* of the scenario that is left */
	const char *description; /* likewise */
	bool person;             /* wrote what was expected, so that its values and its story stay: see cause.h */
	uint64_t tests_max;
	const atomic_int *stop; /* may be NULL; once it is not 0 what is there is small enough */
};

/* `scenario`, run with these choices and seed, shows `target`. False: its run, written
 * as a scenario of its own, does not. */
bool shrink_simulated(const struct scenario *scenario, struct choice choice, uint64_t seed,
		      const struct search_finding *target, const struct shrink_options *options,
		      struct shrunk *shrunk);
void shrunk_free(struct shrunk *shrunk);

#endif
