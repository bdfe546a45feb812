/*
 * The natural input of a search has a property and no faults, so its written steps never test that property. That is
 * no failure if the search's own faults do.
 */
#ifndef SIM_SEARCH_SWARM_UNTESTED_CLAIMS_H
#define SIM_SEARCH_SWARM_UNTESTED_CLAIMS_H

#include "sim/search/swarm/inject.h"

/* Accepts each `cannot-fail` of the run without faults whose claim is tested by one of a few runs with faults. */
void untested_claims_try(const struct inject_target *target, struct run_result *baseline);

#endif
