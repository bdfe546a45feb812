/* Translates a step in the words of another tool, by its verb and by the keys that stand with that. */
#ifndef SIM_SCENARIO_STEP_HINTS_H
#define SIM_SCENARIO_STEP_HINTS_H

#include "sim/scenario/read/hints/key_hints.h"

/* For an unknown key of a step, if its meaning is certain. */
struct key_hint step_hint(const struct unknown *unknown);
/* If nothing else explains the key: by its arguments, by `near` (its spelling; may be NULL), or by a part of it. */
struct key_hint verb_guess(const struct unknown *unknown, const char *near);
/* For a known key of a step: no hint, unless it is a verb with the arguments of another. */
struct key_hint misused_verb_hint(const struct unknown *unknown);
/* The verb for a synonym that is not accepted: "crash" for "poweroff". NULL if there is none. */
const char *meant_verb(const char *text);
/* A typical value of a verb or its alias, or NULL. */
const char *example_value(const char *verb);

#endif
