#include "sim/writing/update/value.h"

#include <ctype.h>
#include <inttypes.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/yaml_text.h"

#define ALIGNED_PAIRS_MAX (1u << 24)
#define SCORE_OF_MATCH 64u /* more than the fields of any callback */

struct value_tree *value_new(struct value_tree *parent, enum value_kind kind, const char *key, const char *text)
{
	struct value_tree *value = allocate(1, sizeof *value);

	*value = (struct value_tree){
		.kind = kind, .key = key ? text_copy(key) : NULL, .text = text_copy(text ? text : "")};
	if (parent) {
		parent->items = (struct value_tree **)doubled((void *)parent->items, parent->count,
							      sizeof(struct value_tree *));
		parent->items[parent->count++] = value;
	}
	return value;
}

struct value_tree *value_number(struct value_tree *parent, const char *key, uint64_t number, const char *name)
{
	char digits[24];
	struct value_tree *value;

	(void)snprintf(digits, sizeof digits, "%" PRIu64, number);
	value = value_new(parent, VALUE_WORD, key, name ? name : digits);
	value->has_number = true;
	value->number = number;
	return value;
}

struct value_tree *value_copy(struct value_tree *parent, const struct value_tree *value)
{
	struct value_tree *copy = value_new(parent, value->kind, value->key, value->text), own = *copy;

	*copy = *value;
	copy->key = own.key;
	copy->text = own.text;
	copy->count = 0;
	copy->items = NULL;
	for (uint32_t i = 0; i < value->count; i++)
		(void)value_copy(copy, value->items[i]);
	return copy;
}

void value_shift(struct value_tree *value, uint32_t count)
{
	for (uint32_t i = 0; i < value->count; i++)
		if (i < count)
			value_free(value->items[i]);
		else
			value->items[i - count] = value->items[i];
	value->count -= count;
}

void value_free(struct value_tree *value)
{
	if (!value)
		return;
	value_shift(value, value->count);
	free((void *)value->items);
	free(value->key);
	free(value->text);
	free(value);
}

/* ---- comparing ---- */

static bool have_same_key(const struct value_tree *one, const struct value_tree *other)
{
	return one->key && other->key ? strcmp(one->key, other->key) == 0 : one->key == other->key;
}

struct value_tree *value_find(const struct value_tree *value, const struct value_tree *like)
{
	for (uint32_t i = 0; i < value->count; i++)
		if (value->items[i]->kind == like->kind && have_same_key(value->items[i], like))
			return value->items[i];
	return NULL;
}

bool value_matches(const struct value_tree *claim, const struct value_tree *value)
{
	if (!value || claim->unknown || value->unknown)
		return value && claim->unknown && value->unknown;
	if (strcmp(claim->text, value->text) != 0 || (claim->kind != VALUE_FIELDS && claim->count != value->count))
		return false;
	for (uint32_t i = 0; i < claim->count; i++) {
		const struct value_tree *item = claim->items[i];

		if (claim->kind == VALUE_FIELDS
			    ? !item->is_optional && !value_matches(item, value_find(value, item))
			    : !have_same_key(item, value->items[i]) || !value_matches(item, value->items[i]))
			return false;
	}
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
		score += value_matches(claim->items[i], value_find(item, claim->items[i]));
	return score;
}

/* The longest common subsequence, with weights. Of equal choices it takes the latest item, on which the outcomes of
 * a race agree most often. Very long lists are paired by index. */
