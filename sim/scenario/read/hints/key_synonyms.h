/* The words of other tools for what the language has. */
#ifndef SIM_SCENARIO_KEY_SYNONYMS_H
#define SIM_SCENARIO_KEY_SYNONYMS_H

#include "sim/scenario/read/hints/key_hints.h"

/* In its texts, $k is the key, $v its value, and $n a node. */
struct key_hint synonym_hint(const struct vocabulary *words, const char *key);
bool is_call_vocabulary(const struct vocabulary *words);

#endif
