/* Compares the values that a file has and that runs show. */
#ifndef SIM_WRITING_UPDATE_VALUE_MATCH_H
#define SIM_WRITING_UPDATE_VALUE_MATCH_H

#include "sim/scenario/write/value_tree.h"

#define VALUE_UNPAIRED UINT32_MAX

/* Is all that `claim` says true of `value`? Either may be NULL. */
bool value_matches(const struct value_tree *claim, const struct value_tree *value);
static inline bool values_are_equal(const struct value_tree *one, const struct value_tree *other)
{
	return value_matches(one, other) && value_matches(other, one);
}
/* The other sets are flags, which have a number, and the states of nodes. */
static inline bool value_is_node_list(const struct value_tree *value)
{
	return value->kind == VALUE_SET && !value->has_number && !value->is_mapping;
}
/* Makes unknown, for the reason `why`, what `other` does not share. */
void value_intersect(struct value_tree *value, const struct value_tree *other, const char *why);
/* Makes unknown only what is unknown in `other` for this reason. */
void value_mask(struct value_tree *value, const struct value_tree *other, const char *why);
/* Pairs the items of two lists in order, so that most agree. Returns an index into `list` for each item of `claims`,
 * which the caller frees. */
uint32_t *value_align(const struct value_tree *claims, const struct value_tree *list);

#endif
