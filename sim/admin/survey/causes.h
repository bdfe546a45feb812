/*
 * What brings a breach, told as the settings of this very file, with their lines.
 * Texts are the caller's to free().
 */
#ifndef SIM_ADMIN_SURVEY_CAUSES_H
#define SIM_ADMIN_SURVEY_CAUSES_H

#include "sim/judge/rules.h"
#include "sim/scenario/scenario.h"

#define HAZARD_MAX (HAZARD_COUNT - 1)

/* "expected_votes: 1 (line 17)"; without what is not known */
char *cause_setting(const struct scenario *scenario, const char *key);
/* A text in which "@two_node" and the like stand for settings. */
char *cause_expand(const struct scenario *scenario, const char *text);

/* Of hazard 1 .. HAZARD_MAX, and 0, the only one that has no number: what brings it, in a few words; the same in
 * sentences, with who says so. */
char *hazard_brief(const struct scenario *scenario, uint32_t hazard);
char *hazard_says(const struct scenario *scenario, uint32_t hazard);

#endif
