/* Matrix rows: values that are mappings, whose fields the scenario uses as `${name.field}`. */
#ifndef SIM_SCENARIO_MATRIX_ROWS_H
#define SIM_SCENARIO_MATRIX_ROWS_H

#include "sim/scenario/read/yaml_tree.h"

/* Is the path, of `size` bytes, this name, or this name and a dot and more? */
bool path_begins_with(const char *path, size_t size, const char *name);
/* Checks that all rows have the same fields. Returns each row's part of a run's name, such as "case.flags=CHANGES". */
const char **rows_read(struct reading *reading, const char *name, const struct tree *rows);
/* Follows a path from `value`, which is what its first `used` bytes stand for. `at` is where the path is written. */
const struct tree *row_field(struct reading *reading, const struct tree *value, const char *path, size_t size,
			     size_t used, struct position at);
/* Any value of a matrix, as in a run's name: printable, and cut if it is long. */
const char *matrix_value_text(struct reading *reading, const struct tree *value);

#endif
