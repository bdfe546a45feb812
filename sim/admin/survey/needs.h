/*
 * Which settings a defect takes: the same failures, in the same cluster without one of them,
 * do not lead there.
 */
#ifndef SIM_ADMIN_SURVEY_NEEDS_H
#define SIM_ADMIN_SURVEY_NEEDS_H

#include "sim/admin/survey/ways.h"

/* service: as ways_find() had it. Sets needs of each way that is a defect. */
void needs_find(struct ways *ways, const struct scenario *scenario, const struct probe_service *service);
/* "auto_tie_breaker: 1 (line 9)", "one of ... or ...": what all defects of a rule take; "": nobody knows. To be freed. */
char *needs_says(const struct ways *ways, const struct scenario *scenario, uint32_t rule);
/* The name of bit `number`; NULL: there are no more. */
const char *need_name(uint32_t number);

#endif
