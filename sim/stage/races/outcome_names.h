/*
 * An outcome is a set of answers to the races of a scenario, or the other order of its boot. Its name selects it on a command
 * line, as in --only 'cut [outcome outage.0=1,ping.2=1]'. An answer without a number, as in `ping=2`, is for all questions
 * of its kind. The outcome in which each race has its first answer is `default`.
 */
#ifndef SIM_STAGE_RACES_OUTCOME_NAMES_H
#define SIM_STAGE_RACES_OUTCOME_NAMES_H

#include "sim/base/arena.h"
#include "sim/stage/races/rerun.h"

/* The scenario's own choices, without its answers to races. Those do not bind real daemons. */
struct mark_list outcome_default_marks(const struct scenario *scenario);
/* Is this kind of choice asked only in races? Some others, such as CHOOSE_JOIN, are a race in some places. */
bool choice_is_of_race(uint32_t kind);

/* Of an outcome of races. The name leaves out the marks of outcome_default_marks(). The caller frees it. */
char *outcome_name(const struct scenario *scenario, struct mark_list marks);
const char *outcome_name_of_boot(enum boot_order order);
/* The argument of --only that selects the outcome of this run; `name` may be NULL. The caller frees it. */
char *outcome_pattern(const char *run, const char *name);

/* Returns the pattern without its outcome. `name` is NULL if it has no valid one. Both texts may be in the arena. */
const char *outcome_split(const char *pattern, struct arena *arena, const char **name);
/* Makes the scenario run this outcome, and no other. The name must be valid, and last as long as the arena. */
void outcome_select(struct scenario *scenario, const char *name, struct arena *arena);

#endif
