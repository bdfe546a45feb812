/* Values to run a scenario with: `${name}` or `${name.field}` in its scalars, one run per combination. */
#include <string.h>

#include "sim/scenario/read/matrix.h"
#include "sim/base/printable.h"
#include "sim/scenario/read/hints/advice.h"
#include "sim/scenario/read/matrix_rows.h"

#define VARS_DEPTH_MAX 8u

/* ---- reading ------------------------------------------------------------------ */

/* The longest name that the path "case.flags" begins with, because a name may have dots too; matrix->count: none. */
static uint32_t name_in_path(const struct matrix *matrix, const char *path, size_t size)
{
	uint32_t found = matrix->count;

	for (uint32_t i = 0; i < matrix->count; i++)
		if (path_begins_with(path, size, matrix->names[i]) &&
		    (found == matrix->count || strlen(matrix->names[i]) > strlen(matrix->names[found])))
			found = i;
	return found;
}

struct name_use {
	const struct matrix *matrix;
	uint32_t name;
	enum { USE_WHOLE, USE_FIELD } kind;
	const char *field; /* NULL: any */
};

static bool is_use(const struct name_use *use, const char *path, size_t size)
{
	const size_t name_size = strlen(use->matrix->names[use->name]);

	if (name_in_path(use->matrix, path, size) != use->name)
		return false;
	if (size == name_size)
		return use->kind == USE_WHOLE;
	return use->kind == USE_FIELD &&
	       (!use->field || path_begins_with(path + name_size + 1, size - name_size - 1, use->field));
}

static bool has_use(const struct tree *tree, const struct name_use *use)
{
	if (!tree->reference)
		return false;
	for (size_t i = 0; tree->kind == TREE_SCALAR && i < tree->size; i++) {
		size_t length = tree_reference(tree->text + i, tree->size - i);

		if (length && is_use(use, tree->text + i + 2, length - 3))
			return true;
	}
	for (uint32_t i = 0; i < tree->count * (tree->kind == TREE_MAP ? 2 : 1); i++)
		if (has_use(tree->items[i], use))
			return true;
	return false;
}

static void check_name(struct reading *reading, const char *section, const struct tree *key)
{
	const char *whole = take_format(reading, "${%s}", key->text);

	if (tree_reference(whole, strlen(whole)) != key->size + 3)
		mistake(reading, key->at,
			"%s: %s is not a valid name: use letters, digits, _, - and ., and start with a letter",
			section, quoted(reading, key->text, key->size));
}

static void check_values(struct reading *reading, const struct tree *key, const struct tree *values)
{
	const char *name = key->text;

	if (values->kind != TREE_LIST || values->count == 0)
		mistake(reading, values->at, "matrix: expected a list of values for %s", name);
	if (values->reference)
		mistake(reading, values->at, "matrix: the values of %s cannot use ${…} themselves", name);
}

static const struct tree *read_vars(struct reading *reading, const struct tree *vars)
{
	if (vars != NULL && vars->kind != TREE_MAP)
		mistake(reading, vars->at, "vars: expected a mapping of names to values, such as {leads: leading}");
	for (size_t i = 0; vars != NULL && i < vars->count; i++)
		check_name(reading, "vars", vars->items[2 * i]);
	return vars;
}

void matrix_read(struct reading *reading, const struct tree *document, struct matrix *to)
{
	const struct tree *matrix = tree_get(document, "matrix");
	uint32_t weight = document->weight; /* of one run, which has one value of each list */

	memset(to, 0, sizeof(*to));
	to->runs = 1;
	to->vars = read_vars(reading, tree_get(document, "vars"));
	if (matrix == NULL)
		return;
	if (matrix->kind != TREE_MAP || matrix->count == 0)
		mistake(reading, matrix->at, "matrix: expected a mapping of names to lists of values");
	if (matrix->count > MATRIX_NAMES_MAX)
		mistake(reading, matrix->at, "matrix: more than %u names", MATRIX_NAMES_MAX);
	to->given = true;
	to->count = matrix->count;
	to->names = take(reading, to->count, sizeof(*to->names));
	to->values = take(reading, to->count, sizeof(*to->values));
	for (uint32_t i = 0; i < to->count; i++) {
		const struct tree *key = matrix->items[2 * i];

		check_name(reading, "matrix", key);
		check_values(reading, key, matrix->items[2 * i + 1]);
		to->names[i] = key->text;
		to->values[i] = matrix->items[2 * i + 1];
		if (to->values[i]->count > MATRIX_RUNS_MAX / to->runs)
			mistake(reading, key->at, "matrix: more than %u combinations", MATRIX_RUNS_MAX);
		to->runs *= to->values[i]->count;
		weight -= to->values[i]->weight - to->values[i]->weight / to->values[i]->count;
	}
	if ((uint64_t)to->runs * weight > MATRIX_VALUES_MAX)
		mistake(reading, matrix->at, "matrix: too large: %u combinations of a document with %u values",
			to->runs, weight);
	to->row_names = take(reading, to->count, sizeof(*to->row_names));
	for (uint32_t i = 0; i < to->count; i++)
		if (has_use(document, &(struct name_use){to, i, USE_FIELD, NULL}))
			to->row_names[i] = rows_read(reading, to->names[i], to->values[i]);
}

