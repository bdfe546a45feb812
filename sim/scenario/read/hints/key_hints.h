/* What a wrong key probably meant, and how to write it. No hint is better than a wrong one. */
#ifndef SIM_SCENARIO_KEY_HINTS_H
#define SIM_SCENARIO_KEY_HINTS_H

#include "sim/scenario/read/reader.h"

struct unknown { /* a pair of a mapping */
	struct reader *reader;
	const struct vocabulary *words;
	const struct tree *map, *value;
	const char *key;
};

/* With `key`, `yaml` or `pairs`, the parser can follow the hint itself, and find the errors behind this one. */
struct key_hint {
	const char *text;         /* NULL: there is no hint */
	const char *key;          /* the right name for the same value */
	const char *yaml;         /* the pairs that replace this one; "": it is only removed */
	const struct tree *pairs; /* the same as a mapping */
	bool takes_siblings;      /* they also replace the other unknown keys */
};

struct key_hint hint_for_key(const struct unknown *unknown);
struct key_hint rename_hint(struct reader *reader, const char *key);
/* The key or alias that `text` is a misspelling of, or NULL. */
const char *misspelt_key(const struct vocabulary *words, const char *text);
/* The key that `text` is, or is another word for; NULL if there is none. */
const char *key_meant(const struct vocabulary *words, const char *text);
/* Is it a mapping that has only such keys, at least one of which does not name nodes? */
bool fits_vocabulary(const struct vocabulary *words, const struct tree *map);
/* What to write in place of a value that should be the mapping of `words`, or NULL. */
const char *mapping_meant(struct reader *reader, const struct vocabulary *words, const struct tree *value);

/* Is `text` one of the space-separated words? "PowerOff" and "power_off" both match "poweroff". */
bool is_among(const char *text, const char *words);
/* Is it a word such as `not` or `without`? */
bool is_negation(const char *word);
/* The value of the first key that is among them; NULL if there is none, or `map` is no mapping. */
const struct tree *value_among(const struct tree *map, const char *words);
/* In flow style; "..." for a long or an empty one. */
const char *flow(struct reader *reader, const struct tree *value);

#endif
