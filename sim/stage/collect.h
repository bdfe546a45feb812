/*
 * The scenarios that a command line names: files as they are, folders with every
 * *.yaml and *.yml below them, in the order of their names.
 */
#ifndef SIM_STAGE_COLLECT_H
#define SIM_STAGE_COLLECT_H

#include "sim/base/arena.h"
#include "sim/scenario/project.h"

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

/* A run that was selected as "name [seed 7]". */
struct named_seed {
	const struct scenario *scenario;
	uint64_t seed;
	bool is_additional; /* the run was also selected without a seed */
};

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
	bool bad_selection;        /* the files are valid: the errors are names or tags that match nothing */
	bool skips_are_known;      /* the same files were collected before, and the skipped runs reported */
	uint32_t named_seed_count;
	struct named_seed *named_seeds; /* owned */
	struct arena outcomes;          /* for the runs that are selected with an outcome */
};

/* Reads all files, and keeps the runs that `only` selects (see selection.h); NULL: all. */
void collect(struct collection *collection, char *const *paths, int path_count, const char *only);
/* Reads all files, and keeps all runs. It leaves out votesim.yaml, and the bases of these files. */
void collect_all(struct collection *collection, char *const *paths, int path_count, bool allows_empty_values);
/* For commands that validate files: votesim.yaml and other bases are checked too, and have no runs. */
void collect_with_bases(struct collection *collection, char *const *paths, int path_count);
/* How such a command treats this file. */
enum nameless_file nameless_when_checked(const char *path);
/* The file that has the error: `path`, or one of its bases. The caller frees it. */
char *scenario_error_path(const struct scenario_error *error, const char *path);
/* Prints and records the errors of a file. */
void collection_add_errors(struct collection *collection, const char *path, const struct scenario_errors *errors);
/* The text after "PATH:LINE:COLUMN: ", or all of it if it does not begin with this path. */
const char *message_without_position(const char *message, const char *path);
/* Prints an error and records it. */
void collection_error(struct collection *collection, const char *path, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* The same with "PATH:LINE:COLUMN: " before it. */
void collection_error_at(struct collection *collection, const char *path, struct position at, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
/* Adds whole lines, which must be printable, to the latest error. */
void collection_error_details(struct collection *collection, const char *lines);
void collection_skip(struct collection *collection, const struct scenario *scenario, const char *reason);
/* Is a file of this name, found in a directory, read as a scenario? */
bool is_scenario_name(const char *name);
/* The paths of the files only; collection_free() it. */
void collect_files(struct collection *collection, char *const *paths, int path_count);
/* Adds the paths of a directory's files, which may be none. */
void collect_directory(struct collection *collection, const char *path);
void collection_free(struct collection *collection);

#endif