/* The first field is exempt: it names the run. */
static void refuse_unused_fields(struct reading *reading, const struct matrix *matrix, uint32_t name,
				 const struct tree *document)
{
	const struct tree *row = matrix->values[name]->items[0];

	for (size_t i = 1; i < row->count; i++) {
		const struct tree *key = row->items[2 * i];

		if (!has_use(document, &(struct name_use){matrix, name, USE_FIELD, key->text}))
			mistake(reading, key->at,
				"matrix: the field %s is never used: ${%s.%s} does not appear in the scenario: use "
				"it in a step, or remove it",
				key->text, matrix->names[name], key->text);
	}
}

void matrix_refuse_unused(struct reading *reading, const struct matrix *matrix, const struct tree *document)
{
	const struct tree *map = matrix->given ? tree_get(document, "matrix") : NULL;

	for (uint32_t i = 0; i < matrix->count; i++) {
		if (has_use(document, &(struct name_use){matrix, i, USE_WHOLE, NULL}))
			continue;
		if (!matrix->row_names[i])
			mistake(reading, map->items[2 * i]->at,
				"matrix: %s is never used: ${%s} does not appear in the scenario", matrix->names[i],
				matrix->names[i]);
		refuse_unused_fields(reading, matrix, i, document);
	}
}

static uint32_t index_in_run(const struct matrix *matrix, uint32_t run, uint32_t name)
{
	for (uint32_t i = matrix->count - 1; i > name; i--)
		run /= matrix->values[i]->count;
	return run % matrix->values[name]->count;
}

static const struct tree *value_in_run(const struct matrix *matrix, uint32_t run, uint32_t name)
{
	return matrix->values[name]->items[index_in_run(matrix, run, name)];
}

/* ---- substitution ---------------------------------------------------------------- */

struct substitution {
	struct reading *reading;
	const struct matrix *matrix;
	uint32_t run;
	uint64_t weight; /* of values brought in */
	uint32_t depth;  /* of variables whose values use others */
};

static const struct tree *replace_variables(struct substitution *s, const struct tree *tree);

/* Like name_in_path(). NULL: there is none. */
static const struct tree *variable_in_path(const struct tree *vars, const char *path, size_t size)
{
	const struct tree *found = NULL;

	for (size_t i = 0; vars != NULL && i < vars->count; i++)
		if (path_begins_with(path, size, vars->items[2 * i]->text) &&
		    (found == NULL || vars->items[2 * i]->size > found->size))
			found = vars->items[2 * i];
	return found;
}

static const struct tree *variable_value(struct substitution *s, const struct tree *name)
{
	const struct tree *value = tree_get(s->matrix->vars, name->text);

	if (++s->depth > VARS_DEPTH_MAX)
		mistake(s->reading, value->at,
			"vars: %s uses itself, or a chain of more than %u variables: write its value", name->text,
			VARS_DEPTH_MAX);
	value = replace_variables(s, value);
	s->depth--;
	return value;
}

static _Noreturn void refuse_unknown(const struct substitution *s, const struct tree *scalar, size_t at, size_t length)
{
	const struct matrix *matrix = s->matrix;
	const uint32_t count = matrix->count + (matrix->vars != NULL ? matrix->vars->count : 0);
	const char **names = take(s->reading, count, sizeof(*names));
	char name[PRINTABLE_MAX] = "";

	printable(scalar->text + at, length, name);
	if (count == 0)
		mistake(s->reading, scalar->at, "%s has no value: give it one under 'vars' or 'matrix'", name);
	name[strlen(name) - 1] = '\0';
	for (uint32_t i = 0; i < count; i++) {
		const struct tree *const *variable =
			i < matrix->count ? NULL : matrix->vars->items + 2 * (size_t)(i - matrix->count);

		names[i] = variable ? variable[0]->text : matrix->names[i];
		if ((variable ? variable[1] : matrix->values[i]->items[0])->kind == TREE_MAP)
			name[strcspn(name, ".")] = '\0'; /* what follows a dot is then a field */
	}
	mistake_word(s->reading, scalar->at, count > matrix->count ? "variable" : "matrix name", name + 2, names, count);
}

