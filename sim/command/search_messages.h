/* What the searches print alike. */
#ifndef SIM_COMMAND_SEARCH_MESSAGES_H
#define SIM_COMMAND_SEARCH_MESSAGES_H

#include "sim/command/program_options.h"

/* "votesim: PATH: REASON" on stderr, in one line; EXIT_USAGE. */
int search_error(const struct scenario *scenario, const char *reason);
/* The options that a command needs to run this scenario as the search did, each after a blank. */
void print_run_options(FILE *to, const struct scenario *scenario, const struct program_options *programs);

#endif
