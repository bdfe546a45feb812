/* Selects runs by name, glob and tag. */
#ifndef SIM_STAGE_SELECTION_H
#define SIM_STAGE_SELECTION_H

#include "sim/stage/collect.h"

/* A run is selected if it matches any of the names and any of the tags. An empty list matches every run. */
struct selection {
	const char **names; /* "name" or "name [variant]", with the wildcards * and ? */
	uint32_t name_count;
	const char **tags; /* with the same wildcards */
	uint32_t tag_count;
	const char **skipped_tags; /* likewise: a selected run that has one is skipped */
	uint32_t skipped_tag_count;
	bool keeps_variants; /* a selected run also selects the other variants of its scenario */
	bool accepts_seeds;  /* "name [seed 7]" selects the run, and adds to collection.named_seeds */
};

/* The reason of each run that is skipped for its tag. */
extern const char selection_skip_reason[];

/*
 * Keeps the selected runs. A name or a tag that matches nothing is an error, which is attributed to `path`, unless a
 * file could not be read.
 */
void selection_apply(const struct selection *selection, struct collection *collection, const char *path);
/* The name that selects exactly this run, in printable form; the caller frees it. */
char *selection_name(const struct scenario *scenario);

#endif
