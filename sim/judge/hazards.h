/*
 * What brings a breach that is no defect: the manual admits it, or a setting asks for it.
 */
#ifndef SIM_JUDGE_HAZARDS_H
#define SIM_JUDGE_HAZARDS_H

#include "sim/judge/judge.h"

/* The hazard that explains two quorate components, those of nodes a and b; 0: none does. */
uint32_t hazard_of_split(const struct judge *judge, uint32_t a, uint32_t b);
/* Why two members of one ring disagree; why a tie breaker made a node quorate; why a majority has no quorum. */
uint32_t hazard_of_disagreement(const struct judge *judge, uint32_t a, uint32_t b);
uint32_t hazard_of_tie(const struct judge *judge, uint32_t number);
uint32_t hazard_of_withheld(const struct judge *judge, uint32_t number);
/* Tell a breach as that hazard; 0: as what it is. */
bool hazard_tell(const struct judge *judge, struct verdict *verdict, uint32_t number);

/* All votes that are configured, the device's included, or what expected_votes says when that is more. */
uint64_t votes_configured(const struct judge *judge);

#endif
