/* The options --github and --gitlab of `check` and `lint`. */
#ifndef SIM_COMMAND_WRITE_ANNOTATIONS_H
#define SIM_COMMAND_WRITE_ANNOTATIONS_H

#include "sim/command/options.h"
#include "sim/report/formats/diagnostics.h"

enum { ANNOTATIONS_GITHUB, ANNOTATIONS_GITLAB, ANNOTATION_FORMATS };

struct annotations {
	int argc;
	char **argv;
	const char *paths[ANNOTATION_FORMATS]; /* NULL: not requested; "-": standard output */
	FILE *files[ANNOTATION_FORMATS];
	FILE *messages; /* for the command's usual output: stderr if a report goes to stdout */
	struct diagnostics diagnostics;
};

/* Handles OPTION_LINT_GITHUB and OPTION_LINT_GITLAB, and may consume the next argument. Returns 0. */
int annotations_option(struct annotations *annotations, const struct option_given *given);
/* Call after the options are parsed. json: --json was given. Returns 0, or EXIT_USAGE after printing an error. */
int annotations_open(struct annotations *annotations, bool json);
/* Writes and frees the diagnostics. Returns `status`, or EXIT_USAGE after printing an error. */
int annotations_close(struct annotations *annotations, int status);

#endif
