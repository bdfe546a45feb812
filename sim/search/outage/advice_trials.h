/* Advice is verified before it is given: the finding's fault sequence is run again with the advice applied. */
#ifndef SIM_SEARCH_OUTAGE_ADVICE_TRIALS_H
#define SIM_SEARCH_OUTAGE_ADVICE_TRIALS_H

#include "sim/search/outage/outage_analysis.h"

/*
 * Selects for each finding the first advice that is not shown to fail. `plan` is the one that produced the outcome.
 */
void advice_verify(const struct outage_plan *plan, struct outage_analysis *analysis);

#endif
