/* Expands `repeat` steps into one flat list, in execution order. */
#ifndef SIM_SCENARIO_READ_REPEAT_H
#define SIM_SCENARIO_READ_REPEAT_H

#include "sim/scenario/read/reader.h"

struct flat_step {
	const struct tree *tree;
	const struct tree *written; /* before aliases were resolved; may be NULL */
	const struct tree *next;    /* the next item of the same list, or NULL */
	const struct tree *moment;  /* the `repeat` that starts with this step and sets its timing, or NULL */
	const struct round *round;  /* NULL outside a repeat */
	const struct repeated
		*closes; /* if not NULL, `tree` is a `repeat`, and only its `expect` remains to be parsed */
	/* A client's step for several nodes has one part for each (client_steps.h). */
	const bool *part_nodes;       /* by node: it has a part; NULL: the step has no parts */
	bool continues, is_continued; /* not the first part; not the last part */
	bool failed;                  /* its error has been reported */
};

struct flat_steps {
	uint32_t count, capacity;
	struct flat_step *list;
};

/* More than STEPS_MAX is an error. */
void append_flat_step(struct reader *reader, struct flat_steps *steps, struct flat_step step);

/* Fills reader->flat, and reader->flat_trees with the same steps as a list. */
void flatten_steps(struct reader *reader, const struct tree *steps);
/* Sets the positions of the steps from `first` on, which have just been parsed, and of their repeats. */
void number_steps(struct scenario *scenario, struct step *first);

#endif
