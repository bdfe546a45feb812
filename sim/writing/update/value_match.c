#include "sim/writing/update/value_match.h"

#include "sim/base/ensure.h"

#define ALIGNED_PAIRS_MAX (1u << 24)
#define SCORE_OF_MATCH 64u /* more than the fields of any callback */

static bool have_same_key(const struct value_tree *one, const struct value_tree *other)
{
	return one->key && other->key ? strcmp(one->key, other->key) == 0 : one->key == other->key;
}

/* The item of `other` that stands for item `index` of `value`, or NULL. Fields and sets have no order. */
static const struct value_tree *counterpart(const struct value_tree *value, uint32_t index,
					    const struct value_tree *other)
{
	const struct value_tree *item = value->items[index];
	const bool is_ordered = value->kind != VALUE_FIELDS && value->kind != VALUE_SET;

	for (uint32_t i = 0; i < (is_ordered ? 1 : other->count); i++) {
		const struct value_tree *found = other->items[(index + i) % other->count];

		if (found->kind == item->kind && have_same_key(found, item) &&
		    (is_ordered || item->key || found->number == item->number))
			return found;
	}
	return NULL;
}

bool value_matches(const struct value_tree *claim, const struct value_tree *value)
{
	if (!claim || !value || claim->unknown || value->unknown)
		return claim && value && claim->unknown && value->unknown;
	if (strcmp(claim->text, value->text) != 0 || (claim->kind != VALUE_FIELDS && claim->count != value->count))
		return false;
	for (uint32_t i = 0; i < claim->count; i++)
		if (!value_matches(claim->items[i], counterpart(claim, i, value)))
			return false;
	return true;
}

/* 0: they are not versions of one item. */
static uint32_t pair_score(const struct value_tree *claim, const struct value_tree *item)
{
	uint32_t score = claim->key != NULL;

	if (!have_same_key(claim, item))
		return 0;
	if (value_matches(claim, item))
		return SCORE_OF_MATCH;
	for (uint32_t i = 0; claim->key && i < claim->count; i++)
		score += value_matches(claim->items[i], counterpart(claim, i, item));
	return score;
}

/* Only the fields of their callbacks may differ. */
static bool have_same_shape(const struct value_tree *one, const struct value_tree *other)
{
	if (one->kind != VALUE_LIST || one->count != other->count)
		return one->kind == VALUE_FIELDS || value_matches(one, other);
	for (uint32_t i = 0; i < one->count; i++)
		if (!pair_score(one->items[i], other->items[i]))
			return false;
	return true;
}

/* The longest common subsequence, with weights. Of equal choices it takes the latest item, on which the outcomes of
 * a race agree most often. Lists of the same shape, and very long ones, are paired by index. */
uint32_t *value_align(const struct value_tree *claims, const struct value_tree *list)
{
	const size_t width = (size_t)list->count + 1;
	const bool by_index = claims->count * width > ALIGNED_PAIRS_MAX || have_same_shape(claims, list);
	uint32_t *pairs = allocate(claims->count, sizeof *pairs);
	uint32_t *best = allocate(by_index ? 0 : (claims->count + 1) * width, sizeof *best);

	for (size_t i = by_index ? 0 : claims->count; i-- > 0;)
		for (size_t k = list->count; k-- > 0;) {
			uint32_t *at = &best[i * width + k];

			*at = pair_score(claims->items[i], list->items[k]) + at[width + 1];
			*at = *at > at[1] ? *at : at[1];
			*at = *at > at[width] ? *at : at[width];
		}
	for (uint32_t i = 0, k = 0; i < claims->count;) {
		const uint32_t score = k < list->count ? pair_score(claims->items[i], list->items[k]) : 0;
		const uint32_t *at = by_index ? NULL : &best[i * width + k];

		if (at && k < list->count && *at == at[1])
			k++;
		else if (score && (!at || *at == score + at[width + 1]))
			pairs[i++] = k++;
		else
			pairs[i++] = VALUE_UNPAIRED;
	}
	free(best);
	return pairs;
}

static void keep_common_items(struct value_tree *value, const struct value_tree *other, const char *why)
{
	uint32_t *pairs = value_align(value, other), kept = 0;

	for (uint32_t i = 0; i < value->count; i++)
		if (pairs[i] != VALUE_UNPAIRED) {
			value_intersect(value->items[i], other->items[pairs[i]], why);
			value->items[kept++] = value->items[i];
		}
	if (value->count && !kept)
		value->unknown = why;
	value->count = kept;
	free(pairs);
}

void value_intersect(struct value_tree *value, const struct value_tree *other, const char *why)
{
	if (value->unknown)
		return;
	if (other && !other->unknown && value->kind == VALUE_SOME)
		keep_common_items(value, other, why);
	else if (!other || other->unknown || !have_same_shape(value, other))
		value->unknown = why;
	else
		for (uint32_t i = 0; i < value->count; i++)
			value_intersect(value->items[i], counterpart(value, i, other), why);
}

void value_mask(struct value_tree *value, const struct value_tree *other, const char *why)
{
	if (!other)
		return;
	if (other->unknown == why)
		value->unknown = why;
	else if (value->kind == VALUE_SOME && other->count && other->items[0]->key)
		keep_common_items(value, other, why);
	else if (have_same_shape(value, other))
		for (uint32_t i = 0; i < value->count; i++)
			value_mask(value->items[i], counterpart(value, i, other), why);
}
