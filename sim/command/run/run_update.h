/* `votesim run --update`: the files, and what is printed about them. */
#ifndef SIM_COMMAND_RUN_RUN_UPDATE_H
#define SIM_COMMAND_RUN_RUN_UPDATE_H

#include "sim/stage/collect.h"
#include "sim/stage/run.h"

/* 0, or EXIT_USAGE after a message: one of the paths is no file that can be replaced. */
int update_check_paths(char *const *paths, int count);
/* Updates the files of the collection's runs, and prints the changes to `out`. 0, or EXIT_USAGE after a message. */
int update_files(const struct collection *collection, const struct run_options *options, bool only_fills, FILE *out);

#endif
