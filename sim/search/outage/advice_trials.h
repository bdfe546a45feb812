/* Advice is tried before it is given: the story of a finding is played with it in place. */
#ifndef SIM_SEARCH_OUTAGE_ADVICE_TRIALS_H
#define SIM_SEARCH_OUTAGE_ADVICE_TRIALS_H

#include "sim/search/outage/outage_analysis.h"

/* plan: as the outcome was played. Findings then have the first advice that helps, and say so; what does not help is
 * passed over. */
void advise_try(const struct outage_plan *plan, struct tell *tell);

#endif