static const struct tree *find_value(struct substitution *s, const struct tree *scalar, size_t at, size_t length)
{
	const char *path = scalar->text + at + 2;
	const uint32_t found = name_in_path(s->matrix, path, length - 3);
	const struct tree *variable = variable_in_path(s->matrix->vars, path, length - 3);
	struct tree *kept;

	if (found < s->matrix->count && (variable == NULL || variable->size <= strlen(s->matrix->names[found])))
		return row_field(s->reading, value_in_run(s->matrix, s->run, found), path, length - 3,
				 strlen(s->matrix->names[found]), scalar->at);
	if (variable != NULL)
		return row_field(s->reading, variable_value(s, variable), path, length - 3, variable->size, scalar->at);
	if (!s->matrix->keeps_unknown)
		refuse_unknown(s, scalar, at, length);
	kept = take_copy(s->reading, scalar, 1, 0, sizeof(*kept));
	kept->text = take_text(s->reading, scalar->text + at, length);
	kept->size = length;
	return kept;
}

static void append_value(struct substitution *s, const struct tree *scalar, const struct tree *value, char *to,
			 size_t *used)
{
	if (value->kind != TREE_SCALAR)
		mistake(s->reading, scalar->at, "a %s that is a %s cannot be used inside a string",
			s->matrix->vars != NULL ? "value" : "matrix value", value->kind == TREE_LIST ? "list" : "mapping");
	if (to != NULL)
		memcpy(to + *used, value->text, value->size);
	*used += value->size;
}

/* Text with every ${name} replaced, into `to` when it is not NULL; its size. */
static size_t replace_text(struct substitution *s, const struct tree *scalar, char *to)
{
	size_t used = 0;

	for (size_t i = 0; i < scalar->size;) {
		size_t length = tree_reference(scalar->text + i, scalar->size - i);

		if (length == 0) {
			if (to != NULL)
				to[used] = scalar->text[i];
			used++;
			i++;
			continue;
		}
		append_value(s, scalar, find_value(s, scalar, i, length), to, &used);
		i += length;
	}
	return used;
}

static const struct tree *replace_scalar(struct substitution *s, const struct tree *scalar)
{
	struct tree *copy = take(s->reading, 1, sizeof(*copy));

	if (tree_reference(scalar->text, scalar->size) == scalar->size) {
		*copy = *find_value(s, scalar, 0, scalar->size);
		copy->at = scalar->at;
	} else {
		char *text;

		*copy = *scalar;
		copy->size = replace_text(s, scalar, NULL);
		if (copy->size > TREE_BYTES_MAX)
			mistake(s->reading, scalar->at, "string longer than %u bytes", TREE_BYTES_MAX);
		text = take(s->reading, copy->size + 1, 1);
		(void)replace_text(s, scalar, text);
		copy->text = text;
	}
	copy->reference = false;
	s->weight += copy->weight;
	if (s->weight > TREE_VALUES_MAX)
		mistake(s->reading, scalar->at, "more than %u values in one document", TREE_VALUES_MAX);
	return copy;
}

static const struct tree *replace_variables(struct substitution *s, const struct tree *tree)
{
	struct tree *copy;
	uint32_t items = tree->count * (tree->kind == TREE_MAP ? 2 : 1);

	if (!tree->reference)
		return tree;
	if (tree->kind == TREE_SCALAR)
		return replace_scalar(s, tree);
	copy = take(s->reading, 1, sizeof(*copy));
	*copy = *tree;
	copy->reference = false;
	copy->items = take(s->reading, items, sizeof(*copy->items));
	for (uint32_t i = 0; i < items; i++) {
		copy->items[i] = replace_variables(s, tree->items[i]);
		if (tree->kind == TREE_MAP && i % 2 == 0 && copy->items[i]->kind != TREE_SCALAR)
			mistake(s->reading, tree->items[i]->at,
				"a matrix value used as a key must be a word or a number");
	}
	if (tree->kind == TREE_MAP)
		tree_refuse_duplicates(s->reading, copy);
	return copy;
}

const struct tree *matrix_apply(struct reading *reading, const struct matrix *matrix, uint32_t run,
				const struct tree *document)
{
	struct substitution s = {reading, matrix, run, 0, 0};

	return replace_variables(&s, document);
}

/* ---- naming a run ------------------------------------------------------------- */

const char *matrix_variant(struct reading *reading, const struct matrix *matrix, uint32_t run)
{
	const char *variant = "";

	for (uint32_t i = 0; i < matrix->count; i++) {
		const char *part = matrix->row_names[i]
					   ? matrix->row_names[i][index_in_run(matrix, run, i)]
					   : take_format(reading, "%s=%s", matrix->names[i],
							 matrix_value_text(reading, value_in_run(matrix, run, i)));

		variant = take_format(reading, "%s%s%s", variant, i == 0 ? "" : " ", part);
	}
	return variant;
}
