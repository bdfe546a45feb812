/* What to write instead of a value that is none of those expected. */
#ifndef SIM_SCENARIO_ADVICE_H
#define SIM_SCENARIO_ADVICE_H

#include "sim/scenario/read/yaml_tree.h"

/* To stand behind "expected WHAT, found ...": ": write [1, 2, 3]"; "" when nothing is sure. */
const char *advice_for(struct reading *reading, const struct tree *tree, const char *what);
/* What is wrong with how a key is written: "a colon is missing behind 'cluster'"; NULL: it is just a word. */
const char *advice_key(struct reading *reading, const char *key);
/* Is it a key of one of the main mappings of the language? */
bool is_common_key(const char *key);
/* "MESSAGE: did you mean 'x'?" or the list of valid words. */
_Noreturn void mistake_word(struct reading *reading, struct position at, const char *what, const char *text,
			    const char *const *words, uint32_t count);
/* Like mistake_word(), but a misspelling is repaired: it returns the index of the word that was meant. */
uint32_t repair_word(struct reading *reading, struct position at, const char *what, const char *text,
		     const char *const *words, uint32_t count);
/* "expected one of a, b"; of many, the first. */
const char *advice_choices(struct reading *reading, const char *const *words, uint32_t count);

#endif
