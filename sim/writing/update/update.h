/* `votesim run --update` for one file: runs its scenarios, and returns its text with the values that they show. */
#ifndef SIM_WRITING_UPDATE_UPDATE_H
#define SIM_WRITING_UPDATE_UPDATE_H

#include "sim/stage/run.h"

struct update_request {
	const struct scenario_set *set;     /* read with its empty values */
	const struct scenario *const *runs; /* of that set, or seeded copies of them, in its order */
	uint32_t run_count;
	const struct run_options *options;
	bool only_fills; /* It changes no value that is written. */
};

/*
 * Returns the new text, which the caller frees, or NULL if the file stays as it is. Prints a line to `notes` for what
 * it does not update.
 */
char *update_text(const struct update_request *request, FILE *notes);
/*
 * For `votesim new`: the text of one scenario with the values that all its runs show, whatever they violate. Adds the
 * hazards of all runs to `hazards`, as bits.
 */
char *update_example(const struct scenario_set *set, uint32_t *hazards);

#endif
