/* Errors and warnings about files, as `check` and `lint` find them, in the formats that annotate lines. */
#ifndef SIM_REPORT_FORMATS_DIAGNOSTICS_H
#define SIM_REPORT_FORMATS_DIAGNOSTICS_H

#include <stdio.h>

#include "sim/base/text_set.h"
#include "sim/stage/collect.h"

struct diagnostic {
	bool is_error;      /* otherwise a warning */
	const char *id;     /* static */
	char *path;         /* owned */
	struct position at; /* line 0: the whole file; column 0: the whole line */
	char *message;      /* owned */
};

struct diagnostics {
	struct diagnostic *all; /* owned */
	uint32_t count;
	struct texts of_last_file; /* position and message of each, to find duplicates */
};

/* `advice` may be NULL. A duplicate, such as each run of a matrix gives, is dropped. */
void diagnostics_add(struct diagnostics *diagnostics, bool is_error, const char *id, const char *path,
		     struct position at, const char *problem, const char *advice);
/* Adds an error. `message` may begin with the path and the position. */
void diagnostics_add_error(struct diagnostics *diagnostics, const char *path, struct position at,
			   const char *message);
void diagnostics_add_errors(struct diagnostics *diagnostics, const struct collection *collection);
void diagnostics_free(struct diagnostics *diagnostics);

void diagnostics_github(FILE *file, const struct diagnostics *diagnostics);
void diagnostics_gitlab(FILE *file, const struct diagnostics *diagnostics);

#endif
