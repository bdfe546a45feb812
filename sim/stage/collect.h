/*
 * The scenarios that a command line names: files as they are, folders with every
 * *.yaml and *.yml below them, in the order of their names.
 */
#ifndef SIM_STAGE_COLLECT_H
#define SIM_STAGE_COLLECT_H

#include "sim/scenario/scenario.h"

/* What could not be read, or not be found. */
struct mistaken {
	char *path;         /* of the file or folder; owned */
	struct position at; /* line 0: no place in it */
	char *what;         /* without the place; owned */
};

/* A run that was selected, and is not run. */
struct skipped_run {
	const struct scenario *scenario;
	const char *reason; /* static */
};

/* With the seed's number, the last part of the variant of each run of --seeds. */
#define SEED_VARIANT "seed "

struct collection {
	uint32_t set_count;
	struct scenario_set *sets; /* one per file */
	uint32_t file_count;
	char **files; /* paths as told in messages */
	uint32_t run_count;
	const struct scenario **runs; /* all scenarios of all files, in order */
	uint32_t skipped_count;
	struct skipped_run *skipped; /* taken out of `runs`; owned */
	uint32_t seeded_count;
	struct scenario *seeded;   /* shallow copies for --seeds; owned, as are their variants */
	uint32_t mistakes;         /* each was told on standard error */
	struct mistaken *mistaken; /* owned */
};

/* Read all, and keep the runs that any pattern matches: "name" or "name [variant]", with the wildcards * and ?. A pattern that
 * matches nothing is an error. Without patterns, all are kept. */
void collect_matching(struct collection *collection, char *const *paths, int path_count, const char *const *patterns,
		      uint32_t pattern_count);
/* The same with one pattern; NULL: none. */
void collect(struct collection *collection, char *const *paths, int path_count, const char *only);
void collection_skip(struct collection *collection, const struct scenario *scenario, const char *reason);
/* The paths of the files only; collection_free() it. */
void collect_files(struct collection *collection, char *const *paths, int path_count);
void collection_free(struct collection *collection);

#endif
