/* Expands `repeat` steps into one flat list, in execution order. */
#ifndef SIM_SCENARIO_READ_REPEAT_H
#define SIM_SCENARIO_READ_REPEAT_H

#include "sim/scenario/reader.h"

struct flat_step {
	const struct tree *tree;
	const struct tree *next;   /* the next item of the same list, or NULL */
	const struct tree *moment; /* the `repeat` that starts with this step and sets its timing, or NULL */
	const struct round *round; /* NULL outside a repeat */
	const struct repeated
		*closes; /* if not NULL, `tree` is a `repeat`, and only its `expect` remains to be parsed */
};

/* Fills reader->flat, and reader->flat_trees with the same steps as a list. */
void flatten_steps(struct reader *reader, const struct tree *steps);

#endif
