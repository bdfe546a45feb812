/*
 * A random search with real programs reads their coverage counters, to be guided by them and for --coverage.
 *
 * Functions that return int return 0, or print an error and return EXIT_USAGE.
 */
#ifndef SIM_COMMAND_SEARCH_EDGE_GUIDANCE_H
#define SIM_COMMAND_SEARCH_EDGE_GUIDANCE_H

#include "sim/command/backend/program_options.h"

/* Before the first run. */
int edge_guidance_begin(struct program_options *options, const struct scenario *scenario);
/* After the first run, which shows whether instrumented code takes part. If none does, later runs do not look for it. */
int edge_guidance_decide(struct program_options *options, bool *is_instrumented);
/* After the report: prints how many edges were reached, and writes --coverage. Returns the command's final status. */
int edge_guidance_end(struct program_options *options, bool has_learned, int status, FILE *to);

#endif
