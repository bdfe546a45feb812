/* The project file, and the files that are bases: they have the keys of a scenario, but need not be one. */
#ifndef SIM_SCENARIO_PROJECT_H
#define SIM_SCENARIO_PROJECT_H

#include "sim/scenario/scenario.h"
#include "sim/base/arena.h"
#include "sim/base/text_set.h"

#define PROJECT_FILE "votesim.yaml"

struct placed_text {
	struct position at;
	const char *text; /* NULL: not given */
};

struct placed_texts {
	uint32_t count;
	const struct placed_text *list;
};

/* What a project file has besides the keys of a scenario. Its paths are as written. */
struct project_settings {
	struct placed_texts scenarios, known, coverage_exclude;
	struct placed_texts coverage_min; /* KIND=PERCENT */
	struct placed_text baseline;
	struct placed_text probe;       /* the name of a program */
	struct placed_texts properties; /* their keys; one from a base stands at `extends` */
	bool is_probe_off;
	bool has_programs, has_cluster;
};

/* What becomes of a file whose first document has no `scenario`. */
enum nameless_file {
	NAMELESS_IS_ERROR,
	NAMELESS_IS_SKIPPED,  /* nothing more is read, and the set is empty */
	NAMELESS_IS_BASE,     /* it is checked as far as a base can be, and the set is empty */
	NAMELESS_MAY_BE_BASE, /* the same, but a file with `steps` is a scenario that lacks its name */
	/* It gets a name, a cluster of three nodes and a step, where it has none: probe can start from that. */
	NAMELESS_IS_COMPLETED,
	/* That, if it has programs and probe is not off. Otherwise it is a base. */
	NAMELESS_IS_PROJECT,
};

#define BASES_MAX 8u

/* What the scenarios of one command extend. Most have the same bases, so those of the last one are not read again. */
struct extended_files {
	struct texts paths; /* each with its NUL */
	struct kept_base {  /* by its place in the chain */
		const char *whole_path, *path;
		const struct tree *document; /* NULL: none is kept */
		struct arena memory;
	} last[BASES_MAX];
};

void extended_files_free(struct extended_files *files);

struct read_request {
	const char *path;
	const char *text; /* NULL: the file is read */
	size_t size;
	enum nameless_file nameless;
	bool allows_empty_values;
	struct extended_files *extended; /* may be NULL */
};

/* 0, or -1 with all that is wrong in the file. */
int scenario_read_request(const struct read_request *request, struct scenario_set *set,
			  struct scenario_errors *errors);
/* The same with one message, as scenario_read(). */
int scenario_read_first_error(const struct read_request *request, struct scenario_set *set, char *message,
			      size_t message_size);
bool is_project_path(const char *path);

#endif
