/* Advice is tried before it is given: the story of a finding is played with it in place. */
#ifndef SIM_SEARCH_OUTAGE_ADVISE_H
#define SIM_SEARCH_OUTAGE_ADVISE_H

#include "sim/report/services/tell_services.h"

/* plan: as the outcome was played. Findings then have the first advice that helps, and say so; what does not help is
 * passed over. */
void advise_try(const struct outage_plan *plan, struct tell *tell);

#endif
