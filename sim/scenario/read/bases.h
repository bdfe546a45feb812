/* `extends`: the chain of a document's bases, and the plain document that results from it. */
#ifndef SIM_SCENARIO_BASES_H
#define SIM_SCENARIO_BASES_H

#include "sim/scenario/read/matrix.h"
#include "sim/scenario/project.h"
#include "sim/scenario/read/reader.h"

/* The arrays are indexed by position_file(): 0 is the scenario's own file, and each further one extends the next. */
struct bases {
	uint32_t count; /* without the scenario's own file */
	const struct tree *documents[BASES_MAX + 1];
	const char *directories[BASES_MAX + 1]; /* from that of the scenario; "": the same */
};

/* Reports unknown top-level keys, and resolves aliases. */
const struct tree *top_level_keys(struct reader *reader, const struct tree *document);
/* Reads the files that `document` extends. Positions in them are valid until the next call. */
void bases_read(struct reader *reader, const struct tree *document, struct bases *bases);
/* The documents merged, with each ${name} still in place. */
const struct tree *bases_merged(struct reader *reader, const struct bases *bases);
/* One run as a document without `extends`, `vars` and `test`. Its paths are relative to the scenario's own file. */
const struct tree *bases_flattened(struct reader *reader, const struct bases *bases, const struct matrix *matrix,
				   uint32_t run);
/* Reports unknown keys in the mappings of a base, whose values only a scenario can complete. */
void base_check_keys(struct reader *reader, const struct tree *document);
/* A tag for each property that a flattened document has from its bases: see scenario_inherits(). */
struct text_list inherited_tags(struct reader *reader, const struct tree *document);
/* The keys of the properties in a result of bases_merged(). */
struct placed_texts declared_properties(struct reader *reader, const struct tree *merged);

/* ---- base_paths.c ---- */

const struct tree *with_own_paths(struct reader *reader, const struct bases *bases, const struct tree *document);

#endif
