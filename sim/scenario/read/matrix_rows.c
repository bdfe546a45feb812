#include "sim/scenario/read/matrix_rows.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/printable.h"
#include "sim/scenario/read/hints/advice.h"

#define NAMING_FIELDS_MAX 4u

bool path_begins_with(const char *path, size_t size, const char *name)
{
	const size_t name_size = strlen(name);

	return name_size <= size && memcmp(path, name, name_size) == 0 &&
	       (name_size == size || path[name_size] == '.');
}

/* ---- checking ---- */

/* The first field of `row` that `other` lacks; NULL: there is none. */
static const struct tree *field_not_in(const struct tree *row, const struct tree *other)
{
	for (size_t i = 0; i < row->count; i++)
		if (!tree_get(other, row->items[2 * i]->text))
			return row->items[2 * i];
	return NULL;
}

static void check_row(struct reading *reading, const char *name, const struct tree *rows, uint32_t index)
{
	const struct tree *row = rows->items[index], *key;

	if (row->kind != TREE_MAP || !row->count)
		mistake(reading, row->at,
			"matrix: the scenario uses fields of %s, so each of its values must be a row such as "
			"{flags: CHANGES, nodes: 3}",
			name);
	if ((key = field_not_in(row, rows->items[0])) != NULL)
		mistake(reading, key->at,
			"matrix: row %u of %s has the field %s, but row 1 does not: all rows need the same fields",
			index + 1, name, quoted(reading, key->text, key->size));
	if ((key = field_not_in(rows->items[0], row)) != NULL)
		mistake(reading, row->at, "matrix: row %u of %s lacks the field %s: all rows need the same fields",
			index + 1, name, quoted(reading, key->text, key->size));
}

/* ---- naming ---- */

/* It stops once the text is too long to be shown. */
static const char *append_value(struct reading *reading, const char *text, const struct tree *value)
{
	const bool is_map = value->kind == TREE_MAP;

	if (value->kind == TREE_SCALAR)
		return take_format(reading, "%s%.*s", text, 2 * PRINTABLE_MAX, value->text);
	text = take_format(reading, "%s%s", text, is_map ? "{" : "[");
	for (uint32_t i = 0; i < value->count * (is_map ? 2 : 1) && strlen(text) <= PRINTABLE_MAX; i++) {
		const char *separator = is_map && i % 2 ? ":" : ",";

		text = append_value(reading, take_format(reading, "%s%s", text, i ? separator : ""), value->items[i]);
	}
	return take_format(reading, "%s%s", text, is_map ? "}" : "]");
}

const char *matrix_value_text(struct reading *reading, const struct tree *value)
{
	const char *text = append_value(reading, "", value);
	char *shown = take(reading, PRINTABLE_MAX, 1);

	printable(text, strlen(text), shown);
	return shown;
}

static int by_text(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static uint32_t count_distinct(struct reading *reading, const char **texts, uint32_t count)
{
	const char **sorted = take(reading, count, sizeof *sorted);
	uint32_t distinct = 1;

	memcpy((void *)sorted, (const void *)texts, count * sizeof *sorted);
	qsort((void *)sorted, count, sizeof *sorted, by_text);
	for (uint32_t i = 1; i < count; i++)
		distinct += strcmp(sorted[i - 1], sorted[i]) != 0;
	return distinct;
}

static const char **with_field(struct reading *reading, const char *name, const struct tree *rows,
			       const struct tree *key, const char **before)
{
	const char **names = take(reading, rows->count, sizeof *names), *field = matrix_value_text(reading, key);

	for (uint32_t i = 0; i < rows->count; i++)
		names[i] = take_format(reading, "%s%s%s.%s=%s", before ? before[i] : "", before ? " " : "", name,
				       field, matrix_value_text(reading, tree_get(rows->items[i], key->text)));
	return names;
}

/* The first field names a row. Further fields are added if they tell more rows apart; the row's number comes last. */
static const char **name_rows(struct reading *reading, const char *name, const struct tree *rows)
{
	const struct tree *first = rows->items[0];
	const char **names = with_field(reading, name, rows, first->items[0], NULL);
	uint32_t distinct = count_distinct(reading, names, rows->count), fields = 1;

	for (size_t i = 1; i < first->count && distinct < rows->count && fields < NAMING_FIELDS_MAX; i++) {
		const char **longer = with_field(reading, name, rows, first->items[2 * i], names);
		const uint32_t now_distinct = count_distinct(reading, longer, rows->count);

		if (now_distinct == distinct)
			continue;
		names = longer;
		distinct = now_distinct;
		fields++;
	}
	for (uint32_t i = 0; i < rows->count && distinct < rows->count; i++)
		names[i] = take_format(reading, "%s row %u", names[i], i + 1);
	return names;
}

const char **rows_read(struct reading *reading, const char *name, const struct tree *rows)
{
	for (uint32_t i = 0; i < rows->count; i++)
		check_row(reading, name, rows, i);
	return name_rows(reading, name, rows);
}

/* ---- fields ---- */

static _Noreturn void refuse_field(struct reading *reading, const struct tree *map, const char *field, size_t size,
				   struct position at)
{
	const char **keys = take(reading, map->count, sizeof *keys);

	for (size_t i = 0; i < map->count; i++)
		keys[i] = map->items[2 * i]->text;
	mistake_word(reading, at, "matrix field", take_text(reading, field, size), keys, map->count);
}

const struct tree *row_field(struct reading *reading, const struct tree *value, const char *path, size_t size,
			     size_t used, struct position at)
{
	while (used < size) {
		const struct tree *key = NULL;

		if (value->kind != TREE_MAP || !value->count)
			mistake(reading, at, "${%.*s} has no value: %.*s has no fields", (int)size, path, (int)used,
				path);
		used++;
		for (size_t i = 0; i < value->count; i++)
			if (path_begins_with(path + used, size - used, value->items[2 * i]->text) &&
			    (!key || value->items[2 * i]->size > key->size))
				key = value->items[2 * i];
		if (!key)
			refuse_field(reading, value, path + used, size - used, at);
		value = tree_get(value, key->text);
		used += key->size;
	}
	return value;
}
