/*
 * Reports the wrong keys of a mapping, and follows its own hints. The parser continues with the result, so that one
 * round of messages has all errors of a file. A repaired file is never run.
 */
#ifndef SIM_SCENARIO_KEY_REPAIR_H
#define SIM_SCENARIO_KEY_REPAIR_H

#include "sim/scenario/read/reader.h"

/* The result has only keys of `words`, and their aliases. Sets `*has_lost_key` if a key was left out unexplained. */
const struct tree *repair_keys(struct reader *reader, const struct vocabulary *words, const struct tree *map,
			       bool *has_lost_key);
/* For a value that should be the mapping of `words`. Returns it unchanged, and reports nothing, without a hint. */
const struct tree *repair_mapping(struct reader *reader, const struct vocabulary *words, const struct tree *value);
/* Reports a required key, and returns the value that the message suggests; NULL if it has none. */
const struct tree *repair_missing(struct reader *reader, const struct vocabulary *words, const struct tree *map,
				  const char *key);

#endif
