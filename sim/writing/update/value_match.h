/* Compares the values that a file has and that runs show. */
#ifndef SIM_WRITING_UPDATE_VALUE_MATCH_H
#define SIM_WRITING_UPDATE_VALUE_MATCH_H

#include "sim/scenario/value_tree.h"

#define VALUE_UNPAIRED UINT32_MAX

/* Is all that `claim` says true of `value`? Either may be NULL. */
bool value_matches(const struct value_tree *claim, const struct value_tree *value);
/* Makes unknown, for the reason `why`, what `other` does not share. */
void value_intersect(struct value_tree *value, const struct value_tree *other, const char *why);
/* Makes unknown only what is unknown in `other` for this reason. */
void value_mask(struct value_tree *value, const struct value_tree *other, const char *why);
/* Pairs the items of two lists in order, so that most agree. Returns an index into `list` for each item of `claims`,
 * which the caller frees. */
uint32_t *value_align(const struct value_tree *claims, const struct value_tree *list);

#endif
