/* An exploration begins with a started cluster. A build of corosync can be faulty before that. */
#ifndef SIM_SEARCH_EXPLORE_START_DEFECTS_H
#define SIM_SEARCH_EXPLORE_START_DEFECTS_H

#include "sim/search/explore/explore.h"

/*
 * Starts all nodes. If their core aborts or differs from the reference model, `exploration` gets each violation as a
 * finding without events; free it in any case. False: for that reason a node is down or none is quorate, so a search
 * from there would check nothing.
 */
bool start_defects_find(const struct scenario *scenario, struct exploration *exploration);

#endif
