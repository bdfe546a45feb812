/*
 * Defects of the real thing that a scenario is there to show: it names the rules
 * that it breaches. Between the reader, which does not know the judge, and the
 * judge, which does not care what a scenario hopes for.
 */
#ifndef SIM_STAGE_FINDINGS_H
#define SIM_STAGE_FINDINGS_H

#include "sim/judge/check.h"

/* Is every rule that the scenarios name one of the judge's? 0, or -1 with
 * "FILE:LINE:COLUMN: what, and what was meant" in message, and where in set->mistake. */
int findings_check(struct scenario_set *set, char *message, size_t message_size);

#endif