uint32_t *value_align(const struct value_tree *claims, const struct value_tree *list)
{
	const size_t width = (size_t)list->count + 1;
	const bool is_long = claims->count * width > ALIGNED_PAIRS_MAX;
	uint32_t *pairs = allocate(claims->count, sizeof *pairs);
	uint32_t *best = allocate(is_long ? 0 : (claims->count + 1) * width, sizeof *best);

	for (size_t i = is_long ? 0 : claims->count; i-- > 0;)
		for (size_t k = list->count; k-- > 0;) {
			uint32_t *at = &best[i * width + k];

			*at = pair_score(claims->items[i], list->items[k]) + at[width + 1];
			*at = *at > at[1] ? *at : at[1];
			*at = *at > at[width] ? *at : at[width];
		}
	for (uint32_t i = 0, k = 0; i < claims->count;) {
		const uint32_t score = k < list->count ? pair_score(claims->items[i], list->items[k]) : 0;
		const uint32_t *at = is_long ? NULL : &best[i * width + k];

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

static void keep_common_items(struct value_tree *value, const struct value_tree *other, const char *why)
{
	uint32_t *pairs = value_align(value, other), kept = 0;

	for (uint32_t i = 0; i < value->count; i++)
		if (pairs[i] == VALUE_UNPAIRED) {
			value_free(value->items[i]);
		} else {
			value_intersect(value->items[i], other->items[pairs[i]], why);
			value->items[kept++] = value->items[i];
		}
	if (value->count && !kept)
		value->unknown = why;
	value->count = kept;
	free(pairs);
}

static const struct value_tree *counterpart(const struct value_tree *value, uint32_t item,
					    const struct value_tree *other)
{
	return value->kind == VALUE_FIELDS ? value_find(other, value->items[item]) : other->items[item];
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

/* ---- printing ---- */

bool value_is_shown(const struct value_tree *value)
{
	if (value->unknown || value->is_optional)
		return false;
	for (uint32_t i = 0; value->kind == VALUE_FIELDS && i < value->count; i++)
		if (value_is_shown(value->items[i]))
			return true;
	return value->kind != VALUE_FIELDS && (value->kind != VALUE_SOME || value->count);
}

bool value_is_mapping(const struct value_tree *value)
{
	return value->kind == VALUE_FIELDS || value->has_keys;
}

static void print_quoted(FILE *to, const char *text, bool is_plain, struct value_style style)
{
	struct text_stream stream;

	yaml_put_text(text, text_open(&stream));
	(void)text_close(&stream);
	(void)fprintf(to, style.is_json && *stream.text != '"' ? "\"%s\"" : "%s",
		      is_plain && !style.is_json ? text : stream.text);
	free(stream.text);
}

/* A node, or "app@3". */
static bool is_name(const char *text)
{
	const char *at = text;

	while (isalnum((unsigned char)*at) || (at > text && *at && strchr("@._-", *at)))
		at++;
	return at > text && !*at && !amount_is_null(text);
}

void value_print_key(FILE *to, const char *key, struct value_style style)
{
	print_quoted(to, key, is_name(key), style);
	(void)fputc(':', to);
}

void value_print_item(FILE *to, const struct value_tree *item, bool in_list, struct value_style style)
{
	const bool has_braces = in_list && item->key && style.is_json;

	if (in_list && item->key && !value_is_shown(item)) {
		print_quoted(to, item->key, true, style);
		return;
	}
	(void)fputs(has_braces ? "{" : "", to);
	if (item->key) {
		value_print_key(to, item->key, style);
		(void)fputc(' ', to);
	}
	value_print(to, item, style);
	(void)fputs(has_braces ? "}" : "", to);
}

void value_print(FILE *to, const struct value_tree *value, struct value_style style)
{
	const bool is_mapping = value_is_mapping(value);
	const char *separator = "";
	uint64_t number;

	if (value->has_number && style.has_numbers) {
		(void)fprintf(to, "%" PRIu64, value->number);
	} else if (value->kind == VALUE_WORD && (amount_is_bool(value->text, &(bool){false}) ||
						 amount_integer(value->text, &number) == AMOUNT_OK)) {
		(void)fputs(value->text, to);
	} else if (value->kind == VALUE_WORD || value->kind == VALUE_TEXT) {
		print_quoted(to, value->text, value->kind == VALUE_WORD && is_name(value->text), style);
	} else {
		(void)fputc(is_mapping ? '{' : '[', to);
		for (uint32_t i = 0; i < value->count; i++) {
			if (is_mapping && !value_is_shown(value->items[i]))
				continue;
			(void)fputs(separator, to);
			value_print_item(to, value->items[i], !is_mapping, style);
			separator = ", ";
		}
		(void)fputc(is_mapping ? '}' : ']', to);
	}
}
