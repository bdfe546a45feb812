/* The error for an unknown key: what was probably meant, and how to write it. No hint is better than a wrong one. */
#ifndef SIM_SCENARIO_KEY_HINTS_H
#define SIM_SCENARIO_KEY_HINTS_H

#include "sim/scenario/reader.h"

/* `index` is that of the pair in `map`. */
_Noreturn void reject_unknown_key(struct reader *reader, const struct vocabulary *words, const struct tree *map,
				  uint32_t index);
/* `value` is not the mapping that `words` describes. Returns if there is no specific advice. */
void reject_misplaced_value(struct reader *reader, const struct vocabulary *words, const struct tree *value);
/* The verb for a synonym that is not accepted: "crash" for "poweroff". NULL if there is none. */
const char *meant_verb(const char *text);
/* A typical value of a verb or its alias, or NULL. */
const char *example_value(const char *verb);

#endif
