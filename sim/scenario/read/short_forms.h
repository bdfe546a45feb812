/* Aliases and short forms, rewritten as YAML trees so that the rest of the parser sees one spelling. */
#ifndef SIM_SCENARIO_SHORT_FORMS_H
#define SIM_SCENARIO_SHORT_FORMS_H

#include "sim/scenario/read/reader.h"

/* An unquoted scalar. `text` must outlive it. */
const struct tree *new_scalar(struct reader *reader, struct position at, const char *text);
/* An empty list or mapping, with space for `capacity` items or pairs. */
struct tree *new_collection(struct reader *reader, enum tree_kind kind, struct position at, uint32_t capacity);
void add_pair(struct tree *map, const struct tree *key, const struct tree *value);
/* A copy of `map` in which `key` has this value. */
const struct tree *with_pair(struct reader *reader, const struct tree *map, const char *key,
			     const struct tree *value);

/* Replaces each alias among the keys by the key that it stands for. Anything but a mapping is returned unchanged. */
const struct tree *resolve_aliases(struct reader *reader, const struct vocabulary *words, const struct tree *map);
/* The same for a step, which may also be a bare `heal` or an `isolate`, or have `for` inside its verb. */
const struct tree *resolve_step(struct reader *reader, const struct tree *step);

#endif
