/* Writes what the runs of a file have shown into its text. */
#ifndef SIM_WRITING_UPDATE_CORRECTIONS_H
#define SIM_WRITING_UPDATE_CORRECTIONS_H

#include "sim/writing/update/observed.h"

/*
 * Returns the new text, which the caller frees, and prints a line to `notes` for each value that is left out or left
 * wrong. NULL: the file cannot be edited, and `notes` says why. Only the scenarios of `runs` are edited.
 */
char *rewrite_expectations(const struct scenario_set *set, const struct scenario *const *runs, uint32_t run_count,
			   struct observed *observed, FILE *notes);
/* Likewise removes or replaces what set->stale lists, and prints a line for each. */
char *drop_stale_names(const struct scenario_set *set, const struct scenario *const *runs, uint32_t run_count,
		       FILE *notes);

#endif
